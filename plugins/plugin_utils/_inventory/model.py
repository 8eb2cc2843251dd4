# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The whole inventory for the checks and the plan: groups, hosts, and the typed values of the public variables."""

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache
from typing import NamedTuple, Self, TypedDict

from ...module_utils._core.module import Json
from .codes import ERROR, severity
from .variables import HOST, VARIABLES, default_of

type IPAddress = ipaddress.IPv4Address | ipaddress.IPv6Address
type IPNetwork = ipaddress.IPv4Network | ipaddress.IPv6Network

# The values of `Finding.blocks`, which says when an error stops a run. Some settings are rejected for a new cluster but
# tolerated in a running one. The last two values differ only if no facts were gathered, so that it is unknown whether a
# cluster exists: UNLESS_CLUSTER_EXISTS then stops the run, and IF_CLUSTER_IS_NEW does not.
ALWAYS = "always"
UNLESS_CLUSTER_EXISTS = "unless the cluster exists"
IF_CLUSTER_IS_NEW = "if the cluster is new"


@lru_cache(maxsize=8192)  # the checks parse the same few addresses many times
def parse_address(text: str) -> IPAddress | None:
    """An IP address, or None. Addresses with a zone (`%eth0`) or with leading zeros are not accepted."""
    try:
        return ipaddress.ip_address(text) if "%" not in text else None
    except ValueError:
        return None


def in_subnet(address: str, subnet_address: str, prefix: int) -> bool:
    """Whether `address` is in the subnet `subnet_address`/`prefix`."""
    first, second = parse_address(address), parse_address(subnet_address)
    if first is None or second is None or first.version != second.version:
        return False
    shift = first.max_prefixlen - prefix
    return int(first) >> shift == int(second) >> shift


def split_list(text: str) -> list[str]:
    """The items of a comma-separated value, stripped of whitespace. An empty value has none."""
    return [part.strip() for part in text.split(",")] if text.strip() else []


@lru_cache(maxsize=64)
def parse_networks(text: str) -> tuple[IPNetwork, ...]:
    """The CIDRs in a comma-separated list. Invalid items are skipped: a check reports them."""
    networks: list[IPNetwork] = []
    for part in split_list(text):
        if "/" not in part:
            continue
        try:
            networks.append(ipaddress.ip_network(part, strict=False))
        except ValueError:
            continue
    return tuple(networks)


class SkippedSource(NamedTuple):
    """A part of the inventory that Ansible skipped. `line` is 0 for a whole file."""

    file: str
    line: int
    message: str
    fix: str
    code: str = "E0118"
    blocks: str = ALWAYS

    @property
    def is_fatal(self) -> bool:
        """Whether hosts or required variables may be missing, so that nothing else can be checked."""
        return self.blocks == ALWAYS and severity(self.code) == ERROR


class Orphan(NamedTuple):
    """Variables that apply to no host, because no group or host is named `owner`.

    `is_shared` means that other inventories may use the file, because it is next to the playbook or symlinked.
    """

    file: str
    owner: str
    variables: tuple[str, ...]
    is_shared: bool = False


class Source(NamedTuple):
    """The text of a file on the controller, or why it cannot be used."""

    text: str = ""
    problem: str = ""
    unresolved: tuple[str, ...] = ()  # in a task file, the keys that are neither installed modules nor keywords


class Output(NamedTuple):
    """A file or directory that the run writes on the controller."""

    variable: str
    path: str
    problem: str = ""  # why it cannot be written
    is_required: bool = False  # whether such a problem stops the run
    deleted_with: str = ""  # what it does not outlive, such as "this CI job"


class SavedKubeconfig(TypedDict):
    """What is at the path of a kubeconfig on the controller."""

    path: str
    server: str  # "" if there is no kubeconfig
    ca: str  # the hash of its CA, "" if it is unknown
    is_tracked: bool  # by git


