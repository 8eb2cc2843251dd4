---
# Kubernetes packages
kube_package_repository: https://mirror.example.com/pkgs.k8s.io/core:/stable:/v{minor}/deb/
kube_package_key_url: https://mirror.example.com/pkgs.k8s.io/core:/stable:/v{minor}/deb/Release.key
kube_package_key_fingerprint: DE15B14486CD377B9E876E1A234654DA9A296436

# containerd packages
kube_containerd_repository:
  url: https://mirror.example.com/download.docker.com/linux/{os}
  suite: "{codename}"
  components: [stable]
kube_containerd_key_url: https://mirror.example.com/download.docker.com/linux/{os}/gpg
kube_containerd_key_fingerprint: 9DC858229FC7DD38854AE2D88D81803C0EBFCD88

# Container images
kube_registry_mirrors:
  registry.k8s.io: [https://registry.example.com/v2/registry.k8s.io]
  ghcr.io: [https://registry.example.com/v2/ghcr.io]
  docker.io: [https://registry.example.com/v2/docker.io]

# etcd binaries. Backups and upgrades need them with stacked etcd too.
kube_etcd_archive_url: https://mirror.example.com/github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz

# Add-on manifests
kube_addons_mirror: https://mirror.example.com
