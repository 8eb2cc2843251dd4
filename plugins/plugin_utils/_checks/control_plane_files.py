# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of kube_control_plane_files, and of the files referenced by control plane flags."""

from collections.abc import Iterator, Mapping, Sequence

from ansible.module_utils.common.yaml import yaml_load

from ...module_utils._core import paths
from ...module_utils._etcd import data_guard
from ...module_utils._etcd.data_directory import is_inside
from ...module_utils._kubeadm import control_plane_files, drift
from ...module_utils._kubeadm.control_plane_files import AUTHENTICATION_FLAG, MAX_BYTES, RESTART, FileState
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._unmanaged import discovery
from .._inventory.model import Inventory, Source
from .._plan import cluster, control_plane, hardening
from .._plan.api_server_files import CLUSTER_INFO_PATH
from .._plan.control_plane import VARIABLE
from . import records, unrendered
from .common import Rule, about, nested
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .records import Field

_is_valid_path = records.matching(paths.KUBERNETES + r"(/[A-Za-z0-9_][A-Za-z0-9_.-]{0,199})+")
_FIELDS = {
    "path": Field(f"a file in {paths.KUBERNETES} or below it", _is_valid_path, required=True),
    "content": Field("a string; use the to_nice_yaml filter for a dict", records.STRING.accepts),
    "src": records.STRING,
    "mode": Field(
        "a quoted octal mode without write access for group and others", records.matching("0?[4-7][0145]{2}")
    ),
    "secret": records.BOOLEAN,
}
_RESERVED_PATHS = (
    *(paths.MANIFESTS, paths.KUBEADM_SCRATCH, paths.MANAGED_FILES, paths.STACKED_ETCD_PKI),
    *(data_guard.PATCHES, data_guard.LINK, *paths.ALL_FILES),
)


def check_entries(inventory: Inventory) -> Iterator[Finding]:
    """Check that each entry describes one file that can be written."""
    entries = inventory.records(VARIABLE)
    for position, entry in enumerate(entries):
        problems = list(records.problems(entry, _FIELDS)) or _conflicts(inventory, entry, entries[:position])
        for problem, fix in problems:
            yield about(inventory, "E0750", VARIABLE, problem, fix, observed=f"item {position + 1}")


def _conflicts(
    inventory: Inventory, entry: Mapping[str, object], earlier: Sequence[Mapping[str, object]]
) -> Iterator[tuple[str, str]]:
    file = control_plane.user_file(entry, inventory.sources)
    path, others = file["path"], [str(other.get("path")) for other in earlier]
    if ("src" in entry) == ("content" in entry):
        yield (
            "needs exactly one of content and src",
            "set either content (inline text) or src (a file on the controller)",
        )
    elif problem := inventory.sources.get(str(entry.get("src")), Source()).problem:
        yield (
            f"has a src that {problem}",
            "set src to the absolute path of a text file; it may start with {{ inventory_dir }}",
        )
    if len(file["content"].encode(errors="replace")) > MAX_BYTES:
        yield "is larger than 1 MiB", "copy large files with your own playbook"
    if any(is_inside(path, reserved) or is_inside(reserved, path) for reserved in _RESERVED_PATHS):
        fix = f"use another path in {paths.KUBERNETES}"
        yield f"has the path {path}, which is reserved for kubeadm or this collection", fix
    if any(is_inside(path, other) or is_inside(other, path) for other in filter(_is_valid_path, others)):
        yield f"has the path {path}, which conflicts with an earlier item", "list each path once"
    if file["secret"] and not file["mode"].endswith("0"):
        yield f"is secret, but its mode {file['mode']} grants access to all users", "use the mode '0600'"


def check_sources(inventory: Inventory) -> Iterator[Finding]:
    """Warn of a `src` that is a template or has encrypted values."""
    for path in (str(entry["src"]) for entry in inventory.records(VARIABLE) if "src" in entry):
        fix = "replace src by content with the template lookup"
        if found := unrendered.problem(path, inventory.sources.get(path, Source()).text, fix):
            yield about(inventory, "W1152", VARIABLE, *found, observed=path)


def check_node_access(inventory: Inventory) -> Iterator[Finding]:
    """Warn of an authentication or authorization configuration that locks out probes or nodes."""
    authentication = _user_document(inventory, AUTHENTICATION_FLAG)
    allowed = [one.get("path") for one in drift.mappings_at(authentication, ["anonymous", "conditions"])]
    is_disabled = authentication.get("anonymous") is not None and not nested(authentication, "anonymous", "enabled")
    needed = ("/livez", "/readyz", CLUSTER_INFO_PATH)
    if denied := [path for path in needed if is_disabled or (allowed and path not in allowed)]:
        effect = "no node can join" if denied == [CLUSTER_INFO_PATH] else "the API servers fail their health checks"
        problem = f"denies anonymous access to {', '.join(denied)}, so {effect}"
        fix = "list each path in anonymous.conditions, with anonymous.enabled: true"
        yield about(inventory, "W0758", VARIABLE, problem, fix, observed=AUTHENTICATION_FLAG)
    flag = "authorization-config"
    types = [one.get("type") for one in drift.mappings_at(_user_document(inventory, flag), ["authorizers"])]
    if types and (missing := [name for name in ("Node", "RBAC") if name not in types]):
        problem = f"has no {' or '.join(missing)} authorizer, which kubeadm's nodes rely on"
        yield about(inventory, "W0758", VARIABLE, problem, "list both Node and RBAC in authorizers", observed=flag)


