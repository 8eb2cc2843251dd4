---
- name: Restart the machines
  hosts: all
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Restart
      ansible.builtin.reboot:
        reboot_timeout: 1800

# Static pods take minutes to start on an emulated machine, which is longer than the following tests wait.
- name: Wait for the API
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: Wait until the API server of this machine is ready
      ansible.builtin.command:
        argv: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf, --request-timeout=60s, get, --raw=/readyz]
      register: __ready
      changed_when: false  # read-only
      until: __ready is success
      retries: 90
      delay: 10
