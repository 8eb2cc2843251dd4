# Defaults of all scenarios: the lab creates the nodes and the inventory, converge runs cluster.yml, and the
# testinfra tests verify the result against the inventory. A scenario overrides what differs.
---
prerun: false
dependency:
  name: galaxy
  enabled: false
ansible:
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
    # Molecule's idempotence step looks for "changed=" in the recap that this callback prints.
    ANSIBLE_STDOUT_CALLBACK: default
    ANSIBLE_DISPLAY_SKIPPED_HOSTS: "false"
    LAB_NAME: test-${MOLECULE_SCENARIO_NAME}
    LAB_OS: debian12
    LAB_NETWORK: flannel
    LAB_MODULE: lab
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_EPHEMERAL_DIRECTORY}/lab/inventory.ini
  playbooks:
    create: ../shared/create.yml
    prepare: ../shared/prepare.yml
    converge: ../../playbooks/cluster.yml
    side_effect: ../shared/remember.yml
    cleanup: ../shared/diagnose.yml
    destroy: ../shared/destroy.yml
scenario:
  create_sequence:
    - create
  destroy_sequence:
    - destroy
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - converge
    - side_effect
    - idempotence
    - verify
    - destroy
verifier:
  name: testinfra
  directory: ../../tests/clusters/cluster
  options:
    ansible-inventory: ${MOLECULE_EPHEMERAL_DIRECTORY}/lab/inventory.ini
    exitfirst: true  # later tests would run on a broken cluster
    verbose: true
