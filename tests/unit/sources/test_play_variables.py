# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks, plan, roles and play keywords read the same value, wherever a playbook sets it."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import Site
from ansible_collections.quorum.kubernetes.tests.unit.project.project import texts

from bench import simulation, validator

CLUSTER = {"import_playbook": "quorum.kubernetes.cluster"}
VALIDATE = {"name": "quorum.kubernetes.preflight", "tasks_from": "inventory"}


def play(*tasks: dict[str, Any], **keywords: Any) -> dict[str, Any]:
    return {"hosts": "cp1", "gather_facts": False, "tasks": tasks, **keywords}


def traced(place: str) -> dict[str, str]:
    """All public variables, with a value that makes E0904 name the place."""
    return dict.fromkeys(VARIABLES, f"{{{{ from_{place} }}}}")


def test_every_variable_is_validated_wherever_it_is_set(tmp_path: Path) -> None:
    site, validate = Site(tmp_path), {"import_role": VALIDATE}
    site.write("vars.json", json.dumps(traced("file")))
    site.write("roles/mine/tasks/main.yml", json.dumps([validate]))
    plays = [
        play(validate, vars=traced("play")),
        play(validate, vars=traced("overridden"), vars_files=["vars.json"]),
        play({"include_role": VALIDATE, "vars": traced("include")}),
        play(roles=[{"role": "mine", **traced("parameter")}]),
    ]
    # Each play fails its validation, and the later ones must still run.
    plays = [*({**one, "ignore_errors": True} for one in plays), {**CLUSTER, "vars": traced("import")}]
    site.playbook.write_text(json.dumps(plays))
    assert site.run() != 0
    found = re.findall(r"^E0904 .*?(kube_\w+).*'from_(\w+)' is undefined", site.output, re.MULTILINE)
    places = ("play", "file", "include", "parameter", "import")
    assert set(found) == {(name, place) for name in VARIABLES for place in places}
    assert not site.trace.exists()


@pytest.fixture(scope="module")
def result(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """What a wrapper with settings did to a simulated cluster: the plan, and the directory with its files."""
    folder = tmp_path_factory.mktemp("wrapper")
    inventory = simulation.write(folder, 9)
    inventory.write_text(f"switch ansible_connection=not.installed.cli\n{inventory.read_text()}")
    settings = {
        "kube_upgrade_batch": "{{ batch }}",
        "batch": "50%",
        "kube_node_labels": {"from": "{{ inventory_hostname }}"},
        "kube_kubeconfig_path": "{{ inventory_dir }}/new/{{ kube_dns_domain }}",
        "kube_kubeconfig_endpoint": "127.0.0.1:16443",
    }
    issue = {
        "import_playbook": "quorum.kubernetes.kubeconfig",
        "vars": {**settings, "kube_user": "alice", "kube_user_role": "view"},
    }
    answers = folder / "answers/all.json"
    issued = {"report": [], "parts": {"server": "https://10.0.255.1:6443", "ca": "", "certificate": "PEM"}}
    answers.write_text(json.dumps({**json.loads(answers.read_text()), "user_kubeconfig": issued}))
    save = {"copy": {"content": "{{ hostvars.cp1.quorum_plan | to_json }}", "dest": str(folder / "plan")}}
    plays = [
        play({"set_fact": {"kube_node_labels": {"from": "fact"}}}, hosts="w2"),
        {**CLUSTER, "vars": settings},
        issue,
        play(save, hosts="localhost"),
    ]
    (folder / "site.json").write_text(json.dumps(plays))
    run = validator.run(folder / "site.json", inventory, folder, ANSIBLE_CONNECTION_PLUGINS=str(simulation.PLUGINS))
    assert run.rc == 0, run.output
    return {"plan": json.loads((folder / "plan").read_text()), "directory": folder / "new"}


def test_the_vars_of_an_import_reach_the_plan_and_the_roles(result: dict[str, Any]) -> None:
    plan = result["plan"]
    labels = {node["name"]: node["labels"]["from"] for node in plan["nodes"]}
    assert (labels["cp1"], labels["w1"], labels["w2"]) == ("cp1", "w1", "fact")
    assert plan["upgrade_batch"] == "50%"
    for name in ("cluster.local", "alice@north-production.kubeconfig"):
        assert "server: https://127.0.0.1:16443" in (result["directory"] / name).read_text()
    assert result["directory"].stat().st_mode & 0o777 == 0o700


def test_no_playbook_or_role_reads_a_setting_from_hostvars() -> None:
    pattern = re.compile(rf"hostvars[^|\n]*\b({'|'.join(VARIABLES)})\b")
    assert [
        path
        for path, text in texts(".yml", ".j2")
        if path.startswith(("playbooks/", "roles/")) and pattern.search(text)
    ] == []


def test_hosts_from_add_host_need_only_an_explicit_path(tmp_path: Path) -> None:
    site = Site(tmp_path)
    site.inventory = Path("/etc/ansible/hosts")  # Ansible's default
    if site.inventory.exists():
        pytest.skip("this machine has a default inventory")
    host = {"name": "cp1", "groups": ["kube_control_plane", "kube_node"], "ansible_connection": "trace"}
    plays = [play({"add_host": host}, hosts="localhost"), {**CLUSTER, "vars": {"kube_version": "1.37.1"}}]
    site.playbook.write_text(json.dumps(plays))
    assert site.run() != 0
    assert [line[:26] for line in site.lines if line[0] == "E"] == ["E0917 kube_kubeconfig_path"]
    assert not site.trace.exists()
