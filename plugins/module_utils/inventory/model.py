# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The whole inventory for the checks and the plan: groups, hosts, and the typed values of the public variables."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple, Union

from .codes import CATALOGUE, ERROR
from .variables import HOST, VARIABLES, default_of

IPAddress = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]
IPNetwork = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]

# When an error stops a run. What looks like a mistake before the first build is harmless in a cluster that runs with
# it. The last two differ only where the inventory is checked alone, so that nobody knows whether a cluster exists.
ALWAYS = "always"
UNLESS_CLUSTER_EXISTS = "unless the cluster exists"
IF_CLUSTER_IS_NEW = "if the cluster is new"


@lru_cache(maxsize=8192)  # rules ask for the same few addresses over and over
def parse_address(text: str) -> IPAddress | None:
    """An IP address, or None. Addresses with a zone (`%eth0`) or with leading zeros are not accepted."""
    try:
        return ipaddress.ip_address(text) if "%" not in text else None
    except ValueError:
        return None


def in_subnet(address: str, neighbour: str, prefix: int) -> bool:
    """Whether `address` is in the same subnet as `neighbour`, which has this prefix length."""
    first, second = parse_address(address), parse_address(neighbour)
    if first is None or second is None or first.version != second.version:
        return False
    shift = first.max_prefixlen - prefix
    return int(first) >> shift == int(second) >> shift


def split_list(text: str) -> list[str]:
    """The parts of a comma separated value, without blanks around them; none if the value is empty."""
    return [part.strip() for part in text.split(",")] if text.strip() else []


@lru_cache(maxsize=64)
def parse_networks(text: str) -> tuple[IPNetwork, ...]:
    """The ranges of a comma separated list. Invalid parts are left out: another check reports them."""
    networks: list[IPNetwork] = []
    for part in split_list(text):
        if "/" not in part:
            continue
        try:
            networks.append(ipaddress.ip_network(part, strict=False))
        except ValueError:
            continue
    return tuple(networks)


class Unread(NamedTuple):
    """A part of the inventory that Ansible left out.

    `line` is 0 for a whole file. Without `fix`, `wrong` is what Ansible's parser says of the line `text`.
    """

    file: str
    line: int
    wrong: str
    fix: str = ""
    text: str = ""
    code: str = "0118"
    blocks: str = ALWAYS

    @property
    def is_fatal(self) -> bool:
        """Whether hosts or required variables may be missing, so that nothing else can be checked."""
        return self.blocks == ALWAYS and CATALOGUE[self.code].severity == ERROR


class Orphan(NamedTuple):
    """Variables that Ansible reads for nobody: no group or host is called `owner`.

    They are shared if they lie beside the playbook, or somewhere else behind a link: other inventories may use them.
    """

    file: str
    owner: str
    variables: tuple[str, ...]
    is_shared: bool = False


