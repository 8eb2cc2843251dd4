# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Names, types and choices of variables; which are required, and which must be the same on all hosts."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence

from ..core.versions import DEFAULT
from ..inventory import own_variables, role_variables
from ..inventory.codes import OVERRIDES
from ..inventory.model import ALWAYS, IF_CLUSTER_IS_NEW, UNLESS_CLUSTER_EXISTS, Inventory, RawInventory
from ..inventory.other_tools import DECISIVE, LASTING, meanings, replacement
from ..inventory.reading import own_groups, strings
from ..inventory.spelling import closest, is_about_kubernetes
from ..inventory.values import WrongType, misread, not_a_choice, show, typed
from ..inventory.variables import CLUSTER, GROUPS, RANGES, VARIABLES, VERSIONS, default_of
from ..plan import endpoint
from .common import Rule, about
from .etcd import for_stacked
from .findings import Finding
from .proposals import write

_ROLE_PREFIXES = ("kube_packages_",)  # variables of the role of that name

_ANYWHERE = frozenset(
    [
        "kube_own_variables",
        "kube_own_groups",
        "kube_kubeconfig_path",
        "kube_backup_fetch_directory",
        "kube_restore_backup",
        "kube_restore_keep_etcd",
        "kube_restore_snapshot",
        "kube_confirm_endpoint",
        "kube_confirm_rejoin",
        "kube_confirm_reset",
        "kube_confirm_restore",
        "kube_maintenance_hosts",
        "kube_remove_hosts",
        *OVERRIDES,
    ]
)
_CONTROL_PLANE_ONLY = frozenset(
    (
        "kube_apiserver_extra_args",
        "kube_controller_manager_extra_args",
        "kube_scheduler_extra_args",
        "kube_leader_election",
        "kube_cluster_configuration",
        "kube_cert_extra_sans",
        "kube_network_manifests",
        "kube_backup_directory",
        "kube_backup_keep",
        "kube_backup_passphrase",
    )
)
# Advice that comes first if a variable of the whole cluster differs between hosts on purpose.
_FOR_SOME_HOSTS = {
    "kube_kubelet_config": "for single hosts or groups, use the kubelet's flags in kube_kubelet_extra_args; otherwise ",
    **dict.fromkeys(
        ("kube_cluster_name", "kube_api_endpoint", "kube_api_vip", "kube_dns_domain", *RANGES),
        "if these are several clusters, use one inventory for each cluster; otherwise ",
    ),
}
_BATCH = re.compile(r"[1-9]\d{0,3}|([1-9]\d?|100)%")
_UNDEFINED = re.compile(r"'(\w+)' is undefined")
_OF_PLAYS = re.compile(r"ansible_(play|role|dependent_role|collection)_\w+|play_hosts|role_(names?|path|uuid)")
_LEAST = {"kube_drain_timeout": 1, "kube_renew_days": 0, "kube_backup_keep": 0, "kube_etcd_snapshot_keep": 1}
_ON_HOSTS = ("kube_etcd_data_directory", "kube_backup_directory")
_PATHS = ("kube_kubeconfig_path", "kube_backup_fetch_directory", *_ON_HOSTS)
_LOAD_BALANCER_ONLY = frozenset(("kube_api_vip", "kube_api_vip_router_id", "kube_load_balancer_port"))
_OF_BALANCERS = ("kube_api_vip_interface", "kube_api_vip_router_id", "kube_load_balancer_port")
_OF_ETCD = ("kube_etcd_data_directory", "kube_etcd_quota_mib", "kube_etcd_compaction_retention", "kube_etcd_config")
_LOCAL = ("kube_local_load_balancer_port",)


def unknown_names(raw: RawInventory) -> Iterator[Finding]:
    """An unknown kube_* variable is a mistake, unless kube_own_variables names it.

    Without a similar name it is one of another tool. Those of a file are named together.
    """
    own = own_variables.listed(raw)
    for host, mine in raw.values.items():
        others: dict[str, list[str]] = {}
        for name in dict.fromkeys([*mine, *(one for one in raw.broken.get(host, {}) if one.startswith("kube_"))]):
            if name in VARIABLES or name in own or name in GROUPS or name.startswith(_ROLE_PREFIXES) or meanings(name):
                continue
            if replacement(name):  # other_tools.features names it
                continue
            file, suggestion = raw.origins.get(host, {}).get(name, ""), _suggestion(name)
            # kube_network_plugin_multus beside kube_network_plugin is no slip.
            if suggestion and not (suggestion in mine and name.startswith(f"{suggestion}_")):
                fix = f"did you mean {suggestion}? If it is your own, name it in kube_own_variables"
                # The name may be older than the variable that it resembles.
                blocks = ALWAYS if suggestion in own_variables.ALWAYS_READ else IF_CLUSTER_IS_NEW
                yield Finding("0901", name, "", "is not a variable of this collection", fix, host, file, blocks)
            else:
                others.setdefault(file, []).append(name)
        for file, names in others.items():
            wrong = "is not a variable of this collection and has no effect"
            if len(names) > 1:
                wrong = "are not variables of this collection and have no effect"
            fix = "remove what you do not need, and name the rest in kube_own_variables"
            yield Finding("0908", ", ".join(names), "", wrong, fix, host, file)


