---
minor_changes:
  - A containerd hand-over also replaces held packages, and Ubuntu's ``containerd-stable`` and ``runc-stable``.
