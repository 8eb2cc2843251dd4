# A cluster is reset, checked for leftovers and reinstalled. Then its worker is removed and joins manually.
# sudo requires a password.
---
ansible:
  env:
    LAB_TOPOLOGY: small
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_EPHEMERAL_DIRECTORY}/lab/inventory.ini
        - --extra-vars=kube_confirm_reset=kubernetes
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify ../../tests/clusters/wrong_cluster
    - side_effect ../../playbooks/reset.yml
    - verify ../../tests/clusters/clean
    - prepare
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/by_hand
    - destroy
