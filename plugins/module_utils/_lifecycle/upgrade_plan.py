# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Plan an upgrade: which hosts still need it, in which order, and how the plan is displayed.

Versions are read from the cluster: from the images of static pods and from Node objects. A host is done when its static
pods and its kubelet have the new version. That also holds after an interruption, because the kubelet is upgraded last.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from .._api import nodes
from .._api.schema import Node, Pod, Workload
from .._core import progress, versions
from .._core.paths import COMPONENTS
from .._core.versions import KUBELET_KEEPS_READINESS
from .._drain.eviction import RUN, UNSCHEDULABLE, Blocker, Cordon
from .._kubeadm.host_state import CONTROL_PLANE, WORKER

ETCD = "etcd"
DONE = "done"
#: From the figures in docs/measurements.md.
DOWNLOAD_SECONDS, CONTROL_PLANE_SECONDS, BATCH_SECONDS = 60, 90, 15
API_DOWNTIME = "downtime: the API, whenever the only control plane restarts"
#: More hosts than this share one line of the plan if their changes are identical.
MAX_LISTED = 5


@dataclass(frozen=True)
class Target:
    """The new versions, all without v: Kubernetes, and the image tags of etcd and CoreDNS ("" if unknown)."""

    version: str
    etcd: str = ""
    coredns: str = ""

    @classmethod
    def of(cls, version: str, images: Sequence[str]) -> Target:
        """Build a Target, taking the etcd and CoreDNS tags from a list of control plane images."""
        tags = {image.split("@")[0].rpartition("/")[2].partition(":")[0]: tag(image) for image in images}
        return cls(version, tags.get(ETCD, ""), tags.get("coredns", ""))


@dataclass(frozen=True)
class HostStep:
    """One host's remaining work.

    `kind` is DONE, CONTROL_PLANE or WORKER. `drain` is true if another node can take the host's pods. A worker is
    `resumed` if an interrupted run left it cordoned.
    """

    host: str
    node: str
    kind: str
    drain: bool
    changes: tuple[str, ...]
    resumed: bool = False
    keeps_kubelet: bool = False


def tag(image: str) -> str:
    """The tag of an image without a leading v: ``registry.k8s.io/etcd:3.6.8-0@sha256:...`` -> 3.6.8-0."""
    name = image.split("@")[0].rpartition("/")[2]
    return name.partition(":")[2].lstrip("v")


def is_older(image_tag: str, other: str) -> bool:
    """Whether both tags are versions, and the first is the earlier one."""
    first, second = versions.parse_package(image_tag), versions.parse_package(other)
    return bool(first and second and first < second)


def running_tags(pods: Sequence[Pod]) -> dict[str, dict[str, str]]:
    """The tag of each static pod's image, by node and component, from pods of kube-system."""
    tags: dict[str, dict[str, str]] = {}
    for pod in pods:
        component = (pod["metadata"].get("labels") or {}).get("component", "")
        if component not in (*COMPONENTS, ETCD):
            continue
        images = [container.get("image", "") for container in (pod.get("spec") or {}).get("containers") or []]
        node = str((pod.get("spec") or {}).get("nodeName", ""))
        tags.setdefault(node, {})[component] = tag(images[0]) if images else ""
    return tags


def has_outdated_addons(proxy: str, control_planes: Iterable[str], version: str) -> bool:
    """kubeadm upgrades the add-ons with the last control plane, so never if that one is replaced or removed."""
    current, desired = versions.parse(proxy), versions.parse(version)
    # A newer patch release is left over from a downgrade.
    differs = current and desired and current != desired and current[:2] <= desired[:2]
    return bool(differs) and set(control_planes) == {version}


