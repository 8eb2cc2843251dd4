---
breaking_changes:
  - >-
    ``cluster.yml``, ``upgrade.yml``, ``renew_certs.yml`` and ``rotate.yml`` stop if a host's clock differs from the
    controller's by more than five minutes. Synchronize the clocks, or set ``kube_allow_time_difference: true``.
minor_changes:
  - Check - Certificates that are not yet valid are reported, and ``renew_certs.yml`` renews them.
  - Check - The cordon and the taint of an unfinished run are reported as such.
  - Output - The node list shows a cordon as ``Ready,SchedulingDisabled``.
bugfixes:
  - Check - A fault is named as the cause of another only if that one depends on it, and the errors of components are always shown.
  - Check - A missing mount that Kubernetes does not use is a warning.
  - Check - The disk of external etcd is checked in any data directory.
  - Patch - The plan of a resumed run no longer claims that pods cannot move to the node that the run had cordoned.
