---
# Everything that a node needs before kubeadm runs on it.

- name: Transfer the bundle
  ansible.builtin.import_playbook: bundle.yml

# All nodes pull before any of them changes, so that a wrong or incomplete repository changes nothing.
- name: Try the new image repository
  hosts: quorum_pull
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Pull the images
      ansible.builtin.include_role:
        name: quorum.kubernetes.host
        tasks_from: pull

- name: Install private CA certificates
  ansible.builtin.import_playbook: trust.yml

# Whether a key is accepted depends on the OS release, so one new node of each tries it before any host is changed.
- name: Check the package repositories
  hosts: quorum_repositories
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Try the signing keys
      ansible.builtin.include_role:
        name: quorum.kubernetes.kube_packages
        tasks_from: check
        rolespec_validate: false

- name: Open the firewalls
  ansible.builtin.import_playbook: firewall.yml

- name: Rebuild damaged nodes, and restore deleted kubeadm objects
  ansible.builtin.import_playbook: repair.yml

# Runs before the first change, if a running cluster gets a new default Pod Security level.
- name: Check running pods against Pod Security
  hosts: quorum_pod_security
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: List the violations
      ansible.builtin.include_role:
        name: quorum.kubernetes.security
        tasks_from: pod_security

- name: Prepare packages, kernel, container runtime and load balancers
  ansible.builtin.import_playbook: host_settings.yml

- name: Set up approval of kubelet serving certificates
  ansible.builtin.import_playbook: kubelet_certificates.yml

- name: Give joining hosts the keys of an unfinished rotation
  hosts: quorum_rotation_admit
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Store the keys of the rotation
      ansible.builtin.include_role:
        name: quorum.kubernetes.rotate
        tasks_from: join
      vars:
        __rotate_step: admit

- name: Install and configure external etcd
  ansible.builtin.import_playbook: external_etcd.yml

- name: Distribute the encryption key and the files of new control planes
  ansible.builtin.import_playbook: control_plane_files.yml
