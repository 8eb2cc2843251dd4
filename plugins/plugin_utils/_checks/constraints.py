# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for well-typed values that a component rejects at startup, alone or in combination.

The tables follow the components' own validation: pkg/kubelet/apis/config/validation, pkg/kubelet/eviction,
pkg/proxy/apis/config/validation, pkg/kubeapiserver/options, k8s.io/apiserver/pkg/server/options and etcd's embed.
Names with dashes are command-line flags, and names in camel case are configuration fields. Rules that depend on a
feature gate are omitted.
"""

import re
import string
from collections.abc import Iterator, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from math import inf
from typing import NamedTuple

from ...module_utils._core.quantities import mib
from ...module_utils._kubeadm import kubelet_environment
from ...module_utils._kubeadm.documents import seconds
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.accepted import LIMITS, flag_number
from .._inventory.model import UNLESS_CLUSTER_EXISTS, Inventory, parse_address
from .._inventory.values import show
from . import flags, settings
from .common import Rule
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .settings import API_SERVER, ETCD, KUBELET, Setting, Settings

_INVALID, _CONFLICT, _INCOMPLETE = "E0853", "E0854", "W0855"


class _Format(NamedTuple):
    """The format of a value, of each item of a list, or of each key of a map."""

    pattern: str
    description: str
    advice: str = "correct the value"


def _one_of(choices: str) -> _Format:
    names = choices.split()
    return _Format("|".join(map(re.escape, names)), f"one of {', '.join(names)}" if names[1:] else choices)


_EVICTION_SIGNALS = _one_of(
    "memory.available allocatableMemory.available nodefs.available nodefs.inodesFree imagefs.available"
    " imagefs.inodesFree containerfs.available containerfs.inodesFree pid.available"
)
# Keys in Kubernetes' own namespaces, except those that a kubelet may set (k8s.io/kubelet/pkg/apis).
_KUBELET_LABEL = (
    r"(?:(?![^/=]*\b(?<![\w-])(?:kubernetes|k8s)\.io/)[^=]+"
    r"|(?:[^/=]+\.)?(?:kubelet|node)\.kubernetes\.io/[^=]+"
    r"|kubernetes\.io/(?:hostname|os|arch)|beta\.kubernetes\.io/(?:os|arch|instance-type)"
    r"|(?:topology|failure-domain\.beta)\.kubernetes\.io/(?:zone|region))(=\s*[\w.-]{0,63})?"
)
_FORMATS = {
    name: form
    for names, form in (
        (
            "cloud-provider",
            _Format("external", "supported", "use external, with your cloud's cloud-controller-manager"),
        ),
        ("cidr-allocator-type", _one_of("RangeAllocator")),
        ("tls-min-version tlsMinVersion", _one_of("VersionTLS10 VersionTLS11 VersionTLS12 VersionTLS13")),
        (
            "tls-cipher-suites tlsCipherSuites cipher-suites",
            _Format(r"TLS_[A-Z0-9_]+", "an IANA cipher suite name (TLS_...)"),
        ),
        ("audit-log-format", _one_of("json legacy")),
        ("audit-log-mode audit-webhook-mode", _one_of("batch blocking blocking-strict")),
        ("logging-format", _one_of("text json")),
        ("storage-backend", _one_of("etcd3")),
        ("endpoint-reconciler-type", _one_of("lease master-count none")),
        ("oidc-issuer-url service-account-jwks-uri", _Format(r"(?i:https)://\S+", "an https URL")),
        ("service-node-port-range", _Format(r"\d+([-+]\d+)?", "a port range such as 30000-32767")),
        ("evictionHard evictionSoft evictionSoftGracePeriod evictionMinimumReclaim", _EVICTION_SIGNALS),
        ("kubeReserved systemReserved", _one_of("cpu memory ephemeral-storage pid")),
        ("reservedSystemCPUs", _Format(r"\d+(-\d+)?", "a CPU number or a range of them")),
        ("podLogsDir", _Format(r"[^/].*|(/[^/]+)*|/", "a normalized path (no trailing or double slash)")),
        ("nodePortAddresses", _Format(r"primary|localhost|all|.+/\d+", "a CIDR or the keyword 'primary'")),
        ("node-labels", _Format(_KUBELET_LABEL, "a label that a kubelet may set", "move it to kube_node_labels")),
    )
    for name in names.split()
}
_ETCD_FORMATS = {
    "tls-min-version": _one_of("TLS1.2 TLS1.3"),
    "tls-max-version": _one_of("TLS1.2 TLS1.3"),
    "auto-compaction-mode": _one_of("periodic revision"),
    "cipher-suites": _FORMATS["cipher-suites"],
}

# The flags of an audit backend are validated only if the backend is enabled.
_AUDIT_BACKENDS = {"audit-log-": "audit-log-path", "audit-webhook-": "audit-webhook-config-file"}

# Each entry is a setting's name, optionally with a wildcard, or NAME=ITEM for an item of a list value.
_REQUIRES = (
    ("oidc-*", "oidc-issuer-url"),
    ("oidc-*", "oidc-client-id"),
    ("authorization-mode=Webhook", "authorization-webhook-config-file"),
    ("authorization-mode=ABAC", "authorization-policy-file"),
    ("authorization-webhook-config-file", "authorization-mode=Webhook"),
    ("authorization-policy-file", "authorization-mode=ABAC"),
    ("enable-admission-plugins=EventRateLimit", "admission-control-config-file"),
    ("enable-admission-plugins=ImagePolicyWebhook", "admission-control-config-file"),
    ("encryption-provider-config-automatic-reload", "encryption-provider-config"),
    ("systemCgroups", "cgroupRoot"),
)
_EXCLUDES = (
    ("oidc-*", "authentication-config"),
    ("authorization-mode", "authorization-config"),
    ("authorization-webhook-*", "authorization-config"),
    ("reservedSystemCPUs", "kubeReservedCgroup"),
    ("reservedSystemCPUs", "systemReservedCgroup"),
    ("shutdownGracePeriodByPodPriority", "shutdownGracePeriod"),
)


class _Ordering(NamedTuple):
    """Two settings with their defaults. The first must be less than the second, or may equal it."""

    low: str
    low_default: float
    high: str
    high_default: float
    may_equal: bool = False


_ORDERINGS = (
    _Ordering("imageGCLowThresholdPercent", 80, "imageGCHighThresholdPercent", 85),
    _Ordering("imageMinimumGCAge", 120, "imageMaximumGCAge", inf),
    _Ordering("shutdownGracePeriodCriticalPods", 0, "shutdownGracePeriod", 0, may_equal=True),
    *(
        _Ordering(f"{mode}.minSyncPeriod", 0, f"{mode}.syncPeriod", 30, True)
        for mode in ("iptables", "ipvs", "nftables")
    ),
)

_LISTEN_SETTINGS = ("bind-address", "address", "listen-*-urls")
_LOG_SIZE = "containerLogMaxSize"
_BYTES = re.compile(
    rf"{_LOG_SIZE}|(kube|system)Reserved\.(memory|ephemeral-storage)"
    r"|eviction(Hard|Soft|MinimumReclaim)\.(?!pid)\w+\.available"
)


class _Problem(NamedTuple):
    """Why a component would not start. The code `_INCOMPLETE` means that a required second setting is missing."""

    code: str
    setting: Setting
    message: str
    fix: str
    observed: str = ""


def _number(setting: Setting | None) -> float | None:
    """The value as a number, in seconds for a duration."""
    if setting is None:
        return None
    number = flag_number(setting.text)
    return seconds(setting.value) if number is None else number


def _value_problems(configured: Settings) -> Iterator[_Problem]:
    for name, setting in configured.items():
        if any(
            name.startswith(prefix) and not _find_enabled(configured, switch)
            for prefix, switch in _AUDIT_BACKENDS.items()
        ):
            continue
        number, (lowest, highest) = _number(setting), LIMITS.get(name, (-inf, inf))
        if number is not None and not lowest <= number <= highest:
            limits = f"below the minimum of {lowest}" if highest == inf else f"outside the range {lowest} to {highest}"
            unit = " seconds" if flag_number(setting.text) is None else ""
            yield _Problem(_INVALID, setting, f"is {limits}{unit}", "use a value in the valid range")
        form = (_ETCD_FORMATS if setting.component == ETCD else _FORMATS).get(name)
        for item in setting.items if form else ():
            if form and not re.fullmatch(form.pattern, item):
                yield _Problem(
                    _INVALID, setting, f"is not {form.description}", form.advice, f"{setting.name} {show(item)}"
                )


def _find_enabled(configured: Settings, entry: str) -> Setting | None:
    """The first setting that matches an entry of the tables and is not disabled."""
    pattern, _equals, item = entry.partition("=")
    found = (
        setting
        for name, setting in configured.items()
        if fnmatchcase(name, pattern) and (not item or item in setting.items)
    )
    return next((setting for setting in found if setting.value and setting.text.lower() not in ("false", "0s")), None)


def _combination_problems(configured: Settings) -> Iterator[_Problem]:
    excluded = set()
    for first, second in _EXCLUDES:
        setting, other = _find_enabled(configured, first), _find_enabled(configured, second)
        if setting and other:
            excluded.add(setting.name)
            yield _Problem(
                _CONFLICT, setting, f"cannot be combined with {other.name}", "keep only one of them", setting.name
            )
    for first, second in _REQUIRES:
        setting = _find_enabled(configured, first)
        if setting and setting.name not in excluded and not _find_enabled(configured, second):
            observed = first if "=" in first else setting.name
            yield _Problem(_INCOMPLETE, setting, f"is set without {second}", f"set {second} too", observed)


def _ordering_problems(configured: Settings) -> Iterator[_Problem]:
    for order in _ORDERINGS:
        # Go replaces a duration of zero by the default.
        low, high = (
            setting if setting and seconds(setting.value) != 0 else None
            for setting in map(configured.get, (order.low, order.high))
        )
        smaller = _number(low) if low else order.low_default
        larger = _number(high) if high else order.high_default
        setting = high or low
        if (
            not setting
            or smaller is None
            or larger is None
            or smaller < larger
            or (order.may_equal and smaller == larger)
        ):
            continue
        other, limit = (order.low, smaller) if high else (order.high, larger)
        too_low, too_high = ("less than", "greater than") if order.may_equal else ("not greater than", "not less than")
        relation = too_low if high else too_high
        problem = f"is {relation} {other} ({limit:g}{' seconds' * setting.text[-1].isalpha()})"
        yield _Problem(_CONFLICT if low and high else _INCOMPLETE, setting, problem, f"change this value or {other}")


def _admission_problems(configured: Settings) -> Iterator[_Problem]:
    enabled, disabled = configured.get("enable-admission-plugins"), configured.get("disable-admission-plugins")
    for plugin in disabled.items if disabled else ():
        if disabled and plugin in (enabled.items if enabled else ["NodeRestriction"]):
            problem = f"is also in enable-admission-plugins{'' if enabled else ' by default'}"
            fix = "set enable-admission-plugins to a list without this plugin; the list may be empty"
            yield _Problem(_CONFLICT, disabled, problem, fix, f"{disabled.name} {show(plugin)}")
    if "admission-control" in configured:
        problem = "cannot be combined with enable-admission-plugins, which kubeadm sets"
        yield _Problem(_CONFLICT, configured["admission-control"], problem, "use enable-admission-plugins instead")


def _kubelet_problems(configured: Settings) -> Iterator[_Problem]:
    soft, grace = configured.get("evictionSoft"), configured.get("evictionSoftGracePeriod")
    for signal, limit in soft.value.items() if soft and isinstance(soft.value, dict) else ():
        if soft and limit not in ("0%", "100%") and signal not in (grace.items if grace else ()):
            fix = "add the signal to evictionSoftGracePeriod"
            yield _Problem(_INCOMPLETE, soft, "has no grace period", fix, f"{soft.name} {show(signal)}")
    parallel = configured.get("maxParallelImagePulls")
    if parallel and (_number(parallel) or 0) > 1 and _find_enabled(configured, "serializeImagePulls"):
        yield _Problem(_CONFLICT, parallel, "cannot be combined with serializeImagePulls", "keep only one of them")


def _problems(configured: Settings) -> list[_Problem]:
    checks = (
        (_value_problems, _combination_problems, _ordering_problems, _admission_problems, _kubelet_problems)
        if configured
        else ()
    )
    return [problem for check in checks for problem in check(configured)]


def _finding(inventory: Inventory, problem: _Problem, code: str = "", fix: str = "") -> Finding:
    message = f"{problem.message}, so {problem.setting.component} would not start"
    code = code or (_CONFLICT if problem.code == _INCOMPLETE else problem.code)
    return problem.setting.finding(inventory, code, message, fix or problem.fix, problem.observed)


def _cluster_wide_settings(inventory: Inventory) -> Iterator[tuple[Settings, Sequence[str]]]:
    """The settings of each component except the kubelet, with the hosts that it runs on."""
    for component in (API_SERVER, settings.CONTROLLER_MANAGER, settings.SCHEDULER):
        yield settings.control_plane_settings(inventory, component), inventory.control_planes
    yield settings.etcd_settings(inventory), inventory.etcd_hosts or inventory.control_planes
    yield settings.proxy_settings(inventory), inventory.nodes


def check_component_settings(inventory: Inventory) -> Iterator[Finding]:
    """Check that every component accepts its settings.

    A missing kubelet setting is only a warning here, because the host may define it (see `check_host_kubelet_flags`).
    """
    for configured, _hosts in _cluster_wide_settings(inventory):
        yield from (_finding(inventory, problem) for problem in _problems(configured))
    for host in inventory.nodes:
        for problem in _problems(settings.kubelet_settings(inventory, host)):
            if problem.code == _INCOMPLETE:
                fix = f"{problem.fix}, unless it is set in KUBELET_EXTRA_ARGS on the host"
                yield _finding(inventory, problem, _INCOMPLETE, fix)
            else:
                yield _finding(inventory, problem)


def check_kubelet_sizes(inventory: Inventory) -> Iterator[Finding]:
    """Check for sizes below 1 MiB, whose unit is wrong or missing."""
    for host in inventory.nodes:
        for field, setting in settings.kubelet_settings(inventory, host).items():
            entries = setting.value if isinstance(setting.value, dict) else {"": setting.value}
            for key, size in entries.items():
                suffix = f".{key}" if key else ""
                if _BYTES.fullmatch(field + suffix) and 0 < mib(size) < 1:
                    yield _size_finding(inventory, setting, field, f"{setting.name}{suffix}", str(size))


def _size_finding(inventory: Inventory, setting: Setting, field: str, name: str, size: str) -> Finding:
    number, observed = size.rstrip(string.ascii_letters), f"{name} {show(size)}"
    if not size.endswith("m"):
        fix = f"use a unit, as in {number}Mi{' or 10%' if field.startswith('eviction') else ''}"
        return setting.finding(inventory, "W1177", "is less than 1 MiB", fix, observed)
    found = setting.finding(inventory, "E0840", "is in thousandths of a byte", f"write {number}Mi", observed)
    return found if field == _LOG_SIZE else replace(found, blocks=UNLESS_CLUSTER_EXISTS)  # the kubelet runs with those


def check_host_kubelet_flags(context: Context) -> Iterator[Finding]:
    """Check the settings of a kubelet that is about to be installed or upgraded, including KUBELET_EXTRA_ARGS."""
    inventory = context.inventory
    for host, facts in context.found(inventory.nodes):
        if context.purpose != (UPGRADE if facts.state == COMPLETE else BUILD):
            continue
        found = kubelet_environment.flags(tuple(facts.kubelet_extra_args or ()))
        host_flags = [Setting(KUBELET, *flag, facts.family.kubelet_environment, host) for flag in found]
        for flag in host_flags:
            yield from flags.accepted(inventory, flag)
        configured = settings.kubelet_settings(inventory, host, host_flags)
        # Drop-ins are not read, and an existing node's own unit may pass further flags.
        is_known = "config-dir" not in configured and facts.state != COMPLETE
        for problem in _problems(configured):
            if is_known or problem.code != _INCOMPLETE:
                yield _finding(inventory, problem)


def check_listen_addresses(inventory: Inventory) -> Iterator[Finding]:
    """Check that a listen address shared by several hosts is not the IP address of a single host."""
    owners = {parse_address(text): host for host in inventory.hosts for text in inventory.declared_addresses(host)}
    kubelets = ((settings.kubelet_settings(inventory, host), [host]) for host in inventory.nodes)
    for configured, hosts in (*_cluster_wide_settings(inventory), *kubelets):
        for setting in (
            setting
            for name, setting in configured.items()
            if any(fnmatchcase(name, pattern) for pattern in _LISTEN_SETTINGS)
        ):
            for item in setting.items:
                address = parse_address(item) or parse_address(re.sub(r"^\w+://\[?|\]?:\d+/?$", "", item))
                if address and address in owners and set(hosts) - {owners[address]}:
                    problem = (
                        f"is an address of {owners[address]}, so {setting.component} would not start on other hosts"
                    )
                    fix = "listen on 0.0.0.0 instead, or keep the default"
                    yield setting.finding(inventory, "E0856", problem, fix, f"{setting.name} {show(item)}")


INVENTORY_RULES = (
    Rule(_INVALID, check_component_settings),
    Rule("E0856", check_listen_addresses),
    Rule("W1177", check_kubelet_sizes),
)
HOST_RULES = (HostRule(_CONFLICT, check_host_kubelet_flags, runs_for={BUILD, UPGRADE}, looks_ahead=True),)
