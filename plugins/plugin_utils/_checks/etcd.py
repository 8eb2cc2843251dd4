# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the number of etcd members and of etcd settings. The limits come from the etcd documentation."""

import re
from collections.abc import Iterator

from ...module_utils._core import versions
from ...module_utils._kubeadm.documents import seconds
from .._inventory.accepted import VALUE_TYPES
from .._inventory.etcd_flags import FLAGS
from .._inventory.model import Inventory
from .._inventory.spelling import closest
from .._plan import etcd_archive, etcd_settings
from . import settings
from .common import Rule, about, flags, nested
from .findings import Finding
from .releases import accepted_by, target

GIB = 1 << 30
VULNERABLE = "is vulnerable to denial of service by unfinished TLS handshakes (GHSA-6vch-q96h-7gc3)"

_VARIABLE = "kube_cluster_configuration"
_QUOTA = "quota-backend-bytes"
_MAX_MEMBERS = 7
_DEFAULT_HEARTBEAT_MS = 100
_DEFAULT_ELECTION_MS = 1000
_MAX_ELECTION_MS = 50_000
# Flags that set a member's identity and data directory. Joins and restores rely on them.
_MANAGED_FLAGS = (
    "advertise-client-urls",
    "config-file",
    "data-dir",
    "force-new-cluster",
    "initial-advertise-peer-urls",
    "initial-cluster",
    "initial-cluster-state",
    "initial-cluster-token",
    "name",
    "wal-dir",
)
# Flags that each release line has removed (flags of 3.5, 3.6 and 3.7 compared).
_REMOVED_FLAGS = {
    "3.6": re.compile(r"enable-v2|experimental-enable-v2v3|proxy(-.+)?"),
    "3.7": re.compile(r"experimental-.+|discovery(-proxy)?"),
}

# Calendar events (systemd.time(7)): days of the week, a date, a time and a time zone, or a single word. systemd on the
# host checks that the numbers are in range.
_NUMBERS = r"(\*|\d+(\.\.\d+)?)(/\d+)?(,(\*|\d+(\.\.\d+)?)(/\d+)?)*"
_DAY = r"(mon(day)?|tue(sday)?|wed(nesday)?|thu(rsday)?|fri(day)?|sat(urday)?|sun(day)?)"
_DATE = rf"({_NUMBERS}-)?{_NUMBERS}[-~]{_NUMBERS}"
_TIME = rf"{_NUMBERS}:{_NUMBERS}(:{_NUMBERS})?"
_ZONE = r"(UTC|[A-Z]\w+(/[\w+-]+)+)"
_SHORTHAND = r"minutely|hourly|daily|weekly|monthly|quarterly|semiannually|yearly|annually"
CALENDAR_EVENT = re.compile(
    rf"(?i:(?=\S)({_DAY}((,|\.\.){_DAY})* ?)?({_DATE} ?)?({_TIME})?(?<! )|{_SHORTHAND})( {_ZONE})?"
)


def extra_flags(inventory: Inventory) -> dict[str, str]:
    """The user's flags for kubeadm's etcd members."""
    return dict(flags(nested(inventory.mapping(_VARIABLE), "etcd", "local", "extraArgs")))


def external_version(inventory: Inventory) -> versions.Version | None:
    """The version of external etcd: the chosen one, or the default for this Kubernetes version."""
    return versions.parse(etcd_archive.version(inventory))


def _default_version(inventory: Inventory) -> str:
    default = etcd_archive.version(inventory.with_value("kube_etcd_version", ""))
    return default or str(max(versions.ETCD_DEFAULTS.values())[-1])


def check_external_etcd(inventory: Inventory) -> Iterator[Finding]:
    """Check that external etcd has dedicated hosts, and a version that works with this Kubernetes version."""
    for host in inventory.etcd_hosts:
        if host in inventory.nodes:
            problem = "is also in kube_control_plane or kube_node"
            fix = "remove the etcd group to run stacked etcd on the control planes, or use dedicated etcd hosts"
            yield Finding("E0603", "etcd", "", problem, fix, host)
    text = inventory.text("kube_etcd_version")
    version = external_version(inventory)
    if text and version is None:
        fix = f"use a version such as '{_default_version(inventory)}'"
        yield about(inventory, "E0515", "kube_etcd_version", "is not a version of the form X.Y.Z", fix)
    elif inventory.etcd_hosts and version is not None:
        yield from _check_compatibility(inventory, version)


