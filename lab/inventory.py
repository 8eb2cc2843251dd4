# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A lab cluster's inventory, as a user would write it for these machines and this mirror."""

import shlex
from collections.abc import Mapping
from dataclasses import dataclass
from ipaddress import IPv4Network
from pathlib import Path

from lab import system, yaml
from lab.archives import ETCD_PATH
from lab.cache import CLUSTERS, SSH_KEY, write_file
from lab.mirror import Mirror
from lab.nodeimage import PASSWORD, USER
from lab.nodes import ssh_command, ssh_options
from lab.repository import CONTAINERD_PATH, KEY_FILE, kubernetes_path
from lab.sources import DEFAULT_KUBERNETES, Release
from lab.topology import GATEWAY_HOST, GROUPS, VIRTUAL_IP_HOST, Node, Topology, address, ipv6_network
from lab.traits import BASTION, DOMAIN, MANAGEMENT_NETWORK, NAMES, NO_PIPELINING, Trait

_DUAL_STACK = {
    "kube_pod_subnet": "10.244.0.0/16,fd10:244::/56",
    "kube_service_subnet": "10.96.0.0/12,fd10:96::/112",
    "kube_proxy_mode": "nftables",
}
_APPARMOR_RESTRICTION = "kernel.apparmor_restrict_unprivileged_unconfined"
_SSH_CONFIG = "ssh_config"
MIRRORED_REGISTRIES = ("registry.k8s.io", "ghcr.io", "quay.io", "docker.io")


@dataclass(frozen=True)
class Cluster:
    """A named instance of a topology, with its network."""

    name: str
    topology: Topology
    network: IPv4Network
    traits: tuple[Trait, ...] = ()
    second_network: IPv4Network | None = None

    @property
    def folder(self) -> Path:
        """Return the directory with the cluster's inventory and kubeconfig."""
        return CLUSTERS / self.name

    @property
    def inventory(self) -> Path:
        """Return the path of inventory.ini."""
        return self.folder / "inventory.ini"

    def address_of(self, node: str) -> str:
        """Return a node's address."""
        found = self.topology.node(node)
        if found is None:
            raise KeyError(node)
        return address(self.network, found.host_number)

    def addresses_of(self, node: Node) -> list[str]:
        """Return a node's address, and with dual stack its IPv6 address."""
        more = [address(ipv6_network(self.network), node.host_number)] if self.topology.dual_stack else []
        return [self.address_of(node.name), *more]

    def ssh_address(self, node: Node) -> str:
        """Return the address to which Ansible connects."""
        network = self.second_network if MANAGEMENT_NETWORK in self.traits else None
        return address(network or self.network, node.host_number)

    def ansible_host(self, node: Node) -> str:
        """Return the name or address that the inventory has for a node."""
        return f"{node.name}.{DOMAIN}" if NAMES in self.traits else self.ssh_address(node)


def _host_variables(cluster: Cluster, node: Node) -> str:
    """Return a host's variables. The tests read lab_address, if ansible_host is not the node's address."""
    own, target = cluster.address_of(node.name), cluster.ansible_host(node)
    words = [f"ansible_host={target}", *([f"kube_node_ip={own}"] if MANAGEMENT_NETWORK in cluster.traits else [])]
    return " ".join([*words, *([f"lab_address={own}"] if target != own else [])])


def render_ssh_config(cluster: Cluster) -> str:
    """Render the SSH configuration: the bastion, and the names, which this machine's resolver does not know."""
    lines, first = [], cluster.topology.nodes[0]
    for node in cluster.topology.nodes:
        lines += [f"Host {cluster.ansible_host(node)}", f"    HostName {cluster.ssh_address(node)}"]
        if BASTION in cluster.traits and node != first:
            hop = shlex.join(ssh_command(cluster.ssh_address(first)))
            lines.append(f"    ProxyCommand {hop} -W %h:%p")
    return "\n".join(lines) + "\n"


def render_ini(cluster: Cluster) -> str:
    """Render inventory.ini: the hosts and their groups."""
    width = max(len(node.name) for node in cluster.topology.nodes)
    lines = ["[all]"]
    lines += [f"{node.name:{width}} {_host_variables(cluster, node)}" for node in cluster.topology.nodes]
    for group in GROUPS:
        members = [node.name for node in cluster.topology.nodes if group in node.groups]
        if members:
            lines += ["", f"[{group}]", *members]
    return "\n".join(lines) + "\n"


def variables(cluster: Cluster, release: Release, mirror: Mirror | None) -> dict[str, object]:
    """Return group_vars/all/lab.yml: connection settings, the mirror if there is one, and the container overrides."""
    gateway = address(cluster.network, GATEWAY_HOST)
    return {
        **_connection(cluster),
        # They are deleted with the cluster, so that the next one with these addresses reuses no stale connection.
        "ansible_control_path_dir": str(cluster.folder / "ssh"),
        **({"kube_api_vip": address(cluster.network, VIRTUAL_IP_HOST)} if cluster.topology.virtual_ip else {}),
        **({"kube_load_balancer_port": 8443} if cluster.topology.has_haproxy_on_control_planes else {}),
        **(site(gateway, release, mirror) if mirror else {"kube_version": release.kubernetes}),
        # Tests start the service themselves, so that no timer fires while they compare.
        **({"kube_etcd_snapshot_schedule": "yearly"} if cluster.topology.saves_etcd else {}),
        **(_DUAL_STACK if cluster.topology.dual_stack else {}),
        **container_overrides(release.kubernetes, cluster.topology.is_crowded),
    }


