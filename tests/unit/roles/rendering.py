# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Render a role's variables and templates as Ansible does, without a host and without this collection's filters."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

from tools.collection_link import ROOT
from tools.plugin_loader import load_plugins

MAGIC = {
    "ansible_managed": "Ansible managed",
    "inventory_hostname": "h1",
    "inventory_dir": "/inventory",
    "ansible_check_mode": False,
}


def render(role: str, expression: str, *vars_files: str, **given: Any) -> Any:
    """The value of a Jinja expression in the role's scope: its defaults, `given`, its vars, and more vars files."""
    load_plugins()
    folder, decisions = ROOT / "roles" / role, ROOT / "roles" / "decisions"  # every role depends on that one
    loader = DataLoader()
    loader.set_basedir(str(folder))
    variables = MAGIC | _read(decisions / "defaults" / "main.yml")
    variables |= _read(folder / "defaults" / "main.yml") | given | _read(decisions / "vars" / "main.yml")
    for name in ("main.yml", *vars_files):
        variables |= _read(folder / "vars" / name) if name else {}
    variables["ansible_search_path"] = [str(folder)]
    return Templar(loader=loader, variables=variables).template(trust_as_template("{{ " + expression + " }}"))


@cache
def _read(path: Path) -> dict[str, Any]:
    return dict(DataLoader().load_from_file(str(path), trusted_as_template=True) or {}) if path.exists() else {}
