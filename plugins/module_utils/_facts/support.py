# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Collects a host's part of a support bundle: only what the tables here list, and no configuration file."""

from __future__ import annotations

import glob
import json
import os
import re
import sys
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import cast
from urllib.parse import urlencode

from .._api import pods
from .._api.direct import DirectKubectl
from .._api.kubectl import Kubectl
from .._api.schema import Pod
from .._core import long_command, paths, threads
from .._core.disk import Disk
from .._core.runner import Result, Runner
from .._distro import kubespray, os_family
from .._etcd.data_guard import POD_LOGS, host_mounts, to_host_path
from .._host import log_redaction, timers
from .._host.runtime import RUNTIMES
from .._kubeadm import cluster_facts, control_plane_files, disk_facts, pod_manifest
from .._runtime import docker

ITEM_BYTES = 512 << 10
HOST_BYTES = 4 << 20
TRUNCATED = "(earlier lines omitted)\n"

UNITS = ("kubelet", "etcd", "haproxy", "keepalived")
PACKAGES = ("kubeadm", "kubelet", "kubectl", "kubernetes-cni", "cri-tools", "runc", "haproxy", "keepalived", "systemd")
NAMESPACES = ("kube-system", "kube-flannel")
CONTAINERS = (*paths.COMPONENTS, "etcd", "kube-proxy", "coredns", "kube-flannel", "calico-node", "cilium-agent")
FILES = {"os-release.txt": "/etc/os-release", "kubeadm.log": f"{long_command.RUN_DIRECTORY}/kubeadm.log"}
_JOURNAL = ("journalctl", "--quiet", "--no-pager", "--no-hostname", "--utc", "--output=short-iso", "--lines=3000")
COMMANDS = {
    "kernel.txt": ("uname", "-srvm"),
    "memory.txt": ("free", "-m"),
    "disks.txt": ("df", "-hlT", "-x", "overlay", "-x", "tmpfs"),
    "addresses.txt": ("ip", "-brief", "address"),
    "routes.txt": ("ip", "route"),
    "journal/kernel.log": (*_JOURNAL, "_TRANSPORT=kernel", "--priority=warning"),
    "journal/quorum.log": (*_JOURNAL, "--unit=quorum-*", f"--unit={long_command.UNIT}"),  # a pattern alone must match
}
QUERIES = {
    "api/readyz.txt": ("get", "--raw=/readyz?verbose"),
    "api/nodes.txt": ("get", "nodes", "--output=wide"),
}
_EVENT_PAGES, _EVENTS_PER_PAGE = 20, 500

#: Glob patterns. These files are read only to remove their credentials from the logs.
SECRET_FILES = (
    *(f"{directory}/**" for directory in (paths.PKI, paths.MANAGED_FILES, paths.EXTERNAL_ETCD, kubespray.ETCD_PKI)),
    *(f"{directory}/**" for directory in (f"{paths.KUBELET}/pki", "/etc/containerd", docker.REGISTRIES)),
    *(path for runtime in RUNTIMES.values() for path in (runtime.config, runtime.credentials) if path),
    f"{paths.KUBERNETES}/*.conf",
    f"{timers.SETTINGS}/*.json",
    f"{long_command.RUN_DIRECTORY}/run-*.json",
)
# The CRI log format splits a long line into records with the tag P, and a last one with the tag F.
_CRI_RECORD = re.compile(r"^(\S+ )std(?:out|err) ([PF]) (.*)\n", re.MULTILINE)


def collect(runner: Runner, disk: Disk, max_bytes: int, timeout: int) -> dict[str, str]:
    """The text of each item by file name. An item that cannot be collected has the error as its text."""
    probed = threads.parallel(dict(_items(runner, disk, timeout)), timeout)
    hide = log_redaction.Redactor(secrets(disk)).hide_known
    texts = {**probed.results, **probed.failed}
    return fit({name: hide(last_lines(text, ITEM_BYTES)) for name, text in texts.items() if text}, max_bytes)


def _items(runner: Runner, disk: Disk, timeout: int) -> Iterator[tuple[str, Callable[[], str]]]:
    runtime = disk_facts.runtime(disk)
    journals = {f"journal/{unit}.log": (*_JOURNAL, f"--unit={unit}") for unit in (*UNITS, *runtime.services)}
    for name, argv in {**COMMANDS, **journals}.items():
        yield name, partial(_output, partial(runner.run, argv, timeout=timeout))
    for name, path in FILES.items():
        yield name, partial(_tail, disk, path)
    yield "versions.txt", partial(_versions, runner, disk)
    for container in CONTAINERS:
        logs = [path for name in NAMESPACES for path in _glob(disk, f"{POD_LOGS}/{name}_*/{container}/*.log")]
        for number, path in enumerate(sorted(logs, key=disk.modified, reverse=True)[:2], 1):
            yield f"containers/{container}.{number}.log", partial(_container_log, disk, path)
    if api := pod_manifest.api_address(disk.read(paths.API_SERVER_MANIFEST)):
        kubectl = cluster_facts.local_kubectl(runner, api, timeout, kind=DirectKubectl)
        for name, argv in QUERIES.items():
            yield name, partial(_output, partial(kubectl.run_once, argv))
        for namespace in NAMESPACES:
            yield f"api/pods-{namespace}.txt", partial(_pods, kubectl, namespace)
            yield f"api/events-{namespace}.txt", partial(_events, kubectl, namespace)
        yield "api/events-nodes.txt", partial(_events, kubectl, "default", "involvedObject.kind=Node")


