# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of nodes with Docker Engine."""

import ipaddress
from collections.abc import Iterator

from ...module_utils._runtime import cri_dockerd
from .._inventory.model import Inventory, parse_networks
from .._plan import container_runtime
from .common import Rule, about
from .context import ALL, UPGRADE, Context, HostRule
from .findings import Finding

_CONFIG = "kube_docker_config"
_VERSION, _CHECKSUM = "kube_cri_dockerd_version", "kube_cri_dockerd_archive_checksum"
_BRIDGE = ipaddress.IPv4Network("172.17.0.0/16")


def check_additional_runtimes(inventory: Inventory) -> Iterator[Finding]:
    """Check that no node gets a RuntimeClass whose handler only containerd would know."""
    for host in container_runtime.docker_nodes(inventory):
        if inventory.mapping("kube_runtimes", host):
            fix = f"set it only for containerd nodes; Docker's runtimes belong in {_CONFIG}"
            yield about(inventory, "E1230", "kube_runtimes", "does not apply to Docker Engine", fix, host, observed="")


def check_checksum(inventory: Inventory) -> Iterator[Finding]:
    """Check that the archive of cri-dockerd can be verified."""
    for host in container_runtime.docker_nodes(inventory):
        if not (inventory.text(_CHECKSUM, host) or cri_dockerd.digest("", inventory.text(_VERSION, host), "amd64")):
            fix = f"compute the archive's SHA-256 for {_CHECKSUM}"
            yield about(inventory, "E1231", _VERSION, "has no known checksum", fix, host)


def check_log_driver(inventory: Inventory) -> Iterator[Finding]:
    """Check that Docker writes logs that the kubelet can read."""
    for host in container_runtime.docker_nodes(inventory):
        if inventory.mapping(_CONFIG, host).get("log-driver") not in (None, "json-file"):
            problem = "breaks kubectl logs, because the kubelet reads only json-file"
            yield about(inventory, "W1232", _CONFIG, problem, "keep the default driver", host, observed="log-driver")


def check_bridge(context: Context) -> Iterator[Finding]:
    """Check that docker0 will not get addresses of pods or Services. E0316 covers a bridge that exists."""
    inventory = context.inventory
    for host, facts in context.found(container_runtime.docker_nodes(inventory)):
        is_configured = {"bip", "bridge", "default-address-pools"} & inventory.mapping(_CONFIG, host).keys()
        for name in () if is_configured or facts.cri_socket else ("kube_pod_subnet", "kube_service_subnet"):
            if any(one.version == 4 and one.overlaps(_BRIDGE) for one in parse_networks(inventory.text(name))):
                fix = f"set bip in {_CONFIG} to an address in an unused subnet"
                yield about(inventory, "W1233", name, f"overlaps Docker's default bridge, {_BRIDGE}", fix, host)


def check_new_gates(context: Context) -> Iterator[Finding]:
    """Warn of a feature gate that can be turned off only after the upgrade, because the old kubelet rejects it."""
    for host, facts in context.found(context.inventory.nodes):
        before, after = (container_runtime.disabled_gates(context.inventory, host, one) for one in (facts, None))
        for gate in sorted(set(after) - set(before)):
            problem = "is on after this upgrade, which breaks kubectl exec, attach and port-forward with cri-dockerd"
            yield Finding("W1234", "feature gate", gate, problem, "run cluster.yml after the upgrade", host)


INVENTORY_RULES = (
    Rule("E1230", check_additional_runtimes),
    Rule("E1231", check_checksum),
    Rule("W1232", check_log_driver),
)
HOST_RULES = (HostRule("W1233", check_bridge, runs_for=ALL), HostRule("W1234", check_new_gates, runs_for={UPGRADE}))
