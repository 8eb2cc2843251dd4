# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the user's kubeadm, kubelet and kube-proxy configuration for invalid fields and conflicts with variables."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.documents import DUAL_STACK_MASKS, LEADER_ELECTION_FLAGS, extra_args
from .._inventory.accepted import VALUE_TYPES, Table, example, is_of_type
from .._inventory.model import Inventory
from .._inventory.spelling import closest
from .._inventory.values import Misread, show, type_name
from .._inventory.variables import VARIABLES, default_of
from .._plan import documents
from .address_space import NODE_MASKS
from .common import Rule, about, flags
from .findings import Finding
from .releases import accepted_by
from .settings import CONFIGURATION, SECTIONS
from .settings import VARIABLES as EXTRA_ARGS

_DOCUMENTS = {name: variable.merged_into for name, variable in VARIABLES.items() if variable.merged_into}
# ClusterConfiguration fields that other components depend on, and what to set instead.
_MANAGED_FIELDS = {
    **{variable.field: f"set {name}" for name, variable in VARIABLES.items() if variable.field},
    "etcd.external": "put the etcd hosts into the group etcd",
}
FLAG_VARIABLES = {flag: name for name, variable in VARIABLES.items() for flag in variable.flags}
"""The variable that sets each "COMPONENT --FLAG"."""
# The variable with the user's flags for each section of ClusterConfiguration.
_FLAGS = {section: EXTRA_ARGS[component] for component, section in SECTIONS.items()}
# Directories that backups, joins and resets rely on.
_FIXED_DIRECTORIES = {"certificatesDir": "/etc/kubernetes/pki", "etcd.local.dataDir": "/var/lib/etcd"}
# Fields of older API versions, and their replacements.
_MOVED_FIELDS = {
    "timeoutForControlPlane": "set controlPlaneComponentHealthCheck in kube_timeouts",
    "timeouts": "set kube_timeouts",
}
# Variables and fields that have a dedicated error code.
_CODES = {
    "kube_timeouts": "E0828",
    "encryptionAlgorithm": "E0709",
    "certificateValidityPeriod": "E0710",
    "caCertificateValidityPeriod": "E0710",
}


class Problem(NamedTuple):
    """An invalid field, with its path."""

    code: str
    path: str
    message: str
    fix: str


def check_managed_fields(inventory: Inventory) -> Iterator[Finding]:
    """Check that ClusterConfiguration does not contradict the variables."""
    for path, problem, fix in _contradictions(inventory):
        yield about(inventory, "E0831", CONFIGURATION, problem, fix, observed=path)


def _contradictions(inventory: Inventory) -> Iterator[tuple[str, str, str]]:
    for path, alternative in _MANAGED_FIELDS.items():
        if inventory.nested(CONFIGURATION, path) is not None:
            yield (
                path,
                "is managed by this collection, because other components depend on it",
                f"remove it and {alternative}",
            )
    for path, directory in _FIXED_DIRECTORIES.items():
        if inventory.nested(CONFIGURATION, path) not in (None, directory):
            problem = f"must be {directory}, because the playbooks rely on that path"
            yield path, problem, "remove it; to use another disk, mount the disk at that path"
    if inventory.etcd_hosts and inventory.nested(CONFIGURATION, "etcd.local") is not None:
        problem = "configures stacked etcd, but this cluster has external etcd"
        yield "etcd.local", problem, "remove it and set kube_etcd_config"


def variable_flags(inventory: Inventory) -> dict[str, dict[tuple[str, str], str]]:
    """For each section of ClusterConfiguration, the variable that each (flag, value) pair comes from."""
    networks = inventory.pod_networks()
    configured = {**documents.settings(inventory), "pod_subnet": ",".join(map(str, networks))}
    sources = dict.fromkeys(LEADER_ELECTION_FLAGS.values(), "kube_leader_election")
    for network in networks:
        sources[DUAL_STACK_MASKS[network.version]] = sources["node-cidr-mask-size"] = NODE_MASKS[network.version]
    args, result = extra_args(configured), {}
    for component, section in SECTIONS.items():
        user_flags = set(flags(inventory.records(_FLAGS[section])))
        result[section] = {
            (name, value): sources.get(name)
            or (_FLAGS[section] if (name, value) in user_flags else FLAG_VARIABLES[f"{component} --{name}"])
            for name, value in flags(args[section])
        }
    return result


def check_replaced_flags(inventory: Inventory) -> Iterator[Finding]:
    """Check that extraArgs in ClusterConfiguration do not drop flags that are set through variables."""
    for section, flag_sources in variable_flags(inventory).items():
        listed = inventory.nested(CONFIGURATION, f"{section}.extraArgs")
        repeated = {drift.normalized("=".join(flag)) for flag in flags(listed)}
        dropped = {
            variable: None
            for flag, variable in flag_sources.items()
            if drift.normalized("=".join(flag)) not in repeated and inventory.value(variable) != default_of(variable)
        }
        if dropped and isinstance(listed, list):
            problem = f"would replace the flags set by {' and '.join(dropped)}"
            code, fix = (
                ("E0831", f"move these flags to {_FLAGS[section]}") if listed else ("W0852", "delete the empty list")
            )
            yield about(inventory, code, CONFIGURATION, problem, fix, observed=f"{section}.extraArgs")


