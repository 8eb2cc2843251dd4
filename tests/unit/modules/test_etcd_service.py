# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test etcd_service: starting, joining and restarting a member without risking quorum."""

from __future__ import annotations

import os
import time
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import raft_snapshot, release
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.client import STATUS
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership
from ansible_collections.quorum.kubernetes.plugins.modules.etcd_service import peer_endpoints, run
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeModule, FakeRunner

pytestmark = pytest.mark.usefixtures("root_owns_files")

NAMES = ("etcd1", "etcd2", "etcd3")


def url(number: int, port: int) -> str:
    return f"https://10.0.0.{number}:{port}"


class Host:
    """Host etcd3: its systemd and its data directory, and a cluster that the other members know."""

    def __init__(self, folder: Path, *members: str) -> None:
        self.folder = folder
        self.etcd = FakeEtcd(*members)
        self.running = False
        self.started_at = 0.0
        # Computed once: the two clocks drift between reads, and a different start time means a new process.
        self.boot = time.time() - time.clock_gettime(time.CLOCK_MONOTONIC)
        self.runner = FakeRunner()
        self.runner.on("systemctl show", lambda argv, stdin: Result(0, self._show()))
        self.runner.on("systemctl --no-block", self._act)
        self.runner.on("/usr/local/bin/etcd --version", Result(0, "etcd Version: 3.7.0\n"))
        self.bootstrap_file = folder / "bootstrap.env"
        self.bootstrap = ""  # the bootstrap file at the member's start
        self.config = folder / "etcd.env"
        self.config.write_text("ETCD_NAME=etcd3\n")

    def _show(self) -> str:
        started = int((self.started_at - self.boot) * 1e6) if self.running else 0
        return f"ActiveState={'active' if self.running else 'inactive'}\nExecMainStartTimestampMonotonic={started}\n"

    def _act(self, argv: list[str], stdin: str | None) -> Result:
        """Fake systemd: a member that starts gets data, publishes its name, and responds."""
        self.running, self.started_at = True, time.time() + 1
        if argv[2] == "stop":
            self.running = False
            return Result(0)
        self.give_data()
        if self.bootstrap_file.exists():
            self.bootstrap = self.bootstrap_file.read_text()
            self.bootstrap_file.unlink()
        for member in self.etcd.members:
            if member.peer_url == self.peer_url:
                member.name, member.up = "etcd3", True
        return Result(0)

    @property
    def peer_url(self) -> str:
        last = max(member.number for member in self.etcd.members)
        return url(max(3, last), 2380)

    def give_data(self) -> None:
        wal = self.folder / "data/member/wal"
        wal.mkdir(parents=True, exist_ok=True)
        (wal / "0.wal").touch()

    def apply(self, state: str, dry_run: bool = False, number: int = 3, **overrides: Any) -> dict[str, Any]:
        clock = FakeClock()
        numbers = (1, 2, number)
        params = {
            "state": state,
            "name": "etcd3",
            "members": [
                {"name": name, "peer_url": url(n, 2380), "client_url": url(n, 2379)} for name, n in zip(NAMES, numbers)
            ],
            "all_members_empty": False,
            "in_use": False,
            "unusable": False,
            **dict.fromkeys(("ca_cert", "client_cert", "client_key"), ""),
            "request_timeout": 5,
            "token": "test",
            "data_directory": str(self.folder / "data"),
            "bootstrap_file": str(self.bootstrap_file),
            "service": "etcd",
            "restart_on": [str(self.config), "/proc/nonexistent"],
            "files": [],
            "timeout": 0,
            "control_planes": None,
            **overrides,
        }
        others = peer_endpoints(params["members"], params["name"])
        membership = Membership(self.etcd, others, 5, dry_run, clock=clock, sleep=clock.sleep)
        membership.ignore_nospace = params.get("ignore_nospace", False)
        return run(FakeModule(params), membership, self.runner)

    def systemctl(self) -> list[str]:
        return [line.split()[2] for line in self.runner.lines() if "--no-block" in line]


