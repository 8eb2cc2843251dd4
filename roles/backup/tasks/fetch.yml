---
# With become, the fetch module loads the whole file into memory; without become, it streams the file. So these tasks
# make a copy that the remote user can read, and fetch that copy without become.
# They set the variable `ansible_become`, because an inventory that sets this variable would override the keyword `become`.

- name: Fetch | Create the directory for backups on the controller
  ansible.builtin.file:
    path: "{{ backup_fetch_directory }}"
    state: directory
    mode: "0700"
  delegate_to: localhost
  vars: &unprivileged
    ansible_become: false
  when: backup_fetch_directory is not ansible.builtin.exists  # keep the permissions of an existing directory

- name: Fetch | Create a temporary file that the remote user can read
  quorum.kubernetes.builtin_tempfile:
    path: /var/tmp  # /tmp may be a tmpfs
    prefix: quorum-backup.
  vars: *unprivileged
  register: __backup_copy
  changed_when: false  # the temporary file is not a lasting change

- name: Fetch | Copy the backup to the controller
  block:
    - name: Fetch | Copy the backup to the temporary file
      quorum.kubernetes.builtin_copy:
        remote_src: true
        src: "{{ __backup_result.path }}"
        dest: "{{ __backup_copy.path }}"
        owner: "{{ __backup_copy.uid }}"
        mode: "0600"
      changed_when: false  # the temporary file is not a lasting change
    - name: Fetch | Fetch the backup
      quorum.kubernetes.builtin_fetch:
        src: "{{ __backup_copy.path }}"
        dest: "{{ backup_fetch_directory }}/{{ __backup_result.path | basename }}"
        flat: true
      changed_when: &is_kept not __backup_is_transit | default(false)
      vars: *unprivileged
  always:
    - name: Fetch | Remove the temporary file
      quorum.kubernetes.builtin_file:
        path: "{{ __backup_copy.path }}"
        state: absent
      changed_when: false  # the temporary file is not a lasting change
      vars: {__quorum_cleanup: true}

- name: Fetch | Make the fetched backup readable only by its owner
  ansible.builtin.file:
    path: "{{ backup_fetch_directory }}/{{ __backup_result.path | basename }}"
    mode: "0600"
  changed_when: *is_kept
  delegate_to: localhost
  vars: *unprivileged
