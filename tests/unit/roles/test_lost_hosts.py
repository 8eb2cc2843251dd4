# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A rollout stops when a host becomes unreachable. docs/architecture.md explains why any_errors_fatal is not enough."""

import re

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import has_single_hosts, load, plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

ALL_PLAYS = [play for path in sorted(ROOT.glob("playbooks/**/*.yml")) for play in load(path) if "hosts" in play]
UNREACHABLE = 4  # ansible-playbook's exit status
CONNECT = {"raw": "true"}


def is_guard(task):
    return task.get("ansible.builtin.include_role", {}).get("tasks_from") == "require_reachable"


def skeleton(name, **keywords):
    """A real play's error handling, with a task that only connects instead of its work."""
    (play,) = [play for play in ALL_PLAYS if play["name"] == name]
    kept = {key: play[key] for key in ("gather_facts", "any_errors_fatal", "serial") if key in play}
    return {**kept, "tasks": [*filter(is_guard, play.get("tasks", ())), CONNECT], **keywords}


@pytest.fixture
def run(tmp_path):
    """Run plays, and return the hosts that connected. The host `lost` has an ssh command that always fails."""
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o700)
    hosts = {name: {"ansible_connection": "local"} for name in "abcd"} | {"lost": {"ansible_ssh_executable": str(ssh)}}

    def run_them(*chosen, **variables):
        inventory = {"all": {"hosts": hosts, "vars": variables}}
        done = run_plays(list(chosen), inventory, tmp_path, ANSIBLE_STDOUT_CALLBACK="default")
        assert done.returncode == UNREACHABLE, done.stdout + done.stderr
        return set(re.findall(r"^changed: \[(\w+)\]", done.stdout, re.MULTILINE))

    return run_them


def test_no_control_plane_and_no_play_follows_a_lost_control_plane(run):
    rollout = skeleton("Upgrade the control planes", hosts="a,lost,b")
    assert run(rollout, skeleton("Join the workers", hosts="c")) == {"a"}


def test_no_batch_and_no_play_follows_a_batch_that_lost_a_host(run):
    rollout = skeleton("Roll out changed host settings", hosts="a,lost,b,c", serial=2)
    assert run(rollout, skeleton("Join the workers", hosts="d")) == {"a"}


def test_etcd_hosts_do_not_continue_without_the_control_planes(run):
    assert run(skeleton("Prepare the hosts", hosts="a,lost"), skeleton("Prepare etcd", hosts="a,b,c")) == {"a"}


def test_a_host_that_the_current_plan_skips_stops_nothing(run):
    """A restore plans twice, and such a host stays in the groups of the first plan."""
    earlier = {"hosts": "a,lost", "gather_facts": False, "tasks": [CONNECT]}
    later = skeleton("Prepare the hosts", hosts="lost,b")
    assert run(earlier, later, quorum_plan={"unreachable": ["lost"]}) == {"a", "b"}


def test_plays_of_one_host_at_a_time_do_not_set_any_errors_fatal():
    assert [play["name"] for play in ALL_PLAYS if has_single_hosts(play) and play.get("any_errors_fatal")] == []


def test_every_batch_starts_with_the_guard():
    batched = [play for play in ALL_PLAYS if play.get("serial", 1) != 1 and play.get("any_errors_fatal")]
    assert batched
    assert [play["name"] for play in batched if not is_guard(play["tasks"][0])] == []


@pytest.mark.parametrize(
    ("playbook", "rollout"),
    [
        ("cluster.yml", "Roll out changed host settings"),
        ("cluster.yml", "Try new kubelet settings"),
        ("upgrade.yml", "Download packages and images"),
        ("upgrade.yml", "Upgrade the control planes"),
    ],
)
def test_a_guard_follows_the_last_batch(playbook, rollout):
    found = plays(ROOT / "playbooks" / playbook)
    following = found[[play["name"] for play in found].index(rollout) + 1]
    assert is_guard(following["tasks"][0])
