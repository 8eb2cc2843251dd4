# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""containerd's hosts.toml for registries that have mirrors or credentials (containerd, docs/hosts.md)."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from .._core.disk import Disk
from .._distro.package_manager import HEADER
from .._host.runtime import CONTAINERD
from . import toml
from .registry_access import Access, for_url, registry_url

PRIVATE_HEADER = f"{HEADER} for a private registry"
"""The first line of files with credentials or certificates. A reset uses it to find them."""

_SANDBOX = re.compile(r"^\s*sandbox(?:_image)? = [\"']([^/\"']+)/", re.MULTILINE)
_MIRROR = re.compile(r"^\s*\[host\.[\"']https?://([^/\"']+)", re.MULTILINE)
_PROXY = re.compile(r"^https?_proxy=(?:https?://)?(?:\S*@)?([^/\s]+)", re.MULTILINE)
_HOST_NAME = re.compile(r"(?=.*[a-z])([a-z0-9.-]+)(:\d+)?")


def _mirror_settings(url: str) -> dict[str, object]:
    """A mirror's settings. override_path stops containerd from appending /v2 to a URL that has it, as with Harbor."""
    settings: dict[str, object] = {"capabilities": ["pull", "resolve"]}
    return {**settings, "override_path": True} if "/v2/" in url.rstrip("/") else settings


def hosts_files(
    mirrors: Mapping[str, Sequence[str]], directory: str, registries: Sequence[Access] = ()
) -> list[dict[str, str]]:
    """The files (`path`, `content`, and `mode` if private). containerd tries the mirrors in order, then the registry.

    Certificates come first, because containerd may read a hosts.toml as soon as it is written.
    """
    private = {access.name: access for access in registries}
    files = [
        _private_file(_pem_path(directory, access, key), pem)
        for access in registries
        for key, pem in _pems(access).items()
    ]
    for name in {**mirrors, **private}:
        # containerd ignores _default for a registry that has its own directory.
        urls = mirrors.get(name, mirrors.get("_default", ()))
        logins = {url: _access_settings(for_url(registries, url), directory) for url in urls}
        own = private.get(name)
        server = {"server": own.url, **_access_settings(own, directory)} if own else {}
        text = toml.dump({**server, "host": {url: {**_mirror_settings(url), **logins[url]} for url in urls}})
        path = f"{directory}/{name}/hosts.toml"
        is_private = own or any(logins.values())
        files.append(_private_file(path, text) if is_private else {"path": path, "content": f"{HEADER}\n{text}"})
    return files


def _private_file(path: str, text: str) -> dict[str, str]:
    return {"path": path, "content": f"{PRIVATE_HEADER}\n{text}", "mode": "0600"}


def _pems(access: Access) -> dict[str, str]:
    """PEM data by hosts.toml key. The client certificate and key share a file, so they are replaced together."""
    return {key: pem for key, pem in (("ca", access.ca), ("client", access.client)) if pem}


def _pem_path(directory: str, access: Access, key: str) -> str:
    return f"{directory}/{access.name}/quorum-{key}.pem"


def _access_settings(access: Access | None, directory: str) -> dict[str, object]:
    if access is None:
        return {}
    settings: dict[str, object] = {key: _pem_path(directory, access, key) for key in _pems(access)}
    return {**settings, "header": access.headers} if access.auth else settings


def manifest_urls(mirrors: Mapping[str, Sequence[str]], registry: str, path: str, tag: str) -> list[str]:
    """The URLs from which containerd requests an image's manifest: the registry's mirrors, or else the registry."""
    urls = mirrors.get(registry) or mirrors.get("_default") or ()
    roots = [url.rstrip("/") if _mirror_settings(url).get("override_path") else f"{url.rstrip('/')}/v2" for url in urls]
    if roots:
        return [f"{root}/{path}/manifests/{tag}?ns={registry}" for root in roots]
    return [f"{registry_url(registry)}/v2/{path}/manifests/{tag}"]


def pull_host(disk: Disk) -> str:
    """The host name that must resolve for image pulls: the mirror, the proxy or the registry. "" for an IP address."""
    registry = _SANDBOX.search(disk.read(CONTAINERD.config))
    name = registry[1] if registry else "registry.k8s.io"
    mirrors = [_MIRROR.search(disk.read(f"/etc/containerd/certs.d/{entry}/hosts.toml")) for entry in (name, "_default")]
    intermediary = next(filter(None, (*mirrors, _PROXY.search(disk.read("/etc/containerd/proxy.env")))), None)
    match = _HOST_NAME.fullmatch((intermediary[1] if intermediary else name).lower())
    return match[1] if match else ""