@dataclass
class RawInventory:
    """The inventory before any check. All mappings except `groups` are host -> variable -> something."""

    groups: dict[str, list[str]] = field(default_factory=dict)
    values: dict[str, dict[str, object]] = field(default_factory=dict)
    """Variables that begin with kube_."""
    plain: dict[str, dict[str, object]] = field(default_factory=dict)
    """Ansible's own variables, such as ansible_host."""
    origins: dict[str, dict[str, str]] = field(default_factory=dict)
    """The file a variable comes from."""
    broken: dict[str, dict[str, str]] = field(default_factory=dict)
    """Variables whose template or vault failed, with Ansible's reason."""
    misspelt: dict[str, dict[str, str]] = field(default_factory=dict)
    """Variables that look like one that Ansible connects with, and this one, which the host does not have."""
    repeated: dict[str, str] = field(default_factory=dict)
    """Variables that stand twice in a file, with this file."""
    exposed: dict[str, dict[str, str]] = field(default_factory=dict)
    """Secrets in plain text in a file that everybody may read, with the file's mode."""
    partly_applied: dict[str, str] = field(default_factory=dict)
    """Variables of roles that replace a kube_* variable which other roles still read, with their file."""
    missing_files: frozenset[str] = frozenset()
    """Files on the controller that a variable names but that do not exist."""
    occupied: dict[str, str] = field(default_factory=dict)
    """Paths for the administrator's kubeconfig that are in use, with what is there."""
    orphans: tuple[Orphan, ...] = ()
    """Variables in group_vars and host_vars that no host gets."""
    hidden: set[str] = field(default_factory=lambda: {name for name in VARIABLES if VARIABLES[name].secret})
    """Variables whose values no message shows: secrets, and what is encrypted or made from something encrypted."""
    stored_confirmations: dict[str, dict[str, str]] = field(default_factory=dict)
    """Confirmations for this run that do not come from the command line, with their file."""
    unread: tuple[Unread, ...] = ()
    """What Ansible could not read, or read differently than it was meant. If a part is fatal, the rest is empty."""
    addons: Mapping[str, Mapping[str, object]] = field(default_factory=dict)
    """The files of all add-ons by name, if the inventory chooses some."""
    deferred: Mapping[str, Any] = field(default_factory=dict)
    """What the inventory check of this run returned for later tasks: see `checks.report.Report.deferred`."""

    def forget(self, name: str) -> None:
        """Remove a variable from all hosts."""
        for values in (*self.values.values(), *self.plain.values()):
            values.pop(name, None)
        for texts in (*self.broken.values(), self.repeated):
            texts.pop(name, None)


