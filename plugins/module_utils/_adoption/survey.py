# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads what the adoption must know of a host and its cluster. The result contains secrets."""

from __future__ import annotations

import contextlib
import os
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from urllib.parse import urlsplit

from .._api import nodes
from .._api.kubectl import Kubectl
from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import Json
from .._core.runner import Runner
from .._distro import kubespray, system
from .._etcd.data_directory import is_inside
from .._etcd.data_guard import PATCHES
from .._etcd.members import ClusterStatus
from .._facts import existing_setup
from .._facts.model import ExistingSetup
from .._host.runtime import CONTAINERD
from .._kubeadm import (
    cluster_facts,
    config_facts,
    control_plane_files,
    disk_facts,
    drift,
    host_state,
    kubelet_environment,
)
from .._pki import certificates, kubeconfigs
from . import layout
from .transaction import Transaction

REGISTRIES = "/etc/containerd/certs.d"
KUBELET_DEFAULTS = ("/etc/default/kubelet", "/etc/sysconfig/kubelet")
HAPROXY_MANIFEST = f"{paths.MANIFESTS}/haproxy.yml"
#: The key in `Survey.texts` of the output of `containerd config default`.
CONTAINERD_DEFAULTS = "defaults.toml"
_TEXTS = (
    *(layout.KUBELET_UNIT, layout.KUBELET_ENVIRONMENT, layout.KUBELET_CONFIG, *KUBELET_DEFAULTS, "/etc/resolv.conf"),
    *(*layout.CONTAINERD_UNITS, CONTAINERD.config, layout.ETCD_UNIT, layout.ETCD_ENVIRONMENT),
    *(layout.PROXY_CONFIG, HAPROXY_MANIFEST, paths.KUBELET_CONFIG, paths.KUBELET_FLAGS),
)
_DROP_INS = tuple(f"{unit}.d" for unit in (layout.KUBELET_UNIT, layout.CONTAINERD_UNIT, layout.ETCD_UNIT))
_STEP_FILES = {
    layout.NODE: layout.KUBELET_ENVIRONMENT,
    layout.ETCD: layout.ETCD_ENVIRONMENT,
    layout.PROXY: layout.PROXY_MANIFEST,
}
_KUBEADM_PATHS = (*paths.ALL_FILES, paths.MANIFESTS, paths.KUBEADM_SCRATCH)


@dataclass(frozen=True)
class ClusterSurvey:
    """What a control plane reads from the API and from etcd."""

    stored: drift.Configuration
    nodes: Sequence[nodes.NodeSummary] = ()
    etcd: ClusterStatus | None = None
    workloads: Sequence[str] = ()  # the Deployments and DaemonSets in kube-system that have pods
    endpoint_error: str = ""  # why controlPlaneEndpoint reaches no API server
    etcd_clients: Sequence[str] = ()  # the objects that use etcd directly
    cni: Sequence[str] = ()  # the DaemonSets that install a CNI configuration


