# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Defines which errors stop which playbook. An error that does not affect a playbook is printed as a warning.

Playbooks that apply no settings have an explicit list of errors, so a new check only stops them once it is added here.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from ...module_utils._core.versions import DEFAULT
from ...module_utils._kubeadm.host_state import COMPLETE, NONE
from .._inventory.codes import ERROR
from .._inventory.model import ALWAYS, IF_CLUSTER_IS_NEW, UNLESS_CLUSTER_EXISTS, Inventory
from .._inventory.role_variables import setting_of
from .._inventory.spelling import is_about_kubernetes
from .._inventory.variables import HOST, VARIABLES
from .._plan.runtime_ownership import is_handed_over
from .context import BUILD, MAINTAIN, RESTORE, UPGRADE, Context
from .findings import Finding

INVENTORY = "inventory"
"""The operation that only checks the inventory."""
ROTATE = "rotate"
ADOPT, SURVEY = "adopt", "survey"
FIRST_BUILD = "first_build"
AFTER_RESTORE = "after_restore"
"""cluster.yml as the last part of restore.yml."""

OPEN_BACKUP = "open_backup"
"""restore.yml with kube_restore_namespaces or --tags rehearse."""

_UNDEFINED_VALUE_ERRORS = ("E0904", "E0905")
_EXTERNAL_ETCD_VARIABLES = frozenset(
    f"kube_etcd_{name}" for name in ("version", "data_directory", "quota_mib", "compaction_retention", "config")
)


@dataclass(frozen=True)
class Scope:
    """The errors that stop an operation, and the purpose of its host checks.

    `codes`: the errors that stop it; None for all. `used_variables`: any error in them stops it.
    `templated_variables`: they must be defined. `ignored_prefixes`: prefixes of variables that it does not read.
    `only_servers`: it only touches control plane and etcd hosts. `stops_at`: the `Finding.blocks` values that stop it.
    """

    purpose: str = BUILD
    codes: frozenset[str] | None = None
    used_variables: frozenset[str] = frozenset()
    templated_variables: frozenset[str] = frozenset()
    ignored_prefixes: tuple[str, ...] = ()
    used_prefixes: tuple[str, ...] = ()  # like used_variables, but includes misspelt names
    only_servers: bool = False
    stops_at: tuple[str, ...] = (ALWAYS,)
    findings: frozenset[tuple[str, str]] = frozenset()  # the code and subject of further errors that stop it
    hosts: frozenset[str] = frozenset()  # any error on these hosts stops it

    def concerns(self, finding: Finding, inventory: Inventory) -> bool:
        """Whether the error is about something that the operation depends on."""
        host, name = finding.host, setting_of(finding.subject) or finding.subject
        if self.codes is None:
            return not name.startswith(self.ignored_prefixes)
        if host in self.hosts or (finding.code, name) in self.findings:
            return True
        if self.only_servers and host and host not in (*inventory.control_planes, *inventory.etcd_hosts):
            return False
        is_used = name in self.used_variables and (bool(inventory.etcd_hosts) or name not in _EXTERNAL_ETCD_VARIABLES)
        return (
            finding.code in self.codes
            or is_used
            or name.startswith(self.used_prefixes)
            or (finding.code in _UNDEFINED_VALUE_ERRORS and name in self.templated_variables)
        )


def _codes(*groups: str) -> frozenset[str]:
    return frozenset(" ".join(groups).split())


def _variables(*groups: str) -> frozenset[str]:
    return frozenset(f"kube_{name}" for name in " ".join(groups).split())


