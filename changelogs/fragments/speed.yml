---
minor_changes:
  - >-
    Playbooks need less CPU time on the controller and on the hosts. Optional steps load their roles only when they run, so
    ``--list-tasks`` shows one task for each of them.
  - The first ``cluster.yml`` after the update reinstalls the programs of the snapshot and renewal timers. No component restarts.
