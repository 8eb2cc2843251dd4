# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of settings that replace a whole list of defaults, such as enable-admission-plugins and evictionHard.

Where possible, _kubeadm/defaults.py adds the omitted defaults back.
"""

from collections.abc import Iterator

from ...module_utils._kubeadm import defaults, disk_limits
from .._inventory.model import Inventory
from . import settings
from .common import Rule, about
from .context import BUILD, Context, HostRule
from .findings import Finding
from .settings import API_SERVER, CONTROLLER_MANAGER, KUBELET_ARGS, KUBELET_CONFIG

_JOIN_CONTROLLERS = ("bootstrapsigner", "csrapproving", "csrsigning")
_HOW_TO_DISABLE = {
    "enable-admission-plugins": ", or to disable-admission-plugins to disable it",
    "controllers": "; prefix a controller with - to disable it",
}


def check_flag_lists(inventory: Inventory) -> Iterator[Finding]:
    """Check that list flags include kubeadm's defaults, and the controllers needed to join nodes are enabled."""
    for component in (API_SERVER, CONTROLLER_MANAGER):
        configured = settings.control_plane_settings(inventory, component)
        args = [{"name": name, "value": one.value} for name, one in configured.items()]
        for name in defaults.LIST_FLAGS:
            if omitted := ",".join(defaults.omitted_items(args, name)):
                fix = f"add {omitted} to the list to silence this warning{_HOW_TO_DISABLE.get(name, '')}"
                yield configured[name].finding(
                    inventory, "W0851", f"omits kubeadm's default {omitted}, which is added automatically", fix
                )
        for name in _JOIN_CONTROLLERS:
            if f"-{name}" in defaults.list_items(args, "controllers"):
                problem = f"disables {name}, so no node can join"
                yield configured["controllers"].finding(
                    inventory, "W0852", problem, "enable that controller before you add nodes"
                )


def check_eviction_thresholds(inventory: Inventory) -> Iterator[Finding]:
    """Check that hard eviction thresholds cover all signals that have a default."""
    if omitted := defaults.omitted_thresholds(inventory.mapping(KUBELET_CONFIG)):
        problem = f"omits the kubelet's defaults {_format_thresholds(omitted)}, which are added automatically"
        fix = f"set {defaults.MERGE_EVICTION}: true to silence this warning, or false to drop them"
        yield about(inventory, "W0851", KUBELET_CONFIG, problem, fix, observed="evictionHard")
    for host in inventory.nodes:
        flag = settings.kubelet_settings(inventory, host).get("evictionHard")
        if not flag or flag.variable != KUBELET_ARGS:
            continue
        if omitted := defaults.omitted_thresholds({"evictionHard": flag.value}):
            problem = f"replaces all thresholds, so the kubelet no longer evicts pods on low {', '.join(omitted)}"
            yield flag.finding(inventory, "W0852", problem, f"add {_format_thresholds(omitted)} to it", flag.name)


def check_immediate_eviction(context: Context) -> Iterator[Finding]:
    """Check that adding a default threshold to a running kubelet does not make it evict pods immediately."""
    omitted = defaults.omitted_thresholds(context.inventory.mapping(KUBELET_CONFIG))
    for host, facts in context.found(context.inventory.nodes if omitted else ()):
        running = facts.running_config.kubelet
        added = {signal: omitted[signal] for signal in defaults.omitted_thresholds(running) if signal in omitted}
        for path, signal in disk_limits.SIGNALS.items():
            space = (facts.disk or {}).get(path)
            if space and space["available_mib"] < disk_limits.threshold_mib(added, path, space["total_mib"]):
                free = f"{space['available_mib']} of {space['total_mib']} MiB"
                problem = (
                    f"has only {free} available, "
                    f"so adding the default threshold {signal}<{added[signal]} would evict pods"
                )
                fix = f"free up disk space, or add {signal} to evictionHard in {KUBELET_CONFIG}"
                yield Finding("E0821", space["real_path"] or path, "", problem, fix, host)


def _format_thresholds(limits: dict[str, str]) -> str:
    return ",".join(f"{signal}<{limit}" for signal, limit in limits.items())


INVENTORY_RULES = (Rule("W0851", check_flag_lists), Rule("W0852", check_eviction_thresholds))
HOST_RULES = (HostRule("E0821", check_immediate_eviction, runs_for={BUILD}),)
