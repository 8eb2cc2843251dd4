# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of kube_certificate_authorities, and of clusters whose CA has no private key."""

import contextlib
import re
import time
from collections.abc import Iterator, Sequence

from ...module_utils._core.errors import QuorumError
from ...module_utils._kubeadm import drift
from ...module_utils._pki import x509
from ...module_utils._pki.authorities import no_key
from ...module_utils._pki.authority import NAMES, VARIABLE, normalize
from .._inventory.model import Inventory
from .common import Rule, about, duplicates
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding

_COPY_FIX = "copy the missing files to the control planes"


def secret_parts(value: object) -> list[str]:
    """The parts of PEM content to redact. Short runs of base64 would match ordinary words."""
    return re.findall(r"[A-Za-z0-9]{16,}", str(value))


def _finding(inventory: Inventory, code: str, problem: str, fix: str) -> Finding:
    return about(inventory, code, VARIABLE, problem, fix, observed="")


def _hashes(inventory: Inventory) -> dict[str, str]:
    """The hash of each usable CA in the inventory."""
    hashes = {}
    for name in NAMES:
        with contextlib.suppress(QuorumError):
            hashes[name] = x509.ca_cert_hash(normalize(inventory.mapping(VARIABLE).get(name)).certificate)
    return hashes


def check_entries(inventory: Inventory) -> Iterator[Finding]:
    for name, entry in inventory.mapping(VARIABLE).items():
        if name not in NAMES:
            yield _finding(inventory, "E1200", "has an entry with an unknown name", f"use {', '.join(NAMES)}")
            continue
        try:
            _require_valid_now(normalize(entry).certificate)
        except QuorumError as error:
            yield _finding(inventory, error.code, f"{name}: {error.problem}", error.fix)


def _require_valid_now(pem: str) -> None:
    if x509.not_after(pem) <= time.time():
        raise QuorumError("E1202", "the certificate has expired", "request a new one")
    if x509.not_before(pem) > time.time():
        raise QuorumError("E1202", "the certificate is not valid yet", "check the controller's clock, or wait")


def check_distinct(inventory: Inventory) -> Iterator[Finding]:
    for name, other, _hash in duplicates(_hashes(inventory).items()):
        problem = f"{other} and {name} have the same key, so each would accept the other's client certificates"
        yield _finding(inventory, "E1206", problem, "use a separate CA for each")


def check_etcd_hosts(inventory: Inventory) -> Iterator[Finding]:
    """Check that external etcd hosts have the entry too. Otherwise they would generate their own CA."""
    desired = inventory.mapping(VARIABLE).get("etcd-ca")
    if hosts := [host for host in inventory.etcd_hosts if inventory.mapping(VARIABLE, host).get("etcd-ca") != desired]:
        problem = f"etcd-ca is missing or different on {', '.join(hosts)}"
        yield _finding(inventory, "E1200", problem, "define the variable in group_vars/all")


def check_in_use(context: Context) -> Iterator[Finding]:
    """Warn that an existing CA stays although the inventory has another one."""
    inventory = context.inventory
    servers = context.found(context.existing() or (*inventory.control_planes, *inventory.etcd_hosts))
    in_use = [facts.authorities.hashes for _host, facts in servers if facts.authorities]
    for name, desired in _hashes(inventory).items():
        if any(hashes.get(name, desired) != desired for hashes in in_use):
            problem = f"{name} differs from the cluster's CA, which stays in use"
            yield _finding(inventory, "W1207", problem, f"to switch to it, run rotate.yml -e kube_rotate={name}")


def _without_key(context: Context) -> dict[str, Sequence[str]]:
    """The CAs without a key, for each existing control plane that has any."""
    servers = ((host, facts.authorities) for host, facts in context.found(context.existing()))
    return {host: state.without_key for host, state in servers if state and state.without_key}


def check_signing(context: Context) -> Iterator[Finding]:
    """Check that cluster.yml has the keys for the certificates that it must sign."""
    keyless = _without_key(context)
    if not keyless:
        return
    joining = [host for host, facts in context.joining() if not facts.leftovers]
    servers, first = list(filter(context.inventory.is_control_plane, joining)), context.existing()[0]
    if servers and first in keyless:
        problem = f"{no_key(keyless[first])}, so {', '.join(servers)} cannot join as a control plane"
        yield Finding("E1208", "", "", problem, _COPY_FIX, first)
    elif joining and all("ca" in keyless.get(host, ()) for host in context.existing()):
        problem = f"{no_key(['ca'])}, so {', '.join(joining)} can join only if an external signer signs kubelet CSRs"
        yield Finding("W1209", "", "", problem, "make sure that your signer is running", first)
    for host, names in keyless.items():
        if "ca" in names and drift.CERTIFICATE in context.plan["changes"].get(host, ()):
            problem = f"{no_key(['ca'])}, so the API server certificate cannot be issued with other SANs"
            yield Finding("E1208", "", "", problem, f"{_COPY_FIX}, or replace apiserver.crt yourself", host)


def check_skipped_work(context: Context) -> Iterator[Finding]:
    """Warn about playbooks that succeed without the key, but do less than usual."""
    hosts, fix = context.existing(), "renew them with your PKI"
    if context.purpose == UPGRADE:
        effect = "the upgrade does not renew its certificates"
    elif context.purpose == BUILD and context.inventory.text("kube_renew_schedule"):
        effect = "the renewal timer cannot renew its certificates"
    elif context.operation == "backup":
        hosts, effect, fix = hosts[:1], "the backup alone cannot rebuild lost control planes", "keep the key safe"
    else:
        return
    for host, names in _without_key(context).items():
        if host in hosts:
            yield Finding("W1209", "", "", f"{no_key(names)}, so {effect}", fix, host)


INVENTORY_RULES = (Rule("E1200", check_entries), Rule("E1206", check_distinct), Rule("E1200", check_etcd_hosts))
HOST_RULES = (
    HostRule("W1207", check_in_use, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("E1208", check_signing, runs_for={BUILD}, in_repair=False),
    HostRule("W1209", check_skipped_work, runs_for={BUILD, UPGRADE, "backup"}, in_repair=False),
)
