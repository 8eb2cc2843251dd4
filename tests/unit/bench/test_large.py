# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The verdicts, the memory sampling and the order of steps of `make bench-large`."""

from __future__ import annotations

import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from unittest.mock import create_autospec

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.diagnosis import ORDER

from bench.large import __main__ as command
from bench.large import objects, processes, steps
from bench.large.cluster import Cluster
from bench.large.figures import Figure, judge

GOOD = Figure(10, {"python3": 200 << 10, "kubectl": 100 << 10}, counts={"alarms": 0})


@pytest.mark.parametrize(
    ("base", "full", "misses"),
    [
        (GOOD, replace(GOOD, seconds=15), 0),
        (GOOD, replace(GOOD, seconds=15.1), 1),
        (GOOD, replace(GOOD, kib={**GOOD.kib, "sh": 1}), 1),
        (GOOD, replace(GOOD, kib={}), 1),
        (GOOD, replace(GOOD, counts={"alarms": 1}), 1),
        (GOOD, replace(GOOD, error="exit status 2"), 1),
        (replace(GOOD, error="exit status 2"), GOOD, 1),
    ],
)
def test_each_target_can_be_missed(base: Figure, full: Figure, misses: int) -> None:
    assert len(judge("cluster", "full", {"empty": base, "full": full})[1]) == misses


@pytest.mark.parametrize(
    ("restore", "misses"),
    [
        (replace(GOOD, seconds=20.1), 0),
        (replace(GOOD, seconds=20), 1),
        (replace(GOOD, seconds=30, error="E1"), 1),
        (None, 1),
    ],
)
def test_a_namespace_must_take_under_half_of_a_restore(restore, misses):
    assert len(judge("namespace", "full", {"tenth": GOOD, "full": GOOD}, restore)[1]) == misses


def test_damaged_secrets_and_failed_probes_are_found() -> None:
    secret = objects.secret(1, 10)
    assert objects.is_intact(secret)
    assert not objects.is_intact({**secret, "data": objects.secret(1, 10)["data"]})
    cause = {"condition": "PodsStart", "effects": [{"condition": name} for name in ORDER]}
    assert steps.failed_probes({"troubles": [cause]}) == 2


def test_only_the_processes_below_sshd_count(tmp_path: Path) -> None:
    (tmp_path / "sshd").symlink_to("/bin/sh")
    module = [sys.executable, "-c", "import sys; data = b'x' * (50 << 20); print(flush=True); sys.stdin.read()"]
    with (
        subprocess.Popen(module, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL),
        subprocess.Popen(
            [f"{tmp_path}/sshd", "-c", '"$@"; true', "-", *module], stdin=subprocess.PIPE, stdout=subprocess.PIPE
        ) as session,
    ):
        assert session.stdout
        session.stdout.readline()
        pids = processes.of_collection(os.getpid())
        assert len(pids) == 1
        assert 50 < processes.resident_kib(pids).total() / 1024 < 100


def test_a_kept_cluster_grows_and_is_rolled_back_after_a_fault(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    results = {"encryption": replace(GOOD, counts={"alarms": 1}), "rotation": GOOD}
    monkeypatch.setattr(command, "STATE", tmp_path / "state.json")
    monkeypatch.setattr(steps.Step, "measure", lambda _step, name: results[name])
    cluster = create_autospec(Cluster, instance=True, folder=tmp_path)
    state = {"full": 500, "size": 0, "growing_to": 0, "figures": {}}
    options = command.parse(["--steps", "rotation", "encryption"], state)
    assert [len(command.measure(cluster, size, options, state)) for size in options.sizes] == [0, 1, 1]
    assert [call.args[0] for call in cluster.grow.call_args_list] == [range(50), range(50, 500)]
    assert cluster.roll_back.call_count == 3 + 2
    with pytest.raises(SystemExit):
        command.parse(["--sizes", "tenth"], state)
