# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that no run leaves an API server without the key of a Secret in etcd."""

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
        problem = f"uses {others[0]}, and Secrets would become unreadable if the generated key replaced it"
        yield Finding("E1094", _SUBJECT, "", problem, f"keep --{ENCRYPTION_FLAG} and its volume in the inventory")
    own_file = hardening.user_flag(context.inventory, ENCRYPTION_FLAG)
    is_decrypted = first.cluster is not None and first.cluster.encryption == IDENTITY
    if own_file not in ("", PATH) and PATH in in_use and not is_decrypted:
        problem = f"uses the generated key, and Secrets would become unreadable if {own_file} replaced it"
        fix = f"first decrypt them: run cluster.yml with kube_encrypt_secrets: false and without --{ENCRYPTION_FLAG}"
        yield Finding("E1094", _SUBJECT, "", problem, fix)


def check_key(context: Context) -> Iterator[Finding]:
    """Check that the control planes have one key between them. A lost key is never replaced by a new one."""
    plan = _plan(context)
    if context.purpose not in (BUILD, UPGRADE) or not plan["source"]:
        return
    servers = dict(context.found(context.existing() or [plan["source"]]))
    names = {host: facts.encryption.key_name for host, facts in servers.items() if facts.encryption}
    for host, facts in servers.items():
        if "encryption" in facts.failed:
            yield Finding("E1095", PATH, "", f"cannot be read: {facts.failed['encryption']}", "run again", host)
        elif names.get(host) == "":
            yield Finding(
                "E1095",
                PATH,
                "",
                "was edited manually",
                "undo the change, or copy the file from another control plane",
                host,
            )
        elif host not in names and names and context.purpose == UPGRADE and PATH in encryption.files_in_use(facts):
            fix = "run cluster.yml with the cluster's current kube_version, which copies it"
            yield Finding("E1095", PATH, "", "is missing, so the API server could not restart", fix, host)
    if not names and not plan["generate"]:
        problem = "is in use, but no control plane in this run has it; an API server that restarts will fail"
        yield Finding("E1095", PATH, "", problem, "copy it from another control plane, or run restore.yml")
    if len(set(names.values()) - {""}) > 1:
        problem = f"has different keys: {', '.join(f'{name} on {host}' for host, name in names.items() if name)}"
        fix = "move away the files whose key is not the one in the ConfigMap kube-system/quorum-encryption"
        yield Finding("E1095", PATH, "", problem, fix)


def check_all_control_planes(context: Context) -> Iterator[Finding]:
    """Check that every API server takes part when encryption is turned on or off."""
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
        problem = f"can only be turned on or off with all control planes, and this run lacks {', '.join(absent)}"
        yield Finding("E1096", _SUBJECT, "", problem, "include them in the run, or remove them with remove_node.yml")


RULES = (Rule("E1094", check_replaced_configuration), Rule("E1095", check_key), Rule("E1096", check_all_control_planes))
