# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Common faults: how to inject and repair each on the lab, and what check.yml must report first."""

from __future__ import annotations

from typing import NamedTuple


class Fault(NamedTuple):
    """One fault.

    `causes` and `heals` are shell scripts that root runs on the hosts; `kill` and `start` are for the whole machine.
    After `seconds` the fault has its effects. `said` must be in the first line, besides the name of the condition.
    """

    condition: str
    said: str
    hosts: str
    causes: str
    heals: str
    seconds: float = 1
    option: str = ""


MANIFESTS = "/etc/kubernetes/manifests"
SCHEDULER = f"{MANIFESTS}/kube-scheduler.yaml"
SAVE_SCHEDULER = f"cp {SCHEDULER} /root/good; "
RESTORE_SCHEDULER = f"cp /root/good {SCHEDULER}; systemctl restart kubelet"
KUBECTL = "export KUBECONFIG=/etc/kubernetes/admin.conf; "
DNS = "-n kube-system deployment/coredns"
SUPER_ADMIN = "export KUBECONFIG=/etc/kubernetes/super-admin.conf; "
DELETE = "kubectl get {0} -o yaml | grep -vE '^ *(resourceVersion|uid):' >/root/good; kubectl delete {0}"
RESTART_DNS = f"kubectl rollout restart {DNS}; kubectl rollout status --timeout=60s {DNS}"
CHANGE_DNS = """kubectl -n kube-system get configmap coredns -o json | sed 's#forward \\. [^ ]*#forward . {}#' |
kubectl replace -f -; """
PID = "$(crictl inspect --output go-template --template '{{.info.pid}}' $(crictl ps -q --name kube-scheduler))"
ETCD = """pki=/etc/kubernetes/pki/etcd
ask() { curl -sS --cacert $pki/ca.crt --cert $pki/peer.crt --key $pki/peer.key https://127.0.0.1:2379/v3/$1 -d "$2"; }
"""
ALARM = """
id=$(ask maintenance/status '{}' | sed 's/.*"member_id":"\\([0-9]*\\)".*/\\1/')
ask maintenance/alarm '{"action":"%s","memberID":"'$id'","alarm":"NOSPACE"}'"""
FORGET_LEARNER = """
id=$(ask cluster/member/list '{}' | tr '{' '\\n' | grep isLearner | sed 's/.*"ID":"\\([0-9]*\\)".*/\\1/')
ask cluster/member/remove '{"ID":"'$id'"}'"""
SHORT = """cat >/run/short.yaml <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
certificateValidityPeriod: 3s
kubernetesVersion: $(kubeadm version -o short)
YAML
"""
OLD_KUBELET = f"""{SHORT}cd /var/lib/kubelet/pki; readlink kubelet-client-current.pem >/root/good
kubeadm kubeconfig user --config=/run/short.yaml --client-name=system:node:cp3 --org=system:nodes \\
  --validity-period=3s >/run/user.conf
for part in certificate key; do sed -n "s/.*client-$part-data: //p" /run/user.conf | base64 -d; done >old.pem
ln -sf $PWD/old.pem kubelet-client-current.pem; sleep 4; systemctl restart kubelet"""
KUBELET_CONFIG = "/var/lib/kubelet/config.yaml"
WEBHOOK = """kubectl apply -f - <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: nowhere}
webhooks:
- name: nowhere.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: default, name: nowhere}}
  rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"]}]
YAML
"""
API = """kubectl apply -f - <<'YAML'
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.nowhere.example.com}
spec:
  {group: nowhere.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10, insecureSkipTLSVerify: true,
  service: {namespace: default, name: nowhere}}
YAML
"""
LATE = """mkdir -p /opt/late
echo 'import time; now = time.time; time.time = lambda: now() + 600' >/opt/late/sitecustomize.py
printf '#!/bin/sh\\nPYTHONPATH=/opt/late exec /usr/bin/python3 "$@"\\n' >/opt/late/python; chmod +x /opt/late/python"""
SQUAT = """systemd-run --unit=squatter python3 -c '
import socket, time
while True:
    try:
        server = socket.create_server(("127.0.0.1", 10259)); break
    except OSError: pass
time.sleep(3600)'; crictl stop $(crictl ps -q --name kube-scheduler)"""
SMALL_DISK = "mount -t tmpfs -o size=1m,nr_inodes={} none /var/log; "


