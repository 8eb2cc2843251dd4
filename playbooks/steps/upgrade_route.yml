---
# A playbook cannot loop over plays, so there is one round for each supported minor version. Unused rounds have no hosts.

- name: Take the first step
  ansible.builtin.import_playbook: upgrade_hosts.yml

- name: Take step 2
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 1}

- name: Take step 3
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 2}

- name: Take step 4
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 3}

- name: Take step 5
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 4}

- name: Take step 6
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 5}

- name: Take step 7
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 6}

- name: Take step 8
  ansible.builtin.import_playbook: upgrade_round.yml
  vars: {__upgrade_round: 7}
