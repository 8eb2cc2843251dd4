# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Registry passwords in the format of Docker's config.json, for a runtime that gets them from its clients."""

from __future__ import annotations

import base64
import json
from collections.abc import Sequence

from .._core.disk import Disk
from .._host.runtime import Runtime
from .images import parse_reference
from .registry_access import Access

FIRST_LINE = '{"comment": "Ansible managed (quorum.kubernetes)",'


def text(registries: Sequence[Access]) -> str:
    """The file's content, or "" if no registry has a password."""
    auths = {access.name: {"auth": access.auth} for access in registries if access.auth}
    return f'{FIRST_LINE}\n"auths": {json.dumps(auths, indent=2)}}}\n' if auths else ""


def environment(disk: Disk, runtime: Runtime, image: str) -> dict[str, str]:
    """The environment with which crictl pulls this image. Unlike the kubelet, it does not read the file."""
    try:
        auths = json.loads(disk.read(runtime.credentials))["auths"] if runtime.credentials else {}
        return {"CRICTL_CREDS": base64.b64decode(auths[parse_reference(image).registry]["auth"]).decode()}
    except (ValueError, KeyError, TypeError):
        return {}
