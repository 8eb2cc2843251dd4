---
# The restore was confirmed, so cluster.yml needs no second confirmation to replace the etcd data of these hosts.
- name: Finish | Record that this host took part in the restore
  ansible.builtin.group_by:
    key: quorum_restored
  changed_when: false  # only changes the in-memory inventory
