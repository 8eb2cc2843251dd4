# Three control planes with stacked etcd and two workers, behind two load balancers with a virtual IP.
---
ansible:
  env:
    LAB_TOPOLOGY: ha
    LAB_TRAITS: ordinary
    ANSIBLE_CALLBACKS_ENABLED: quorum.kubernetes.cost
    ANSIBLE_LOG_PATH: ${MOLECULE_EPHEMERAL_DIRECTORY}/ansible.log
    QUORUM_COST_FILE: ${MOLECULE_EPHEMERAL_DIRECTORY}/cost.json
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - converge
    - verify ../../tests/clusters/round_trips
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/bad_changes/worst_case
    - verify ../../tests/clusters/lost_data/worst_case
    - destroy
