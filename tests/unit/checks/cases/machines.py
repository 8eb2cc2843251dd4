# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/machines.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    CONF,
    KUBELET,
    Case,
    both,
    changed,
    etcd_args,
    fact,
    repaired,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import NOW, World, behind_a_vip, deployed, world

WRONG = [
    Case(
        "E0892",
        fact("w1", "missing_kmsg", True),
        "w1 /dev/kmsg",
        "does not exist",
        fix=fact("w1", "missing_kmsg", False),
    ),
    Case(
        "W0896",
        fact("w1", "is_container", True),
        "w1 kube-proxy",
        "maxPerCore: 0",
        fix=value("kube_proxy_config", {"conntrack": {"maxPerCore": 0}}),
    ),
    Case(
        "E0814",
        both(
            value("kube_proxy_config", {"conntrack": {"maxPerCore": 0}}),
            fact("w1", "is_container", True),
            fact("w1", "swap", ["none"]),
        ),
        "w1 swap",
        "a container cannot turn off",
        fix=both(value("kube_swap_off", False), value(KUBELET, {"failSwapOn": False})),
    ),
    Case(
        "E0809",
        both(value("kube_network_plugin", "calico"), fact("w1", "missing_cpu_flags", ["popcnt"])),
        "w1 CPU",
        "x86-64-v2",
        fix=value("kube_network_plugin", "flannel"),
    ),
    Case("W0216", fact("w2", "hostname", "w1"), "w1 and w2", "both have the host name 'w1'", fix=repaired),
    Case("W0217", fact("w2", "machine_id", "id-of-w1"), "w1 and w2", "both have the machine ID", fix=repaired),
    Case("W0217", fact("w2", "machine_id", "id-of-w1"), "w1 and w2", "/var/lib/dbus/machine-id", fix=repaired),
    Case(
        "E0604",
        both(
            value(CONF, etcd_args(quota_backend_bytes=str(2 << 30))),
            fact("cp2", "disk", "/var/lib/etcd", "free_mib", 3072),
        ),
        CONF,
        "is more than half of the free disk space (cp2 has 3072 MiB free)",
        fix=repaired,
    ),
    Case(
        "E0809",
        lambda w: w.facts["w1"].update(
            os={"id": "debian", "version_id": "10", "pretty": "Debian GNU/Linux 10 (buster)"}, arch="arm"
        ),
        "w1",
        "Debian GNU/Linux 10 (buster) on arm",
    ),
    Case("E0809", fact("w1", "os", "id", "alpine"), "w1", "set kube_allow_untested_os: true"),
    Case("E0809", fact("lb1", "arch", "riscv64"), "lb1", "amd64, arm64", behind_a_vip),
    Case("W1250", fact("w1", "os", {"id": "rocky", "version_id": "9.7"}), "w1", "stand-ins", fix=repaired),
    Case("E0810", fact("cp1", "memory_mib", 1024), "cp1 memory", "add Mem to kube_ignore_preflight_errors"),
    Case("E0812", fact("cp1", "cpus", 1), "cp1 CPU count", "add NumCPU to kube_ignore_preflight_errors"),
    Case(
        "E0813",
        both(
            value(KUBELET, {"kubeReserved": {"memory": "2Gi"}, "systemReserved": {"memory": "2048Mi"}}),
            fact("w1", "memory_mib", 3891),
        ),
        "w1 kube_kubelet_config",
        "kubeReserved 2048 MiB and systemReserved 2048 MiB would use all of the host's memory (3891 MiB)",
        fix=repaired,
    ),
    Case(
        "E0814",
        both(value("kube_swap_off", False), fact("w1", "swap", ["/dev/sda3"])),
        "w1 swap",
        "/dev/sda3 is active, so the kubelet would not start",
    ),
    Case(
        "E0817",
        fact("w1", "cgroup_version", 1),
        "w1",
        "cgroup v1 is not supported by Kubernetes 1.37",
        fix=both(
            value(KUBELET, {"failCgroupV1": False}), value("kube_ignore_preflight_errors", ["SystemVerification"])
        ),
    ),
    Case("E0818", fact("w1", "epoch", NOW - 11.0), "cp1 and w1", "at least 8 s"),
    Case("E0818", fact("w1", "epoch", NOW + 30.0), "w1 and cp1", "at least 29 s"),
    Case("W0819", fact("w1", "epoch", NOW - 6.0), "cp1 and w1", "at least 3 s", fix=repaired),
    Case(
        "E0820",
        fact("cp1", "ports", {"6443": {"process": "nginx", "pid": 7, "unit": "nginx.service"}}),
        "cp1: port",
        "6443 is in use by nginx. Fix: stop nginx.service",
    ),
    Case(
        "E0820",
        fact("w1", "ports", {"10250": {"process": "k3s", "pid": 7, "unit": ""}}),
        "w1: port",
        "10250 is in use by k3s",
    ),
    Case(
        "E0820",
        both(value("kube_addons", ["gateway"]), fact("w1", "ports", {"80": {"process": "apache2"}})),
        "w1: port",
        "80 is in use by apache2",
    ),
    Case(
        "E0820",
        both(value("kube_addons", ["gateway"]), fact("w1", "ports", {"443": {"process": "apache2"}})),
        "w1: port",
        "443 is in use by apache2",
        deployed,
    ),
    Case("E0820", fact("w1", "ports", {"8443": {"process": "java", "pid": 7}}), "w1: port", "8443 is in use by java"),
    Case("E0820", fact("lb1", "ports", {"6443": {"process": "nginx"}}), "lb1: port", "in use by nginx", behind_a_vip),
    Case(
        "E0820",
        fact("lb1", "ports", {"8404": {"process": "java"}}),
        "lb1: port",
        "8404 is in use by java",
        behind_a_vip,
    ),
    Case(
        "E0820",
        fact("etcd1", "ports", {"2379": {"process": "consul"}}),
        "etcd1: port",
        "in use by consul",
        external_etcd,
    ),
    Case("E0821", fact("w1", "disk", "/var/lib/containerd", "free_mib", 500), "w1 /var/lib/containerd", "500 MiB free"),
    Case(
        "E0821",
        fact("cp1", "disk", "/var/lib/etcd", "free_mib", 200),
        "cp1 /var/lib/etcd",
        "less than the required 1024",
    ),
    Case(
        "E0821",
        fact("w1", "disk", "/var/lib/containerd", "available_mib", 7499),
        "w1 /var/lib/containerd",
        "has 7499 of 50000 MiB available, below the eviction threshold of 15%",
    ),
    Case(
        "E0821",
        fact("cp1", "disk", "/var/lib/kubelet", "available_mib", 4999),
        "cp1 /var/lib/kubelet",
        "threshold of 10%",
    ),
    Case(
        "E0821",
        both(
            value("kube_kubelet_config", {"evictionHard": {"nodefs.available": "20.5%"}}),
            fact("w1", "disk", "/var/lib/kubelet", "available_mib", 10249),
        ),
        "w1 /var/lib/kubelet",
        "threshold of 20.5%",
    ),
    Case(
        "E0821",
        both(
            value("kube_kubelet_config", {"evictionHard": {"imagefs.available": "5Gi"}}),
            fact("w1", "disk", "/var/lib/containerd", "available_mib", 5119),
        ),
        "w1 /var/lib/containerd",
        "threshold of 5Gi",
    ),
    Case(
        "E0821",
        both(
            value("kube_containerd_config", {"root": "/srv/containerd"}),
            fact("w1", "disk", "/srv/containerd", {"free_mib": 900, "available_mib": 900, "total_mib": 1000}),
        ),
        "w1 /srv/containerd",
        "900 MiB free",
    ),
    Case("W0823", fact("w1", "kubeadm", "unknown_manifests", ["vip.yaml"]), "w1 static pod", "vip.yaml", fix=repaired),
    Case(
        "E0832",
        both(value("kube_proxy_mode", "nftables"), fact("w1", "kernel", "5.10.0-30-amd64")),
        "w1 kernel",
        "5.13",
        fix=(value("kube_proxy_mode", "iptables"), repaired),
    ),
    Case("E0862", fact("w1", "missing_cgroups", ["memory"]), "w1", "cgroup_enable=memory", fix=repaired),
    Case(
        "W0863",
        fact("w1", "forwarding_overrides", {"net.ipv4.ip_forward": "/etc/sysctl.conf"}),
        "w1 /etc/sysctl.conf",
        "net.ipv4.ip_forward",
        fix=repaired,
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a running node without a cgroup controller": lambda: changed(deployed, fact("w1", "missing_cgroups", ["cpuset"])),
    "no IPv6 forwarding in an IPv4 cluster": lambda: changed(
        world, fact("w1", "forwarding_overrides", {"net.ipv6.conf.all.forwarding": "/etc/sysctl.conf"})
    ),
    "a backup while a web server has the gateway's ports": lambda: changed(
        deployed,
        value("kube_addons", ["gateway"]),
        fact("w1", "ports", {"80": {"process": "apache2"}}),
        lambda made: setattr(made, "purpose", "maintain"),
    ),
    "as much disk as the kubelet wants at least": lambda: changed(
        world,
        fact("w1", "disk", "/var/lib/containerd", "available_mib", 7500),
        fact("w1", "disk", "/var/lib/kubelet", "available_mib", 5000),
    ),
    "a fuller disk where limits in bytes take the place of all of the kubelet's own": lambda: changed(
        world,
        value(KUBELET, {"evictionHard": {"imagefs.available": "3Gi"}, "mergeDefaultEvictionSettings": False}),
        fact("w1", "disk", "/var/lib/containerd", "available_mib", 4096),
        fact("w1", "disk", "/var/lib/kubelet", "available_mib", 4096),
    ),
    "swap that the kubelet may use": lambda: changed(
        world,
        value("kube_swap_off", False),
        value(KUBELET, {"failSwapOn": False}),
        fact("w1", "swap", ["/dev/sda3"]),
    ),
    "swap that is turned off": lambda: changed(world, fact("w1", "swap", ["/dev/sda3"])),
    "small control plane, allowed": lambda: changed(
        world,
        value("kube_ignore_preflight_errors", ["Mem", "NumCPU"]),
        fact("cp1", "memory_mib", 900),
        fact("cp1", "cpus", 1),
    ),
    "smallest control plane": lambda: changed(world, fact("cp1", "memory_mib", 1700), fact("cp1", "cpus", 2)),
    "small worker": lambda: changed(world, fact("w1", "memory_mib", 900), fact("w1", "cpus", 1)),
    "Ubuntu 26.04 on arm64": lambda: changed(
        world, fact("w1", "os", {"id": "ubuntu", "version_id": "26.04"}), fact("w1", "arch", "arm64")
    ),
    "a system of the user's choice, allowed": lambda: changed(
        world, fact("w1", "os", {"id": "gentoo", "version_id": "2.17"}), value("kube_allow_untested_os", True)
    ),
    "clocks two seconds apart": lambda: changed(world, fact("w1", "epoch", 1_800_000_000.0 - 3.5)),
    "clocks that took long to ask": lambda: changed(world, fact("w1", "asked", 1_800_000_000.0 - 60)),
    "a proxy's own port on a load balancer": lambda: changed(
        behind_a_vip, fact("lb1", "ports", {"6443": {"process": "haproxy"}})
    ),
}
