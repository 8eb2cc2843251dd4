# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Queries registries for image digests, following the OCI distribution specification."""

import http.client
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor

from ...module_utils._core import log_lines
from ...module_utils._runtime import registry_client
from ...module_utils._runtime.registry_access import Access, for_url

TIMEOUT = 5  # seconds
_THREADS = 16
_MEDIA_TYPES = (
    "application/vnd.oci.image.index.v1+json",
    "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.oci.image.manifest.v1+json",
    "application/vnd.docker.distribution.manifest.v2+json",
)


def digests(
    images: Iterable[Sequence[str]], private: Sequence[Access] = (), warn: Callable[[str], None] = lambda _line: None
) -> list[str]:
    """The digest of each image, given as its candidate manifest URLs; "" if none of them returns one.

    `warn` is called once for each `private` registry that rejects a request.
    """
    rejections: dict[str, str] = {}

    def digest(url: str) -> str:
        access = for_url(private, url)
        try:
            headers = registry_client.request("HEAD", url, access, {"Accept": ", ".join(_MEDIA_TYPES)}, TIMEOUT)
        except (OSError, ValueError, http.client.HTTPException) as error:
            if access and (reason := registry_client.rejection(error, access)):
                rejections[access.name] = reason
            return ""
        return headers.get("Docker-Content-Digest", "")

    with ThreadPoolExecutor(_THREADS) as pool:
        found = list(pool.map(lambda urls: next(filter(None, map(digest, urls)), ""), images))
    for name, reason in sorted(rejections.items()):
        warn(f"Cannot query the registry {name}: {log_lines.sanitized(reason)}. Check its entry in kube_registries.")
    return found
