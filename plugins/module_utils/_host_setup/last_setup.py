# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lets cluster.yml skip host_setup on a host that has nothing to do.

host_setup stores its options on the host. The next fact gathering compares the host with them, and reports their
fingerprint if nothing differs. The controller skips the call if its own options have the same fingerprint. The stored
options are never applied, so a missing or outdated file only costs that call.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import stat

from .._core import paths
from .._core.disk import Disk
from .._core.module import Json
from .._host import files

#: The other options matter only once something differs, or are checked by `serialize` and `covers`.
_DESIRED_STATE = ("packages", "configurations", "backend")


def serialize(params: Json) -> str:
    """The desired state as JSON. It is "" if it may contain a secret, which could be guessed from the fingerprint."""
    if params.get("registries") or params.get("hidden") or any((params.get("proxy") or {}).values()):
        return ""
    try:
        text = json.dumps({name: params[name] for name in _DESIRED_STATE}, sort_keys=True)
        desired = [file for step in params["configurations"] for file in step.get("files", ())]
        is_public = all(map(_is_public, desired)) and files.redact(text) == text
        return text if is_public and not params["packages"].get("fetch") else ""  # check mode ignores `fetch`
    except (AttributeError, KeyError, TypeError, ValueError):  # an encrypted value, or one that the module converts
        return ""


def _is_public(file: Json) -> bool:
    content = file["content"] or ""
    return bool(int(file.get("mode", "0644"), 8) & stat.S_IROTH) and files.redact(content) == content


def fingerprint(text: str) -> str:
    return f"sha256:{hashlib.sha256(text.encode()).hexdigest()}"  # bare digits look like a certificate key in a log


def save(disk: Disk, params: Json) -> None:
    with contextlib.suppress(OSError):
        if not (text := serialize(params)):
            disk.remove(paths.LAST_SETUP)
        elif text != disk.read(paths.LAST_SETUP):
            os.makedirs(os.path.dirname(disk.path(paths.LAST_SETUP)), mode=0o700, exist_ok=True)
            files.replace(disk.path(paths.LAST_SETUP), text.encode(), lambda new: os.chmod(new, 0o600))


def covers(reported: str, params: Json) -> bool:
    """Whether host_setup has nothing to do on the host that has reported this fingerprint."""
    only_compares = params.get("rollout", {}).get("step") == "stage" and not params.get("images", {}).get("images")
    return only_compares and bool(text := serialize(params)) and fingerprint(text) == reported
