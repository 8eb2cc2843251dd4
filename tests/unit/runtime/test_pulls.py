# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only missing images are pulled."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.bundle_inbox import Inbox
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.bundle_store import Delivery, Store
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.options import ImageOptions
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import pulls
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def _pull(runner: FakeRunner, *images: str) -> None:
    pulls.pull_all(runner, list(images), {**TASK, "attempts": 2, "parallel": 2})


@pytest.fixture
def slept(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """The durations of the faked sleeps."""
    seconds: list[float] = []
    monkeypatch.setattr(pulls.time, "sleep", seconds.append)
    return seconds


def test_pull_is_retried_after_a_pause(slept: list[float]) -> None:
    runner = FakeRunner().on("crictl pull a", Result(1, "", "reset"), Result(0))
    _pull(runner, "a")
    assert (len(runner.calls), slept) == (2, [0.0, 5.0])


def test_failed_images_are_grouped_by_cause(slept: list[float]) -> None:
    line = (
        'time="2026-12-23T16:56:35Z" level=error msg="pulling image: failed to do request: '
        'Head \\"http://mirror/v2/{}\\": dial tcp: no such host"'
    )
    runner = FakeRunner().on("crictl pull good", Result(0)).on("crictl pull gone", Result(1, "", "not found"))
    for name in ("bad", "worse"):
        runner.on(f"crictl pull {name}", Result(1, "", line.format(name)))
    with pytest.raises(QuorumError, match=r"E2422 .*: bad, worse \(dial tcp: no such host\); gone \(not found\)\. Fix"):
        _pull(runner, "bad", "good", "worse", "gone")


TASK: ImageOptions = {
    "images": ["a", "b"],
    "parallel": 1,
    "attempts": 1,
    "timeout": 60,
    "cri_socket": "unix:///run/x.sock",
}


def test_only_what_is_missing_is_pulled():
    runner = FakeRunner().on("crictl images", Result(0, '{"images": [{"repoTags": ["a"]}]}')).on("crictl pull b")
    assert pulls.pull_missing(runner, TASK, check_mode=False) == ["b"]
    assert runner.lines()[-1].endswith("pull b")


def test_unresponsive_runtime_is_an_error_except_in_check_mode():
    assert pulls.pull_missing(FakeRunner(), TASK, check_mode=True) == ["a", "b"]
    with pytest.raises(QuorumError, match="E2421"):
        pulls.pull_missing(FakeRunner(), TASK, check_mode=False)


@pytest.mark.parametrize(("requested", "reported"), [([], "docker.io/library/a:1"), (["a:1"], "a:1")])
def test_each_image_that_is_imported_from_a_bundle_is_reported_once(tmp_path, monkeypatch, requested, reported):
    store = Store(Disk(str(tmp_path)))
    monkeypatch.setattr(pulls, "Disk", lambda: store.disk)
    Inbox(store, {}).prepare(os.getuid())
    image = {"name": "docker.io/library/a:1", "sha256": "0", "media_type": "", "blobs": ["0"]}
    store.save([Delivery("1", "", [], [image], [])])
    Path(store.path("0")).touch()
    runner = FakeRunner().on("crictl images", Result(0, '{"images": []}')).on("ctr")
    assert pulls.pull_missing(runner, {**TASK, "images": requested}, check_mode=False) == [reported]
