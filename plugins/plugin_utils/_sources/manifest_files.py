# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads and validates the files of kube_manifests. Messages never quote a file, because it may contain Secrets."""

import os
from pathlib import Path

import yaml
from ansible.parsing.dataloader import DataLoader

from .._checks.common import nested
from .._inventory import reading
from .._inventory.model import Inventory, RawInventory, Source
from .._plan import bootstrap, manifest_documents
from . import file_sources, lookalikes
from .limits import MAX_FILE_BYTES


def read(raw: RawInventory, loader: DataLoader) -> dict[str, Source]:
    """The files of kube_manifests, and those of kube_network_manifests, which are not validated here."""

    def paths(name: str) -> set[str]:
        return {path for values in raw.values.values() for path in reading.strings(values, name)}

    sources = {path: file_sources.read_file(path, loader, MAX_FILE_BYTES) for path in paths("kube_network_manifests")}
    return sources | {path: _validated(path, loader) for path in paths("kube_manifests")}


def _validated(path: str, loader: DataLoader) -> Source:
    source = file_sources.read_file(path, loader, MAX_FILE_BYTES)
    if source.problem and ("*" in path or os.path.isdir(path)):
        return Source(problem="is a directory or a pattern; query('fileglob', PATTERN) | sort lists its files")
    return Source(source.text, source.problem or problem(source.text))


def problem(text: str) -> str:
    """Why the text is not a manifest, "" if it is one."""
    try:
        documents = [one for one in manifest_documents.parse(text) if one]
    except yaml.YAMLError as error:
        if cause := lookalikes.cause_of_syntax_error(text):
            return f"is not valid YAML: line {cause.line} {cause.problem}"
        mark = getattr(error, "problem_mark", None)
        hint = " (templates are not rendered)" if "{{" in text or "{%" in text else ""
        return "is not valid YAML" + (f" in line {mark.line + 1}" if mark else "") + hint
    for number, document in enumerate(documents, 1):
        fields = document if isinstance(document, dict) else {}
        if str(fields.get("apiVersion")).startswith("kustomize.config.k8s.io/"):
            return "is a kustomization, which kubectl kustomize has to render first"
        is_list = str(fields.get("kind")).endswith("List") and "items" in fields
        items = (fields["items"] or []) if is_list else None
        for item in items if isinstance(items, list) else [fields]:
            for field in ("apiVersion", "kind", "metadata.name"):
                if not nested(item, *field.split(".")):
                    return f"has no {field} in document {number}"
    return "" if documents else "contains no objects"


def contents(inventory: Inventory) -> list[str]:
    """The contents of kube_manifests and kube_network_manifests. Inventory validation reports a missing file."""
    texts = bootstrap.manifest_texts(inventory)
    if inventory.text("kube_network_plugin") != "manifests":
        return texts
    for path in inventory.strings("kube_network_manifests"):
        # A source is decrypted, but is empty for a file above MAX_FILE_BYTES.
        texts.append(inventory.sources.get(path, Source()).text or Path(path).read_text(encoding="utf-8"))
    return texts
