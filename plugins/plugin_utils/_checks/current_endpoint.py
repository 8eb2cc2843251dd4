# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the API endpoint that the cluster uses, for playbooks that do not move it."""

from collections.abc import Iterator

from ...module_utils._core.addresses import canonical
from ...module_utils._core.advice import Route, Run, SetVariable, advise
from ...module_utils._kubeadm.host_state import NONE
from .._inventory.model import split_list
from .._plan import cluster, endpoint, endpoint_move
from .context import Context, HostRule
from .findings import Finding

_SUBJECT = "API endpoint"
_FETCH_KUBECONFIG = ("patch", "renew_certs", "rotate")


def _current_and_desired(context: Context) -> tuple[endpoint.Endpoint, endpoint.Endpoint]:
    inventory = context.inventory
    desired = endpoint.decide(inventory, cluster.first_addresses(inventory, context.facts), inventory.control_planes[0])
    return endpoint_move.current_endpoint([context.facts[host] for host in context.existing()], desired), desired


def _hosts_at(context: Context, address: str) -> set[str]:
    """The hosts that can serve an address. Of an unmanaged virtual IP, only those with a static pod are known."""
    inventory = context.inventory
    if address == canonical(inventory.text("kube_api_vip")):
        return set(inventory.load_balancers)
    owners = {host for host in inventory.hosts if address in map(canonical, context.addresses(host))}
    return owners or {host for host, facts in context.facts.items() if facts.endpoint_pods}


def check_endpoint_remains(context: Context) -> Iterator[Finding]:
    """Refuse to reset the only hosts that serve the endpoint. E1002 covers the last control plane."""
    selected = split_list(context.inventory.text("kube_remove_hosts"))
    removed = {host for host, facts in context.found(selected) if facts.state != NONE}
    remaining = [context.facts[host] for host in context.existing() if host not in removed]
    current, _desired = _current_and_desired(context)
    addresses = {one for facts in remaining for one in (facts.resolved or {}).get(current.host) or [current.host]}
    servers = [_hosts_at(context, canonical(address)) for address in addresses]
    if servers and all(hosts and hosts <= removed for hosts in servers):
        names = ", ".join(sorted(set().union(*servers)))
        problem = f"is served only by {names}, whose removal would disconnect all nodes and clients"
        steps = SetVariable("kube_api_endpoint", "HOST:PORT"), Run("cluster", {"kube_confirm_endpoint": "HOST:PORT"})
        fix: str = advise(Route(*steps, when="to move it first"))
        for pod in [pod for _host, facts in context.found(sorted(removed)) for pod in facts.endpoint_pods or ()][:1]:
            fix = f"first copy the static pod {pod} to a control plane node that remains"
        yield Finding("E1340", _SUBJECT, str(current), problem, fix)


def check_endpoint_matches(context: Context) -> Iterator[Finding]:
    """Warn that the admin kubeconfig does not get the inventory's endpoint."""
    current, desired = _current_and_desired(context)
    if desired.host and current != desired:
        problem = f"is {current} in the cluster, but {desired} in the inventory; this run uses the cluster's"
        move = Route(Run("cluster", {"kube_confirm_endpoint": str(desired)}), when="unless the inventory is outdated")
        yield Finding("W1341", _SUBJECT, "", problem, advise(move))


HOST_RULES = (
    HostRule("E1340", check_endpoint_remains, runs_for={"remove_node"}),
    HostRule("W1341", check_endpoint_matches, runs_for=_FETCH_KUBECONFIG),
)
