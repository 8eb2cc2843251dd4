---
security_fixes:
  - >-
    The documented check of an air-gap bundle covered only its manifest, and not the collection and wheels that are installed from it.
    ``bundle.yml`` now prints the SHA-256 of the whole file. Verify it before you extract anything, and pin it with the new
    variable ``kube_bundle_checksum``.
minor_changes:
  - Bundles contain pip, so the controller installs offline without ``python3-venv``.
  - A compressed, split or repacked bundle gets an error that names the remedy.
  - A backup from a surviving etcd member warns of the uncommitted log entries that it lacks.
bugfixes:
  - >-
    Paths with spaces and other special characters are quoted in systemd units and in printed commands. The ``rm -r`` of W1039
    could name another directory. Characters with which a unit cannot start are refused with E0910.
  - A no-break space that makes a YAML file invalid is named, with its own line.
  - "``downloads.yml`` no longer reads the system proxy settings of macOS, which can kill Ansible's worker. Proxy variables still apply."
