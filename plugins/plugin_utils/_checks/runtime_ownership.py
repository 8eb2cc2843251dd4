# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the installed container runtime, and of its hand-over to the collection."""

from collections.abc import Iterator

from ...module_utils._core import versions
from ...module_utils._core.advice import Route, Run, SetVariable, advise
from ...module_utils._facts.model import ExistingSetup, HostFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._host.runtime import CONFLICTING_PACKAGES, CONTAINERD
from ...module_utils._kubeadm.drift import value_at
from ...module_utils._runtime import containerd_edits
from .._inventory.model import Inventory
from .._inventory.variables import default_of
from .._plan import container_runtime, runtime_ownership, runtimes
from .._plan.packages import CONTAINERD_VARIABLE, containerd_pattern
from .._plan.runtime_ownership import ADOPT
from .common import about
from .context import BUILD, RESTORE, UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target

_CONFIG = "kube_containerd_config"
_SETTINGS = (_CONFIG, "kube_registry_mirrors", "kube_runtimes", "kube_registries")
_OTHER_SETTINGS = (
    "kube_sandbox_image",
    "kube_http_proxy",
    "kube_https_proxy",
    "kube_trusted_cas",
    "kube_docker_config",
)
_FROM_RUNTIME = (_CONFIG, "kube_registry_mirrors", "kube_sandbox_image")  # adopt.yml reads them there
_CRIO_SKEW = 2  # minor versions that CRI-O may be behind the kubelet


def _hand_over_or(inventory: Inventory, host: str, alternative: str) -> str:
    if not runtime_ownership.can_hand_over(inventory, host):
        return alternative
    return f"to replace it and restart its pods, pass -e {ADOPT}=true to patch.yml or upgrade.yml; or {alternative}"


def check_new_nodes(context: Context) -> Iterator[Finding]:
    """Check that a joining node can use its unmanaged runtime as it is."""
    for host, facts in context.joining():
        runtime = container_runtime.desired(context.inventory, host)
        found = runtime_ownership.unmanaged(context.inventory, host, facts)
        if found and (found.version is None or isinstance(facts.images, Unknown)):
            problem = "does not serve the CRI"
        elif found and runtime.uses_cri_plugin and (facts.existing_setup or ExistingSetup()).containerd_cgroupfs:
            problem = f"lacks SystemdCgroup = true in {CONTAINERD.config}"
        else:
            continue
        names = " ".join(name for name in CONFLICTING_PACKAGES if name in facts.packages)
        command = f" ({facts.family.remove_command} {names})" if CONTAINERD.name in names else ""
        remove = f"remove it{command}" if runtime.is_installable else f"unset {container_runtime.VARIABLE}"
        fix = f"set it up for Kubernetes, or {remove} to get {CONTAINERD.package}"
        yield Finding("E1054", str(found), "", f"is not managed by this collection, and {problem}", fix, host)


def check_unapplied_settings(context: Context) -> Iterator[Finding]:
    """Warn of settings that do not reach an unmanaged runtime."""
    inventory = context.inventory
    for host, facts in context.found(inventory.nodes):
        found = runtime_ownership.unmanaged(inventory, host, facts)
        names = [name for name in (*_SETTINGS, *_OTHER_SETTINGS, ADOPT) if found and inventory.value(name, host)]
        names = [name for name in names if not (context.adopts and name in _FROM_RUNTIME)]
        if runtime_ownership.is_handed_over(inventory, host, facts):
            if context.purpose == BUILD:
                yield Finding("W1058", str(found), "", "is handed over only on a drained node", "run patch.yml", host)
        elif names and (context.purpose == BUILD or ADOPT in names):
            problem = f"is not managed by this collection, so it does not get {', '.join(names)}"
            yield Finding(
                "W1058", str(found), "", problem, _hand_over_or(inventory, host, "configure it yourself"), host
            )


