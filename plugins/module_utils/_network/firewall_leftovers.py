# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finds the firewall rules that Kubernetes and CNI plugins leave behind, so that a reset can remove them.

These are the KUBE-* and CNI-* chains, the chains of CNI plugins, rules in other chains that jump to them or carry a
plugin's comment, their nftables tables, and the IPVS services on the addresses of kube-ipvs0.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable

from . import cni_leftovers

KUBE_CHAIN = re.compile("|".join(("KUBE-", "CNI-", *cni_leftovers.all_patterns("chains"))))
CNI_COMMENTS = cni_leftovers.all_patterns("comments")
KUBE_NFT_TABLES = ("kube-proxy", "cni_hostport", "cni_plugins_masquerade", *cni_leftovers.all_patterns("nft_tables"))

_NFT_TABLE = re.compile(r"^table (\S+) (\S+)$")
_IPVS_SERVICE = re.compile(r"^-A (-[tu]) (\[?[0-9a-fA-F.:]+\]?):(\d+) ")


def kube_chains(dump: str) -> list[str]:
    """The Kubernetes chains in the output of iptables-save, as ``table/chain``."""
    return [
        f"{table}/{chain}"
        for table, lines in _tables(dump).items()
        for chain in _chains(lines)
        if KUBE_CHAIN.match(chain)
    ]


def removal(dump: str) -> str:
    """The input for ``iptables-restore --noflush`` that removes the Kubernetes rules in this iptables-save output.

    Each table changes atomically: declaring the chains flushes them, then the jumps to them and the chains are deleted.
    """
    text = ""
    for table, lines in _tables(dump).items():
        chains = [chain for chain in _chains(lines) if KUBE_CHAIN.match(chain)]
        rules = [line for line in lines if line.startswith("-A ") and _is_rule_in_other_chain(line)]
        if chains or rules:
            commands = [f":{chain} - [0:0]" for chain in chains]
            commands += [f"-D{rule[2:]}" for rule in rules]
            commands += [f"-X {chain}" for chain in chains]
            text += "\n".join([f"*{table}", *commands, "COMMIT", ""])
    return text


def kube_nft_tables(output: str) -> list[tuple[str, str]]:
    """The Kubernetes tables in the output of ``nft list tables``, as family and name."""
    found = [match.groups() for match in map(_NFT_TABLE.match, output.splitlines()) if match]
    return [(str(family), str(name)) for family, name in found if name in KUBE_NFT_TABLES]


def kube_ipvs_services(dump: str, addresses: Iterable[str]) -> list[list[str]]:
    """ipvsadm arguments that delete each service on these addresses. `dump` is from ``ipvsadm --save --numeric``."""
    vips = set(addresses)
    services = [match.groups() for match in map(_IPVS_SERVICE.match, dump.splitlines()) if match]
    return [["--delete-service", protocol, f"{ip}:{port}"] for protocol, ip, port in services if ip.strip("[]") in vips]


def _tables(dump: str) -> dict[str, list[str]]:
    tables: dict[str, list[str]] = {}
    lines: list[str] = []
    for line in dump.splitlines():
        if line.startswith("*"):
            lines = tables.setdefault(line[1:].strip(), [])
        else:
            lines.append(line)
    return tables


def _chains(lines: Iterable[str]) -> list[str]:
    return [line[1:].split()[0] for line in lines if line.startswith(":")]


def _is_rule_in_other_chain(rule: str) -> bool:
    """Whether this is a Kubernetes rule in another chain. Rules in Kubernetes chains are removed with the chain."""
    try:
        words = shlex.split(rule)
    except ValueError:
        return False
    if KUBE_CHAIN.match(words[1]):
        return False
    target = next((words[i + 1] for i, word in enumerate(words[:-1]) if word in ("-j", "-g")), "")
    comment = next((words[i + 1] for i, word in enumerate(words[:-1]) if word == "--comment"), "")
    return bool(KUBE_CHAIN.match(target)) or comment.startswith(CNI_COMMENTS)
