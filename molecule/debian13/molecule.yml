# A dual-stack cluster with a Debian 13 control plane, a Debian 12 worker and kube-proxy in nftables mode. It is
# installed, verified, moved to a registry with a private CA, and reset including its packages.
---
ansible:
  env:
    LAB_TOPOLOGY: dual-stack
    LAB_OS: mixed
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_EPHEMERAL_DIRECTORY}/lab/inventory.ini
        - --extra-vars=kube_confirm_reset=kubernetes
        - --extra-vars=kube_reset_packages=true
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - side_effect ../shared/look_at_bare_nodes.yml
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/debian13
    - verify ../../tests/clusters/network_policies
    - verify ../../tests/clusters/private_mirror
    - side_effect ../../playbooks/reset.yml
    - verify ../../tests/clusters/clean
    - verify ../../tests/clusters/purged
    - destroy
