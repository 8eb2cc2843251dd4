# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks --tags, --skip-tags and --start-at-task while the playbook is parsed, because they can skip any task."""

from __future__ import annotations

import sys
from pathlib import Path

from ansible import constants, context
from ansible.utils.display import Display

from ...module_utils._core.errors import QuorumError
from .._checks import options
from .run_record import PLAYBOOKS

_COLLECTION = "quorum.kubernetes."
_DRY_OPTIONS = ("syntax", "listhosts", "listtasks", "listtags")


def require_supported() -> None:
    """Exit with one line. With a playbook of the user's, the options may be meant for its own tasks."""
    given = context.CLIARGS
    names = [_own_name(playbook) for playbook in given.get("args") or ()]
    if not all(names) or any(given.get(name) for name in _DRY_OPTIONS):
        return
    try:
        for name in names:
            options.check_selection(name, given["tags"], given["skip_tags"], given["start_at_task"])
    except QuorumError as error:
        Display().display(str(error), color=constants.COLOR_ERROR, stderr=True)
        sys.exit(2)


def _own_name(playbook: str) -> str:
    """The name of one of the collection's playbooks, "" for any other."""
    if playbook.startswith(_COLLECTION):
        return playbook.removeprefix(_COLLECTION).removesuffix(".yml")
    path = Path(playbook).resolve()
    return path.stem if path.parent == PLAYBOOKS else ""
