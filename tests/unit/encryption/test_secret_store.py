# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.secret_store import require_keys_in_use
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.stored_secrets import Stored
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of, read_yaml

IDENTITY, KMS = {"identity": {}}, {"kms": {"apiVersion": "v2", "name": "vault"}}
STORED = {"a/plain": b"k8s\0", "a/local": b"k8s:enc:aescbc:v1:used:", "a/remote": b"k8s:enc:kms:v2:vault:"}


def key(name, secret="hunter2"):
    return {"aescbc": {"keys": [{"name": name, "secret": secret}]}}


def config(*providers, resource="secrets"):
    return json.dumps({"resources": [{"resources": [resource], "providers": providers}]})


def change(old, new, directory, stored):
    store = SimpleNamespace(
        directories=lambda: [directory], objects=lambda _name: [Stored(*one) for one in stored.items()]
    )
    require_keys_in_use(store, kubectl_of(FakeRunner().on("patch --local", read_yaml)), old, new)


def change_to(text):
    change(config(key("used"), key("old"), KMS, IDENTITY), text, "secrets", STORED)


@pytest.mark.parametrize(
    ("text", "secret"),
    [
        (config(key("renamed"), KMS, IDENTITY), "a/local"),
        (config(key("used", "hunter3"), KMS, IDENTITY), "a/local"),
        (config(key("used"), KMS, IDENTITY, resource="configmaps"), "a/local"),
        (config(key("used"), IDENTITY), "a/remote"),
        (config(key("used"), KMS), "a/plain"),
    ],
)
def test_only_an_unused_key_may_be_dropped(text, secret):
    change_to(config(IDENTITY, KMS, key("used"), key("new"), resource="*.*"))
    with pytest.raises(QuorumError, match=f"E2590 .*{secret}") as error:
        change_to(text)
    assert "hunter" not in str(error.value)


@pytest.mark.parametrize(
    ("resource", "directory"),
    [
        ("configmaps", "configmaps"),
        ("nodes", "minions"),
        ("*.", "services/specs"),
        ("*.apps", "deployments"),
        ("ingresses.networking.k8s.io", "ingress"),
        ("widgets.example.com", "example.com/widgets"),
        ("*.example.com", "example.com/widgets"),
        ("*.*", "example.com/widgets"),
        ("*.*", "novelties"),
        ("*.future.k8s.io", "novelties"),
    ],
)
def test_every_resource_stays_readable(resource, directory):
    listed, unlisted = config(key("used"), resource=resource), config(key("used"))
    for old, new, value in (
        (listed, config(key("new"), resource=resource), STORED["a/local"]),
        (listed, unlisted, STORED["a/local"]),
        (unlisted, listed, b'{"kind"'),
    ):
        with pytest.raises(QuorumError, match=r"E2590 .*a/b"):
            change(old, new, directory, {"a/b": value})


@pytest.mark.parametrize(
    ("resource", "directory"),
    [("*.", "deployments"), ("*.apps", "pods"), ("pods", "example.com/pods"), ("*.*", "masterleases")],
)
def test_a_rule_does_not_affect_other_resources(resource, directory):
    change(config(key("used")), config(key("used"), resource=resource), directory, {"a/b": b"k8s\0"})


def test_a_specific_rule_hides_the_keys_of_a_wildcard():
    old = config(key("used"), resource="*.*")
    new = json.dumps({"resources": [*json.loads(config(IDENTITY))["resources"], *json.loads(old)["resources"]]})
    with pytest.raises(QuorumError, match="E2590"):
        change(old, new, "secrets", STORED)
