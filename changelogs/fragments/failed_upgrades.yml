---
minor_changes:
  - >-
    After ``upgrade.yml`` has failed on a node, the next run applies the flags and kubelet settings that were corrected in the
    inventory.
  - The control plane binaries of each new version validate their flags before the first change (E2562).
bugfixes:
  - A control plane node that crashed during its upgrade is verified or rolled back before the health gates, which it could fail.
  - Without pipelining, Ctrl-C or a dropped connection no longer kills a module in the middle of a change.
