# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Loads the add-on definitions of the addons role, one file per add-on."""

from functools import cache
from pathlib import Path

import yaml

DIRECTORY = Path(__file__).resolve().parents[3] / "roles" / "addons" / "vars" / "known"


@cache
def known() -> dict[str, dict[str, object]]:
    """The definition of each add-on by name. Templates are not rendered, because no check needs them."""
    files = {path.stem: yaml.safe_load(path.read_text(encoding="utf-8")) for path in sorted(DIRECTORY.glob("*.yml"))}
    return {name: content[variable(name)] for name, content in files.items()}


def variable(name: str) -> str:
    """The name of the variable that holds an add-on's definition."""
    return f"__addons_{name.replace('-', '_')}"
