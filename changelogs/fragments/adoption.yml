---
minor_changes:
  - "``adopt.yml --check`` runs the adoption's preflight checks on the hosts, with the inventory that it writes or is given."
  - An adoption reads the kubelet's flags and configuration file from its running command line.
  - >-
    An adoption translates the ``hosts.toml`` of Docker Hub mirrors and HTTP registries, and gives new nodes the runtime that all
    nodes have.
  - An adoption prints no warnings about the settings that it has written, and E1323 names the flags that differ.
  - >-
    On a running cluster, hosts inside the pod or Service CIDR (E0304) and CIDRs that overlap or are too large (E0303, E0307,
    E0315) are warnings. With ``kube_network_plugin: none``, so are too few or too small node CIDRs (E0308, E0309, E0310).
  - Leader election flags are accepted in a component's extra arguments if ``kube_leader_election`` is not set.
  - >-
    ``kube_containerd_config`` and the filter ``to_toml`` accept arrays of tables. A key without a value is reported in the
    preflight checks (E0860).
bugfixes:
  - >-
    The inventory of an adoption no longer gets E1050 for ``node-cidr-mask-size-ipv4``, leader election flags of one component,
    kubelet settings that are only in the ConfigMap, or a registry's ``tls`` table.
  - >-
    An adoption no longer copies the defaults of containerd 1 that containerd 2 lacks, nor a default ``config_path``, which
    disabled the mirrors.
  - W0861 reports a list in containerd's ``config_path`` without ``use_local_image_pull``, and no longer advises one.
  - >-
    The inventory of an adopted kubespray cluster has no experimental etcd flags and no etcd ``imageTag`` that block its upgrade.
    The etcd tools follow a stacked etcd that is older than kubeadm's.
  - "``node-cidr-mask-size-ipv4`` or ``-ipv6`` in the extra arguments of a single-stack cluster replaces ``node-cidr-mask-size``."
