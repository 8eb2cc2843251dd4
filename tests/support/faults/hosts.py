# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Simulated hosts: their inventory, and what each module returns. The facts are those of the search for dead ends."""

from __future__ import annotations

import base64
import json
import time
from dataclasses import replace
from functools import cache

from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption.layout import ETCD_ENVIRONMENT
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import to_json
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.trial import Trial
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import adopted_inventory, description
from ansible_collections.quorum.kubernetes.tests.unit.adoption import hosts as kubespray
from ansible_collections.quorum.kubernetes.tests.unit.checks import world
from ansible_collections.quorum.kubernetes.tests.unit.conditions import world as health

from tests.support.faults.operations import Operation
from tests.support.recovery import facts, model

_KUBECONFIG = b"clusters:\n- name: kubernetes\n  cluster:\n    server: https://127.0.0.1:6443"
_MANIFEST = {"created": "today", "snapshot": {"revision": 1}}
_CERTIFICATES = dict.fromkeys(("server", "peer", "client", "apiserver-etcd-client"), "PEM")
_RESULTS = {
    "api_server_info": {"ready": True, "etcd_endpoints": []},
    "cluster_backup": {"path": "/var/backups/kubernetes/backup.tar"},
    "cluster_restore": {"snapshot": "snapshot.db", "manifest": _MANIFEST, "bump_revision": 1, "managed_files": ["a"]},
    "containerd_swap": {"route": "containerd -> containerd.io"},
    "etcd_certificates": {"ca": "PEM", "has_ca_key": True, "requests": [], "certificates": _CERTIFICATES},
    "etcd_snapshot": {"path": "/saved/snapshot.tar"},
    "host_patch": {"pending": {}, "reboot": True},
    "kube_health": {"missing": [], "nodes": []},
    "kube_rotation_cluster": {"dependents": []},
    "kubeadm_certificate_key": {"certificate_key": "key", "key": "key"},
    "kubeadm_token": {"token": "token", "ca_cert_hash": world.CA},
    "kube_upgrade_sources": {"obstacles": []},
    "kubelet_certificate": {"certificate": "PEM"},
    "restore_keys": {"ca": "PEM", "token_key_ids": [], "rotated": ["ca"]},
    "restore_kubelet": {"unsigned": "PEM", "certificate": "PEM"},
    "restore_nodes": {"stale_bridges": ["w1"], "registered": []},
    "sealed_files": {"sealed": "archive", "paths": ["/etc/etcd/pki/ca.key"]},
    "slurp": {"content": base64.b64encode(_KUBECONFIG).decode()},
    "stat": {"stat": {"exists": False}},
    "tempfile": {"path": "/var/tmp/copy", "uid": 1000},
    "unmanaged_pods": {"export": "files"},
    "user_kubeconfig": {"report": ["issued"], "parts": {"certificate": "UEVN", "ca": "UEVN", "server": "https://api"}},
}


