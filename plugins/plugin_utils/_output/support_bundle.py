# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The archive for a bug report: its path, each host's share of its size, and its redacted content.

Logs are passed from check_info to check_report in private temporary files. As registered results, they would be
printed with -v, and would all stay in memory.
"""

import io
import json
import os
import platform
import re
import tarfile
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

import yaml
from ansible import constants, release

from ...module_utils._core.errors import QuorumError
from ...module_utils._core.module import Json
from ...module_utils._facts import support
from ...module_utils._host import files, log_redaction
from .._inventory.variables import GROUPS
from .._sources.ansible_types import TaskVars

TOTAL_BYTES = 32 << 20
"""The limit for the uncompressed items of all hosts."""
ROOT = "support-bundle"

_SERVER_WEIGHT = 50  # the share of a control plane, etcd host or load balancer, relative to that of a worker
_ITEM_NAME = re.compile(r"(\w+/)?\w[\w.-]*")
_CONTROL_CHARACTERS = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")
# Messages quote log lines with an ellipsis in place of a part. What remains of a secret is not recognizable.
_SHORTENED = re.compile(r"(?<!\S)\S*….*")
_COLLECTION = Path(__file__).resolve().parents[3]


def check_path(path: str) -> None:
    """Raise QuorumError if the bundle cannot be written, or if it would replace anything but an earlier bundle."""
    try:
        if path.endswith("/") or os.path.isdir(path):
            raise _unusable(path, "it is a directory")
        with suppress(FileNotFoundError):
            if (os.path.getsize(path) or not os.path.isfile(path)) and not _is_bundle(path):
                raise _unusable(path, "it exists and is not a support bundle")
        tempfile.TemporaryFile(dir=os.path.dirname(os.path.realpath(path))).close()
    except OSError as error:
        raise _unusable(path, error.strerror) from error


def _is_bundle(path: str) -> bool:
    if os.path.isfile(path):  # opening a pipe would block
        with suppress(tarfile.TarError, EOFError), tarfile.open(path) as archive:
            first = archive.next()
            return first is not None and first.name.startswith(f"{ROOT}/")
    return False


def _unusable(path: str, reason: str | None) -> QuorumError:
    fix = "set kube_support_bundle to a new file in a writable directory"
    return QuorumError("E2701", f"the support bundle cannot be written to {path}: {reason}", fix)


def shares(task_vars: TaskVars) -> dict[str, int]:
    """The bytes that each host of the play may contribute."""
    servers = {host for group in GROUPS if group != "kube_node" for host in task_vars["groups"].get(group, ())}
    weights = {host: _SERVER_WEIGHT if host in servers else 1 for host in task_vars["ansible_play_hosts_all"]}
    result, room, remaining = {}, TOTAL_BYTES, sum(weights.values())
    for host in sorted(weights, key=weights.__getitem__, reverse=True):  # workers get what servers cannot use
        result[host] = min(support.HOST_BYTES, room * weights[host] // remaining)
        room, remaining = room - result[host], remaining - weights[host]
    return result


def spool(result: Json) -> str:
    """Store a host's items or error in the directory that Ansible removes at the end of the run. Return the file."""
    items = result["files"] if "files" in result else {"error.txt": _SHORTENED.sub("…", result["silent"]) + "\n"}
    descriptor, path = tempfile.mkstemp(dir=str(constants.DEFAULT_LOCAL_TMP))
    with os.fdopen(descriptor, "w", encoding="utf-8") as stream:
        json.dump(items, stream)
    return path


def write(path: str, report: object, hosts: Mapping[str, tuple[str, int]], secrets: Iterable[str]) -> None:
    """Write the archive atomically, with mode 0600. `hosts` has each host's spooled file and its share."""
    check_path(path)
    redactor = log_redaction.Redactor(secrets)

    def redact(text: str) -> str:
        return _CONTROL_CHARACTERS.sub(" ", redactor.hide_all(text))

    content = io.BytesIO()
    try:
        with tarfile.open(fileobj=content, mode="w:gz", compresslevel=6) as archive:
            for name, text in _members(report, hosts, redact):
                member, data = tarfile.TarInfo(f"{ROOT}/{name}"), text.encode()
                member.size, member.mode, member.mtime = len(data), 0o600, int(time.time())
                archive.addfile(member, io.BytesIO(data))
        files.replace(os.path.realpath(path), content.getvalue(), lambda new: os.chmod(new, 0o600))
    except OSError as error:
        raise _unusable(path, error.strerror) from error


def _members(
    report: object, hosts: Mapping[str, tuple[str, int]], redact: Callable[[str], str]
) -> Iterator[tuple[str, str]]:
    yield "report.json", json.dumps(_redacted(report, redact), indent=2) + "\n"
    yield "controller.txt", _controller_versions()
    for host, (spooled, share) in hosts.items():
        items = json.loads(Path(spooled).read_text(encoding="utf-8"))
        # A host is not trusted with file names or sizes.
        texts = {name: redact(text) for name, text in items.items() if _ITEM_NAME.fullmatch(name)}
        for name, text in sorted(support.fit(texts, share).items()):
            yield f"hosts/{quote(host, safe='')}/{name}", text


def _redacted(value: object, redact: Callable[[str], str]) -> object:
    if isinstance(value, Mapping):
        return {key: _redacted(item, redact) for key, item in value.items()}
    if isinstance(value, list):
        return [_redacted(item, redact) for item in value]
    return redact(_SHORTENED.sub("…", value)) if isinstance(value, str) else value


def _controller_versions() -> str:
    manifest = _COLLECTION / "MANIFEST.json"  # it replaces galaxy.yml in an installed collection
    metadata = yaml.safe_load((manifest if manifest.exists() else _COLLECTION / "galaxy.yml").read_bytes())
    return (
        f"quorum.kubernetes {metadata.get('collection_info', metadata)['version']}\n"
        f"ansible-core {release.__version__}\npython {platform.python_version()}\n{platform.platform()}\n"
    )
