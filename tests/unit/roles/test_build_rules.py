# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invariants of an installation: one host at a time, no step after an error, and no leftover secret."""

from __future__ import annotations

import re
from typing import Any

import jinja2
import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import (
    has_single_hosts,
    load,
    plays,
    tasks_in,
    texts,
)
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

PLAYS = plays(ROOT / "playbooks" / "cluster.yml")
JOINS = [ROOT / "roles/worker/tasks/main.yml", ROOT / "roles/control_plane/tasks/join_control_plane.yml"]
ROLE = "ansible.builtin.import_role"
TOKEN = "quorum.kubernetes.kubeadm_token"
SECRET = {TOKEN, "quorum.kubernetes.kubeadm_certificate_key", "quorum.kubernetes.builtin_slurp"}

joins = pytest.mark.parametrize("join", JOINS, ids=lambda path: path.parts[-3])


def _place(name: str) -> int:
    return [play["name"] for play in PLAYS].index(name)


def test_errors_are_fatal() -> None:
    others = [play["name"] for play in PLAYS if not (play.get("any_errors_fatal") or has_single_hosts(play))]
    assert others == ["Start with empty groups", "Report the skipped hosts"]  # they have no task that can fail


def test_plays_are_in_order() -> None:
    names = [
        "Validate the inventory",
        "Gather facts and plan",
        "Prepare the hosts",
        "Reconfigure existing control planes",
        "Store the configuration in the cluster",
        "Reconfigure existing workers",
        "Initialize the first control plane",
        "Install the pod network",
        "Join the other nodes of a new cluster",
        "Join the other control planes",
        "Join the workers",
        "Finalize the cluster",
        "Release the cluster lock",
        "Report the skipped hosts",
    ]
    places = [_place(name) for name in names]
    assert places == sorted(places)
    assert (places[0], places[-1]) == (0, len(PLAYS) - 1)


def test_no_order_depends_on_set_filters():
    by_chance = re.compile(r"\| (difference|intersect|union)\((?!.*\| (sort|length))")
    assert [name for name, text in texts(".yml") if by_chance.search(text)] == []


def test_control_planes_join_a_running_cluster_one_by_one() -> None:
    assert PLAYS[_place("Join the other control planes")]["serial"] == 1
    assert "serial" not in PLAYS[_place("Join the other nodes of a new cluster")]


def test_workers_join_at_once() -> None:
    assert "serial" not in PLAYS[_place("Join the workers")]


def test_running_control_planes_change_one_by_one_and_workers_in_batches() -> None:
    assert PLAYS[_place("Reconfigure existing control planes")]["serial"] == 1
    assert "batches" in PLAYS[_place("Reconfigure existing workers")]["serial"]


@joins
def test_tokens_are_deleted_whatever_happens(join: Any) -> None:
    (block,) = load(join)
    cleanup = block["always"][0]
    assert cleanup[TOKEN] == {"state": "cleanup"}
    assert cleanup["run_once"] is True
    assert [task for task in block["block"] if task.get("ignore_unreachable")], "a lost host would skip the cleanup"


@joins
def test_every_join_is_pinned_to_the_ca(join: Any) -> None:
    (task,) = [task for task in tasks_in(load(join)) if "quorum.kubernetes.kubeadm_join" in task]
    assert "ca_cert_hash" in task["quorum.kubernetes.kubeadm_join"]["ca_cert_hashes"]


def test_tasks_that_register_a_secret_are_not_logged() -> None:
    found = [
        task
        for path in ROOT.glob("roles/*/tasks/*.yml")
        for task in tasks_in(load(path))
        if SECRET & set(task) and "register" in task
    ]
    assert len(found) >= 2
    assert [task["name"] for task in found if task.get("no_log") is not True] == []


@pytest.mark.parametrize(
    ("forget", "clean", "now", "removed"),
    [
        (True, True, "partial", True),
        (True, True, "none", True),
        (True, True, "complete", False),
        (True, False, "none", True),
        (True, False, "partial", False),
        (True, False, "complete", False),
        (False, False, "none", False),
    ],
)
def test_a_member_is_removed_only_from_a_host_that_is_still_what_the_plan_said(
    forget: bool, clean: bool, now: str, removed: bool
) -> None:
    tasks = tasks_in(load(JOINS[1]))
    (look,) = [task for task in tasks if task.get("register") == "__control_plane_current_facts"]
    (removal,) = [task for task in tasks if "quorum.kubernetes.etcd_member" in task]
    values: dict[str, Any] = {
        "control_plane_forget_member": forget,
        "control_plane_clean": clean,
        "control_plane_etcd_endpoints": [],
        "ansible_check_mode": False,
        "quorum_host": {"unusable_member": False},
    }
    values["__control_plane_replaces_member"] = render("control_plane", "__control_plane_replaces_member", **values)
    looked = {"host": {"kubeadm": {"state": now}}}
    values["__control_plane_current_facts"] = looked if _holds(look["when"], values) else {"skipped": True}
    assert _holds(removal["when"], values) is removed
    assert _holds(removal["when"], {**values, "quorum_host": {"unusable_member": True}}) is forget


