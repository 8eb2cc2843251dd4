# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.encryption import (
    KEY,
    OWN_FLAG,
    SWITCH,
    encrypted,
    unencrypted,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import both, fact, reset, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import lacking, world

DONE = {"encrypt": True, "source": "cp1", "generate": False, "copy_to": [], "finish": ""}
START = {"generate": True, "copy_to": ["cp2", "cp3"], "finish": "rewrite"}
ON, OFF = value(SWITCH, True), value(SWITCH, False)
RESTORED = both(fact("cp1", "kubeadm", "state", "partial"), *(fact(f"cp{n}", "encryption", KEY) for n in (1, 2, 3)))
CASES = {
    "off": (unencrypted, both(), {"encrypt": False, "source": ""}),
    "done": (encrypted, both(), {}),
    "new cluster": (world, ON, {**START, "finish": "record"}),
    "running cluster": (unencrypted, ON, START),
    "new cluster by default": (world, both(), {**START, "finish": "record"}),
    "running cluster by default": (lacking, both(), START),
    "killed before the copy": (
        unencrypted,
        both(ON, fact("cp2", "encryption", {**KEY, "encrypts": False})),
        {"source": "cp2", "copy_to": ["cp1", "cp3"], "finish": "rewrite"},
    ),
    "killed during the switch": (encrypted, fact("cp3", "encryption", "encrypts", False), {"finish": "rewrite"}),
    "rolled back to before encryption": (encrypted, fact("cp1", "cluster", "encryption", ""), {"finish": "rewrite"}),
    "deleted on one host": (encrypted, fact("cp1", "encryption", None), {"source": "cp2", "copy_to": ["cp1"]}),
    "joining host with another key": (
        encrypted,
        both(reset("cp1"), fact("cp1", "encryption", {**KEY, "key_name": "other"})),
        {"source": "cp2", "copy_to": ["cp1"]},
    ),
    "turned off": (encrypted, OFF, {"encrypt": False, "finish": "rewrite"}),
    "restored while off": (world, both(RESTORED, OFF), {"encrypt": False, "finish": "rewrite"}),
    "variable removed": (encrypted, unset(SWITCH), {}),
    "unused key": (
        unencrypted,
        fact("cp1", "encryption", {**KEY, "encrypts": False}),
        {"encrypt": False, "source": ""},
    ),
    "restored without the key of a newer snapshot": (
        world,
        both(ON, fact("cp1", "kubeadm", "state", "partial"), value("kube_restore_snapshot", "/snapshot.tar")),
        {**START, "generate": False},
    ),
    "own file": (unencrypted, both(ON, OWN_FLAG), {"encrypt": False, "source": ""}),
}


@pytest.mark.parametrize(("start", "change", "expected"), CASES.values(), ids=CASES)
def test_the_remaining_steps(start, change, expected):
    site = start()
    change(site)
    assert site.plan()["encryption"] == {**DONE, **expected}


def test_turning_it_off_keeps_the_flags():
    assert encrypted().set(SWITCH, False).plan()["changes"] == {}


def test_an_encrypted_cluster_needs_no_further_play():
    assert encrypted().plan()["hosts"]["cp1"]["groups"] == unencrypted().plan()["hosts"]["cp1"]["groups"]


def test_no_api_server_switches_while_the_restart_of_others_is_postponed():
    site = unencrypted().set(SWITCH, True)
    reset("cp3")(site)
    assert not any("quorum_encryption" in host["groups"] for host in site.plan()["hosts"].values())
