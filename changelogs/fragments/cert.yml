---
breaking_changes:
  - >-
    A daily timer renews all certificates by default, also those of external etcd. The next ``cluster.yml`` installs it,
    which restarts nothing. To stay without it, or to keep ``kube_renew_days: 0``, set ``kube_renew_schedule: ''``.
  - >-
    ``cluster.yml`` renews the certificates that are due, and restarts one control plane at a time for that.
    ``--check`` shows it.
  - >-
    ``check.yml`` fails when a certificate has fewer than 14 days left, or ``br_netfilter`` is not loaded on a node.
minor_changes:
  - A control plane that was off until its certificates expired renews them after the boot, including its kubelet's.
  - A renewal prints the new expiry dates.
  - "``check.yml`` warns before a disk reaches the kubelet's eviction threshold."
bugfixes:
  - "``renew_certs.yml`` uses the inventory's ``certificateValidityPeriod`` instead of the one stored in the cluster."
  - Certificates with a short lifetime are renewed at half of it instead of in every run.
