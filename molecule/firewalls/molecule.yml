# firewalld and ufw in one cluster, and etcdctl from kube_tools. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: workers
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/firewalls
