# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the whole inventory from Ansible's variables, without connecting to any host."""

import os
from collections.abc import Iterable, Mapping
from contextlib import suppress
from datetime import date
from functools import partial

import yaml
from ansible.errors import AnsibleUndefinedVariable
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import EncryptedString
from ansible.template import Templar
from ansible.utils.vars import load_extra_vars

from ...module_utils._pki import authority
from .._inventory import credentials, other_tools, reading, role_variables
from .._inventory.model import Deferred, RawInventory
from .._inventory.values import Misread, as_numbers, show
from .._inventory.variables import VARIABLES, default_of
from . import addons, connection_variables, file_sources, hook_files, limits, manifest_files
from .ansible_types import TaskVars
from .expressions import Expressions, has_template
from .origins import Origins
from .play_variables import VariablesOf

_VALIDATION_RESULT = "__preflight_inventory"
"""The registered result of `validate_inventory`."""

ANSIBLE_VARIABLES = ("ansible_host", "ansible_port", "ansible_connection")
"""The Ansible variables that the checks read."""

_ALIASES = ("ansible_ssh_host", "ansible_ssh_port")
_KERNEL = ("node_kernel_modules", "node_sysctls")  # variables of the node role that are validated
DEFAULTS = {name: variable.default for name, variable in VARIABLES.items() if not has_template(variable.default)}

SECRET_VARIABLES = (
    "ansible_password",
    "ansible_ssh_pass",
    "ansible_become_password",
    "ansible_become_pass",
    *(name for name, variable in VARIABLES.items() if variable.secret),
)
"""Variables that hold secrets, Ansible's own and the collection's."""


def read(
    task_vars: TaskVars,
    templar: Templar,
    loader: DataLoader,
    confirmations: Iterable[str] = (),
    variables_of: VariablesOf | None = None,
) -> RawInventory:
    """The whole inventory, regardless of `--limit`. `confirmations` are variables that must be passed with -e."""
    hostvars = task_vars["hostvars"]
    raw = RawInventory(
        groups={str(name): [str(host) for host in members] for name, members in task_vars["groups"].items()}
    )
    origins = Origins(str(task_vars.get("inventory_dir") or ""), loader)
    extra_vars = load_extra_vars(loader)  # includes the answers to AWX surveys
    confirmations_not_passed = [name for name in confirmations if name not in extra_vars]
    by_host = {host: (variables_of or hostvars.raw_get)(host) for host in raw.groups.get("all", [])}
    # Hosts share the value objects of their groups, so inspect each object only once.
    unique = {(str(key), id(value)): (key, value) for variables in by_host.values() for key, value in variables.items()}
    oversized = {
        key: limit for key, pair in unique.items() if key[0].startswith("kube_") and (limit := limits.of_value(pair[1]))
    }
    secrets = {
        name
        for (name, _id), (key, value) in unique.items()
        if (name, _id) not in oversized and origins.is_encrypted(value, key)
    }
    kube_vars = {name: pair for (name, _id), pair in unique.items() if name in VARIABLES}
    raw.repeated = {name: origins.file_of(*pair) for name, pair in kube_vars.items() if origins.is_repeated(*pair)}
    typos = connection_variables.misspelt({str(name) for name, _id in unique})
    expressions = Expressions()
    for host, variables in by_host.items():
        refused = {name: limit for (name, key), limit in oversized.items() if id(variables.get(name)) == key}
        usable = {**variables, **dict.fromkeys(refused), "hostvars": hostvars}
        _read_host(raw, host, usable, templar, expressions, origins)
        for name, limit in refused.items():
            del raw.values[host][name]
            raw.broken[host][name], raw.origins[host][name] = limit, origins.file_of(name, variables[name])
        raw.hidden.update(
            name
            for name in (raw.origins[host] if secrets else ())
            if name in secrets or expressions.all_words(usable.get(name), usable) & secrets
        )
        host_typos = {
            name: correction for name, correction in typos.items() if name in variables and correction not in variables
        }
        raw.misspelt[host] = {
            name: correction for name, correction in host_typos.items() if _affects_connection(variables[name], host)
        }
        raw.origins[host].update((name, origins.file_of(name, variables[name])) for name in raw.misspelt[host])
        raw.stored_confirmations[host] = _defining_files(confirmations_not_passed, variables, origins)
    # Play variables belong to no host. A playbook that imports this collection's playbooks may set them.
    raw.stored_confirmations[""] = _defining_files(confirmations_not_passed, task_vars, origins)
    # A run can validate several times, and an unreachable host keeps an earlier result.
    results = (variables.get(_VALIDATION_RESULT, {}) for variables in by_host.values())
    deferred = (result["deferred"] for result in results if "deferred" in result)
    raw.deferred = max(deferred, key=lambda one: one.get("time", 0), default=Deferred())
    raw.missing_files = _missing_files(raw)
    raw.sources = file_sources.read((values.get("kube_control_plane_files") for values in raw.values.values()), loader)
    raw.sources.update(manifest_files.read(raw, loader))
    raw.sources.update(hook_files.unusable(raw.values.values(), loader))
    raw.occupied = _kubeconfig_conflicts(raw)
    if any(values.get("kube_addons") or values.get("kube_addon_images") for values in raw.values.values()):
        raw.addons = addons.known()
    return raw


