# A cluster with kubespray's layout is adopted under load, then upgraded, scaled, patched and restored.
# The tests build it and run the playbooks themselves.
---
ansible:
  env:
    LAB_TOPOLOGY: five-nodes
    LAB_KUBERNETES: before
scenario:
  test_sequence:
    - destroy
    - create
    - verify ../../tests/clusters/kubespray/before ../../tests/clusters/kubespray/stacked
    - destroy
