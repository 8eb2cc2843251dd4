---
- name: Bundle check | Load the package variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: settings
    public: true

- name: Bundle check | Compare the bundle with what the host needs
  quorum.kubernetes.host_bundle:
    needs: "{{ __preflight_plan.bundle[inventory_hostname] }}"
    packages: "{{ __kube_packages_settings.packages }}"
  check_mode: true
  diff: false
  changed_when: false  # it only checks
  register: __host_bundle
