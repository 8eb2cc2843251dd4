# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks of the CoreDNS settings."""

import re
from collections.abc import Iterator, Mapping

from ...module_utils._core import quantities
from ...module_utils._dns import coredns, corefile
from .._inventory.codes import OVERWRITE
from .._inventory.model import Inventory, parse_address, parse_networks
from .._inventory.values import show
from .._plan import dns
from .._plan.dns import COREFILE, HOSTS, REPLICAS, RESOURCES, UPSTREAMS, ZONES
from .common import Rule, about, is_dns_name
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding

MAX_SERVERS = 15  # the limit of the forward plugin
_DNS_SERVICE_OFFSET = 10
# The plugins that serve the probes of kubeadm's Deployment, with the probe and its port.
_PROBES = {"health": ("liveness", 8080), "ready": ("readiness", 8181)}
_WITH_PORT = re.compile(r"(?:([0-9.]+)|\[(.*:.*)\]):([0-9]{1,5})")


def _server_problem(inventory: Inventory, server: str) -> str:
    match = _WITH_PORT.fullmatch(server)
    address = parse_address((match[1] or match[2]) if match else server)
    if address is None or (match and not 0 < int(match[3]) < 65536):
        return "is not an IP address with an optional port"
    own = [network.network_address + _DNS_SERVICE_OFFSET for network in inventory.service_networks()]
    is_own = address.is_loopback or address.is_unspecified or address in own
    return "would make CoreDNS forward queries to itself" if is_own else ""


def check_servers(inventory: Inventory) -> Iterator[Finding]:
    """Check the upstream servers and the servers of stub zones."""
    lists = [(ZONES, servers) for servers in dns.addresses_by_name(inventory, ZONES).values()]
    fix = f"list 1 to {MAX_SERVERS} name servers that pods can reach, each as IP or IP:PORT"
    for name, servers in [(UPSTREAMS, inventory.strings(UPSTREAMS)), *lists]:
        if len(servers) > MAX_SERVERS or (name == ZONES and not servers):
            yield about(inventory, "E1140", name, f"has a list of {len(servers)} servers", fix, observed="")
        for server in servers:
            if problem := _server_problem(inventory, server):
                protocols = f"; other protocols need {COREFILE}" if "://" in server else ""
                yield about(inventory, "E1140", name, problem, fix + protocols, observed=show(server))


def check_names(inventory: Inventory) -> Iterator[Finding]:
    """Check the names of stub zones, and the static hosts."""
    services = f"svc.{inventory.text('kube_dns_domain')}"
    for variable in (ZONES, HOSTS):
        for name, values in dns.addresses_by_name(inventory, variable).items():
            fix = "write each entry as NAME: ADDRESS, such as corp.example: 10.0.0.7"
            if not is_dns_name(name.replace("_", "x")) or parse_address(name):
                problem, fix = "is not a DNS name", _name_fix(variable, name) or fix
            elif variable == ZONES and f".{services}".endswith(f".{name}"):
                problem = f"contains {services}, so Service names would not resolve"
                fix = f"list narrower zones, or use {UPSTREAMS}"
            elif variable == HOSTS and not (values and all(map(parse_address, values))):
                problem = f"needs IP addresses, but has {show(values)}"
            else:
                continue
            yield about(inventory, "E1141", variable, problem, fix, observed=show(name))


def _name_fix(variable: str, name: str) -> str:
    if variable == HOSTS:
        return f"list each name, or use the template plugin in {COREFILE}" if "*" in name else ""
    if name in ("", "*"):
        return f"list the servers for all other names in {UPSTREAMS}"
    if name.startswith(("*.", ".")):
        return f"use {name.lstrip('*.')}, which includes its subdomains"
    return "name the reverse zone: 8.10.in-addr.arpa stands for 10.8.0.0/16" if parse_networks(name) else ""


def check_shadowing_zones(inventory: Inventory) -> Iterator[Finding]:
    """Warn of stub zones that take queries away from the kubernetes plugin."""
    domain, networks = inventory.text("kube_dns_domain"), (*inventory.pod_networks(), *inventory.service_networks())
    for zone in dns.addresses_by_name(inventory, ZONES):
        reverse = corefile.reverse_networks(zone)
        if taken := [str(one) for one in networks if any(map(one.overlaps, reverse))]:
            problem = f"also takes reverse lookups of {' and '.join(taken)}, which belong to pods or Services"
        elif zone.endswith(f".svc.{domain}") or f".{zone}".endswith(f".pod.{domain}"):
            problem = "hides the cluster's own records in that zone"
        else:
            continue
        fix = "list only zones outside the cluster's names and CIDRs"
        yield about(inventory, "W1148", ZONES, problem, fix, observed=show(zone))


