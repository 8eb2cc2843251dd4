# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Clusters that administrators build without this collection, on the machines of an inventory.

python -m tests.support.sites.foreign --inventory PATH
"""

from __future__ import annotations

import argparse
import json
import shlex
from dataclasses import replace
from pathlib import Path
from typing import Any

from bench.builds import by_script, flannel_manifest
from lab.sources import release_of
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, node_ip, part, read_inventory

SCRIPT = Path(__file__).with_name("official.sh")
STEP = 420.0  # seconds for packages, kubeadm init or a join
SANDBOX_IMAGE = "registry.k8s.io/pause:3.10.2"
ETCD_KUBELET = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1",
    "kind": "KubeletConfiguration",
    "authentication": {"anonymous": {"enabled": False}, "webhook": {"enabled": False}},
    "authorization": {"mode": "AlwaysAllow"},
    "cgroupDriver": "systemd",
    "address": "127.0.0.1",
    "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
    "staticPodPath": "/etc/kubernetes/manifests",
}
"""A kubelet that serves no cluster, only the static pod of etcd."""


def settings(inventory: Inventory) -> str:
    """The variables for official.sh: package and image sources, and the settings that the hosts require."""
    variable = inventory.variable
    minor = str(variable("kube_version")).rpartition(".")[0]
    mirrors = variable("kube_registry_mirrors", {})
    runtime = variable("kube_containerd_config", {}).get("plugins", {}).get("io.containerd.cri.v1.runtime", {})
    values = {
        "PACKAGE_REPOSITORY": variable("kube_package_repository").replace("{minor}", minor),
        "PACKAGE_KEY_URL": variable("kube_package_key_url").replace("{minor}", minor),
        "CONTAINERD_URL": variable("kube_containerd_repository")["url"],
        "CONTAINERD_KEY_URL": variable("kube_containerd_key_url"),
        "RESTRICT_OOM_SCORE_ADJ": json.dumps(runtime.get("restrict_oom_score_adj", False)),
        "SANDBOX_IMAGE": f"registry.k8s.io/pause:{release_of(variable('kube_version')).pause}",
        "MIRRORED": " ".join(mirrors),
        "MIRROR": next((urls[0] for urls in mirrors.values()), ""),
        "KUBELET_PATCH": json.dumps(variable("kube_kubelet_config", {})),
        "ETCD_KUBELET": json.dumps({**ETCD_KUBELET, **variable("kube_kubelet_config", {})}),
        "IGNORED": ",".join(variable("kube_ignore_preflight_errors", [])),
        "POD_SUBNET": variable("kube_pod_subnet", "10.244.0.0/16"),
        "FLANNEL": flannel_manifest(inventory),
    }
    return "".join(f"{name}={shlex.quote(str(value))}\n" for name, value in values.items())


def taken(inventory: Inventory) -> Inventory:
    """The part of an inventory that `build` uses. The etcd hosts are unmanaged, so playbooks do not see them."""
    etcd = [host.name for host in inventory.group("etcd")]
    if not etcd:
        return inventory
    nodes = [inventory.control_planes[0].name, *(host.name for host in inventory.group("kube_node"))]
    whole, of_playbooks = part(inventory, [*nodes, *etcd]), part(inventory, nodes)
    return replace(whole, path=of_playbooks.path)


def build(inventory: Inventory, folder: Path) -> Path:
    """Build the cluster for this topology, and return the path of the administrator's kubeconfig."""
    path = folder / "admin.conf"
    if inventory.load_balancers:  # the same script that the benchmark compares cluster.yml with
        images = {"control_plane": [SANDBOX_IMAGE], "worker": [SANDBOX_IMAGE]}
        by_script(inventory, folder, "administrator", images)
    else:
        official(inventory)
        path.write_text(remote.output(inventory.control_planes[0], "cat /etc/kubernetes/admin.conf"), encoding="utf-8")
    return path


def official(inventory: Inventory) -> None:
    """Follow kubeadm's documentation: one control plane without controlPlaneEndpoint, and workers."""
    script = settings(inventory) + SCRIPT.read_text(encoding="utf-8")
    first, *workers = inventory.kubernetes_hosts
    remote.on_all(list(inventory.hosts.values()), f"{script}prepare", timeout=STEP)
    configuration = external_etcd(inventory, script) if inventory.group("etcd") else ""
    remote.output(first, f"{script}init {shlex.quote(configuration)}", timeout=STEP)
    join = remote.output(first, "kubeadm token create --print-join-command").strip()
    remote.on_all(workers, f"{script}join {shlex.quote(join)}", timeout=STEP)


def external_etcd(inventory: Inventory, script: str) -> str:
    """Set up etcd on its hosts with kubeadm's phases, and return kubeadm's configuration for a cluster that uses it."""
    hosts = inventory.group("etcd")
    urls = {host.name: f"https://{node_ip(host)}" for host in hosts}
    authority = remote.output(hosts[0], f"{script}etcd_authority")
    members = ",".join(f"{name}={url}:2380" for name, url in urls.items())
    for host in hosts:
        local = {
            "serverCertSANs": [node_ip(host)],
            "peerCertSANs": [node_ip(host)],
            "extraArgs": [{"name": "initial-cluster", "value": members}, {"name": "name", "value": host.name}],
        }
        text = documents(inventory, host, {"local": local})
        remote.output(host, f"{script}etcd_member {shlex.quote(authority)} {shlex.quote(text)}", timeout=STEP)
    first = inventory.control_planes[0]
    remote.on_all(hosts, f"{script}await_etcd", timeout=STEP)  # kubeadm's preflight check queries every member
    client = remote.output(hosts[0], f"{script}etcd_client", timeout=STEP)
    remote.output(first, f"echo {shlex.quote(client)} | base64 -d | tar -C / -x")
    pki = "/etc/kubernetes/pki"
    files = {"caFile": "etcd/ca.crt", "certFile": "apiserver-etcd-client.crt", "keyFile": "apiserver-etcd-client.key"}
    external = {"endpoints": [f"{url}:2379" for url in urls.values()]}
    return documents(
        inventory, first, {"external": {**external, **{key: f"{pki}/{name}" for key, name in files.items()}}}
    )


def documents(inventory: Inventory, host: Host, etcd: dict[str, Any], more: dict[str, Any] | None = None) -> str:
    """kubeadm's configuration for one host, as JSON, which is YAML too."""
    version = {"apiVersion": "kubeadm.k8s.io/v1beta4"}
    init = {
        "kind": "InitConfiguration",
        "nodeRegistration": {"name": host.name},
        "localAPIEndpoint": {"advertiseAddress": node_ip(host)},
        "patches": {"directory": "/root/patches"},
    }
    cluster = {
        "kind": "ClusterConfiguration",
        "kubernetesVersion": f"v{inventory.variable('kube_version')}",
        "networking": {"podSubnet": inventory.variable("kube_pod_subnet", "10.244.0.0/16")},
        "etcd": etcd,
        **(more or {}),
    }
    return "\n---\n".join(json.dumps({**version, **document}) for document in (init, cluster))


def main() -> None:
    """Build it."""
    parser = argparse.ArgumentParser(prog="python -m tests.support.sites.foreign", description=__doc__)
    parser.add_argument("--inventory", type=Path, required=True)
    path = parser.parse_args().inventory
    inventory = taken(read_inventory(path))
    build(inventory, path.parent)
    print(inventory.path)


if __name__ == "__main__":
    main()
