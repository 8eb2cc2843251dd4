---
minor_changes:
  - >-
    upgrade - with ``kube_confirm_upgrade``, one run crosses several minor versions, and drains nodes only where the version skew
    policy requires it. With ``kube_upgrade_from``, downloads.yml and bundle.yml cover all its steps.
  - upgrade - refuse flags, feature gates and static pods that are in use, and that the new version rejects.
  - check - the report shows an upgrade trial and its age.
bugfixes:
  - preflight - validate ``emulated-version`` in the flags of the control plane (E0522, W0523).