_suggestions: dict[str, str] = {}


def _suggestion(name: str) -> str:
    """The most similar name. It is cached, because the search is slow and a group's variable comes with each host."""
    if name not in _suggestions:
        _suggestions[name] = closest(name, VARIABLES)
    return _suggestions[name]


def misspelt_connections(raw: RawInventory) -> Iterator[Finding]:
    """Ansible passes over a misspelt ansible_host, and connects to the name."""
    own = own_variables.listed(raw)
    for host, found in raw.misspelt.items():
        for name, right in found.items():
            if name not in own:
                fix = f"did you mean {right}? If it is your own, name it in kube_own_variables"
                file = raw.origins.get(host, {}).get(name, "")
                yield Finding("0941", name, "", "is not a variable of Ansible", fix, host, file, UNLESS_CLUSTER_EXISTS)


def repeated(raw: RawInventory) -> Iterator[Finding]:
    """No variable stands twice in a file."""
    for name, file in raw.repeated.items():
        yield Finding("0943", name, "", "stands there twice, and only the last one counts", "remove one", file=file)


def orphans(raw: RawInventory) -> Iterator[Finding]:
    """Every file of variables belongs to a group or host. It is an error if the cluster would be built without them."""
    own, others = own_groups(raw), []
    said = {name for mine in raw.values.values() for name in mine}
    for one in raw.orphans:
        decided = {name for name in one.variables if name in LASTING or name == "kube_version"}
        decided |= {ours for name in one.variables for ours in meanings(name) if ours in DECISIVE}
        if one.owner in own:
            continue
        # A group of this collection may be left out on purpose, and its file kept.
        if decided <= said or one.is_shared or one.owner in GROUPS or one.file.startswith("host_vars"):
            others.append(one.file)
            continue
        wrong = f"is read for no host, as no group is called {one.owner}, and has {', '.join(one.variables)}"
        fix = f"add [{one.owner}:children] with kube_control_plane and kube_node, or move it into group_vars/all"
        blocks = UNLESS_CLUSTER_EXISTS if is_about_kubernetes(one.owner) else IF_CLUSTER_IS_NEW
        yield Finding("0926", one.file, "", wrong, f"{fix}; or add {one.owner} to kube_own_groups", blocks=blocks)
    if others:
        fix = "rename or remove them, or add the names to kube_own_groups"
        yield Finding("0927", ", ".join(others), "", "read for no host, as no group or host has such a name", fix)


def broken_values(raw: RawInventory) -> Iterator[Finding]:
    """Values of the collection's variables whose template fails, or whose vault cannot be opened."""
    for host, found in raw.broken.items():
        for name, reason in found.items():
            if _needs_facts(name, reason) or (name.startswith("kube_") and name not in VARIABLES):
                continue
            missing = _UNDEFINED.search(reason)
            secret = missing[0] if missing else "(the reason may show a secret)"
            wrong = f"cannot be worked out: {secret if name in raw.hidden else reason}"
            fix = f"define {missing[1] if missing else 'what it uses'}, or correct the expression"
            if "decrypt" in reason:
                wrong = "cannot be decrypted"
                fix = "give the password of its vault with --ask-vault-pass or --vault-password-file"
            elif missing and _OF_PLAYS.fullmatch(missing[1]):
                wrong = f"uses {missing[1]}, which has another value in each play"
                fix = "use groups['kube_node'] or another group, or write the value itself"
            elif re.search("ansible_(?!play)", reason):
                fix = "write the value itself: facts of hosts are not there, because no host is asked before this check"
            yield Finding("0904", name, "", wrong, fix, host, raw.origins.get(host, {}).get(name, ""))


def _needs_facts(name: str, reason: str) -> bool:
    """Whether a role's variable fails here only because it uses what hosts or the plan provide later."""
    return name in role_variables.NAMES and bool(re.search(r"\b(ansible_|quorum_|__preflight)", reason))


