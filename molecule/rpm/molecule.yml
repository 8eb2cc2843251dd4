# Stand-ins for Rocky Linux 9 and AlmaLinux 10, with dnf and without apt. The tests run the playbooks themselves.
---
ansible:
  env:
    LAB_TOPOLOGY: balanced
    LAB_OS: redhat
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify
    - destroy
verifier:
  directory: ../../tests/clusters/rpm
