# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the names, types and values of variables, and that cluster-wide ones are the same on all hosts."""

import posixpath
import re
import time
from collections.abc import Iterator
from functools import cache

from ...module_utils._core.versions import DEFAULT
from .._inventory import role_variables
from .._inventory.model import IF_CLUSTER_IS_NEW, UNLESS_CLUSTER_EXISTS, Inventory, RawInventory
from .._inventory.other_tools import IMMUTABLE, UNAMBIGUOUS_IMMUTABLE, equivalents, is_essential, replacement
from .._inventory.reading import own_groups, own_variables, strings
from .._inventory.spelling import closest, is_about_kubernetes
from .._inventory.values import TOO_DEEP, TOO_LARGE, WrongType, invalid_choice, may_be_null, misread, show, typed
from .._inventory.variables import CIDR_VARIABLES, CLUSTER, GROUPS, VARIABLES, VERSIONS, Variable, default_of
from .._plan import deadline, endpoint
from .common import Rule, about
from .etcd import for_stacked
from .findings import Finding
from .proposals import correction_fix, short

_ROLE_PREFIXES = ("kube_packages_",)  # variables of the kube_packages role

# Advice for users who set a cluster-wide variable differently on purpose.
_ADVICE_IF_DIFFERENT = {
    "kube_kubelet_config": "for single hosts or groups, use kube_node_kubelet_config; otherwise ",
    "kube_flannel_interface": (
        "if the interface names differ, remove it: flannel then uses the interface of each host's kube_node_ip;"
        " otherwise "
    ),
    **dict.fromkeys(
        ("kube_cluster_name", "kube_api_endpoint", "kube_api_vip", "kube_dns_domain", *CIDR_VARIABLES),
        "if these are several clusters, use one inventory for each cluster; otherwise ",
    ),
}
_BUDGET = re.compile(r"[a-z0-9-]+/[^/\s]+")
_BATCH = re.compile(r"auto|[1-9]\d{0,3}|([1-9]\d?|100)%")
_UNDEFINED = re.compile(r"'(\w+)' is undefined")
_YAML_TEXT = re.compile(r':\s|":')
_URL = re.compile(r"(?!file:)[a-z][a-z0-9+:]*://")
_PLAY_VARIABLE = re.compile(r"ansible_(play|role|dependent_role|collection)_\w+|play_hosts|role_(names?|path|uuid)")


def check_unknown_names(raw: RawInventory) -> Iterator[Finding]:
    """Report unknown kube_* variables, unless kube_own_variables lists them.

    If no known name is similar, it probably belongs to another tool. Such variables are reported once per file.
    """
    user_defined = own_variables(raw)
    for host, values in raw.values.items():
        unmatched: dict[str, list[str]] = {}
        for name in dict.fromkeys([*values, *(one for one in raw.broken.get(host, {}) if one.startswith("kube_"))]):
            if (
                name in VARIABLES
                or name in user_defined
                or name in GROUPS
                or name.startswith(_ROLE_PREFIXES)
                or equivalents(name)
            ):
                continue
            if replacement(name):  # reported as W0925
                continue
            file, suggestion = raw.origins.get(host, {}).get(name, ""), _suggestion(name)
            # kube_network_plugin_multus next to kube_network_plugin is not a typo.
            if suggestion and not (suggestion in values and name.startswith(f"{suggestion}_")):
                fix = f"did you mean {suggestion}? If the name is intended, list it in kube_own_variables"
                yield Finding("E0901", name, "", "is not a variable of this collection", fix, host, file)
            else:
                unmatched.setdefault(file, []).append(name)
        for file, names in unmatched.items():
            problem = "is not a variable of this collection and has no effect"
            if len(names) > 1:
                problem = "are not variables of this collection and have no effect"
            fix = "remove unused variables, and list the rest in kube_own_variables"
            yield Finding("W0908", ", ".join(names), "", problem, fix, host, file)


@cache  # the search is slow, and a group variable comes up once for each host
def _suggestion(name: str) -> str:
    return closest(name, VARIABLES)


def check_misspelled_connection_variables(raw: RawInventory) -> Iterator[Finding]:
    """Report misspelled connection variables such as ansible_host, which Ansible silently ignores."""
    user_defined = own_variables(raw)
    for host, found in raw.misspelt.items():
        for name, intended in found.items():
            if name not in user_defined:
                fix = f"did you mean {intended}? If the name is intended, list it in kube_own_variables"
                file = raw.origins.get(host, {}).get(name, "")
                yield Finding("E0941", name, "", "is not an Ansible variable", fix, host, file, UNLESS_CLUSTER_EXISTS)


