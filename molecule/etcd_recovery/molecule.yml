# External etcd: a minor upgrade, member replacement, certificate renewal, rejection of bad backups, and a restore
# after the loss of all its hosts. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: external-etcd
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/etcd_upgrade
    - verify ../../tests/clusters/etcd
    - verify ../../tests/clusters/recovery
    - verify ../../tests/clusters/survivor
    - destroy
