"""The documented interface of this project.

`python -m tests.unit.project.interface > tests/unit/project/interface.yml` records what users are promised.
"""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import yaml

from tools import plugin_docs
from tools import variables as reference
from tools.collection_link import ROOT

_LAB_USAGE = """
from lab.cli import parser
(commands,) = parser()._subparsers._group_actions
for name, command in commands.choices.items():
    print(name, *command.format_usage().partition("[-h]")[2].split())
"""


def read() -> dict[str, Any]:
    """Return what users may rely on, by kind and name."""
    return {
        "make": sorted(re.findall(r"^([a-z][a-z-]*):.*## ", text(ROOT / "Makefile"), re.MULTILINE)),
        "make test-molecule-": sorted(path.parent.name for path in ROOT.glob("molecule/*/molecule.yml")),
        "lab": lab_commands(),
        "playbooks": {path.name: tags(path) for path in sorted(ROOT.glob("playbooks/*.yml"))},
        "variables": variables(),
        "codes": sorted(set(re.findall(r"\b[EW]\d{4}\b", text(ROOT / "docs/errors.md")))),
        "conditions": conditions(ROOT / "docs/check.md"),
        "roles": entry_points(),
        "role variables": {role: role_variables(role) for role in reference.roles()},
        "modules": plugins("modules"),
        "filters": plugins("filter"),
        "callbacks": plugins("callback"),
        "names": names(),
    }


def lab_commands() -> dict[str, list[str]]:
    """Return the commands of `python -m lab`, each with the options and choices of its usage line."""
    usage = subprocess.run([sys.executable, "-c", _LAB_USAGE], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True)
    return {name: words for name, *words in (re.findall(r"[a-z0-9.-]+", line) for line in usage.stdout.splitlines())}


def variables() -> dict[str, str]:
    """Return the kind of each public variable that the page has. Overrides are in no table and all bool."""
    names = re.findall(r"^\| `(kube_\w+)` \|", text(ROOT / "docs/variables.md"), re.MULTILINE)
    table = ROOT / "plugins/plugin_utils/_inventory/variables.py"
    kinds = dict(re.findall(r'Variable\(\s*"(kube_\w+)",\s*"(\w+)"', text(table)))
    return {name: kinds.get(name, "bool") for name in names if name in kinds or name.startswith("kube_allow_")}


def conditions(page: Path) -> list[str]:
    """Return the condition names of check.yml."""
    return sorted(re.findall(r"^\| `([A-Z]\w+)` \|", text(page), re.MULTILINE))


def text(path: Path) -> str:
    """Return a file's content."""
    return path.read_text(encoding="utf-8")


def tags(playbook: Path) -> list[str]:
    """Return the tags that choose a part of a playbook."""
    return sorted({tag for play in yaml.safe_load(text(playbook)) for tag in play.get("tags", ())})


def entry_points() -> dict[str, dict[str, dict[str, str]]]:
    """Return the public entry points by role, each with its options."""
    found = {role: reference.public_entry_points(role) for role in reference.roles()}
    return {role: {name: options(one) for name, one in points.items()} for role, points in found.items() if points}


def role_variables(role: str) -> dict[str, str]:
    """Return the variables of a role. An inventory can set them even if the role is internal."""
    return {name: kind for point in reference.specification(role).values() for name, kind in options(point).items()}


def options(documentation: dict[str, Any]) -> dict[str, str]:
    """Return the type and the choices of each option, and whether it is required."""
    return {
        name: " ".join(
            map(str, [one.get("type", "str"), *(["required"] if one.get("required") else []), *one.get("choices", ())])
        )
        for name, one in (documentation.get("options") or {}).items()
    }


def plugins(directory: str) -> dict[str, dict[str, Any]]:
    """Return the public plugins, each with its options and return values."""
    found = plugin_docs.public(directory)
    return {name: {"options": options(one.doc), "returns": sorted(one.returns)} for name, one in found.items()}


def names() -> dict[str, list[str]]:
    """Return the names of all roles, modules and filters. Internal ones keep their names too."""
    found = {kind: sorted(path.stem for path in ROOT.glob(f"plugins/{kind}/*.py")) for kind in ("modules", "filter")}
    return {"roles": reference.roles(), **found}


def main() -> None:
    """Print the interface of the working tree."""
    print("# yamllint disable-file")
    print("# What users are promised; written by tests/unit/project/interface.py.\n---")
    print(yaml.safe_dump(read(), width=118, default_flow_style=None, sort_keys=False), end="")


if __name__ == "__main__":
    main()
