---
security_fixes:
  - Add-ons - ``gateway`` installs Traefik 3.7.23, which fixes several authentication bypasses. Run ``cluster.yml``.
breaking_changes:
  - Add-ons - with Traefik 3.7.23, an HTTPRoute's backend on port 443 needs ``appProtocol`` set to ``https`` in its Service.
    The generated router names change, also in metrics and logs.
  - Versions - the next ``cluster.yml`` rolls out flannel 0.29.0 with its plugin 1.10.0-flannel1, Calico 3.32.4,
    Cilium 1.20.6, Helm 4.3.3, Kustomize 5.8.3, metrics-server 0.9.2 and cert-manager 1.21.4. To keep a version, set its
    ``kube_*_version``, ``kube_flannel_cni_plugin_image`` or ``kube_addon_images``.
  - etcd - new clusters and Kubernetes upgrades get etcd 3.5.37, 3.6.18 or 3.7.5, also from a mirror or another registry.
    Running clusters keep their version. Select another with ``kube_stacked_etcd_version`` or ``kube_etcd_version``.
  - Air gap - with a mirror, run ``downloads.yml`` and add the new images and files before ``cluster.yml``. With a bundle,
    build a new one, or pass the old one as ``kube_bundle`` to every ``cluster.yml``, which then uses its versions (W2469).
minor_changes:
  - Add-ons - ``kube_addon_images`` replaces any add-on's image.
