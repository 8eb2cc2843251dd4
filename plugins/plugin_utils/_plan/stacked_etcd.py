# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The version of stacked etcd, and the steps that upgrade.yml takes to reach it.

A tag in the stored ClusterConfiguration overrides kubeadm's own in every join and upgrade. kube_etcd_version does not
set it: with stacked etcd, that variable selects the archive of the tools, and such a release need not have an image.
"""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from ...module_utils._core import versions
from ...module_utils._core.versions import Version
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.documents import merge
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory
from . import state
from .model import EtcdUpgrade

VARIABLE, CONFIGURATION = "kube_stacked_etcd_version", "kube_cluster_configuration"
TAG, REPOSITORY = "etcd.local.imageTag", "etcd.local.imageRepository"


class Pin(NamedTuple):
    """The image tag that the inventory selects, "" for none, and the variable that it comes from."""

    tag: str = ""
    variable: str = VARIABLE


def default_tag(inventory: Inventory) -> str:
    """kubeadm's tag, "" for an unknown Kubernetes version."""
    kubernetes = versions.parse(inventory.text("kube_version"))
    components = versions.components(kubernetes) if kubernetes else None
    return components.etcd if components else ""


def pin(inventory: Inventory) -> Pin:
    """A pass-through tag always counts. VARIABLE counts within kubeadm's minor version, until kubeadm overtakes it."""
    if inventory.etcd_hosts:
        return Pin()
    if tag := inventory.nested(CONFIGURATION, TAG):
        return Pin(str(tag), CONFIGURATION)
    desired, default = versions.parse(inventory.text(VARIABLE)), versions.etcd_version(default_tag(inventory))
    if desired and default and desired.line == default.line and desired >= default:
        return Pin(versions.etcd_tag(desired))
    return Pin()


def running_tag(inventory: Inventory, facts: Mapping[str, HostFacts]) -> str:
    """The tag of the newest member, "" for a new cluster.

    If no API server of the inventory's Kubernetes release responds, the joined control planes' images tell it.
    """
    line = inventory.text("kube_version").lstrip("v").rpartition(".")[0]
    servers = [
        one for one in facts.values() if one.cluster_version.startswith(f"v{line}.") and not inventory.etcd_hosts
    ]
    texts = [member["version"] for one in servers for member in one.etcd_members]
    texts += [drift.value_at(one.cluster.running_configuration, TAG.split(".")) for one in servers if one.cluster]
    joined = [facts[host] for host in inventory.control_planes if host in facts and facts[host].state == COMPLETE]
    if joined and not any(texts) and not inventory.etcd_hosts:
        same_line = f"/etcd:{default_tag(inventory).rpartition('.')[0]}."
        texts = [image.rpartition(":")[2] for one in joined for image in one.images or () if same_line in image]
        texts.append(default_tag(inventory))
    newest = max(filter(None, (versions.etcd_version(text or "") for text in texts)), default=None)
    return versions.etcd_tag(newest) if newest else ""


def newer_tags(inventory: Inventory) -> list[str]:
    """The defaults that are newer than kubeadm's, in ascending order; none if the user selects the image."""
    default = versions.etcd_version(default_tag(inventory))
    if not default or inventory.etcd_hosts or pin(inventory).tag or inventory.nested(CONFIGURATION, REPOSITORY):
        return []
    return [versions.etcd_tag(one) for one in versions.ETCD_DEFAULTS.get(default.line, ()) if one > default]


def patched_tag(inventory: Inventory) -> str:
    """The last of the `newer_tags`, or the last one that the run's bundle has. "" if kubeadm's tag applies."""
    tags = newer_tags(inventory)
    if inventory.bundled:
        tags = [tag for tag in tags if any(name.endswith(f"/etcd:{tag}") for name in inventory.bundled)]
    return tags[-1] if tags else ""


def cluster_configuration(inventory: Inventory, is_new: bool) -> object:
    """kube_cluster_configuration with the pinned tag, or the patched one for a new cluster."""
    configured, tag = inventory.value(CONFIGURATION), pin(inventory).tag or (patched_tag(inventory) if is_new else "")
    return merge(configured, {"etcd": {"local": {"imageTag": tag}}}) if tag else configured


def intermediate_tag(inventory: Inventory) -> str:
    """The tag that an upgrade from the previous Kubernetes minor version passes through, "" for none."""
    kubernetes = versions.parse(inventory.text("kube_version"))
    previous = versions.components(kubernetes._replace(minor=kubernetes.minor - 1)) if kubernetes else None
    current = versions.etcd_version(previous.etcd) if previous and not inventory.etcd_hosts else None
    target = versions.etcd_version(pin(inventory).tag or default_tag(inventory))
    intermediate = versions.etcd_intermediate(current, target) if current and target else None
    return versions.etcd_tag(intermediate) if intermediate else ""


