"""The project's own files, as the structure tests see them."""

from __future__ import annotations

import re
import subprocess
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from tools.collection_link import ROOT

DECISIONS = ROOT / "roles" / "decisions"  # the defaults that all other roles share
ROLES = sorted(path.parent for path in ROOT.glob("roles/*/defaults") if path.parent != DECISIONS)
PLAYBOOKS = sorted(ROOT.glob("playbooks/*.yml"))
STEPS = sorted(ROOT.glob("playbooks/steps/*.yml"))
IMPORT = "ansible.builtin.import_playbook"


@cache
def files() -> tuple[Path, ...]:
    """Return every file that belongs to the project: in git, or new and not ignored."""
    argv = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"]
    names = subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, check=True).stdout.split("\0")
    return tuple(path for name in names if name and (path := ROOT / name).is_file())


@cache
def texts(*suffixes: str) -> list[tuple[str, str]]:
    """Return the name and content of the project's text files with one of these endings, or of all."""
    found = []
    for path in files():
        if suffixes and path.suffix not in suffixes:
            continue
        content = path.read_bytes()
        if b"\0" not in content:
            found.append((str(path.relative_to(ROOT)), content.decode("utf-8")))
    return found


def load(path: Path) -> Any:
    """Return a YAML file's content."""
    return yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader)


def plays(playbook: Path) -> list[dict[str, Any]]:
    """Return the plays of a playbook, those of the playbooks that it imports too."""
    found: list[dict[str, Any]] = []
    for play in load(playbook):
        imported = play.get(IMPORT)
        imported = imported and re.sub(r"{{ '(\w+)' if .* }}", r"\1", imported)  # the first choice includes the other
        found += plays(playbook.parent / imported) if imported else [play]
    return found


def has_single_hosts(play: dict[str, Any]) -> bool:
    """Whether a play runs on one host, or on one host at a time."""
    if "ansible_limit" in play["hosts"]:  # the validation selects one host only without --limit
        return False
    one_host = r"^quorum_(first|init|delegating|etcd_first|change_stored|backup|backup_member)$|\[(0|:1)\]"
    return play["serial"] == 1 if "serial" in play else bool(re.search(one_host, play["hosts"]))


def tasks_in(content: Any) -> list[dict[str, Any]]:
    """Return every task of a task file or playbook, those in blocks too."""
    found: list[dict[str, Any]] = []
    for item in content or ():
        nested = [
            item.get(key) for key in ("tasks", "pre_tasks", "post_tasks", "handlers", "block", "rescue", "always")
        ]
        if "hosts" not in item:
            found.append(item)
        for inner in nested:
            found += tasks_in(inner)
    return found
