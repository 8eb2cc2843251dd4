minor_changes:
  - upgrade.yml - with ``kube_confirm_upgrade``, a cluster can return to an earlier patch release.
  - upgrade.yml - a kubelet that does not become healthy is rolled back to its previous version and files (E2566).
  - upgrade.yml - the plan reports removed APIs that are still in use (W2568), and summarizes hosts with identical changes.
  - upgrade.yml - a kube-proxy of a later patch release than the cluster's returns to the cluster's version.
bugfixes:
  - upgrade.yml - a worker that skips 1.35 no longer keeps the removed kubelet flag ``--pod-infra-container-image``.
