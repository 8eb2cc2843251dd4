"""The path, the size and the content of a support bundle."""

from __future__ import annotations

import json
import os
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import log_lines
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.support import HOST_BYTES
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output import support_bundle

from tests.support.inspection import bundles


@pytest.mark.parametrize("name", [".", "new/", "missing/a", "inventory", "inventory/a", "backup", "pipe", "a" * 300])
def test_an_unusable_path_is_refused(tmp_path: Path, name: str) -> None:
    (tmp_path / "inventory").write_text("[all]\n")
    os.mkfifo(tmp_path / "pipe")
    with tarfile.open(tmp_path / "backup", "w:gz") as archive:
        archive.add(tmp_path / "inventory")
    with pytest.raises(QuorumError, match="E2701"):
        support_bundle.check_path(f"{tmp_path}/{name}")


def test_an_empty_file_or_an_earlier_bundle_is_replaced_by_a_private_one(tmp_path: Path) -> None:
    path = tmp_path / "bundle"
    path.touch()
    for report in ("first", "second"):
        path.chmod(0o644)
        support_bundle.write(str(path), report, {}, [])
        assert json.loads(bundles.read(path)["report.json"]) == report
        assert path.stat().st_mode & 0o777 == 0o600
    assert list(tmp_path.iterdir()) == [path]


@pytest.mark.parametrize(("count", "worker"), [(5, HOST_BYTES), (1000, 28 << 10)])
def test_hosts_share_the_total_and_control_planes_come_first(count: int, worker: int) -> None:
    hosts = [f"h{number}" for number in range(count)]
    groups = {"kube_control_plane": hosts[-3:], "kube_node": hosts}
    shares = support_bundle.shares({"groups": groups, "ansible_play_hosts_all": hosts})
    assert sum(shares.values()) <= support_bundle.TOTAL_BYTES
    assert min(shares.values()) >= worker
    assert 1 << 20 < shares[hosts[-1]] <= HOST_BYTES


def test_a_host_cannot_exceed_its_share_or_leave_its_directory(tmp_path: Path) -> None:
    spooled = support_bundle.spool({"files": {"../../a": "a", "/a": "a", "a.log": "\x1b[2J\n" * 1000}})
    support_bundle.write(str(tmp_path / "bundle"), {}, {"w1": (spooled, 100)}, [])
    content = bundles.read(tmp_path / "bundle")
    assert list(content) == ["report.json", "controller.txt", "hosts/w1/a.log"]
    assert 90 < len(content["hosts/w1/a.log"]) <= 100
    assert "\x1b" not in content["hosts/w1/a.log"]


@pytest.mark.parametrize("line", ["saw {}", "password={}", "x" * 70 + " {} " + "x" * 200])
def test_the_report_keeps_no_part_of_a_secret_in_a_quoted_log_line(tmp_path: Path, line: str) -> None:
    secret = "canarycanary canary"
    report = {"troubles": [{"detail": log_lines.sanitized(line.format(secret))}]}
    support_bundle.write(str(tmp_path / "bundle"), report, {}, [secret])
    assert "canary" not in bundles.read(tmp_path / "bundle")["report.json"]
