---
# Only copies of older playbooks use this.
- name: Check that no host of this play became unreachable
  ansible.builtin.assert:
    that: __preflight_unreachable | length == 0
    fail_msg: >-
      E2124 {{ __preflight_unreachable | join(', ') }} did not finish an earlier step, because a host became unreachable or failed.
      Fix: resolve the error above, then run the playbook again
    quiet: true
  run_once: true
