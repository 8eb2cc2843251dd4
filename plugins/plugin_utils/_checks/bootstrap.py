# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks of kube_manifests and kube_cloud_provider."""

from collections.abc import Iterator

from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory, Source
from .._plan import addons, bootstrap
from . import unrendered
from .common import Rule, about
from .context import BUILD, Context, HostRule
from .findings import Finding


def check_manifests(inventory: Inventory) -> Iterator[Finding]:
    """Check that each file is a readable manifest. E0910 reports relative paths."""
    for path in inventory.strings("kube_manifests"):
        problem = inventory.sources.get(path, Source()).problem
        if problem and path.startswith("/"):
            fix = "list files with Kubernetes objects in YAML or JSON"
            yield about(inventory, "E1150", "kube_manifests", problem, fix, observed=path)


def check_unrendered_manifests(inventory: Inventory) -> Iterator[Finding]:
    """Warn of manifests that are templates or have encrypted values."""
    fix = "render it with ansible.builtin.template in an earlier play, and list the result"
    for name in ("kube_manifests", "kube_network_manifests"):
        for path in inventory.strings(name):
            if found := unrendered.problem(path, inventory.sources.get(path, Source()).text, fix):
                yield about(inventory, "W1152", name, *found, observed=path)


def check_cloud_addresses(inventory: Inventory) -> Iterator[Finding]:
    """Warn that kubelets request all addresses of their Node, including those that only the cloud provider knows."""
    if bootstrap.cloud_flags(inventory) and addons.requests_certificates(inventory):
        problem = "may give Nodes further addresses or DNS names, for which no kubelet serving certificate is approved"
        fix = "check kubectl get csr; verify pending requests, and approve them with kubectl certificate approve"
        yield about(inventory, "W1393", "kube_cloud_provider", problem, fix)


def check_registered_nodes(context: Context) -> Iterator[Finding]:
    """Warn of nodes that joined without a cloud provider, because the kubelet sets the taint only at registration."""
    if not bootstrap.cloud_flags(context.inventory):
        return
    for host, facts in context.found(context.inventory.nodes):
        flags = [*facts.running_config.kubelet_flags, *(facts.kubelet_extra_args or ())]
        if facts.state == COMPLETE and not drift.flag_value(flags, bootstrap.CLOUD_FLAG):
            problem = "joined without a cloud provider, so the cloud-controller-manager will not initialize it"
            fix = "set the Node's spec.providerID before the controller starts, or remove the node and join it again"
            yield Finding("W1151", "node", "", problem, fix, host)


INVENTORY_RULES = (
    Rule("E1150", check_manifests),
    Rule("W1152", check_unrendered_manifests),
    Rule("W1393", check_cloud_addresses),
)
HOST_RULES = (HostRule("W1151", check_registered_nodes, runs_for={BUILD}, in_repair=False),)
