# One virtual machine with a kernel of its own that is control plane and worker, judged again after a restart.
---
ansible:
  env:
    LAB_MODULE: lab.vm
    LAB_TOPOLOGY: single
    # What the checks, and the steps between them, wait for takes an emulated machine this many times longer.
    QUORUM_PATIENCE: "15"
  playbooks:
    prepare: ../shared/look_at_machine.yml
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
    - side_effect ../shared/restart_machine.yml
    - verify ../../tests/clusters/machine
    - destroy
verifier:
  name: testinfra
  env:
    # No lab node: its processes cannot be watched from here, and it cannot be killed like one.
    LAB_TOPOLOGY: ""