@dataclass(frozen=True)
class Survey:
    """One host."""

    pending: Sequence[str] = ()  # the steps that kubespray's layout still needs
    begun: bool = False  # adopt.yml has changed it, and not yet cleaned up
    unfinished: bool = False  # the other playbooks refuse it
    interrupted: str = ""  # the step that has to be rolled back
    node_name: str = ""
    ca_sha256: str = ""
    has_etcd_ca_key: bool = False
    has_pki_link: bool = False
    containerd_version: str = ""
    etcd_version: str = ""
    cri_socket: str = ""
    packages: Mapping[str, system.PackageState] = field(default_factory=dict)
    setup: ExistingSetup = field(default_factory=ExistingSetup)
    days_valid: int | None = None  # of the certificate that expires first
    own_files: Sequence[str] = ()  # kubeadm patches and other static pods, which no variable describes
    kubelet_arguments: Sequence[str] = ()  # of the running process
    texts: Mapping[str, str] = field(default_factory=dict)  # configuration files by path
    documents: Mapping[str, Json] = field(default_factory=dict)  # those in YAML or TOML; the controller parses them
    running: drift.Running | None = None  # only on control planes, like the remaining fields
    files: Mapping[str, str] = field(default_factory=dict)  # the configuration files of the static pods
    cluster: ClusterSurvey | None = None
    cluster_error: str = ""

    @property
    def is_kubesprays(self) -> bool:
        return bool(self.pending or self.begun)

    @property
    def kubelet_flags(self) -> list[tuple[str, str]]:
        return layout.kubelet_flags(
            self.texts.get(layout.KUBELET_ENVIRONMENT if self.is_kubesprays else paths.KUBELET_FLAGS, "")
        )

    @property
    def added_kubelet_flags(self) -> list[tuple[str, str]]:
        """The flags of the running kubelet that come from a drop-in or from KUBELET_EXTRA_ARGS."""
        running = [] if self.is_kubesprays else kubelet_environment.flags(tuple(self.kubelet_arguments))
        return [flag for flag in running if flag not in self.kubelet_flags]

    @property
    def kubelet_config_path(self) -> str:
        default = layout.KUBELET_CONFIG if self.is_kubesprays else paths.KUBELET_CONFIG
        return dict(self.added_kubelet_flags).get("config", default)

    @property
    def runtime_endpoint(self) -> str:
        configured = self.documents.get(self.kubelet_config_path, {}).get("containerRuntimeEndpoint")
        return str(configured or self.cri_socket or CONTAINERD.cri_socket)

    def in_new_pki(self, text: str) -> str:
        return layout.in_new_pki(text) if self.is_kubesprays else text

    @property
    def etcd_flags(self) -> dict[str, str]:
        return layout.etcd_flags(self.texts.get(layout.ETCD_ENVIRONMENT, ""))

    def flag(self, component: str, name: str) -> str:
        """A flag of a static pod."""
        return drift.flag_value(self.running.components.get(component, ()) if self.running else (), name)


def read(runner: Runner, disk: Disk) -> Survey:
    on_disk, interrupted = disk_facts.read(disk), Transaction(disk).step
    specs = re.findall(r'base_runtime_spec\s*=\s*"(/[^"]+)"', disk.read(CONTAINERD.config))
    registries = [f"{REGISTRIES}/{name}/hosts.toml" for name in disk.names(REGISTRIES)]
    drop_ins = [f"{directory}/{name}" for directory in _DROP_INS for name in disk.names(directory)]
    steps = _STEP_FILES if kubespray.state(disk) or disk.exists(layout.STATE) else {}
    arguments = _kubelet_arguments(runner, disk)
    configs = [value for name, value in kubelet_environment.flags(arguments) if name == "config"]
    survey = Survey(
        pending=[step for step, path in steps.items() if disk.exists(path) or step == interrupted],
        begun=disk.exists(layout.STATE),
        unfinished=disk.exists(paths.ADOPTION_UNFINISHED),
        interrupted=interrupted,
        node_name=on_disk.node_name,
        ca_sha256=on_disk.ca_sha256 or disk_facts.ca_hash(disk.read(f"{layout.PKI}/ca.crt")) or "",
        has_etcd_ca_key=disk.has_content(layout.ETCD_CA_KEY),
        has_pki_link=_has_pki_link(disk),
        containerd_version=_version(runner, CONTAINERD.name),
        etcd_version=_version(runner, layout.ETCD_BINARY),
        cri_socket=on_disk.cri_socket,
        packages=system.packages(runner, disk),
        setup=existing_setup.read(disk),
        days_valid=_days_valid(disk),
        own_files=[
            *(f"{PATCHES}/{name}" for name in disk.names(PATCHES)),
            *(f"{paths.MANIFESTS}/{name}" for name in host_state.unknown_manifests(on_disk.observed.manifests)),
        ],
        kubelet_arguments=arguments,
        texts={
            **{one: disk.read(one) for one in (*_TEXTS, *configs, *specs, *registries, *drop_ins) if disk.exists(one)},
            CONTAINERD_DEFAULTS: runner.run([CONTAINERD.name, "config", "default"], timeout=30).stdout,
        },
    )
    if not on_disk.api:
        return survey
    kubectl = cluster_facts.own_api_server(runner, disk, 30)
    try:
        running = config_facts.running(kubectl, disk)
        survey = replace(survey, running=running, files=component_files(disk, running))
        return replace(survey, cluster=_cluster(kubectl, disk))
    except QuorumError as error:
        return replace(survey, cluster_error=error.problem)


