# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs all checks and sorts their findings. A check that crashes becomes a finding and does not stop the others."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date

from .._inventory.codes import ERROR, number, severity
from .._inventory.model import ALWAYS, Deferred, Inventory, RawInventory
from .._inventory.reading import inventory_of
from .._plan import cluster, control_plane
from .._plan import upgrade as upgrade_plan
from .._plan.model import Plan
from .._plan.state import State
from . import (
    addons,
    addresses,
    authorities,
    backup_repository,
    bootstrap,
    collection_version,
    components,
    constraints,
    containerd,
    containerd_edits,
    control_plane_files,
    current_endpoint,
    disks,
    dns,
    docker,
    documents,
    emulation,
    encryption,
    endpoint_move,
    endpoints,
    etcd,
    etcd_data,
    etcd_space,
    existing_cluster,
    firewalls,
    flags,
    groups,
    identity,
    kubespray,
    lists,
    lost_quorum,
    machines,
    membership,
    name_servers,
    names,
    network_settings,
    new_defaults,
    node_settings,
    other_tools,
    ownership,
    packages,
    patching,
    pod_network,
    ranges,
    reachability,
    redaction,
    registries,
    releases,
    removed_settings,
    renewal,
    restore,
    rotation,
    running_nodes,
    runtime_ownership,
    scope,
    secrets,
    security,
    sources,
    stacked_etcd,
    stale_keys,
    takeover,
    trial,
    unapplied,
    unfinished,
    unknown_facts,
    upgrade,
    users,
    virtual_ip,
)
from . import variables as checks_variables
from .common import Rule
from .context import ADOPTED_HOSTS, BUILD, MAINTAIN, RESTORE, Context, HostRule
from .findings import Finding, in_order

SOURCE_RULES: tuple[Rule[RawInventory], ...] = sources.SOURCE_RULES
RAW_RULES: tuple[Rule[RawInventory], ...] = (
    *groups.RAW_RULES,
    *secrets.RAW_RULES,
    *checks_variables.RAW_RULES,
    *ownership.RAW_RULES,
)
INVENTORY_RULES: tuple[Rule[Inventory], ...] = (
    *groups.INVENTORY_RULES,
    *names.INVENTORY_RULES,
    *ranges.INVENTORY_RULES,
    *endpoints.INVENTORY_RULES,
    *releases.INVENTORY_RULES,
    *etcd.INVENTORY_RULES,
    *stacked_etcd.INVENTORY_RULES,
    *etcd_space.INVENTORY_RULES,
    *backup_repository.INVENTORY_RULES,
    *secrets.INVENTORY_RULES,
    *authorities.INVENTORY_RULES,
    *components.INVENTORY_RULES,
    *firewalls.INVENTORY_RULES,
    *documents.INVENTORY_RULES,
    *flags.INVENTORY_RULES,
    *constraints.INVENTORY_RULES,
    *lists.INVENTORY_RULES,
    *containerd.INVENTORY_RULES,
    *docker.INVENTORY_RULES,
    *node_settings.INVENTORY_RULES,
    *registries.INVENTORY_RULES,
    *checks_variables.INVENTORY_RULES,
    *other_tools.INVENTORY_RULES,
    *users.INVENTORY_RULES,
    *renewal.INVENTORY_RULES,
    *rotation.INVENTORY_RULES,
    *upgrade.INVENTORY_RULES,
    *trial.INVENTORY_RULES,
    *emulation.INVENTORY_RULES,
    *patching.INVENTORY_RULES,
    *ownership.INVENTORY_RULES,
    *addons.INVENTORY_RULES,
    *network_settings.INVENTORY_RULES,
    *dns.INVENTORY_RULES,
    *bootstrap.INVENTORY_RULES,
    *control_plane_files.INVENTORY_RULES,
    *security.INVENTORY_RULES,
)
HOST_RULES: tuple[HostRule, ...] = (
    *machines.HOST_RULES,
    *disks.HOST_RULES,
    *packages.HOST_RULES,
    *addresses.HOST_RULES,
    *virtual_ip.HOST_RULES,
    *name_servers.HOST_RULES,
    *constraints.HOST_RULES,
    *lists.HOST_RULES,
    *secrets.HOST_RULES,
    *firewalls.HOST_RULES,
    *reachability.HOST_RULES,
    *restore.HOST_RULES,
    *patching.HOST_RULES,
    *membership.HOST_RULES,
    *identity.HOST_RULES,
    *existing_cluster.HOST_RULES,
    *unfinished.HOST_RULES,
    *stale_keys.HOST_RULES,
    *upgrade.HOST_RULES,
    *removed_settings.HOST_RULES,
    *trial.HOST_RULES,
    *emulation.HOST_RULES,
    *docker.HOST_RULES,
    *etcd_data.HOST_RULES,
    *running_nodes.HOST_RULES,
    *lost_quorum.HOST_RULES,
    *endpoint_move.HOST_RULES,
    *current_endpoint.HOST_RULES,
    *collection_version.HOST_RULES,
    *takeover.HOST_RULES,
    *containerd_edits.HOST_RULES,
    *runtime_ownership.HOST_RULES,
    *encryption.HOST_RULES,
    *unknown_facts.HOST_RULES,
    *authorities.HOST_RULES,
    *etcd_space.HOST_RULES,
    *stacked_etcd.HOST_RULES,
    *pod_network.HOST_RULES,
    *new_defaults.HOST_RULES,
    *addons.HOST_RULES,
    *dns.HOST_RULES,
    *bootstrap.HOST_RULES,
    *unapplied.HOST_RULES,
    *control_plane_files.HOST_RULES,
    *ownership.HOST_RULES,
    *security.HOST_RULES,
)


