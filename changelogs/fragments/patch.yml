---
major_changes:
  - "patch.yml - updates the operating system and containerd on all hosts, with rolling drains and reboots (``kube_reboot``)."
minor_changes:
  - "kube_hooks - runs your task files before and after a drain, before an uncordon, and after a join."
  - "check.yml - warns of a pending reboot (``NoRebootPending``) and an outdated containerd (``ContainerdIsCurrent``)."
  - "check.yml - with ``kube_check_strict``, these two warnings fail the run unless they are in ``kube_check_accept``."