def _check_compatibility(inventory: Inventory, version: versions.Version) -> Iterator[Finding]:
    name = "kube_etcd_version"
    patched = versions.ETCD_SECURITY_FLOORS.get(version.line)
    oldest = versions.components_or_newest(versions.parse(inventory.text("kube_version"))).external_etcd
    if version < oldest or version.line not in versions.ETCD_LINES:
        problem = f"is not compatible with Kubernetes {inventory.text('kube_version')}"
        lines = ", ".join(versions.ETCD_LINES)
        fix = f"use {oldest} or later from the release lines {lines}, such as '{_default_version(inventory)}'"
        yield about(inventory, "E0508", name, problem, fix, observed=f"etcd {version}")
    elif patched is not None and version < patched:
        fix = f"set it to '{versions.ETCD_DEFAULTS[version.line][-1]}'"
        yield about(inventory, "W0611", name, VULNERABLE, fix, observed=f"etcd {version}")


def check_member_count(inventory: Inventory) -> Iterator[Finding]:
    """Check that there is an odd number of external members, at most seven."""
    count = len(inventory.etcd_hosts)
    if count > _MAX_MEMBERS:
        yield Finding("E0601", "etcd", f"the group has {count} hosts,", "but the maximum is 7", "use 3, 5 or 7 members")
    elif count and count % 2 == 0:
        problem = f"but an even number of members tolerates no more failures than {count - 1} would"
        yield Finding("W0602", "etcd", f"the group has {count} hosts,", problem, f"use {count - 1} or {count + 1}")


def check_quota(inventory: Inventory) -> Iterator[Finding]:
    """Check that the quota is 2-8 GiB: etcd's default is 2, and it recommends at most 8."""
    mib = inventory.number("kube_etcd_quota_mib")
    if not 2048 <= mib <= 8192:
        yield about(
            inventory,
            "E0604",
            "kube_etcd_quota_mib",
            "is outside the range of 2 to 8 GiB",
            "use a value from 2048 to 8192, such as 4096",
        )
    text = extra_flags(inventory).get(_QUOTA)
    if text is None:
        return
    size = int(text) if text.isdigit() else 0
    if not 2 * GIB <= size <= 8 * GIB:
        problem = "is outside the range of 2 to 8 GiB"
        fix = f"use a number of bytes from {2 * GIB} to {8 * GIB}"
        yield about(inventory, "E0604", _VARIABLE, problem, fix, observed=f"etcd quota-backend-bytes {text}")


def check_retention(inventory: Inventory) -> Iterator[Finding]:
    """Check that the retention is a duration or a number of hours."""
    text = inventory.text("kube_etcd_compaction_retention")
    if not text.isdigit() and seconds(text) is None:
        problem = "is neither a duration nor a number of hours"
        yield about(inventory, "E0612", "kube_etcd_compaction_retention", problem, "use a duration such as 8h")


def check_snapshot_schedule(inventory: Inventory) -> Iterator[Finding]:
    """Check that the snapshot schedule is a systemd calendar event."""
    text = inventory.text("kube_etcd_snapshot_schedule")
    if text and not CALENDAR_EVENT.fullmatch(text):
        fix = "use a schedule such as daily or '*-*-* 00/4:00', and test it with systemd-analyze calendar"
        yield about(inventory, "E0613", "kube_etcd_snapshot_schedule", "is not a systemd calendar event", fix)


def check_election_timeout(inventory: Inventory) -> Iterator[Finding]:
    """Check that the election timeout is at least 5 heartbeat intervals and at most 50 s (etcd's tuning guide)."""
    configured = settings.etcd_settings(inventory)
    interval, election = configured.get("heartbeat-interval"), configured.get("election-timeout")
    heartbeat, timeout = _milliseconds(interval, _DEFAULT_HEARTBEAT_MS), _milliseconds(election, _DEFAULT_ELECTION_MS)
    if (flag := election or interval) and not 0 < 5 * heartbeat <= timeout <= _MAX_ELECTION_MS:
        problem = f"must be at least 5 times heartbeat-interval {heartbeat}, and at most {_MAX_ELECTION_MS}"
        suggested = heartbeat if 0 < 10 * heartbeat <= _MAX_ELECTION_MS else _DEFAULT_HEARTBEAT_MS
        fix = f"set heartbeat-interval to {suggested} and election-timeout to {10 * suggested}"
        yield flag.finding(inventory, "E0607", problem, fix, f"etcd election-timeout {timeout}")