@pytest.fixture
def host(tmp_path: Path) -> Host:
    return Host(tmp_path, *NAMES)


def test_cluster_is_bootstrapped_once_if_no_member_has_data(host: Host) -> None:
    predicted = host.apply("started", dry_run=True, all_members_empty=True)
    assert (predicted["steps"], host.systemctl(), host.bootstrap) == (["bootstrap a new cluster"], [], "")
    assert host.apply("started", all_members_empty=True)["steps"] == ["bootstrap a new cluster"]
    cluster = ",".join(f"{name}={url(n, 2380)}" for n, name in enumerate(NAMES, 1))
    assert f'ETCD_INITIAL_CLUSTER="{cluster}"' in host.bootstrap
    assert 'ETCD_INITIAL_CLUSTER_STATE="new"' in host.bootstrap
    assert host.apply("started") == {"changed": False, "steps": [], "needs": ""}
    assert host.systemctl() == ["start"]


def test_stopped_member_with_data_is_started(host: Host) -> None:
    host.give_data()
    assert host.apply("started")["steps"] == ["start the member"]
    assert host.bootstrap == ""


def test_leftover_bootstrap_file_is_removed_once_the_member_is_ready(host: Host) -> None:
    host.give_data()
    host.bootstrap_file.write_text('ETCD_INITIAL_CLUSTER_STATE="existing"')
    host.running = True
    for dry_run in (True, False):
        assert host.apply("started", dry_run)["steps"] == [f"remove {host.bootstrap_file}"]
    assert host.apply("started")["steps"] == []


def test_empty_member_does_not_start_if_peers_are_unreachable(host: Host) -> None:
    for member in host.etcd.members:
        member.up = False
    with pytest.raises(QuorumError, match=r"E2331"):
        host.apply("started")
    assert host.systemctl() == []


def test_interrupted_bootstrap_is_finished(tmp_path: Path) -> None:
    host = Host(tmp_path, "etcd1", "", "")
    for member in host.etcd.members[1:]:
        member.up = False
    assert host.apply("started")["steps"] == ["finish bootstrapping the cluster"]
    assert 'ETCD_INITIAL_CLUSTER_STATE="new"' in host.bootstrap


@pytest.mark.parametrize("dry_run", [True, False])
def test_a_new_member_joins_as_a_learner_and_is_promoted(tmp_path: Path, dry_run: bool) -> None:
    host = Host(tmp_path, "etcd1", "etcd2")
    assert host.apply("started", dry_run)["needs"] == "join"
    done = host.apply("joined", dry_run)
    assert done["steps"] == ["add etcd3 as a learner", "start the member", "promote etcd3"]
    if dry_run:
        assert (host.systemctl(), len(host.etcd.members)) == ([], 2)
        return
    assert 'ETCD_INITIAL_CLUSTER_STATE="existing"' in host.bootstrap
    assert [action for _, action in host.etcd.changes()] == ["add", "promote"]
    assert host.apply("joined")["steps"] == []


def test_a_member_whose_data_is_lost_is_removed_before_it_joins_again(host: Host) -> None:
    host.etcd.member("etcd3").up = False
    found = host.apply("started")
    assert found["needs"] == "join"
    (warning,) = found["warnings"]
    assert warning.startswith("W1033 etcd3 etcd member: has no data in /")
    host.etcd.members[2].number = 3
    done = host.apply("joined")
    assert done["steps"][:2] == ["remove etcd3", "add etcd3 as a learner"]
    assert not host.etcd.member("etcd3").learner


def test_no_bootstrap_if_control_planes_exist(host: Host) -> None:
    for dry_run in (True, False):
        with pytest.raises(QuorumError, match=r"E2338 .* restore.yml"):
            host.apply("started", dry_run, all_members_empty=True, in_use=True)
    assert host.systemctl() == []