def _user_document(inventory: Inventory, flag: str) -> Mapping[str, object]:
    """The entry of kube_control_plane_files that an API server flag names, parsed; {} if there is no valid one."""
    for entry in inventory.records(VARIABLE):
        if entry.get("path") == hardening.user_flag(inventory, flag):
            try:
                document = yaml_load(control_plane.user_file(entry, inventory.sources)["content"])
            except Exception:  # the API server decides whether the file is valid
                return {}
            return document if isinstance(document, Mapping) else {}
    return {}


def check_manual_changes(context: Context) -> Iterator[Finding]:
    """Check that the run does not overwrite a manually created or edited file."""
    files = control_plane.files(context.inventory)
    for host, facts in context.found(context.inventory.control_planes):
        # After an interrupted change, the new files are not recorded yet and would look like manual edits.
        for file in () if host in context.delegates or facts.running_config.unverified else files:
            if control_plane_files.has_manual_change(file, (facts.files or {}).get(file["path"], FileState())):
                problem = "was created or edited manually, and this run would overwrite it"
                is_generated = is_inside(file["path"], paths.MANAGED_FILES)
                variables = "kube_audit_policy, kube_oidc or a file of your own" if is_generated else VARIABLE
                yield Finding("E1091", file["path"], "", problem, f"move the changes into {variables}", host)


def check_mounted_files(context: Context) -> Iterator[Finding]:
    """Check that unmanaged files referenced by flags exist and are identical on all control planes."""
    servers = {host: facts.files for host, facts in context.found(context.inventory.control_planes) if facts.files}
    first = context.first_control_plane()
    if not servers:
        return
    if context.purpose == UPGRADE:  # kubeadm upgrade reads the stored configuration
        configuration, written = first.stored_config if first else drift.Configuration(), set()
    else:
        configuration = drift.desired_configuration(context.plan["configuration"])
        written = {file["path"] for file in control_plane.files(context.inventory)}
    for name in paths.COMPONENTS:
        by_flag = control_plane_files.files_by_flag(drift.component_settings(configuration.cluster, name))
        for flag, path in by_flag.items():
            fingerprints = {host: files[path].fingerprint for host, files in servers.items() if path in files}
            yield from () if path in written else _file_findings(context, name, flag, path, fingerprints)


def check_files_of_replacements(context: Context) -> Iterator[Finding]:
    """Check that a replacement control plane will have the files that its flags refer to.

    It joins with the flags in the kubeadm-config ConfigMap, because inventory changes are applied only after the join.
    """
    first = context.first_control_plane()
    if first is None:
        return
    managed = {path for path, state in (first.files or {}).items() if state.recorded}
    dropped = managed.difference(file["path"] for file in control_plane.files(context.inventory))
    for host, facts in context.found(cluster.replaced_control_planes(context.inventory, context.facts)):
        for name in paths.COMPONENTS:
            by_flag = control_plane_files.files_by_flag(drift.component_settings(first.stored_config.cluster, name))
            for flag, path in by_flag.items():
                if path in dropped and not (facts.files or {}).get(path, FileState()).fingerprint:
                    problem = f"is no longer in the inventory, but {name} still needs it for --{flag}"
                    yield Finding(
                        "E1092",
                        path,
                        "",
                        problem,
                        "keep the file and its flag in the inventory until this host has joined",
                        host,
                    )


def _file_findings(
    context: Context, component: str, flag: str, path: str, fingerprints: Mapping[str, str]
) -> Iterator[Finding]:
    is_managed = any(file["path"] == path for file in control_plane.files(context.inventory))
    fix = "run cluster.yml with the cluster's current kube_version" if is_managed else f"distribute it with {VARIABLE}"
    peers = {fingerprints.get(host) for host in context.plan["file_sources"]}
    gets_copy = context.purpose == BUILD and len(peers) == 1 and all(peers) and discovery.is_users(path)
    for host in (host for host in fingerprints if not fingerprints[host]):
        if gets_copy and "quorum_copy_files" in context.plan["hosts"][host]["groups"]:
            continue
        code = "E1092" if _will_start(context, host, component) else "W1093"
        yield Finding(code, path, "", f"does not exist, so {component} cannot start with --{flag}", fix, host)
    versions = {fingerprint: host for host, fingerprint in reversed(list(fingerprints.items())) if fingerprint}
    if len(versions) > 1:
        problem = f"differs between {' and '.join(sorted(versions.values()))} (used by {component} --{flag})"
        yield Finding("W1093", path, "", problem, f"unless that is intended, {fix}")


def _will_start(context: Context, host: str, component: str) -> bool:
    """Whether this run starts or restarts the component on the host."""
    if context.purpose == UPGRADE:
        return bool(cluster.older_kubelet(context.inventory, context.facts[host]))
    restarting = {component, RESTART[component], drift.ETCD} & set(context.plan["changes"].get(host, ()))
    return host not in context.delegates and (context.facts[host].state != COMPLETE or bool(restarting))


INVENTORY_RULES = (Rule("E0750", check_entries), Rule("W1152", check_sources), Rule("W0758", check_node_access))
HOST_RULES = (
    HostRule("E1091", check_manual_changes, runs_for={BUILD}, in_repair=False),
    HostRule("E1092", check_mounted_files, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("E1092", check_files_of_replacements, runs_for={BUILD}, in_repair=False),
)