def _affects_connection(value: object, host: str) -> bool:
    """Whether the value would affect the connection if its name were spelt correctly."""
    return not isinstance(value, (list, Mapping)) and value != host


def _defining_files(names: Iterable[str], variables: Mapping[str, object], origins: Origins) -> dict[str, str]:
    """Map each of these variables that is set to the file that sets it."""
    return {name: origins.file_of(name, variables[name]) for name in names if variables.get(name)}


def _error_message(error: Exception, value: object) -> str:
    """Ansible's error message on one line, with the expression if there is one."""
    reason = " ".join(str(error).split()).rstrip(".")
    return f"{reason} in {show(value)}" if has_template(value) else reason


def _missing_files(raw: RawInventory) -> frozenset[str]:
    """Manifests that do not exist. Another check reports relative paths."""
    paths = {path for values in raw.values.values() for path in reading.strings(values, "kube_network_manifests")}
    return frozenset(path for path in paths if path.startswith("/") and not os.path.exists(path))


def _kubeconfig_conflicts(raw: RawInventory) -> dict[str, str]:
    """For each kube_kubeconfig_path, why it must not be overwritten; "" if it is free or belongs to this cluster."""
    conflicts: dict[str, str] = {}
    for values in raw.values.values():
        path = values.get("kube_kubeconfig_path")
        if isinstance(path, str) and path.startswith("/") and path not in conflicts:
            cluster = values.get("kube_cluster_name", default_of("kube_cluster_name"))
            conflicts[path] = _kubeconfig_conflict(path, str(cluster))
    return conflicts


def _kubeconfig_conflict(path: str, cluster: str) -> str:
    if path.endswith("/") or os.path.isdir(path):
        return "is a directory"
    try:
        with open(path, encoding="utf-8") as stream:
            content = yaml.safe_load(stream)
        if content is None:  # empty
            return ""
        other_clusters = [str(entry["name"]) for entry in content["clusters"] if entry["name"] != cluster]
    except OSError:  # it does not exist, or this run cannot read and replace it
        return ""
    except ValueError, TypeError, KeyError, yaml.YAMLError:
        return "is a file that is not a kubeconfig"
    return f"also contains other clusters: {', '.join(other_clusters)}" if other_clusters else ""


