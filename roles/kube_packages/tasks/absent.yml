# Run this only after Kubernetes is removed from the host. Packages that this collection did not install are kept.
---
- name: Remove | Purge the packages, their leftovers and their repositories
  quorum.kubernetes.host_packages:
    absent: "{{ __kube_packages_absent }}"
    absent_repositories: "{{ __kube_packages_absent_repositories }}"
    lock_timeout: "{{ kube_packages_lock_timeout }}"
