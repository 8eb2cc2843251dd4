# Nine workers are patched and upgraded in batches that are chosen from their pods. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: nine-workers
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/batches