class Hosts:
    """A method `_MODULE` computes that module's result. Other modules have a constant one."""

    def __init__(self, operation: Operation, layout: str) -> None:
        self.operation = operation
        cluster = model.initial(model.STACKED if layout == "stacked" else model.EXTERNAL)
        self.names = [one.name for one in cluster.hosts]
        cluster = cluster.edit(hosts=frozenset(self.names))
        if model.SPARE in self.names and operation.state != "growing":
            cluster = cluster.change(model.SPARE, is_set_up=True, kubeadm=model.OLD, kubelet=model.OLD)
            cluster = cluster.write(nodes=cluster.data.nodes | {model.SPARE})
        if operation.state == "blank":
            cluster = cluster.wipe(*self.names)
        elif operation.state == "growing":
            cluster = cluster.wipe("cp3")
        elif operation.state == "older":
            cluster = cluster.change(*cluster.data.nodes, kubeadm=model.OLDER, images=model.OLDER, kubelet=model.OLDER)
            cluster = cluster.write(version=model.OLDER, addons=model.OLDER)
        elif operation.state == "trial":
            trial = Trial(model.NEW, model.OLD.rpartition(".")[0], model.OLD, time.time(), applied=True)
            cluster = cluster.change(*(one.name for one in cluster.listed("cp")), trial=trial, emulates=True)
        self.cluster = cluster

    def inventory(self) -> dict[str, str]:
        """The content of each file."""
        raw = facts.world_of(self.cluster.layout, self.cluster.inventory).raw
        groups = {name: {"hosts": {host: raw.plain[host] for host in hosts}} for name, hosts in raw.groups.items()}
        variables = {**raw.values["cp1"], **self.operation.inventory}
        return {"hosts.yml": json.dumps(groups), "group_vars/all/cluster.yml": json.dumps(variables)}

    def power_off(self, host: str) -> None:
        self.cluster = self.cluster.change(host, is_up=False)

    def answer(self, host: str, module: str, arguments: dict) -> dict:
        method = getattr(self, f"_{module}", None)
        return json.loads(json.dumps(method(host, arguments) if method else _RESULTS.get(module, {})))

    def _kubeadm_info(self, host, _arguments):
        found = facts.gather(self.cluster, self.cluster[host]).to_json()
        if self.operation.state == "unmanaged":
            found["packages"]["containerd"] = {"status": "ii", "version": found["versions"]["containerd"]}
        return {"host": {**found, "epoch": time.time(), "asked": time.time()}}

    def _check_info(self, host, _arguments):
        found = health.facts(host) | {"started": time.time(), "epoch": time.time(), "certificates": []}
        if host.startswith("etcd"):
            found["services"] = {"etcd": health.service()}
        if "cluster" in found:
            found["cluster"]["objects"]["nodes"] = [health.node(name) for name in sorted(self.cluster.data.nodes)]
            found["cluster"]["etcd"]["members"] = [health.member(name) for name in sorted(self.cluster.members)]
            found["cluster"]["etcd"]["members"][0]["is_leader"] = True
        return {"host": found}

    def _host_setup(self, _host, arguments):
        is_staged = arguments.get("rollout", {}).get("step", "apply") != "apply"
        return {"rollout": "pending" if is_staged and self.operation.state == "outdated" else ""}

    def _etcd_service(self, _host, _arguments):
        return {"needs": "restart" if self.operation.state == "outdated" else ""}

    def _etcd_snapshot_info(self, host, arguments):
        name = f"kubernetes-20270101T000000Z-{host}.snapshot.tar"
        saved = {"name": name, "path": f"/saved/{name}", "location": name, "created": "20270101T000000Z", "host": host}
        saved["namespaces"] = dict.fromkeys(arguments.get("namespaces", ()), "")
        return {"snapshots": [saved], "etcd_cas": ["ca"], "keys_since": "20260101T000000Z", "has_etcd_ca_key": True}

    def _etcd_info(self, _host, _arguments):
        members = [{**health.member(name), "leader": "1"} for name in sorted(self.cluster.members)]
        return {"members": [{**one, "healthy": self.cluster[one["name"]].is_up} for one in members]}

    def _etcd_defrag(self, _host, _arguments):
        names = sorted(self.cluster.healthy_members)
        members = [{"name": name, "id": name, "db_size_in_use": 1} for name in names]
        return {"fragmented": members, "below_quota": names, "sizes": [], "full": False}

    def _kubeadm_certs(self, host, _arguments):
        empty = {key: [] for key in ("report", "restart", "expired", "certificates")}
        due = ["apiserver"] if host.startswith("cp") else []
        return {**empty, "renew": due, "expired_kubelet_certificate": "PEM" if host.startswith("w") else ""}

    def _kube_upgrade_plan(self, _host, arguments):
        steps = {
            name: {"kind": _node_kind(name), "drain": True, "resumed": False, "changes": []}
            for name in arguments["hosts"]
        }
        for name in steps.keys() & arguments.get("route", {}).get("keep_kubelets", ()):
            steps[name].update(keeps_kubelet=True, drain=False, kind=steps[name]["kind"].replace("worker", "done"))
        workers = [name for name, step in steps.items() if step["kind"] == "worker"]
        order = {"control_planes": arguments["control_planes"], "batches": _batches(workers, arguments)}
        return {"hosts": steps, **order, "lines": [], "disabled_addons": []}

    def _kube_drain_plan(self, _host, arguments):
        return {"obstacle": "capacity", "alone": arguments["nodes"][1:]} if self.operation.state == "crowded" else {}

    def _kubeadm_upgrade(self, host, arguments):
        if arguments.get("keeps_kubelet"):  # only a route gathers facts again
            version = arguments["version"]
            self.cluster = self.cluster.change(host, kubeadm=version, images=version).write(version=version)
        return {"previous_kubelet": model.OLD}

    def _kube_patch_plan(self, _host, arguments):
        steps = [
            {"host": one["name"], "in_batch": one["name"].startswith("w"), "drain": bool(one["node"]), "resumed": False}
            for one in arguments["hosts"]
        ]
        workers = [step["host"] for step in steps if step["in_batch"]]
        return {"steps": steps, "batches": _batches(workers, arguments), "lines": []}

    def _kube_removal(self, _host, arguments):
        (name,) = arguments["hosts"]
        is_up, kind = self.cluster[name].is_up, _node_kind(name)
        steps = {
            "name": name,
            "kind": kind if is_up or kind == "worker" else "dead_control_plane",
            "drain": is_up,
            "member": name in self.cluster.members,
            "reset": arguments["host_plans"][name]["state"] != "unknown",
            "node": True,
            "peer_urls": [],
        }
        return {"removals": {name: steps}, "next": [f"remove {name} from the inventory"]}

    def _kube_rotation(self, host, arguments):
        step, journal = arguments["step"], self.cluster[host].journal
        if step == "inspect":
            return {"host": to_json(facts.inspect(self.cluster, self.cluster[host]))}
        if step == "request":
            return {"request": {"current": {}, "public_keys": {}, "has_private": [], "now": time.time()}}
        if step == "export":
            return {"shared": [{"etcd-ca": ["PEM", ""]}, {}]}
        journal = replace(journal or Journal("1", tuple(arguments["names"])), finished=step)
        self.cluster = self.cluster.change(host, journal=None if step == "cleanup" else journal)
        return {"proofs": []}


