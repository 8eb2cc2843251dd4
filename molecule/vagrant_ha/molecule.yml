# Two load balancers with a virtual IP, three control planes and two workers as virtual machines, for hosts with KVM.
---
ansible:
  env:
    LAB_MODULE: lab.vm
    LAB_TOPOLOGY: ha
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
    LAB_TOPOLOGY: ""