def steps(
    hosts: Mapping[str, str],
    node_objects: Sequence[Node],
    components: Mapping[str, Mapping[str, str]],
    configured: str,
    target: Target,
    proxy: str = "",
    emulating: Collection[str] = (),
    control_planes: Collection[str] = (),
) -> list[HostStep]:
    """The steps in order: control planes, resumed workers, other workers, each as in `hosts` (host to node name).

    `configured` is the version in kubeadm's ClusterConfiguration. If it or the version of kube-`proxy` is outdated,
    the first control plane gets a step even if all of its components are up to date. So do the `emulating` nodes,
    which a trial has given the new images. Without `control_planes` (hosts), the nodes' labels identify them.
    """
    by_name = {node["metadata"]["name"]: node for node in node_objects}
    planned = []
    for host, name in hosts.items():
        if name not in by_name:
            continue
        summary = nodes.summary(by_name[name])
        control_plane = host in control_planes if control_planes else nodes.CONTROL_PLANE_ROLE in summary["roles"]
        changes = _changes(summary["version"], components.get(name, {}) if control_plane else {}, target)
        if control_plane and name in emulating:
            changes += ("end the emulation",)
        if Cordon.of(by_name[name]).purpose == RUN:
            changes += ("uncordon",)  # left cordoned by an interrupted run
        resumed = "uncordon" in changes and not control_plane
        planned.append(HostStep(host, name, CONTROL_PLANE if control_plane else WORKER, False, changes, resumed))
    planned.sort(key=lambda step: (step.kind != CONTROL_PLANE, not step.resumed))
    for index, step in enumerate(planned):
        can_drain = any(nodes.is_schedulable(node) for name, node in by_name.items() if name != step.node)
        planned[index], by_name[step.node] = replace(step, drain=can_drain), uncordoned(by_name[step.node])
    kubelets = (one["version"] for one in map(nodes.summary, node_objects) if nodes.CONTROL_PLANE_ROLE in one["roles"])
    is_current = configured == target.version and not has_outdated_addons(proxy, kubelets, target.version)
    config_covered = is_current or any(step.changes for step in planned if step.kind == CONTROL_PLANE)
    return [
        step if step.changes or (index == 0 and not config_covered) else HostStep(step.host, step.node, DONE, False, ())
        for index, step in enumerate(planned)
    ]


def keep_kubelet(step: HostStep, is_unfinished: bool) -> HostStep:
    """The step of a node that skips this kubelet version. One that an interrupted run has drained does not skip it."""
    if "uncordon" in step.changes:
        return step
    changes = tuple(one for one in step.changes if not one.startswith("kubelet "))
    has_work = is_unfinished or not step.changes or any(one.startswith(COMPONENTS) for one in changes)
    if step.kind == CONTROL_PLANE and has_work:
        return replace(step, drain=False, changes=changes, keeps_kubelet=True)
    return HostStep(step.host, step.node, DONE, False, (), keeps_kubelet=True)


def uncordoned(node: Node) -> Node:
    """The node as it will be once this run has removed the cordon that an interrupted run left."""
    if Cordon.of(node).purpose != RUN:
        return node
    taints = [taint for taint in node["spec"].get("taints") or [] if taint.get("key") != UNSCHEDULABLE]
    return {**node, "spec": {**node["spec"], "unschedulable": False, "taints": taints}}


def _changes(kubelet: str, components: Mapping[str, str], target: Target) -> tuple[str, ...]:
    changes = [
        f"{name} {components[name]} -> {target.version}"
        for name in COMPONENTS
        if name in components and components[name] != target.version
    ]
    if kubelet != target.version:
        changes.append(f"kubelet {kubelet} -> {target.version}")
    # etcd alone never triggers an upgrade: a later kubeadm patch release may ship a different etcd than expected.
    etcd = components.get(ETCD, target.etcd)
    if changes and target.etcd not in ("", etcd) and not is_older(target.etcd, etcd):  # kubeadm keeps a newer etcd
        changes.insert(0, f"{ETCD} {components[ETCD]} -> {target.etcd}")
    return tuple(changes)


def has_newer_coredns(workloads: Iterable[Workload], target: Target) -> bool:
    """kubeadm cannot migrate a Corefile to an earlier version, so a downgrade has to skip CoreDNS."""
    return any(one["metadata"]["name"] == "coredns" and is_older(target.coredns, _tag_of(one)) for one in workloads)


def _tag_of(workload: Workload) -> str:
    return tag(workload["spec"]["template"]["spec"]["containers"][0].get("image", ""))