def _read_host(
    raw: RawInventory,
    host: str,
    variables: Mapping[str, object],
    templar: Templar,
    expressions: Expressions,
    origins: Origins,
) -> None:
    def render(name: str, value: object) -> object:
        if has_template(value):
            value = _template(value, variables, templar)
        if limit := limits.of_value(value):
            raise ValueError(limit)
        converted, variable = _to_builtin(value, name, origins), VARIABLES.get(name)
        return as_numbers(variable, converted) if variable else converted

    values: dict[str, object] = {}
    other_values: dict[str, object] = {}
    errors: dict[str, str] = {}
    files: dict[str, str] = {}
    nested = variables.get("quorum_settings")  # roles no longer read it
    for prefix, key, value in (
        *(("", *pair) for pair in variables.items()),
        *(("quorum_settings.", *pair) for pair in (nested.items() if isinstance(nested, Mapping) else ())),
    ):
        name = f"{prefix}{key}"
        # Other playbooks may use these names too.
        is_shared = name in _ALIASES or name in _KERNEL or bool(role_variables.setting_of(name))
        is_shared |= not name.startswith("kube_") and other_tools.is_relevant(name)
        is_relevant = is_shared or name in ANSIBLE_VARIABLES
        target = values if name.startswith("kube_") else other_values if is_relevant else None
        if target is None:
            continue
        files[name] = origins.file_of(key, value)
        try:
            target[name] = expressions.evaluate(value, variables, partial(render, name, value), name)
        except Exception as error:  # templates and vaults may raise anything
            if not is_shared:  # that may need another playbook's vars
                errors[name] = _error_message(error, value)
    raw.values[host], raw.plain[host], raw.broken[host], raw.origins[host] = values, other_values, errors, files
    raw.exposed[host] = _exposed_secrets(variables, origins, files)


def _template(value: object, variables: Mapping[str, object], templar: Templar) -> object:
    """Render a value. As in the roles, it may refer to a kube_* variable that has its default."""
    # Running clusters were planned with the value's own fallback, as in `kube_api_port | default(443)`.
    with suppress(AnsibleUndefinedVariable):
        return templar.copy_with_new_env(available_variables=variables).template(value)
    return templar.copy_with_new_env(available_variables={**DEFAULTS, **variables}).template(value)


def _exposed_secrets(variables: Mapping[str, object], origins: Origins, files: dict[str, str]) -> dict[str, str]:
    """Secrets in world-readable files: variable -> mode. Their files are added to `files`."""
    modes: dict[str, str] = {}
    embedded = [
        (name, secret)
        for name in ("kube_containerd_config", "kube_docker_config", "kube_registries")
        for secret in credentials.find(variables.get(name))
    ]
    entries = variables.get(authority.VARIABLE)
    if isinstance(entries, Mapping):
        embedded += [(authority.VARIABLE, one.get("key")) for one in entries.values() if isinstance(one, Mapping)]
    for name, value in [*((name, variables.get(name)) for name in SECRET_VARIABLES), *embedded]:
        mode = "" if has_template(value) else origins.exposed_mode(value)
        if mode:
            modes[name] = mode
            files[name] = origins.file_of(name, value)
    return modes


def _to_builtin(value: object, name: str, origins: Origins) -> object:
    """The value in built-in types, without Ansible's tags and lazy templates. Vault strings are decrypted."""
    if isinstance(value, Mapping):
        return {str(key): _to_builtin(item, "", origins) for key, item in value.items()}
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, (int, float, date)):
        return _as_written(value, origins.spelling(value, name))
    if isinstance(value, Iterable) and not isinstance(value, (str, EncryptedString)):
        return [_to_builtin(item, "", origins) for item in value]
    return "".join(str(value))


def _as_written(value: int | float | date, text: str) -> object:
    """The number, or a Misread if parsing changed its text (1.30 to 1.3). A date is always a Misread."""
    if isinstance(value, date):
        return Misread(text or str(value))
    number = float(value) if isinstance(value, float) else int(value)
    return number if text in ("", str(number)) else Misread(text, number)
