# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the version of stacked etcd. An unusable pass-through tag is not applied, so it is only a warning."""

from collections.abc import Iterator

from ...module_utils._core import versions
from ...module_utils._core.advice import Route, Run, SetVariable, advise
from ...module_utils._etcd.members import DIFFERENT_LISTS
from .._inventory.model import Inventory
from .._plan.stacked_etcd import CONFIGURATION, TAG, VARIABLE, StackedEtcd
from .._plan.upgrade import Action, action
from .common import Rule, about
from .context import BUILD, UPGRADE, Context, HostRule
from .etcd import VULNERABLE
from .findings import Finding
from .releases import target


def check_format(inventory: Inventory) -> Iterator[Finding]:
    text = inventory.text(VARIABLE)
    if text and versions.parse(text) is None:
        example = versions.etcd_version(text) or max(versions.ETCD_DEFAULTS.values())[-1]
        yield about(
            inventory, "E0515", VARIABLE, "is not a version of the form X.Y.Z", f"use a version such as '{example}'"
        )


def of(context: Context) -> StackedEtcd:
    return StackedEtcd(context.inventory, context.facts, context.first_control_plane(), context.delegates)


def check_version(context: Context) -> Iterator[Finding]:
    """Report the most important problem with the version. Nothing may delay the way back from an upgrade."""
    desired = target(context.inventory)
    if desired is None:
        return
    if context.purpose == UPGRADE and context.version and versions.upgrade_problem(context.version, desired):
        return  # the cluster cannot get the etcd of that version
    if action(context.inventory, context.facts) in (Action.ROLLBACK, Action.DOWNGRADE):
        return
    etcd = of(context)
    found = list(_check_variable(context.inventory, etcd))
    if not etcd.is_external and (etcd.is_stored or not context.existing()):
        found += [*_check_applied(context, etcd), *_check_tag(context.inventory, etcd), *_check_defects(context, etcd)]
    yield from found[:1]


def _check_variable(inventory: Inventory, etcd: StackedEtcd) -> Iterator[Finding]:
    desired, default = versions.parse(inventory.text(VARIABLE)), versions.etcd_version(etcd.default_tag)
    if desired is None:
        return
    kubeadm = (
        f"kubeadm {inventory.text('kube_version')} comes with {f'etcd {default}' if default else 'an unknown etcd'}"
    )
    if etcd.is_external or etcd.pin.variable == CONFIGURATION:
        reason = "etcd is external" if etcd.is_external else f"{CONFIGURATION} sets {TAG}"
        yield about(inventory, "W1025", VARIABLE, f"is not applied, because {reason}", "remove it")
    elif default and desired[:2] > default[:2]:
        fix = f"remove it, or use a patch release of {default.line}"
        yield about(inventory, "E0508", VARIABLE, f"is too new: {kubeadm}", fix)
    elif not etcd.pin.tag:
        yield about(inventory, "W1025", VARIABLE, f"is not applied, because {kubeadm}", "remove it")


def _about_pin(inventory: Inventory, etcd: StackedEtcd, code: str, problem: str, fix: str) -> Finding:
    observed = f"{TAG} {etcd.pin.tag}" if etcd.pin.variable == CONFIGURATION else None
    return about(inventory, code, etcd.pin.variable, problem, fix, observed=observed)


def _check_applied(context: Context, etcd: StackedEtcd) -> Iterator[Finding]:
    if not (etcd.is_stored and etcd.pin.tag):
        return
    differs = etcd.pin.tag != etcd.tag(upgrades=False)
    version = versions.etcd_version(etcd.pin.tag)
    if obstacle := etcd.obstacle():
        code = "E0508" if etcd.pin.variable == VARIABLE else "W1025"
        yield _about_pin(context.inventory, etcd, code, f"cannot be applied, because {obstacle}", "remove it")
    elif context.purpose != UPGRADE and (differs or (version and set(etcd.running.values()) - {version})):
        problem = "differs from the cluster's version, and cluster.yml does not upgrade stacked etcd"
        yield _about_pin(context.inventory, etcd, "W1025", problem, advise(Run("upgrade")))


def _check_tag(inventory: Inventory, etcd: StackedEtcd) -> Iterator[Finding]:
    pinned, default = map(versions.etcd_version, (etcd.pin.tag, etcd.default_tag))
    if not (pinned and default) or (pinned >= default and pinned.line == default.line):
        return
    kubernetes, oldest = inventory.text("kube_version"), versions.components_or_newest(target(inventory)).external_etcd
    problem = f"is {'older' if pinned < default else 'newer'} than {default}, which comes with Kubernetes {kubernetes}"
    if pinned < oldest:
        problem = f"is older than {oldest}, the oldest etcd that Kubernetes {kubernetes} supports"
    yield _about_pin(inventory, etcd, "W0528", problem, f"remove it; {VARIABLE} selects a later patch release")