def edit(name: str, change: str) -> str:
    """Back up a component's manifest, then edit it."""
    return f"cp {MANIFESTS}/{name}.yaml /root/good; sed -i '{change}' {MANIFESTS}/{name}.yaml"


#: The first faults come from user reports.
FAULTS = {
    "a run was killed on a new host": Fault(
        "HostsAreNodes",
        "only partly set up",
        "w2",
        "systemctl stop kubelet; mv /etc/kubernetes/kubelet.conf /root",
        "mv /root/kubelet.conf /etc/kubernetes; systemctl start kubelet",
    ),
    "a control plane is down": Fault("HostsAnswer", "cp3: unreachable", "cp3", "kill", "start"),
    "a load balancer is down": Fault("HostsAnswer", "lb1: unreachable", "lb1", "kill", "start", 5),
    "etcd does not start": Fault(
        "EtcdRuns",
        "no-such-flag",
        "cp3",
        edit("etcd", "s/- --name=.*/&\\n    - --no-such-flag/"),
        # Without etcd, the API server lets requests hang, and the kubelet waits minutes for them before it starts etcd.
        f"cp /root/good {MANIFESTS}/etcd.yaml; crictl stop --timeout=0 $(crictl ps -q --name kube-apiserver);"
        " systemctl restart kubelet",
        75,  # the old pod may take half a minute to terminate
    ),
    "a member of etcd never started": Fault(
        "EtcdMembersWork",
        "has never started",
        "cp1",
        ETCD
        + """ask cluster/member/add '{"peerURLs":["https://'$(hostname -I | cut -d" " -f1)':9"],"isLearner":true}'""",
        ETCD + FORGET_LEARNER,
    ),
    "a clock is wrong": Fault(
        "ClocksAgree", "w2: the clock is 10 minutes ahead", "w2", LATE, "rm -r /opt/late", option="late"
    ),
    "a host is too busy to answer": Fault(
        "HostsAnswer",
        "w2: gathering facts timed out",
        "w2",
        "mkdir -p /opt/late; printf '#!/bin/sh\nexec sleep 40\n' >/opt/late/python; chmod +x /opt/late/python",
        "rm -r /opt/late",
        option="late",
    ),
    "a port is taken": Fault(
        "ComponentsRun",
        "address already in use",
        "cp2",
        SQUAT,
        "systemctl stop squatter; systemctl restart kubelet",
        8,
    ),
    "a copy lies among the manifests": Fault(
        "HostsAreNodes", "kube-scheduler.yaml.bak", "cp2", f"cp {SCHEDULER} {SCHEDULER}.bak", f"rm {SCHEDULER}.bak", 5
    ),
    "a worker does not reach the endpoint": Fault(
        "EndpointAnswers",
        "w1: the API is unreachable at",
        "w1",
        "iptables -I OUTPUT -p tcp --dport 6443 -j DROP",
        "iptables -D OUTPUT -p tcp --dport 6443 -j DROP",
    ),
    "a control plane is cut off from the others": Fault(
        "EtcdMembersConnect",
        "cp2: etcd is running but unreachable",
        "cp2",
        "iptables -I INPUT -s {cp1},{cp3} -j DROP",
        "iptables -D INPUT -s {cp1},{cp3} -j DROP",
        5,
    ),
    "the certificate of an API server has expired": Fault(
        "CertificatesAreValid",
        "cp2: the certificate apiserver expired",
        "cp2",
        SHORT + "kubeadm certs renew apiserver --config /run/short.yaml; sleep 4;"
        " crictl stop $(crictl ps -q --name kube-apiserver)",
        "kubeadm certs renew apiserver; crictl stop $(crictl ps -q --name kube-apiserver)",
        15,
    ),
    "the certificate of a kubelet has expired": Fault(
        "CertificatesAreValid",
        "cp3: the certificate kubelet-client",
        "cp3",
        OLD_KUBELET,
        "cd /var/lib/kubelet/pki; ln -sf $(cat /root/good) kubelet-client-current.pem; systemctl restart kubelet",
        8,
    ),
    "a kubelet is stopped": Fault(
        "KubeletRuns", "w1: kubelet", "w1", "systemctl stop kubelet", "systemctl start kubelet"
    ),
    "a kubelet has a broken configuration": Fault(
        "KubeletRuns",
        "config.yaml",
        "w1",
        f"cp {KUBELET_CONFIG} /root; echo 'maxPods: [' >>{KUBELET_CONFIG}; systemctl restart kubelet",
        f"cp /root/config.yaml {KUBELET_CONFIG}; systemctl restart kubelet",
        5,
    ),
    "a container runtime hangs": Fault(
        "ContainerdRuns",
        "w2: containerd",
        "w2",
        "kill -STOP $(pidof containerd)",
        "kill -CONT $(pidof containerd)",
    ),
    "a disk is full": Fault(
        "DisksHaveRoom",
        "/var/log is full",
        "w1",
        SMALL_DISK.format(99) + "dd if=/dev/zero of=/var/log/x bs=1M count=2; true",
        "umount -l /var/log",
    ),
    "no inode is left": Fault(
        "DisksHaveRoom",
        "inodes are left",
        "w1",
        SMALL_DISK.format(3) + "touch /var/log/1 /var/log/2",
        "umount -l /var/log",
    ),
    "a disk is read-only": Fault(
        "DisksHaveRoom",
        "/var/log is read-only",
        "w1",
        "mount --bind /var/log /var/log; mount -o remount,ro,bind /var/log",
        "umount -l /var/log",
    ),
    "the kernel tracks too many connections": Fault(
        "ConnectionsHaveRoom",
        "w1: the conntrack table is full",
        "w1",
        "echo 99999999 >/run/many; mount --bind /run/many /proc/sys/net/netfilter/nf_conntrack_count",
        "umount /proc/sys/net/netfilter/nf_conntrack_count",
    ),
    "a manifest is no YAML": Fault(
        "ManifestsAreRead",
        "kube-scheduler.yaml",
        "cp2",
        SAVE_SCHEDULER + f"echo '  broken: [' >>{SCHEDULER}",
        RESTORE_SCHEDULER,
        25,
    ),
    "a manifest has an image that does not exist": Fault(
        "ComponentsRun",
        "kube-scheduler:v0",
        "cp2",
        edit("kube-scheduler", "s/kube-scheduler:v.*/kube-scheduler:v0/"),
        RESTORE_SCHEDULER,
        15,
    ),
    "an image cannot be pulled": Fault(
        "PodsStart",
        "a pod of default/wrong does not start",
        "cp1",
        KUBECTL + "kubectl create deployment wrong --image=registry.k8s.io/no-such-image:1",
        KUBECTL + "kubectl delete deployment wrong",
        30,
    ),
    "the interface of the pod network is down": Fault(
        "PodRoutesExist",
        "w1: the pod network interface flannel.1",
        "w1",
        "ip link set flannel.1 down",
        "ip link set flannel.1 up; crictl stop $(crictl ps -q --name kube-flannel)",
    ),
    "the bridge of pods is down": Fault(
        "PodRoutesExist", "w1: the pod network interface cni0", "w1", "ip link set cni0 down", "ip link set cni0 up"
    ),
    "a route between nodes is lost": Fault(
        "PodRoutesExist",
        "w1: there is no route to the pods of",
        "w1",
        "ip route show dev flannel.1 | head -1 >/run/route; ip route del $(sed 's/ onlink//' /run/route) dev flannel.1",
        "ip route add $(cat /run/route) dev flannel.1",
    ),
    "a firewall drops the pod network": Fault(
        "PodNetworkConnects",
        "w1: pods cannot reach",
        "w1",
        "iptables -I INPUT -p udp --dport 8472 -j DROP",
        "iptables -D INPUT -p udp --dport 8472 -j DROP",
    ),
    "the network takes only small packets": Fault(
        "PodNetworkConnects",
        "large packets",
        "w1",
        "cat /sys/class/net/eth0/mtu >/run/mtu; ip link set eth0 mtu 1300",
        "ip link set eth0 mtu $(cat /run/mtu); ip route flush cache",
    ),
    "a node is cordoned": Fault(
        "NodesTakePods", "w1", "cp1", KUBECTL + "kubectl cordon w1", KUBECTL + "kubectl uncordon w1"
    ),
    "a webhook without pods must be asked": Fault(
        "WebhooksAnswer",
        "nowhere.example.com",
        "cp1",
        KUBECTL + WEBHOOK,
        KUBECTL + "kubectl delete validatingwebhookconfiguration nowhere",
        3,
    ),
    "an API has no server": Fault(
        "ApisAreServed",
        "v1.nowhere.example.com",
        "cp1",
        KUBECTL + API,
        KUBECTL + "kubectl delete apiservice v1.nowhere.example.com",
        3,
    ),
    "etcd has reached its quota": Fault(
        "EtcdMembersWork", "NOSPACE", "cp1", ETCD + ALARM % "ACTIVATE", ETCD + ALARM % "DEACTIVATE", 20
    ),
    "taints keep CoreDNS away": Fault(
        "PodsStart",
        "kube-system/coredns does not start",
        "cp1",
        KUBECTL
        + "kubectl taint nodes --all away=now:NoSchedule; kubectl -n kube-system delete pods -l k8s-app=kube-dns",
        KUBECTL + "kubectl taint nodes --all away-; kubectl rollout status --timeout=60s " + DNS,
        22,
    ),
    "CoreDNS is scaled to nothing": Fault(
        "PodsStart",
        "Deployment coredns has 0 desired pods",
        "cp1",
        KUBECTL + f"kubectl scale --replicas=0 {DNS}",
        KUBECTL + f"kubectl scale --replicas=2 {DNS}; kubectl rollout status --timeout=60s {DNS}",
        5,
    ),
    "CoreDNS and kube-proxy are deleted": Fault(
        "KubeadmObjectsExist",
        "DaemonSet kube-system/kube-proxy, Deployment kube-system/coredns",
        "cp1",
        KUBECTL + DELETE.format(f"{DNS} daemonset/kube-proxy"),
        KUBECTL + f"kubectl create -f /root/good; kubectl rollout status --timeout=60s {DNS}",
    ),
    "the administrator's binding is deleted": Fault(
        "ProbesSucceed",
        'is forbidden: User "kubernetes-admin"',
        "cp1",
        SUPER_ADMIN + DELETE.format("clusterrolebinding kubeadm:cluster-admins"),
        SUPER_ADMIN + "kubectl create -f /root/good",
    ),
    "CoreDNS asks a wrong server": Fault(
        "NameServersAnswer",
        "CoreDNS",
        "cp1",
        KUBECTL + CHANGE_DNS.format("{cp1}") + RESTART_DNS,
        KUBECTL + CHANGE_DNS.format("/etc/resolv.conf") + RESTART_DNS,
        3,
    ),
    "all schedulers hang": Fault(
        "ControllersWork",
        "kube-scheduler has no active leader",
        "cp1 cp2 cp3",
        f"kill -STOP {PID}",
        f"kill -CONT {PID}; true",
        50,
    ),
    "a service selects no pod": Fault(
        "ServiceAnswers",
        "default/web: no pod matches its selector app=web",
        "cp1",
        KUBECTL + "kubectl create service clusterip web --tcp=80:80",
        KUBECTL + "kubectl delete service web",
        option="-ekube_check_service=default/web",
    ),
    "haproxy is stopped": Fault("HaproxyRuns", "lb2", "lb2", "systemctl stop haproxy", "systemctl start haproxy", 3),
    "keepalived is stopped": Fault(
        "KeepalivedRuns", "lb2", "lb2", "systemctl stop keepalived", "systemctl start keepalived", 3
    ),
    "etcd has lost its quorum": Fault("HostsAnswer", "etcd has no quorum", "cp2 cp3", "kill", "start", 5),
}
