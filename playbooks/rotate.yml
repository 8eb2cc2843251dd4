---
# Replace the CAs, the service account key or the encryption key of a running cluster:
#   ansible-playbook quorum.kubernetes.rotate -e kube_rotate=all                  runs until the pause
#   ansible-playbook quorum.kubernetes.rotate -e kube_confirm_rotate=CLUSTER      finishes
# If it is interrupted, run it again. It needs the backup passphrase, like backup.yml.

- name: Validate the inventory
  ansible.builtin.import_playbook: steps/inventory.yml
  vars:
    __operation: rotate
    __confirmations: [kube_rotate, kube_confirm_rotate, kube_rotate_abandon]

- name: Gather facts and plan
  ansible.builtin.import_playbook: steps/hosts.yml
  vars:
    __purpose: maintain

- name: Plan the rotation
  hosts: ~^(kube_control_plane|kube_node|etcd)$,&quorum_planned
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Find the next stage
      ansible.builtin.import_role:
        name: quorum.kubernetes.rotate
        tasks_from: plan
    - name: Show the remaining stages
      ansible.builtin.import_role:
        name: quorum.kubernetes.rotate
        tasks_from: show

- name: Re-enable API servers that an interrupted run disabled in the load balancers
  ansible.builtin.import_playbook: steps/enable_api_servers.yml

- name: Turn back, if the rotation is abandoned
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: abandon

- name: Back up the cluster with the old keys
  ansible.builtin.import_playbook: steps/backup.yml
  when: __rotate_next.plan.stage == 'prepare'

- name: Generate the new keys
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: prepare

- name: Trust the new keys beside the old ones
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: trust

- name: Pause until external verifiers have the new service account key
  hosts: quorum_rotation_jwks_cluster
  gather_facts: false
  become: true
  tasks:
    - name: Explain the pause
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: jwks

- name: Sign, encrypt and authenticate with the new keys
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: switch

- name: Back up the cluster with both keys, because the pause may be long
  ansible.builtin.import_playbook: steps/backup.yml
  when: __rotate_next.plan.stage == 'pause'

- name: List what depends on the old keys, unless the rotation is confirmed
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: pause

- name: Move system pods, tokens and serving certificates to the new keys
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: serve

- name: Stop trusting the old keys
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: distrust

- name: Prove that the old keys are refused
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: verify

- name: Back up the cluster with the new keys
  ansible.builtin.import_playbook: steps/backup.yml
  when: __rotate_next.plan.stage == 'cleanup'

- name: Delete the old keys
  ansible.builtin.import_playbook: steps/rotation_stage.yml
  vars:
    __stage: cleanup

- name: Release the lock, and report the skipped hosts
  ansible.builtin.import_playbook: steps/finish.yml
