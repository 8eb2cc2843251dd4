# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options of ansible-playbook either work or are refused."""

from contextlib import nullcontext

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import options
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays


def outcome(is_accepted):
    return nullcontext() if is_accepted else pytest.raises(QuorumError, match="E0923")


@pytest.mark.parametrize(
    ("playbook", "tags", "skipped", "is_accepted"),
    [
        ("cluster", "inventory", "", True),
        ("cluster", "all inventory", "", False),
        ("cluster", "containerd", "", False),
        ("cluster", "all", "inventory", False),
        ("upgrade", "plan", "", True),
        ("upgrade", "all", "plan", False),
        ("upgrade", "download", "", True),
        ("upgrade", "all", "download", False),
        ("upgrade", "all my_hook", "other_hook", True),
        ("restore", "all", "list", False),
        ("restore", "all", "inventory", False),
        ("reset", "all", "untagged", False),
        ("check", "all", "probe", True),
        ("maintenance", "end", "begin", True),
        ("maintenance", "all", "end", True),
        ("maintenance", "all", "begin", False),
        ("maintenance", "end", "always", False),
    ],
)
def test_tags(playbook, tags, skipped, is_accepted):
    with outcome(is_accepted):
        options.check_selection(playbook, tags.split(), skipped.split(), "")


@pytest.mark.parametrize(
    ("operation", "limit", "is_accepted"),
    [
        ("build", "w1", True),
        ("build", "localhost", False),
        ("build", "", True),
        ("reset", "", False),
        ("kubeconfig", "localhost", True),
        ("backup", "cp2", True),
        ("backup", "w1", False),
        ("remove_node", "cp1,w1", True),
        ("remove_node", "cp1,w2", False),
        ("maintenance", "cp1,w2", True),
        ("maintenance", "cp1,w1", False),
    ],
)
def test_limit(operation, limit, is_accepted):
    inventory = world(3, 2).set("kube_remove_hosts", "w1").set("kube_maintenance_hosts", "w2").inventory
    with outcome(is_accepted):
        options.check_limit(operation, inventory, limit, limit.split(",") if limit else inventory.hosts)


@pytest.mark.parametrize(
    ("own_plays", "option", "status"),
    [(0, "--tags=mine", 2), (1, "--tags=mine", 0), (1, "--start-at-task=Gather host facts", 2)],
)
def test_options_of_a_wrapper_playbook(tmp_path, own_plays, option, status):
    plays = [{"import_playbook": "quorum.kubernetes.defrag"}, *[{"hosts": "all", "gather_facts": False}] * own_plays]
    inventory = {"kube_control_plane": {"hosts": {"cp1": {"ansible_ssh_executable": "false"}}}}
    done = run_plays(plays, inventory, tmp_path, option)
    assert (done.returncode, "E0923" in done.stdout + done.stderr) == (status, bool(status)), done.stdout