def check_corefile(inventory: Inventory) -> Iterator[Finding]:
    """Warn of a Corefile without the plugins that the cluster relies on. A patch may have changed the probes."""
    text = inventory.text(COREFILE)
    imports_files = any(f"({name})" not in text for names in corefile.arguments(text, "import") for name in names[:1])
    if text and not imports_files:
        for problem, fix in _corefile_problems(text, inventory.text("kube_dns_domain")):
            yield about(inventory, "W1147", COREFILE, problem, fix, observed="")


def _corefile_problems(text: str, domain: str) -> Iterator[tuple[str, str]]:
    if "\n" not in text.strip():
        yield "is a single line, not a Corefile", "use a literal block scalar (|), or read a file with the file lookup"
        return
    for plugin, (probe, port) in _PROBES.items():
        addresses = ("".join(one) or f":{port}" for one in corefile.arguments(text, plugin))
        if not any(re.fullmatch(rf"(?!localhost|127\.|\[::1\]).*:{port}", one) for one in addresses):
            problem = f"has no {plugin} plugin on the pod's port {port}, so CoreDNS would fail its {probe} probe"
            yield problem, f"add the line '{plugin}' to a server block"
    if not (corefile.arguments(text, "kubernetes") and domain in text.lower()):
        problem = f"has no kubernetes plugin for {domain}, so Service names would not resolve"
        yield problem, f"add the line 'kubernetes {domain} in-addr.arpa ip6.arpa' to the main server block"


def _resource_problems(inventory: Inventory) -> Iterator[str]:
    for kind, given in inventory.mapping(RESOURCES).items():
        if kind not in coredns.DEFAULT_RESOURCES or not (given is None or isinstance(given, Mapping)):
            yield f"has the invalid entry {show(kind)}"
    resources = dns.resources(inventory)
    for kind, amounts in resources.items():
        for name, text in amounts.items():
            amount, limit = quantities.value(text), resources["limits"].get(name)
            if name not in ("cpu", "memory", "ephemeral-storage"):
                yield f"has the unknown resource {show(name)}"
            elif amount is None or amount * 1000 % 1 or (name != "cpu" and quantities.mib(text) < 1):
                yield f"has the invalid quantity {show(text)} in {kind}.{name}"
            elif amount > (quantities.value(limit) or amount):
                yield f"requests {text} of {name}, which exceeds the limit of {limit}"


def check_resources(inventory: Inventory) -> Iterator[Finding]:
    """Check kube_dns_resources together with kubeadm's values."""
    fix = "write it as {requests: {cpu: 200m, memory: 100Mi}, limits: {memory: 300Mi}}"
    for problem in list(_resource_problems(inventory))[:1]:
        yield about(inventory, "E1142", RESOURCES, problem, fix, observed="")


def check_conflicts(inventory: Inventory) -> Iterator[Finding]:
    """Check that no DNS variable would be ignored."""
    for name in filter(inventory.value, (UPSTREAMS, ZONES, HOSTS, COREFILE, REPLICAS, RESOURCES)):
        if dns.is_disabled(inventory):
            other = "dns.disabled in kube_cluster_configuration"
        elif name in (UPSTREAMS, ZONES, HOSTS) and inventory.text(COREFILE):
            other = COREFILE
        else:
            continue
        yield about(inventory, "E1143", name, f"cannot be combined with {other}", "remove one of them", observed="")


def check_manual_changes(context: Context) -> Iterator[Finding]:
    """Report settings that are not applied."""
    inventory, first = context.inventory, context.first_control_plane()
    state = dns.state(first)
    if state is None or dns.is_disabled(inventory):
        return
    planned = dns.settings(inventory, context.facts, first)
    desired = coredns.settings_of(planned)
    for name in dns.changes(inventory, planned, state).manual:
        problem = "has a manual change, which is kept, so the inventory's value is not applied"
        fix = f"copy the cluster's value to kube_dns_{name.lower()}, or discard it with -e {OVERWRITE}=true"
        fix += ", which also discards all other manual changes"
        yield Finding("W1144", f"CoreDNS {name}", "", problem, fix)
    if desired and not state.running and not (first and first.cluster and first.cluster.missing):
        problem = "is managed by another tool, so the kube_dns_* settings are not applied"
        yield Finding("W1145", "CoreDNS", "", problem, "configure it with that tool, and remove the variables")
    if state.corefile_owner and coredns.COREFILE in desired:
        problem = f"is managed by {state.corefile_owner}, so the inventory's settings for it are not applied"
        yield Finding("W1145", "CoreDNS Corefile", "", problem, "configure it with that tool, and remove the variables")


INVENTORY_RULES = (
    Rule("E1140", check_servers),
    Rule("E1141", check_names),
    Rule("E1142", check_resources),
    Rule("E1143", check_conflicts),
    Rule("W1147", check_corefile),
    Rule("W1148", check_shadowing_zones),
)
HOST_RULES = (HostRule("W1144", check_manual_changes, runs_for={BUILD, UPGRADE}, in_repair=False),)