def of_roles(raw: RawInventory) -> Iterator[Finding]:
    """A variable of the role control_plane or worker has the effect of the kube_* variable that it replaces."""
    for name, file in raw.partly_applied.items():
        ours = role_variables.NAMES[name]
        wrong = f"is used for kubeadm's configuration, but other roles use {ours}, which differs"
        yield Finding("0947", name, "", wrong, f"rename it to {ours}", file=file)
    for host, mine in raw.plain.items():
        for name, ours in role_variables.NAMES.items():
            file = raw.origins.get(host, {}).get(name, "")
            if _needs_facts(name, raw.broken.get(host, {}).get(name, "")):
                wrong = "cannot be evaluated before hosts are queried, so the playbooks ignore it"
                yield Finding("0947", name, "", wrong, "write a value that needs no facts", host, file)
            elif ours in VERSIONS and name in mine and mine[name] != raw.values[host].get(ours):
                wrong = f"is ignored by the playbooks, which install {ours}"
                yield Finding("0947", name, "", wrong, "remove it", host, file)


def types(raw: RawInventory) -> Iterator[Finding]:
    """Values are what stands in the file, have the right type, and are among the choices."""
    for host, mine in raw.values.items():
        for name, value in mine.items():
            problem = _misread(name, value) or _type_problem(name, value) if name in VARIABLES else None
            if problem:
                code, seen, wrong, fix = problem
                yield Finding(code, name, seen, wrong, fix, host, raw.origins.get(host, {}).get(name, ""))


def _misread(name: str, value: object) -> tuple[str, str, str, str] | None:
    """What is read as something else than what stands in the file. Versions and booleans are wrong in any case."""
    kind, found = VARIABLES[name].kind, next(misread(value), None)
    if found is None or name in VERSIONS or kind == "bool":
        return None
    if VARIABLES[name].secret:
        return "0919", "", "is read as another text than the one that stands there", "write it in quotes"
    key, text = found
    number = int(text) if text.isdigit() else text.read
    if kind == "int" and not isinstance(number, int):
        return None
    fix = f"write '{text}' in quotes"
    if kind in ("int", "dict") and number is not None:
        fix = f"write {number}" + (f", or '{text}' in quotes for text" if kind == "dict" else "")
    wrong = "is read as a date" if text.read is None else f"is read as the number {text.read}"
    return "0919", f"{key} {text}".strip(), wrong, fix


def _type_problem(name: str, value: object) -> tuple[str, str, str, str] | None:
    variable = VARIABLES[name]
    if value is None and not variable.required:
        return "0906", "", "is set to nothing (null)", "write a value, or remove the line to get the default"
    if value is None:
        return None
    try:
        usable = typed(variable, value)
    except WrongType as error:
        fix = f"{error.fix}, such as {variable.default}" if "number" in error.fix else error.fix
        if variable.choices:
            fix = f"write one of {', '.join(variable.choices)}"
        if variable.kind == "dict":
            example = re.search(r"such as `(\{.+?\})`", variable.description)
            fix = f"write it like {example[1] if example else variable.default}, in a YAML file"
        if name.endswith("_port"):
            return "0403", show(value), "is not a port: a port must be 1-65535", fix
        return "0903", "", error.wrong, fix
    other = not_a_choice(variable, usable)
    if other is not None:
        suggestion = closest(str(other), variable.choices, likeness=0.6)
        wrong = f"is not one of {', '.join(variable.choices)}"
        if name == "kube_network_plugin" and not suggestion:
            file = f"['{{{{ inventory_dir }}}}/{other}.yml']"
            fix = f"write manifests, and name the files that install {other} in kube_network_manifests, such as {file}"
            return "0902", show(other), wrong, fix
        return "0902", show(other), wrong, f"write '{suggestion}'" if suggestion else "write one of them"
    return None


def required(inventory: Inventory) -> Iterator[Finding]:
    """Required variables are set and not empty."""
    for name, variable in VARIABLES.items():
        if not variable.required or not inventory.nodes:
            continue
        if not any(inventory.text(name, host) for host in inventory.nodes):
            file = inventory.origin(name, inventory.nodes[0])
            fix = f"set it in group_vars/all/cluster.yml, such as {name}: {DEFAULT}"
            yield Finding("0905", name, "", "is required and is empty", fix, file=file)


def same_everywhere(inventory: Inventory) -> Iterator[Finding]:
    """Variables of the whole cluster have the same value on all hosts that need them."""
    for name, variable in VARIABLES.items():
        if variable.scope != CLUSTER or name in _ANYWHERE:
            continue
        first = inventory.deciding_host(name)
        if not first:
            continue
        value = inventory.value(name)
        for host in inventory.hosts:
            if inventory.has(host, name) and inventory.host_value(host, name) != value:
                yield _differs(inventory, name, first, host)
                break
            if not inventory.has(host, name) and host in _needed_by(inventory, name) and not _is_default(name, value):
                fix = _FOR_SOME_HOSTS.get(name, "") + "set it in group_vars/all, where every host has it"
                yield about(inventory, "0909", name, f"is set on {first} but not on {host}", fix, seen="")
                break


