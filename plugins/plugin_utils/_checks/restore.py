# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks that a restore leaves no server running with the old data, and that none returns with it."""

from collections.abc import Iterable, Iterator
from urllib.parse import urlsplit

from ...module_utils._core.addresses import ETCD_PEER_PORT, canonical, etcd_client_url, etcd_peer_url
from ...module_utils._core.advice import HostAction, Route, Run, advise, restore_backup
from ...module_utils._etcd.quorum import majority
from ...module_utils._facts.model import HostFacts, Peer
from ...module_utils._kubeadm.drift import flag_value
from .._inventory.model import parse_address
from .._plan import changes, cluster, endpoint, state
from .context import BUILD, RESTORE, Context, HostRule
from .findings import Finding

LOST = "kube_confirm_lost"
KEEP_ETCD = "kube_restore_keep_etcd"


def restore_run(context: Context, lost: Iterable[str] = (), keep_etcd: bool | None = None) -> Run:
    """The command that restores a backup without these hosts. By default it keeps etcd if this run does."""
    inventory = context.inventory
    keep_etcd = inventory.flag(KEEP_ETCD) if keep_etcd is None else keep_etcd
    return restore_backup(inventory.text("kube_cluster_name"), lost, keep_etcd)


def rebuild(context: Context) -> Route:
    """How to restore a cluster that has lost all control planes. Even stopped external etcd has newer data."""
    members = context.inventory.etcd_hosts
    blank = [host for host, one in context.found(members) if one.etcd_data and not one.etcd_data["has_data"]]
    keep_etcd = len(members) - len(blank) >= majority(len(members))
    return Route(restore_run(context, keep_etcd=keep_etcd), when="to rebuild the control planes")


def _obstacle_to_keeping_etcd(context: Context) -> str:
    members = context.inventory.etcd_hosts
    running = dict(context.found(set(members).difference(state.hosts_to_repair(context.inventory, context.facts))))
    if len(running) < majority(len(members)):
        return "does not run on a majority of its hosts"
    return "is in a key rotation" if any(one.rotation and one.rotation.is_midway for one in running.values()) else ""


def check_kept_etcd(context: Context) -> Iterator[Finding]:
    inventory = context.inventory
    is_kept = inventory.etcd_hosts and inventory.flag(KEEP_ETCD)
    if is_kept and (obstacle := _obstacle_to_keeping_etcd(context)):
        discard = Route(restore_run(context, inventory.confirmed_lost, False), when="to use the data in the backup")
        fix = advise(Route(Run("check"), when="to see whether it can be repaired"), discard)
        yield Finding("E1362", "etcd", "", f"cannot be kept, because it {obstacle}", fix)


def _peers(facts: HostFacts) -> Iterator[Peer]:
    """The servers that one host knows of: from its files, from etcd and from the API."""
    yield from facts.peers or ()
    for member in facts.etcd_members:
        address = next((urlsplit(url).hostname or "" for url in member["peer_urls"]), "")
        yield Peer(member["name"], address, True, member["healthy"] or member["revision"] is not None)
    for node in () if facts.restoring else facts.cluster_nodes:  # restored Nodes have the status in the backup
        if "control-plane" in node["roles"]:
            yield Peer(node["name"], node["internal_ip"], False, node["ready"])


def _witnesses(context: Context) -> dict[str, list[str]]:
    """For each server, the hosts that see it running. The key is its host in the inventory, else its name or address.

    The address decides, because the inventory may have given the name of a running server to another machine.
    """
    inventory = context.inventory
    servers = [host for group in ("kube_control_plane", "etcd") for host in inventory.groups.get(group, ())]
    by_name = {inventory.node_name(host): host for host in servers}
    by_address = {canonical(address): host for host in servers for address in context.addresses(host)}
    by_address |= {one.address: host for host, facts in context.found(servers) for one in facts.addresses or ()}
    reports = [(host, peer) for host, facts in context.facts.items() for peer in _peers(facts)]
    names = {peer.address: peer.name for _host, peer in reports if peer.name}
    is_unmanaged = any(
        changes.has_unmanaged_etcd(inventory, one.cluster_configuration) for one in context.facts.values()
    )
    keeps_etcd = is_unmanaged or inventory.flag(KEEP_ETCD)
    found: dict[str, list[str]] = {}
    for witness, peer in reports:
        if endpoint.is_loopback(peer.address) or (peer.is_etcd and keeps_etcd):
            continue
        name = peer.name or names.get(peer.address, peer.address)
        key = by_address.get(canonical(peer.address)) or by_name.get(name, name)
        if key in context.facts and parse_address(peer.address) and canonical(peer.address) not in by_address:
            key = peer.address
        found.setdefault(key, []).extend([witness] if peer.responds else [])
    return found


def check_unlisted_servers(context: Context) -> Iterator[Finding]:
    """Check that the inventory has every running server, and name those that the restore leaves out."""
    inventory = context.inventory
    listed = {host for group in ("kube_control_plane", "etcd") for host in inventory.groups.get(group, ())}
    witnesses = _witnesses(context)
    unlisted = {name: seen_by for name, seen_by in witnesses.items() if name not in listed}
    if running := sorted(name for name, seen_by in unlisted.items() if seen_by):
        problem = (
            f"lacks running control planes or etcd members ({', '.join(running)}); a restore would split the cluster"
        )
        fix = advise(
            # They may have newer data than the backup, which cluster.yml would point out.
            Route(HostAction.ADD_TO_INVENTORY.of(*running), *([] if context.existing() else [Run("cluster")])),
            Route(HostAction.REPLACE.of(*running), when="if they are no longer needed"),
        )
        yield Finding("E1350", "inventory", "", problem, fix)
    absent = {*unlisted, *listed.intersection(inventory.confirmed_lost)} - context.facts.keys()
    if left_out := sorted(name for name in absent if not witnesses.get(name)):
        problem = "will not be part of the restored cluster, and may still have the old data"
        fix = advise(Route(HostAction.REPLACE.of(*left_out), when="before they return to the network"))
        yield Finding("W1352", ", ".join(left_out), "", problem, fix)


