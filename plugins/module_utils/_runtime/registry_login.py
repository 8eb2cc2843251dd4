# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Verifies new settings of private registries before they are written to a host.

Health checks in a rollout pull only the pause image. A wrong password for any other registry would go unnoticed, reach
every node, and show up later as ImagePullBackOff.
"""

from __future__ import annotations

import http.client
import os
import urllib.error
from collections.abc import Mapping, Sequence
from http import HTTPStatus

from .._core import log_lines
from .._core.errors import QuorumError
from .._distro.package_manager import HEADER
from .._host import files
from .._host.proxy import environment
from . import registry_client
from .registry_access import Access

TIMEOUT = 5.0
"""Seconds for each request."""


def changing(registries: Sequence[Access], contents: Mapping[str, str]) -> list[Access]:
    """The registries whose files differ from `contents`, the desired text by path.

    Raises QuorumError if such a registry is configured manually.
    """
    found = []
    for access in registries:
        paths = [path for path in contents if os.path.basename(os.path.dirname(path)) == access.name]
        if any(files.read(path).content != contents[path] for path in paths):
            _refuse_manual_configuration(os.path.dirname(paths[0]))
            found.append(access)
    return found


def _refuse_manual_configuration(directory: str) -> None:
    root, name = os.path.split(directory)
    preferred = f"{root}/{name.replace(':', '_')}_"  # containerd looks for HOST_PORT_ before HOST:PORT
    current = files.read(f"{directory}/hosts.toml")
    is_manual = current.content and not current.content.startswith(HEADER)
    if is_manual or os.path.isdir(preferred):
        raise QuorumError(
            "E2426",
            f"{current.path if is_manual else preferred} was created manually and conflicts with kube_registries",
            "move its settings to kube_registries and kube_registry_mirrors, then delete that path from the host",
        )


def verify(registries: Sequence[Access], proxy: Mapping[str, str], strict: bool) -> list[str]:
    """Log in to each registry, and return warnings. With `strict`, a rejection raises QuorumError instead."""
    warnings = []
    for access in registries:
        os.environ.update(environment(proxy, [access.url]))
        try:
            registry_client.request("GET", f"{access.url}/v2/", access, {}, TIMEOUT)
        except (OSError, ValueError, http.client.HTTPException) as error:
            reason = log_lines.sanitized(registry_client.rejection(error, access))
            problem = f"cannot log in to the registry {access.name}: {reason}"
            # containerd would send the password to the token service in plain text.
            if reason and isinstance(error, registry_client.TokenServiceError):
                raise QuorumError("E2427", problem, "configure the registry with an https token service") from error
            failure = QuorumError("E2425", problem, "correct its entry in kube_registries, then run again")
            if reason and strict:
                raise failure from error
            if reason:
                warnings.append(str(failure))
            elif not _needs_pull_secret(error):
                warnings.append(f"The login to {access.name} was not verified: {log_lines.sanitized(str(error))}")
    return warnings


def _needs_pull_secret(error: Exception) -> bool:
    """Whether TLS succeeded but the registry requires credentials, which pods can supply with imagePullSecrets."""
    return isinstance(error, urllib.error.HTTPError) and error.code == HTTPStatus.UNAUTHORIZED