_NEEDS_QUOTES_CODE = "E0919"


@dataclass(frozen=True)
class Report:
    """The sorted findings. `allowed` are those that the user suppressed with a kube_allow_* variable.

    `downgraded` are the errors that do not stop `operation`, one per host. `restore_only` says that restore.yml must
    finish without applying the settings, because one of them is invalid.
    """

    findings: tuple[Finding, ...]
    allowed: tuple[Finding, ...]
    operation: str = ""
    downgraded: tuple[Finding, ...] = ()
    restore_only: bool = False
    control_plane_files: tuple[str, ...] = ()  # the files whose state `check_hosts` needs
    vip: str = ""  # the address that the load balancers probe for `check_hosts`
    note: str = ""  # printed before the findings
    postponed: tuple[Finding, ...] = ()  # reported only if the hosts turn out not to be kubespray's

    @property
    def deferred(self) -> Deferred:
        """The downgraded errors in serialized form, for `check_hosts` to re-evaluate once facts are gathered."""
        findings = [finding.to_json() for finding in self.downgraded]
        return {
            "operation": self.operation,
            "findings": findings,
            "postponed": [finding.to_json() for finding in self.postponed],
            "invalid": scope.invalid_variables(self.downgraded),
        }

    @property
    def unrelated(self) -> tuple[Finding, ...]:
        """Errors that would stop cluster.yml, but are only warnings for this operation."""
        return tuple(finding for finding in self.findings if finding.downgrade_reason and finding.blocks == ALWAYS)

    @property
    def errors(self) -> tuple[Finding, ...]:
        """Findings that stop the run."""
        return tuple(finding for finding in self.findings if finding.severity == ERROR)

    @property
    def lines(self) -> list[str]:
        """A line for each finding."""
        return [str(finding) for finding in self.findings]

    @property
    def allowed_lines(self) -> list[str]:
        """A line for each allowed finding, with the variable that allows it."""
        return [f"{number(one.code)} {one.place} is allowed by {one.override}" for one in self.allowed]


def run_rules[Subject](rules: Sequence[Rule[Subject]], subject: Subject) -> list[Finding]:
    """Run the rules that apply, and return their findings."""
    found: list[Finding] = []
    for rule in rules:
        try:
            found.extend(rule.check(subject) if rule.applies(subject) else ())
        except Exception as error:  # one broken check must not hide what the others find
            found.append(_crash_finding(rule.code, error))
    return found


def _crash_finding(code: str, error: Exception) -> Finding:
    problem = f"raised {type(error).__name__}, which is a bug in this collection; the other checks continued"
    return Finding(
        "E0999", f"check {number(code)}", "", problem, "report the bug, and attach your inventory without its secrets"
    )


