#!/bin/sh
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
#
# Lays a host out as kubespray does. build.py puts settings in front and calls the functions as root.
set -eu
export DEBIAN_FRONTEND=noninteractive KUBECONFIG=/etc/kubernetes/admin.conf
BIN=/usr/local/bin UNITS=/etc/systemd/system ETCD_PKI=/etc/ssl/etcd/ssl

# put PATH MODE LINE...
put() {
  path=$1 mode=$2
  shift 2
  printf '%s\n' "$@" | install -D -m "$mode" /dev/stdin "$path"
}

# service_unit NAME DEPENDENCIES SETTING...
service_unit() {
  name=$1 dependencies=$2
  shift 2
  put "$UNITS/$name.service" 644 '[Unit]' "Description=$name" $dependencies '' '[Service]' "$@" Restart=always '' \
    '[Install]' WantedBy=multi-user.target
  systemctl enable --quiet "$name"
}

# unpack DIRECTORY PATTERN: extracts binaries from the package on standard input.
unpack() {
  dpkg-deb --fsys-tarfile - | tar -x -C "$1" --transform 's|.*/||' --wildcards "$2"
}

prepare_host() {
  groupadd --system kube-cert
  useradd --system --gid kube-cert --shell /sbin/nologin kube
  systemctl mask --quiet swap.target
  # The kernel and vm settings are not namespaced. Any kubelet of the lab sets the same values.
  printf '%s\n' net.ipv4.ip_forward=1 kernel.keys.root_maxbytes=25000000 kernel.keys.root_maxkeys=1000000 \
    kernel.panic=10 kernel.panic_on_oops=1 vm.overcommit_memory=1 vm.panic_on_oom=0 >>/etc/sysctl.conf
  # podman mounts resolv.conf at each start. On a machine it is a file that can be replaced.
  resolver=$(cat /etc/resolv.conf)
  umount /etc/resolv.conf
  put /etc/resolv.conf 644 "$resolver"
  put $UNITS/lab-node.service.d/resolv.conf 644 '[Service]' 'ExecStart=-/bin/umount /etc/resolv.conf'
}

prepare_node() {
  apt-get -qq update
  apt-get -qq install --no-install-recommends conntrack ipset iptables
  install -d -o kube /etc/kubernetes /etc/kubernetes/manifests /etc/cni /etc/cni/net.d /opt/cni /opt/cni/bin \
    $BIN/kubernetes-scripts /usr/libexec/kubernetes/kubelet-plugins/volume/exec
  mkdir -p /etc/kubernetes/ssl /tmp/releases
  ln -s /etc/kubernetes/ssl /etc/kubernetes/pki
  for url in $BINARY_PACKAGES; do curl -fsS "$url" | unpack $BIN './usr/bin/?*'; done
  curl -fsS "$CNI_PACKAGE" | unpack /opt/cni/bin './opt/cni/bin/?*'
  chown -R kube /opt/cni/bin /usr/libexec/kubernetes
  (cd /tmp/releases && apt-get -qq download runc && cat runc_*.deb | unpack $BIN ./usr/sbin/runc)
  put $BIN/nerdctl 755 '#!/bin/sh' 'exit 1' # the lab does not build it
  put /etc/nerdctl/nerdctl.toml 644 'namespace = "k8s.io"'
  echo net.ipv4.ip_local_reserved_ports=30000-32767 >>/etc/sysctl.conf
  printf 'net.bridge.bridge-nf-call-%s=1\n' iptables arptables ip6tables >>/etc/sysctl.conf
  sysctl -q -p
  install_containerd
  install_kubelet
}

