# One virtual machine that is control plane and worker. It is tested again after a reboot, under memory pressure,
# and in a poweroff.
---
ansible:
  env:
    LAB_MODULE: lab.vm
    LAB_TOPOLOGY: single
    # Multiplies the timeouts of the tests and the other steps on emulated machines.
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
    - verify ../../tests/clusters/memory_pressure
    - destroy
verifier:
  name: testinfra
  env:
    # Unlike in a container, its processes cannot be sampled from here, and the lab cannot kill it.
    LAB_TOPOLOGY: ""
