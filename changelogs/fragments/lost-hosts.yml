---
bugfixes:
  - Every playbook stops when it loses a host. A rollout used to continue with the next hosts, and a restore with its later steps.
  - A host that hangs or cannot run a module counts as unreachable, and can be drained and removed.
  - A run that fails while a host is down exits with status 2. Status 4 means that the operation is done on all other hosts.
  - >-
    ``--limit``, ``--tags``, ``--skip-tags`` and ``--start-at-task`` are refused where they skipped a confirmation, or let a
    playbook succeed without doing its work.