def _kubelet_arguments(runner: Runner, disk: Disk) -> tuple[str, ...]:
    """Empty if the kubelet is not running."""
    pid = runner.run(["systemctl", "show", "--property=MainPID", "--value", "kubelet.service"], timeout=30).stdout
    return tuple(disk.read(f"/proc/{pid.strip() or 0}/cmdline").split("\0")[1:-1])


def _has_pki_link(disk: Disk) -> bool:
    return any(os.path.islink(disk.path(path)) for path in (paths.PKI, layout.PKI))


def _days_valid(disk: Disk) -> int | None:
    """The kubelet renews its own certificates."""
    with contextlib.suppress(QuorumError):
        expiry = [one.not_after for one in certificates.read_all(disk) if not one.name.startswith("kubelet")]
        return int((min(expiry) - time.time()) // certificates.DAY) if expiry else None
    return None


def _version(runner: Runner, binary: str) -> str:
    match = re.search(r" v?(\d+\.\d+\.\d+)", runner.run([binary, "--version"], timeout=30).stdout)
    return match[1] if match else ""


def component_files(disk: Disk, running: drift.Running) -> dict[str, str]:
    """The files in /etc/kubernetes that static pods name or mount, and that kubeadm does not create."""
    found: list[str] = []
    for name in paths.COMPONENTS:
        settings = list(map(layout.in_new_pki if _has_pki_link(disk) else str, running.components.get(name, ())))
        found += control_plane_files.files_by_flag(settings).values()
        for mount in filter(None, map(drift.parse_mount, settings)):
            if mount.host_path.startswith(f"{paths.KUBERNETES}/") and mount.host_path != paths.PKI:
                found += _walk(disk, mount.host_path)
    return {
        path: file["content"]
        for path in sorted(found)
        if is_inside(path, paths.KUBERNETES) and not any(is_inside(path, own) for own in _KUBEADM_PATHS)
        if disk.has_content(path) and not path.endswith((".log", ".log.gz", "~"))
        if (file := control_plane_files.read(disk, path))
    }


def _walk(disk: Disk, path: str) -> Iterator[str]:
    yield path
    for name in () if os.path.islink(disk.path(path)) else disk.names(path):
        yield from _walk(disk, f"{path}/{name}")


def _cluster(kubectl: Kubectl, disk: Disk) -> ClusterSurvey:
    workloads = kubectl.list("deployments,daemonsets,statefulsets,cronjobs", fields="metadata.name!=")
    in_system = [one for one in workloads if one["metadata"]["namespace"] == "kube-system"]
    config_maps = kubectl.get_each("configmap", ["calico-config", "cilium-config"], "kube-system")
    clients = [one for one in config_maps.values() if {"etcd_endpoints", "etcd-config"} & set(one.get("data") or ())]
    clients += [one for one in workloads if os.path.dirname(layout.ETCD_PKI) in str(one["spec"])]
    stored = config_facts.stored(kubectl)
    url = urlsplit(kubeconfigs.url(stored.cluster) or kubeconfigs.server(disk.read(paths.ADMIN_CONF)))
    return ClusterSurvey(
        stored=stored,
        endpoint_error=cluster_facts.readyz(url.hostname or "", str(url.port or 6443), disk.path(paths.CA_CERTIFICATE)),
        nodes=list(map(nodes.summary, kubectl.nodes())),
        etcd=cluster_facts.etcd_status(disk.read(paths.API_SERVER_MANIFEST)),
        workloads=[
            one["metadata"]["name"]
            for one in in_system
            if one["status"].get("replicas") or one["status"].get("desiredNumberScheduled")
        ],
        cni=[
            one["metadata"]["name"]
            for one in workloads
            if one["status"].get("desiredNumberScheduled") and existing_setup.CNI_DIRECTORY in str(one["spec"])
        ],
        etcd_clients=[f"{one['kind']} {one['metadata']['namespace']}/{one['metadata']['name']}" for one in clients],
    )
