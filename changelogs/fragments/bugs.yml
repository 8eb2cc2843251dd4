---
breaking_changes:
  - >-
    ``remove_node.yml`` stops at every bound local volume of a running node (E2522), because a pod on another node may hold
    another shard instead of a copy. Add ``-e kube_confirm_stranded_data=HOST``.
  - >-
    ``upgrade.yml`` does not start a minor upgrade if clients have requested an API that it removes (E2569). Migrate them, and
    add ``-e kube_allow_removed_apis=true``.
  - >-
    A time of day in ``kube_stop_after`` is the nearest one instead of the next, so a retry after the deadline starts no host.
    For a time more than 12 hours ahead, add the date, as in ``2030-01-31 05:30``.
  - >-
    A kubelet size such as ``512m``, which is less than one byte, stops an installation (E0840). Write ``512Mi``.
minor_changes:
  - >-
    ``node_sysctls`` and ``node_kernel_modules`` are validated (E1175, W1176), and a kubelet size below 1 MiB gets a warning (W1177).
bugfixes:
  - >-
    ``node_kernel_modules`` adds to ``overlay`` and ``br_netfilter`` instead of replacing them. If you have set it, run
    ``cluster.yml`` before the next reboot.
  - Booleans in ``node_sysctls`` are written as 1 and 0, and a conntrack sysctl loads its kernel module.
  - An upgrade keeps a manually set upstream server in the Corefile. W1146 is retired.
  - >-
    A static pod that is copied from a single control plane node keeps the images, paths and labels that contain that node's
    name. W2373 lists the lines that were changed.
  - A backup keeps a static pod's file if its package could not be verified.
  - Quantities such as ``8e9`` and ``1Pi`` no longer count as zero in automatic batches and quota checks.
  - A virtual IP that cannot be deleted is reported as E2127 instead of E2119.
