---
# New hosts are prepared all at once. Hosts in service only validate what would change, and are changed by the next play.
# Where roles run on all hosts, Ansible does not check their arguments: that costs as much as a task, and modules check them too.
- name: Prepare the hosts
  hosts: "{{ '~^(kube_control_plane|kube_node|load_balancer)$,&quorum_planned' if 'quorum_planned' in groups else [] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: &load_balancer
    load_balancer_backends: "{{ quorum_plan.load_balancer.backends }}"
    load_balancer_port: "{{ quorum_plan.load_balancer.bind_port }}"
    load_balancer_vip: "{{ quorum_plan.load_balancer.vip if __load_balancer_vip else '' }}"
    host_has_load_balancer: "{{ quorum_host.has_load_balancer and 'quorum_keepalived' not in group_names }}"
  tasks:
    - name: Prepare packages, kernel, container runtime and haproxy
      ansible.builtin.import_role:
        name: quorum.kubernetes.host
        rolespec_validate: false
      vars:
        host_rollout: "{{ quorum_host.rollout.step }}"

    - name: Group the hosts that have something to change
      ansible.builtin.import_role:
        name: quorum.kubernetes.host
        tasks_from: group
        rolespec_validate: false

# Broken hosts, one worker as a canary, load balancers and control planes go one at a time. The other workers follow in
# batches. A host that fails is rolled back, and ends the run.
- name: Roll out changed host settings
  hosts: "{{ __one_by_one + __workers[1:] }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  serial: "{{ [1] * __one_by_one | length + [__batch] }}"
  vars:
    <<: *load_balancer
    __workers: "{{ groups['quorum_rollout_worker'] | default([]) }}"
    __one_by_one: >-
      {{ groups['quorum_rollout_broken'] | default([]) + __workers[:1] + groups['quorum_rollout_server'] | default([]) }}
    __batch: "{{ hostvars[(groups['kube_control_plane'] | default(['localhost']))[0]].kube_upgrade_batch | default(1) }}"
  tasks:
    - name: Change the host and verify it
      ansible.builtin.import_role:
        name: quorum.kubernetes.host
        rolespec_validate: false
      vars:
        host_rollout: apply

# Only when all else has succeeded. If one host had new settings and its peer the old ones, both might take the address.
- name: Start keepalived where it waited for its peers
  hosts: "{{ groups['quorum_keepalived'] | default([]) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars: *load_balancer
  roles:
    - role: quorum.kubernetes.load_balancer
