# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that protect running nodes: from a reset, and from a kubelet restart that would fail."""

from collections.abc import Iterator, Mapping, Sequence

from ...module_utils._api.kubelet_tls import DEFAULT_PORT
from ...module_utils._core import paths
from ...module_utils._core.advice import Route, Run, advise
from ...module_utils._facts.model import HostFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._kubeadm import drift, kubelet_environment, node_name, resource_managers
from ...module_utils._kubeadm.host_state import COMPLETE, EMBEDDED_CERTIFICATE, MISSING_FILES
from .._inventory.model import split_list
from .._inventory.values import show
from .._plan import bootstrap, node_settings
from .._plan.quorum_loss import CONFIRM_REJOIN
from .context import ALL, BUILD, Context, HostRule
from .findings import Finding
from .scope import AFTER_RESTORE

_USE_ROTATED_CERTIFICATE = (
    "replace client-certificate-data and client-key-data in kubelet.conf with client-certificate and client-key, "
    f"both set to {paths.KUBELET_CERTIFICATE}, and restart the kubelet"
)


def check_ready_nodes_stay(context: Context) -> Iterator[Finding]:
    """Require confirmation to reset a Ready node. After a restore, a Node's status may be that of the backup."""
    if context.operation == AFTER_RESTORE:
        return
    ready = {node["name"] for node in context.cluster_nodes() if node["ready"]}
    confirmed = split_list(context.inventory.text(CONFIRM_REJOIN))
    for host, facts in context.joining():
        name = facts.node_name or context.inventory.node_name(host)
        # The other reasons for a reset are a missing Node and a broken etcd member.
        has_wrong_files = any(reason.startswith((MISSING_FILES, EMBEDDED_CERTIFICATE)) for reason in facts.reasons)
        is_reset = has_wrong_files and host not in context.delegates
        is_in_service = name in ready and not _kubelet_is_stopped(facts)
        if is_reset and is_in_service and host not in confirmed and not _needs_new_member(context, host, name):
            problem = f"is Ready, but would be reset without a drain to join again ({'; '.join(facts.reasons)})"
            repair = _USE_ROTATED_CERTIFICATE if EMBEDDED_CERTIFICATE in facts.reasons else "restore the missing files"
            fix = advise(
                Route(Run("cluster"), when=f"after you {repair}"),
                Route(Run("cluster", {CONFIRM_REJOIN: host}), when="to reset it after kubectl drain"),
                Route(Run("cluster", limit=f"!{host}"), when="to leave it as it is"),
            )
            yield Finding("E1390", "node", "", problem, fix, host)


def _kubelet_is_stopped(facts: HostFacts) -> bool:
    """A Node stays Ready for almost a minute without its kubelet. The facts cover only the default port."""
    port = _flags(facts, facts.running_config.kubelet_flags).get("port") or facts.running_config.kubelet.get("port")
    is_observed = str(port or DEFAULT_PORT) == str(DEFAULT_PORT)
    return is_observed and not isinstance(facts.ports, Unknown) and str(DEFAULT_PORT) not in facts.ports


def _needs_new_member(context: Context, host: str, name: str) -> bool:
    """Whether a stacked etcd member has lost its data or its vote, or never had one. Only a join repairs that."""
    first = context.facts[context.existing()[0]]
    voters = {member["name"] for member in first.etcd_members if not member["is_learner"]}
    is_stacked = context.inventory.is_control_plane(host) and first.node_name in voters
    return bool(context.facts[host].data_loss) or (is_stacked and name not in voters)


def check_host_names(context: Context) -> Iterator[Finding]:
    """Warn if the host name has changed on a node whose kubelet derives the node name from it."""
    for host, facts in context.found(context.inventory.nodes):
        if facts.state != COMPLETE or not facts.configuration or facts.hostname.lower() == facts.node_name:
            continue
        if facts.configuration.kubelet_flags and node_name.FLAG not in _flags(facts, facts.configuration.kubelet_flags):
            problem = f"differs from the node name {facts.node_name}, so the node is NotReady after a kubelet restart"
            fix = f"put --{node_name.FLAG}={facts.node_name} into {paths.KUBELET_FLAGS}, and restart the kubelet"
            yield Finding("W1391", "host name", show(facts.hostname), problem, fix, host)


def check_manager_policies(context: Context) -> Iterator[Finding]:
    """Check that no CPU or memory manager policy changes while the kubelet has a checkpoint of the old one."""
    inventory = context.inventory
    for host, facts in context.found(inventory.nodes):
        running, config = facts.running_config, node_settings.kubelet_config(inventory, host)
        arguments = list(drift.flag_lines(bootstrap.kubelet_args(inventory, host)))
        for manager, recorded in (facts.manager_policies or {}).items():
            current = resource_managers.policy(manager, running.kubelet, _flags(facts, running.kubelet_flags))
            desired = resource_managers.policy(manager, config, _flags(facts, arguments))
            if desired not in (current, recorded) and _is_reconfigured(context, host):
                problem = f"would change from {recorded} to {desired}, but the kubelet's checkpoint has the old policy"
                fix = (
                    f"for one node at a time: set the policy in {node_settings.KUBELET_VARIABLE}, drain the node, "
                    f"delete {resource_managers.checkpoint(manager)}, run cluster.yml, and uncordon the node"
                )
                yield Finding("E1392", f"{manager}ManagerPolicy", "", problem, fix, host)


def _is_reconfigured(context: Context, host: str) -> bool:
    return host in context.plan["changes"] and host not in (*context.plan["postponed"], *context.delegates)


def _flags(facts: HostFacts, arguments: Sequence[str]) -> Mapping[str, str]:
    """The kubelet's flags by name: these arguments, overridden by KUBELET_EXTRA_ARGS."""
    return dict(kubelet_environment.flags((*arguments, *(facts.kubelet_extra_args or ()))))


HOST_RULES = (
    HostRule("E1390", check_ready_nodes_stay, runs_for={BUILD}),
    HostRule("W1391", check_host_names, runs_for=ALL),
    HostRule("E1392", check_manager_policies, runs_for={BUILD}),
)
