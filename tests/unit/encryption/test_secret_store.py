# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.secret_store import require_keys_in_use
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of, read_yaml

IDENTITY, KMS = {"identity": {}}, {"kms": {"apiVersion": "v2", "name": "vault"}}
STORED = {"a/plain": b"k8s\0", "a/local": b"k8s:enc:aescbc:v1:used:", "a/remote": b"k8s:enc:kms:v2:vault:"}


def key(name, secret="hunter2"):
    return {"aescbc": {"keys": [{"name": name, "secret": secret}]}}


def config(*providers, resource="secrets"):
    return json.dumps({"resources": [{"resources": [resource], "providers": providers}]})


def change_to(text):
    kubectl = kubectl_of(FakeRunner().on("patch --local", read_yaml))
    require_keys_in_use(
        SimpleNamespace(values=STORED.items), kubectl, config(key("used"), key("old"), KMS, IDENTITY), text
    )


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
