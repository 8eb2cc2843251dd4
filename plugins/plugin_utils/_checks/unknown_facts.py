# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for unknown facts and missing kubeadm objects, which must not be mistaken for "nothing to do"."""

from collections.abc import Iterator, Mapping

from ...module_utils._kubeadm.cluster_objects import ADMIN_BINDING, KUBEADM_CONFIG_MAP, KUBELET_CONFIG_MAP
from .._plan import repair
from . import unfinished
from .context import ALL, BUILD, UPGRADE, Context, HostRule
from .findings import Finding

# Without these queries the plan would miss changes and errors. The token query is optional: cleanup runs without it.
_REQUIRED_QUERIES = ("nodes", "configuration", "objects", "network", "flannel")
_KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes,configmaps,daemonsets -n kube-system"


def check_failed_queries(context: Context) -> Iterator[Finding]:
    """Check that the API server from which the plan is made returns the cluster's nodes and stored configuration."""
    for host in context.existing()[:1]:
        facts = context.facts[host]
        failed = facts.cluster.failed if facts.cluster else {}
        if not context.maintains and repair.is_locked_out(facts):
            continue  # reported by check_deleted_objects
        needed = {} if context.maintains else {name: failed[name] for name in _REQUIRED_QUERIES if name in failed}
        if needed:
            problem = f"is ready, but these queries for the cluster's state failed: {_describe_failures(needed)}"
            fix = f"run '{_KUBECTL}' on this host, correct what it reports, and run again; check.yml gives more detail"
            yield Finding("E1080", "API server", "", problem, fix, host)
        yield from _unknown_facts_warning(host, {name: reason for name, reason in failed.items() if name not in needed})


def check_failed_probes(context: Context) -> Iterator[Finding]:
    """Check that every fact of a host was gathered."""
    for host, facts in context.found(context.inventory.hosts):
        yield from _unknown_facts_warning(host, facts.failed)


def _unknown_facts_warning(host: str, failed: Mapping[str, str]) -> Iterator[Finding]:
    if failed:
        problem = f"could not be gathered, so dependent checks and changes are skipped: {_describe_failures(failed)}"
        yield Finding("W1082", "facts", "", problem, "resolve this error on the host, then run again", host)


def _describe_failures(failed: Mapping[str, str]) -> str:
    """List the failed probes with the error of the first one. Probes that fail together usually share a cause."""
    return f"{', '.join(failed)} ({next(iter(failed.values())).rstrip('.')})"


def check_deleted_objects(context: Context) -> Iterator[Finding]:
    """Report missing kubeadm objects. cluster.yml restores them, and an upgrade needs some of them."""
    existing = context.existing()
    found = repair.objects(context.inventory, context.facts, existing[0]) if existing else []
    if not found:
        return
    problem = f"is missing {', '.join(map(str, found))}"
    cluster = context.facts[existing[0]].cluster
    if cluster and ADMIN_BINDING in found:
        reason = cluster.failed["nodes"].rstrip(".")
        problem = f"denies access to admin.conf, which suggests that the {ADMIN_BINDING} is missing ({reason})"
    is_config_unreadable = not {ADMIN_BINDING, KUBEADM_CONFIG_MAP, KUBELET_CONFIG_MAP}.isdisjoint(found)
    if context.purpose == UPGRADE and is_config_unreadable:
        yield Finding("E1081", "cluster", "", problem, unfinished.repair_first(context))
    elif context.purpose == BUILD:
        later = "; until then --check cannot show changed settings" if is_config_unreadable else ""
        yield Finding("W1083", "cluster", "", problem, f"run cluster.yml to recreate the missing objects{later}")
    else:
        yield Finding("W1083", "cluster", "", problem, unfinished.repair_first(context))


HOST_RULES = (
    HostRule("E1080", check_failed_queries, runs_for=ALL),
    HostRule("W1082", check_failed_probes, runs_for=ALL),
    HostRule("W1083", check_deleted_objects, runs_for={BUILD, UPGRADE}),
)
