# Everything is downloaded first, so that a missing version stops the run before any service restarts.
---
- name: Prepare | Record that the adoption has begun
  quorum.kubernetes.adoption_step:
    step: begin
    timeout: "{{ adopt_timeout }}"

- name: Prepare | Download what the node needs
  when: quorum_host.is_node
  block:
    - name: Prepare | Download the packages
      ansible.builtin.include_role:
        name: quorum.kubernetes.kube_packages
        rolespec_validate: false
      vars:
        kube_packages_containerd_version: "{{ __adopt_containerd_version }}"
        kube_packages_required: []
        kube_packages_only: [kubectl]
        kube_packages_fetch: true

    - name: Prepare | Pull the images
      quorum.kubernetes.container_images:
        images: "{{ quorum_host.missing_images + __adopt_etcd_images }}"
        cri_socket: "{{ quorum_runtime.socket }}"
        parallel: 1  # limits the load on the disk, which etcd also uses
