---
minor_changes:
  - "``bundle.yml`` also adds the images that the bundled kubeadm lists, so a bundle works for a patch release with new tags."
  - "An entry of ``bundle_repositories`` can be limited to some ``architectures``, as mirrors of Ubuntu require."
bugfixes:
  - >-
    ``bundle.yml``, ``downloads.yml`` and preflight find images by parsing the manifests, including JSON, anchors and image
    volumes. An unavailable image that is named outside a pod spec is a warning (W2467).
  - "``bundle.yml`` names an expired signing key (E2428), a registry's rate limit and a skopeo that is too old."
  - "apt's ``Pre-Invoke`` update hooks, which contact Canonical on Ubuntu, no longer run for a bundle or in check mode."