install_containerd() {
  socket=unix:///var/run/containerd/containerd.sock
  put /etc/crictl.yaml 644 "runtime-endpoint: $socket" "image-endpoint: $socket" 'timeout: 30' 'debug: false'
  put /etc/containerd/cri-base.json 644 "$(ctr oci spec | sed -E "s/(\"(hard|soft)\":) *1024/\1 $(ulimit -Hn)/")"
  for registry in $MIRRORED; do
    put "/etc/containerd/certs.d/$registry/hosts.toml" 640 "server = \"$MIRROR\"" "[host.\"$MIRROR\"]" \
      '  capabilities = ["pull","resolve"]' '  skip_verify = false' '  override_path = false'
  done
  mkdir $UNITS/containerd.service.d
  service_unit containerd 'After=network.target After=dbus.service' Type=notify "ExecStart=$BIN/containerd" \
    'ExecStartPre=-/sbin/modprobe overlay' Delegate=yes KillMode=process OOMScoreAdjust=-999 RestartSec=5 \
    LimitCORE=infinity LimitMEMLOCK=infinity LimitNOFILE=1048576 LimitNPROC=infinity TasksMax=infinity
  systemctl start containerd
}

install_kubelet() {
  put /etc/kubernetes/kubelet.env 600 'KUBE_LOG_LEVEL="--v=2"' "KUBELET_ADDRESS=\"--node-ip=$ADDRESS\"" \
    "KUBELET_HOSTNAME=\"--hostname-override=$HOST\"" '' \
    'KUBELET_ARGS="--config=/etc/kubernetes/kubelet-config.yaml \' \
    '--kubeconfig=/etc/kubernetes/kubelet.conf \' \
    '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \' \
    '--runtime-cgroups=/system.slice/containerd.service \' ' "' 'KUBELET_CLOUDPROVIDER=""' '' "PATH=$BIN:$PATH"
  service_unit kubelet 'After=containerd.service Wants=containerd.service' RestartSec=10s \
    EnvironmentFile=-/etc/kubernetes/kubelet.env "ExecStart=$BIN/kubelet \\" \
    '  $KUBE_LOG_LEVEL $KUBELET_ADDRESS $KUBELET_HOSTNAME \' '  $KUBELET_ARGS $KUBELET_CLOUDPROVIDER'
}

# issue_etcd_certificates SANS NAME...: prints them as an archive.
issue_etcd_certificates() {
  sans=$1
  shift
  cd "$(mktemp -d)"
  request='openssl req -x509 -newkey rsa:2048 -nodes -days 36500'
  $request -subj /CN=etcd-ca -keyout ca-key.pem -out ca.pem
  for name; do
    $request -subj "/CN=etcd-$name" -keyout "$name-key.pem" -out "$name.pem" -CA ca.pem -CAkey ca-key.pem \
      -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth,serverAuth -addext "subjectAltName=$sans"
  done
  tar -cz --remove-files -- *.pem | base64 -w0
}

# install_etcd_certificates ARCHIVE PATTERN...
install_etcd_certificates() {
  archive=$1
  shift
  useradd --system --user-group --shell /sbin/nologin etcd
  install -d -o etcd -m 700 /etc/ssl/etcd $ETCD_PKI
  echo "$archive" | base64 -d | tar -xz -C $ETCD_PKI --wildcards "$@"
  install -m 640 $ETCD_PKI/ca.pem /usr/local/share/ca-certificates/etcd-ca.crt
  # Not update-ca-certificates, which would drop the CAs that the lab took from this machine.
  cat $ETCD_PKI/ca.pem >>/etc/ssl/certs/ca-certificates.crt
  ln -s /usr/local/share/ca-certificates/etcd-ca.crt /etc/ssl/certs/etcd-ca.pem
}

