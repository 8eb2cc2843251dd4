# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of node names and addresses, the cluster name and DNS domain, labels and taints."""

import re
from collections.abc import Iterator

from .._inventory.model import Inventory, parse_address, split_list
from .._inventory.values import show, type_name
from .common import Rule, about, duplicates, is_dns_name, is_host
from .findings import Finding
from .proposals import corrected, correction_fix

CLUSTER_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?")
_LABEL_NAME = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")
_LOOKS_LIKE_ADDRESS = re.compile(r"[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")
_HOST_LIST_CHARACTERS = re.compile(r"[{},;]")
# A host name, an SSH alias (prod/w1, gateway+w1), or an address with a zone, but not with a prefix length.
_CONNECTION_TARGET = re.compile(r"(?![0-9.]+/)[\w.%@+-]+(/[\w.%@+-]+)*|[0-9A-Fa-f:.]+%[\w.-]+|")


def check_node_names(inventory: Inventory) -> Iterator[Finding]:
    """Check that node names are lowercase DNS names (RFC 1123). The API server rejects others."""
    for host in inventory.nodes:
        name = inventory.node_name(host)
        declared = inventory.text("kube_node_name", host)
        subject = "kube_node_name" if declared else "node name"
        file = inventory.origin("kube_node_name", host) if declared else ""
        suffix = "" if declared else ", or set kube_node_name"
        if "@" in name:
            suffix = f" and ansible_user={name.partition('@')[0]}"
        suggestion = corrected(name, lambda text: parse_address(text) is not None) or _sanitized_name(name)
        fix = (f"change it to '{suggestion}'" if is_dns_name(suggestion) else "give it another name") + suffix
        if _HOST_LIST_CHARACTERS.search(name):
            fix = "put each host on its own line, or use a host range like cp[1:3]"
        for code, problem in _name_problems(name):
            yield Finding(code, subject, show(name), problem, fix, host, file)


def _name_problems(name: str) -> Iterator[tuple[str, str]]:
    if name != name.lower():
        yield "E0201", "contains uppercase letters, which RFC 1123 names do not allow"
    lower = name.lower()
    if re.search(r"[^a-z0-9.-]", lower):
        yield "E0202", "contains characters other than a-z, 0-9, '-' and '.'"
    elif not is_dns_name(lower):
        yield (
            "E0203",
            "is not a valid DNS name (at most 253 characters; "
            "each label must have 1-63 characters, and start and end with a letter or digit)",
        )


def _sanitized_name(name: str) -> str:
    labels = (re.sub(r"[^a-z0-9-]", "-", label).strip("-") for label in name.lower().split("."))
    return ".".join(label for label in labels if label)


def check_duplicate_names(inventory: Inventory) -> Iterator[Finding]:
    """Check that node names are unique. Otherwise two hosts would use the same Node object."""
    for host, other, name in duplicates((host, inventory.node_name(host)) for host in inventory.nodes):
        problem = f"is also the node name of host {other}"
        yield about(inventory, "E0204", "kube_node_name", problem, "use a unique name", host=host, observed=show(name))


def check_cluster_name(inventory: Inventory) -> Iterator[Finding]:
    """Check that the cluster name can be used in file names and kubeconfig contexts."""
    if not CLUSTER_NAME.fullmatch(inventory.text("kube_cluster_name")):
        problem = (
            "is invalid: a name must have 1-63 letters, digits, '.', "
            "'_' or '-', and start and end with a letter or digit"
        )
        suggestion = re.sub(r"[^A-Za-z0-9._-]+", "-", inventory.text("kube_cluster_name")).strip("._-")
        fix = f"use a valid name, such as '{suggestion if CLUSTER_NAME.fullmatch(suggestion) else 'production'}'"
        yield about(inventory, "E0206", "kube_cluster_name", problem, fix)


def check_dns_domain(inventory: Inventory) -> Iterator[Finding]:
    """Check that the cluster domain is a lowercase DNS name."""
    text = inventory.text("kube_dns_domain")
    if not is_dns_name(text):
        fix = correction_fix(text, is_dns_name, "use a domain such as 'cluster.local'")
        yield about(inventory, "E0212", "kube_dns_domain", "is not a lowercase DNS name", fix)


def check_node_addresses(inventory: Inventory) -> Iterator[Finding]:
    """Check that node addresses are valid and routable, with at most one for each IP family."""
    for host in inventory.hosts:
        name = "kube_node_ip" if inventory.text("kube_node_ip", host) else "ansible_host"
        families: list[int] = []
        for text in _configured_addresses(inventory, host):
            address = parse_address(text)
            problem = _address_problem(text)
            if problem:
                fix = correction_fix(text, _is_node_address, "use the address at which other nodes reach it")
                yield about(inventory, problem[0], name, problem[1], fix, host=host, observed=show(text))
            if address is not None:
                families.append(address.version)
        if len(families) != len(set(families)):
            fix = f"use a single address, such as {_configured_addresses(inventory, host)[0]}, or one per IP family"
            yield about(inventory, "E0215", name, "has two addresses of the same IP family", fix, host=host)