# The inventory is unreadable, group membership is ambiguous, or a confirmation is stored in a file.
_GROUP_ERRORS = "E0101 E0116 E0118 E0119 E0120 E0124 E0128 E0916 E0915"
# A host name points to the wrong machine, or a host has two mutually exclusive roles.
_HOST_ERRORS = "E0113 E0117 E0603"
# A host belongs to another cluster, has a different role or node name in the cluster, or is a clone.
_MEMBERSHIP_ERRORS = "E0204 E1007 E1008 E1023 E1024 E1031 E1098"
_ADDRESS_ERRORS = "E0207 E0208 E0209 E0210 E0211 E0215"
_FACT_VARIABLES = "node_name api_endpoint api_port load_balancer_port local_load_balancer_port"
_ARCHIVE_VARIABLES = "etcd_archive_url etcd_archive_checksum"
_BACKUP_VARIABLES = "cluster_name backup_directory backup_fetch_directory backup_keep backup_passphrase"
_DRAIN_VARIABLES = (
    "drain_timeout drain_empty_dir drain_unmanaged drain_ignore_budgets allow_workload_downtime node_name hooks"
)
_RUNTIME_VARIABLES = _variables(
    "containerd_config containerd_repository registry_mirrors registries sandbox_image", "kubelet_config"
)
_CHECK_VARIABLES = "check_accept check_strict check_json check_page check_metrics check_service support_bundle"
_CONTROLLER_SKEW = frozenset({("E0818", "the controller")})  # new certificates would have wrong dates

_RESTORE = Scope(
    RESTORE,
    _codes(_GROUP_ERRORS, _HOST_ERRORS, _MEMBERSHIP_ERRORS, _ADDRESS_ERRORS, "E1015 E1032 E1350 E1351 E1362 E2364"),
    _variables("cluster_name backup_directory node_name node_ip restore_backup restore_snapshot restore_keep_etcd")
    | _variables("restore_from_repository confirm_lost")
    | _EXTERNAL_ETCD_VARIABLES,
    _variables(_FACT_VARIABLES, _ARCHIVE_VARIABLES, "backup_passphrase"),
    used_prefixes=("kube_restore_name",),  # a misspelt kube_restore_namespaces must not roll back the cluster
    only_servers=True,
)
_OTHER_PLAYBOOK_PREFIXES = (
    "drain_ check_ renew_ reset_ remove_ maintenance_ downloads_ upgrade_snapshot user reboot hooks support_bundle stop"
)
_REBUILD = Scope(
    ignored_prefixes=tuple(_variables(_OTHER_PLAYBOOK_PREFIXES, "backup_fetch_directory backup_keep backup_passphrase"))
)
"""A restore that has to join nodes applies the settings as cluster.yml does."""

