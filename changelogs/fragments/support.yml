minor_changes:
  - check.yml - ``-e kube_support_bundle=FILE`` writes an archive for a bug report, with versions, redacted logs and events.
  - The controller can use Python 3.14 and ansible-core 2.22.
  - requirements.txt no longer installs ``netaddr``, which the collection does not use.
bugfixes:
  - On Intel Macs, the lock files select a version of ``cryptography`` that has a wheel.
