# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""containerd tries the mirrors in order, then the registry."""

from __future__ import annotations

from pathlib import Path

import pytest
import tomllib
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import registry_mirrors
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host


def test_mirrors_keep_their_order_and_come_before_the_registry() -> None:
    files = registry_mirrors.hosts_files({"docker.io": ["https://b.example.com", "https://a.example.com"]}, "/certs.d")
    assert [file["path"] for file in files] == ["/certs.d/docker.io/hosts.toml"]
    parsed = tomllib.loads(files[0]["content"])
    assert list(parsed["host"]) == ["https://b.example.com", "https://a.example.com"]


@pytest.mark.parametrize("registry", ["docker.io", "_default"])
def test_upstream_registry_is_not_configured(registry: str) -> None:
    (file,) = registry_mirrors.hosts_files({registry: ["https://mirror.example.com"]}, "/certs.d")
    assert "server" not in tomllib.loads(file["content"])


@pytest.mark.parametrize(
    ("url", "is_whole"),
    [
        ("https://harbor.example.com/v2/docker-hub", True),
        ("https://harbor.example.com/v2/", False),
        ("https://mirror.example.com/k8s", False),
        ("http://mirror.example.com:5000", False),
    ],
)
def test_mirror_with_a_path_overrides_the_api_path(url: str, is_whole: bool) -> None:
    (file,) = registry_mirrors.hosts_files({"docker.io": [url]}, "/certs.d")
    assert tomllib.loads(file["content"])["host"][url].get("override_path", False) is is_whole


@pytest.mark.parametrize(
    ("sandbox", "mirror", "proxy", "name"),
    [
        ("registry.k8s.io", "", "", "registry.k8s.io"),
        ("registry.example.com:5000/k8s", "", "", "registry.example.com"),
        ("registry.k8s.io", "https://mirror.example.com:5000/v2/k8s", "http://proxy", "mirror.example.com"),
        ("registry.k8s.io", "", "http://me:p@ss@proxy.example.com:3128/", "proxy.example.com"),
        ("registry.k8s.io", "http://10.0.0.5:5000", "", ""),
        ("registry.k8s.io", "http://[fd00::5]:5000", "", ""),
    ],
)
def test_host_name_that_pulls_must_resolve(tmp_path: Path, sandbox: str, mirror: str, proxy: str, name: str) -> None:
    host = Host(tmp_path)
    host.write("/etc/containerd/config.toml", f'[plugins.x.pinned_images]\n  sandbox = "{sandbox}/pause:3.10"\n')
    for file in registry_mirrors.hosts_files({"_default": [mirror]} if mirror else {}, "/etc/containerd/certs.d"):
        host.write(file["path"], file["content"])
    host.write("/etc/containerd/proxy.env", f"https_proxy={proxy}\n" if proxy else "")
    assert registry_mirrors.pull_host(host.disk) == name


@pytest.mark.parametrize(
    ("mirrors", "asked"),
    [
        ({}, "https://ghcr.io/v2/a/b/manifests/1"),
        ({"ghcr.io": ["http://m.example.com/"]}, "http://m.example.com/v2/a/b/manifests/1?ns=ghcr.io"),
        ({"_default": ["https://m.example.com/v2/k8s"]}, "https://m.example.com/v2/k8s/a/b/manifests/1?ns=ghcr.io"),
    ],
)
def test_manifest_urls_follow_the_mirrors(mirrors: dict[str, list[str]], asked: str) -> None:
    assert registry_mirrors.manifest_urls(mirrors, "ghcr.io", "a/b", "1") == [asked]
