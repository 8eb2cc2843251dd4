# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of kube_oidc, kube_audit_policy and kube_hardening, and of the flags that conflict with them."""

import re
import ssl
from collections.abc import Iterator, Mapping
from itertools import combinations

from ...module_utils._kubeadm.control_plane_files import AUTHENTICATION_FLAG, ENCRYPTION_FLAG
from ...module_utils._kubeadm.drift import mappings_at
from .._inventory import cis
from .._inventory.model import Inventory
from .._inventory.values import show
from .._plan import addons, api_server_files, encryption, hardening
from .._plan.api_server_files import ADMISSION_FLAG, AUDIT_FLAG
from . import records, settings
from .common import Rule, about, duplicates
from .context import BUILD, Context, HostRule
from .findings import Finding
from .records import BOOLEAN, DICT, STRINGS, Field, list_of, matching, one_of

OIDC, POLICY, SKIP = "kube_oidc", "kube_audit_policy", "kube_hardening_skip"
MAX_ISSUERS = 64  # the API server's limit


def _is_certificate(value: object) -> bool:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(
            cadata=str(value).encode("ascii", "ignore").decode()
        )
    except ssl.SSLError, ValueError:
        return False
    return "PRIVATE KEY" not in str(value)


def _is_audience_list(value: object) -> bool:
    return isinstance(value, list) and list_of(matching(".+"), 1)(value) and len(set(value)) == len(value)


_CLAIM = Field("the name of a claim", matching(r"\S+"))
_PREFIX = Field("a string that does not start with system:", matching("(?!system:).*"))
_ISSUER_FIELDS = {
    "url": Field(
        "the https URL in the iss claim of the tokens",
        matching(r"(?!.*/\.well-known/)https://([\w.-]+|\[[\w:]+\])(:\d+)?(/[^\s?#]*)?"),
        required=True,
    ),
    "audiences": Field("a list of distinct client IDs, as strings", _is_audience_list, required=True),
    "ca": Field("a PEM-encoded certificate (use the file lookup to read one)", _is_certificate, nullable=True),
    "username_claim": _CLAIM,
    "username_prefix": _PREFIX,
    "groups_claim": _CLAIM._replace(nullable=True),
    "groups_prefix": _PREFIX,
    "required_claims": Field(
        "a dict of strings or booleans (claims of other types need a CEL rule in your own authentication-config)",
        lambda value: isinstance(value, dict) and all(isinstance(one, (str, bool)) for one in value.values()),
        nullable=True,
    ),
}

_STAGE = one_of(("RequestReceived", "ResponseStarted", "ResponseComplete", "Panic"))
_OMIT_FIELDS = {
    "omitStages": Field(f"a list of {_STAGE.expected}", list_of(_STAGE.accepts), nullable=True),
    "omitManagedFields": BOOLEAN._replace(nullable=True),
}
_POLICY_FIELDS = {
    "apiVersion": one_of(["audit.k8s.io/v1"]),
    "kind": one_of(["Policy"]),
    "metadata": DICT,
    "rules": Field("a list of at least one rule", list_of(DICT.accepts, 1), required=True),
    **_OMIT_FIELDS,
}
_RULE_FIELDS = {
    "level": one_of(("None", "Metadata", "Request", "RequestResponse"), required=True),
    **dict.fromkeys(("users", "userGroups", "verbs", "namespaces"), STRINGS),
    "resources": Field("a list of dicts with group and resources", list_of(DICT.accepts), nullable=True),
    "nonResourceURLs": Field(
        "a list of URL paths (* is allowed only at the end)", list_of(matching(r"\*|/[^*]*\*?")), nullable=True
    ),
    **_OMIT_FIELDS,
}
_RESOURCE_FIELDS = {
    "group": Field("an API group without a version", matching(r"\*|[a-z0-9.-]*"), nullable=True),
    "resources": STRINGS,
    "resourceNames": STRINGS,
}
_SELECTORS = ("users", "userGroups", "verbs", "namespaces", "resources", "nonResourceURLs")
# Valid values that match no request (k8s.io/apiserver/pkg/audit/policy), and the fix.
_UNMATCHED = {
    **dict.fromkeys(
        ("users", "userGroups", "namespaces", "resourceNames"),
        (r"\*", "list exact names, or leave the key out to match all"),
    ),
    "verbs": ("[*A-Z]", "list lowercase verbs, or leave the key out to match all"),
    "resources": ("[A-Z]", "use the lowercase plural that kubectl api-resources prints"),
    "group": ("^(core|v1)$", "use '' for the core group"),
}


