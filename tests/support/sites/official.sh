#!/bin/sh
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
#
# A cluster as the official instructions make it: packages with their key files, containerd with its own configuration,
# `kubeadm init` with its defaults and no configuration file. tests/support/sites/foreign.py puts settings in front and calls
# one of the functions as root on a host.
set -eu
export DEBIAN_FRONTEND=noninteractive KUBECONFIG=/etc/kubernetes/admin.conf

# Docker's "Install Docker Engine on Debian".
install_containerd_io() {
  curl -fsSL "$CONTAINERD_KEY_URL" -o /etc/apt/keyrings/docker.asc
  cat >/etc/apt/sources.list.d/docker.sources <<SOURCES
Types: deb
URIs: $CONTAINERD_URL
Suites: $(. /etc/os-release && echo "$VERSION_CODENAME")
Components: stable
Architectures: $(dpkg --print-architecture)
Signed-By: /etc/apt/keyrings/docker.asc
SOURCES
  apt-get update -q >/dev/null
  apt-get install -q -y containerd.io >/dev/null
}

install_distribution() {
  apt-get install -q -y --no-install-recommends containerd >/dev/null
  apt-mark hold containerd >/dev/null
}

# containerd's "Getting started". The binaries come out of the lab's packages.
install_tarball() {
  cd "$(mktemp -d)"
  apt-get download -q runc >/dev/null
  curl -fsS "$TARBALL_PACKAGE" -o containerd.deb
  for package in ./*.deb; do dpkg-deb --extract "$package" .; done
  install usr/bin/containerd* usr/bin/ctr /usr/local/bin
  install usr/sbin/runc /usr/local/sbin
  mkdir -p /usr/local/lib/systemd/system /etc/containerd
  sed 's|/usr/bin|/usr/local/bin|' usr/lib/systemd/system/containerd.service >/usr/local/lib/systemd/system/containerd.service
  systemctl enable --quiet containerd
}

# The pages "Installing kubeadm" and "Container Runtimes".
prepare() {  # the source of containerd, its data directory
  apt-get update -q >/dev/null
  apt-get install -q -y ca-certificates curl gpg >/dev/null
  mkdir -p -m 755 /etc/apt/keyrings
  curl -fsSL "$PACKAGE_KEY_URL" | gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg
  echo "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] $PACKAGE_REPOSITORY /" \
    >/etc/apt/sources.list.d/kubernetes.list
  "install_${1:-containerd_io}"
  apt-get update -q >/dev/null
  apt-get install -q -y kubelet kubeadm kubectl >/dev/null
  apt-mark hold kubelet kubeadm kubectl >/dev/null
  printf 'overlay\nbr_netfilter\n' >/etc/modules-load.d/k8s.conf
  printf 'net.ipv4.ip_forward = 1\n' >/etc/sysctl.d/k8s.conf
  sysctl -q -p /etc/sysctl.d/k8s.conf
  swapoff -a || true
  containerd config default | sed -e 's/SystemdCgroup = false/SystemdCgroup = true/' \
    -e "s/restrict_oom_score_adj = .*/restrict_oom_score_adj = $RESTRICT_OOM_SCORE_ADJ/" \
    -e "s|^root = .*|root = '${2:-/var/lib/containerd}'|" \
    -e "s|config_path = ['\"]\{2\}|config_path = '/etc/containerd/certs.d'|" \
    -e "s|\(sandbox\(_image\)\?\) = .*|\1 = '$SANDBOX_IMAGE'|" >/etc/containerd/config.toml
  for registry in $MIRRORED; do
    mkdir -p "/etc/containerd/certs.d/$registry"
    printf '[host."%s"]\n' "$MIRROR" >"/etc/containerd/certs.d/$registry/hosts.toml"
  done
  systemctl restart containerd
  # What a container of the lab forces.
  mkdir -p /root/patches
  echo "$KUBELET_PATCH" >/root/patches/kubeletconfiguration+merge.json
}

# The pages "Creating a cluster with kubeadm" and flannel's own. With etcd on other hosts a configuration is needed.
init() {
  if [ -n "${1:-}" ]; then
    echo "$1" >/root/kubeadm-config.yaml
    set -- --config=/root/kubeadm-config.yaml
  else
    set -- --pod-network-cidr="$POD_SUBNET" --patches=/root/patches --kubernetes-version="$(kubeadm version -o short)" ${HA:-}
  fi
  kubeadm init "$@" --ignore-preflight-errors="$IGNORED"
  [ $# -eq 1 ] || kubeadm certs renew all >/dev/null # as administrators do once a year
  # The lab's containers again: the machine's connection tracking is not theirs to change.
  kubectl -n kube-system get configmap kube-proxy -o yaml |
    sed -e 's/maxPerCore: null/maxPerCore: 0/' -e 's/^\( *\)min: null/\1min: 0/' | kubectl apply -f - 2>/dev/null
  kubectl -n kube-system rollout restart daemonset/kube-proxy
  echo "$FLANNEL" | kubectl apply -f -
}

join() {
  $1 --ignore-preflight-errors="$IGNORED" --patches=/root/patches
}

# The page "Creating Highly Available Clusters with kubeadm" leaves the load balancer to the reader.
load_balancer() {  # the addresses of the control planes
  apt-get update -q >/dev/null
  apt-get install -q -y --no-install-recommends haproxy >/dev/null
  {
    printf '%s\n' 'listen api' 'bind :6443' 'mode tcp' 'timeout connect 2s' 'timeout client 1h' 'timeout server 1h' \
      'retries 3' 'option redispatch 1' 'option httpchk GET /readyz' 'timeout check 5s'
    for address; do echo "server $address $address:6443 check check-ssl verify none inter 1s fall 2"; done
  } >/etc/haproxy/haproxy.cfg
  systemctl restart haproxy
}

# The page "Set up a High Availability etcd Cluster with kubeadm": a kubelet without a cluster runs etcd as a static pod.
etcd_authority() {
  kubeadm init phase certs etcd-ca >/dev/null
  tar -C / -c etc/kubernetes/pki/etcd | base64 -w 0
}

etcd_member() {  # certificate authority, kubeadm's configuration
  echo "$1" | base64 -d | tar -C / -x
  echo "$2" >/root/kubeadmcfg.yaml
  folder=/etc/systemd/system/kubelet.service.d
  mkdir -p $folder
  echo "$ETCD_KUBELET" >$folder/kubelet.conf
  printf '[Service]\nExecStart=\nExecStart=/usr/bin/kubelet --config=%s/kubelet.conf\nRestart=always\n' $folder \
    >$folder/20-etcd-service-manager.conf
  systemctl daemon-reload
  systemctl restart kubelet
  for certificate in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do
    kubeadm init phase certs $certificate --config=/root/kubeadmcfg.yaml
  done
  kubeadm init phase etcd local --config=/root/kubeadmcfg.yaml
}

await_etcd() {
  pki=/etc/kubernetes/pki/etcd
  until curl -fs --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key \
    https://127.0.0.1:2379/health >/dev/null; do sleep 1; done
}

etcd_client() {
  tar -C / -c etc/kubernetes/pki/etcd/ca.crt etc/kubernetes/pki/apiserver-etcd-client.crt \
    etc/kubernetes/pki/apiserver-etcd-client.key | base64 -w 0
}
