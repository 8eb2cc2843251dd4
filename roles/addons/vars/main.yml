---
__addons_images: "{{ quorum_plan.versions.addon_images | default(kube_addon_images) }}"
__addons_kustomize_version: "{{ quorum_plan.versions.kustomize | default(kube_kustomize_version) }}"
# A list that is set in an INI file or with -e arrives as a comma-separated string.
__addons_names: >-
  {{ kube_addons | split(',') | map('trim') | select | list if kube_addons is string else kube_addons }}
__addons_tools: >-
  {{ kube_tools | split(',') | map('trim') | select | list if kube_tools is string else kube_tools }}
__addons_addresses: >-
  {{ kube_load_balancer_addresses | split(',') | map('trim') | select | list
  if kube_load_balancer_addresses is string else kube_load_balancer_addresses }}
# The names of the variables that define the selected add-ons. Each file in vars/known sets one.
__addons_variables: "{{ __addons_names | map('replace', '-', '_') | map('regex_replace', '^', '__addons_') | list }}"

# An external etcd host gets only the wrapper for the etcdctl that it already has.
__addons_is_etcd_host: "{{ quorum_host.roles | default([]) | intersect(['etcd', 'control_plane']) | sort == ['etcd'] }}"

# The systemd service that approves kubelet serving certificates.
__addons_approver_name: quorum-kubelet-certificates
__addons_approver:
  program: /usr/local/lib/quorum-kubelet-certificates.py
  nodes: /usr/local/lib/quorum-kubelet-certificates.json
  enable_link: /etc/systemd/system/multi-user.target.wants/quorum-kubelet-certificates.service
  service: /etc/systemd/system/quorum-kubelet-certificates.service
__addons_approver_source: "{{ role_path }}/../../plugins/module_utils/_pki/kubelet_certificates.py"
__addons_approver_files:
  - path: "{{ __addons_approver.program }}"
    content: "{{ lookup('ansible.builtin.file', __addons_approver_source) }}\n"
  - path: "{{ __addons_approver.nodes }}"
    content: "{{ addons_kubelets | to_nice_json(sort_keys=true) }}\n"
  - path: "{{ __addons_approver.service }}"
    content: "{{ lookup('ansible.builtin.template', 'quorum-kubelet-certificates.service.j2') }}"
__addons_approver_service:
  name: "{{ __addons_approver_name }}"
  state: started
  enabled: true
  restart_on: ["{{ __addons_approver.program }}", "{{ __addons_approver.service }}"]