def test_member_with_stale_data_keeps_a_copy_and_rejoins(host: Host) -> None:
    host.give_data()
    host.etcd.member("etcd3").up = False
    host.runner.on("journalctl", Result(0, "panic: tocommit(26) is out of range [lastIndex(5)]. Was the raft log ..."))
    assert host.apply("started")["needs"] == "join"
    done = host.apply("joined")
    assert done["steps"][:4] == [
        "remove etcd3",
        "stop the member",
        "move the stale data aside",
        "add etcd3 as a learner",
    ]
    assert host.systemctl()[:2] == ["stop", "start"]
    assert len(list(host.config.parent.rglob("member.before-*/wal/*.wal"))) == 1


@pytest.mark.parametrize("alarm", ["", "CORRUPT"])
def test_a_corrupt_member_must_rejoin(host: Host, alarm: str) -> None:
    host.give_data()
    host.running = host.etcd.member("etcd3").up = bool(alarm)
    host.etcd.member("etcd3").alarm = alarm
    host.runner.on("journalctl", Result(0, "" if alarm else "panic: assertion failed: Page expected to be: 4"))
    result = host.apply("started")
    assert (result["needs"], "has a corrupt database" in result["warnings"][0]) == ("join", True)


def test_a_join_that_was_killed_before_the_promotion_is_finished(tmp_path: Path) -> None:
    host = Host(tmp_path, "etcd1", "etcd2", "etcd3")
    host.etcd.member("etcd3").learner = True
    host.give_data()
    host.running = True
    assert host.apply("joined")["steps"] == ["promote etcd3"]
    assert host.apply("joined")["steps"] == []


def test_duplicate_member_name_is_refused(host: Host) -> None:
    with pytest.raises(QuorumError, match=r"E2332 .* etcd3"):
        host.apply("started", number=9)


def test_member_restarts_only_if_its_files_are_newer(host: Host) -> None:
    host.give_data()
    host.running, host.started_at = True, time.time() + 10
    assert host.apply("started") == {"changed": False, "steps": [], "needs": ""}
    assert host.apply("restarted")["steps"] == []
    os.utime(host.config, (time.time() + 20, time.time() + 20))
    assert host.apply("started")["needs"] == "restart"
    assert host.apply("restarted", dry_run=True)["steps"] == ["restart the member"]
    assert host.apply("restarted")["steps"] == ["restart the member"]
    assert host.systemctl() == ["restart"]


def test_stopping_process_is_not_mistaken_for_the_new_one(host: Host) -> None:
    host.give_data()
    host.running = True
    host.runner.on("systemctl --no-block restart etcd")  # and nothing happens yet
    with pytest.raises(QuorumError, match=r"E2305 timed out after 5 s: etcd has not restarted yet.*journalctl -u etcd"):
        host.apply("restarted")


def test_waits_for_a_single_member_that_is_briefly_unreachable(tmp_path: Path) -> None:
    host = Host(tmp_path, "etcd3")
    host.give_data()
    host.running = True
    (member,) = host.etcd.members

    def restart(argv: list[str], stdin: str | None) -> Result:
        member.up = False
        return host._act(argv, stdin)

    def recover(argv: list[str], stdin: str | None) -> Result:
        member.up = True
        return Result(0, host._show())

    shown = Result(0, host._show())
    host.runner.on("systemctl --no-block restart etcd", restart)
    host.runner.on("systemctl show etcd", shown, shown, lambda argv, stdin: Result(0, host._show()), recover)
    only = [{"name": "etcd3", "peer_url": member.peer_url, "client_url": member.client_url}]
    assert host.apply("restarted", members=only, timeout=5)["steps"] == ["restart the member"]


def test_leader_transfers_leadership_before_a_restart(host: Host) -> None:
    host.give_data()
    host.running, host.etcd.leader = True, 3
    assert host.apply("restarted")["steps"] == ["move leadership from etcd3 to etcd2", "restart the member"]


