# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The settings of kubeadm's CoreDNS: what runs, what this collection last applied, and what has to change.

Each setting is a string. Settings are compared by fingerprint, because an edited Corefile may contain credentials and
must not appear in facts. The record is a separate ConfigMap, because kubeadm drops annotations from its own objects.
"""

from __future__ import annotations

import copy
import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple, TypedDict, cast

from .._api import apply
from .._api.health import COREDNS
from .._api.kubectl import Kubectl
from .._api.ownership import kubeadm_addon_owner, owner
from .._api.schema import Pod, PodDisruptionBudget, Resources, Workload
from .._core import quantities
from .._drain import dns_budget, eviction
from .._drain.dns_budget import NAMESPACE
from . import corefile

RECORD = "quorum-dns"
COREFILE, REPLICAS, RESOURCES = "Corefile", "replicas", "resources"
DEFAULT_REPLICAS = "2"
DEFAULT_RESOURCES: Resources = {"limits": {"memory": "170Mi"}, "requests": {"cpu": "100m", "memory": "70Mi"}}
#: The fingerprint of a setting that has kubeadm's value.
DEFAULT = "default"
_RESTART_ANNOTATION = "quorum.kubernetes/corefile"

Settings = Mapping[str, str]


class Options(TypedDict):
    """The settings as the plan and the module have them. Empty ones are unmanaged."""

    corefile: str
    replicas: int
    resources: Resources


@dataclass(frozen=True)
class State:
    """CoreDNS in the facts. `running` is empty if kubeadm's CoreDNS is missing, or if another tool manages it."""

    running: Mapping[str, str] = field(default_factory=dict)  # fingerprints by setting
    applied: Mapping[str, str] = field(default_factory=dict)
    interrupted: bool = False
    has_budget: bool = False
    has_other_budget: bool = False
    forwards: bool = True  # the Corefile has an upstream server for the root zone
    corefile_owner: str = ""  # the tool that manages only the ConfigMap


class Snapshot(NamedTuple):
    """The state with the values of the settings. `previous` has the values before an unfinished change."""

    state: State
    settings: Settings
    previous: Settings
    template: Pod


class Changes(NamedTuple):
    """The settings to `write`, those kept because of a `manual` change, the new record, and whether a budget is due."""

    write: list[str]
    manual: list[str]
    applied: dict[str, str]
    budget: bool


def settings_of(options: Options) -> Settings:
    resources = json.dumps(options["resources"], sort_keys=True) if options["resources"] else ""
    settings = {COREFILE: options["corefile"], REPLICAS: str(options["replicas"] or ""), RESOURCES: resources}
    return {name: value for name, value in settings.items() if value}


def defaults(domain: str) -> Settings:
    return {COREFILE: corefile.render(domain), REPLICAS: DEFAULT_REPLICAS, RESOURCES: json.dumps(DEFAULT_RESOURCES)}


def _amounts(resources: Resources) -> str:
    """The resources independent of their units: the API server stores 0.5 as 500m."""
    entries = ((kind, *entry) for kind in DEFAULT_RESOURCES for entry in sorted(resources.get(kind, {}).items()))
    return " ".join(f"{kind}.{name}={quantities.value(amount) or 0:.3f}" for kind, name, amount in entries)


def fingerprint(name: str, value: str) -> str:
    if name == COREFILE:
        text, is_default = corefile.normalized(value), corefile.is_default(value)
    elif name == RESOURCES:
        text = _amounts(json.loads(value))
        is_default = text == _amounts(DEFAULT_RESOURCES)
    else:
        text, is_default = value, value == DEFAULT_REPLICAS
    return DEFAULT if is_default else hashlib.sha256(text.encode()).hexdigest()[:16]


def changes(state: State, desired: Settings, budget: bool, overwrite: bool) -> Changes:
    """Compare the three states. A setting that is no longer desired returns to its default, unless it was edited."""
    result = Changes([], [], {}, budget and bool(state.running) and not state.has_other_budget)
    for name, running in state.running.items():
        if name == COREFILE and state.corefile_owner:
            continue
        is_edited = running not in (DEFAULT, state.applied.get(name))
        target = fingerprint(name, desired[name]) if name in desired else DEFAULT
        if is_edited and name not in desired:
            continue
        if is_edited and running != target and not overwrite:
            result.manual.append(name)
            result.applied.update({name: state.applied[name]} if name in state.applied else {})
            continue
        if running != target:
            result.write.append(name)
        if target != DEFAULT:
            result.applied[name] = target
    return result