def _check_defects(context: Context, etcd: StackedEtcd) -> Iterator[Finding]:
    """Check the oldest version that a member has after this run."""
    if context.action == Action.TRIAL:
        return  # etcd cannot change before the commit
    version = versions.etcd_version(etcd.tag(upgrades=context.purpose == UPGRADE))
    if etcd.running and not etcd.pin.tag:
        oldest = min(etcd.running.values())
        version = max(version, oldest) if version and context.purpose == UPGRADE else oldest
    floor = versions.ETCD_SECURITY_FLOORS.get(version.line) if version else None
    if not (version and floor and version < floor):
        return
    default = versions.etcd_version(etcd.default_tag) or floor
    fixed = max(floor, default, *versions.ETCD_DEFAULTS.get(default.line, ()))
    tag = versions.etcd_tag(fixed)
    setting = SetVariable(VARIABLE, str(fixed)) if etcd.pin.variable == VARIABLE else SetVariable(TAG, tag)
    upgrade = [Run("upgrade")] if context.existing() else []
    fix = advise(Route(setting, *upgrade))
    is_future = context.purpose == UPGRADE and version not in etcd.running.values()
    observed = f"{version}, which this upgrade installs," if is_future else str(version)
    yield Finding("W0611", "stacked etcd", observed, VULNERABLE, fix)


def check_upgrade_path(context: Context, kubernetes: versions.Version) -> Iterator[Finding]:
    """Check each member's path to the new version, by the rules of etcd's upgrade guides."""
    etcd = of(context)
    steps = etcd.upgrade()
    desired, is_default = versions.etcd_version(steps["tag"]), steps["tag"] == etcd.default_tag
    if desired is None or etcd.is_external or steps["intermediate_hosts"]:
        return
    for name, running in etcd.running.items():
        reason = versions.etcd_upgrade_problem(running, desired)
        if reason is None or (desired < running and not is_default):  # kubeadm skips a stored tag that is older
            continue
        if desired[:2] == (running.major, running.minor + 1):
            problem = (
                f"will be upgraded directly to {desired} with Kubernetes {kubernetes}, "
                f"contrary to etcd's upgrade guide ({reason})"
            )
            fix = "take a snapshot first (backup.yml); kubeadm performs this upgrade anyway"
            yield Finding("W0509", f"etcd member {name}", str(running), problem, fix)
        else:
            source = f"comes with Kubernetes {kubernetes}" if is_default else "is in kubeadm-config"
            problem = f"cannot be upgraded to {desired}, which {source}: {reason}"
            fix = "first upgrade to the Kubernetes versions that come with the intermediate etcd versions"
            yield Finding("E0508", f"etcd member {name}", str(running), problem, fix)


def check_step_to_3_6(context: Context) -> Iterator[Finding]:
    """etcd 3.6 reads the members from a record that 3.5 did not keep correct, and kubeadm 1.36 requires 3.6."""
    etcd, first, kubernetes = of(context), context.first_control_plane(), context.inventory.text("kube_version")
    status = first.cluster.etcd if first and first.cluster else None
    if etcd.is_external or not status or context.action == Action.TRIAL:
        return
    tag = etcd.fixed_tag() or etcd.default_tag
    if tag.lstrip("v").startswith("3.5."):
        if not versions.is_before(kubernetes, "1.36") and versions.is_before(str(context.version), "1.36"):
            problem = "is pinned, but does not start with the flags that kubeadm 1.36 writes"
            yield Finding(
                "E0508", "stacked etcd", tag, problem, f"remove {TAG} from {CONFIGURATION} and kubeadm-config"
            )
    elif {one.line for one in etcd.running.values()} == {"3.5"}:
        has_learner = any(one["is_learner"] for one in status["members"])
        if has_learner or DIFFERENT_LISTS in status["reasons"]:
            problem = "must not be upgraded to 3.6 until all members are voters and agree on the member list"
            yield Finding("E0508", "stacked etcd", "", problem, advise(Route(Run("check"), when="to see the members")))


def check_route(context: Context) -> Iterator[Finding]:
    """Check that a route's last step can use the pinned version, or the external members, which it does not upgrade."""
    etcd, desired = of(context), target(context.inventory)
    yield from _check_variable(context.inventory, etcd)
    oldest = versions.components_or_newest(desired).external_etcd
    if etcd.is_external and (running := min(etcd.running.values(), default=oldest)) < oldest:
        problem = f"is older than {oldest}, the oldest etcd that Kubernetes {desired} supports"
        yield Finding("E0508", "external etcd", str(running), problem, "upgrade it first (docs/etcd.md)")


INVENTORY_RULES = (Rule("E0515", check_format),)
HOST_RULES = (
    HostRule("W0528", check_version, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("E0508", check_step_to_3_6, runs_for={UPGRADE}, looks_ahead=True),
)
