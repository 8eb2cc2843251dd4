---
- name: CA | Check whether the host has the CA key
  quorum.kubernetes.builtin_stat:
    path: /etc/etcd/pki/ca.key
  register: __restore_ca_key

# The etcd role copies the CA from this host to the other members.
- name: CA | Restore the external etcd CA if no host has it
  quorum.kubernetes.cluster_restore:
    backup: "{{ __restore_file }}"
    cluster: "{{ kube_cluster_name }}"
    passphrase: "{{ __restore_passphrase }}"
    directory: "{{ __restore_unpack_directory }}"
    paths: [/etc/etcd/pki/ca.crt, /etc/etcd/pki/ca.key]
    from_host_archive: true
  when: inventory_hostname == ansible_play_hosts_all | first and __restore_ca_is_lost and not ansible_check_mode
