# Cilium as the CNI plugin: NetworkPolicies are enforced from every node, a Service stays available during an upgrade, and
# reset.yml leaves nothing behind.
---
ansible:
  env:
    LAB_TOPOLOGY: small
    LAB_NETWORK: cilium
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
    - side_effect ../shared/look_at_bare_nodes.yml
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/served
    - side_effect ../../playbooks/reset.yml
    - verify ../../tests/clusters/clean
    - verify ../../tests/clusters/purged
    - destroy