def check_fields(inventory: Inventory) -> Iterator[Finding]:
    """Check that every field exists in this Kubernetes version, and its value has the right type."""
    for variable, field_type in _DOCUMENTS.items():
        configured = inventory.mapping(variable)
        for problem in problems(accepted_by(inventory), field_type, "", configured) if configured else ():
            code = _CODES.get(variable) or _CODES.get(problem.path, problem.code)
            yield about(inventory, code, variable, problem.message, problem.fix, observed=problem.path)


def problems(table: Table, field_type: str, path: str, value: object) -> Iterator[Problem]:
    """The problems in a value and its children, except those that another check reports."""
    if (
        not table
        or path in _MANAGED_FIELDS
        or isinstance(value, Misread)
        or (value is None and field_type != "duration")
    ):
        return  # Go reads null as the default, but not as a duration
    if field_type in table and isinstance(value, Mapping):
        for key, item in value.items():
            yield from _field_problems(table, field_type, path, str(key), item)
    elif field_type.startswith("{}") and isinstance(value, Mapping):
        for key, item in value.items():
            yield from problems(table, field_type[2:], f"{path}.{key}", item)
    elif field_type.startswith("[]") and isinstance(value, list):
        for number, item in enumerate(value):
            yield from problems(table, field_type[2:], f"{path}[{number}]", item)
    elif field_type.startswith("="):
        choices = field_type[1:].split("|")
        if value not in ("", *choices):
            fix = f"change it to {closest(str(value), choices, likeness=0.6) or 'a supported value'}"
            one_of = "one of " if len(choices) > 1 else "the supported value, "
            yield Problem("E0841", path, f"{show(value)} is not {one_of}{', '.join(choices)}", fix)
    elif field_type.split("|")[0] not in VALUE_TYPES or not is_of_type(field_type, value):
        name, fix = _expected_type(table, field_type, path, value)
        observed = "null" if value is None else f"the {type_name(value)} {show(value)}"
        yield Problem("E0840", path, f"must be {name}, not {observed}", fix)


def _field_problems(table: Table, field_type: str, path: str, key: str, value: object) -> Iterator[Problem]:
    known = table[field_type]
    field_name = key if key in known else _similar_field(key, known)
    place = f"{path}.{field_name or key}".lstrip(".")
    if field_name != key:
        fix = _MANAGED_FIELDS.get(place, f"rename it to {field_name}") if field_name else _move_fix(table, key)
        yield Problem("E0839", f"{path}.{key}".lstrip("."), f"is not a field of {path or field_type}", fix)
    if field_name:
        yield from problems(table, known[field_name], place, value)


def _similar_field(key: str, known: Iterable[str]) -> str:
    """The field with this name in another spelling, such as max_pods, or the most similar one."""
    normalized = re.sub("[_-]", "", key).lower()
    return next((name for name in known if name.lower() == normalized), "") or closest(key, known)


def _move_fix(table: Table, key: str) -> str:
    """The fix for a field that may belong in another section or variable."""
    paths = {variable: _path_to(table, field_type, key) for variable, field_type in _DOCUMENTS.items()}
    matches = [(path.count("."), variable, path) for variable, path in paths.items() if path]
    if key in _MOVED_FIELDS or not matches:
        return _MOVED_FIELDS.get(key, "remove it")
    _depth, variable, path = min(matches)
    return _MANAGED_FIELDS.get(path, f"set {path} in {variable}")


def _path_to(table: Table, field_type: str, name: str) -> str:
    """The path from a type down to a field of this name, "" if there is none."""
    known = table.get(field_type, {})
    if name in known:
        return name
    below = ((field, _path_to(table, inner, name)) for field, inner in known.items())
    return next((f"{field}.{path}" for field, path in below if path), "")


def _expected_type(table: Table, field_type: str, path: str, value: object) -> tuple[str, str]:
    """The name of the expected type, and a fix that shows its syntax."""
    expected = VALUE_TYPES.get(field_type.split("|")[0])
    if expected:
        fits = isinstance(value, (str, int, float)) and re.fullmatch(expected.form, str(value))
        if fits and isinstance(value, str) != (str in expected.types):
            return expected.name, f"{'add' if str in expected.types else 'remove the'} quotes"
        return expected.name, f"use a value such as {example(expected, path)}"
    inner = f"{{{', '.join(table.get(field_type.lstrip('[]{}'), ['key: value']))}}}"
    if not field_type.startswith("[]"):
        return "a dict", f"use the form {inner}"
    return "a list", f"change it to [{value}]" if isinstance(value, str) else f"use a list of {inner}"


INVENTORY_RULES = (
    Rule("E0831", check_managed_fields),
    Rule("E0831", check_replaced_flags),
    Rule("E0839", check_fields),
)