class Inventory:
    """Groups, hosts and values. An unset or invalid value is replaced by its default.

    `values` and `origins` are per host: variable -> value, and variable -> the file it comes from.
    `plain` are variables Ansible itself knows (ansible_host and the like), per host.
    """

    def __init__(
        self,
        groups: Mapping[str, Sequence[str]],
        values: Mapping[str, Mapping[str, object]],
        origins: Mapping[str, Mapping[str, str]] | None = None,
        plain: Mapping[str, Mapping[str, object]] | None = None,
        today: date = date.min,
        secrets: Mapping[str, Sequence[object]] | None = None,
        addons: Mapping[str, Mapping[str, object]] | None = None,
        deferred: Mapping[str, Any] | None = None,
    ) -> None:
        self.groups: dict[str, tuple[str, ...]] = {name: tuple(members) for name, members in groups.items()}
        self.values = values
        self.origins: Mapping[str, Mapping[str, str]] = origins or {}
        self.plain: Mapping[str, Mapping[str, object]] = plain or {}
        self.control_planes = self.groups.get("kube_control_plane", ())
        self.load_balancers = self.groups.get("load_balancer", ())
        self.etcd_hosts = self.groups.get("etcd", ())
        self._pod_hosts = frozenset(self.groups.get("kube_node", ()))
        self._control_plane_set = frozenset(self.control_planes)
        self.workers = tuple(host for host in self.groups.get("kube_node", ()) if host not in self._control_plane_set)
        self.nodes = self.control_planes + self.workers
        self.hosts = tuple(dict.fromkeys(self.nodes + self.load_balancers + self.etcd_hosts))
        """Every host of these groups once, in their order."""
        self.today = today
        """The date for end-of-life checks."""
        self.secrets: Mapping[str, Sequence[object]] = secrets or {}
        """Variables whose values no message shows, with all that is set for them."""
        self.addons: Mapping[str, Mapping[str, object]] = addons or {}
        """The files of all add-ons by name, if the inventory chooses some."""
        self.deferred: Mapping[str, Any] = deferred or {}
        """What the inventory check of this run returned for later tasks."""
        self.invalid = frozenset(self.deferred.get("invalid", ()))
        """Variables with an error that did not stop this run. They read as unset on the hosts with the error."""
        self._deciding_hosts = {name: host for host in reversed(self.hosts) for name in values.get(host, {})}

    def with_value(self, name: str, value: object) -> Inventory:
        """A copy in which all hosts have this value."""
        values = {host: {**self.values.get(host, {}), name: value} for host in (*self.values, *self.hosts)}
        rest = (self.origins, self.plain, self.today, self.secrets, self.addons, self.deferred)
        return Inventory(self.groups, values, *rest)

    def has(self, host: str, name: str) -> bool:
        """Whether the host has a usable value of its own for the variable."""
        return name in self.values.get(host, {})

    def host_value(self, host: str, name: str) -> object:
        """The host's value of a public variable, or the variable's default."""
        mine = self.values.get(host, {})
        return mine[name] if name in mine else default_of(name)

    def deciding_host(self, name: str) -> str:
        """The host whose value counts for the whole cluster: the first one that has it, "" if none has."""
        return self._deciding_hosts.get(name, "")

    def value(self, name: str) -> object:
        """The cluster's value of a public variable."""
        host = self.deciding_host(name)
        return self.host_value(host, name) if host else default_of(name)

    def text(self, name: str, host: str = "") -> str:
        """A variable of kind str: the host's value, or the cluster's when no host is given."""
        return str(self.host_value(host, name) if host else self.value(name))

    def number(self, name: str) -> int:
        """A variable of kind int."""
        value = self.value(name)
        return value if isinstance(value, int) else 0

    def flag(self, name: str, host: str = "") -> bool:
        """A variable of kind bool."""
        return (self.host_value(host, name) if host else self.value(name)) is True

    def holders(self, name: str) -> tuple[str, ...]:
        """The hosts whose values count: all nodes, or "" if the cluster has one value."""
        return self.nodes if VARIABLES[name].scope == HOST else ("",)

    def strings(self, name: str, host: str = "") -> list[str]:
        """A variable of kind list."""
        value = self.host_value(host, name) if host else self.value(name)
        return [str(item) for item in value] if isinstance(value, list) else []

    def records(self, name: str, host: str = "") -> list[dict[str, object]]:
        """A variable of kind args or taints."""
        value = self.host_value(host, name) if host else self.value(name)
        return [dict(item) for item in value if isinstance(item, dict)] if isinstance(value, list) else []

    def mapping(self, name: str, host: str = "") -> dict[str, object]:
        """A variable of kind dict."""
        value = self.host_value(host, name) if host else self.value(name)
        return dict(value) if isinstance(value, dict) else {}

    def origin(self, name: str, host: str = "") -> str:
        """The file that a value comes from, "" if Ansible does not know it."""
        return self.origins.get(host or self.deciding_host(name), {}).get(name, "")

    def plain_text(self, host: str, name: str) -> str:
        """A variable of Ansible's own as text, "" when unset."""
        value = self.plain.get(host, {}).get(name)
        return "" if value is None else str(value)

    def node_name(self, host: str) -> str:
        """The name of the host's Node object."""
        return self.text("kube_node_name", host) or host

    def takes_pods(self, host: str) -> bool:
        """Whether ordinary pods may run on the host, because it is in kube_node."""
        return host in self._pod_hosts

    def is_control_plane(self, host: str) -> bool:
        """Whether the host is in kube_control_plane."""
        return host in self._control_plane_set

    def declared_addresses(self, host: str) -> list[str]:
        """The node addresses that variables declare: kube_node_ip, or else ansible_host or the name if it is an IP.

        With dual stack there are two, separated by a comma. They are not checked here.
        """
        declared = self.text("kube_node_ip", host)
        if declared:
            return split_list(declared)
        for candidate in (self.plain_text(host, "ansible_host"), host):
            if candidate:
                return [candidate] if parse_address(candidate) else []
        return []

    def pod_networks(self) -> tuple[IPNetwork, ...]:
        """The pod ranges."""
        return parse_networks(self.text("kube_pod_subnet"))

    def service_networks(self) -> tuple[IPNetwork, ...]:
        """The service ranges."""
        return parse_networks(self.text("kube_service_subnet"))
