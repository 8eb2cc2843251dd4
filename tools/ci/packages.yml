---
# For make upstream. It leaves out the preflight checks, which a container without systemd would fail.
- name: Install the packages of kube_version
  hosts: kube_node
  become: true
  gather_subset: [min]
  roles:
    - role: quorum.kubernetes.kube_packages
      kube_packages_os:
        id: "{{ ansible_facts.distribution | lower }}"
        family: "{{ ansible_facts.os_family | lower }}"
        codename: "{{ ansible_facts['distribution_release' if ansible_facts.os_family == 'Debian' else 'distribution_major_version'] }}"
