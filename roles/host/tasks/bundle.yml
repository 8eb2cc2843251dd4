---
- name: Bundle | Load the package variables
  ansible.builtin.import_role:
    name: quorum.kubernetes.kube_packages
    tasks_from: settings
    public: true

- name: Bundle | Transfer packages, images and files
  quorum.kubernetes.host_bundle:
    needs: "{{ __preflight_plan.bundle[inventory_hostname] }}"
    packages: "{{ __kube_packages_settings.packages }}"
  throttle: 8  # each transfer has a temporary file of 32 MiB on the controller