class KubesprayHosts(Hosts):
    """The survey finds kubespray's layout, and the facts are those of the adopted cluster."""

    def __init__(self, operation: Operation, layout: str) -> None:
        super().__init__(operation, layout)
        self.surveys, self.described, self.facts = _kubespray(layout)
        self.names = list(self.surveys)

    def inventory(self) -> dict[str, str]:
        addresses = {name: {"ansible_host": description.addresses(one)} for name, one in self.surveys.items()}
        return adopted_inventory.render(self.described, addresses)

    def _adoption_info(self, host, _arguments):
        return {"survey": to_json(self.surveys[host])}

    def _kubeadm_info(self, host, _arguments):
        return {"host": {**self.facts[host], "epoch": time.time(), "asked": time.time()}}

    def _check_info(self, _host, _arguments):
        return {}


@cache
def _kubespray(layout: str):
    cluster = kubespray.cluster()
    for name in kubespray.SERVERS if layout == "external" else ():
        server, member = cluster.hosts[name], name.replace("cp", "etcd")
        address = facts.address(member)
        del server.texts[ETCD_ENVIRONMENT]
        server.cluster.etcd["members"][int(name[-1]) - 1]["peer_urls"] = [f"https://{address}:2380"]
        cluster.hosts[name] = replace(server, pending=["node"], has_etcd_ca_key=False)
        texts = {ETCD_ENVIRONMENT: kubespray.etcd_environment(address)}
        cluster.hosts[member] = type(server)(["etcd"], texts=texts, has_etcd_ca_key=True)
    described = description.describe(cluster)
    bare = {name: world.bare(name, description.addresses(one)) for name, one in cluster.hosts.items()}
    return cluster.hosts, described, world.deployed(world.World(described.raw(), bare), cluster.version).facts


def _batches(workers, arguments):
    return [workers] if workers and arguments["batch"] == "auto" else [[name] for name in workers]


def _node_kind(host: str) -> str:
    return "control_plane" if host.startswith("cp") else "worker"
