# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of what the cluster runs with, but the version of an upgrade no longer accepts.

upgrade.yml applies no settings, so it is not enough that the inventory no longer has them.
"""

from collections.abc import Iterable, Iterator

from ...module_utils._core import versions
from ...module_utils._core.advice import Route, Run, SetVariable, advise
from ...module_utils._kubeadm import drift, kubelet_environment
from ...module_utils._lifecycle.upgrade import managed_proxy_version
from ...module_utils._lifecycle.upgrade_kubelet import REMOVED_FLAGS
from .._inventory.accepted import accepted, removed_in
from .._plan.state import State
from .._plan.upgrade import Action
from . import etcd, stacked_etcd
from .context import UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target
from .settings import CONFIGURATION, ETCD, KUBELET, PROXY, SECTIONS, is_true

_GATES = "feature gates"
_REFERENCES_REFUSED_SINCE, _REFERENCES_GATE = "1.34", "PreventStaticPodAPIReferences"
_Flags = Iterable[tuple[str, str]]


def _running(context: Context) -> Iterator[tuple[str, str, _Flags]]:
    """The host ("" for all), component and flags that kubeadm would keep. A map of feature gates counts as a flag."""
    first = context.first_control_plane()
    stored = first.stored_config if first else drift.Configuration()
    for name in (*SECTIONS, ETCD):
        yield "", name, kubelet_environment.flags(tuple(drift.component_settings(stored.cluster, name)))
    configurations = [("", KUBELET, stored.kubelet)]
    is_disabled = context.inventory.nested(CONFIGURATION, "proxy.disabled")
    if first and first.cluster and managed_proxy_version(first.cluster.proxy_image or "", stored) and not is_disabled:
        configurations.append(("", PROXY, stored.proxy))
    for host, facts in context.found(context.inventory.nodes):
        flags = kubelet_environment.flags(tuple(facts.running_config.kubelet_flags))
        yield host, KUBELET, [flag for flag in flags if flag[0] not in REMOVED_FLAGS]
        extra = kubelet_environment.flags(tuple(facts.kubelet_extra_args or ()))
        yield host, KUBELET, [flag for flag in extra if flag[0] == "feature-gates"]  # E0816 covers its other flags
        configurations.append((host, KUBELET, facts.running_config.kubelet_patch))
    for host, name, configuration in configurations:
        gates = configuration.get("featureGates") or {}
        yield host, name, [("feature-gates", f"{gate}={value}") for gate, value in gates.items()]


def _problems(component: str, name: str, value: str, desired: versions.Version) -> Iterator[tuple[str, str, str]]:
    """The code, the setting and the problem."""
    known = accepted(desired.line)
    if component == ETCD:
        deployed = versions.etcd_version(versions.components_or_newest(desired).etcd)
        if deployed and (line := etcd.removed_in(name, deployed)):
            yield "E0610", f"flag {name}", f"is removed in etcd {line}"
    elif name == "feature-gates":
        for gate, _equals, setting in (one.strip().removeprefix("kube:").partition("=") for one in value.split(",")):
            locked = known[_GATES].get(gate)
            if locked is None and (line := removed_in(_GATES, gate)):
                yield "E0830", f"feature gate {gate}", f"is removed in Kubernetes {line}"
            elif locked and is_true(setting) != is_true(locked):
                yield "E0830", f"feature gate {gate}", f"is locked to {locked} in Kubernetes {desired.line}"
    elif name not in known[section := f"flags of {component}"] and (line := removed_in(section, name)):
        yield "E0816", f"flag {name}", f"is removed in Kubernetes {line}"


def check_flags(context: Context) -> Iterator[Finding]:
    desired, current = target(context.inventory), context.version
    if not (desired and current and desired[:2] > current[:2] and accepted(desired.line)):
        return
    if context.action == Action.TRIAL:  # E2562 asks the three binaries that it replaces
        return
    when = "after you have removed it from the inventory, or from wherever it was set"
    finish = [Run("upgrade")] if context.state == State.UPGRADING else []  # until then, cluster.yml applies no settings
    fix = advise(Route(SetVariable("kube_version", str(current)), *finish, Run("cluster"), when=when))
    keeps_etcd = bool(stacked_etcd.of(context).fixed_tag())
    for host, component, flags in _running(context):
        for name, value in () if component == ETCD and keeps_etcd else flags:
            for code, setting, problem in _problems(component, name, value, desired):
                yield Finding(code, component, setting, f"is in use, but {problem}", fix, host)


def check_static_pods(context: Context) -> Iterator[Finding]:
    desired, first = target(context.inventory), context.first_control_plane()
    if not (desired and first) or versions.is_before(str(desired), _REFERENCES_REFUSED_SINCE):
        return
    if (
        context.action == Action.TRIAL
        or drift.value_at(first.stored_config.kubelet, ("featureGates", _REFERENCES_GATE)) is False
    ):
        return
    problem = f"refers to an API object, so kubelet {_REFERENCES_REFUSED_SINCE} and later would not run it"
    for host, facts in context.found(context.inventory.nodes):
        if versions.is_before((facts.versions or {}).get("kubelet", ""), _REFERENCES_REFUSED_SINCE):
            for name, field in facts.static_pod_references.items():
                yield Finding("E0534", "static pod", name, problem, f"remove {field} from its manifest", host)


HOST_RULES = (
    HostRule("E0816", check_flags, runs_for={UPGRADE}, looks_ahead=True),
    HostRule("E0534", check_static_pods, runs_for={UPGRADE}, looks_ahead=True),
)