def check_issuers(inventory: Inventory) -> Iterator[Finding]:
    """Check that the API server accepts each issuer."""
    issuers = {f"item {number}": entry for number, entry in enumerate(inventory.records(OIDC), 1)}
    if len(issuers) > MAX_ISSUERS:
        yield about(inventory, "E0751", OIDC, f"has {len(issuers)} issuers", f"list at most {MAX_ISSUERS}", observed="")
        return
    for item, entry in issuers.items():
        # Templates yield "" for an unset value, and the generated configuration omits these keys.
        unset = {key: None for key, field in _ISSUER_FIELDS.items() if field.nullable and entry.get(key) == ""}
        for problem, fix in records.problems({**entry, **unset}, _ISSUER_FIELDS):
            yield about(inventory, "E0751", OIDC, problem, fix, observed=item)
    default_issuer = f"https://kubernetes.default.svc.{inventory.text('kube_dns_domain')}"
    urls = [("the service account issuer", hardening.user_flag(inventory, "service-account-issuer") or default_issuer)]
    for item, other, _url in duplicates([*urls, *((item, str(one.get("url", ""))) for item, one in issuers.items())]):
        fix = "list each issuer once, with all its audiences"
        yield about(inventory, "E0751", OIDC, f"has the same url as {other}", fix, observed=item)


def check_shared_prefixes(context: Context) -> Iterator[Finding]:
    """Check that no issuer can yield the names of another. Only a new issuer with the default prefix is refused."""
    inventory = context.inventory
    files = (one for _host, facts in context.found(context.existing()) for one in (facts.files or {}).values())
    running = {url for one in files for url in one.issuers}
    for pair in combinations(enumerate(inventory.records(OIDC), 1), 2):
        for name in ("username", "groups") if all(one.get("groups_claim") for _number, one in pair) else ("username",):
            shorter, longer = sorted(str(api_server_files.oidc_prefix(one, name)) for _number, one in pair)
            if not longer.startswith(shorter):
                continue
            new = [number for number, one in pair if f"{name}_prefix" not in one and one.get("url") not in running]
            is_refused = new and not (inventory.is_for_restore or context.adopts)
            code, number = ("E0759", new[-1]) if is_refused else ("W0755", pair[1][0])
            (other,) = (one for one, _entry in pair if one != number)
            problem = f"shares the {name}_prefix {show(shorter)} with item {other}, so one can claim the other's roles"
            fix = f"give it its own {name}_prefix"
            fix += (
                "; to share the names, write the prefix out" if is_refused else ", and bind its roles to the new names"
            )
            yield about(inventory, code, OIDC, problem, fix, observed=f"item {number}")


def check_group_mappings(inventory: Inventory) -> Iterator[Finding]:
    """Warn of a groups_prefix that does not yield the intended group names."""
    for number, entry in enumerate(inventory.records(OIDC), 1):
        if entry.get("groups_prefix") and not entry.get("groups_claim"):
            problem, fix = "has a groups_prefix but no groups_claim, so users get no groups", "set groups_claim"
        elif entry.get("groups_prefix") == "-":  # literal, as in --oidc-groups-prefix
            problem, fix = "has the groups_prefix '-', so groups are named -NAME", "use '' for no prefix"
        else:
            continue
        yield about(inventory, "W0756", OIDC, problem, fix, observed=f"item {number}")


def check_audit_policy(inventory: Inventory) -> Iterator[Finding]:
    """Check the policy's fields. The API server ignores a misspelt one, which widens the rule to all requests."""
    policy = inventory.mapping(POLICY)
    found = [("", *problem) for problem in records.problems(policy, _POLICY_FIELDS)] if policy else []
    for number, rule in enumerate(mappings_at(policy, ["rules"]), 1):
        problems = list(records.problems(rule, _RULE_FIELDS))
        for resources in mappings_at(rule, ["resources"]):
            problems += records.problems(resources, _RESOURCE_FIELDS)
        if rule.get("nonResourceURLs") and (rule.get("resources") or rule.get("namespaces")):
            problems.append(("combines nonResourceURLs with resources or namespaces", "split it into two rules"))
        found += [(f"rule {number}", *problem) for problem in problems]
    for place, problem, fix in found:
        yield about(inventory, "E0752", POLICY, problem, fix, observed=place)