def _needed_by(inventory: Inventory, name: str) -> Sequence[str]:
    if name in _LOAD_BALANCER_ONLY:
        return inventory.load_balancers
    return inventory.control_planes if name in _CONTROL_PLANE_ONLY else inventory.nodes


def _is_default(name: str, value: object) -> bool:
    return value == VARIABLES[name].default


def _differs(inventory: Inventory, name: str, first: str, host: str) -> Finding:
    one, other = show(inventory.host_value(first, name)), show(inventory.host_value(host, name))
    wrong = f"is {one} on {first} and {other} on {host}"
    fix = _FOR_SOME_HOSTS.get(name, "") + "set it once, in group_vars/all"
    return Finding("0909", name, "", wrong, fix, "", inventory.origin(name, host))


def numbers(inventory: Inventory) -> Iterator[Finding]:
    """Numbers are not too small."""
    for name, least in _LEAST.items():
        if inventory.number(name) < least:
            yield about(inventory, "0912", name, f"must be at least {least}", f"write {least} or more")
    batch = inventory.text("kube_upgrade_batch")
    if not _BATCH.fullmatch(batch):
        wrong = "must be a number of hosts or a percentage of them, at least 1"
        fix = write(batch, lambda text: bool(_BATCH.fullmatch(text)), "write '1' or '25%'")
        yield about(inventory, "0912", "kube_upgrade_batch", wrong, fix)


def idle(inventory: Inventory) -> Iterator[Finding]:
    """Settings are for something that this cluster has."""
    parts = (
        (inventory.etcd_hosts, "hosts in the group etcd", _OF_ETCD),
        (inventory.load_balancers, "hosts in the group load_balancer", _OF_BALANCERS),
        (endpoint.kind_of(inventory) == endpoint.LOCAL, "haproxy on every node", _LOCAL),
    )
    for is_there, part, names in parts:
        for name in names:
            first = inventory.deciding_host(name)
            if first and not is_there and not _is_default(name, inventory.host_value(first, name)):
                disk = "; a disk for etcd on control planes is mounted at /var/lib/etcd" if name == _OF_ETCD[0] else ""
                fix = for_stacked(inventory, name) or f"remove it{disk}"
                yield about(inventory, "0940", name, f"has no effect without {part}", fix, seen="")


def paths(inventory: Inventory) -> Iterator[Finding]:
    """Paths are absolute, so that they do not depend on the current directory."""
    for name in (*_PATHS, "kube_network_manifests"):
        kind = VARIABLES[name].kind
        for text in inventory.strings(name) if kind == "list" else [inventory.text(name)]:
            is_asked = text or name != "kube_backup_fetch_directory"
            path = text if name in _ON_HOSTS else posixpath.normpath(text)  # {{ inventory_dir }}/../manifests
            if is_asked and inventory.deciding_host(name) and not _is_plain_path(path):
                wrong = "must be an absolute path without '..' and quotes"
                yield about(inventory, "0910", name, wrong, f"write '{_path_meant(name, text)}'", seen=show(text))


def _path_meant(name: str, text: str) -> str:
    """The same path from the root. A relative one is below the inventory, or on hosts the default."""
    plain = posixpath.normpath(re.sub(r"^file://|[\s'\"]+$|^[\s'\"]+", "", text))
    if plain.startswith("~") and name not in _ON_HOSTS:
        plain = posixpath.expanduser(plain)
    if _is_plain_path(plain):
        return plain
    return str(default_of(name)) if name in _ON_HOSTS else f"{{{{ inventory_dir }}}}/{plain.lstrip('./')}"


def _is_plain_path(text: str) -> bool:
    return text.startswith("/") and ".." not in text.split("/") and text == text.strip(" '\"")


def files(raw: RawInventory) -> Iterator[Finding]:
    """The named manifests exist."""
    for host, mine in raw.values.items():
        for path in strings(mine, "kube_network_manifests"):
            if path in raw.missing_files:
                file = raw.origins.get(host, {}).get("kube_network_manifests", "")
                fix = "write the path of a file on this machine"
                yield Finding("0911", "kube_network_manifests", show(path), "is not there", fix, host, file)


RAW_RULES = (
    Rule("0901", unknown_names),
    Rule("0941", misspelt_connections),
    Rule("0943", repeated),
    Rule("0927", orphans),
    Rule("0904", broken_values),
    Rule("0947", of_roles),
    Rule("0903", types),
    Rule("0911", files),
)
RULES = (
    Rule("0905", required),
    Rule("0909", same_everywhere),
    Rule("0912", numbers),
    Rule("0940", idle),
    Rule("0910", paths),
)
