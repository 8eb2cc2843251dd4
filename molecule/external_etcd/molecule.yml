# Two control planes, three external etcd members, a load balancer and a worker are backed up, restored and reset.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_EPHEMERAL_DIRECTORY}/lab/inventory.ini
        - --extra-vars=kube_confirm_reset=kubernetes
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/restore
    - side_effect ../../playbooks/reset.yml
    - verify ../../tests/clusters/clean
    - destroy
