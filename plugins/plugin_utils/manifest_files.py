# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads and validates the files of kube_manifests. Messages never quote a file, because it may contain Secrets."""

from __future__ import annotations

import yaml
from ansible.parsing.dataloader import DataLoader

from ..module_utils.checks.common import nested
from ..module_utils.inventory import reading
from ..module_utils.inventory.model import RawInventory, Source
from . import file_sources

MAX_BYTES = 32 << 20
# The base loader reads every scalar as a string. The safe loader rejects a plain `=`, which occurs in CRDs.
_LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)


def read(raw: RawInventory, loader: DataLoader) -> dict[str, Source]:
    paths = {path for values in raw.values.values() for path in reading.strings(values, "kube_manifests")}
    sources = {path: file_sources.read_file(path, loader, MAX_BYTES) for path in paths}
    return {path: Source(one.text, one.problem or problem(one.text)) for path, one in sources.items()}


def problem(text: str) -> str:
    """Why the text is not a manifest, "" if it is one."""
    try:
        documents = [one for one in yaml.load_all(text, _LOADER) if one and one != "null"]
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        return "is not valid YAML" + (f" in line {mark.line + 1}" if mark else "")
    for number, document in enumerate(documents, 1):
        items = nested(document, "items") if str(nested(document, "kind")).endswith("List") else None
        for item in items if isinstance(items, list) else [document]:
            for field in ("apiVersion", "kind", "metadata.name"):
                if not nested(item, *field.split(".")):
                    return f"has no {field} in document {number}"
    return "" if documents else "contains no objects"
