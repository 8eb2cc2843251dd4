# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Simulate a running cluster of any size: an inventory, and each host's module results."""

import base64
import json
import sys
from pathlib import Path
from typing import Any
from unittest import mock

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from bench.validator import write_inventory
from tools.collection_link import ensure_link
from tools.plugin_loader import load_plugins

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import timers
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import RawInventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import timers as planned_timers
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import inventory_reader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources.ansible_types import TaskVars
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, bare, deployed

PLUGINS = Path(__file__).resolve().parent / "connection"
ANSWERS: dict[str, dict[str, Any]] = {
    "ping": {"changed": False, "ping": "pong"},
    "host_setup": {"changed": False, "changes": [], "diff": [], "rollout": ""},
    "host_config": {"changed": False, "changes": [], "diff": []},
    "kube_lock": {"changed": False},
    "load_balancer_server": {"changed": False, "serves": True},
    "kube_apply": {"changed": False},
    "kube_node": {"changed": False, "changed_nodes": []},
    "kubeadm_token": {"changed": False, "deleted": []},
}
"""Return each module's result for a run without changes."""


def write(folder: Path, hosts: int) -> Path:
    """Write a running cluster's inventory and module results. Return the inventory's path."""
    return write_answers(write_inventory(folder, hosts), {})


def write_answers(inventory: Path, more: dict[str, Any]) -> Path:
    """Write the module results next to an inventory, with `more` for all hosts. Return the inventory's path."""
    folder = inventory.parent
    world = deployed(_fresh(read(inventory)))
    answers = folder / "answers"
    answers.mkdir()
    _install_timers(world)
    plan = world.plan()
    kubeconfig = _kubeconfig(plan["admin_endpoint"], world.inventory.text("kube_cluster_name"))
    path = folder / f"{world.inventory.text('kube_cluster_name')}.kubeconfig"
    path.write_text(kubeconfig, encoding="utf-8")
    path.chmod(0o600)
    content = base64.b64encode(kubeconfig.encode()).decode()
    _dump(
        answers / "all.json", {**ANSWERS, **more, "slurp": {"changed": False, "content": content, "encoding": "base64"}}
    )
    nodes = [{"name": node["name"], "ready": True, "version": plan["versions"]["kubernetes"]} for node in plan["nodes"]]
    images = plan["images"]["control_plane"]
    for host, facts in world.facts.items():
        facts["images"] = images
        if facts["cluster"]:
            facts["cluster"]["admin"] = kubeconfigs.identity(kubeconfig)
        own = {"kubeadm_info": {"changed": False, "host": facts}}
        if host == plan["first_control_plane"]:
            own["kube_health"] = {"changed": False, "missing": [], "elapsed": 0.1, "nodes": nodes}
        _dump(answers / f"{world.address(host)}.json", own)
    settings = {"ansible_connection": "simulated", "simulated_answers": str(answers)}
    _dump(folder / "group_vars" / "all" / "connection.json", settings)
    return inventory


def read(inventory: Path) -> RawInventory:
    """The inventory as a run reads it."""
    load_plugins()
    loader = DataLoader()
    manager = InventoryManager(loader, sources=[str(inventory)])
    variables = VariableManager(loader, manager)
    known: TaskVars = {"hostvars": HostVars(manager, variables, loader), "groups": manager.get_groups_dict()}
    return inventory_reader.read(known, Templar(loader, known), loader)


def _fresh(raw: RawInventory) -> World:
    return World(raw, {host: bare(host, str(plain["ansible_host"])) for host, plain in raw.plain.items()})


def _install_timers(world: World) -> None:
    """Give each host the timers that the plan compares it with."""

    def install(facts: HostFacts, name: str, desired: timers.Timer | None) -> bool:
        if desired:
            contents = (desired.program, desired.service.encode(), desired.timer.encode())
            installed = world.facts[facts.hostname].setdefault("timers", {})
            installed[name] = timers._fingerprint(contents, desired.settings.encode(), "salt")
        return False

    with mock.patch.object(planned_timers, "differs", install):
        world.plan()


def _kubeconfig(server: str, cluster: str) -> str:
    return f"clusters:\n- name: {cluster}\n  cluster:\n    server: https://{server}"


def _dump(path: Path, content: object) -> None:
    path.write_text(json.dumps(content), encoding="utf-8")
