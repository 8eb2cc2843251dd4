---
major_changes:
  - >-
    Your own static pods, such as kube-vip, and the configuration files that they or the control plane read are held in backups,
    restored, and copied to new control plane nodes. They need no setting.
minor_changes:
  - The control plane node that holds the address of ``kube_api_endpoint`` restarts last. If a static pod holds it, the address moves first.
  - "``kube_control_plane_files`` accepts a file directly in ``/etc/kubernetes``."
  - "``check.yml`` warns of a control plane node that lacks a static pod of its peers."
  - The pause of a CA rotation names a load balancer that the collection does not manage.
bugfixes:
  - A rejoin no longer deletes your static pod manifests.
  - >-
    A static pod restarts when a certificate or kubeconfig that it mounts is replaced. kube-vip could not fail over after a CA
    rotation. If you have rotated or renewed before, run ``renew_certs.yml`` once, which restarts such pods.
  - A restore onto new machines stops before its first change if nothing would serve the API endpoint (E2372).
  - "``remove_node.yml`` does not remove the last node whose static pod serves the endpoint, and a reset releases its address."
