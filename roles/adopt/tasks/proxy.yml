# The kubelet and kube-proxy have left nginx-proxy by now.
---
- name: Proxy | Replace nginx-proxy
  block:
    - name: Proxy | Stop nginx-proxy
      quorum.kubernetes.adoption_step:
        step: stop_proxy
        timeout: "{{ adopt_timeout }}"

    - name: Proxy | Let haproxy listen on its port
      ansible.builtin.include_role:
        name: quorum.kubernetes.load_balancer
        rolespec_validate: false
      vars:
        load_balancer_localhost_port: "{{ __adopt_plan.plan.localhost_port }}"
      when: __adopt_plan.plan.localhost_port > 0

    - name: Proxy | Verify the port
      quorum.kubernetes.adoption_step:
        step: finish_proxy
        port: "{{ __adopt_plan.plan.localhost_port }}"
        timeout: "{{ adopt_timeout }}"
  always:
    - name: Proxy | Start nginx-proxy again if that failed
      quorum.kubernetes.adoption_step:
        step: recover
        timeout: "{{ adopt_timeout }}"
      vars: {__quorum_cleanup: true}