def addon_changes(workloads: Sequence[Workload], target: Target) -> list[str]:
    """How kubeadm will change CoreDNS and kube-proxy; `workloads` are Deployments and DaemonSets of kube-system."""
    desired = {"coredns": target.coredns, "kube-proxy": target.version}
    changes = []
    for workload in workloads:
        name, current = workload["metadata"]["name"], _tag_of(workload)
        if desired.get(name) and current != desired[name]:
            changes.append(f"{name} {current} -> {desired[name]}")
    return changes


def api_downtime(planned: Sequence[HostStep], node_objects: Sequence[Node]) -> list[str]:
    control_planes = sum(nodes.CONTROL_PLANE_ROLE in nodes.summary(node)["roles"] for node in node_objects)
    return [API_DOWNTIME] if control_planes == 1 and any(step.kind == CONTROL_PLANE for step in planned) else []


def readiness_downtime(planned: Sequence[HostStep], node_objects: Sequence[Node]) -> list[str]:
    """Names the nodes that run applications, and whose old kubelet restarts without a drain."""
    affected = {
        node["metadata"]["name"]
        for node in node_objects
        if nodes.is_schedulable(node) and versions.is_before(nodes.summary(node)["version"], KUBELET_KEEPS_READINESS)
    }
    hosts = [step.host for step in planned if step.keeps_kubelet and step.kind != DONE and step.node in affected]
    why = "pods with probes are briefly not ready in each step that restarts the kubelet without a drain"
    return [f"downtime: on {host_list(hosts)}, {why}"] if hosts else []


def seconds(planned: Sequence[HostStep]) -> float:
    """The time until the first worker."""
    return DOWNLOAD_SECONDS + CONTROL_PLANE_SECONDS * sum(step.kind == CONTROL_PLANE for step in planned)


def lines(
    planned: Sequence[HostStep],
    pods: Mapping[str, Sequence[str]],
    blockers: Mapping[str, Sequence[Blocker]],
    cluster_changes: Sequence[str],
) -> list[str]:
    """Format the plan: whether the upgrade can start, each host's changes and drain, and the `cluster_changes`.

    `pods` has the pods that each drain would evict, and `blockers` those that cannot be evicted now.
    """
    pending = [step for step in planned if step.kind != DONE]
    done = [step.host for step in planned if step.kind == DONE]
    width = max((len(step.host) for step in pending), default=0)
    blocked = [step.host for step in pending if blockers.get(step.host)]
    output = [f"blocked: cannot drain {host_list(blocked)}" if blocked else "ready to upgrade"] if pending else []
    rows = _rows(pending)
    output += [f"{name:<{width}}  {', '.join(row[0].changes) or 'kubeadm configuration'}" for name, row in rows.items()]
    for name, row in rows.items():
        if count := sum(len(pods.get(step.host, ())) for step in row if step.drain):
            output.append(f"{name:<{width}}  will be drained: {count} pod{'s' * (count != 1)} to evict")
        elif not any(step.drain for step in row):
            output.append(f"{name:<{width}}  will not be drained: no other node is schedulable")
    output += blocker_lines({host: blockers[host] for host in blocked}, width)
    if pending:
        output += [f"{'cluster':<{width}}  {one}" for one in cluster_changes]
    if done:
        output.append(f"Kubernetes already matches kube_version on {host_list(done)}")
    return output


def blocker_lines(blockers: Mapping[str, Sequence[Blocker]], width: int = 1) -> list[str]:
    reasons = [f"{host:<{width}}  drain is currently blocked by {one}" for host in blockers for one in blockers[host]]
    return progress.summarize(reasons, "blocked-drains", 30)


def _rows(pending: Sequence[HostStep]) -> dict[str, list[HostStep]]:
    """The steps by the name of their line in the plan."""
    alike: dict[tuple[str, ...], list[HostStep]] = {}
    for step in pending:
        alike.setdefault((step.kind, *step.changes), []).append(step)
    rows = {}
    for step in pending:
        group = alike[(step.kind, *step.changes)]
        if len(group) <= MAX_LISTED:
            rows[step.host] = [step]
        elif step is group[0]:
            rows[host_list([one.host for one in group])] = group
    return rows


def host_list(hosts: Sequence[str]) -> str:
    return ", ".join(hosts) if len(hosts) <= MAX_LISTED else f"{', '.join(hosts[:3])} and {len(hosts) - 3} more"
