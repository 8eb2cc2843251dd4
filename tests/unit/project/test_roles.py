"""Every role has the same interface and stays small."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.project.project import PLAYBOOKS, ROLES, STEPS, load, tasks_in

from tools import decisions

HANDED_ON = {"quorum_plan", "control_plane_join_token", "control_plane_join_key"}  # what one role hands to others


def name_of(role: Path) -> str:
    """Return the role's name."""
    return role.name


roles = pytest.mark.parametrize("role", ROLES, ids=name_of)


def options(role: Path) -> dict[str, dict[str, object]]:
    """Return the options of all entry points."""
    found: dict[str, dict[str, object]] = {}
    for entry_point in load(role / "meta" / "argument_specs.yml")["argument_specs"].values():
        found.update(entry_point.get("options") or {})
    return found


def test_there_are_roles() -> None:
    assert len(ROLES) >= 9


@roles
def test_defaults_and_argument_specs_have_the_same_keys(role: Path) -> None:
    defaults = set(load(role / "defaults" / "main.yml") or {})
    specified = {name for name, option in options(role).items() if not option.get("required")}
    assert defaults == specified


@roles
def test_every_option_has_the_role_prefix(role: Path) -> None:
    assert [name for name in options(role) if not name.startswith(f"{role.name}_")] == []


@roles
def test_a_role_has_a_readme(role: Path) -> None:
    assert role.joinpath("README.md").read_text(encoding="utf-8").startswith(f"# {role.name}\n")


@roles
def test_a_role_reads_no_group(role: Path) -> None:
    """Groups reach it as lists of hosts."""
    files = [*role.glob("tasks/*.yml"), *role.glob("templates/*"), *role.glob("vars/*.yml")]
    assert [path.name for path in files if re.search(r"\bgroups[\[.]", path.read_text(encoding="utf-8"))] == []


@roles
def test_no_variable_only_copies_a_setting(role: Path) -> None:
    """Unless another role or a playbook passes its own value."""
    defaults = load(role / "defaults" / "main.yml") or {}
    copies = [
        name
        for name, value in defaults.items()
        if re.sub(r"^{{ | (or ''|\| default[^|]*)? ?}}$", "", str(value)) in VARIABLES
    ]
    callers = [path for other in ROLES if other != role for path in other.glob("tasks/*.yml")]
    passed = {name for path in (*callers, *PLAYBOOKS) for task in tasks_in(load(path)) for name in task.get("vars", ())}
    assert set(copies) - passed - {"etcd_token"} == set()  # etcd's own term, which defaults to the cluster's name


@roles
def test_a_setting_gets_its_default_only_from_the_table(role: Path) -> None:
    """Except paths on the controller, which begin with those of the inventory. Null counts as empty text."""
    assert load(role / "meta" / "main.yml")["dependencies"] == [{"role": "quorum.kubernetes.decisions"}]
    own = [str(value) for value in (load(role / "defaults" / "main.yml") or {}).values()]
    again = re.findall(r"(kube_\w+) \| default\((?!inventory_|lookup|'', true)", "\n".join(own))
    assert again == []


def test_the_defaults_of_all_settings_match_the_table() -> None:
    assert decisions.TARGET.read_text(encoding="utf-8") == decisions.render(), "run `make docs`"


@roles
def test_registered_names_and_facts_have_the_role_prefix(role: Path) -> None:
    names = [
        name
        for path in role.glob("tasks/*.yml")
        for task in tasks_in(load(path))
        for name in [task.get("register"), *task.get("ansible.builtin.set_fact", {})]
        if name and name not in {"cacheable", *HANDED_ON}
    ]
    assert [name for name in names if not name.startswith(f"__{role.name}_")] == []


@roles
def test_a_failure_hidden_by_no_log_is_reported_by_the_rescue_block(role: Path) -> None:
    tasks = [task for path in role.glob("tasks/*.yml") for task in tasks_in(load(path))]
    blocks = [task for task in tasks if task.get("rescue") and "ansible_failed_result.msg" in str(task["rescue"])]
    told = [task["name"] for block in blocks for task in block["block"]]
    assert [task["name"] for task in tasks if task.get("no_log") and task["name"] not in told] == []


def test_no_task_reaches_a_host_without_the_guard():
    """Ansible's own modules get no deadline, and would run after a lost host. Their aliases builtin_* do."""
    on_controller = r"(import|include)_\w+|set_(fact|stats)|add_host|assert|debug|fail|group_by|meta|pause"
    plain = {
        task["name"]
        for path in (*PLAYBOOKS, *STEPS, *(path for role in ROLES for path in role.glob("[th]a*/*.yml")))
        for task in tasks_in(load(path))
        for key in task
        if re.fullmatch(rf"ansible\.builtin\.(?!({on_controller})$)\w+", key) and task.get("delegate_to") != "localhost"
    }
    assert plain == set()


@roles
def test_a_role_leaves_item_to_its_caller(role: Path) -> None:
    """Role parameters are evaluated late, so in a user's loop over the role, `item` would be that of the inner loop."""
    loops = [
        task
        for path in role.glob("[th]a*/*.yml")
        for task in tasks_in(load(path))
        if any(key == "loop" or key.startswith("with_") for key in task)
    ]
    names = {task["name"]: task.get("loop_control", {}).get("loop_var", "item") for task in loops}
    assert {task: name for task, name in names.items() if not name.startswith(f"__{role.name}_")} == {}
    texts = {path.name: path.read_text(encoding="utf-8") for path in role.glob("[thvd][ae]*/*.*")}
    assert [name for name, text in texts.items() if re.search(r"(?m)^[^#\n]*\bitem\b", text)] == []
