# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What an adoption must preserve, read from the running processes. Each reader returns flat keys and values."""

from __future__ import annotations

import json
import socket
from collections.abc import Callable, Iterable

import yaml

from tests.support.clients import etcd
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host
from tests.support.kubespray.etcd_files import TUNING
from tests.support.sites.site import Site

Settings = dict[str, str]

# kubespray spells out these defaults of Kubernetes.
_DEFAULT_FLAGS = {
    "kube-controller-manager": {"leader-elect-lease-duration": "15s", "leader-elect-renew-deadline": "10s"}
}
# The adoption replaces these by design. The tests of etcd and of Secrets cover their effect.
_REPLACED_FLAGS = {"etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile", "encryption-provider-config"}


def _process(host: Host, program: str, file: str) -> list[str]:
    return remote.output(host, f"pid=$(pidof -s {program}) && cat /proc/$pid/{file}").split("\0")


def _pairs(words: Iterable[str], prefix: str) -> Settings:
    parts = (word.removeprefix(prefix).partition("=") for word in words if word.startswith(prefix))
    return {name.lower().replace("_", "-"): value for name, _sign, value in parts}


def _flags(host: Host, program: str) -> Settings:
    return _pairs(_process(host, program, "cmdline"), "--")


def _normalized(value: str) -> str:
    """The same text for equivalent spellings and for files that the adoption moves."""
    value = value.replace("/etc/kubernetes/kube-scheduler/", "/etc/kubernetes/")
    value = value.replace("/etc/kubernetes/ssl/", "/etc/kubernetes/pki/").replace("/var/run/", "/run/")
    return value.lower() if value in ("True", "False") else value


def etcd_members(site: Site) -> Settings:
    return {host: f"{view.member} {view.version}" for host, view in etcd.views(site.inventory).items()}


def etcd_tuning(site: Site) -> Settings:
    found: Settings = {}
    for host in site.inventory.etcd_hosts:
        flags = _pairs(_process(host, "etcd", "environ"), "ETCD_") | _flags(host, "etcd")
        if "config-file" in flags:
            flags = yaml.safe_load(remote.output(host, f"cat {flags['config-file']}"))
        flags = {"quota-backend-bytes": str(2**31), **flags}  # etcd's default
        found |= {f"{host.name} {name}": str(flags[name]) for name in TUNING if name in flags}
    return found


def nodes(site: Site) -> Settings:
    found: Settings = {}
    for node in site.api.items("/api/v1/nodes"):
        metadata, status = node["metadata"], node["status"]
        values = {key: status["nodeInfo"][key] for key in ("kubeletVersion", "containerRuntimeVersion")}
        values |= {"uid": metadata["uid"], "spec": node["spec"], "addresses": status["addresses"], **metadata["labels"]}
        found |= {f"{metadata['name']} {key}": str(value) for key, value in values.items()}
    return found


def kubelets(site: Site) -> Settings:
    def effective(key, value):
        """A threshold of 0% is off, like an omitted one."""
        return {signal: limit for signal, limit in value.items() if limit != "0%"} if key == "evictionHard" else value

    return {
        f"{host.name} {key}": _normalized(json.dumps(effective(key, value), sort_keys=True))
        for host in site.inventory.kubernetes_hosts
        for key, value in site.api.get(f"/api/v1/nodes/{host.name}/proxy/configz")["kubeletconfig"].items()
    }


def control_plane_flags(site: Site) -> Settings:
    return {
        # With a single stack, node-cidr-mask-size equals node-cidr-mask-size-ipv4.
        f"{host.name} {program} {name.removesuffix('-ipv4')}": _normalized(value)
        for host in site.inventory.control_planes
        for program in ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
        for name, value in {**_DEFAULT_FLAGS.get(program, {}), **_flags(host, program)}.items()
        if name not in _REPLACED_FLAGS
    }


def sans(site: Site) -> Settings:
    found: Settings = {}
    for host in site.inventory.control_planes:
        connection = socket.create_connection((host.address, 6443), timeout=10)
        with site.config.trust().wrap_socket(connection, server_hostname=host.address) as tls:
            found |= {f"{host.name} {name}": "served" for name in (tls.getpeercert() or {})["subjectAltName"]}
    return found


def addons(site: Site) -> Settings:
    found = {"Corefile": site.api.get("/api/v1/namespaces/kube-system/configmaps/coredns")["data"]["Corefile"]}
    services = site.api.items("/api/v1/namespaces/kube-system/services?labelSelector=k8s-app%3Dkube-dns")
    found["DNS Services"] = str({one["metadata"]["name"]: one["spec"]["clusterIP"] for one in services})
    for path in ("deployments/coredns", "daemonsets/kube-flannel"):
        found[path] = str(site.api.get(f"/apis/apps/v1/namespaces/kube-system/{path}")["spec"]["template"]["spec"])
    return found


READERS: dict[str, Callable[[Site], Settings]] = {
    reader.__name__: reader
    for reader in (etcd_members, etcd_tuning, nodes, kubelets, control_plane_flags, sans, addons)
}