@pytest.mark.parametrize(
    ("members", "agreement", "forgotten"),
    [
        ([], True, False),
        ([{"name": "cp1", "peer_urls": ["https://10.0.0.11:2380"]}], True, True),
        ([{"name": "cp1", "peer_urls": ["https://10.0.0.11:2380"]}], False, False),
        ([{"name": "cp2", "peer_urls": ["https://10.0.0.9:2380"]}], True, False),
        ([{"name": "", "peer_urls": ["https://10.0.0.12:2380"]}], True, False),
        (None, True, False),
    ],
)
def test_a_control_plane_counts_as_removed_only_if_etcd_members_agree(
    members: list[dict[str, Any]] | None, agreement: bool, forgotten: bool
) -> None:
    (task,) = [task for task in tasks_in(load(JOINS[1])) if "quorum.kubernetes.kubeadm_join" in task]
    assert task["quorum.kubernetes.kubeadm_join"]["removed_from_etcd"] == "{{ __control_plane_removed_from_etcd }}"
    asked = {"skipped": True} if members is None else {"members": members, "agreement": agreement}
    values = {
        "__control_plane_members": asked,
        "control_plane_node_name": "cp2",
        "__control_plane_peer_url": "https://10.0.0.12:2380",
    }
    expression = load(ROOT / "roles/control_plane/vars/main.yml")["__control_plane_removed_from_etcd"]
    assert _holds(expression.removeprefix("{{").removesuffix("}}"), values) is forgotten


def _holds(when: str | list[str], values: dict[str, Any]) -> bool:
    """Whether a task runs. Ansible evaluates its conditions in order, and stops at the first false one."""
    environment = jinja2.Environment(undefined=jinja2.StrictUndefined)
    environment.filters["bool"] = bool
    environment.tests["skipped"] = lambda result: bool(result.get("skipped"))
    conditions = [when] if isinstance(when, str) else when
    return all(environment.compile_expression(one, undefined_to_none=False)(**values) for one in conditions)


def test_a_control_plane_that_gets_only_a_certificate_stays_in_service() -> None:
    """Nothing restarts. So a new SAN works even with two control planes, where etcd needs both members."""
    for changes, restarts in (({"h1": ["apiserver.crt"]}, False), ({"h1": []}, False), ({"h1": ["etcd"]}, True)):
        assert render("control_plane", "control_plane_restarts", quorum_plan={"changes": changes}) is restarts
    assert render("control_plane", "control_plane_restarts", quorum_plan={}) is True


def test_what_must_not_run_as_root_cannot_be_overridden_by_an_inventory() -> None:
    """The variable ansible_become overrides the keyword `become`."""
    paths = [*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
    found = {path.name for path in paths for task in tasks_in(load(path)) if task.get("become") is False}
    assert found == set()


@pytest.mark.parametrize(
    ("action", "expected"),
    [
        ("join_control_plane", {"certificate_key": "ab", "ignore_preflight_errors": ["Swap"], "timeout": 900}),
        ("join_worker", {"certificate_key": "", "ignore_preflight_errors": ["Swap"], "timeout": 900}),
    ],
)
def test_a_worker_of_a_new_cluster_gets_no_key(action: str, expected: dict[str, Any]) -> None:
    given = {
        "quorum_host": {"action": action},
        "control_plane_join_key": {"certificate_key": "ab"},
        "kube_ignore_preflight_errors": ["Swap"],
    }
    settings = render("control_plane", "__control_plane_join_options", **given)
    assert settings == {**expected, "after": []}, "without a plan nobody waits for a turn"


def test_roles_whose_settings_are_shared_are_imported_as_public() -> None:
    """With private_role_vars nobody else sees them."""
    settings = [task for task in load(ROOT / "roles/host/tasks/main.yml") if ROLE in task]
    assert [task[ROLE]["public"] for task in settings] == [True] * 4
