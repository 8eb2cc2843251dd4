# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""cluster.yml skips host_setup only if neither the host nor its settings have changed."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.action import host_setup as action
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_manager, signing_keys
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import checkpoint, last_setup
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_info
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_setup import set_up, writes

from tests.support.inspection import leaks


class Host:
    def __init__(self, root):
        self.root, self.file, self.record = root, root / "haproxy.cfg", root / paths.LAST_SETUP.lstrip("/")
        self.package = "hi \t2.6"
        self.runner = FakeRunner().on("dpkg-query", lambda *_: Result(0, f"haproxy\t{self.package}\n"))
        self.params = {
            "packages": {"packages": [{"name": "haproxy", "version": "2.6"}], "hold": ["haproxy"]},
            "configurations": [writes(self.file)],
            "images": {},
            "backend": None,
        }

    def set_up(self, **changes):
        assert not set_up(self.root, self.runner, **self.params | changes).get("failed")

    def is_skipped(self, **changes):
        plugin = object.__new__(action.ActionModule)
        plugin._task = SimpleNamespace(args={**self.params, "rollout": {"step": "stage"}, **changes})
        facts = {"converged": kubeadm_info._converged(self.runner, Disk(str(self.root)))}
        return plugin.perform({"__preflight_info": facts})["skipped"]


@pytest.fixture
def host(tmp_path, monkeypatch):
    monkeypatch.setattr(apt_manager, "JOURNAL", str(tmp_path / "none"))
    monkeypatch.setattr(action.RemoteAction, "perform", lambda *_: {"skipped": False})
    monkeypatch.setattr(action.run_record, "applies_to", lambda _task: True)
    monkeypatch.setattr(action.run_record, "_directory", lambda: tmp_path / "record")
    made = Host(tmp_path)
    assert not made.is_skipped()
    made.set_up()
    assert made.is_skipped()
    return made


DRIFT = {
    "content": lambda host: host.file.write_text("edited"),
    "mode": lambda host: host.file.chmod(0o600),
    "deleted file": lambda host: host.file.unlink(),
    "package version": lambda host: setattr(host, "package", "hi \t2.8"),
    "package hold": lambda host: setattr(host, "package", "ii \t2.6"),
    "interrupted rollout": lambda host: checkpoint.save(Disk(str(host.root)), checkpoint.Checkpoint()),
    "corrupt record": lambda host: host.record.write_text("["),
    "record of another version": lambda host: host.record.write_text('{"packages": {"new": 1}}'),
    "earlier change of the run": lambda _host: action.run_record.add(action.run_record.CHANGED),
}


@pytest.mark.parametrize("drift", DRIFT)
def test_the_facts_find_drift_and_repair_nothing(host, drift):
    def files():
        return {path: path.stat().st_ctime_ns for path in host.root.rglob("*") if path.is_file()}

    DRIFT[drift](host)
    before = files()
    assert not host.is_skipped()
    assert files() == before
    assert {call.argv[0] for call in host.runner.calls} == {"dpkg-query"}


@pytest.mark.parametrize(
    "changes",
    [
        {"packages": {}},
        {"configurations": []},
        {"backend": {"name": "docker"}},
        {"images": {"images": ["pause:1"]}},
        {"rollout": {"step": "apply"}},
        {"rollout": {}},
        {"registries": [{"name": "example.com"}]},
        {"proxy": {"https_proxy": "http://example.com"}},
    ],
    ids=str,
)
def test_other_options_need_a_call(host, changes):
    assert not host.is_skipped(**changes)


def test_a_task_in_a_users_play_always_calls(host, monkeypatch):
    monkeypatch.setattr(action.run_record, "applies_to", lambda _task: False)
    assert not host.is_skipped()


@pytest.mark.parametrize(
    ("file", "hidden"),
    [
        ({"mode": "0640"}, []),
        ({"content": "https://me:secret@example.com"}, []),
        ({"content": '{"password": "secret"}'}, []),
        ({}, ["x"]),
    ],
)
def test_options_with_secrets_are_not_stored(host, file, hidden):
    host.set_up(configurations=[writes(host.file, **file)], hidden=hidden)
    assert not host.record.exists()


def test_the_facts_download_no_signing_key(host, monkeypatch):
    downloads = []
    monkeypatch.setattr(signing_keys, "download", lambda url, _retry: downloads.append(url))
    url = "https://example.com/"
    host.params["packages"]["repositories"] = [
        {"name": "x", "uris": [url], "key_url": url, "key_fingerprint": "A" * 40}
    ]
    last_setup.save(Disk(str(host.root)), host.params)
    assert (host.is_skipped(), downloads) == (False, [])


def test_the_downloads_of_an_upgrade_are_not_stored(host):
    host.set_up(packages={"fetch": [{"name": "haproxy"}]})
    assert not host.record.exists()


def test_a_logged_fingerprint_does_not_look_like_a_certificate_key():
    assert list(leaks.in_log(f'"converged": "{last_setup.fingerprint("{}")}"')) == []
