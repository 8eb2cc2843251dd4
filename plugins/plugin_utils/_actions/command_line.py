# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks --tags, --skip-tags and --start-at-task while the playbook is parsed, because they can skip any task."""

import contextlib
import subprocess
import sys
from pathlib import Path

from ansible import constants, context
from ansible.parsing.dataloader import DataLoader
from ansible.utils.display import Display

from ...module_utils._api.collection_version import CURRENT
from ...module_utils._core.errors import QuorumError
from .._checks import options
from .._output.layout import Layout
from .._sources.ansible_types import TaskVars
from .run_record import PLAYBOOKS

_COLLECTION = "quorum.kubernetes."
_DRY_OPTIONS = ("syntax", "listhosts", "listtasks", "listtags")


def own_playbook(loader: DataLoader) -> str:
    """The name of the collection's playbook that runs. It is "" if there are other plays too, or nothing is run."""
    given = context.CLIARGS
    if len(given.get("args") or ()) != 1 or any(given.get(name) for name in _DRY_OPTIONS):
        return ""
    return _own_name(given["args"][0]) or _own_name(_only_import(given["args"][0], loader))


def require_supported(loader: DataLoader) -> None:
    """Exit with one message. If the run has other plays too, the options may be meant for those."""
    given, name = context.CLIARGS, own_playbook(loader)
    try:
        if name:
            options.check_selection(name, given["tags"], given["skip_tags"], given["start_at_task"])
    except QuorumError as error:
        Display().display(Layout.of_terminal(name, given).format(str(error)), color=constants.COLOR_ERROR, stderr=True)
        sys.exit(2)


def describe(loader: DataLoader, task_vars: TaskVars) -> dict[str, str]:
    """This run, for the history. Other extra variables are left out, because they may be secrets."""
    given, name = context.CLIARGS, own_playbook(loader)
    words = [f"{name}.yml"] if name else [Path(one).name for one in given.get("args") or ()]
    if tags := sorted(set(given.get("tags") or ()) - {"all"}):
        words += ["--tags", ",".join(tags)]
    narrowing = [f"--limit {given['subset']}"] if given.get("subset") else []
    if namespaces := task_vars.get("kube_restore_namespaces"):
        narrowing.append(f"-e kube_restore_namespaces={namespaces}")
    commit = ""
    if directory := task_vars.get("inventory_dir"):
        with contextlib.suppress(OSError, subprocess.SubprocessError):
            argv = ["git", "-C", str(directory), "describe", "--always", "--dirty", "--exclude=*"]
            commit = subprocess.run(argv, capture_output=True, text=True, timeout=10, check=True).stdout.strip()
    return {
        "playbook": " ".join(words),
        "options": " ".join(narrowing)[:200],
        "collection": str(CURRENT),
        "commit": commit,
    }


def _own_name(playbook: str) -> str:
    """The name of one of the collection's playbooks, "" for any other."""
    if playbook.startswith(_COLLECTION):
        return playbook.removeprefix(_COLLECTION).removesuffix(".yml")
    path = Path(playbook).resolve()
    return path.stem if path.parent == PLAYBOOKS else ""


def _only_import(playbook: str, loader: DataLoader) -> str:
    """What a playbook imports if it does nothing else and adds no tags, as in AWX. Otherwise ""."""
    path = Path(playbook).absolute()
    plays = loader.load_from_file(str(path), cache="none") if path.is_file() else None
    if not (isinstance(plays, list) and len(plays) == 1 and isinstance(plays[0], dict)) or "tags" in plays[0]:
        return ""
    return next((str(value) for key, value in plays[0].items() if key.endswith("import_playbook")), "")