def _flags_by_variable(inventory: Inventory) -> list[tuple[str, dict[str, str]]]:
    """Each variable that configures etcd, with its values by flag name."""
    return [(_VARIABLE, extra_flags(inventory)), (etcd_settings.CONFIG, etcd_settings.config(inventory))]


def _milliseconds(flag: settings.Setting | None, default: int) -> int:
    return int(flag.text) if flag and flag.text.isdigit() else default


def check_managed_flags(inventory: Inventory) -> Iterator[Finding]:
    """Check that no flag is set that this collection manages."""
    for variable, configured in _flags_by_variable(inventory):
        for name in configured:
            if name.replace("_", "-") in _MANAGED_FLAGS:
                problem = "is managed by this collection"
                yield about(inventory, "E0815", variable, problem, "remove it", observed=f"etcd flag '{name}'")


def check_removed_flags(inventory: Inventory) -> Iterator[Finding]:
    """Check that no flag is set that this version of etcd has removed, because etcd would not start."""
    desired = target(inventory)
    parts = versions.components(desired) if desired else None
    stacked = versions.etcd_version(parts.etcd) if parts else None
    for variable, configured in _flags_by_variable(inventory):
        deployed = external_version(inventory) if inventory.etcd_hosts else stacked
        for name in configured:
            line = removed_in(name, deployed) if deployed else ""
            if line:
                problem = f"was removed in etcd {line}, so {deployed} would not start"
                fix = "remove it, or use the name without experimental-"
                yield about(inventory, "E0610", variable, problem, fix, observed=f"etcd flag '{name}'")


def removed_in(flag: str, deployed: versions.Version) -> str:
    passed = (line for line in _REMOVED_FLAGS if versions.minor_number(line) <= deployed.minor)
    return next((line for line in passed if _REMOVED_FLAGS[line].fullmatch(flag)), "")


def check_known_flags(inventory: Inventory) -> Iterator[Finding]:
    """Check that etcd knows each flag and can parse its value.

    External etcd gets its flags as environment variables, and merely logs unknown ones.
    """
    if not accepted_by(inventory):  # an untested release may have a newer etcd
        return
    for name, flag in settings.etcd_settings(inventory).items():
        if name not in FLAGS and not any(removed.fullmatch(name) for removed in _REMOVED_FLAGS.values()):
            code, effect = ("W0617", "it is ignored") if inventory.etcd_hosts else ("E0816", "etcd would not start")
            similar = closest(name, FLAGS)
            fix = f"remove it{', or use ' + similar if similar else ''}"
            yield flag.finding(inventory, code, f"is unknown: {effect}", fix, f"etcd flag '{name}'")
        elif (
            flag.text
            and (name, flag.variable) != (_QUOTA, _VARIABLE)
            and not re.fullmatch((kind := VALUE_TYPES[FLAGS.get(name, "")]).form, flag.text)
        ):
            problem = f"must be {kind.name}, or etcd would not start"
            yield flag.finding(inventory, "E0842", problem, f"set its value to {kind.example}")


def for_stacked(inventory: Inventory, variable: str) -> str:
    """The fix that applies a variable for external etcd to stacked etcd; "" if there is no equivalent flag."""
    is_retention = variable == "kube_etcd_compaction_retention"
    return "remove it, and set auto-compaction-retention in kube_etcd_config" if is_retention else ""


INVENTORY_RULES = (
    Rule("E0601", check_member_count),
    Rule("E0508", check_external_etcd),
    Rule("E0604", check_quota),
    Rule("E0612", check_retention),
    Rule("E0613", check_snapshot_schedule),
    Rule("E0607", check_election_timeout),
    Rule("E0815", check_managed_flags),
    Rule("E0610", check_removed_flags),
    Rule("E0816", check_known_flags),
)
