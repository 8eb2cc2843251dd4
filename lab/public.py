# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The public repositories, which are the collection's defaults: whether nodes reach them, and what that requires."""

import contextlib
import time
from ipaddress import IPv4Network

from lab.isolation import Destination
from lab.podman import try_podman
from lab.sources import Release

# isort: split
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import openpgp, signing_keys

#: The choices of `--source`. With `bundle`, only the controller reaches the mirror.
MIRROR, PUBLIC, AUTO, BUNDLE = SOURCES = ("mirror", "public", "auto", "bundle")
#: The repositories redirect to CDNs with unpredictable addresses. Pods, Services and other clusters are in 10.0.0.0/8.
DESTINATIONS = tuple(
    Destination(str(network), "tcp", 443)
    for network in IPv4Network("0.0.0.0/0").address_exclude(IPv4Network("10.0.0.0/8"))
)
# podman passes this machine's proxy variables to curl, but containerd would not have them.
_CURL = ("curl", "--silent", "--show-error", "--location", "--noproxy", "*", "--max-time", "5")


def probes(release: Release) -> dict[str, tuple[str, ...]]:
    """Return a URL of each repository, and the HTTP statuses that it may return. A registry may ask for a token."""
    return {
        f"https://pkgs.k8s.io/core:/stable:/v{release.minor}/deb/Release.key": ("200",),
        "https://download.docker.com/linux/debian/gpg": ("200",),
        "https://registry.k8s.io/v2/": ("200", "401"),
        "https://ghcr.io/v2/": ("200", "401"),
        "https://registry-1.docker.io/v2/": ("200", "401"),
    }


def unreachable(container: str, release: Release) -> str:
    """Return the first repository that a node cannot reach, with the reason; "" if it reaches all."""
    for url, expected in probes(release).items():
        result = try_podman("exec", container, *_CURL, "--output", "/dev/null", "--write-out", "%{http_code}", url)
        if result.returncode != 0 or result.stdout not in expected:
            reason = result.stderr.strip().partition("\n")[0] or f"HTTP status {result.stdout}"
            return f"{url} is unreachable ({reason})"
    return ""


def invalid_key(container: str, release: Release) -> str:
    """Return why apt could reject the Kubernetes repository; "" if the collection would find a key that is valid."""
    url = next(iter(probes(release)))
    for copy in (url, *signing_keys.fallback_urls(url)):
        text = try_podman("exec", container, *_CURL, copy).stdout
        with contextlib.suppress(QuorumError):  # not a key, such as the error page of an unreleased version
            if any(openpgp.expiry(key) > time.time() for key in openpgp.keys(openpgp.dearmor(text.encode())).values()):
                return ""
    return f"{url} has expired, or is not a key"