SCOPES: dict[str, Scope] = {
    INVENTORY: Scope(stops_at=(ALWAYS, UNLESS_CLUSTER_EXISTS)),
    FIRST_BUILD: Scope(stops_at=(ALWAYS, UNLESS_CLUSTER_EXISTS, IF_CLUSTER_IS_NEW)),
    BUILD: Scope(),
    ADOPT: Scope(),  # on the hosts, only `kubespray.ADOPTION_RULES` apply
    SURVEY: Scope(MAINTAIN, _codes("E0118 E0119 E0120 E0128 E0915")),  # adopt.yml with a list of machines
    "downloads": Scope(),
    "bundle": Scope(),
    UPGRADE: Scope(UPGRADE, used_prefixes=("kube_stop",)),
    "check": Scope(
        MAINTAIN, _codes(_GROUP_ERRORS), _variables(_CHECK_VARIABLES), _variables("version backup_directory")
    ),
    "backup": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, "E0603 E1007 E1013 E1031 E1345 E1346"),
        _variables(_BACKUP_VARIABLES, "backup_from_member"),
        _variables(_FACT_VARIABLES, _ARCHIVE_VARIABLES),
        only_servers=True,
    ),
    "defrag": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, "E0603 E0604 E1007 E1023 E1031"),
        templated_variables=_variables(_FACT_VARIABLES),
        used_prefixes=("kube_etcd_quota",),
        only_servers=True,
    ),
    RESTORE: _RESTORE,
    OPEN_BACKUP: Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, "E0603 E1007 E1013 E1031"),
        _variables("cluster_name backup_directory confirm_empty_claims"),
        _variables(_FACT_VARIABLES, _ARCHIVE_VARIABLES, "backup_passphrase"),
        used_prefixes=("kube_restore_",),
        only_servers=True,
    ),
    AFTER_RESTORE: Scope(BUILD, _codes(_MEMBERSHIP_ERRORS, "E1012 E1013 E1014 E1015 E1080"), only_servers=True),
    ROTATE: Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, _HOST_ERRORS, _MEMBERSHIP_ERRORS, _ADDRESS_ERRORS, "E1342"),
        _variables(_FACT_VARIABLES, _BACKUP_VARIABLES, "drain_timeout drain_empty_dir allow_workload_downtime")
        | _variables(
            "certificate_authorities confirm_rotate kubeconfig_path kubeconfig_endpoint api_vip upgrade_batch"
        ),
        _variables(_ARCHIVE_VARIABLES),
        used_prefixes=("kube_rotate",),
        findings=_CONTROLLER_SKEW,
    ),
    "reset": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, _HOST_ERRORS, "E0615"),  # E0615: it would delete the backups
        _variables("cluster_name kubeconfig_path etcd_data_directory reset_packages reset_keep_snapshots"),
        _variables("api_endpoint api_vip"),
    ),
    # A misspelt kube_user_namespace must not result in cluster-wide access.
    "kubeconfig": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS),
        _variables("cluster_name kubeconfig_path kubeconfig_endpoint user"),
        used_prefixes=("kube_user_",),
    ),
    "maintenance": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, _HOST_ERRORS, _MEMBERSHIP_ERRORS),
        _variables(_DRAIN_VARIABLES, "maintenance_hosts"),
        _variables(_FACT_VARIABLES),
    ),
    "patch": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, _HOST_ERRORS, _MEMBERSHIP_ERRORS, _ADDRESS_ERRORS, "E0821 E1015 E1050 E1102 E1342"),
        _variables(
            _FACT_VARIABLES,
            _DRAIN_VARIABLES,
            "version containerd_version upgrade_batch http_proxy https_proxy no_proxy service_subnet network_plugin",
            "cluster_name cluster_configuration kubeconfig_path api_vip node_labels node_taints runtimes",
            "kubeconfig_endpoint adopt_containerd",
        ),
        # A misspelt kube_reboot: never must not result in reboots.
        used_prefixes=("kube_reb", "kube_hook", "kube_stop"),
    ),
    "remove_node": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, _HOST_ERRORS, _MEMBERSHIP_ERRORS, _ADDRESS_ERRORS, "E1013 E1340 E1342"),
        _variables(_DRAIN_VARIABLES, "remove_hosts confirm_stranded_data cluster_name api_endpoint"),
        _variables(_FACT_VARIABLES),
    ),
    # It finishes like cluster.yml: it sets labels and taints, waits for the endpoint and fetches the kubeconfig.
    "renew_certs": Scope(
        MAINTAIN,
        _codes(_GROUP_ERRORS, _HOST_ERRORS, _MEMBERSHIP_ERRORS, _ADDRESS_ERRORS, "E1342"),
        _variables(
            _FACT_VARIABLES,
            "renew_days cluster_name cluster_configuration kubeconfig_path api_vip node_labels node_taints runtimes",
            "network_plugin kubeconfig_endpoint",
        ),
        findings=_CONTROLLER_SKEW,
    ),
}
"""The scope of each operation, as far as it is known before any host is queried."""


