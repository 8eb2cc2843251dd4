---
- name: Certificates | Configure the approver of kubelet serving certificates
  quorum.kubernetes.host_config:
    files: "{{ __addons_approver_files if addons_kubelets else [] }}"
    absent: "{{ [] if addons_kubelets else __addons_approver.values() | list }}"
    services: "{{ [__addons_approver_service if addons_kubelets else {'name': __addons_approver_name, 'state': 'stopped'}] }}"
