# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which runs stop for a manual change of a manifest, and in which order control planes are changed."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import MAINTAIN, RESTORE, UPGRADE
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.takeover import (
    ALWAYS_PULL,
    EVENT_TTL,
    by_hand,
    edited,
    move_data,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, without
from ansible_collections.quorum.kubernetes.tests.unit.kubeadm.test_manual_changes import ENCRYPTION

OVERWRITE = "kube_overwrite_manual_changes"


def codes(made: World) -> list[str]:
    """The findings about manifests."""
    return [one.severity + one.code[1:] for one in made.check().findings if one.code[1:].startswith("107")]


def upgrading(made: World) -> World:
    """The same cluster before an upgrade."""
    made.purpose = UPGRADE
    return made.set("kube_version", "1.37.3")


@pytest.mark.parametrize("world", [deployed, by_hand])
def test_the_printed_lines_let_the_run_continue(world) -> None:
    made = (
        world(without("kube_encrypt_secrets")).unset("kube_encrypt_secrets").set("kube_apiserver_extra_args", EVENT_TTL)
    )
    for host in ("cp1", "cp2", "cp3"):
        edited(host, "kube-apiserver", *ENCRYPTION)(made)
    (error,) = made.check().errors
    assert (error.code, error.host) == ("E1070", "cp1, cp2, cp3")
    for name, value in yaml.safe_load("\n".join(re.findall("`(.*?)`", str(error)))).items():
        made.set(name, value)
    assert (made.check().errors, codes(made)) == ((), [])


def test_a_change_of_another_component_only_warns() -> None:
    made = deployed().set("kube_scheduler_extra_args", [{"name": "v", "value": "2"}])
    ALWAYS_PULL(made)
    assert codes(made) == ["W1071"]


@pytest.mark.parametrize(
    ("change", "found", "overridden"), [(ALWAYS_PULL, "E1070", "W1071"), (move_data, "E1072", "E1072")]
)
def test_an_upgrade_stops_and_only_flags_can_be_overwritten(change, found: str, overridden: str) -> None:
    made = upgrading(deployed())
    change(made)
    assert codes(made) == [found]
    assert codes(made.set(OVERWRITE, True)) == [overridden]


@pytest.mark.parametrize("purpose", [MAINTAIN, RESTORE])
def test_backups_and_restores_are_not_affected(purpose: str) -> None:
    made = deployed().set("kube_apiserver_extra_args", EVENT_TTL)
    ALWAYS_PULL(made)
    made.purpose = purpose
    assert codes(made) == []


def test_broken_control_planes_are_repaired_first() -> None:
    made = deployed().set(OVERWRITE, True)
    for host in ("cp2", "cp3"):
        edited(host, "kube-apiserver", "--nonsense")(made)
        made.facts[host]["cluster"]["api_ready"] = False
    assert made.plan()["changes"] == {"cp2": ["kube-apiserver"], "cp3": ["kube-apiserver"]}
    assert made.plan()["change_order"] == ["cp2", "cp3", "cp1"]


def test_an_interrupted_change_is_planned_without_any_api_server() -> None:
    made = deployed()
    for host in ("cp1", "cp2", "cp3"):
        made.facts[host]["cluster"] = {"api_ready": False}
    made.facts["cp3"]["configuration"]["unverified"] = ["kube-apiserver"]
    assert made.check().errors == ()
    assert (made.plan()["changes"], made.plan()["change_order"][0]) == ({"cp3": ["unverified"]}, "cp3")


def test_the_port_of_an_api_server_that_was_restarting_is_read_from_its_manifest() -> None:
    made = deployed()
    made.facts["cp1"]["ports"] = {"10250": {"process": "kubelet"}}
    assert made.check().errors == ()
