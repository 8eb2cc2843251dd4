# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of kubespray's inventories and clusters. Such a cluster is adopted before a playbook reconfigures it."""

from collections.abc import Iterable, Iterator

from ...module_utils._distro.kubespray import ADOPTING
from .._inventory.model import Inventory
from . import existing_cluster, lost_quorum, machines, membership, reachability, scope, takeover
from .context import ALL, BUILD, MAINTAIN, Context, HostRule
from .findings import Finding

NOTE = (
    "This is a kubespray inventory. If its cluster is running, change nothing below and run adopt.yml --check"
    " (docs/kubespray.md). The following advice is for a new cluster."
)
#: These operations gather no facts, or need an inventory in this collection's terms.
REPORT_AT_ONCE = (scope.INVENTORY, scope.FIRST_BUILD, scope.ADOPT, "downloads", "bundle", "reset", "kubeconfig")
#: These work with kubespray's own inventory.
READ_ONLY = ("check", "backup")
#: These write no configuration that kubespray owns.
_ALLOWED = (*READ_ONLY, "maintenance", "defrag", "renew_certs")


def is_its_inventory(inventory: Inventory, findings: Iterable[Finding]) -> bool:
    """Whether the findings show a kubespray inventory that has not been converted."""
    has_its_names = "k8s_cluster" in inventory.groups or any("ip" in names for names in inventory.plain.values())
    return any(
        (one.code == "E0603" and inventory.is_control_plane(one.host))
        or (one.code == "E0907" and one.subject in ("kube_pods_subnet", "kube_service_addresses"))
        or (one.code == "E0926" and "k8s_cluster" in one.place)
        or (has_its_names and is_expected(one))
        for one in findings
    )


def is_expected(finding: Finding) -> bool:
    """Whether the error is normal for kubespray: etcd shares hosts with Kubernetes, and the version has a default."""
    return finding.code == "E0603" or (finding.code, finding.subject) == ("E0905", "kube_version")


def hosts(context: Context) -> list[str]:
    return [host for host, facts in context.found(context.inventory.hosts) if facts.kubespray]


def refusal(context: Context) -> Iterator[Finding]:
    """E0605, with the next step."""
    if any(facts.kubespray == ADOPTING for facts in context.facts.values()):
        yield Finding("E0605", "cluster", "", "its adoption from kubespray is unfinished", "run adopt.yml again")
    elif any(context.facts[host].kubespray for host in context.existing()):
        problem = "is managed by kubespray, and must be adopted before this playbook can change it"
        yield Finding("E0605", "cluster", "", problem, "run adopt.yml --check, and see docs/kubespray.md")
    else:
        problem = "has kubespray's kubelet or etcd service, but no complete kubespray control plane was found"
        fix = "if its cluster is running, run adopt.yml --check; otherwise reinstall or exclude the host"
        yield from (Finding("E0605", "", "", problem, fix, host) for host in hosts(context))


def is_allowed(context: Context) -> bool:
    """Whether the playbook may run on hosts that kubespray manages."""
    # A user's own playbook, for example around the backup role, names no operation.
    return context.purpose == MAINTAIN and context.operation in (*_ALLOWED, "", scope.INVENTORY)


def _check_all_reachable(context: Context) -> Iterator[Finding]:
    for host in context.inventory.hosts:
        if host not in context.facts and host not in context.skipped:
            problem = f"{context.lost.get(host, 'is excluded by --limit')}, but an adoption needs all hosts"
            yield Finding("E1015", "", "", problem, "make it reachable, and run again without --limit", host)


_SAME_CLUSTER = (
    *membership.HOST_RULES,
    HostRule("E1007", existing_cluster.check_cluster_ca, runs_for=ALL),
    HostRule("E1031", existing_cluster.check_single_cluster, runs_for=ALL),
)
#: These replace all other host rules, which would compare the inventory with kubespray's settings.
ADOPTION_RULES = (
    HostRule("E1015", _check_all_reachable, runs_for=ALL),
    *_SAME_CLUSTER,
    # These would otherwise stop the first cluster.yml, after the hosts were changed.
    HostRule("E0809", machines.check_operating_system, runs_for=ALL),
    HostRule("E0818", machines.check_clocks, runs_for=ALL),
    HostRule("E0820", machines.check_free_ports, runs_for=ALL),
    HostRule("E1052", takeover.check_shared_load_balancers, runs_for={BUILD}),
)
READ_ONLY_RULES = (
    HostRule("E1012", reachability.check_missing_hosts, runs_for=ALL),
    *_SAME_CLUSTER,
    lost_quorum.FROM_MEMBER_RULE,
)