def on_hosts(operation: str, context: Context) -> Scope:
    """The scope once the state of the hosts is known. `operation` is the one that the inventory was checked for."""
    inventory = context.inventory
    if context.purpose == RESTORE:
        return _restore_in_place(context) if context.existing() else _REBUILD
    if context.patches and any(is_handed_over(inventory, host, facts) for host, facts in context.facts.items()):
        return replace(SCOPES[operation], used_variables=SCOPES[operation].used_variables | _RUNTIME_VARIABLES)
    if context.is_unnamed_backup:
        return replace(SCOPES["backup"], used_variables=SCOPES["backup"].used_variables - {"kube_cluster_name"})
    if context.purpose == MAINTAIN:
        return SCOPES[operation] if operation in SCOPES and SCOPES[operation].purpose == MAINTAIN else Scope(MAINTAIN)
    if context.purpose == BUILD and operation == AFTER_RESTORE:
        is_complete = all(facts.state == COMPLETE for _host, facts in context.found(inventory.nodes))
        return SCOPES[AFTER_RESTORE] if is_complete and not inventory.confirmed_lost else _REBUILD
    is_new = all(facts.state == NONE for _host, facts in context.found(inventory.control_planes))
    return SCOPES[FIRST_BUILD if context.purpose == BUILD and is_new else context.purpose]


def _restore_in_place(context: Context) -> Scope:
    """If the control planes need the final cluster.yml, what would stop that stops the restore before any change."""
    inventory = context.inventory
    joining = {host: facts for host, facts in context.joining() if inventory.is_control_plane(host)}
    if not (joining or inventory.confirmed_lost):
        return _RESTORE
    deferred = (Finding(**one) for one in inventory.deferred.get("findings", ()))
    settings = frozenset((one.code, one.subject) for one in deferred if _REBUILD.concerns(one, inventory))
    new_hosts = frozenset(host for host, facts in joining.items() if facts.state == NONE)
    return replace(_RESTORE, findings=settings, hosts=new_hosts)


def downgrade_errors(findings: Iterable[Finding], scope: Scope, inventory: Inventory) -> list[Finding]:
    """The findings, with `downgrade_reason` set on each error that does not stop this operation."""
    found = [replace(one, blocks=_blocks(one), downgrade_reason="") for one in findings]
    # Identical findings on several hosts are printed as one line, so they get one severity.
    relevant = {replace(one, host="") for one in found if scope.concerns(one, inventory)}

    def reason(one: Finding) -> str:
        if one.severity != ERROR:
            return ""
        if one.blocks not in scope.stops_at and not one.subject.startswith(scope.used_prefixes):
            return "This is an error only before the first build."
        return "" if replace(one, host="") in relevant else "This does not stop this playbook, but stops cluster.yml."

    return [replace(one, downgrade_reason=reason(one)) for one in found]


def _blocks(finding: Finding) -> str:
    """When the finding stops a run. E0907 is less strict without the kube_ prefix: the variable may be unrelated."""
    if finding.code != "E0907" or finding.subject.startswith("kube_") or setting_of(finding.subject):
        return finding.blocks
    return UNLESS_CLUSTER_EXISTS if is_about_kubernetes(finding.subject) else IF_CLUSTER_IS_NEW


def invalid_variables(downgraded: Iterable[Finding]) -> dict[str, list[str]]:
    """The invalid variables, which the plan must not use, each with its hosts. "" stands for all hosts."""
    found: dict[str, list[str]] = {}
    for one in downgraded:
        if one.blocks == ALWAYS and one.subject in VARIABLES:
            found.setdefault(one.subject, []).append(one.host if VARIABLES[one.subject].scope == HOST else "")
    return found


def prevents_changes(findings: Iterable[Finding], inventory: Inventory) -> bool:
    """Whether one of the downgraded errors is in a setting that cluster.yml would apply."""
    return any(one.downgrade_reason and one.blocks == ALWAYS and _REBUILD.concerns(one, inventory) for one in findings)


def plannable(context: Context) -> Inventory:
    """The inventory to plan from. An invalid kube_version is replaced by the running one, which selects etcdutl."""
    if "kube_version" not in context.inventory.invalid:
        return context.inventory
    first = context.first_control_plane()
    running = (context.version or (first.versions or {}).get("kubelet")) if first else ""
    return context.inventory.with_value("kube_version", str(running or DEFAULT).lstrip("v"))