def check_duplicate_definitions(raw: RawInventory) -> Iterator[Finding]:
    """Check that no variable is defined twice in a file."""
    for name, file in raw.repeated.items():
        yield Finding("W0943", name, "", "is defined twice, and the last definition wins", "remove one", file=file)


def check_unused_vars_files(raw: RawInventory) -> Iterator[Finding]:
    """Report variables files that match no group or host. It is an error if a new cluster would lose settings."""
    user_defined, unmatched = own_groups(raw), []
    defined = {name for values in raw.values.values() for name in values}
    plugins = {
        str(values.get("kube_network_plugin", default_of("kube_network_plugin"))) for values in raw.values.values()
    }
    for one in raw.orphans:
        important = {name for name in one.variables if name in IMMUTABLE or name == "kube_version"}
        important |= {
            public for name in one.variables for public in equivalents(name) if public in UNAMBIGUOUS_IMMUTABLE
        }
        if one.owner in user_defined:
            continue
        # A group_vars file for an optional group of this collection may exist although the group is unused.
        is_harmless = important <= defined or one.owner in GROUPS or one.file.startswith("host_vars")
        has_essential = any(is_essential(name, plugin) for name in one.variables for plugin in plugins)
        if one.is_shared or (is_harmless and not has_essential):
            unmatched.append(one.file)
            continue
        problem = (
            f"applies to no host because no group or host is named {one.owner}, but sets {', '.join(one.variables)}"
        )
        fix = "move the file into group_vars/all"
        if one.file.startswith("group_vars") and one.owner not in GROUPS:
            fix += f", or add [{one.owner}:children] with kube_control_plane and kube_node"
        fix += f"; or add {one.owner} to kube_own_groups if the file is not meant for this cluster"
        blocks = UNLESS_CLUSTER_EXISTS if is_about_kubernetes(one.owner) else IF_CLUSTER_IS_NEW
        yield Finding("E0926", one.file, "", problem, fix, blocks=blocks)
    if unmatched:
        fix = "rename or remove these files, or add the names to kube_own_groups"
        yield Finding("W0927", ", ".join(unmatched), "", "ignored because no group or host has that name", fix)


def check_broken_values(raw: RawInventory) -> Iterator[Finding]:
    """Report variables whose template fails, or whose vault cannot be decrypted."""
    for host, found in raw.broken.items():
        for name, reason in found.items():
            if name.startswith("kube_") and name not in VARIABLES:
                continue
            missing = _UNDEFINED.search(reason)
            secret = missing[0] if missing else "(the error is hidden because it may contain a secret)"
            problem = f"cannot be evaluated: {secret if name in raw.hidden else reason}"
            fix = f"define {missing[1] if missing else 'the variables that it uses'}, or correct the expression"
            if limit := next(filter(reason.startswith, (TOO_LARGE, TOO_DEEP)), ""):
                problem, fix = limit, "reduce the value"
            elif "decrypt" in reason:
                problem = "cannot be decrypted"
                fix = "pass the vault password with --ask-vault-pass or --vault-password-file"
            elif "Unable to access the file" in reason:
                if name in raw.hidden:
                    problem = "looks up a file that is missing or unreadable"
                fix = "correct the path; the file must be on the controller"
            elif "Syntax error in template" in reason:
                fix = (
                    "correct the expression; if the braces are literal text, put the YAML tag !unsafe before the value"
                )
            elif missing and _PLAY_VARIABLE.fullmatch(missing[1]):
                problem = f"uses {missing[1]}, which has a different value in each play"
                fix = "use groups['kube_node'] or another group, or a literal value"
            elif re.search("ansible_(?!play)", reason):
                fix = "use a literal value: this check runs before host facts are gathered"
            yield Finding("E0904", name, "", problem, fix, host, raw.origins.get(host, {}).get(name, ""))