def report(inventory: Inventory, findings: Iterable[Finding], run_scope: scope.Scope, operation: str) -> Report:
    """Build the report. Errors outside the scope are downgraded to warnings."""
    redacted = redaction.redact(findings, inventory)
    allowed = {finding for finding in redacted if finding.override and inventory.flag(finding.override)}
    scoped = scope.downgrade_errors((finding for finding in redacted if finding not in allowed), run_scope, inventory)
    downgraded = tuple(finding for finding in scoped if finding.downgrade_reason)
    sorted_allowed = in_order(finding for finding in redacted if finding in allowed)
    if inventory.groups.get(ADOPTED_HOSTS):  # adopt.yml has written these settings. W0851 announces a change to one.
        own = (one for one in scoped if one.subject in takeover.DESCRIBING and one.code != "W0851")
        silenced = {one for one in own if severity(one.code) != ERROR}
        scoped = [one for one in scoped if one not in silenced]
    return Report(tuple(in_order(scoped)), tuple(sorted_allowed), operation, downgraded)


def check_inventory(raw: RawInventory, today: date, operation: str = scope.FIRST_BUILD) -> Report:
    """Check the inventory for an operation, by default the strictest. Stops early if a source is unreadable."""
    inventory = inventory_of(raw, today)
    found = run_rules(SOURCE_RULES, raw)
    if not any(part.is_fatal for part in raw.unread):
        found += run_rules(RAW_RULES, raw) + run_rules(INVENTORY_RULES, inventory)
    # Advice to quote a value is useless if the value is invalid even when quoted.
    invalid = {finding.subject for finding in found if finding.code != _NEEDS_QUOTES_CODE and finding.severity == ERROR}
    found = [one for one in found if one.code != _NEEDS_QUOTES_CODE or one.subject not in invalid]
    result = report(inventory, found, scope.SCOPES[operation], operation)
    if operation == scope.SURVEY:  # only the hosts are read
        result = replace(result, findings=result.errors)
    elif kubespray.is_its_inventory(inventory, found):
        result = _postpone(result, inventory)
    files = tuple(control_plane.paths_to_inspect(inventory))
    return replace(result, control_plane_files=files, vip=inventory.text("kube_api_vip"))


def _postpone(result: Report, inventory: Inventory) -> Report:
    """Hold back the findings about a kubespray inventory: their advice is wrong if its cluster is running."""
    errors = tuple(one for one in result.errors if not kubespray.is_expected(one))
    if errors and result.operation in kubespray.READ_ONLY:
        return replace(result, findings=errors)
    # An inventory that is good enough for a backup is good enough to gather facts.
    is_unusable = any(scope.SCOPES["backup"].concerns(replace(one, host=""), inventory) for one in errors)
    if is_unusable or result.operation in kubespray.REPORT_AT_ONCE:
        return replace(result, note=kubespray.NOTE if result.errors else "")
    return replace(result, findings=(), postponed=result.findings, downgraded=(*result.downgraded, *result.errors))


def postpone_removed_settings(result: Report) -> Report:
    """Hold back errors about flags and feature gates, so that a route's plan names them with its other obstacles."""
    if not result.errors or not {one.code for one in result.errors} <= {"E0610", "E0816", "E0830"}:
        return result
    return replace(result, findings=(), postponed=result.findings)


def postponed(inventory: Inventory) -> Report:
    """The report that `check_inventory` held back."""
    return Report(tuple(Finding(**one) for one in inventory.deferred.get("postponed", ())), ())


def check_hosts(context: Context) -> Report:
    """Check the hosts, and what the inventory would change in a running cluster."""
    inventory, operation, held = context.inventory, context.operation, postponed(context.inventory)
    if not held.errors and (foreign := _check_membership(context)).errors:
        return foreign
    if operation == scope.ADOPT:
        found = run_rules(kubespray.ADOPTION_RULES, replace(context, purpose=BUILD))
        return report(inventory, found, scope.SCOPES[operation], operation)
    if not kubespray.hosts(context):
        result = Report((), ()) if held.errors else _check_all(context)
        return replace(result, findings=(*held.findings, *result.findings))
    if operation in kubespray.READ_ONLY and context.purpose == MAINTAIN:
        return report(inventory, run_rules(kubespray.READ_ONLY_RULES, context), scope.SCOPES[operation], operation)
    if kubespray.is_allowed(context) and not held.errors:
        return _check_all(context)
    # The refusal stands alone, because no other finding's advice can help.
    return Report(tuple(in_order(kubespray.refusal(context))), (), operation)


