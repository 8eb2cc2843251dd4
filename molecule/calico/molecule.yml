# Calico with dual-stack on nodes with several interfaces: policies are enforced, a Service answers during an upgrade,
# the data plane follows kube-proxy from iptables to nftables, and reset.yml leaves nothing.
---
ansible:
  env:
    LAB_TOPOLOGY: dual-stack
    LAB_NETWORK: calico
    LAB_KUBERNETES: before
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
    - side_effect interfaces.yml
    - side_effect ../shared/look_at_bare_nodes.yml
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/served
    - verify ../../tests/clusters/calico
    - side_effect ../../playbooks/reset.yml
    - verify ../../tests/clusters/clean
    - verify ../../tests/clusters/purged
    - destroy
