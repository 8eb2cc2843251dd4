# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of encryption at rest: every API server must remain able to decrypt all Secrets."""

from __future__ import annotations

from collections.abc import Iterator

from ..api.nodes import CONTROL_PLANE_ROLE
from ..kubeadm.control_plane_files import ENCRYPTION_FLAG
from ..kubeadm.secret_encryption import IDENTITY, PATH
from ..plan import cluster, encryption, hardening
from ..plan.model import Encryption
from .common import Rule
from .context import BUILD, UPGRADE, Context
from .findings import Finding

_SUBJECT = "encryption at rest"


def _plan(context: Context) -> Encryption:
    return encryption.plan(
        context.inventory, context.facts, cluster.first_control_plane(context.inventory, context.facts)
    )


def check_replaced_configuration(context: Context) -> Iterator[Finding]:
    """Check that the generated key does not replace the user's keys, or the other way round."""
    first = context.first_control_plane()
    if first is None or context.purpose != BUILD:
        return
    in_use = {path for _host, facts in context.found(context.existing()) for path in encryption.files_in_use(facts)}
    if _plan(context)["source"] and (others := sorted(in_use - {PATH})):
        problem = f"is configured in {others[0]}; switching to a generated key would make existing Secrets unreadable"
        yield Finding("E1094", _SUBJECT, "", problem, f"keep --{ENCRYPTION_FLAG} and its volume in the inventory")
    user_file = hardening.user_flag(context.inventory, ENCRYPTION_FLAG)
    is_decrypted = first.cluster is not None and first.cluster.encryption == IDENTITY
    if user_file not in ("", PATH) and PATH in in_use and not is_decrypted:
        problem = f"uses a generated key; switching to {user_file} would make existing Secrets unreadable"
        fix = f"first decrypt them: run cluster.yml with kube_encrypt_secrets: false and without --{ENCRYPTION_FLAG}"
        yield Finding("E1094", _SUBJECT, "", problem, fix)


def check_key(context: Context) -> Iterator[Finding]:
    """Check that all control planes have the same encryption key. A lost key is never replaced by a new one."""
    plan = _plan(context)
    if context.purpose not in (BUILD, UPGRADE) or not plan["source"]:
        return
    servers = dict(context.found(context.existing() or [plan["source"]]))
    key_names = {host: facts.encryption.key_name for host, facts in servers.items() if facts.encryption}
    for host, facts in servers.items():
        if "encryption" in facts.failed:
            yield Finding(
                "E1095",
                PATH,
                "",
                f"cannot be read: {facts.failed['encryption']}",
                "resolve this error and run again",
                host,
            )
        elif key_names.get(host) == "":
            yield Finding(
                "E1095",
                PATH,
                "",
                "was edited manually",
                "undo the change, or copy the file from another control plane",
                host,
            )
        elif (
            host not in key_names
            and key_names
            and context.purpose == UPGRADE
            and PATH in encryption.files_in_use(facts)
        ):
            fix = "run cluster.yml with the cluster's current kube_version, which restores the file"
            yield Finding("E1095", PATH, "", "is missing, so the API server could not restart", fix, host)
    if not key_names and not plan["generate"]:
        problem = "is missing on all control planes in this run, so the API servers will fail at their next restart"
        yield Finding("E1095", PATH, "", problem, "copy it from another control plane, or run restore.yml")
    if len(set(key_names.values()) - {""}) > 1:
        problem = f"has different keys: {', '.join(f'{name} on {host}' for host, name in key_names.items() if name)}"
        fix = (
            "look up the active key in the ConfigMap kube-system/quorum-encryption, "
            "and rename the file on hosts that have another key"
        )
        yield Finding("E1095", PATH, "", problem, fix)


def check_all_control_planes(context: Context) -> Iterator[Finding]:
    """Check that the run includes all control planes when encryption is enabled or disabled."""
    inventory, first = context.inventory, context.first_control_plane()
    if (
        context.purpose != BUILD
        or first is None
        or not first.api_ready
        or context.delegates
        or not _plan(context)["finish"]
    ):
        return
    nodes = {node["name"] for node in first.cluster_nodes if CONTROL_PLANE_ROLE in node["roles"]}
    reached = {inventory.node_name(host) for host, _facts in context.found(inventory.control_planes)}
    if absent := sorted(nodes.union(map(inventory.node_name, inventory.control_planes)) - reached):
        problem = f"cannot be enabled or disabled while control planes are missing from the run: {', '.join(absent)}"
        yield Finding("E1096", _SUBJECT, "", problem, "include them in the run, or remove them with remove_node.yml")


RULES = (Rule("E1094", check_replaced_configuration), Rule("E1095", check_key), Rule("E1096", check_all_control_planes))