def check_second_names(raw: RawInventory) -> Iterator[Finding]:
    """Refuse a role's name for a setting, unless the setting has the same value."""
    user_defined = own_variables(raw)
    for host, files in raw.origins.items():
        values = raw.plain.get(host, {}) | raw.values[host]
        for name, file in files.items():
            setting = "" if name in user_defined else role_variables.setting_of(name)
            if setting and (name not in values or values[name] != values.get(setting, default_of(setting))):
                fix = f"rename it to {setting}; if it has another purpose, list it in kube_own_variables"
                yield Finding("E0907", name, "", f"is another name for {setting}", fix, host, file)


def check_own_variables(raw: RawInventory) -> Iterator[Finding]:
    """Refuse to apply a value that the user meant for another purpose."""
    listed = sorted(own_variables(raw) & VARIABLES.keys())
    for host, values in raw.values.items():
        for name in filter(values.__contains__, listed):
            problem = "is a setting of this collection, but kube_own_variables lists it"
            fix = "rename your own variable; or, if you mean the setting, delete its name from that list"
            yield Finding("E0948", name, "", problem, fix, host, raw.origins.get(host, {}).get(name, ""))


def check_types(raw: RawInventory) -> Iterator[Finding]:
    """Check that values are parsed as they were written, have the right type, and are among the choices."""
    for host, values in raw.values.items():
        for name, value in values.items():
            problem = _yaml_parsing_problem(name, value) or _type_problem(name, value) if name in VARIABLES else None
            if problem:
                code, observed, message, fix = problem
                yield Finding(code, name, observed, message, fix, host, raw.origins.get(host, {}).get(name, ""))


def _yaml_parsing_problem(name: str, value: object) -> tuple[str, str, str, str] | None:
    """A value that YAML parses differently from how it was written. Other checks cover versions and booleans."""
    kind, found = VARIABLES[name].kind, next(misread(value), None)
    if found is None or name in VERSIONS or kind == "bool":
        return None
    if VARIABLES[name].secret:
        return "E0919", "", "is not parsed as the literal text that was written", "put it in quotes"
    key, text = found
    number = int(text) if text.isdigit() else text.read
    if kind == "int" and not isinstance(number, int):
        return None
    fix = f"change it to '{text}' in quotes"
    if kind in ("int", "dict") and number is not None:
        fix = f"change it to {number}" + (f", or '{text}' in quotes for text" if kind == "dict" else "")
    problem = "is read as a date" if text.read is None else f"is read as the number {text.read}"
    return "E0919", f"{key} {text}".strip(), problem, fix


def _type_problem(name: str, value: object) -> tuple[str, str, str, str] | None:
    variable = VARIABLES[name]
    if value is None and not may_be_null(variable):
        return "E0906", "", "is null", "set a value, or remove the line to get the default"
    try:
        converted = typed(variable, value)
    except WrongType as error:
        fix = f"{error.fix}, such as {variable.default}" if "number" in error.fix else error.fix
        if variable.choices:
            fix = f"use one of {', '.join(variable.choices)}"
        if variable.kind == "dict":
            example = re.search(r"such as `(\{.+?\})`", variable.description)
            fix = f"use a value such as {example[1] if example else variable.default}, in a YAML file"
        if variable.kind in ("dict", "records", "args", "taints") and isinstance(value, str):
            if re.fullmatch(r"\S+\.(ya?ml|json)", value):
                fix = "read the file with \"{{ lookup('file', PATH) | from_yaml }}\""
            elif "\n" in value:  # a file's content may be secret
                fix = "add | from_yaml after the lookup, or use nested YAML instead of a block scalar"
                return "E0903", "", "expects structured data, got text", fix
            elif _YAML_TEXT.search(value):
                fix += "; to parse text, as from a lookup, add | from_yaml"
        if variable.kind == "dict" and variable.secret:
            return "E0903", "", "expects a dict", fix
        if name.endswith("_port"):
            return "E0403", show(value), "is not a port: a port must be 1-65535", fix
        return "E0903", "", error.message, fix
    other = invalid_choice(variable, converted)
    if other is not None:
        suggestion = closest(str(other), variable.choices, likeness=0.6)
        problem = f"is not one of {', '.join(variable.choices)}"
        if name == "kube_network_plugin" and not suggestion:
            file = f"['{{{{ inventory_dir }}}}/{other}.yml']"
            fix = f"use manifests, and list the files that install {other} in kube_network_manifests, such as {file}"
            return "E0902", show(other), problem, fix
        return "E0902", show(other), problem, f"change it to '{suggestion}'" if suggestion else "use a supported value"
    return None


