---
minor_changes:
  - The preflight checks report missing cgroup controllers (E0862), sysctl files that turn forwarding off (W0863), and VXLAN on
    public addresses (W0218).
  - New warnings name settings that are valid but probably mistaken, in OIDC issuers, audit rules, authentication and authorization
    files, Corefiles, stub zones, unrendered manifests, and more of kubespray's variables.
  - "``patch.yml`` and ``upgrade.yml`` stop before the first drain if a hook uses a module that is not installed (E1174)."
bugfixes:
  - In ``kube_oidc``, ``required_claims`` can match boolean claims. If you require ``"true"`` or ``"false"``, the next run reloads
    the authentication configuration.
  - The CoreDNS canary must pass the liveness probe, so a Corefile without ``health`` is no longer rolled out.
  - Reused anchors and merge keys in manifests, empty keys in audit policies, retention counts of 0 or ``unlimited``, and flag values
    such as ``.001`` and ``1e-3`` are accepted.
  - Control plane files and scheduled uploads no longer need scrypt, which FIPS mode lacks. Stored fingerprints remain valid.
