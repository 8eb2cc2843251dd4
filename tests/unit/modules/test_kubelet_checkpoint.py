"""Test kubelet_checkpoint with the checkpoints that an upgrade saves."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.gather import _begun_upgrade
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import Journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade_kubelet
from ansible_collections.quorum.kubernetes.plugins.modules.kubelet_checkpoint import discard, restore
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

FILES = (paths.KUBELET_CONFIG, "/var/lib/kubelet/cpu_manager_state", paths.KUBELET_INSTANCE_CONFIG)


@pytest.mark.parametrize(("version", "state"), [("1.36.3", "old"), ("1.37.1", "new")])
def test_the_files_of_the_first_attempt_return_while_the_kubelet_is_stopped(tmp_path, version, state):
    disk, seen = Disk(str(tmp_path)), {}
    for text, files in (("old", FILES[:2]), ("new", FILES)):
        for path in files:
            Journal(disk).write(path, text)
        upgrade_kubelet.save(disk, version, "1.37.3")

    def systemctl(argv, _stdin):
        seen[argv[1]] = [disk.read(path) for path in FILES if disk.exists(path)]
        return Result(0)

    runner = FakeRunner().on("systemctl", systemctl).on("journalctl", Result(0, "unknown flag"))
    assert (restore(True, runner, disk)["log"], seen) == ("unknown flag", {})
    restore(False, runner, disk)
    assert (seen["stop"], seen["start"]) == (["new"] * 3, ["old", state])
    assert [discard(check_mode, disk)["changed"] for check_mode in (True, False, False)] == [True, True, False]
    assert not restore(False, runner, disk)["changed"]


def test_the_checkpoint_of_another_upgrade_is_not_used(tmp_path):
    disk = Disk(str(tmp_path))
    upgrade_kubelet.save(disk, "1.37.1", "1.37.3")
    upgrade_kubelet.save(disk, "1.37.1", "1.37.1")
    assert upgrade_kubelet.previous_version(disk, "1.37.1") == ""
    upgrade_kubelet.save(disk, "1.37.3", "1.37.1")
    assert upgrade_kubelet.previous_version(disk, "1.37.1") == "1.37.3"


def test_a_rollback_marks_the_upgrade_as_failed_until_the_node_is_done(tmp_path):
    disk = Disk(str(tmp_path))
    upgrade_kubelet.save(disk, "1.36.3", "1.37.3")
    assert not upgrade_kubelet.load(disk).failed
    restore(False, FakeRunner().on("systemctl", Result(0)).on("journalctl", Result(0)), disk)
    upgrade_kubelet.save(disk, "1.36.3", "1.37.3")
    assert upgrade_kubelet.load(disk).failed


def test_only_the_failure_outlasts_a_finished_rollback(tmp_path):
    disk = Disk(str(tmp_path))
    Journal(disk).write(FILES[1], "before the first attempt")
    upgrade_kubelet.save(disk, "1.36.3", "1.37.3")
    assert [discard(check_mode, disk, failed=True)["changed"] for check_mode in (True, False, False)] == [
        True,
        True,
        False,
    ]
    assert _begun_upgrade(disk) == ("", True)
    assert not restore(False, FakeRunner().on("journalctl", Result(0)), disk)["changed"]

    Journal(disk).write(FILES[1], "before the second attempt")
    upgrade_kubelet.save(disk, "1.36.3", "1.37.3")
    assert _begun_upgrade(disk) == ("1.37.3", True)
    assert upgrade_kubelet.load(disk).files[FILES[1]] == "before the second attempt"
    discard(False, disk)
    assert _begun_upgrade(disk) == ("", False)


def test_a_checkpoint_of_6b798027_counts_as_failed(tmp_path):
    disk = Disk(str(tmp_path))
    Journal(disk).write(upgrade_kubelet.CHECKPOINT, '{"version": "1.36.3", "target": "1.37.3", "files": {}}')
    assert upgrade_kubelet.load(disk) == ("1.36.3", "1.37.3", {}, True)
