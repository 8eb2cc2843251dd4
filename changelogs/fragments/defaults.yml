---
breaking_changes:
  - >-
    Defaults - the next ``cluster.yml`` encrypts Secrets, writes an audit log, lets the API server verify the kubelets,
    reserves memory, collects images earlier, shuts nodes down gracefully and keeps automatic updates from restarting services.
    It restarts the API servers and the kubelets one at a time; take a backup afterwards. To keep the old behavior, set
    ``kube_encrypt_secrets: false``, ``kube_audit: false``, ``kube_verify_kubelets: false`` and ``kube_host_protections: []``.
  - >-
    Network - flannel enforces NetworkPolicies, with the image in ``kube_network_policies_image``. Add it to your mirror, or
    build a new bundle. If the cluster has policies, ``cluster.yml`` stops until you set ``kube_network_policies: true``, or
    ``false`` to keep the old behavior.
  - >-
    Nodes - ``kubectl logs`` and ``exec`` reach a node that joins without ``cluster.yml`` only after the next run, which approves
    its serving certificate. If an autoscaler adds nodes, set ``kube_verify_kubelets: false``.
minor_changes:
  - Adoption - the new inventory turns off each default that would restart a component, and the report lists those lines.
removed_features:
  - Encryption - the warning W1097 is gone, because an unset ``kube_encrypt_secrets`` means true.
