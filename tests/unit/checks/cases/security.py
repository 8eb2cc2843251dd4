# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/security.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, line
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import KUBELET, Case, both, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import without, world

OIDC, POLICY, SKIP = "kube_oidc", "kube_audit_policy", "kube_hardening_skip"
ISSUER = {"url": "https://id.example.com/realms/a", "audiences": ["kubernetes"]}
OTHER = {**ISSUER, "url": "https://[2001:db8::1]:8443"}
RULES = {"rules": [{"level": "Metadata"}]}


def hardened():
    return world().set("kube_hardening", "cis")


def issuer(text, *earlier, **keys):
    return Case("E0751", value(OIDC, [*earlier, {**ISSUER, **keys}]), OIDC, text, fix=value(OIDC, [ISSUER]))


def rule(text, **keys):
    return Case(
        "E0752", value(POLICY, {"rules": [{"level": "None", **keys}]}), POLICY, text, hardened, value(POLICY, RULES)
    )


def conflict(flag, *items):
    return Case("E0753", value(API, line(flag)), API, items[0], hardened, (unset(API), value(SKIP, list(items))))


def mismatch(text, *rules):
    return Case("W0757", value(POLICY, {"rules": list(rules)}), POLICY, text, hardened, value(POLICY, RULES))


WRONG = [
    Case("W1123", value("kube_metrics", True), "kube_metrics", "1.3.7", hardened, value(SKIP, ["loopback-metrics"])),
    issuer("https", url="http://id.example.com"),
    issuer("iss claim", url="https://id.example.com/.well-known/openid-configuration"),
    issuer("service account", url="https://kubernetes.default.svc.cluster.local"),
    issuer("audiences", audiences="kubernetes"),
    issuer("distinct", audiences=["a", "a"]),
    issuer("PEM", ca="/etc/ssl/ca.pem"),
    issuer("system:", groups_prefix="system:"),
    issuer("username_claim", usernameClaim="email"),
    issuer("required_claims", required_claims={"groups": ["admins"]}),
    issuer("username_prefix", username_prefix=None),
    issuer("username_claim", username_claim=None),
    issuer("item 2", ISSUER),
    issuer("65", *[ISSUER] * 64),
    rule("users", user=["system:kube-proxy"]),
    rule("RequestResponse", level="metadata"),
    rule("group", resources=[{"group": "apps/v1"}]),
    rule("nonResourceURLs", nonResourceURLs=["/healthz"], namespaces=["a"]),
    Case("E0752", value(POLICY, {"rules": []}), POLICY, "rules", hardened, value(POLICY, RULES)),
    Case("E0752", value(POLICY, {**RULES, "": None}), POLICY, "unknown key", hardened, value(POLICY, RULES)),
    conflict("admission-control-config-file=/etc/kubernetes/pki/a", "pod-security", "event-rate-limit"),
    conflict("anonymous-auth=true", "anonymous-auth"),
    Case(
        "E0753",
        both(value(OIDC, [ISSUER]), value(API, line("authentication-config=/etc/kubernetes/pki/a"))),
        API,
        OIDC,
        fix=unset(API),
    ),
    Case(
        "E0753",
        value(KUBELET, {"serverTLSBootstrap": False}),
        KUBELET,
        "kube_verify_kubelets",
        hardened,
        value(SKIP, ["kubelet-certificates"]),
    ),
    Case("E0753", value(API, line("encryption-provider-config=")), API, "generated key", hardened),
    Case("W0754", value(POLICY, RULES), POLICY, "kube_audit", lambda: without("kube_audit")),
    Case("W0754", value(SKIP, ["seccomp"]), SKIP, "kube_hardening: cis"),
    Case(
        "E0759",
        value(OIDC, [ISSUER, OTHER]),
        OIDC,
        "item 2",
        fix=value(OIDC, [ISSUER, {**OTHER, "username_prefix": "b:"}]),
    ),
    Case(
        "E0759",
        value(OIDC, [{**ISSUER, "groups_claim": "g"}, {**OTHER, "groups_claim": "g", "username_prefix": "b:"}]),
        OIDC,
        "groups_prefix",
        fix=unset(OIDC),
    ),
    Case(
        "W0755",
        value(OIDC, [{**ISSUER, "username_prefix": ""}, {**OTHER, "username_prefix": "-"}]),
        OIDC,
        "shares",
        fix=unset(OIDC),
    ),
    Case(
        "W0756",
        value(OIDC, [{**ISSUER, "groups_claim": "groups", "groups_prefix": "-"}]),
        OIDC,
        "-NAME",
        fix=unset(OIDC),
    ),
    Case("W0756", value(OIDC, [{**ISSUER, "groups_prefix": "sso:"}]), OIDC, "groups_claim", fix=unset(OIDC)),
    rule("level", level=None),
    mismatch("'*' in verbs", {"level": "Metadata", "verbs": ["*"]}),
    mismatch("'system:node:*' in users", {"level": "None", "users": ["system:node:*"]}),
    mismatch("'Secret' in resources", {"level": "Metadata", "resources": [{"resources": ["Secret"]}]}),
    mismatch("'core' in group", {"level": "Metadata", "resources": [{"group": "core"}]}),
    mismatch("no items in users", {"level": "None", "users": None, "verbs": ["get"]}),
    mismatch("rule 1 matches all requests", {"level": "Request"}, {"level": "None", "verbs": ["get"]}),
]

RIGHT = {
    "an issuer whose optional keys are empty": lambda: world().set(
        OIDC, [{**ISSUER, "ca": "", "groups_claim": "", "required_claims": ""}]
    ),
    "an audit policy with empty keys": lambda: hardened().set(
        POLICY,
        {
            "metadata": None,
            "omitStages": None,
            "rules": [
                {
                    "level": "Metadata",
                    "nonResourceURLs": None,
                    "resources": [{"group": None, "resources": ["*/status"]}],
                },
                {"level": "Metadata", "users": None, "resources": None, "omitManagedFields": None},
            ],
        },
    ),
    "an issuer with empty keys": lambda: world().set(
        OIDC, [{**ISSUER, "ca": None, "groups_claim": None, "required_claims": None}]
    ),
    "the audit log on standard output": lambda: hardened().set(API, line("audit-log-path=- audit-log-maxage=90")),
}