def _irreplaceable(context: Context, lost: Iterable[str]) -> list[str]:
    """Those of the lost hosts without which there is no control plane, no etcd or no API endpoint."""
    inventory, gone = context.inventory, set(lost)
    groups = [inventory.control_planes, inventory.etcd_hosts, inventory.load_balancers]
    if inventory.flag(KEEP_ETCD):  # a lost host would stay a member
        groups += [(host,) for host in inventory.groups.get("etcd", ())]
    addresses = cluster.first_addresses(inventory, context.facts)
    api = endpoint.decide(inventory, addresses, inventory.control_planes[0])
    if api.kind == endpoint.USER:
        targets = {ip for facts in context.facts.values() for ip in (facts.resolved or {}).get(api.host, ())}
        owners = {address: host for host, address in addresses.items()}
        groups.append(tuple(owners.get(target, "") for target in sorted(targets or {api.host})))
    return list(dict.fromkeys(host for hosts in groups if gone.issuperset(hosts) for host in hosts))


def check_servers_reachable(context: Context) -> Iterator[Finding]:
    """Check that the restore reaches every server that is not confirmed lost, and the API endpoint."""
    inventory, confirmed = context.inventory, context.inventory.confirmed_lost
    servers = (*inventory.control_planes, *inventory.etcd_hosts)
    missing = [host for host in servers if host not in context.facts and host not in confirmed]
    needed = _irreplaceable(context, {*missing, *confirmed, *context.lost} - set(context.facts))
    if missing:
        lost = [host for host in (*confirmed, *missing) if host not in needed]
        steps = [HostAction.REPLACE.of(*needed)] if needed else []
        fix = advise(HostAction.START.of(*missing), Route(*steps, restore_run(context, lost), when="if lost for good"))
        problem = "cannot be restored on hosts that are unreachable or excluded by --limit"
        yield Finding("E2364", "cluster", "", f"{problem}: {', '.join(missing)}", fix)
    elif needed:
        again = restore_run(context, (host for host in confirmed if host not in needed))
        fix = advise(Route(HostAction.START.of(*needed), again), Route(HostAction.REPLACE.of(*needed), again))
        yield Finding("E1015", "cluster", "", f"would have no working API without {', '.join(needed)}", fix)


def check_lost_hosts(context: Context) -> Iterator[Finding]:
    """Check that no host reaches a lost one. In a network partition, the lost majority may still be serving."""
    confirmed = context.inventory.confirmed_lost
    if not confirmed:
        return
    witnesses = _witnesses(context)
    unknown = [host for host in confirmed if host not in context.inventory.hosts and host not in witnesses]
    reachable = [host for host in confirmed if host in context.facts]
    running = [host for host in confirmed if witnesses.get(host) and host not in reachable]
    problems = [
        *(f"{host} is not in the inventory" for host in unknown),
        *(f"{host} is reachable" for host in reachable),
        *(f"{host} is running according to {witnesses[host][0]}" for host in running),
    ]
    if problems:
        steps = [HostAction.START.of(*running)] if running else []
        again = restore_run(context, (host for host in confirmed if host not in (*unknown, *reachable, *running)))
        yield Finding("E1351", LOST, "", "; ".join(problems), advise(Route(*steps, again)))


def check_returned_members(context: Context) -> Iterator[Finding]:
    """Check that no external etcd host has data from before a restore. The API servers must not connect to it."""
    first = context.first_control_plane()
    if first is None or not first.etcd_members:
        return
    members = {value for member in first.etcd_members for value in (member["name"], *member["peer_urls"])}
    in_use = set(flag_value(first.api_server_settings, "etcd-servers").split(","))

    def has_returned(host: str, facts: HostFacts) -> bool:
        addresses = context.addresses(host)
        # An interrupted replacement also leaves data without a member, but stopped, and the next run finishes it.
        is_being_replaced = str(ETCD_PEER_PORT) not in (facts.ports or ()) and in_use & {
            *map(etcd_client_url, addresses)
        }
        has_data = facts.etcd_data and facts.etcd_data["has_data"]
        return bool(has_data and not is_being_replaced and members.isdisjoint([host, *map(etcd_peer_url, addresses)]))

    returned = [host for host, facts in context.found(context.inventory.etcd_hosts) if has_returned(host, facts)]
    # Members may have other names and peer URLs than the inventory suggests. Then nothing shows who is not a member.
    hosts = context.inventory.etcd_hosts
    known = {*hosts, *(etcd_peer_url(address) for host in hosts for address in context.addresses(host))}
    if returned and all(known & {member["name"], *member["peer_urls"]} for member in first.etcd_members):
        problem = f"on {', '.join(returned)} does not belong to a member of the etcd cluster that the API servers use"
        yield Finding(
            "E1353", "etcd data", "", problem, advise(Route(HostAction.REPLACE.of(*returned), Run("cluster")))
        )


HOST_RULES = (
    HostRule("E1362", check_kept_etcd, runs_for={RESTORE}),
    HostRule("E1350", check_unlisted_servers, runs_for={RESTORE}),
    HostRule("E2364", check_servers_reachable, runs_for={RESTORE}),
    HostRule("E1351", check_lost_hosts, runs_for={RESTORE}),
    HostRule("E1353", check_returned_members, runs_for={BUILD}),
)