class StackedEtcd:
    """Compares the inventory with the etcd that the control plane `first` reports."""

    def __init__(
        self, inventory: Inventory, facts: Mapping[str, HostFacts], first: HostFacts | None, delegates: Collection[str]
    ) -> None:
        self._inventory, self._facts, self._delegates = inventory, facts, delegates
        first = first or HostFacts()
        stored = first.stored_config.cluster
        self.is_external = bool(
            inventory.etcd_hosts or drift.value_at(first.cluster_configuration, drift.EXTERNAL_ETCD)
        )
        self.is_stored = bool(stored) and not self.is_external
        self.pin, self.default_tag = pin(inventory), default_tag(inventory)
        self.stored_tag = str(drift.value_at(stored, TAG.split(".")) or "")
        self._repository = drift.value_at(stored, REPOSITORY.split("."))
        members = ((one["name"], versions.parse(one["version"] or "")) for one in first.etcd_members)
        self.running = {name: version for name, version in members if version}
        kubernetes = versions.parse(inventory.text("kube_version"))
        kubelets = state.kubelet_versions(inventory, facts)
        # kubeadm upgrade has yet to run on these, and replaces an older etcd there.
        self._upgrading = {host for host, kubelet in kubelets.items() if kubernetes and kubelet < kubernetes}

    def obstacle(self) -> str:
        """Why the members must not change to the pinned tag, "" if they may."""
        desired, default = map(versions.etcd_version, (self.pin.tag, self.default_tag))
        is_new = self.pin.tag not in ("", self.stored_tag)
        if desired is None:
            return "the tag has no version" if is_new else ""
        for running in sorted(self.running.values(), reverse=True):
            if desired < running and (self.pin.variable == CONFIGURATION or desired.line != running.line):
                return f"it would downgrade etcd {running}"
            if desired[:2] > (running.major, running.minor + 1):
                return f"etcd {running} cannot skip a minor version"
        if is_new and default and desired[:2] > default[:2]:
            return f"kubeadm {self._inventory.text('kube_version')} comes with etcd {default.line}"
        return ""

    def tag_to_store(self) -> str:
        """The stored tag after upgrade.yml. Without a pin, an upstream tag stays until kubeadm's is at least as new."""
        if self.pin.tag:
            return self.stored_tag if self.obstacle() else self.pin.tag
        patched = versions.etcd_version(self.patched_tag(self._inventory))
        if patched and self._upgrading and all(one.minor >= patched.minor - 1 for one in self.running.values()):
            return versions.etcd_tag(patched)
        stored, default = map(versions.etcd_version, (self.stored_tag, self.default_tag))
        if not (stored and default and self._upgrading) or self.fixed_tag():
            return self.stored_tag
        is_overtaken = stored <= default and default.minor - stored.minor <= 1
        return "" if is_overtaken else self.stored_tag

    def patched_tag(self, inventory: Inventory) -> str:
        """The patched tag for that inventory's version, unless this cluster has a later or a custom image."""
        tag = patched_tag(inventory) if not (self._repository or self.fixed_tag()) else ""
        patched, present = versions.etcd_version(tag), [*self.running.values(), versions.etcd_version(self.stored_tag)]
        return tag if patched and all(one <= patched for one in present if one) else ""

    def fixed_tag(self) -> str:
        """The tag that no upgrade changes: a pass-through tag, or that of a custom image. Otherwise ""."""
        if self.pin.tag:
            return self.pin.tag if self.pin.variable == CONFIGURATION else ""
        stored = versions.etcd_version(self.stored_tag)
        return (
            "" if stored and self.stored_tag == versions.etcd_tag(stored) and not self._repository else self.stored_tag
        )

    def tag(self, upgrades: bool) -> str:
        """The tag that kubeadm uses in this run."""
        if not self.is_stored:
            return self.pin.tag or self.patched_tag(self._inventory) or self.default_tag
        return (self.tag_to_store() if upgrades else self.stored_tag) or self.default_tag

    def tag_to_pull(self, upgrades: bool) -> str:
        """Like `tag`, but "" if it belongs to a repository other than the inventory's."""
        return self.tag(upgrades) if self._repository == self._inventory.nested(CONFIGURATION, REPOSITORY) else ""

    def upgrade(self) -> EtcdUpgrade:
        """What upgrade.yml does before it runs kubeadm."""
        tag = self.tag(upgrades=True)
        target = versions.etcd_version(tag) if self.is_stored else None
        store = target is not None and self.tag_to_store() != self.stored_tag
        hosts = self._hosts_for(target) if target and (store or (self.pin.tag and not self.obstacle())) else []
        via, via_hosts = self._intermediate(target) if target and (hosts or self._upgrading) else ("", [])
        lines = [f"etcd first goes to {via} on {', '.join(via_hosts)}, as its upgrade guide requires"] if via else []
        if hosts:
            lines.append(f"etcd goes to {tag} on {', '.join(hosts)}, one member at a time")
        if store:
            lines.append(f"{TAG} in kubeadm-config: {self.stored_tag or 'unset'} -> {self.tag_to_store() or 'unset'}")
        return {
            "intermediate_tag": via,
            "intermediate_hosts": via_hosts,
            "tag": tag,
            "hosts": hosts,
            "store": store,
            "stored_tag": self.tag_to_store(),
            "lines": lines,
        }

    def _members(self) -> dict[str, Version | None]:
        """The version on each control plane. An interrupted change counts as unknown, and unknown ones come first."""
        members = {host: self.running.get(self._inventory.node_name(host)) for host in self._inventory.control_planes}
        for host in members.keys() & self._facts.keys():
            if drift.ETCD in self._facts[host].running_config.unverified:
                members[host] = None
        return dict(sorted(members.items(), key=lambda member: member[1] is not None))

    def _hosts_for(self, target: Version) -> list[str]:
        """The control planes whose member differs from `target`, unless kubeadm upgrade will replace it."""
        return [
            host
            for host, running in self._members().items()
            if running != target and (host not in self._upgrading or (running and running > target))
        ]

    def _intermediate(self, target: Version) -> tuple[str, list[str]]:
        """The required patch release and who lacks it. It only helps if all members get it before any moves on."""
        running = self.running.values()
        floor = versions.etcd_intermediate(min(running), target) if running else None
        if floor is None or max(running).line != floor.line:
            return "", []
        hosts = [host for host, version in self._members().items() if version is None or version < floor]
        is_in_run = all(host in self._facts and host not in self._delegates for host in hosts)
        return (versions.etcd_tag(floor), hosts) if hosts and is_in_run else ("", [])