def check_audit_selectors(inventory: Inventory) -> Iterator[Finding]:
    """Warn of valid rules that match more or fewer requests than they appear to."""
    rules = list(mappings_at(inventory.mapping(POLICY), ["rules"]))
    for number, rule in enumerate(rules, 1):
        problems = [one for part in (rule, *mappings_at(rule, ["resources"])) for one in _unmatched_values(part)]
        empty = [key for key in _SELECTORS if key in rule and not rule[key]]
        if empty and rule.get("level") == "None":
            problem = f"has no items in {empty[0]}, so it turns logging off for all {empty[0]}"
            problems.append((problem, "delete the rule, or only the key if that is intended"))
        elif number < len(rules) and rule.keys() <= _RULE_FIELDS.keys() and not any(map(rule.get, _SELECTORS)):
            problems.append(("matches all requests, so later rules never apply", "move it to the end"))
        for problem, fix in problems:
            yield about(inventory, "W0757", POLICY, problem, fix, observed=f"rule {number}")


def _unmatched_values(selectors: Mapping[str, object]) -> Iterator[tuple[str, str]]:
    for key, (pattern, fix) in _UNMATCHED.items():
        value = selectors.get(key)
        for item in value if isinstance(value, list) else [value]:
            if isinstance(item, str) and re.search(pattern, item):
                yield f"has {show(item)} in {key}, which is compared literally and matches no request", fix


def check_conflicts(inventory: Inventory) -> Iterator[Finding]:
    """Check that user-defined flags and kubelet settings do not conflict with the enabled security features."""
    authentication = (AUTHENTICATION_FLAG, "oidc-issuer-url")
    conflicts_by_variable = {OIDC: authentication, POLICY: (AUDIT_FLAG,)}
    conflicts_by_item = {
        cis.ANONYMOUS: (*authentication, "anonymous-auth"),
        cis.POD_SECURITY: (ADMISSION_FLAG,),
        cis.EVENT_RATE_LIMIT: (ADMISSION_FLAG,),
    }
    for name, flag in settings.control_plane_settings(inventory, cis.API_SERVER).items():
        for variable in (one for one, flags in conflicts_by_variable.items() if name in flags and inventory.value(one)):
            yield flag.finding(inventory, "E0753", f"cannot be combined with {variable}", "use only one of the two")
        if items := [
            one for one, flags in conflicts_by_item.items() if name in flags and hardening.is_enabled(inventory, one)
        ]:
            fix = f"remove the flag, or list {' and '.join(items)} in {SKIP}"
            yield flag.finding(
                inventory, "E0753", "conflicts with the API server configuration that kube_hardening generates", fix
            )
        disables_key = name == ENCRYPTION_FLAG or (
            name.startswith(ENCRYPTION_FLAG) and not settings.is_true(flag.value)
        )
        if disables_key and encryption.is_requested(inventory):
            yield flag.finding(inventory, "E0753", "keeps API servers from loading the generated key", "remove it")
    field = addons.SERVER_TLS_BOOTSTRAP
    if field in hardening.kubelet_config(inventory) and inventory.mapping(settings.KUBELET_CONFIG).get(field) is False:
        problem = "makes kubelets serve self-signed certificates, which the API servers would reject"
        fix = "remove the setting, or set kube_verify_kubelets: false"
        yield about(inventory, "E0753", settings.KUBELET_CONFIG, problem, fix, observed=f"{field}: false")


def check_unused_settings(inventory: Inventory) -> Iterator[Finding]:
    """Warn about settings for a disabled feature."""
    if inventory.value(POLICY) and not hardening.is_enabled(inventory, cis.AUDIT):
        yield about(
            inventory,
            "W0754",
            POLICY,
            "has no effect while audit logging is disabled",
            "set kube_audit: true",
            observed="",
        )
    for name in (SKIP, "kube_hardening_pod_security"):
        if inventory.deciding_host(name) and inventory.value(name) and inventory.text("kube_hardening") == "none":
            yield about(
                inventory, "W0754", name, "has no effect without a hardening profile", "set kube_hardening: cis"
            )


def check_exposed_metrics(inventory: Inventory) -> Iterator[Finding]:
    """Warn that kube_metrics overrides a part of the hardening profile."""
    if inventory.flag("kube_metrics") and hardening.is_enabled(inventory, cis.LOOPBACK_METRICS):
        problem = "opens ports that the CIS benchmark restricts to loopback (1.3.7, 1.4.2, 4.3.1)"
        fix = f"restrict them with a firewall, and add {cis.LOOPBACK_METRICS} to kube_hardening_skip"
        yield about(inventory, "W1123", "kube_metrics", problem, fix, observed="")


INVENTORY_RULES = (
    Rule("W1123", check_exposed_metrics),
    Rule("E0751", check_issuers),
    Rule("E0752", check_audit_policy),
    Rule("W0756", check_group_mappings),
    Rule("W0757", check_audit_selectors),
    Rule("E0753", check_conflicts),
    Rule("W0754", check_unused_settings),
)
HOST_RULES = (HostRule("E0759", check_shared_prefixes, runs_for={BUILD}, in_repair=False),)