class Joined(NamedTuple):
    """What the cluster says about the inventory's nodes. It takes precedence over the inventory."""

    names: Mapping[str, str] = {}  # the node name of each host that has joined
    regrouped: frozenset[str] = frozenset()  # the hosts that were put back into the group of their current role


class Deferred(TypedDict, total=False):
    """The result of validate_inventory that later tasks of the run need."""

    operation: str
    findings: list[Json]  # each Finding that did not stop the run, as a dict
    postponed: list[Json]  # the unprinted findings about a kubespray inventory
    invalid: dict[str, list[str]]  # the hosts on which each variable is invalid
    kubeconfig: SavedKubeconfig  # the admin kubeconfig, if a conflict with it stops the operation
    backup_deleted_with: str  # see `Output.deleted_with`
    time: float  # when the inventory was validated


@dataclass
class RawInventory:
    """The inventory before any check. Nested mappings are keyed by host and then by variable."""

    groups: dict[str, list[str]] = field(default_factory=dict)
    values: dict[str, dict[str, object]] = field(default_factory=dict)
    """Variables that start with kube_."""
    plain: dict[str, dict[str, object]] = field(default_factory=dict)
    """Ansible's own variables, such as ansible_host."""
    origins: dict[str, dict[str, str]] = field(default_factory=dict)
    """The file a variable comes from."""
    broken: dict[str, dict[str, str]] = field(default_factory=dict)
    """Variables whose template or vault failed, with Ansible's reason."""
    misspelt: dict[str, dict[str, str]] = field(default_factory=dict)
    """Likely misspellings of an Ansible connection variable, with the correct name."""
    repeated: dict[str, str] = field(default_factory=dict)
    """Variables that are defined twice in one file, with that file."""
    exposed: dict[str, dict[str, str]] = field(default_factory=dict)
    """Plaintext secrets in a world-readable file, with the file's mode."""
    reserved: tuple[str, ...] = ()
    """Groups and hosts that have the name of one of the plan's groups."""
    missing_files: frozenset[str] = frozenset()
    """Files on the controller that are referenced by a variable but do not exist."""
    sources: dict[str, Source] = field(default_factory=dict)
    """The files on the controller referenced by kube_manifests, and by `src` in kube_control_plane_files."""
    occupied: dict[str, str] = field(default_factory=dict)
    """Paths for the admin kubeconfig that are in use, with a description of the existing file."""
    outputs: tuple[Output, ...] = ()
    orphans: tuple[Orphan, ...] = ()
    """Variables in group_vars and host_vars that apply to no host."""
    hidden: set[str] = field(default_factory=lambda: {name for name in VARIABLES if VARIABLES[name].secret})
    """Variables that are redacted in messages: secrets, encrypted values, and values derived from them."""
    stored_confirmations: dict[str, dict[str, str]] = field(default_factory=dict)
    """Confirmation variables that are set in a file instead of with `-e`, with that file."""
    unread: tuple[SkippedSource, ...] = ()
    """Parts that Ansible skipped or misread. If one is fatal, all other fields are empty."""
    addons: Mapping[str, Mapping[str, object]] = field(default_factory=dict)
    """The definitions of all add-ons by name, if the inventory enables any."""
    deferred: Deferred = field(default_factory=Deferred)


