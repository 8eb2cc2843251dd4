# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The API server's audit, authentication and admission configuration, generated from the inventory."""

import json
from collections.abc import Mapping

from ...module_utils._core import paths, versions
from ...module_utils._kubeadm.control_plane_files import AUTHENTICATION_FLAG, File
from ...module_utils._kubeadm.documents import Document
from .._inventory import cis
from .._inventory.model import Inventory
from . import hardening

AUDIT_FLAG, ADMISSION_FLAG = "audit-policy-file", "admission-control-config-file"
#: Exempt from Pod Security admission. Other CNI and add-on namespaces have their own Pod Security label.
EXEMPT_NAMESPACES = ("kube-system",)
CLUSTER_INFO_PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info"
#: Paths that allow anonymous access, for health checks and for kubeadm's token discovery.
ANONYMOUS_PATHS = ("/healthz", "/livez", "/readyz", CLUSTER_INFO_PATH)
DEFAULT_OIDC_PREFIX = "oidc:"

_CONFIG_API = "apiserver.config.k8s.io/v1"
_SYSTEM_USERS = ["system:apiserver", "system:kube-controller-manager", "system:kube-scheduler"]
_LEASES = [{"group": "coordination.k8s.io", "resources": ["leases"]}]
_READ_VERBS = ["get", "list", "watch"]
# The first matching rule applies.
_AUDIT_RULES: list[Document] = [
    # Every access to credentials is logged, but never with a body.
    {
        "level": "Metadata",
        "resources": [
            {"group": "", "resources": ["secrets", "configmaps", "serviceaccounts/token"]},
            {"group": "authentication.k8s.io", "resources": ["tokenreviews"]},
        ],
    },
    # Routine requests are not logged, because they would flood the audit log.
    {"level": "None", "nonResourceURLs": ["/healthz*", "/livez*", "/readyz*", "/version"]},
    {
        "level": "None",
        "verbs": [*_READ_VERBS, "create", "update", "patch"],
        "resources": [{"group": group, "resources": ["events"]} for group in ("", "events.k8s.io")],
    },
    *(
        {"level": "None", **subjects, **requests}
        for subjects in ({"users": _SYSTEM_USERS}, {"userGroups": ["system:nodes"]})
        for requests in (Document(verbs=_READ_VERBS), Document(resources=_LEASES))
    ),
    # Changes to access control are logged in full.
    {
        "level": "RequestResponse",
        "verbs": ["create", "update", "patch", "delete", "deletecollection"],
        "resources": [{"group": "rbac.authorization.k8s.io"}, {"group": "admissionregistration.k8s.io"}],
    },
    {"level": "Metadata"},
]


def by_flag(inventory: Inventory) -> dict[str, File]:
    """The generated files, keyed by API server flag. A file is omitted if the user sets that flag."""
    documents = {
        AUDIT_FLAG: (f"{paths.MANAGED_FILES}/audit-policy.json", _audit_policy(inventory)),
        AUTHENTICATION_FLAG: (paths.AUTHENTICATION_CONFIG, _authentication(inventory)),
        ADMISSION_FLAG: (f"{paths.MANAGED_FILES}/admission.json", _admission(inventory)),
    }
    return {
        flag: File(
            path=path,
            content=json.dumps(document, indent=2, sort_keys=True) + "\n",
            mode="0600",
            secret=False,
        )
        for flag, (path, document) in documents.items()
        if document and not hardening.user_flag(inventory, flag)
    }


def _audit_policy(inventory: Inventory) -> Document:
    if not hardening.is_enabled(inventory, cis.AUDIT):
        return {}
    default: Document = {"omitStages": ["RequestReceived"], "omitManagedFields": True, "rules": _AUDIT_RULES}
    return {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", **(inventory.mapping("kube_audit_policy") or default)}


def _authentication(inventory: Inventory) -> Document:
    sections: Document = {}
    if issuers := inventory.records("kube_oidc"):
        sections["jwt"] = [_jwt_authenticator(issuer) for issuer in issuers]
    if hardening.is_enabled(inventory, cis.ANONYMOUS):
        sections["anonymous"] = {"enabled": True, "conditions": [{"path": path} for path in ANONYMOUS_PATHS]}
    api = _CONFIG_API + "beta1" * versions.is_before(inventory.text("kube_version"), "1.34")
    return sections and {"apiVersion": api, "kind": "AuthenticationConfiguration", **sections}


def oidc_prefix(entry: Mapping[str, object], mapping: str) -> object:
    """An issuer's prefix for "username" or "groups". As in --oidc-username-prefix, "-" means none for usernames."""
    prefix = entry.get(f"{mapping}_prefix", DEFAULT_OIDC_PREFIX)
    return "" if (mapping, prefix) == ("username", "-") else prefix


def _claim_rule(claim: str, value: object) -> Document:
    text = json.dumps(value) if isinstance(value, bool) else value
    if text not in ("true", "false"):
        return {"claim": claim, "requiredValue": value}
    # requiredValue rejects boolean claims, and some issuers send booleans as strings.
    expression = f'string(claims[{json.dumps(claim, ensure_ascii=False)}]) == "{text}"'
    return {"expression": expression, "message": f"the claim {claim} must be {text}"}


def _jwt_authenticator(entry: Mapping[str, object]) -> Document:
    issuer = {"url": entry.get("url"), "audiences": entry.get("audiences"), "audienceMatchPolicy": "MatchAny"}
    if entry.get("ca"):
        issuer["certificateAuthority"] = entry["ca"]
    claims = {"username": entry.get("username_claim", "sub"), "groups": entry.get("groups_claim")}
    required = entry.get("required_claims")
    return {
        "issuer": issuer,
        "claimMappings": {
            name: {"claim": claim, "prefix": oidc_prefix(entry, name)} for name, claim in claims.items() if claim
        },
        "claimValidationRules": [
            _claim_rule(claim, value) for claim, value in (required.items() if isinstance(required, Mapping) else ())
        ],
        # Prevents an issuer with an empty prefix from adding users to system:masters.
        "userValidationRules": [
            {
                "expression": "!user.username.startsWith('system:') && user.groups.all(g, !g.startsWith('system:'))",
                "message": "names that start with system: are reserved",
            }
        ],
    }


def _admission(inventory: Inventory) -> Document:
    plugins: dict[str, Document] = {}
    if hardening.is_enabled(inventory, cis.POD_SECURITY):
        plugins["PodSecurity"] = {
            "apiVersion": "pod-security.admission.config.k8s.io/v1",
            "kind": "PodSecurityConfiguration",
            "defaults": dict.fromkeys(("enforce", "warn", "audit"), inventory.text("kube_hardening_pod_security")),
            "exemptions": {"namespaces": list(EXEMPT_NAMESPACES)},
        }
    if hardening.is_enabled(inventory, cis.EVENT_RATE_LIMIT):
        plugins["EventRateLimit"] = {
            "apiVersion": "eventratelimit.admission.k8s.io/v1alpha1",
            "kind": "Configuration",
            "limits": [{"type": "Namespace", "qps": 100, "burst": 1000}],
        }
    entries = [{"name": name, "configuration": configuration} for name, configuration in plugins.items()]
    return {"apiVersion": _CONFIG_API, "kind": "AdmissionConfiguration", "plugins": entries} if entries else {}
