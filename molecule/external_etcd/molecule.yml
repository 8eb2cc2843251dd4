# A cluster with three external etcd members gets wrong and valid etcd settings, and is backed up, restored and reset.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
    LAB_TRAITS: names,loopback-name,second-interface,hardened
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
    - verify ../../tests/clusters/etcd_settings
    - verify ../../tests/clusters/restore
    - side_effect ../../playbooks/reset.yml
    - verify ../../tests/clusters/clean
    - destroy
