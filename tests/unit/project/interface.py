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

from tools.collection_link import ROOT

_LAB_USAGE = """
from lab.cli import parser
(commands,) = parser()._subparsers._group_actions
for name, command in commands.choices.items():
    print(name, *command.format_usage().partition("[-h]")[2].split())
"""


def read(root: Path) -> dict[str, Any]:
    """Return what users of that tree may rely on, by kind and name."""
    return {
        "make": sorted(re.findall(r"^([a-z][a-z-]*):.*## ", text(root / "Makefile"), re.MULTILINE)),
        "make test-molecule-": sorted(path.parent.name for path in root.glob("molecule/*/molecule.yml")),
        "lab": lab_commands(root),
        "playbooks": {path.name: tags(path) for path in sorted(root.glob("playbooks/*.yml"))},
        "variables": variables(root),
        "codes": sorted(set(re.findall(r"\b[EW]\d{4}\b", text(root / "docs/errors.md")))),
        "conditions": conditions(root / "docs/check.md"),
        "roles": {path.parts[-3]: role(path) for path in sorted(root.glob("roles/*/meta/argument_specs.yml"))},
        "modules": {path.stem: plugin(path) for path in sorted(root.glob("plugins/modules/*.py"))},
        "filters": {path.stem: plugin(path) for path in sorted(root.glob("plugins/filter/*.py"))},
        "callbacks": {path.stem: plugin(path) for path in sorted(root.glob("plugins/callback/*.py"))},
    }


def lab_commands(root: Path) -> dict[str, list[str]]:
    """Return the commands of `python -m lab`, each with the options and choices of its usage line."""
    usage = subprocess.run([sys.executable, "-c", _LAB_USAGE], cwd=root, check=True, stdout=subprocess.PIPE, text=True)
    return {name: words for name, *words in (re.findall(r"[a-z0-9.-]+", line) for line in usage.stdout.splitlines())}


def variables(root: Path) -> dict[str, str]:
    """Return the kind of each public variable that the page has. Overrides are in no table and all bool."""
    names = re.findall(r"^\| `(kube_\w+)` \|", text(root / "docs/variables.md"), re.MULTILINE)
    table = root / "plugins/plugin_utils/_inventory/variables.py"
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


def role(specs: Path) -> dict[str, dict[str, str]]:
    """Return the entry points of a role, each with its options."""
    found = yaml.safe_load(text(specs))["argument_specs"]
    return {name: options(entry) for name, entry in found.items()}


def options(documentation: dict[str, Any]) -> dict[str, str]:
    """Return the type and the choices of each option, and whether it is required."""
    return {
        name: " ".join(
            map(str, [one.get("type", "str"), *(["required"] if one.get("required") else []), *one.get("choices", ())])
        )
        for name, one in (documentation.get("options") or {}).items()
    }


def plugin(path: Path) -> dict[str, Any]:
    """Return the options and the return values of a plugin, those of its fragments too."""
    documents = docs_of(path)
    found = documents.get("DOCUMENTATION", {})
    own = options(found)
    for name in found.get("extends_documentation_fragment", ()):
        if name.startswith("quorum."):
            _, _, fragment, *part = name.split(".")
            shared = docs_of(path.parents[1] / "doc_fragments" / f"{fragment}.py")
            own |= options(shared[part[0].upper() if part else "DOCUMENTATION"])
    return {"options": own, "returns": sorted(documents.get("RETURN") or {})}


def docs_of(path: Path) -> dict[str, Any]:
    """Return the YAML that a plugin or a fragment keeps in strings, by their names."""
    found = re.findall(r'^ *([A-Z_]+) = r?"""\n(.*?)"""', text(path), re.MULTILINE | re.DOTALL)
    kinds = {name for name, _value in found} if path.parent.name == "doc_fragments" else {"DOCUMENTATION", "RETURN"}
    return {name: yaml.safe_load(value) for name, value in found if name in kinds}


def main() -> None:
    """Print the interface of the working tree."""
    print("# yamllint disable-file")
    print("# What users are promised; written by tests/unit/project/interface.py.\n---")
    print(yaml.safe_dump(read(ROOT), width=118, default_flow_style=None, sort_keys=False), end="")


if __name__ == "__main__":
    main()