def site(gateway: str, release: Release, mirror: Mirror) -> dict[str, object]:
    """Return the variables for all machines: the release and its download locations."""
    return {
        "kube_version": release.kubernetes,
        **_mirror(gateway, release, mirror),
        **_etcd_archive(gateway, release, mirror),
    }


def _connection(cluster: Cluster) -> dict[str, object]:
    config = ["-F", str(cluster.folder / _SSH_CONFIG)] if {NAMES, BASTION} & set(cluster.traits) else []
    return {
        "ansible_user": USER,
        "ansible_ssh_private_key_file": str(SSH_KEY),
        "ansible_ssh_common_args": shlex.join([*ssh_options(), *config]),
        "ansible_python_interpreter": "/usr/bin/python3",
        **({"ansible_pipelining": False} if NO_PIPELINING in cluster.traits else {}),
        **({"ansible_become_password": PASSWORD} if cluster.topology.sudo_password else {}),
    }


def _mirror(gateway: str, release: Release, mirror: Mirror) -> dict[str, object]:
    files = f"http://{gateway}:{mirror.files_port}"
    registry = f"http://{gateway}:{mirror.registry_port}"
    return {
        "kube_package_repository": f"{files}/{kubernetes_path('{minor}')}/",
        "kube_package_key_url": f"{files}/{kubernetes_path(release.minor)}/{KEY_FILE}",
        "kube_package_key_fingerprint": mirror.kubernetes_key,
        "kube_containerd_repository": {
            "url": f"{files}/{CONTAINERD_PATH}",
            "suite": "{codename}",
            "components": ["stable"],
        },
        "kube_containerd_key_url": f"{files}/{CONTAINERD_PATH}/{KEY_FILE}",
        "kube_containerd_key_fingerprint": mirror.containerd_key,
        "kube_registry_mirrors": {host: [registry] for host in MIRRORED_REGISTRIES},
    }


def _etcd_archive(gateway: str, release: Release, mirror: Mirror) -> dict[str, object]:
    """Return the source of etcd's binaries, which run external etcd and verify every backup."""
    folder = f"http://{gateway}:{mirror.files_port}/{ETCD_PATH}"
    return {
        "kube_etcd_version": release.etcd,
        "kube_etcd_archive_url": f"{folder}/v{{version}}/etcd-v{{version}}-linux-{{arch}}.tar.gz",
        "kube_etcd_archive_checksum": f"sha256:{mirror.etcd_sha256}",
    }


def container_overrides(kubernetes: str = DEFAULT_KUBERNETES, is_crowded: bool = False) -> Mapping[str, object]:
    """Return the settings that only containers need: cgroup v1, no negative OOM scores, the host's conntrack.

    The nodes share the machine's disk, so thresholds in percent do not apply. They also share its swap and Ubuntu's
    AppArmor restriction, and must not turn them off.
    """
    swap = system.has_swap() or system.has_cgroup_v2()  # a laptop may activate swap later
    # containerd polls every container each second, which takes a quarter of a core for seven nodes.
    runtime = {"restrict_oom_score_adj": True, **({"stats_collect_period": "30s"} if is_crowded else {})}
    return {
        **({"node_sysctls": {_APPARMOR_RESTRICTION: 1}} if system.sysctl(_APPARMOR_RESTRICTION) == "1" else {}),
        **({"kube_swap_off": False} if swap else {}),
        "kube_kubelet_config": {
            **({"failSwapOn": False} if swap else {}),
            "failCgroupV1": False,
            "featureGates": {"KubeletInUserNamespace": True},
            "evictionHard": {"memory.available": "100Mi", "nodefs.available": "1Gi", "imagefs.available": "1Gi"},
            **({"mergeDefaultEvictionSettings": False} if kubernetes >= "1.33" else {}),
            "imageGCHighThresholdPercent": 100,  # otherwise kubelets delete images that the next run pulls again
        },
        "kube_ignore_preflight_errors": ["SystemVerification"],
        "kube_containerd_config": {"plugins": {"io.containerd.cri.v1.runtime": runtime}},
        "kube_proxy_config": {"conntrack": {"maxPerCore": 0, "min": 0}},
    }


def write(cluster: Cluster, release: Release, mirror: Mirror | None, more: Mapping[str, object]) -> Path:
    """Write the inventory with any extra variables, and return its path."""
    text = yaml.dump({**variables(cluster, release, mirror), **more})
    write_file(
        cluster.folder / "group_vars" / "all" / "lab.yml", f"---\n# Written by `python -m lab up`.\n{text}", 0o600
    )
    write_file(cluster.folder / _SSH_CONFIG, render_ssh_config(cluster))
    write_file(cluster.inventory, render_ini(cluster))
    return cluster.inventory
