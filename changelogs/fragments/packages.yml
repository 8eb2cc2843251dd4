---
minor_changes:
  - "New clusters get Kubernetes 1.37.3 and containerd 2.4."
  - "cluster.yml, upgrade.yml - unless kube_containerd_version is set, an installed containerd.io that Kubernetes supports is kept,
    and new nodes get the release line of the control planes."
  - "cluster.yml - warns if kube_package_repository belongs to another minor version of Kubernetes (W0518)."
  - "cluster.yml - waits up to 15 minutes for apt's locks on hosts that are not nodes."
  - "check.yml - the condition ContainersCanSignal reports nodes on which AppArmor denies signals inside containers."
  - "apt_packages - a package can have allow_downgrade."
bugfixes:
  - "cluster.yml - on Ubuntu 26.04, containerd before 2.3.8 and 2.4.3 denies signals inside containers, which breaks PostgreSQL.
    Such nodes now get kernel.apparmor_restrict_unprivileged_unconfined=0 (W0890)."
  - "cluster.yml, upgrade.yml - a newer containerd.io, kubeadm, kubelet or kubectl no longer fails in apt. It is downgraded on a host
    that is not a node yet, and reported before the first change on a node (E0517)."
  - "cluster.yml - the package runc, which conflicts with containerd.io, is reported before the first change (E1054)."
  - "cluster.yml - images with a short name, or with both a tag and a digest, are no longer pulled by every run."
  - "kube_packages - kube_packages_more adds to haproxy and keepalived instead of replacing them."
  - "Errors name an expired signing key's variable, missing CA certificates, and an API endpoint that a joining host cannot reach."
