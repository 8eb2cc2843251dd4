---
- name: Check that no host of this play became unreachable
  ansible.builtin.assert:
    that: __preflight_unreachable | length == 0
    fail_msg: >-
      E2124 {{ __preflight_unreachable | join(', ') }} became unreachable before it was reconfigured.
      Fix: run the playbook again when it is reachable
    quiet: true
  run_once: true
