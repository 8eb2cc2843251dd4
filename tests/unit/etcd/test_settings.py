"""New settings of an external member are verified, and rolled back. The tests use the module etcd_service."""

import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import files
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_etcd_service import NAMES, Host

pytestmark = pytest.mark.usefixtures("root_owns_files")


class Member(Host):
    """etcd3 exits with the settings "crash", and cannot be reached with "isolated"."""

    def __init__(self, folder):
        super().__init__(folder, *NAMES)
        self.give_data()
        self.runner.on("journalctl", Result(0, '{"level":"fatal","msg":"failed","error":"unexpected cipher"}'))
        self.starts, self.on_start = [], lambda: None
        self.run_with("old")

    def run_with(self, text):
        self.config.write_text(text)
        self._act(["systemctl", "--no-block", "start"], None)
        self.starts.clear()

    def change(self, state, text, **options):
        return self.apply(state, files=[{"path": str(self.config), "content": text}], **options)

    def converge(self, text):
        if self.change("started", text)["needs"]:
            self.change("restarted", text)

    @property
    def state(self):
        """The file, the settings of each start, and whether a checkpoint is left."""
        return self.config.read_text(), self.starts, (self.folder / "checkpoint.json").exists()

    def _show(self):
        crashed = "ActiveState=activating\nSubState=auto-restart\n" * (self.running and self.loaded == "crash")
        return f"{super()._show()}UnitFileState=enabled\n{crashed}"

    def _act(self, argv, stdin):
        super()._act(argv, stdin)
        if self.running:
            self.started_at, self.loaded = time.time() + 60, self.config.read_text()
            self.starts.append(self.loaded)
            self.etcd.member("etcd3").up = self.loaded not in ("crash", "isolated")
            callback, self.on_start = self.on_start, lambda: None
            callback()
        return Result(0)


@pytest.fixture
def member(tmp_path, root_owns_files):
    return Member(tmp_path)


def test_a_running_member_gets_its_files_only_with_its_restart(member):
    found = member.change("started", "new")
    assert (found["changed"], found["needs"]) == (False, "restart")
    predicted = member.apply("restarted", dry_run=True, files=found["pending_files"])
    assert (predicted["diff"][0]["after"], member.state) == ("new", ("old", [], False))
    assert member.apply("restarted", files=found["pending_files"])["diff"] == predicted["diff"]
    assert member.state == ("new", ["new"], False)
    assert member.change("started", "new") == {"changed": False, "steps": [], "needs": "", "pending_files": []}


@pytest.mark.parametrize("is_running", [True, False])
@pytest.mark.parametrize(("text", "cause"), [("crash", "E2574 .*unexpected cipher"), ("isolated", "E2305 .*etcd3")])
def test_wrong_settings_are_rolled_back(member, is_running, text, cause):
    member.running = is_running
    with pytest.raises(QuorumError, match=cause):
        member.converge(text)
    assert member.state == ("old", [text, "old"], False)


def test_nothing_is_written_if_the_restart_would_risk_quorum(member):
    member.etcd.member("etcd1").up = False
    with pytest.raises(QuorumError, match="E2307"):
        member.converge("new")
    assert member.state == ("old", [], False)


def test_a_file_that_cannot_be_written_causes_no_restart(member, monkeypatch):
    def refuse(*_arguments):
        raise PermissionError(1, "Operation not permitted")

    monkeypatch.setattr(files, "put", refuse)
    with pytest.raises(QuorumError, match=r"E2440 .*not permitted"):
        member.converge("new")
    assert member.state == ("old", [], False)


def test_the_failure_of_another_member_causes_no_second_restart(member):
    member.on_start = lambda: setattr(member.etcd.member("etcd2"), "up", False)
    with pytest.raises(QuorumError, match=r"E2305 .*etcd2"):
        member.converge("new")
    assert member.state == ("new", ["new"], False)


@pytest.mark.parametrize("has_quorum", [True, False])
def test_a_crashed_member_is_repaired_before_others_restart(member, has_quorum):
    member.run_with("crash")
    member.etcd.member("etcd1").up = member.etcd.member("etcd2").up = has_quorum
    assert member.change("started", "new")["needs"] == ""
    assert member.state == ("new", ["new"], False)


def test_a_failed_rollback_does_not_block_the_repair(member):
    member.run_with("crash")
    with pytest.raises(QuorumError, match="E2579"):
        member.converge("isolated")
    member.converge("new")
    assert member.state == ("new", ["isolated", "crash", "new"], False)


@pytest.mark.parametrize(
    ("text", "inventory"), [("crash", "old"), ("isolated", "old"), ("crash", "new"), ("new", "new")]
)
def test_the_next_run_recovers_from_an_interruption(member, text, inventory):
    def kill():
        raise SystemExit

    member.on_start = kill
    with pytest.raises(SystemExit):
        member.converge(text)
    assert member.change("started", inventory, dry_run=True)["changed"]
    assert member.state == (text, [text], True)
    member.converge(inventory)
    assert member.state == (inventory, list(dict.fromkeys([text, inventory])), False)
    assert ("stop" in member.systemctl()) is (text != "new")


def test_a_wrong_data_directory_is_refused_before_it_is_written(member):
    with pytest.raises(QuorumError, match="E2338"):
        member.change("started", "new", data_directory=str(member.folder / "typo"), all_members_empty=True, in_use=True)
    assert member.state == ("old", [], False)


def test_a_leftover_checkpoint_does_not_undo_a_manual_repair(member):
    member.run_with("crash")
    with pytest.raises(QuorumError, match="E2579"):
        member.converge("isolated")
    member.run_with("new")
    member.change("started", "new")
    assert member.state == ("new", [], False)


def test_a_file_that_the_member_has_not_loaded_is_not_accepted_after_an_interruption(member):
    def kill(*_arguments):
        raise SystemExit

    member.started_at = time.time() - 60
    member.runner.on("systemctl --no-block restart", kill)
    with pytest.raises(SystemExit):
        member.converge("crash")
    member.change("started", "crash")
    assert member.state == ("old", [], False)


@pytest.mark.parametrize("name", ["etcd1", "etcd3"])
def test_an_earlier_alarm_does_not_undo_a_repair(member, name):
    member.run_with("crash")
    member.etcd.member(name).alarm = "NOSPACE"
    member.converge("new")
    assert member.state == ("new", ["new"], False)


def test_no_rollback_is_claimed_without_a_previous_file(member):
    member.config.unlink()
    with pytest.raises(QuorumError, match=r"E2579 .*unexpected cipher.*etcd\.env"):
        member.converge("crash")


def test_a_joining_member_that_crashes_reports_the_cause(member):
    member.run_with("crash")
    member.etcd.member("etcd3").learner = True
    with pytest.raises(QuorumError, match=r"E2305 .*unexpected cipher"):
        member.apply("joined")
