---
- name: Fetch | Install kubeadm and download the other packages
  ansible.builtin.include_role:
    name: quorum.kubernetes.kube_packages
  vars:
    kube_packages_version: "{{ upgrade_version }}"
    kube_packages_os: "{{ upgrade_os }}"
    kube_packages_required: []
    kube_packages_more: []
    kube_packages_only: [kubeadm]
    kube_packages_fetch: true

- name: Fetch | Pull the images
  quorum.kubernetes.container_images:
    images: "{{ upgrade_images }}"
    parallel: 1  # slow is fine here, and etcd uses the same disk

# Now, and not when the first control planes are already upgraded.
- name: Fetch | Check that the disk has room for kubeadm's copy of etcd's data
  quorum.kubernetes.kubeadm_upgrade:
    version: "{{ upgrade_version }}"
  check_mode: true
  changed_when: false
  when: __upgrade_step.kind == 'control_plane'
