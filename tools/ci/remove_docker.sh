# shellcheck shell=sh
# Removes what a GitHub runner has and a new server lacks: Docker, containerd, kubectl, their rules and CNI configuration.
set -eu
: "${1:?make native runs this script on a disposable host}"

dpkg-query --show --showformat '${Package}\n' | grep -E '^(docker|moby|containerd|runc|kubectl)' |
  DEBIAN_FRONTEND=noninteractive xargs -r apt-get purge -y -qq --allow-change-held-packages -o DPkg::Lock::Timeout=300
rm -rf /etc/cni/net.d /etc/containerd /etc/docker /usr/local/bin/kubectl
rm -f /etc/apt/sources.list.d/docker.* /etc/apt/sources.list.d/kubernetes.*

if [ -e /sys/class/net/docker0 ]; then
  ip link delete docker0
  iptables-save | grep -vi docker | iptables-restore
  iptables --policy FORWARD ACCEPT
fi