def differs(state: State, planned: Changes) -> bool:
    is_recorded = planned.applied == state.applied and not state.interrupted
    return bool(planned.write) or not is_recorded or planned.budget != state.has_budget


def resources_of(deployment: Workload) -> str:
    """The resources setting of the Deployment, "" if it has no CoreDNS container."""
    containers = deployment["spec"]["template"]["spec"]["containers"]
    return next((json.dumps(one.get("resources", {})) for one in containers if one["name"] == COREDNS), "")


def read(kubectl: Kubectl) -> Snapshot:
    deployment = kubectl.workload("deployments.apps", COREDNS, NAMESPACE)
    maps = [kubectl.config_map(name, NAMESPACE) or {} for name in (COREDNS, RECORD)]
    config, record = (one.get("data") or {} for one in maps)
    budgets: list[PodDisruptionBudget] = cast("list[PodDisruptionBudget]", kubectl.list(dns_budget.RESOURCE, NAMESPACE))
    has_budget = dns_budget.others(budgets) != budgets
    if deployment is None or kubeadm_addon_owner(deployment) or not (COREFILE in config and resources_of(deployment)):
        return Snapshot(State(has_budget=has_budget), {}, {}, {})
    template, previous = deployment["spec"]["template"], json.loads(record.get("previous", "{}"))
    replicas = str(deployment["spec"]["replicas"])
    settings = {COREFILE: config[COREFILE], REPLICAS: replicas, RESOURCES: resources_of(deployment)}
    pod: Pod = {"metadata": {**template["metadata"], "namespace": NAMESPACE}}
    state = State(
        # An unfinished change is rolled back first, so it does not count as a manual one.
        running={name: fingerprint(name, value) for name, value in {**settings, **previous}.items()},
        applied=json.loads(record.get("applied", "{}")),
        interrupted=bool(previous),
        has_budget=has_budget,
        has_other_budget=bool(eviction.budgets_of(pod, dns_budget.others(budgets))),
        forwards=corefile.ROOT_ZONE in dict(corefile.forwarders({**settings, **previous}[COREFILE])),
        corefile_owner=owner(maps[0]),
    )
    return Snapshot(state, settings, previous, template)


def config_map(name: str, data: Mapping[str, str]) -> dict[str, object]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": NAMESPACE}, "data": data}


def save_record(kubectl: Kubectl, applied: Mapping[str, str], previous: Settings) -> None:
    data = {"applied": json.dumps(applied), "previous": json.dumps(previous)}
    apply.apply(kubectl, apply.stream([config_map(RECORD, data)], []))


def deployment_patch(settings: Settings) -> dict[str, object]:
    """The strategic merge patch for these settings. A new Corefile replaces the pods, since a reload takes minutes."""
    template: dict[str, object] = {}
    if COREFILE in settings:
        template["metadata"] = {"annotations": {_RESTART_ANNOTATION: fingerprint(COREFILE, settings[COREFILE])}}
    if RESOURCES in settings:
        resources = {**json.loads(settings[RESOURCES]), "$patch": "replace"}
        template["spec"] = {"containers": [{"name": COREDNS, "resources": resources}]}
    return {"spec": {"template": template, **({REPLICAS: int(settings[REPLICAS])} if REPLICAS in settings else {})}}


def deployment_with(template: Pod, resources: str) -> Workload:
    """The Deployment with this value of the resources setting, reduced to what decides the admission of its pods."""
    template = copy.deepcopy(template)
    for container in template["spec"]["containers"]:
        if container["name"] == COREDNS:
            container["resources"] = json.loads(resources)
    return {"kind": "Deployment", "metadata": {"name": COREDNS, "namespace": NAMESPACE}, "spec": {"template": template}}


def write(kubectl: Kubectl, settings: Settings) -> None:
    if COREFILE in settings:
        kubectl.patch("configmap", COREDNS, {"data": {COREFILE: settings[COREFILE]}}, NAMESPACE)
    kubectl.patch("deployment", COREDNS, deployment_patch(settings), NAMESPACE)
