# One machine with Debian 13 that is control plane and worker. Its certificates expire and are renewed. Then it is hardened.
---
ansible:
  env:
    LAB_OS: debian13
    LAB_TOPOLOGY: single
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - check
    - prepare
    - converge
    - side_effect
    - idempotence
    - verify
    - verify ../../tests/clusters/open_backup
    - verify ../../tests/clusters/certificates
    - verify ../../tests/clusters/hardened/enable
    - verify ../../tests/clusters/support_bundle
    - destroy
