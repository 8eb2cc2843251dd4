# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that keepalived will not take the virtual IP away from another machine."""

from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._facts.model import HostFacts
from .._inventory.model import UNLESS_CLUSTER_EXISTS, IPAddress, parse_address
from .._plan import load_balancer
from .._plan.sans import endpoint_host
from .address_space import gathered_uses
from .common import about
from .context import BUILD, RESTORE, UPGRADE, Context, HostRule
from .endpoints import USE_FREE_ADDRESS
from .findings import Finding

_VIP = "kube_api_vip"


def check_unused(context: Context) -> Iterator[Finding]:
    """Check that neither the facts nor the probes of the load balancers show another owner of the virtual IP."""
    inventory = context.inventory
    vip = parse_address(inventory.text(_VIP))
    if vip is None:
        return
    servers = {host for host, facts in context.facts.items() if _serves(facts, vip, host in inventory.load_balancers)}
    is_endpoint = any(_is_endpoint(context.facts[host], vip) for host in context.existing())
    uses = [use for use in gathered_uses(context.facts) if use.address == vip and use.holder not in servers]
    if servers or is_endpoint:
        # The cluster already uses the address. If it was adopted, kube-vip or keepalived may run on its control planes.
        expected = {"", *((*inventory.control_planes, *inventory.load_balancers) if is_endpoint else ())}
        for use in (use for use in uses if use.holder not in expected):
            finding = about(inventory, "E0408", _VIP, f"is also {use.description}", "remove the address from that host")
            yield replace(finding, blocks=UNLESS_CLUSTER_EXISTS)
    elif uses:
        yield about(inventory, "E0408", _VIP, f"is already {uses[0].description}", USE_FREE_ADDRESS)
    elif context.facts.keys() >= set(inventory.load_balancers):  # otherwise a load balancer may be what responds
        answers = [
            (host, one.vip_neighbor) for host, one in context.found(inventory.load_balancers) if one.vip_neighbor
        ]
        for host, neighbor in answers[:1]:
            problem = f"is in use: {neighbor} responded to an {'ARP' if vip.version == 4 else 'NDP'} probe from {host}"
            yield about(
                inventory, "E0476", _VIP, problem, f"{USE_FREE_ADDRESS}, or remove the address from that machine"
            )


def check_new_peers(context: Context) -> Iterator[Finding]:
    """Check that all load balancers learn of a new one. One that does not list it would also claim the virtual IP."""
    inventory = context.inventory
    if inventory.is_for_restore or not (planned := context.plan["load_balancer"]["vip_hosts"]):
        return
    running = [facts.load_balancer for _host, facts in context.found(planned) if facts.load_balancer]
    members = {one for config in running if "source" in config for one in (config["source"], *config.get("peers", ()))}
    reached = [host for host in planned if host in context.facts and host not in context.delegates]
    skipped = [host for host in planned if host not in reached and planned[host]["address"] in members]
    former = load_balancer.former_peers(inventory, context.facts, {host: planned[host]["address"] for host in planned})
    for host in (host for host in reached if members and planned[host]["address"] not in members):
        if skipped or former:
            problem = f"would be unknown to keepalived on {', '.join(skipped or former)}, so both could hold the VIP"
            fix = "include all load balancers in the run, and remove lost ones from the inventory"
            fix = fix if skipped else "stop haproxy and keepalived on the former load balancer first"
            yield Finding("E0478", "load_balancer", "", problem, fix, host)


def _serves(facts: HostFacts, vip: IPAddress, is_load_balancer: bool) -> bool:
    """Whether the host has the address as a virtual IP that this collection manages, or is about to."""
    addresses = [line.partition("/")[0] for line in load_balancer.listeners(facts)["addresses"]]
    if is_load_balancer:
        instances = facts.existing_setup.keepalived.values() if facts.existing_setup else ()
        addresses += [address for instance in instances for address in instance]
        # By default, failover tools assign an address without its subnet.
        addresses += [one.address for one in facts.addresses or () if one.prefix == vip.max_prefixlen]
    return vip in map(parse_address, addresses)


def _is_endpoint(facts: HostFacts, vip: IPAddress) -> bool:
    """Whether this control plane's API endpoint is the address, or a name for it."""
    names = map(endpoint_host, facts.endpoints.values())
    return any(vip == parse_address(one) for name in names for one in (facts.resolved or {}).get(name, [name]))


HOST_RULES = (
    HostRule("E0476", check_unused, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0478", check_new_peers, runs_for={BUILD}, in_repair=False),
)
