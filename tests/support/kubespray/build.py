# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build a cluster with kubespray's layout from the lab's binaries and images.

It imitates kubespray 46dbdd399 with flannel, iptables, encrypted Secrets and the certificate renewal timer, and without
NodeLocal DNSCache and the DNS autoscaler. `etcd_files.is_release_2_28` selects an older variant.
"""

from __future__ import annotations

import shlex
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

from lab import images, mirror, nginx, packages
from lab.debian import DEBIAN_12, architecture
from lab.oci import Registry
from lab.servers import REGISTRY
from lab.sources import CONTAINERD, release_of
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory
from tests.support.kubespray import etcd_files, flannel, kubeadm_files

_OLD_CONTAINERD = "2.0.5"
_TIMEOUT = 420.0  # seconds for one step
_MODES = {
    "kubelet-config.yaml": "600",
    "kubescheduler-config.yaml": "644",
    "kubeadm-images.yaml": "644",
    "cni-flannel.yml": "644",
    "nginx.conf": "755",
}


def build(inventory: Inventory) -> None:
    """Build it on the fresh Debian 12 hosts of a lab inventory. etcd runs on the group etcd, or on control planes."""
    nginx.publish()
    if etcd_files.is_release_2_28(inventory):
        release = release_of(inventory.variable("kube_version"))
        etcd = replace(images.etcd(release, release.etcd), repository="coreos/etcd", tag=f"v{release.etcd}")
        images.publish([etcd], Registry("127.0.0.1", REGISTRY.ensure()), architecture())
        mirror.add_containerd(_OLD_CONTAINERD)
    prepare(inventory)
    first, *others = inventory.kubernetes_hosts
    _run(inventory, {first: "init"})
    _run(inventory, {one: "join_control_plane" if one in inventory.control_planes else "join_worker" for one in others})
    _run(inventory, {first: "install_coredns"})
    _run(inventory, dict.fromkeys(inventory.kubernetes_hosts, "use_cluster_dns"))


def prepare(inventory: Inventory) -> None:
    """Install all binaries and files, and start containerd and etcd."""
    issue = shlex.join(["issue_etcd_certificates", etcd_files.sans(inventory), *etcd_files.certificates(inventory)])
    (archive,) = _run(inventory, {inventory.etcd_hosts[0]: issue})
    credentials = kubeadm_files.Credentials()
    scripts = {}
    for host in inventory.hosts.values():
        files = _files(inventory, host, credentials)
        steps = [["put", path, _MODES.get(Path(path).name, "640"), text.rstrip()] for path, text in files.items()]
        steps += [["prepare_host"], ["prepare_node"]] if host in inventory.kubernetes_hosts else [["prepare_host"]]
        certificates = ["*"] if host in inventory.etcd_hosts else ["ca.pem", f"node-{host.name}[.-]*"]
        steps += [["install_etcd_certificates", archive, *certificates]] if _members(inventory) else []
        scripts[host] = "\n".join(map(shlex.join, steps))
    _run(inventory, scripts)
    _run(inventory, dict.fromkeys(_members(inventory), "start_etcd"))


def _members(inventory: Inventory) -> list[Host]:
    return [] if etcd_files.is_release_2_28(inventory) else inventory.etcd_hosts


def _files(inventory: Inventory, host: Host, credentials: kubeadm_files.Credentials) -> dict[str, str]:
    release = release_of(inventory.variable("kube_version"))
    files = {"/etc/etcd.env": etcd_files.environment(inventory, host)} if host in _members(inventory) else {}
    if host not in inventory.kubernetes_hosts:
        return files
    files |= kubeadm_files.files(inventory, host, credentials)
    config = _template("containerd.toml", pause=release.pause)
    files["/etc/containerd/config.toml"] = (
        config if _members(inventory) else config.replace("version = 4", "version = 3")
    )
    if host == inventory.control_planes[0]:
        coredns = _template("coredns.yml", address=kubeadm_files.DNS_ADDRESS, version=release.coredns)
        files["/tmp/releases/coredns.yml"] = coredns
        files["/etc/kubernetes/cni-flannel.yml"] = flannel.manifest(inventory)
    elif host not in inventory.control_planes:
        servers = "\n    ".join(f"server {one.address}:6443;" for one in inventory.control_planes)
        files["/etc/nginx/nginx.conf"] = _template("nginx.conf", servers=servers)
        files["/etc/kubernetes/manifests/nginx-proxy.yml"] = _template("nginx-proxy.yml", image=nginx.IMAGE)
    return files


def _template(name: str, **values: str) -> str:
    text = Path(__file__).with_name(name).read_text(encoding="utf-8")
    for key, value in values.items():
        text = text.replace(f"@{key}@", value)
    return text


def _settings(inventory: Inventory, host: Host) -> str:
    """The variables that hosts.sh reads."""
    variable, arch = inventory.variable, architecture()
    release, mirrors = release_of(variable("kube_version")), variable("kube_registry_mirrors")
    repository = variable("kube_package_repository").format(minor=release.minor)
    urls = {one.name: f"{repository}{arch}/{one.filename(arch)}" for one in packages.kubernetes_packages(release)}
    pool = f"{variable('kube_containerd_repository')['url']}/dists/{DEBIAN_12.codename}/pool/stable/{arch}"
    containerd = _OLD_CONTAINERD if etcd_files.is_release_2_28(inventory) else CONTAINERD
    urls["containerd"] = f"{pool}/{packages.containerd_package(DEBIAN_12, containerd).filename(arch)}"
    values = {
        "HOST": host.name,
        "ADDRESS": host.address,
        "FIRST_MEMBER": inventory.etcd_hosts[0].name,
        "DNS_ADDRESS": kubeadm_files.DNS_ADDRESS,
        "CNI_PACKAGE": urls.pop("kubernetes-cni"),
        "BINARY_PACKAGES": " ".join(urls.values()),
        "ETCD_ARCHIVE": variable("kube_etcd_archive_url").format(version=release.etcd, arch=arch),
        "MIRRORED": " ".join(mirrors),
        "MIRROR": mirrors["registry.k8s.io"][0],
        "IGNORED": ",".join(variable("kube_ignore_preflight_errors")),
    }
    return "".join(f"{name}={shlex.quote(value)}\n" for name, value in values.items())


def _run(inventory: Inventory, commands: dict[Host, str]) -> list[str]:
    """Call functions of hosts.sh on several hosts in parallel, and return their output."""

    def run(host: Host) -> str:
        return remote.output(
            host, _settings(inventory, host) + _template("hosts.sh") + commands[host], timeout=_TIMEOUT
        )

    with ThreadPoolExecutor(len(inventory.hosts)) as pool:
        return list(pool.map(run, commands))
