# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reports Ansible's error for a file that it cannot parse. Values are removed because they may be secrets."""

import re
from collections.abc import Iterable

import yaml
from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.plugins.loader import inventory_loader

from .._inventory.model import SkippedSource

_QUOTED_INPUT = re.compile(r",? (and )?got:.*|(?<=host definition) '.*'")
_QUOTED_YAML = re.compile(r""" ['"]\S*\w.*""")  # a tag or alias may be an unquoted password


def parse_error(parser: str, path: str, loader: DataLoader, groups: Iterable[str]) -> SkippedSource | None:
    """Run an inventory plugin on a file that Ansible rejected. None if the plugin accepts it."""
    # Parse with the groups of all files, then without. The second pass fails if the file uses a group of a later file.
    for known_groups in (groups, ()):
        inventory = InventoryData()
        for group in known_groups:
            inventory.add_group(group)
        plugin = inventory_loader.get(parser)
        lines = _record_failing_line(plugin) if parser == "ini" else []
        try:
            plugin.parse(inventory, loader, path)
        except Exception as error:  # inventory plugins may raise anything
            return describe(path, error, *lines)
    return None


def describe(path: str, error: Exception, line: int = 0) -> SkippedSource:
    """The root cause of a parser's exception, with its line if that is known."""
    cause: BaseException = error
    while cause.__cause__:
        cause = cause.__cause__
    if isinstance(cause, UnicodeError):
        return SkippedSource(path, 0, "is not encoded in UTF-8", "save it as UTF-8")
    if isinstance(cause, yaml.MarkedYAMLError) and cause.problem_mark:
        reason = " ".join(filter(None, (cause.context, cause.problem))) if cause is error else str(error)
        reason = _QUOTED_YAML.sub("", reason.removeprefix("YAML parsing failed: ")).rstrip(".")
        fix = "check this line and the one above for wrong indentation, missing quotes and invisible characters"
        return SkippedSource(path, cause.problem_mark.line + 1, f"cannot be parsed: {reason}", fix)
    reason = _QUOTED_INPUT.sub("", " ".join(str(cause).split())).rstrip(".")
    return SkippedSource(path, line, f"cannot be parsed: {reason}", f"correct {'this line' if line else 'the file'}")


def _record_failing_line(plugin: BaseInventoryPlugin) -> list[int]:
    """A list that receives the line at which the INI plugin fails. The plugin's error does not include it."""
    lines: list[int] = []
    parse = plugin._parse

    def parse_and_record(*arguments: object) -> None:
        try:
            parse(*arguments)
        except Exception:
            lines.append(plugin._origin.line_num or 0)
            raise

    vars(plugin)["_parse"] = parse_and_record
    return lines
