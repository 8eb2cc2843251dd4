# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds orphans: entries of group_vars and host_vars that match no group or host of the inventory."""

import re
from collections.abc import Collection, Iterator
from functools import lru_cache
from pathlib import Path

import yaml

from .._inventory import other_tools
from .._inventory.model import Orphan
from .._inventory.variables import VARIABLES
from .ansible_types import TaskVars

_VARS_SUFFIXES = ("", ".yml", ".yaml", ".json")
_INVENTORY_SUFFIXES = (*_VARS_SUFFIXES, ".ini", ".toml")
_MAX_INVENTORY_BYTES = 1 << 20


def find(task_vars: TaskVars, groups: Collection[str], hosts: Collection[str]) -> tuple[Orphan, ...]:
    """The orphans that set a variable of this collection or of Ansible.

    Several clusters may share these directories, so a name that another inventory uses is not reported.
    """
    paths = [Path(source) for source in task_vars.get("ansible_inventory_sources") or () if "," not in source]
    sources = [source.absolute() for source in paths if source.exists()]
    source_directories = [source if source.is_dir() else source.parent for source in sources]
    orphans = []
    for directory in dict.fromkeys([*source_directories, Path(task_vars["playbook_dir"])]):
        for kind, inventory_names in (("group_vars", groups), ("host_vars", hosts)):
            for path in sorted(directory.joinpath(kind).glob("[!.]*")):
                owner = path.stem if path.suffix in _VARS_SUFFIXES and not path.is_dir() else path.name
                variables = () if owner in inventory_names else tuple(sorted(_relevant_variables(path)))
                is_shared = (
                    directory not in source_directories or path.resolve() != directory.resolve() / kind / path.name
                )
                if variables and not _is_used_elsewhere(owner, sources, is_shared):
                    orphans.append(Orphan(f"{kind}/{path.name}", owner, variables, is_shared))
    return tuple(orphans)


def _relevant_variables(path: Path) -> set[str]:
    files = [file for file in (path.rglob("[!.]*") if path.is_dir() else [path]) if file.suffix in _VARS_SUFFIXES]
    names = {name for file in files if file.is_file() for name in _variable_names(file)}
    return {name for name in names if name in VARIABLES or other_tools.is_relevant(name) or name.startswith("ansible_")}


def _variable_names(path: Path) -> Iterator[str]:
    """The variable names in a file. The values are not loaded, because they may be encrypted."""
    try:
        document = yaml.compose(path.read_text(encoding="utf-8"))
    except OSError, ValueError, yaml.YAMLError:
        return
    if isinstance(document, yaml.MappingNode):
        yield from (str(key.value) for key, _value in document.value)


def _is_used_elsewhere(owner: str, sources: Collection[Path], is_shared: bool) -> bool:
    """Whether an inventory in the same directory uses the name; for shared variables, also in a sibling directory."""
    candidates = {path for source in sources for path in source.parent.glob("[!.]*")}
    if is_shared:
        candidates |= {path for source in sources for path in source.parent.parent.glob(f"*/{source.name}")}
    pattern = re.compile(rf"(?<![\w.-]){re.escape(owner)}(?![\w-])")
    return any(
        pattern.search(_read_text(path))
        for path in sorted(candidates.difference(sources))
        if path.suffix in _INVENTORY_SUFFIXES and path.is_file() and path.stat().st_size < _MAX_INVENTORY_BYTES
    )


@lru_cache(maxsize=64)
def _read_text(path: Path) -> str:
    return path.read_text(encoding="utf-8", errors="replace")
