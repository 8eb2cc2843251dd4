#!/bin/sh
# Adapts kube-router's --netpol-default-deny to flannel. Arguments: an action, and the pod CIDRs.
#
# With that flag, kube-router rejects each address of the node's pod CIDR that it has no rules for. That would include
# the addresses of cni0 and flannel.1, and would fail the first connections of every new pod. So the node's own traffic
# bypasses its chains, and a new pod's packets are dropped instead, which only delays them until TCP retransmits.
set -eu
action=$1
shift

# Before kube-router starts. It keeps these rules in front of its own.
prepare() {
  check 2>/dev/null && return
  $iptables-restore -w --noflush <<RULES
*filter
:KUBE-ROUTER-INPUT - [0:0]
:KUBE-ROUTER-FORWARD - [0:0]
:KUBE-ROUTER-OUTPUT - [0:0]
:KUBE-NEW-PODS - [0:0]
-A KUBE-ROUTER-OUTPUT -m addrtype --src-type LOCAL -j RETURN
-A KUBE-ROUTER-INPUT ! -i cni0 -j RETURN
-A KUBE-ROUTER-INPUT -d $cidr -j RETURN
-A KUBE-ROUTER-INPUT -m conntrack ! --ctstate NEW,INVALID -j RETURN
-A KUBE-ROUTER-INPUT -j KUBE-NEW-PODS
-A KUBE-ROUTER-FORWARD -m conntrack ! --ctstate NEW,INVALID -j RETURN
-A KUBE-ROUTER-FORWARD -j KUBE-NEW-PODS
COMMIT
RULES
}

# After its first sync, when it knows the running pods. DNS Services are exempt, because resolvers retry only after 5 s.
hold() {
  tries=0
  until $iptables -w -S KUBE-ROUTER-FORWARD 2>/dev/null | grep -q KUBE-NWPLCY-TAIL; do
    [ $((tries += 1)) -lt 240 ] || { echo "kube-router has not written its rules"; exit 1; }
    sleep 0.5
  done
  unknown="-m set ! --match-set $known"
  $iptables-restore -w --noflush <<RULES
*filter
:KUBE-NEW-PODS - [0:0]
-A KUBE-NEW-PODS -i cni0 -s $cidr $unknown src -p udp --dport 53 -m conntrack --ctstate DNAT -j ACCEPT
-A KUBE-NEW-PODS -i cni0 -s $cidr $unknown src -j DROP
-A KUBE-NEW-PODS -o cni0 -d $cidr $unknown dst -j DROP
COMMIT
RULES
}

# Fails if the node's rules were flushed.
check() {
  $iptables -w -C KUBE-ROUTER-FORWARD -j KUBE-NEW-PODS
}

# Without kube-router. One that somebody else runs has no such rule, and is left alone.
remove() {
  check 2>/dev/null || return 0
  for chain in OUTPUT INPUT FORWARD; do $iptables -w -F KUBE-ROUTER-$chain; done
}

for cidr; do
  case $cidr in
    *:*) iptables=ip6tables known=inet6:kube-router-local-pods ;;
    *) iptables=iptables known=kube-router-local-pods ;;
  esac
  $action
done