def _output(command: Callable[[], Result]) -> str:
    result = command()
    return result.stdout if result.ok else result.stdout + result.stderr


def _versions(runner: Runner, disk: Disk) -> str:
    names = [*PACKAGES, *(runtime.package for runtime in RUNTIMES.values())]
    installed = os_family.of_host(disk).installed(runner, disk, names)
    versions = {"python": sys.version.split()[0], **{name: one.version for name, one in installed.items()}}
    return "".join(f"{name} {version}\n" for name, version in sorted(versions.items()) if version)


def _tail(disk: Disk, path: str) -> str:
    return last_lines(disk.tail(path, ITEM_BYTES + 1), ITEM_BYTES)


def _container_log(disk: Disk, path: str) -> str:
    """The end of a log with its split lines joined, because a secret may span two records."""
    is_continued = False

    def message(record: re.Match[str]) -> str:
        nonlocal is_continued
        timestamp, is_continued = "" if is_continued else record[1], record[2] == "P"
        return timestamp + record[3] + ("" if is_continued else "\n")

    return _CRI_RECORD.sub(message, _tail(disk, path))


def _pods(kubectl: Kubectl, namespace: str) -> str:
    """One line for each pod. Unready pods come last, because a long item loses its beginning."""
    lines = []
    for pod in cast(Iterator[Pod], kubectl.each(f"/api/v1/namespaces/{namespace}/pods")):
        metadata, status, ready = pod["metadata"], pod.get("status") or {}, pods.is_ready(pod)
        restarts = sum(one.get("restartCount", 0) for one in status.get("containerStatuses") or ())
        line = (
            f"{metadata['name']} {'Terminating' if pods.is_terminating(pod) else status.get('phase')} ready={ready} "
            f"restarts={restarts} created={metadata.get('creationTimestamp')} ip={status.get('podIP', '')} "
            f"node={pods.node_name(pod)} {pods.reason(status).partition(':')[0]}"
        )
        lines.append((not ready, line.rstrip()))
    return "".join(f"{line}\n" for _unready, line in sorted(lines))


def _events(kubectl: Kubectl, namespace: str, selector: str = "") -> str:
    """Events, the newest last. `kubectl get --sort-by` would hold all of them in a control plane's memory."""
    lines, position, note = [], "", ""
    for _page in range(_EVENT_PAGES):
        query = urlencode({"limit": _EVENTS_PER_PAGE, "fieldSelector": selector, "continue": position})
        result = kubectl.raw(f"/api/v1/namespaces/{namespace}/events?{query}")
        if not result.ok:
            note = result.stderr
            break
        page = json.loads(result.stdout)
        for event in page["items"]:
            time, subject = event.get("lastTimestamp") or event.get("eventTime"), event["involvedObject"]
            heading = f"{time} {event.get('type')} {event.get('reason')} {subject.get('kind')}/{subject.get('name')}"
            lines.append(f"{heading} (x{event.get('count', 1)}) {event.get('message', '')}\n")
        if not (position := page["metadata"].get("continue")):
            break
    else:
        note = "(further events omitted)\n"
    return "".join(sorted(lines)) + note


def secrets(disk: Disk) -> Iterator[str]:
    """The credentials in this host's key files, and in the files that its control plane components read."""
    files = {path for pattern in SECRET_FILES for path in _glob(disk, pattern)}
    files.update(control_plane_files.parse_index(disk.read(paths.FILE_INDEX)) or ())
    for manifest in (disk.read(paths.manifest(component)) for component in paths.COMPONENTS):
        mounts = host_mounts(manifest)
        for flag, value in pod_manifest.flags(manifest).items():
            path = to_host_path(value, mounts)
            if flag == "token-auth-file":
                yield from (line.partition(",")[0] for line in disk.read(path).splitlines())
            elif control_plane_files.FILE_FLAG.fullmatch(flag):
                files.add(path)
    for path in files:
        if os.path.isfile(disk.path(path)):
            yield from log_redaction.find(disk.tail(path, control_plane_files.MAX_BYTES))


def _glob(disk: Disk, pattern: str) -> list[str]:
    root = disk.path("/").rstrip("/")
    return [path[len(root) :] for path in glob.glob(glob.escape(root) + pattern, recursive=True)]


def fit(items: Mapping[str, str], max_bytes: int) -> dict[str, str]:
    """Shorten the longest items until all of them together fit."""
    fitted: dict[str, str] = {}
    for name in sorted(items, key=lambda name: len(items[name])):
        fitted[name] = last_lines(items[name], min(ITEM_BYTES, max_bytes // (len(items) - len(fitted))))
        max_bytes -= len(fitted[name].encode())
    return fitted


def last_lines(text: str, max_bytes: int) -> str:
    """The last lines that fit. No line is cut, because the rest of a secret would not be recognized."""
    data = text.encode(errors="replace")
    if len(data) <= max_bytes:
        return data.decode()
    room = max_bytes - len(TRUNCATED)
    return TRUNCATED + data[-room:].partition(b"\n")[2].decode() if room > 0 else ""
