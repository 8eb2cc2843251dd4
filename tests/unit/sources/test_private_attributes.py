"""A private attribute that a future ansible-core lacks costs a detail of a message, never a run."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible.inventory import manager
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.callback import CallbackBase
from ansible.template import Templar
from ansible_collections.quorum.kubernetes.plugins.callback import cost, timeline
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import (
    inventory_parser,
    inventory_reader,
    inventory_sources,
    origins,
)
from ansible_collections.quorum.kubernetes.tests.unit.sources.test_inventory_sources import GOOD, lines, read

HELPERS = ("_clean_results", "_dump_results", "_get_diff", "_get_item_label", "_handle_warnings")


@pytest.mark.parametrize("missing", ["hostvars._inventory", "manager._inventory", "manager.IGNORED"])
def test_skipped_sources_become_a_warning(missing: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    task_vars = read(tmp_path, {"inv/hosts.ini": GOOD})
    if missing == "manager.IGNORED":
        monkeypatch.delattr(manager, "IGNORED")
    else:
        monkeypatch.delattr(
            task_vars["hostvars"]._inventory if "manager" in missing else task_vars["hostvars"], "_inventory"
        )
    [warning] = inventory_sources.unread(task_vars, DataLoader())
    assert (warning.code, warning.is_fatal) == ("W0128", False)
    assert inventory_sources.groups(task_vars) == task_vars["groups"]


def test_a_parse_error_loses_its_line_number(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plugin = inventory_parser.inventory_loader.get("ini")
    loader = SimpleNamespace(get=lambda _name: SimpleNamespace(parse=plugin.parse))
    monkeypatch.setattr(inventory_parser, "inventory_loader", loader)
    [found] = lines(tmp_path, {"hosts": f"{GOOD}w2 ansible_password='secret\n"})
    assert found.startswith("E0118 hosts: ")
    assert "secret" not in found


@pytest.mark.parametrize("origin", [None, object(), SimpleNamespace(get_tag=lambda _value: object())])
def test_a_variable_loses_its_file_name(origin: object, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    task_vars = read(tmp_path, {"hosts": f"{GOOD}[all:vars]\nkube_api_port=7443\nansible_password=secret\n"})
    loader = DataLoader()
    assert inventory_reader.read(task_vars, Templar(loader), loader).origins["w1"]["kube_api_port"] == "hosts"
    monkeypatch.setattr(origins, "Origin", origin)
    raw = inventory_reader.read(task_vars, Templar(loader), loader)
    assert (raw.values["w1"]["kube_api_port"], raw.origins["w1"]["kube_api_port"]) == (7443, "")


def test_the_timeline_still_shows_changes_and_failures(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in HELPERS:
        monkeypatch.delattr(CallbackBase, name)
    monkeypatch.setattr(timeline.context, "CLIARGS", {"check": False})
    printed: list[str] = []
    callback = timeline.CallbackModule()
    callback._display = SimpleNamespace(verbosity=2, display=lambda line, color: printed.append(line))
    callback.host_label = lambda _result: "cp1"
    host = SimpleNamespace(get_name=lambda: "cp1")
    task = SimpleNamespace(get_name=lambda: "Task", action="debug", args={}, loop=None, run_once=False)

    def result(**values: object) -> SimpleNamespace:
        return SimpleNamespace(host=host, task=task, task_name="Task", result=values)

    callback.v2_playbook_on_start(SimpleNamespace())
    callback.v2_playbook_on_play_start(SimpleNamespace(get_name=lambda: "Play"))
    callback.v2_playbook_on_task_start(task, False)
    callback.v2_runner_on_start(host, task)
    callback.v2_on_file_diff(result(changed=True, diff={"prepared": "+ a"}))
    callback.v2_runner_on_ok(result(changed=True))
    callback.v2_playbook_on_task_start(task, False)
    callback.v2_runner_item_on_failed(result(msg="E2000 item"))
    callback.v2_runner_on_failed(result(msg="E2001 task"))
    callback.v2_playbook_on_stats(SimpleNamespace(custom={}, processed={}, failures={}))
    output = "\n".join(printed)
    assert "Task: changed cp1" in output
    assert output.count("E2000") == output.count("E2001") == 1


def test_an_action_counts_as_a_round_trip(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cost, "action_loader", SimpleNamespace(get=lambda _name, class_only: object))
    assert cost.needs_connection("an_action_without_the_attribute")
