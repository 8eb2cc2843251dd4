# A cluster that kubeadm built on cri-dockerd is adopted, patched and upgraded. The tests run the playbooks.
---
ansible:
  env:
    LAB_TOPOLOGY: small
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/docker_take_over
