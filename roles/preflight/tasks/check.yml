# Without __preflight_confirmations, as in a user's own playbook, all confirmations must come from the command line.
---
- name: Validate the inventory
  quorum.kubernetes.validate_inventory:
    confirmations: "{{ __preflight_confirmations | default(omit) }}"
    warnings: "{{ __warnings | default(true) }}"
    operation: "{{ __preflight_operation | default(omit) }}"
  register: __preflight_inventory
  run_once: true
