---
# The ports of Kubernetes' components, etcd, the load balancers and the gateway add-on.
__preflight_ports:
  - 80
  - 443
  - "{{ preflight_api_port }}"
  - "{{ kube_load_balancer_port }}"
  - "{{ kube_local_load_balancer_port }}"
  - 2379
  - 2380
  - 2381
  - 8404
  - 8472
  - 10248
  - 10249
  - 10250
  - 10256
  - 10257
  - 10259
# Where packages and kernels are downloaded and installed, and containerd's state.
__preflight_system_paths: [/, /boot, /usr, /var/cache, /run/containerd]
__preflight_endpoint_name: "{{ [preflight_endpoint | regex_replace(':[0-9]+$', '')] if preflight_endpoint else [] }}"
__preflight_names: "{{ [inventory_hostname, ansible_host | default(inventory_hostname)] + __preflight_endpoint_name }}"
__preflight_control_planes: "{{ quorum_plan.hosts | dict2items | selectattr('value.roles', 'contains', 'control_plane') }}"
__preflight_no_plan: "E0923 --start-at-task has skipped the preflight checks. Fix: run the whole playbook"