start_etcd() {
  curl -fsS "$ETCD_ARCHIVE" | tar -xz -C $BIN --strip-components=1
  put $BIN/etcdctl.sh 755 '#!/bin/sh' 'set -a' '. /etc/etcd.env' "exec $BIN/etcdctl \"\$@\""
  if [ "$HOST" = "$FIRST_MEMBER" ]; then
    install -d -m 700 $BIN/etcd-scripts
  else
    chown etcd $ETCD_PKI/*
    chmod 640 $ETCD_PKI/*
  fi
  service_unit etcd After=network.target Type=notify NotifyAccess=all User=root EnvironmentFile=/etc/etcd.env \
    "ExecStart=$BIN/etcd" LimitNOFILE=40000 RestartSec=10s
  systemctl start etcd
  sed -i 's/STATE=new/STATE=existing/' /etc/etcd.env
  backup=/var/backups/etcd-$(date +%F_%T)
  mkdir -p -m 600 "$backup"
  etcdctl.sh snapshot save "$backup/snapshot.db"
}

init() {
  kubeadm init --config /etc/kubernetes/kubeadm-config.yaml --skip-phases addon/coredns --upload-certs \
    --ignore-preflight-errors "$IGNORED"
  kubectl -n kube-system get configmap kube-proxy -o yaml | sed "s|https://$ADDRESS:|https://127.0.0.1:|" |
    kubectl replace -f -
  kubectl -n kube-system delete pod -l k8s-app=kube-proxy --wait=false
  kubectl create clusterrolebinding kubespray:system:node --clusterrole system:node --group system:nodes -o yaml |
    install -m 640 /dev/stdin /etc/kubernetes/node-crb.yml
  kubectl create priorityclass k8s-cluster-critical --value 1000000000
  kubectl apply -f /etc/kubernetes/cni-flannel.yml
  finish_control_plane
}

join_control_plane() {
  kubeadm join --config /etc/kubernetes/kubeadm-controlplane.yaml --ignore-preflight-errors "$IGNORED"
  finish_control_plane
}

finish_control_plane() {
  chgrp kube-cert /etc/kubernetes/ssl/secrets_encryption.yaml
  kubeadm token create >/dev/null
  install -d -m 700 /root/.kube
  cp $KUBECONFIG /root/.kube/config
  put $BIN/k8s-certs-renew.sh 755 '#!/bin/sh' "exec $BIN/kubeadm certs renew all"
  put $UNITS/k8s-certs-renew.service 644 '[Service]' Type=oneshot "ExecStart=$BIN/k8s-certs-renew.sh"
  put $UNITS/k8s-certs-renew.timer 644 '[Timer]' 'OnCalendar=Mon *-*-1..7 03:00' Persistent=yes '[Install]' \
    WantedBy=multi-user.target
  systemctl enable --quiet --now k8s-certs-renew.timer
}

join_worker() {
  rm $BIN/kubectl
  chmod 700 /etc/nginx
  kubeadm join --config /etc/kubernetes/kubeadm-client.conf \
    --ignore-preflight-errors "$IGNORED,DirAvailable--etc-kubernetes-manifests"
  sed --in-place='.1~' 's|server: .*|server: https://localhost:6443|' /etc/kubernetes/kubelet.conf
  systemctl restart kubelet
}

install_coredns() {
  kubectl wait node --all --for condition=Ready --timeout 3m
  sed -i "s|@upstreams@|$(awk '/^nameserver/ {printf "%s ", $2}' /etc/resolv.conf)|" /tmp/releases/coredns.yml
  kubectl -n kube-system apply -f /tmp/releases/coredns.yml
  for workload in deployment/coredns daemonset/kube-flannel daemonset/kube-proxy; do
    kubectl -n kube-system rollout status $workload --timeout 2m
  done
  kubectl -n kube-system wait pod --all --for condition=Ready --timeout 2m
}

use_cluster_dns() {
  cp /etc/resolv.conf /etc/resolv.conf.1~
  put /etc/resolv.conf 644 '# Ansible entries BEGIN' 'domain cluster.local' \
    'search default.svc.cluster.local svc.cluster.local' "nameserver $DNS_ADDRESS" \
    "$(grep ^nameserver /etc/resolv.conf)" 'options ndots:2 timeout:2 attempts:2' '# Ansible entries END'
}
