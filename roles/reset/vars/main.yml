---
__reset_prompt: "This removes cluster '{{ reset_cluster_name }}' and its data from all hosts in this run. Type the cluster name to confirm"
__reset_answer: "{{ reset_confirm or (__reset_prompt_result.user_input | default('')) }}"
# Patterns that match unmanaged configuration. The load_balancer role uses the same ones.
__reset_haproxy_theirs:
  - path: /etc/haproxy/haproxy.cfg
    pattern: (frontend|backend|listen)\s+(?!\s|kube_api(_clients)?$|local$)
__reset_keepalived_theirs:
  - path: /etc/keepalived/keepalived.conf
    pattern: (virtual_server|vrrp_instance\s+(?!\s|kube_api\b))

# A package is removed only if its configuration contains nothing but what this collection writes.
__reset_haproxy_packages:
  - name: haproxy
    proof: /etc/haproxy/haproxy.cfg
    proof_line: backend kube_api
    theirs: "{{ (__reset_haproxy_theirs | first).pattern }}"
    service: haproxy
    leaves: [/run/haproxy-master.sock, /run/haproxy.pid, /run/haproxy, /var/lib/haproxy/dev]
__reset_keepalived_packages:
  - name: keepalived
    proof: /etc/keepalived/keepalived.conf
    proof_line: "vrrp_instance kube_api {"
    theirs: "{{ (__reset_keepalived_theirs | first).pattern }}"
    service: keepalived
__reset_load_balancer_packages: "{{ (__reset_keepalived_packages if reset_vip else []) + __reset_haproxy_packages }}"
