# External etcd is scaled down from five members to three, with the commands of the manual.
---
ansible:
  env:
    LAB_TOPOLOGY: five-etcd
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - verify ../../tests/clusters/open_backup
    - verify ../../tests/clusters/etcd_removal
    - destroy