def missing_settings(inventory: Inventory, host: str, facts: HostFacts) -> list[str]:
    """The runtimes and registries of the host's containerd that the inventory does not have."""
    configured = str(
        [*(inventory.mapping(name, host) for name in _SETTINGS[:-1]), *inventory.mapping(_SETTINGS[-1], host)]
    )
    tables = facts.existing_setup.containerd if facts.existing_setup else ()
    return [one for one in tables if one.partition(".")[2].replace("*", "_default") not in configured]


def check_hand_over(context: Context) -> Iterator[Finding]:
    """Check that the first configuration of a drained node loses nothing, and that containerd is not downgraded."""
    inventory = context.inventory
    for host, facts in context.found(host for host in inventory.nodes if host not in context.delegates):
        found, setup = runtime_ownership.unmanaged(inventory, host, facts), facts.existing_setup or ExistingSetup()
        is_first_upgrade = context.purpose == UPGRADE and not (found or facts.managed)
        if not (is_first_upgrade or runtime_ownership.is_handed_over(inventory, host, facts)):
            continue
        lost = containerd_edits.lost_settings(setup.containerd_edits, runtimes.containerd_config(inventory, host))
        others = [name for name in containerd_edits.names(lost) if found and "." not in name]
        registries = value_at(setup.containerd_edits, containerd_edits.REGISTRIES) or {}
        with_tls = {name for name in registries if "tls" in registries[name]}
        others += [f"configs.{name}.tls" for name in sorted(with_tls - {*inventory.mapping("kube_registries", host)})]
        if missing := [*missing_settings(inventory, host, facts), *others]:
            problem = f"lacks settings that containerd has, which this run would remove: {', '.join(missing)}"
            fix = "add them there, or to kube_registry_mirrors, kube_registries or kube_runtimes"
            yield about(inventory, "E1050", _CONFIG, problem, fix, host, observed="")
        matched = versions.pattern_range(containerd_pattern(inventory, context.facts, host))
        if found and found.version and not (matched and matched[1] >= found.version):
            problem = f"must name a release that is at least as new as {found}"
            yield about(inventory, "E0517", CONTAINERD_VARIABLE, problem, "raise or remove it", host)


def check_version(context: Context) -> Iterator[Finding]:
    """Check that each node's runtime works with the new kubelet."""
    inventory, desired = context.inventory, target(context.inventory)
    for host, facts in context.found(inventory.nodes):
        found, binaries = runtime_ownership.unmanaged(inventory, host, facts), facts.versions or {}
        installed = found.version if found else versions.parse_package(binaries.get(CONTAINERD.name, ""))
        if desired is None or installed is None or runtime_ownership.is_handed_over(inventory, host, facts):
            continue
        if found and not versions.is_before(binaries.get("kubelet", ""), desired.line):
            continue
        if not container_runtime.desired(inventory, host).is_installable:
            minimums = f"1.{desired.minor - _CRIO_SKEW}" if installed.minor < desired.minor - _CRIO_SKEW else ""
        else:
            is_accepted = versions.containerd_accepted(desired, installed)
            minimums = "" if is_accepted else ", ".join(map(str, versions.RELEASES[desired.line].containerd))
        if minimums:
            problem = f"is too old for Kubernetes {desired} (minimum supported versions: {minimums})"
            patch = Route(SetVariable(CONTAINERD_VARIABLE, str(default_of(CONTAINERD_VARIABLE))), Run("patch"))
            fix = _hand_over_or(inventory, host, "upgrade it yourself") if found else advise(patch)
            yield Finding("E0512", found.name if found else CONTAINERD.name, str(installed), problem, fix, host)


HOST_RULES = (
    HostRule("E1054", check_new_nodes, runs_for={BUILD, RESTORE}),
    HostRule("W1058", check_unapplied_settings, runs_for={BUILD, UPGRADE, "patch"}),
    HostRule("E1050", check_hand_over, runs_for={UPGRADE, "patch"}),
    HostRule("E0512", check_version, runs_for={UPGRADE}),
)
