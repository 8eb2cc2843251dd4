# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import api_server_files
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, line
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world


def documents(site):
    return {flag: json.loads(file["content"]) for flag, file in api_server_files.by_flag(site.inventory).items()}


def test_the_default_audit_policy_is_valid_and_logs_bodies_only_for_access_control():
    site = world().set("kube_audit", True)
    policy = documents(site)["audit-policy-file"]
    assert site.set("kube_audit_policy", policy).check().lines == []
    groups = {one["group"] for rule in policy["rules"] if "Request" in rule["level"] for one in rule["resources"]}
    assert groups == {"rbac.authorization.k8s.io", "admissionregistration.k8s.io"}


def test_the_users_policy_or_flag_replaces_the_default():
    rules = {"rules": [{"level": "None"}]}
    policy = documents(world().set("kube_audit", True).set("kube_audit_policy", rules))["audit-policy-file"]
    assert policy == {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", **rules}
    assert documents(world().set("kube_audit", True).set(API, line("audit-policy-file=/a"))) == {}


def test_oidc_names_are_prefixed_by_default_and_anonymous_access_is_unchanged():
    issuer = {"url": "https://id.example.com", "audiences": ["a"], "groups_claim": "roles", "groups_prefix": ""}
    config = documents(world().set("kube_oidc", [issuer]))["authentication-config"]
    mappings = {"username": {"claim": "sub", "prefix": "oidc:"}, "groups": {"claim": "roles", "prefix": ""}}
    assert config["jwt"][0]["claimMappings"] == mappings
    assert "anonymous" not in config


def authenticator(**keys):
    site = world().set("kube_oidc", [{"url": "https://id.example.com", "audiences": ["a"], **keys}])
    assert site.check().lines == []
    return documents(site)["authentication-config"]["jwt"][0]


def test_a_dash_means_no_username_prefix():
    assert authenticator(username_prefix="-")["claimMappings"]["username"]["prefix"] == ""


def test_boolean_claims_are_compared_by_an_expression():
    claims = {"hd": "example.com", "email_verified": "true", "custom:guest": False}
    plain, *booleans = authenticator(required_claims=claims)["claimValidationRules"]
    assert plain == {"claim": "hd", "requiredValue": "example.com"}
    assert [rule["expression"] for rule in booleans] == [
        'string(claims["email_verified"]) == "true"',
        'string(claims["custom:guest"]) == "false"',
    ]
