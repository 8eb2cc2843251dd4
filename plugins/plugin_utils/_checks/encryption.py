# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of encryption at rest: every API server must remain able to decrypt all Secrets."""

from collections.abc import Iterator

from ...module_utils._api.nodes import CONTROL_PLANE_ROLE
from ...module_utils._core import log_lines
from ...module_utils._core.advice import HostAction, Route, advise
from ...module_utils._core.paths import API_SERVER
from ...module_utils._encryption.secret_encryption import IDENTITY, PATH, configured_file
from ...module_utils._etcd.quorum import repair_routes
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.control_plane_files import ENCRYPTION_FLAG, FileState, fingerprint
from ...module_utils._kubeadm.host_state import NONE
from ...module_utils._rotation import stages
from .._plan import cluster, control_plane, encryption, hardening, state
from .._plan.model import Encryption
from . import unfinished
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .restore import restore_run
from .scope import AFTER_RESTORE

_SUBJECT = "encryption at rest"


def _plan(context: Context) -> Encryption:
    first_host = cluster.first_control_plane(context.inventory, context.facts)
    return encryption.plan(context.inventory, context.facts, first_host)


def check_replaced_configuration(context: Context) -> Iterator[Finding]:
    """Check that the generated key does not replace the user's keys, or the other way round."""
    first = context.first_control_plane()
    if first is None:
        return
    in_use = {path for _host, facts in context.found(context.existing()) for path in encryption.files_in_use(facts)}
    if _plan(context)["source"] and (others := sorted(in_use - {PATH})):
        problem = f"is configured in {others[0]}; switching to a generated key would make existing Secrets unreadable"
        fix = (
            f"keep --{ENCRYPTION_FLAG} in the inventory; or decrypt all Secrets, "
            "and run cluster.yml once without the flag and with kube_encrypt_secrets: false"
        )
        yield Finding("E1094", _SUBJECT, "", problem, fix)
    user_file = hardening.user_flag(context.inventory, ENCRYPTION_FLAG)
    is_decrypted = first.cluster is not None and first.cluster.encryption == IDENTITY
    if user_file not in ("", PATH) and PATH in in_use and not is_decrypted:
        problem = f"uses a generated key; switching to {user_file} would make existing Secrets unreadable"
        fix = f"first decrypt them: run cluster.yml with kube_encrypt_secrets: false and without --{ENCRYPTION_FLAG}"
        yield Finding("E1094", _SUBJECT, "", problem, fix)


def check_restored_configuration(context: Context) -> Iterator[Finding]:
    """Check that a lost cluster is rebuilt with the keys from its backup, not newer ones from the inventory."""
    user_file = hardening.user_flag(context.inventory, ENCRYPTION_FLAG)
    if context.existing() or user_file in ("", PATH):
        return
    files = [file for file in control_plane.files(context.inventory) if file["path"] == user_file]
    for host, facts in context.found(context.inventory.control_planes):
        restored = (facts.files or {}).get(user_file, FileState()).fingerprint
        differs = any(restored not in ("", fingerprint(user_file, file["content"])) for file in files)
        is_restored = facts.state != NONE and context.operation == AFTER_RESTORE
        if is_restored and (differs or (facts.encryption and facts.encryption.encrypts)):
            problem = "contains the keys that decrypt the restored Secrets, but the inventory specifies other keys"
            fix = "use the encryption settings from the time of the backup, and change them after the restore"
            yield Finding("E1094", user_file if differs else PATH, "", problem, fix, host)


def check_key_files(context: Context) -> Iterator[Finding]:
    """Check that each control plane's key file is usable, or can be copied from another one."""
    if not (source := _plan(context)["source"]):
        return
    for host, facts in context.found(context.existing() or [source]):
        if "encryption" in facts.failed:
            problem, fix = f"cannot be read: {facts.failed['encryption']}", "resolve this error and run again"
        elif facts.encryption and not facts.encryption.key_name:
            problem, fix = "was edited manually", "undo the change, or copy the file from another control plane"
        elif context.purpose == UPGRADE and not facts.encryption and PATH in encryption.files_in_use(facts):
            problem, fix = "is missing, so the API server could not restart", unfinished.repair_first(context)
        else:
            continue
        yield Finding("E1095", PATH, "", problem, fix, host)


