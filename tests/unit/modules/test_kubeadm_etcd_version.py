# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from unittest.mock import Mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client, raft_snapshot
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import membership as etcd_membership
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import Journal
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_etcd_version as module

MANIFEST = "    - --name=cp1  # manual\n    image: example.com:5000/k/etcd:{}\n"


def params(tag, intermediate=False):
    return {"tag": tag, "intermediate": intermediate, "timeout": 5}


@pytest.fixture
def disk(tmp_path):
    made = Disk(str(tmp_path))
    Journal(made).write(module.MANIFEST, MANIFEST.format("3.6.8-0@sha256:ab"))
    return made


@pytest.fixture
def membership(monkeypatch):
    made = Mock()
    monkeypatch.setattr(etcd_membership, "Membership", Mock(return_value=made))
    monkeypatch.setattr(client, "HttpGateway", Mock())
    return made


def test_only_the_tag_changes(disk, membership):
    host = Mock()
    assert module.restart_member(params("3.6.11-0"), False, host, disk)["changed"]
    membership.follow.assert_called_once_with("cp1")
    host.edit_manifest.assert_called_once_with("etcd", MANIFEST.format("3.6.11-0"))


@pytest.mark.parametrize(
    ("tag", "code"), [("3.6.11-0", "E2307"), ("3.5.33-0", "E2312"), ("3.8.0-0", "E2312"), ("", "E2312")]
)
def test_an_unsafe_step_is_refused(disk, membership, tag, code):
    membership.wait_until_restart_is_safe.side_effect = QuorumError("E2307", "no quorum", "start cp2")
    with pytest.raises(QuorumError, match=code):
        module.restart_member(params(tag), False, None, disk)


@pytest.mark.parametrize(
    ("options", "check_mode"), [(params("3.6.8-0"), False), (params("3.5.32-0", True), False), (params("3.7.0"), True)]
)
def test_a_finished_step_and_check_mode_restart_nothing(disk, options, check_mode):
    assert module.restart_member(options, check_mode, None, disk)["changed"] == check_mode


def test_only_an_intermediate_image_may_be_missing(disk, monkeypatch):
    pull = Mock(side_effect=QuorumError("E2422", "not found", "mirror it"))
    monkeypatch.setattr(module, "pull_missing", pull)
    result = module.pull(params("3.6.11-0", True), False, None, disk)
    assert (result["unavailable"], result["warnings"][0][:5], pull.call_args.args[1]["attempts"]) == (True, "W0509", 1)
    with pytest.raises(QuorumError, match="E2422"):
        module.pull(params("3.6.11-0"), False, None, disk)


@pytest.mark.parametrize("old", [{}, {"imageTag": "3.6.14-0"}])
@pytest.mark.parametrize("new", [{}, {"imageTag": "3.7.1-0"}])
def test_the_stored_tag_is_set_or_removed(old, new):
    before, after = (Configuration({"etcd": {"local": {"dataDir": "/data", **one}}}) for one in (old, new))
    host = Mock()
    assert module.store(new.get("imageTag", ""), False, host, before)["changed"] == (old != new)
    assert [call.args[1] for call in host.change.call_args_list] == [after] * (old != new)


@pytest.mark.parametrize(("tag", "expected"), [("3.5.21-0", 1), ("v3.5.21", 1), ("3.6.8-0", 0)])
def test_a_member_of_3_5_writes_a_raft_snapshot_before_its_restart(disk, membership, monkeypatch, tag, expected):
    host = Mock()
    Journal(disk).write(module.MANIFEST, MANIFEST.format(tag))
    monkeypatch.setattr(raft_snapshot, "ensure", host.ensure)
    module.restart_member(params("3.6.11-0"), False, host, disk)
    assert [call[0] for call in host.mock_calls] == ["ensure"] * expected + ["edit_manifest"]
