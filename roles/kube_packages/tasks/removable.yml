# Runs before anything is removed from any host, so that no host is left partly reset.
---
- name: Dependencies | Check that no other package depends on the packages to remove
  quorum.kubernetes.host_packages:
    absent: "{{ __kube_packages_absent }}"
  check_mode: true
  changed_when: false  # it only checks
  any_errors_fatal: true