def check_key(context: Context) -> Iterator[Finding]:
    """Check that all control planes have the key that encrypted the Secrets. A lost key is never regenerated."""
    plan, first = _plan(context), context.first_control_plane()
    if not plan["source"]:
        return
    servers = context.found(context.existing() or [plan["source"]])
    key_names = {f"on {host}": facts.encryption.key_name for host, facts in servers if facts.encryption}
    if not key_names and not plan["generate"]:
        problem = "is missing on all control planes in this run, so API servers cannot start or read encrypted Secrets"
        fix: str = advise(Route(restore_run(context, keep_etcd=False), when="unless you can copy it from another host"))
        yield Finding("E1095", PATH, "", problem, fix)
    if first and first.cluster and first.cluster.encryption and first.cluster.encryption != IDENTITY:
        key_names["for the Secrets in etcd"] = first.cluster.encryption
    is_rotating = any(stages.ENCRYPTION in one.names for one in state.journals(context.inventory, context.facts))
    if len(set(key_names.values()) - {""}) > 1 and not is_rotating:
        keys = ", ".join(f"{log_lines.sanitized(name)} {place}" for place, name in key_names.items() if name)
        fix = "find the version of this file whose key encrypted the Secrets, and copy it to every control plane"
        yield Finding("E1095", PATH, "", f"has mismatched encryption keys: {keys}", fix)


def check_stored_flag(context: Context) -> Iterator[Finding]:
    """Check that the kubeadm-config ConfigMap sets --encryption-provider-config if Secrets are encrypted.

    Restoring an older backup can remove the flag. kubeadm would then start API servers without the key.
    """
    first = context.first_control_plane()
    if not (first and first.encryption and first.encryption.encrypts and first.stored_config.cluster):
        return
    if not configured_file(drift.component_settings(first.stored_config.cluster, API_SERVER)):
        problem = "is missing from the ConfigMap kubeadm-config, so kubeadm would start an API server without the key"
        yield Finding("E1094", _SUBJECT, "", problem, unfinished.repair_first(context))


def check_all_control_planes(context: Context) -> Iterator[Finding]:
    """Check that the run includes all control planes when encryption is enabled or disabled."""
    inventory, first = context.inventory, context.first_control_plane()
    if first is None or not first.api_ready or context.delegates:
        return
    nodes = {node["name"] for node in first.cluster_nodes if CONTROL_PLANE_ROLE in node["roles"]}
    reached = {inventory.node_name(host) for host, _facts in context.found(inventory.control_planes)}
    absent = sorted(nodes.union(map(inventory.node_name, inventory.control_planes)) - reached)
    if absent and _plan(context)["finish"]:
        problem = f"cannot be enabled or disabled while control planes are missing from the run: {', '.join(absent)}"
        hosts = {inventory.node_name(host): host for host in inventory.control_planes}
        if unlisted := [name for name in absent if name not in hosts]:
            fix = advise(HostAction.ADD_TO_INVENTORY.of(*unlisted))
        else:
            fix = advise(*repair_routes([hosts[name] for name in absent]))
        yield Finding("E1096", _SUBJECT, "", problem, fix)


HOST_RULES = (
    HostRule("E1094", check_restored_configuration, runs_for={BUILD}),
    HostRule("E1094", check_stored_flag, runs_for={UPGRADE}),
    HostRule("E1095", check_key_files, runs_for={BUILD, UPGRADE}),
    HostRule("E1095", check_key, runs_for={BUILD, UPGRADE}),
    HostRule("E1094", check_replaced_configuration, runs_for={BUILD}, in_repair=False),
    HostRule("E1096", check_all_control_planes, runs_for={BUILD}, in_repair=False),
)
