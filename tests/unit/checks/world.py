"""A valid inventory with hosts and facts, which each test breaks in one place."""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._api.nodes import (
    CONTROL_PLANE_LABELS,
    CONTROL_PLANE_TAINT,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import control_plane_files, drift
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import merge
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report as checks_report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import BUILD, Context
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import reading
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Inventory, RawInventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import (
    cluster,
    control_plane,
    identity,
    new_defaults,
    stacked_etcd,
)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import addons

TODAY = date(2026, 11, 29)
NOW = 1_800_000_000.0
CA = "sha256:" + "ab12" * 16
OTHER_CA = "sha256:" + "cd34" * 16
KEY = "key-1"
FILE = "group_vars/all/cluster.yml"

ADDRESSES = {
    "cp1": "10.0.0.11",
    "cp2": "10.0.0.12",
    "cp3": "10.0.0.13",
    "w1": "10.0.0.21",
    "w2": "10.0.0.22",
    "lb1": "10.0.0.5",
    "lb2": "10.0.0.6",
    "lb3": "10.0.0.7",
}


@dataclass
class World:
    """All input of the checks."""

    raw: RawInventory
    facts: dict[str, dict[str, Any]] = field(default_factory=dict)
    sound: dict[str, dict[str, Any]] = field(default_factory=dict)
    """The facts before a mistake."""
    purpose: str = BUILD
    now: float = NOW
    today: date = TODAY
    unreachable: set[str] = field(default_factory=set)
    delegates: frozenset[str] = frozenset()

    def set(self, name: str, value: object, *hosts: str) -> World:
        """Set a variable on the hosts, or on all of them as group_vars/all would."""
        for host in hosts or tuple(self.raw.values):
            target = self.raw.values if name.startswith("kube_") else self.raw.plain
            target[host][name] = value
            self.raw.origins[host][name] = f"host_vars/{host}.yml" if hosts else FILE
        return self

    def unset(self, name: str, *hosts: str) -> World:
        """Remove a variable."""
        for host in hosts or tuple(self.raw.values):
            self.raw.values[host].pop(name, None)
            self.raw.plain[host].pop(name, None)
            self.raw.origins.get(host, {}).pop(name, None)
        return self

    def group(self, name: str, *hosts: str) -> World:
        """Set the members of a group; hosts that are new get an address and facts."""
        self.raw.groups[name] = list(hosts)
        for host in hosts:
            if host not in self.raw.values:
                self.add(host, f"10.0.1.{len(self.raw.values)}")
        return self

    def add(self, host: str, address: str) -> World:
        """Add a host that is in no group yet."""
        self.raw.groups.setdefault("all", []).append(host)
        shared = next(iter(self.raw.values.values()), {})
        self.raw.values[host] = copy.deepcopy({name: shared[name] for name in shared if name == "kube_version"})
        self.raw.plain[host] = {"ansible_host": address}
        self.raw.origins[host] = dict.fromkeys(self.raw.values[host], FILE)
        self.raw.broken[host] = {}
        self.raw.exposed[host] = {}
        self.facts[host] = bare(host, address)
        return self

    def rename(self, old: str, new: str) -> World:
        """Give a host another name in the inventory."""
        for members in self.raw.groups.values():
            members[:] = [new if member == old else member for member in members]
        for part in self._parts():
            part[new] = part.pop(old)
        return self

    def _parts(self) -> tuple[dict[str, Any], ...]:
        return self.raw.values, self.raw.plain, self.raw.origins, self.raw.broken, self.raw.exposed, self.facts

    def address(self, host: str) -> str:
        """The address that the host has."""
        return str(self.facts[host]["addresses"][0]["address"])

    def on(self, today: date) -> World:
        """Change the current date."""
        self.today = today
        return self

    def without_files(self, *paths: str) -> World:
        """Make these files on the controller missing."""
        self.raw.missing_files = frozenset(paths)
        return self

    @property
    def inventory(self) -> Inventory:
        """The inventory as rules see it."""
        return reading.inventory_of(self.raw, self.today)

    @property
    def context(self) -> Context:
        """What the rules about hosts see."""
        found = {host: HostFacts.from_json(facts) for host, facts in self.facts.items()}
        facts, lost = cluster.correct_states(self.inventory, found), dict.fromkeys(self.unreachable, "is unreachable")
        inventory = identity.as_joined(self.inventory, facts)
        inventory = new_defaults.settle(inventory, facts, self.purpose == BUILD and not self.delegates)
        return Context(inventory, facts, self.purpose, self.now, lost=lost, delegates=self.delegates)

    def check(self) -> checks_report.Report:
        """Return the inventory's findings and, unless they stop the run, the hosts' findings."""
        report = checks_report.check_inventory(self.raw, self.today)
        if report.errors:
            return report
        hosts = checks_report.check_hosts(self.context)
        # kubeadm's own etcd has this warning, so every running world would. test_stacked_etcd.py covers it.
        findings = tuple(one for one in hosts.findings if (one.code, one.subject) != ("W0611", "stacked etcd"))
        return checks_report.Report(report.findings + findings, report.allowed + hosts.allowed)

    def plan(self) -> dict[str, Any]:
        """The plan."""
        context = self.context
        return dict(cluster.make(context.inventory, context.facts, delegates=context.delegates))


Change = Callable[[World], object]


def bare(host: str, address: str) -> dict[str, Any]:
    """The facts of a fresh host that meets all requirements."""
    return {
        "hostname": host,
        "machine_id": f"id-of-{host}",
        "os": {"id": "debian", "version_id": "12", "codename": "bookworm", "pretty": "Debian GNU/Linux 12 (bookworm)"},
        "arch": "amd64",
        "kernel": "6.1.0-40-amd64",
        "cpus": 4,
        "memory_mib": 7900,
        "swap": [],
        "cgroup_version": 2,
        "python": "3.11.2",
        "epoch": NOW - 1.0,
        "asked": NOW - 2.0,
        "addresses": [{"interface": "eth0", "address": address, "prefix": 24, "mtu": 1500}],
        "resolved": {},
        "resolvers": ["10.0.0.2"],
        "resolver_file": "/etc/resolv.conf",
        "resolver_files": {"/etc/resolv.conf": ["10.0.0.2"]},
        "ports": {},
        "disk": {
            path: {"free_mib": 40000, "available_mib": 40000, "total_mib": 50000}
            for path in ("/var/lib/etcd", "/var/lib/containerd", "/var/lib/kubelet")
        },
        "packages": {},
        "versions": {"kubeadm": "", "kubelet": "", "containerd": ""},
        "running": [],
        "kubeadm": {
            "state": "none",
            "reasons": [],
            "leftovers": [],
            "role": None,
            "ca_sha256": None,
            "node_name": host,
            "server": "",
            "manifests": [],
            "unknown_manifests": [],
        },
        "cluster": None,
    }


def world(control_planes: int = 3, workers: int = 2, load_balancers: int = 0) -> World:
    """A valid inventory with fresh hosts."""
    made = World(RawInventory(groups={"all": [], "ungrouped": []}, addons=addons.known()))
    members = {
        "kube_control_plane": [f"cp{number + 1}" for number in range(control_planes)],
        "kube_node": [f"w{number + 1}" for number in range(workers)],
        "load_balancer": [f"lb{number + 1}" for number in range(load_balancers)],
    }
    for name, hosts in members.items():
        for place, host in enumerate(hosts):
            made.add(host, ADDRESSES.get(host, f"10.0.{len(name)}.{place + 100}"))
        if hosts:
            made.raw.groups[name] = hosts
    return made.set("kube_version", "1.37.1")


def behind_a_vip() -> World:
    """Three control planes behind two load balancers with a VIP."""
    return world(load_balancers=2).set("kube_api_vip", "10.0.0.100")


def deployed(made: World | None = None, version: str = "1.37.1", etcd: str = "3.7.0") -> World:
    """A world with a running cluster that matches the inventory."""
    made = made or behind_a_vip()
    inventory = made.inventory
    plan_before = made.plan()
    documents = plan_before["configuration"]
    written = drift.desired_configuration(documents)
    if not stacked_etcd.pin(inventory).tag:  # it runs kubeadm's etcd, as a cluster without a stored tag does
        written.cluster["etcd"].get("local", {}).pop("imageTag", None)
    configuration = {
        **written.cluster,
        "kubernetesVersion": f"v{version}",
        "clusterName": inventory.text("kube_cluster_name"),
        "controlPlaneEndpoint": plan_before["endpoint"],
        "imageRepository": inventory.text("kube_image_repository"),
        "networking": {
            "podSubnet": inventory.text("kube_pod_subnet"),
            "serviceSubnet": inventory.text("kube_service_subnet"),
            "dnsDomain": inventory.text("kube_dns_domain"),
        },
        "etcd": written.cluster["etcd"],
    }
    nodes = [
        node(inventory.node_name(host), version, True, inventory.is_control_plane(host)) for host in inventory.nodes
    ]
    members = [{"name": inventory.node_name(host), "version": etcd} for host in inventory.control_planes]
    server = f"https://{plan_before['endpoint']}"
    balancer, has_flannel = plan_before["load_balancer"], inventory.text("kube_network_plugin") == "flannel"
    for host in balancer["hosts"]:
        shared = [f"{balancer['vip']}/24 dev eth0"] if host in balancer["vip_hosts"] else []
        binds = [f"{balancer['bind_address'] or '*'}:{balancer['bind_port']}"]
        made.facts[host]["load_balancer"] = {"binds": binds, "addresses": shared}
    for host in inventory.nodes:
        facts = made.facts[host]
        role = "control_plane" if inventory.is_control_plane(host) else "worker"
        facts["kubeadm"].update(state="complete", role=role, ca_sha256=CA, node_name=inventory.node_name(host))
        facts["versions"] = {"kubeadm": version, "kubelet": version, "containerd": "2.3.7"}
        facts["ports"] = {"10250": {"process": "kubelet", "pid": 1, "unit": "kubelet.service"}}
        facts["theirs"] = {"managed": True, "containerd_managed": True, "networks": ["10-flannel.conflist"]}
        facts["configuration"] = running(written, role, facts["addresses"][0]["address"])
        facts["configuration"]["kubelet_patch"] = patch = plan_before["hosts"][host]["kubelet_patch"]
        facts["configuration"]["kubelet"] = merge(written.kubelet, patch)
        facts["spare_memory_mib"] = 4000
        facts["configuration"]["servers"] = {"admin.conf" if role == "control_plane" else "kubelet.conf": server}
        facts["addresses"].append({"interface": "cni0", "address": "10.244.1.1", "prefix": 24, "mtu": 1450})
        if role == "control_plane":
            facts["ports"]["6443"] = {"process": "kube-apiserver", "pid": 2, "unit": ""}
            facts["cluster"] = {
                "api_ready": True,
                "cluster_configuration": configuration,
                "kubelet_configuration": written.kubelet,
                "proxy_configuration": written.proxy,
                "servers": {"cluster-info": server, "kube-proxy": server},
                "nodes": nodes,
                "etcd": {"members": members},
                "tokens": [],
                "dns": {
                    "running": dict.fromkeys(("Corefile", "replicas", "resources"), "default"),
                    "has_budget": len(made.inventory.nodes) > 1,
                },
                "admin": "6f",
                "flannel": {"policies": inventory.flag("kube_network_policies")} if has_flannel else {},
                "encryption": KEY if plan_before["encryption"]["encrypt"] else "",
            }
            facts["encryption"] = {"key_name": KEY, "encrypts": True} if plan_before["encryption"]["encrypt"] else None
            facts["files"] = {file["path"]: written_file(file) for file in control_plane.files(inventory)}
            facts["kubelet_certificates"] = bool(plan_before["kubelets"])
    return made


#: The lines that turn off the default protections.
WITHOUT_DEFAULTS: dict[str, object] = {
    **dict.fromkeys(("kube_audit", "kube_encrypt_secrets", "kube_verify_kubelets", "kube_network_policies"), False),
    "kube_host_protections": [],
}


def without(*names: str, made: World | None = None) -> World:
    """A world with these defaults turned off."""
    made = made or behind_a_vip()
    for name in names:
        made.set(name, WITHOUT_DEFAULTS[name])
    return made


def lacking(*names: str, made: World | None = None) -> World:
    """A running cluster that lacks these defaults, or all of them, although its inventory does not turn them off."""
    made = deployed(without(*(names or WITHOUT_DEFAULTS), made=made))
    for name in names or WITHOUT_DEFAULTS:
        made.unset(name)
    return made


def written_file(file: control_plane_files.File) -> dict[str, Any]:
    """The state of a file that the collection has written."""
    fingerprint = control_plane_files.fingerprint(file["path"], file["content"])
    return {"fingerprint": fingerprint, "recorded": fingerprint, "mode": int(file["mode"], 8)}


def running(written: drift.Configuration, role: str, address: str) -> dict[str, Any]:
    """The running settings of a host that kubeadm set up with this configuration."""
    names = drift.COMPONENTS if role == "control_plane" else ()
    components = {name: drift.component_settings(written.cluster, name) for name in names}
    if "etcd" in components:
        components["etcd"].append(data_guard.MOUNT)
    if "kube-apiserver" in components:
        components["kube-apiserver"].extend([f"--advertise-address={address}", "--secure-port=6443"])
    return {
        "components": components,
        "sans": ["kubernetes", *drift.certificate_names(written.cluster)],
        "kubelet": written.kubelet,
        "kubelet_flags": [f"--node-ip={address}"],
    }


def node(name: str, version: str, ready: bool = True, control_plane: bool = False) -> dict[str, Any]:
    """A Node summary, as kubeadm_info returns it."""
    taints = [dict(CONTROL_PLANE_TAINT)] if control_plane else []
    labels = dict(CONTROL_PLANE_LABELS) if control_plane else {}
    return {"name": name, "version": f"v{version}", "ready": ready, "roles": [], "taints": taints, "labels": labels}


def clusters(made: World) -> Iterator[dict[str, Any]]:
    """Each control plane's facts about the running cluster."""
    return (facts["cluster"] for facts in made.facts.values() if facts["cluster"])
