# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the defaults that a running cluster is about to get, or does not get yet."""

from collections.abc import Iterator

from ...module_utils._kubeadm import drift
from .._plan import flannel, new_defaults, protections
from .context import BUILD, Context, HostRule
from .findings import Finding

_RESERVATIONS = ("systemReserved", "kubeReserved")


def check_unenforced_policies(context: Context) -> Iterator[Finding]:
    """Check that the default does not start to enforce policies that nobody has seen in effect."""
    first = context.first_control_plane()
    if first and first.pod_network.unenforced and new_defaults.lacks_policies(context.inventory, first):
        problem = (
            f"is on by default, but NetworkPolicies such as {first.pod_network.unenforced} are not enforced so far, "
            "and may cut off applications"
        )
        fix = (
            f"review them (kubectl get networkpolicies -A), and set `{flannel.POLICIES}: true` to enforce them, "
            f"or `{flannel.POLICIES}: false` to go on ignoring them"
        )
        yield Finding("E1063", flannel.POLICIES, "", problem, fix)


def check_pods_fit(context: Context) -> Iterator[Finding]:
    """Check that the default reservation leaves room for each node's pods. A restarted kubelet rejects the others."""
    inventory, name = context.inventory, protections.VARIABLE
    for host, facts in context.found(new_defaults.lacking_protections(inventory, context.facts)):
        reserves = any(drift.value_at(facts.running_config.kubelet, (one, "memory")) for one in _RESERVATIONS)
        is_new = not reserves and "systemReserved" in protections.kubelet_config(inventory, host, facts)
        needed, spare = protections.reserved_mib(inventory, host, facts), facts.spare_memory_mib
        if is_new and not (isinstance(spare, int) and spare >= needed):
            left = f"its pods leave only {max(spare, 0)} MiB" if isinstance(spare, int) else "its pods are unknown"
            enabled = inventory.strings(name, host)
            others = [one for one in enabled if one != protections.MEMORY]
            fix = (
                f"move pods off the node; or set `{name}: [{', '.join(enabled)}]` to have those evicted that do not "
                f"fit, or `{name}: [{', '.join(others)}]` to reserve nothing"
            )
            yield Finding("E1063", name, "", f"reserves {needed} MiB by default, but {left}", fix, host)


def check_kept_settings(context: Context) -> Iterator[Finding]:
    """Warn of the defaults that this run leaves out."""
    by_reason: dict[str, list[str]] = {}
    for name, reason in context.inventory.kept.items():
        by_reason.setdefault(reason, []).append(name)
    by_reason.pop(new_defaults.REPLACED, None)
    for reason, names in by_reason.items() if not context.inventory.is_for_restore else ():
        problem = f"does not get the default of {', '.join(names)} yet, because {reason}"
        yield Finding("W1064", "cluster", "", problem, "run cluster.yml once that has changed, or set these variables")


HOST_RULES = (
    HostRule("E1063", check_unenforced_policies, runs_for={BUILD}, in_repair=False),
    HostRule("E1063", check_pods_fit, runs_for={BUILD}, in_repair=False),
    HostRule("W1064", check_kept_settings, runs_for={BUILD}, in_repair=False),
)
