# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""containerd's hosts.toml for registries that have mirrors (containerd, docs/hosts.md)."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from ..core.disk import Disk
from . import toml
from .apt import HEADER
from .runtime import CONTAINERD

_SANDBOX = re.compile(r"^\s*sandbox(?:_image)? = [\"']([^/\"']+)/", re.MULTILINE)
_MIRROR = re.compile(r"^\s*\[host\.[\"']https?://([^/\"']+)", re.MULTILINE)
_PROXY = re.compile(r"^https?_proxy=(?:https?://)?(?:\S*@)?([^/\s]+)", re.MULTILINE)
_HOST_NAME = re.compile(r"(?=.*[a-z])([a-z0-9.-]+)(:\d+)?")


def _mirror_settings(url: str) -> dict[str, object]:
    """A mirror's settings. override_path stops containerd from appending /v2 to a URL that has it, as with Harbor."""
    settings: dict[str, object] = {"capabilities": ["pull", "resolve"]}
    return {**settings, "override_path": True} if "/v2/" in url.rstrip("/") else settings


def hosts_files(mirrors: Mapping[str, Sequence[str]], directory: str) -> list[dict[str, str]]:
    """One file (`path`, `content`) for each registry. containerd tries the mirrors in this order, then the registry."""
    texts = {
        registry: toml.dump({"host": {url: _mirror_settings(url) for url in urls}})
        for registry, urls in mirrors.items()
    }
    return [{"path": f"{directory}/{name}/hosts.toml", "content": f"{HEADER}\n{text}"} for name, text in texts.items()]


def manifest_urls(mirrors: Mapping[str, Sequence[str]], registry: str, path: str, tag: str) -> list[str]:
    """The URLs from which containerd requests an image's manifest: the registry's mirrors, or else the registry."""
    urls = mirrors.get(registry) or mirrors.get("_default") or ()
    roots = [url.rstrip("/") if _mirror_settings(url).get("override_path") else f"{url.rstrip('/')}/v2" for url in urls]
    if roots:
        return [f"{root}/{path}/manifests/{tag}?ns={registry}" for root in roots]
    host = "registry-1.docker.io" if registry == "docker.io" else registry
    return [f"https://{host}/v2/{path}/manifests/{tag}"]


def pull_host(disk: Disk) -> str:
    """The host name that must resolve for image pulls: the mirror, the proxy or the registry. "" for an IP address."""
    registry = _SANDBOX.search(disk.read(CONTAINERD.config))
    name = registry[1] if registry else "registry.k8s.io"
    mirrors = [_MIRROR.search(disk.read(f"/etc/containerd/certs.d/{entry}/hosts.toml")) for entry in (name, "_default")]
    intermediary = next(filter(None, (*mirrors, _PROXY.search(disk.read("/etc/containerd/proxy.env")))), None)
    match = _HOST_NAME.fullmatch((intermediary[1] if intermediary else name).lower())
    return match[1] if match else ""
