---
minor_changes:
  - rotate.yml - with an external service account issuer, an unconfirmed run also pauses before the new key signs, so that you can
    publish it. Set ``kube_rotate_jwks_pause=never`` to go on.
  - rotate.yml - pods are listed in pages, only the workloads that are restarting are polled, and long lists go to a file.
bugfixes:
  - rotate.yml - pods of workflows, and pods whose replacement would be rejected, are no longer evicted.
  - rotate.yml - a workload that shrinks, or whose budget blocks a pod, no longer stops the run. The pause names such budgets.
  - rotate.yml - pods that use a token Secret are listed, and restarted after its reissue.
security_fixes:
  - rotate.yml - a removed node can no longer renew its certificate under the new CA during the rotation.
  - rotate.yml - the plan names the backup repository that gets the new keys. After a leak, replace it before you rotate.