def check_required_variables(inventory: Inventory) -> Iterator[Finding]:
    """Check that required variables are set and not empty."""
    for name, variable in VARIABLES.items():
        if not variable.required or not inventory.nodes:
            continue
        if not any(inventory.text(name, host) for host in inventory.nodes):
            file = inventory.origin(name, inventory.nodes[0])
            fix = f"set it in group_vars/all/cluster.yml, such as {name}: {DEFAULT}"
            yield Finding("E0905", name, "", "is required, but is unset or empty", fix, file=file)


def check_cluster_wide_values(inventory: Inventory) -> Iterator[Finding]:
    """Check that cluster-wide variables have the same value on all hosts that need them."""
    hosts = {
        "nodes": inventory.nodes,
        "control_planes": inventory.control_planes,
        "load_balancers": inventory.load_balancers,
    }
    for name, variable in VARIABLES.items():
        if variable.scope != CLUSTER or variable.needed_by is None:
            continue
        first = inventory.deciding_host(name)
        if not first:
            continue
        value = inventory.value(name)
        for host in inventory.hosts:
            if inventory.has(host, name) and inventory.host_value(host, name) != value:
                yield _mismatch_finding(inventory, name, first, host)
                break
            if not inventory.has(host, name) and host in hosts[variable.needed_by] and value != variable.default:
                fix = _ADVICE_IF_DIFFERENT.get(name, "") + "set it in group_vars/all, so that every host has it"
                yield about(inventory, "E0909", name, f"is set on {first} but not on {host}", fix, observed="")
                break


def _mismatch_finding(inventory: Inventory, name: str, first: str, host: str) -> Finding:
    one, other = show(inventory.host_value(first, name)), show(inventory.host_value(host, name))
    problem = f"is {one} on {first} and {other} on {host}"
    fix = _ADVICE_IF_DIFFERENT.get(name, "") + "set it once, in group_vars/all"
    return Finding("E0909", name, "", problem, fix, "", inventory.origin(name, host))


def check_minimums(inventory: Inventory) -> Iterator[Finding]:
    for name, variable in VARIABLES.items():
        if (minimum := variable.minimum) is not None and inventory.number(name) < minimum:
            yield about(inventory, "E0912", name, f"is below the minimum of {minimum}", f"set it to {minimum} or more")
    batch = inventory.text("kube_upgrade_batch")
    if not _BATCH.fullmatch(batch):
        problem = "is not 'auto', or a positive number or percentage of hosts"
        fix = correction_fix(batch, lambda text: bool(_BATCH.fullmatch(text)), "set it to 'auto', '1' or '25%'")
        yield about(inventory, "E0912", "kube_upgrade_batch", problem, fix)


def check_deadline(inventory: Inventory) -> Iterator[Finding]:
    text = inventory.text(deadline.VARIABLE)
    if text and deadline.epoch(text, time.time()) is None:
        problem = "has no unit" if text.isdecimal() else "is neither a duration of up to 720h nor a time"
        fix = "use a duration such as 90m, or a time in quotes such as '22:30', which YAML otherwise reads as 1350"
        yield about(inventory, "E0912", deadline.VARIABLE, problem, fix)


def check_ignored_budgets(inventory: Inventory) -> Iterator[Finding]:
    name = "kube_drain_ignore_budgets"
    for budget in (one for one in inventory.strings(name) if not _BUDGET.fullmatch(one)):
        fix = "name it by namespace and name, such as shop/db; kubectl get pdb --all-namespaces lists them"
        yield about(inventory, "E0902", name, "does not name a PodDisruptionBudget", fix, observed=show(budget))


def check_unused_variables(inventory: Inventory) -> Iterator[Finding]:
    """Check that no variable configures a component that this cluster does not have."""
    components = {
        "external_etcd": (bool(inventory.etcd_hosts), "hosts in the group etcd"),
        "load_balancers": (bool(inventory.load_balancers), "hosts in the group load_balancer"),
        "local_haproxy": (endpoint.kind_of(inventory) == endpoint.LOCAL, "haproxy on every node"),
    }
    for name, variable in VARIABLES.items():
        exists, component = components[variable.only_with] if variable.only_with else (True, "")
        if not exists and inventory.value(name) != variable.default:
            disk = "; mount a disk for stacked etcd at /var/lib/etcd" if name == "kube_etcd_data_directory" else ""
            fix = for_stacked(inventory, name) or f"remove it{disk}"
            yield about(inventory, "W0940", name, f"has no effect without {component}", fix, observed="")


