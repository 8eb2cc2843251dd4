"""Staging changes nothing on a running host. Applying leaves either the new state or the old one."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import HOST_CHECKPOINT
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_setup import set_up, writes


class Node:
    """Its runtime does not respond while its file says "bad". It is killed when it is asked with "fatal" there."""

    def __init__(self, root, content):
        self.root, self.file, self.checkpoint = root, root / "config.toml", root / HOST_CHECKPOINT.lstrip("/")
        self.file.write_text(content)
        self.file.chmod(0o644)
        self.runner = FakeRunner().on("crictl", self._crictl).on("journalctl").on("containerd", Result(1, "", "no"))

    def _crictl(self, _argv, _stdin):
        if self.file.read_text() == "fatal":
            raise KeyboardInterrupt
        return Result(int(self.file.read_text() == "bad"))

    def run(self, step, content, **file):
        rollout = {"step": step, "cri_socket": "unix:///cri", "timeout": 0}
        steps = {"packages": {}, "images": {}, "configurations": [writes(self.file, content, **file)]}
        return set_up(self.root, self.runner, rollout=rollout, **steps)


@pytest.mark.parametrize(("before", "state"), [("new", ""), ("old", "healthy"), ("bad", "broken")])
def test_staging_reports_the_state_and_changes_nothing(tmp_path, before, state):
    node = Node(tmp_path, before)
    result = node.run("stage", "new")
    assert (result["rollout"], result["changed"], node.file.read_text()) == (state, False, before)


def test_staging_validates(tmp_path):
    assert Node(tmp_path, "old").run("stage", "new", validate=["containerd", "%s"])["code"] == "E2404"


def test_an_unchanged_host_is_not_probed(tmp_path):
    node = Node(tmp_path, "new")
    assert (node.run("stage", "new")["changed"], node.run("apply", "new")["changed"]) == (False, False)
    assert node.runner.calls == []


@pytest.mark.parametrize(("content", "after", "code"), [("new", "new", None), ("bad", "old", "E2440")])
def test_applying_leaves_a_working_host_and_no_checkpoint(tmp_path, content, after, code):
    node = Node(tmp_path, "old")
    assert node.run("apply", content).get("code") == code
    assert (node.file.read_text(), node.checkpoint.exists()) == (after, False)


@pytest.mark.parametrize(("content", "after"), [("old", "old"), ("new", "new"), ("bad", "old")])
def test_the_run_after_a_killed_one_starts_from_the_last_good_state(tmp_path, content, after):
    node = Node(tmp_path, "old")
    with pytest.raises(KeyboardInterrupt):
        node.run("apply", "fatal")
    assert node.run("stage", "fatal")["rollout"] == "broken"
    assert node.run("apply", content)["changed"]
    assert (node.file.read_text(), node.checkpoint.exists()) == (after, False)


def test_a_change_that_left_the_host_broken_is_not_accepted_by_later_runs(tmp_path):
    node, seen = Node(tmp_path, "old"), set()

    def crictl(_argv, _stdin):
        seen.add(node.file.read_text())
        return Result(int("bad" in seen))

    node.runner = FakeRunner().on("crictl", crictl).on("journalctl")
    assert [node.run("apply", "bad").get("code") for _run in range(3)] == ["E2442"] * 3
    assert node.file.read_text() == "old"
