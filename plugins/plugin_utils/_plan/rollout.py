# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts take part in a rollout of host settings, in which order, and which probes verify each of them."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property

from ...module_utils._core.addresses import join_host_port
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory, parse_networks
from . import dns, unmanaged

WORKER, SERVER = "worker", "server"
# (offset in the service CIDR, port) of the Services `kubernetes` and `kube-dns`.
_SERVICES = ((1, 443), (10, 53))


@dataclass(frozen=True)
class Rollout:
    """Plans the rolling update of host settings. `moving_hosts` still serve an old API endpoint."""

    inventory: Inventory
    facts: Mapping[str, HostFacts]
    addresses: Mapping[str, str]
    haproxy_hosts: Collection[str]
    moving_hosts: Collection[str] = ()

    def in_service(self, host: str) -> bool:
        """Whether the host is a running node or load balancer. All other hosts are set up in parallel."""
        host_facts = self.facts.get(host)
        return host_facts is not None and (
            host_facts.state == COMPLETE or (self._has_joined_nodes and self._is_running_load_balancer(host))
        )

    def step(self, host: str) -> str:
        """What host_setup does in the parallel phase: `stage` the change for the rollout, `apply` it now, or `none`.

        Two cases need `apply`. A new virtual IP or router ID must reach all keepalived peers at once, or they ignore
        each other. And when all control planes are lost, no probe can pass until kubeadm init has run.
        """
        if not self.in_service(host):
            return "none"
        return "apply" if self.is_recovering or self._changes_vrrp(host) else "stage"

    @cached_property
    def is_recovering(self) -> bool:
        """Whether the cluster has lost all control planes but still has workers."""
        states = (self.facts[host].state for host in self.inventory.control_planes if host in self.facts)
        return self._has_joined_nodes and COMPLETE not in states

    def _changes_vrrp(self, host: str) -> bool:
        if host not in self.inventory.load_balancers or not self.inventory.text("kube_api_vip"):
            return False
        balancer = self.facts[host].load_balancer
        router_id = balancer.get("router_id") if balancer else None
        return host in self.moving_hosts or router_id not in (None, self.inventory.number("kube_api_vip_router_id"))

    def order(self) -> list[str]:
        """The rollout order: workers, load balancers, control planes. The virtual IP holder is last in its group."""
        hosts = [host for host in self.inventory.hosts if self.in_service(host)]
        return sorted(
            hosts,
            key=lambda host: (self._tier(host) == SERVER, self.inventory.is_control_plane(host), self._has_vip(host)),
        )

    def host(self, host: str) -> dict[str, object]:
        """A host's rollout settings: its step (see `step`), the group that it rolls out with, and its probe options."""
        if not self.in_service(host):
            return {"step": "none", "tier": "", "probes": {}, "keeps_runtime": False, "vip_peers": []}
        probes: dict[str, object] = {"load_balancer": host in self.haproxy_hosts}
        if self.facts[host].state == COMPLETE:
            probes.update(node_name=self.inventory.node_name(host), services=self._service_addresses)
        if host in self._api_servers:
            probes.update(api_server=self._api_servers[host], api_server_peers=_peer_addresses(self._api_servers, host))
        if host in self._load_balancers and self.step(host) == "stage":
            probes["load_balancer_peers"] = _peer_addresses(self._load_balancers, host)
        # During a restore, manual changes to a worker's containerd are kept and do not stop the run.
        keeps_runtime = self.is_recovering and self.facts[host].state == COMPLETE
        return {
            "step": self.step(host),
            "tier": self._tier(host),
            "probes": probes,
            "keeps_runtime": keeps_runtime,
            "vip_peers": _peer_addresses(self._vip_candidates, host) if host in self._load_balancers else [],
        }

    @cached_property
    def _vip_candidates(self) -> dict[str, str]:
        def may_run_keepalived(host: str) -> bool:
            balancer = self.facts[host].load_balancer if host in self.facts else None
            return balancer["keepalived_active"] if balancer else True

        return {host: address for host, address in self._load_balancers.items() if may_run_keepalived(host)}

    @cached_property
    def _has_joined_nodes(self) -> bool:
        return any(host_facts.state == COMPLETE for host_facts in self.facts.values())

    def _is_running_load_balancer(self, host: str) -> bool:
        host_facts = self.facts[host]
        configured = (host_facts.load_balancer and host_facts.load_balancer["binds"]) or (
            host_facts.existing_setup and host_facts.existing_setup.haproxy
        )
        return host in self.inventory.load_balancers and bool(configured)

    def _tier(self, host: str) -> str:
        return SERVER if self.inventory.is_control_plane(host) or host in self.inventory.load_balancers else WORKER

    def _has_vip(self, host: str) -> bool:
        return host in self._holders or self.facts[host].interface_of(self.inventory.text("kube_api_vip")) is not None

    @cached_property
    def _holders(self) -> list[str]:
        return unmanaged.holders(self.inventory, self.facts)

    @cached_property
    def _service_addresses(self) -> list[str]:
        networks = parse_networks(self.inventory.text("kube_service_subnet"))[:1]
        services = [
            join_host_port(str(network[offset]), port)
            for network in networks
            for offset, port in _SERVICES
            if offset < network.num_addresses
        ]
        own_dns = dns.name_servers(self.inventory) if dns.is_disabled(self.inventory) else []
        return [*services[:1], join_host_port(own_dns[0], 53)] if own_dns else services

    @cached_property
    def _api_servers(self) -> dict[str, str]:
        """host:port of each API server, including unreachable control planes but not those that have yet to join."""
        port = self.inventory.number("kube_api_port")
        return {
            host: join_host_port(self.addresses[host], port)
            for host in self.inventory.control_planes
            if self.addresses[host] and (host not in self.facts or self.facts[host].state == COMPLETE)
        }

    @cached_property
    def _load_balancers(self) -> dict[str, str]:
        """The current host:port of each running or unreachable load balancer."""
        endpoints = {}
        for host in self.inventory.load_balancers:
            if host not in self.facts and self.inventory.is_for_restore:
                continue  # a restore must update the backends even of the last load balancer
            if self.addresses[host] and (host not in self.facts or self._is_running_load_balancer(host)):
                balancer = self.facts[host].load_balancer if host in self.facts else None
                binds = balancer["binds"] if balancer else []
                port = binds[0].rpartition(":")[2] if binds else self.inventory.number("kube_load_balancer_port")
                endpoints[host] = join_host_port(self.addresses[host], port)
        return endpoints


def _peer_addresses(addresses: Mapping[str, str], host: str) -> list[str]:
    return [address for other, address in addresses.items() if other != host]