def test_a_restart_that_endangers_quorum_is_refused(host: Host) -> None:
    host.give_data()
    host.running = True
    host.etcd.member("etcd1").up = False
    with pytest.raises(QuorumError, match="E2307 timed out after 5 s: restarting etcd3 would risk etcd's quorum"):
        host.apply("restarted")
    assert host.systemctl() == []


def test_a_full_member_restarts_only_on_request_and_with_quorum(host: Host) -> None:
    host.give_data()
    host.running, host.etcd.leader = True, 3
    for member in host.etcd.members:
        member.alarm = "NOSPACE"
    for ignore_nospace in (True, False):
        host.etcd.member("etcd1").up = not ignore_nospace
        with pytest.raises(QuorumError, match="E2307"):
            host.apply("restarted", ignore_nospace=ignore_nospace)
    assert len(host.apply("restarted", ignore_nospace=True)["steps"]) == 2
    assert host.systemctl() == ["restart"]


def test_unsupported_version_change_is_refused(host: Host) -> None:
    host.give_data()
    host.running = True
    status = {"version": "3.6.8", "header": {"member_id": "1"}, "leader": "1"}
    host.etcd.overrides["etcd1", "/v3/maintenance/status"] = status
    with pytest.raises(QuorumError, match=r"E2312 etcd cannot be upgraded from 3\.6\.8 to 3\.7\.0"):
        host.apply("restarted")


def test_unknown_member_is_refused(host: Host) -> None:
    with pytest.raises(QuorumError, match="E2334 etcd9 "):
        host.apply("started", name="etcd9")


@pytest.mark.parametrize(("down", "needs"), [(["etcd3"], ""), (["etcd1"], "restart"), (["etcd1", "etcd3"], "restart")])
def test_an_unhealthy_member_restarts_first_if_the_others_have_quorum(host, down, needs):
    host.give_data()
    host.running = True
    for name in down:
        host.etcd.member(name).up = False
    assert host.apply("started")["needs"] == needs
    assert host.systemctl() == ([] if needs else ["restart"])


def test_an_unusable_member_keeps_a_copy_and_rejoins_once(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    joined = []
    monkeypatch.setattr(
        raft_snapshot, "ensure_after_join", lambda _disk, _data, version, *_rest: joined.append(version)
    )
    host.give_data()
    host.running, host.etcd.member("etcd3").up = True, False
    assert host.apply("started", unusable=True)["needs"] == "join"
    assert host.apply("joined", unusable=True)["steps"][0] == "remove etcd3"
    assert len(list(host.folder.rglob("member.before-*/wal/*.wal"))) == 1
    assert host.apply("joined", unusable=True)["steps"] == []
    assert joined == ["3.7.0"]


def test_an_unusable_member_keeps_its_data_without_a_quorum_of_the_others(host: Host) -> None:
    host.give_data()
    host.running, host.etcd.member("etcd2").up, host.etcd.member("etcd3").up = True, False, False
    with pytest.raises(QuorumError, match="E2307"):
        host.apply("joined", unusable=True)
    assert (host.systemctl(), host.etcd.changes()) == ([], [])


@pytest.mark.parametrize(
    ("running", "installed", "dry_run", "expected"),
    [
        ("3.5.37", "3.6.18", False, [[]]),
        ("3.5.37", "3.6.18", True, []),
        ("3.5.32", "3.5.37", False, []),
        ("3.6.18", "3.7.0", False, []),
    ],
)
def test_a_raft_snapshot_precedes_only_the_step_to_3_6(host, monkeypatch, running, installed, dry_run, expected):
    host.give_data()
    host.running, earlier_restarts = True, []
    monkeypatch.setattr(release, "installed_version", lambda *_arguments: installed)
    for member in host.etcd.members:
        host.etcd.overrides[member.name, STATUS] = {**host.etcd._status(member), "version": running}
    monkeypatch.setattr(raft_snapshot, "ensure", lambda *_arguments: earlier_restarts.append(host.systemctl()))
    host.apply("restarted", dry_run)
    assert earlier_restarts == expected
