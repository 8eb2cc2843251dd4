# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.secret_encryption import (
    PATH,
    Config,
    new_key,
    parse,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.stored_secrets import Stored
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client
from ansible_collections.quorum.kubernetes.plugins.modules import kube_encryption as module
from ansible_collections.quorum.kubernetes.tests.unit.api.test_config_reload import metrics
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


class ControlPlane:
    """An API server that reloads at once, with 250 Secrets in etcd. A webhook rejects updates of `rejected`."""

    def __init__(self, root, monkeypatch):
        self.disk = Host(root).write(paths.API_SERVER_MANIFEST, "- --advertise-address=10.0.0.11").disk
        self.etcd = {f"default/s{number}": b"k8s\0" for number in range(250)}
        self.record, self.rejected = "", ""
        self.runner = FakeRunner().on("/metrics", lambda *_call: metrics(self.disk.read(PATH)))
        self.runner.on("get configmap", lambda *_call: Result(0, json.dumps({"data": {"provider": self.record}})))
        self.runner.on("apply", self._apply).on("patch", self._patch)
        self.members, self.error = FakeEtcd("a"), "denied by webhook"
        monkeypatch.setattr(client, "api_server_connection", lambda _manifest: (self.members.endpoints, None))
        monkeypatch.setattr(client, "HttpGateway", lambda *_arguments: self.members)
        monkeypatch.setattr(module.SecretStore, "objects", lambda _self: [Stored(*one) for one in self.etcd.items()])
        monkeypatch.setattr(module.SecretStore, "purge_plaintext", lambda _self, force: ["purge"] * force)

    def step(self, name, encrypt=False, content="", purge="now"):
        params = {"step": name, "encrypt": encrypt, "content": content, "purge": purge, "timeout": 0}
        return getattr(module.Steps(params, self.runner, self.disk), name)()

    def _apply(self, _argv, stdin):
        self.record = json.loads(stdin)["data"]["provider"]
        return Result(0)

    def _patch(self, _argv, stdin):
        config = parse(self.disk.read(PATH))
        names = {"{namespace}/{name}".format(**json.loads(line)["metadata"]) for line in stdin.splitlines()}
        value = f"k8s:enc:secretbox:v1:{config.key_name}:".encode() if config.encrypts else b"k8s\0"
        self.etcd.update(dict.fromkeys(names - {self.rejected}, value))
        return Result(1, "", self.error) if self.rejected in names else Result(0)


@pytest.fixture
def server(tmp_path, monkeypatch):
    return ControlPlane(tmp_path, monkeypatch)


def test_a_key_is_generated_once_and_only_on_request(server):
    with pytest.raises(QuorumError, match="E2591"):
        server.step("export")
    first = server.step("generate")
    assert not parse(first["content"]).encrypts
    assert server.step("generate", True) == {"changed": False, "content": first["content"]}


def test_installing_a_key_keeps_the_one_that_it_replaces(server):
    old, new = server.step("generate")["content"], Config(new_key(), True).text
    assert [server.step("install", content=new)["changed"] for _run in range(2)] == [True, False]
    assert [server.disk.read(f"{paths.MANAGED_FILES}/{name}") for name in server.disk.names(paths.MANAGED_FILES)] == [
        new,
        old,
    ]


def test_on_and_off_again(server):
    key_name = parse(server.step("generate")["content"]).key_name
    for encrypt, provider, start in ((True, key_name, b"k8s:"), (False, "identity", b"k8s\0")):
        assert server.step("switch", encrypt)["changed"]
        assert server.record == ""
        assert ("purge" in server.step("rewrite", encrypt)["diff"]["prepared"]) is encrypt
        assert (server.record, {value[:4] for value in server.etcd.values()}) == (provider, {start})
        assert not any(server.step(name, encrypt)["changed"] for name in ("verify", "switch", "rewrite"))


def test_a_rejected_secret_is_named_and_the_work_is_not_recorded_as_done(server):
    server.rejected = "default/s7"
    server.step("generate", True)
    with pytest.raises(QuorumError, match=r"E2592 .*default/s7: denied by webhook"):
        server.step("rewrite", True)
    assert server.record == ""


def test_a_deferred_purge_is_not_recorded_as_done(server, monkeypatch):
    monkeypatch.setattr(module.SecretStore, "has_plaintext", lambda _self: True)
    server.step("generate", True)
    for _run in range(2):
        assert (server.step("rewrite", True, purge="defer")["needs_purge"], server.record) == (True, "")


def test_an_unmanaged_etcd_is_not_purged(server):
    key_name = parse(server.step("generate", True)["content"]).key_name
    result = server.step("rewrite", True, purge="never")
    assert "purge" not in result["diff"]["prepared"]
    assert (result["warnings"][-1].split()[0], server.record) == ("W2843", key_name)


@pytest.mark.parametrize(
    ("error", "message"),
    [
        ('failed calling webhook "w.example.com": connection refused', "E2592 .*webhook w.example.com"),
        ("etcdserver: mvcc: database space exceeded", "E2595 .*defrag.yml"),
    ],
)
def test_no_batch_follows_a_failure(server, error, message):
    server.rejected, server.error = "default/s7", error
    server.step("generate", True)
    with pytest.raises(QuorumError, match=message):
        server.step("rewrite", True)
    assert server.etcd["default/s249"] == b"k8s\0"


def test_the_provider_is_not_switched_while_etcd_is_full(server):
    before = server.step("generate")["content"]
    server.members.member("a").alarm = "NOSPACE"
    with pytest.raises(QuorumError, match="E2595"):
        server.step("switch", True)
    assert server.disk.read(PATH) == before


def test_a_run_that_is_killed_before_the_purge_leaves_it_to_the_next(server, monkeypatch):
    monkeypatch.setattr(module.SecretStore, "has_plaintext", lambda _self: False)  # only fragments are left
    key_name = parse(server.step("generate", True)["content"]).key_name
    for _run in range(2):
        assert (server.step("rewrite", True, purge="always_defer").get("needs_purge"), server.record) == (True, "")
    assert "purge" not in server.step("rewrite", True)["diff"]["prepared"]
    assert server.record == key_name
    assert not server.step("rewrite", True, purge="always_defer")["changed"]