def _configured_addresses(inventory: Inventory, host: str) -> list[str]:
    declared = inventory.text("kube_node_ip", host)
    if declared:
        return split_list(declared) or [declared]
    target = inventory.plain_text(host, "ansible_host")
    return [target] if _LOOKS_LIKE_ADDRESS.fullmatch(target) and not _is_loopback(target) else []


def _is_loopback(text: str) -> bool:
    address = parse_address(text)
    return address is not None and address.is_loopback


def _is_node_address(text: str) -> bool:
    return _address_problem(text) is None


def _address_problem(text: str) -> tuple[str, str] | None:
    address = parse_address(text)
    if address is None:
        return "E0209", "is not an IP address"
    kinds = (
        (address.is_loopback, "a loopback address"),
        (address.is_unspecified, "the unspecified address"),
        (address.is_link_local, "a link-local address"),
        (address.is_multicast, "a multicast address"),
    )
    kind = next((name for applies, name in kinds if applies), "")
    if kind:
        return "E0208", f"is {kind} and cannot be used as a node address"
    return None


def check_connection_targets(inventory: Inventory) -> Iterator[Finding]:
    """Check that the connection target is a valid host name. Other rules check IP addresses and node names."""
    for host in inventory.hosts:
        ansible_host = inventory.plain_text(host, "ansible_host")
        text = ansible_host or ("" if host in inventory.nodes else host)
        if not _CONNECTION_TARGET.fullmatch(text) and not _LOOKS_LIKE_ADDRESS.fullmatch(text):
            fix = correction_fix(text, is_host, "specify only its IP address or host name")
            subject, file = ("ansible_host", inventory.origin("ansible_host", host)) if ansible_host else ("name", "")
            yield Finding("E0920", subject, show(text), "is neither an IP address nor a host name", fix, host, file)


def check_duplicate_addresses(inventory: Inventory) -> Iterator[Finding]:
    """Check that two hosts do not have the same node address. A duplicate ansible_host is reported as E0117."""
    declared = (
        (host, str(parse_address(text) or ""))
        for host in inventory.hosts
        for text in inventory.declared_addresses(host)
    )
    for host, other, address in duplicates(declared):
        if inventory.text("kube_node_ip", host) or inventory.text("kube_node_ip", other):
            problem, fix = f"is also the address of {other}", "give each host its own address"
            yield about(inventory, "E0211", "kube_node_ip", problem, fix, host=host, observed=show(address))


def check_labels(inventory: Inventory) -> Iterator[Finding]:
    """Check that labels are valid for the API server."""
    fix = "use a name and a quoted value of at most 63 letters, digits, '-', '_' and '.' each"
    for host in inventory.nodes:
        for key, value in inventory.mapping("kube_node_labels", host).items():
            problem = _key_problem(key) or _label_value_problem(value)
            if problem:
                yield about(
                    inventory, "E0213", "kube_node_labels", problem, fix, host=host, observed=f"label {show(key)}"
                )


def check_taints(inventory: Inventory) -> Iterator[Finding]:
    """Check that taints are valid for the API server."""
    fix = "use a key and a value of at most 63 letters, digits, '-', '_' and '.' each"
    for host in inventory.nodes:
        for taint in inventory.records("kube_node_taints", host):
            key = str(taint.get("key", ""))
            value = taint.get("value")
            problem = _key_problem(key) or (_label_value_problem(value) if value is not None else "")
            if problem:
                yield about(
                    inventory, "E0214", "kube_node_taints", problem, fix, host=host, observed=f"taint {show(key)}"
                )


def _key_problem(key: str) -> str:
    prefix, slash, name = key.rpartition("/")
    if slash and not is_dns_name(prefix):
        return f"has the prefix {show(prefix)}, which is not a DNS name"
    return "" if _LABEL_NAME.fullmatch(name) else f"has an invalid name segment {show(name)}"


def _label_value_problem(value: object) -> str:
    if isinstance(value, bool) or not isinstance(value, (str, int)):
        return f"has a value that is a {type_name(value)}, not a string"
    text = str(value)
    return "" if not text or _LABEL_NAME.fullmatch(text) else f"has the invalid value {show(text)}"


INVENTORY_RULES = (
    Rule("E0203", check_node_names),
    Rule("E0204", check_duplicate_names),
    Rule("E0206", check_cluster_name),
    Rule("E0212", check_dns_domain),
    Rule("E0209", check_node_addresses),
    Rule("E0920", check_connection_targets),
    Rule("E0211", check_duplicate_addresses),
    Rule("E0213", check_labels),
    Rule("E0214", check_taints),
)
