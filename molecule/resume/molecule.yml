# cluster.yml is killed at chosen points, and resumed. The tests run the playbook. upgrade.yml and
# remove_node.yml are killed in the scenario life, which has an upgrade anyway.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/resume
