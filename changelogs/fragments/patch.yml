---
minor_changes:
  - "patch.yml - updates the operating system and containerd on all hosts, with rolling drains and reboots (``kube_reboot``)."
  - "kube_hooks - runs your task files before and after a drain, before an uncordon, and after a join."
  - "check.yml - warns of a pending reboot (``NoRebootPending``) and an outdated containerd (``ContainerdIsCurrent``)."