def _check_membership(context: Context) -> Report:
    """These errors stand alone: other checks assume one cluster, and their advice could harm either."""
    found = run_rules([rule for rule in HOST_RULES if rule in membership.HOST_RULES], context)
    if context.action == upgrade_plan.Action.ROLLBACK:  # it changes only the control planes
        found = [one for one in found if not one.host or context.inventory.is_control_plane(one.host)]
    # A restore tolerates other errors on workers and load balancers, but it does change them.
    changes_all = context.purpose == RESTORE or context.operation == scope.ADOPT
    run_scope = scope.Scope() if changes_all else scope.on_hosts(context.operation, context)
    return report(context.inventory, found, run_scope, context.operation)


def _check_all(context: Context) -> Report:
    """Run all host rules.

    Errors that the inventory check downgraded are reported again if the state of the hosts makes them blocking.
    """
    context = unfinished.restrict(context)
    inventory, operation = context.inventory, context.operation
    run_scope = scope.on_hosts(operation, context)
    # The other checks would take a host for a node that it is not, and their advice could harm that node.
    conflicts = run_rules([rule for rule in HOST_RULES if rule in identity.HOST_RULES], context)
    if (mistaken := report(inventory, conflicts, run_scope, operation)).errors:
        return mistaken
    # The other checks would take a server whose login fails for lost.
    if context.unusable and context.action != upgrade_plan.Action.ROLLBACK:
        missing = report(inventory, reachability.check_missing_hosts(context), run_scope, operation)
        if missing.errors:
            return missing
    # The keys and flags of an unfinished operation would be mistaken for manual changes.
    first = run_rules([rule for rule in HOST_RULES if rule.code in ("E1222", stale_keys.STALE)], context)
    if refusal := tuple(one for one in first if one.code in unfinished.CODES.values()):
        stale = tuple(one for one in first if one not in refusal and context.state == State.ROTATING)
        return Report(tuple(reachability.with_cause(context, one) for one in stale or refusal), (), operation)
    if refusal := tuple(run_rules([rule for rule in HOST_RULES if rule in trial.STEP_RULES], context)):
        return Report(refusal, (), operation)
    rules = trial.ROLLBACK_RULES if context.action == upgrade_plan.Action.ROLLBACK else HOST_RULES
    deferred = scope.downgrade_errors(
        (Finding(**one) for one in inventory.deferred.get("findings", ())), run_scope, inventory
    )
    # An invalid variable falls back to its default, so findings about it would be misleading.
    found = [one for one in run_rules(rules, context) if one.subject not in inventory.invalid]
    found = [reachability.with_cause(context, one) for one in found]
    result = report(inventory, [*(one for one in deferred if not one.downgrade_reason), *found], run_scope, operation)
    is_after_restore = operation == scope.AFTER_RESTORE and context.purpose == BUILD
    return replace(
        result, restore_only=is_after_restore and scope.prevents_changes([*deferred, *result.downgraded], inventory)
    )


def plan(context: Context, accepted: Report) -> Plan:
    """The plan of a run that `check_hosts` has accepted."""
    context = unfinished.restrict(context)
    inventory, builds = scope.plannable(context), context.purpose == BUILD
    if builds and inventory is context.inventory:
        result = context.plan.copy()
    else:
        result = cluster.make(inventory, context.facts, builds, context.delegates, context.repair_only)
    if context.action:
        result["upgrade"] = upgrade_plan.plan(inventory, context.facts, context.action)
    if context.is_unnamed_backup and names.CLUSTER_NAME.fullmatch(context.membership.name):
        result["backup_name"] = context.membership.name  # restore.yml accepts no other name for this cluster
    result["restore_only"] = accepted.restore_only
    return result