class Inventory:
    """Groups, hosts and values. An unset or invalid value reads as its default. See RawInventory for the attributes."""

    def __init__(
        self,
        groups: Mapping[str, Sequence[str]],
        values: Mapping[str, Mapping[str, object]],
        origins: Mapping[str, Mapping[str, str]] | None = None,
        plain: Mapping[str, Mapping[str, object]] | None = None,
        today: date = date.min,
        secrets: Mapping[str, Sequence[object]] | None = None,
        addons: Mapping[str, Mapping[str, object]] | None = None,
        deferred: Deferred | None = None,
        sources: Mapping[str, Source] | None = None,
        joined: Joined | None = None,
        bundled: frozenset[str] = frozenset(),
    ) -> None:
        self.groups: dict[str, tuple[str, ...]] = {name: tuple(members) for name, members in groups.items()}
        self.values = values
        self.origins: Mapping[str, Mapping[str, str]] = origins or {}
        self.plain: Mapping[str, Mapping[str, object]] = plain or {}
        self.control_planes = self.groups.get("kube_control_plane", ())
        self.load_balancers = self.groups.get("load_balancer", ())
        self.etcd_hosts = self.groups.get("etcd", ())
        self._schedulable_hosts = frozenset(self.groups.get("kube_node", ()))
        self._control_plane_set = frozenset(self.control_planes)
        self.workers = tuple(host for host in self.groups.get("kube_node", ()) if host not in self._control_plane_set)
        self.nodes = self.control_planes + self.workers
        self.hosts = tuple(dict.fromkeys(self.nodes + self.load_balancers + self.etcd_hosts))
        """All hosts of these groups, in order and without duplicates."""
        self.today = today
        """The date for end-of-life checks."""
        self.secrets: Mapping[str, Sequence[object]] = secrets or {}
        """The values to redact in messages, by variable."""
        self.addons: Mapping[str, Mapping[str, object]] = addons or {}
        self.deferred: Deferred = deferred or {}
        self.sources: Mapping[str, Source] = sources or {}
        self.joined = joined or Joined()
        self.bundled = bundled
        """The image names and file digests in kube_bundle, if this run has read it."""
        self.kept: Mapping[str, str] = {}
        """The unset variables that have the cluster's current value instead of their default, each with the reason."""
        self.invalid = frozenset(self.deferred.get("invalid", ()))
        """Variables with an error that did not stop this run. They read as unset on the hosts with the error."""
        self._first_host_by_variable = {name: host for host in reversed(self.hosts) for name in values.get(host, {})}
        self.is_for_restore = self.deferred.get("operation") in ("restore", "after_restore")
        self.confirmed_lost = tuple(filter(None, split_list(self.text("kube_confirm_lost"))))
        if self.is_for_restore:
            self._drop_lost_servers()

    def _drop_lost_servers(self) -> None:
        """Take their roles from lost control planes and etcd hosts, so that nothing waits for them or connects to them.

        They stay in `hosts` and `groups`. A group that is lost entirely is left alone, and a check refuses it.
        """
        self.control_planes, self.etcd_hosts = (
            tuple(host for host in hosts if host not in self.confirmed_lost) or hosts
            for hosts in (self.control_planes, self.etcd_hosts)
        )
        self._control_plane_set = frozenset(self.control_planes)
        self.nodes = self.control_planes + self.workers

    def with_value(self, name: str, value: object) -> Self:
        """A copy in which all hosts have this value."""
        values = {host: {**self.values.get(host, {}), name: value} for host in (*self.values, *self.hosts)}
        return self._copy(self.groups, values, self.joined)

    def with_bundled(self, content: Iterable[str]) -> Self:
        """A copy that knows these image names and file digests."""
        result = self._copy(self.groups, self.values, self.joined)
        result.bundled = frozenset(content)
        return result

    def with_kept(self, name: str, by_host: Mapping[str, object], reason: str) -> Self:
        """A copy in which these hosts keep their current value of an unset variable."""
        values = {**self.values, **{host: {**self.values.get(host, {}), name: by_host[host]} for host in by_host}}
        result = self._copy(self.groups, values, self.joined)
        result.kept = {**self.kept, name: reason}
        return result

    def with_joined(self, joined: Joined) -> Self:
        """A copy with these node names, in which the regrouped hosts have the other role."""
        promoted = [host for host in self.control_planes if host in joined.regrouped]
        demoted = [host for host in self.workers if host in joined.regrouped]
        groups: dict[str, Sequence[str]] = dict(self.groups)
        if joined.regrouped:
            groups["kube_control_plane"] = [host for host in (*self.control_planes, *demoted) if host not in promoted]
            groups["kube_node"] = list(dict.fromkeys((*self.groups.get("kube_node", ()), *promoted)))
        return self._copy(groups, self.values, joined)

    def _copy(
        self, groups: Mapping[str, Sequence[str]], values: Mapping[str, Mapping[str, object]], joined: Joined
    ) -> Self:
        rest = (self.origins, self.plain, self.today, self.secrets, self.addons, self.deferred, self.sources)
        result = type(self)(groups, values, *rest, joined, self.bundled)
        result.kept = self.kept
        return result

    def has(self, host: str, name: str) -> bool:
        """Whether the inventory sets a valid value of the variable for this host."""
        return name in self.values.get(host, {})

    def host_value(self, host: str, name: str) -> object:
        """The host's value of a public variable, or the variable's default."""
        values = self.values.get(host, {})
        return values[name] if name in values else default_of(name)

    def deciding_host(self, name: str) -> str:
        """The first host that sets the variable, whose value applies to the whole cluster; "" if none does."""
        return self._first_host_by_variable.get(name, "")

    def value(self, name: str, host: str = "") -> object:
        """The host's value of a public variable, or the cluster's if no host is given."""
        host = host or self.deciding_host(name)
        return self.host_value(host, name) if host else default_of(name)

    def text(self, name: str, host: str = "") -> str:
        return str(self.value(name, host))

    def number(self, name: str) -> int:
        value = self.value(name)
        return value if isinstance(value, int) else 0

    def flag(self, name: str, host: str = "") -> bool:
        return self.value(name, host) is True

    def holders(self, name: str) -> tuple[str, ...]:
        """The hosts on which to check a variable: every node, or only "" (the cluster) if it is cluster-wide."""
        return self.nodes if VARIABLES[name].scope == HOST else ("",)

    def strings(self, name: str, host: str = "") -> list[str]:
        value = self.value(name, host)
        return [str(item) for item in value] if isinstance(value, list) else []

    def records(self, name: str, host: str = "") -> list[dict[str, object]]:
        """The value of a variable that is a list of dicts (extra args or taints)."""
        value = self.value(name, host)
        return [dict(item) for item in value if isinstance(item, dict)] if isinstance(value, list) else []

    def mapping(self, name: str, host: str = "") -> dict[str, object]:
        value = self.value(name, host)
        return dict(value) if isinstance(value, dict) else {}

    def nested(self, name: str, path: str) -> object:
        """The value at a dotted path in a variable of kind dict, None if it is not set."""
        value = self.value(name)
        for key in path.split("."):
            value = value.get(key) if isinstance(value, Mapping) else None
        return value

    def origin(self, name: str, host: str = "") -> str:
        """The file that a value comes from, "" if Ansible does not know it."""
        return self.origins.get(host or self.deciding_host(name), {}).get(name, "")

    def plain_text(self, host: str, name: str) -> str:
        """One of Ansible's own variables as text, "" when unset."""
        value = self.plain.get(host, {}).get(name)
        return "" if value is None else str(value)

    def node_name(self, host: str) -> str:
        """The name that the host has joined with, or else the one that it will get."""
        return self.joined.names.get(host) or self.desired_node_name(host)

    def desired_node_name(self, host: str) -> str:
        return self.text("kube_node_name", host) or host

    def renames(self, host: str) -> bool:
        """Whether the inventory asks for another node name. Only kube_node_name does, not a new inventory name."""
        return self.text("kube_node_name", host) not in ("", self.node_name(host))

    def takes_pods(self, host: str) -> bool:
        """Whether workloads can be scheduled on the host, which is the case for all hosts in kube_node."""
        return host in self._schedulable_hosts

    def is_control_plane(self, host: str) -> bool:
        return host in self._control_plane_set

    def declared_addresses(self, host: str) -> list[str]:
        """The node IPs that variables declare: kube_node_ip, or else ansible_host or the name if it is an IP.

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
        return parse_networks(self.text("kube_pod_subnet"))

    def service_networks(self) -> tuple[IPNetwork, ...]:
        return parse_networks(self.text("kube_service_subnet"))
