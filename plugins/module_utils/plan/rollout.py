# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts take part in a rollout of host settings, in which order, and which probes verify each of them."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property

from ..core.addresses import join_host_port
from ..facts.model import HostFacts
from ..inventory.model import Inventory, parse_networks
from ..kubeadm.host_state import COMPLETE

WORKER, SERVER = "worker", "server"
# kubeadm's offsets of the Services `kubernetes` and `kube-dns` in the service CIDR, and their ports.
_SERVICES = ((1, 443), (10, 53))


@dataclass(frozen=True)
class Rollout:
    """`addresses` are the node addresses. `balancers` have haproxy. `moving` also serve a former endpoint."""

    inventory: Inventory
    facts: Mapping[str, HostFacts]
    addresses: Mapping[str, str]
    balancers: Collection[str]
    moving: Collection[str] = ()

    def in_service(self, host: str) -> bool:
        """Whether the host has something to lose. All others are prepared at once."""
        own = self.facts.get(host)
        return own is not None and (own.state == COMPLETE or (self._has_nodes and self._balances(host)))

    def step(self, host: str) -> str:
        """What host_setup does while all hosts are prepared.

        Some changes cannot go host by host. keepalived ignores a peer with other virtual IPs or another router ID, so
        all of them change together. After the loss of all control planes, no host works until init is done.
        """
        if not self.in_service(host):
            return "none"
        return "apply" if self.is_recovering or self._changes_vrrp(host) else "stage"

    @cached_property
    def is_recovering(self) -> bool:
        """Whether workers are left of a cluster that has lost all control planes."""
        states = (self.facts[host].state for host in self.inventory.control_planes if host in self.facts)
        return self._has_nodes and COMPLETE not in states

    def _changes_vrrp(self, host: str) -> bool:
        if host not in self.inventory.load_balancers or not self.inventory.text("kube_api_vip"):
            return False
        balancer = self.facts[host].load_balancer
        router_id = balancer.get("router_id") if balancer else None
        return host in self.moving or router_id not in (None, self.inventory.number("kube_api_vip_router_id"))

    def order(self) -> list[str]:
        """Workers, load balancers, control planes. The holder of the virtual IP is the last of its group."""
        hosts = [host for host in self.inventory.hosts if self.in_service(host)]
        return sorted(
            hosts,
            key=lambda host: (self._tier(host) == SERVER, self.inventory.is_control_plane(host), self._has_vip(host)),
        )

    def host(self, host: str) -> dict[str, object]:
        """The step of a host, its tier, and the options for its probes."""
        if not self.in_service(host):
            return {"step": "none", "tier": "", "probes": {}, "keeps_runtime": False}
        probes: dict[str, object] = {"load_balancer": host in self.balancers}
        if self.facts[host].state == COMPLETE:
            probes.update(node_name=self.inventory.node_name(host), services=self._services)
        if host in self._api_servers:
            probes.update(api_server=self._api_servers[host], api_server_peers=_others(self._api_servers, host))
        if host in self._load_balancers and self.step(host) == "stage":
            probes["load_balancer_peers"] = _others(self._load_balancers, host)
        # A restore neither stops for manual changes of a worker's containerd, nor discards them.
        keeps_runtime = self.is_recovering and self.facts[host].state == COMPLETE
        return {"step": self.step(host), "tier": self._tier(host), "probes": probes, "keeps_runtime": keeps_runtime}

    @cached_property
    def _has_nodes(self) -> bool:
        return any(own.state == COMPLETE for own in self.facts.values())

    def _balances(self, host: str) -> bool:
        own = self.facts[host]
        configured = (own.load_balancer and own.load_balancer["binds"]) or (
            own.existing_setup and own.existing_setup.haproxy
        )
        return host in self.inventory.load_balancers and bool(configured)

    def _tier(self, host: str) -> str:
        return SERVER if self.inventory.is_control_plane(host) or host in self.inventory.load_balancers else WORKER

    def _has_vip(self, host: str) -> bool:
        return self.facts[host].interface_of(self.inventory.text("kube_api_vip")) is not None

    @cached_property
    def _services(self) -> list[str]:
        networks = parse_networks(self.inventory.text("kube_service_subnet"))[:1]
        return [
            join_host_port(str(network[offset]), port)
            for network in networks
            for offset, port in _SERVICES
            if offset < network.num_addresses
        ]

    @cached_property
    def _api_servers(self) -> dict[str, str]:
        """The API servers that clients rely on: unreachable ones count, joining ones do not."""
        port = self.inventory.number("kube_api_port")
        return {
            host: join_host_port(self.addresses[host], port)
            for host in self.inventory.control_planes
            if self.addresses[host] and (host not in self.facts or self.facts[host].state == COMPLETE)
        }

    @cached_property
    def _load_balancers(self) -> dict[str, str]:
        """The same for load balancers, at the port that each serves now."""
        found = {}
        for host in self.inventory.load_balancers:
            if self.addresses[host] and (host not in self.facts or self._balances(host)):
                balancer = self.facts[host].load_balancer if host in self.facts else None
                binds = balancer["binds"] if balancer else []
                port = binds[0].rpartition(":")[2] if binds else self.inventory.number("kube_load_balancer_port")
                found[host] = join_host_port(self.addresses[host], port)
        return found


def _others(addresses: Mapping[str, str], host: str) -> list[str]:
    return [address for other, address in addresses.items() if other != host]
