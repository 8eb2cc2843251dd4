# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the `src` files of kube_control_plane_files on the controller. They may be encrypted with ansible-vault."""

import os
from collections.abc import Iterable, Mapping

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader

from ...module_utils._kubeadm.control_plane_files import MAX_BYTES
from .._inventory.model import Source
from .._inventory.values import TOO_DEEP
from . import limits


def read(values: Iterable[object], loader: DataLoader) -> dict[str, Source]:
    """Read every `src` file, keyed by path. Malformed entries are skipped, because a preflight check reports them."""
    entries = (entry for value in values if isinstance(value, list) for entry in value)
    sources = {str(entry["src"]) for entry in entries if isinstance(entry, Mapping) and "src" in entry}
    return {path: read_file(path, loader) for path in sources}


def read_file(path: str, loader: DataLoader, max_bytes: int = MAX_BYTES) -> Source:
    if not (os.path.isabs(path) and os.path.isfile(path)):
        return Source(problem="is not the absolute path of a file on the controller")
    if os.path.getsize(path) > max_bytes:
        return Source(problem=f"is larger than {max_bytes >> 20} MiB")
    try:
        text = loader.get_text_file_contents(path).encode().decode()
    except UnicodeError:
        return Source(problem="is not UTF-8 text")
    except AnsibleError as error:
        return Source(problem=f"cannot be read: {error}")
    return Source(problem=limit) if (limit := limits.of_yaml(text)) else Source(text)


def exceeded_limit(path: str, loader: DataLoader) -> str:
    """The limit that a YAML file exceeds, or "". Other problems are left to its parser."""
    problem = read_file(os.path.abspath(path), loader, limits.MAX_FILE_BYTES).problem
    return problem if problem.startswith((limits.FILE_TOO_LARGE, TOO_DEEP)) else ""
