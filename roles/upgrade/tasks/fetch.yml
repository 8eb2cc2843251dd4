---
- name: Fetch | Forget the results of the previous step of a route
  ansible.builtin.set_fact:
    __upgrade_kubeadm: {}
  when: __upgrade_route.round | default(0) > 0
  run_once: true

- name: Fetch | Get the images, and check the host
  tags: [download]
  block:
    - name: Fetch | Prepare the hand-over of containerd
      ansible.builtin.include_role:
        name: quorum.kubernetes.container_runtime
        tasks_from: swap
      vars:
        __container_runtime_step: prepare
      when: quorum_host.adopts_runtime | default(false) and not __upgrade_keeps_kubelet

    - name: Fetch | Pull the images
      quorum.kubernetes.container_images: &pull
        images: "{{ upgrade_images }}"
        cri_socket: "{{ quorum_runtime.socket }}"
        parallel: 1  # limits the load on the disk, which etcd also uses
      when: not __upgrade_pulls_alone

    # Unpacking competes with etcd for disk I/O, so only one member is slowed down at a time.
    - name: Fetch | Pull the images on the other etcd members
      quorum.kubernetes.container_images: *pull
      throttle: 1
      when: __upgrade_pulls_alone

    # Until a node has the new kubeadm, cluster.yml can still change a flag.
    - name: Fetch | Check the flags, and the free disk space for kubeadm's etcd backup
      quorum.kubernetes.kubeadm_upgrade:
        version: "{{ __quorum_version }}"
        images: "{{ upgrade_images if __upgrade_validates_flags else [] }}"
      check_mode: true
      changed_when: false  # it only checks
      when: __upgrade_step.kind == 'control_plane'

# Otherwise later upgrades would take the failure for their own, and apply pending settings.
- name: Fetch | Discard the record of an abandoned upgrade
  quorum.kubernetes.kubelet_checkpoint:
    state: absent
  when: __upgrade_step.kind == 'done' and not __upgrade_keeps_kubelet

- name: Fetch | Get the packages
  vars:
    kube_packages_version: "{{ __quorum_version }}"
    kube_packages_os: "{{ upgrade_os }}"
    kube_packages_required: []
    kube_packages_more: []
    kube_packages_allow_downgrade: "{{ __upgrade_may_downgrade }}"
  block:
    - name: Fetch | Download all packages, and install none
      ansible.builtin.include_role:
        name: quorum.kubernetes.kube_packages
        apply: {tags: [download]}
      vars:
        __kube_packages_selected: []
        kube_packages_fetch: true
      tags: [never, download]

    # The new kubeadm begins the upgrade.
    - name: Fetch | Install kubeadm and download the other packages
      ansible.builtin.include_role:
        name: quorum.kubernetes.kube_packages
      vars:
        kube_packages_only: [kubeadm]
        kube_packages_fetch: "{{ not __upgrade_keeps_kubelet }}"
