# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kubespray's etcd: a systemd service that reads its settings from the environment."""

from __future__ import annotations

from tests.support.hosts.inventory import Host, Inventory

PKI = "/etc/ssl/etcd/ssl"
TUNING = {
    "heartbeat-interval": "250",
    "election-timeout": "5000",
    "auto-compaction-retention": "8",
    "snapshot-count": "100000",
    "quota-backend-bytes": "2147483648",
}
_OTHER_SETTINGS = {
    "data-dir": "/var/lib/etcd",
    "initial-cluster-state": "new",
    "initial-cluster-token": "k8s_etcd",
    "client-cert-auth": "true",
    "peer-client-cert-auth": "True",
    "log-level": "info",
    "max-request-bytes": "1572864",
    "max-snapshots": "5",
    "max-wals": "5",
    "metrics": "basic",
    # etcd 3.6 has no flag for the first of these, and etcd 3.7 has none for all three.
    "proxy": "off",
    "experimental-initial-corrupt-check": "True",
    "experimental-watch-progress-notify-interval": "5s",
}


def environment(inventory: Inventory, host: Host) -> str:
    """The content of /etc/etcd.env when the cluster is created."""
    names = {member: f"etcd{number}" for number, member in enumerate(inventory.etcd_hosts, 1)}
    url = f"https://{host.address}"
    tls = {"trusted-ca-file": "ca", "cert-file": f"member-{host.name}", "key-file": f"member-{host.name}-key"}
    server = {
        "name": names[host],
        "initial-cluster": ",".join(f"{name}=https://{member.address}:2380" for member, name in names.items()),
        "advertise-client-urls": f"{url}:2379",
        "listen-client-urls": f"{url}:2379,https://127.0.0.1:2379",
        "initial-advertise-peer-urls": f"{url}:2380",
        "listen-peer-urls": f"{url}:2380",
        **{side + flag: f"{PKI}/{name}.pem" for side in ("", "peer-") for flag, name in tls.items()},
        **TUNING,
        **_OTHER_SETTINGS,
    }
    client = {
        "endpoints": "https://127.0.0.1:2379",
        "cacert": f"{PKI}/ca.pem",
        "cert": f"{PKI}/admin-{host.name}.pem",
        "key": f"{PKI}/admin-{host.name}-key.pem",
    }
    return f"# Server\n{_variables('ETCD', server)}\n# Client\n{_variables('ETCDCTL', client)}"


def _variables(prefix: str, flags: dict[str, str]) -> str:
    return "".join(f"{prefix}_{flag.upper().replace('-', '_')}={value}\n" for flag, value in flags.items())


def certificates(inventory: Inventory) -> list[str]:
    """The names of all certificates that etcd's CA issues."""
    members = [f"{kind}-{host.name}" for host in inventory.etcd_hosts for kind in ("member", "admin")]
    return members + [f"node-{host.name}" for host in inventory.kubernetes_hosts]


def sans(inventory: Inventory) -> str:
    """The SANs of each of them, in OpenSSL's notation."""
    names = ["localhost", *(host.name for host in inventory.etcd_hosts)]
    names += ["etcd.kube-system.svc.cluster.local", "etcd.kube-system.svc", "etcd.kube-system", "etcd"]
    addresses = [*(host.address for host in inventory.etcd_hosts), "127.0.0.1", "::1"]
    return ",".join([*(f"DNS:{name}" for name in names), *(f"IP:{address}" for address in addresses)])


def is_release_2_28(inventory: Inventory) -> bool:
    """Kubernetes 1.32 selects kubespray 2.28, with `etcd_deployment_type: kubeadm`."""
    return str(inventory.variable("kube_version")).startswith("1.32.")


def local(version: str) -> dict[str, object]:
    """The section etcd.local of that deployment type."""
    names = ["etcd.kube-system.svc.cluster.local", "etcd.kube-system.svc", "etcd.kube-system", "etcd"]
    flags = {**TUNING, "metrics": "basic", "log-level": "info", "max-request-bytes": "1572864"}
    return {
        "imageRepository": "registry.k8s.io/coreos",  # stands in for quay.io/coreos
        "imageTag": f"v{version}",
        "extraArgs": [{"name": name, "value": value} for name, value in flags.items()],
        "serverCertSANs": names,
        "peerCertSANs": list(names),
    }
