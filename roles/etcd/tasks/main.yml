---
- name: Install etcd and openssl
  ansible.builtin.include_tasks: install.yml

- name: Issue the certificates
  ansible.builtin.include_tasks: certificates.yml

- name: Configure the host
  ansible.builtin.include_tasks: configure.yml
  when: not etcd_start | bool

- name: Write the certificates
  quorum.kubernetes.host_config:
    files: "{{ __etcd_certificate_files }}"
  when: etcd_start | bool

- name: Start the member
  ansible.builtin.include_tasks: start.yml
  when: etcd_is_member | bool and etcd_start | bool
