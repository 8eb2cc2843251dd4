---
- name: Unpack | Select a backup in the repository
  ansible.builtin.include_tasks: list.yml
  when: kube_restore_from_repository is truthy

- name: Unpack | Install etcdutl, which restores the snapshot
  quorum.kubernetes.etcd_release:
    version: "{{ __quorum_etcd_version }}"
    url: "{{ kube_etcd_archive_url }}"
    checksum: "{{ kube_etcd_archive_checksum or '' }}"
    programs: [etcdutl]
    proxy: "{{ quorum_proxy }}"

- name: Unpack | Create a directory for the backup
  quorum.kubernetes.builtin_file:
    path: "{{ __restore_work_directory }}"
    state: directory
    mode: "0700"

- name: Unpack | Verify the backup, and remove it if it is rejected
  block:
    - name: Unpack | Fetch the snapshot from its host
      ansible.builtin.include_tasks: fetch.yml
      when: __restore_is_on_hosts

    - name: Unpack | Copy the backup to the host
      quorum.kubernetes.builtin_copy:
        # Resolve a relative path against the current directory. Ansible would look for it next to the playbook.
        src: "{{ __restore_upload | expanduser | realpath }}"
        dest: "{{ __restore_work_directory }}/{{ __restore_upload | basename }}"
        mode: "0600"
      loop: "{{ [kube_restore_backup, __restore_snapshot_source] | select }}"
      loop_control: {loop_var: __restore_upload}

    - name: Unpack | Download the backup
      quorum.kubernetes.backup_repository:
        repository: "{{ quorum_backup_repository }}"
        cluster: "{{ kube_cluster_name }}"
        id: "{{ __restore_listed.id }}"
        dest: "{{ __restore_file }}"
      when: kube_restore_from_repository is truthy

    - name: Unpack | Extract and verify the backup
      quorum.kubernetes.cluster_restore:
        backup: "{{ __restore_file if __restore_has_backup else '' }}"
        snapshot: "{{ __restore_snapshot_file }}"
        control_plane: "{{ 'control_plane' in quorum_host.roles | default([]) }}"
        keys_since: "{{ __restore_keys_since | min if not __restore_has_backup and inventory_hostname in __restore_servers else '' }}"
        cluster: "{{ kube_cluster_name }}"
        ca_cert_hash: "{{ restore_ca_cert_hash }}"
        related_ca_hashes: "{{ restore_related_ca_hashes }}"
        etcd_ca: "{{ '/etc/etcd/pki/ca.crt' if kube_restore_keep_etcd | bool else '' }}"
        passphrase: "{{ __restore_passphrase }}"
        directory: "{{ __restore_unpack_directory }}"
        data_directory: "{{ '' if kube_restore_keep_etcd | bool else restore_data_directory }}"
        kubernetes_version: "{{ __restore_plan.version | default('') }}"
      register: __restore_unpacked_backup

    - name: Unpack | Compare the keys
      ansible.builtin.import_tasks: compare.yml
      when: __restore_has_backup

    - name: Unpack | Require the confirmation
      ansible.builtin.import_tasks: confirm.yml
      when: kube_restore_from_repository is truthy

    - name: Unpack | Check that the API endpoint will be served
      ansible.builtin.include_tasks: unmanaged.yml
      vars:
        __restore_step: verify
      when:
        - __restore_plan.endpoint | default('') | length > 0
        - __restore_plan.phases.start | length == 0
        - inventory_hostname == quorum_plan.first_control_plane
  rescue:
    - name: Unpack | Remove the rejected backup
      ansible.builtin.include_tasks: clean.yml

    - name: Unpack | Report why the backup was rejected
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('another host has failed') }}"
  always:
    - name: Unpack | Remove the snapshot from the controller
      ansible.builtin.import_tasks: fetched.yml