def check_paths(inventory: Inventory) -> Iterator[Finding]:
    """Check that paths are absolute, so that they do not depend on the current directory."""
    for name, variable in VARIABLES.items():
        if not (variable.path_on and inventory.deciding_host(name)):
            continue
        for text in inventory.strings(name) if variable.kind == "list" else [inventory.text(name)]:
            path = text if variable.path_on == "hosts" else posixpath.normpath(text)  # {{ inventory_dir }}/../manifests
            if _URL.match(text) and name.endswith("_manifests"):
                fix = "download the file to the controller, and list its absolute path"
                yield about(inventory, "E0910", name, "is a URL", fix, observed=show(text))
            elif _URL.match(text) and name.startswith("kube_backup_"):
                fix = "use a local directory, and kube_backup_repository for remote storage"
                yield about(inventory, "E0910", name, "is a URL", fix, observed=show(text))
            elif (text or name != "kube_backup_fetch_directory") and not _is_clean_absolute_path(path):
                problem = "is not an absolute path, or contains '..' or quotes"
                yield about(
                    inventory,
                    "E0910",
                    name,
                    problem,
                    f"change it to '{_suggested_path(variable, text)}'",
                    observed=show(text),
                )
            else:
                yield from _unit_file_findings(inventory, name, text)


def _unit_file_findings(inventory: Inventory, name: str, path: str) -> Iterator[Finding]:
    """Refuse the characters that cannot be quoted, if the path is written to a systemd unit."""
    schedule = "kube_etcd_snapshot_schedule"
    if name == "kube_etcd_data_directory" and inventory.etcd_hosts and re.search(r'[\r\n"\\]', path):
        problem = "contains a line break, a double quote or a backslash, so etcd's systemd unit would not start"
        yield about(inventory, "E0910", name, problem, "remove that character")
    elif name == "kube_backup_directory" and inventory.text(schedule) and re.search(r"[\r\n]", path):
        # The schedule is the subject, so that backup.yml and restore.yml, which need no unit, still run.
        problem = f"needs a systemd unit, which cannot hold the line break in {name}"
        yield about(inventory, "E0910", schedule, problem, f"remove the line break from {name}")


def _suggested_path(variable: Variable, text: str) -> str:
    """An absolute path to suggest. A relative path becomes one below inventory_dir, or on hosts the default."""
    on_hosts = variable.path_on == "hosts"
    cleaned = posixpath.normpath(re.sub(r"^file://|[\s'\"]+$|^[\s'\"]+", "", short(text)))
    if cleaned.startswith("~") and not on_hosts:
        cleaned = posixpath.expanduser(cleaned)
    if _is_clean_absolute_path(cleaned):
        return cleaned
    return str(variable.default) if on_hosts else f"{{{{ inventory_dir }}}}/{cleaned.lstrip('./')}"


def _is_clean_absolute_path(text: str) -> bool:
    return text.startswith("/") and ".." not in text.split("/") and text == text.strip(" '\"")


def check_manifest_files(raw: RawInventory) -> Iterator[Finding]:
    """Check that the files in kube_network_manifests exist."""
    for host, values in raw.values.items():
        for path in strings(values, "kube_network_manifests"):
            if path in raw.missing_files:
                file = raw.origins.get(host, {}).get("kube_network_manifests", "")
                fix = "use the path of a file on the controller"
                yield Finding("E0911", "kube_network_manifests", show(path), "does not exist", fix, host, file)


RAW_RULES = (
    Rule("E0901", check_unknown_names),
    Rule("E0941", check_misspelled_connection_variables),
    Rule("W0943", check_duplicate_definitions),
    Rule("W0927", check_unused_vars_files),
    Rule("E0904", check_broken_values),
    Rule("E0907", check_second_names),
    Rule("E0948", check_own_variables),
    Rule("E0903", check_types),
    Rule("E0911", check_manifest_files),
)
INVENTORY_RULES = (
    Rule("E0905", check_required_variables),
    Rule("E0909", check_cluster_wide_values),
    Rule("E0912", check_minimums),
    Rule("E0912", check_deadline),
    Rule("E0902", check_ignored_budgets),
    Rule("W0940", check_unused_variables),
    Rule("E0910", check_paths),
)
