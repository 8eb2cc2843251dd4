# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds container images as an OCI image layout.

skopeo's `oci:` transport converts Docker manifests, which changes their digests. So skopeo copies each platform to a
directory unchanged, and its files become the layout's blobs.
"""

import hashlib
import json
import os
import re
import shutil
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import urlsplit

from ...module_utils._core import versions
from ...module_utils._core.errors import QuorumError
from ...module_utils._runtime import registry_access
from ...module_utils._runtime.images import Image as Reference
from .._plan import downloads
from .manifest import Image, blob_path
from .workspace import Workspace, run, unavailable

PROGRAMS = ("skopeo",)
_OLDEST_SKOPEO = versions.Version(1, 6, 0)  # for --preserve-digests
_RATE_LIMIT = re.compile(r"too ?many ?requests|status\D{0,24}429", re.IGNORECASE)
_INDEX, _MANIFEST = "application/vnd.oci.image.index.v1+json", "application/vnd.oci.image.manifest.v1+json"


class Registries(NamedTuple):
    mirrors: Mapping[str, Sequence[str]]
    private: Sequence[registry_access.Access]


class _Source(NamedTuple):
    reference: Reference
    options: Sequence[str]  # of skopeo, without `--` or `--src-`


class _PullError(Exception):
    """One source cannot provide the image."""


def check_version() -> None:
    with suppress(OSError):  # the first pull reports a program that does not start
        version = versions.parse_package(run(["skopeo", "--version"]).stdout.removeprefix("skopeo version "))
        if version and version < _OLDEST_SKOPEO:
            problem = f"bundle.yml needs skopeo {_OLDEST_SKOPEO.line} or later, but this machine has {version}"
            raise QuorumError("E2448", problem, "build the bundle on Debian or Ubuntu 24.04, or in such a container")


def add(
    workspace: Workspace,
    required: Sequence[Reference],
    architectures: Sequence[str],
    registries: Registries,
    optional: Sequence[Reference] = (),
    uncertain: Sequence[Reference] = (),
) -> tuple[Image, ...]:
    """Try the mirrors and then the registry, as containerd does.

    Skip an optional image that its mirrors lack, and an uncertain one that no source has.
    """
    images, references = [], dict.fromkeys([*required, *uncertain, *optional])
    for number, reference in enumerate(references, 1):
        workspace.report(f"Image {number}/{len(references)}: {reference}")
        urls = list(registries.mirrors.get(reference.registry, registries.mirrors.get("_default", ())))
        if reference in required or reference in uncertain or not urls:
            urls.append(registry_access.registry_url(reference.registry))
        try:
            images.append(_pull(workspace, reference, urls, architectures, registries))
        except QuorumError as error:
            if reference in required:
                raise
            if reference in uncertain:
                workspace.warn(downloads.uncertain_warning(f"it was skipped: {error.problem}"))
            else:
                workspace.warn(f"Skipped an image that only existing clusters use: {error.problem}")
            continue
        if absent := [name for name in architectures if name not in images[-1].blobs]:
            workspace.warn(f"The image {reference} is not available for {', '.join(absent)}.")
    descriptors = [
        {
            "mediaType": image.media_type,
            "digest": image.digest,
            "size": (workspace.root / blob_path(image.digest)).stat().st_size,
            "annotations": {"org.opencontainers.image.ref.name": image.name, "io.containerd.image.name": image.name},
        }
        for image in images
    ]
    index = {"schemaVersion": 2, "mediaType": _INDEX, "manifests": descriptors}
    workspace.write("images/index.json", json.dumps(index).encode())
    workspace.write("images/oci-layout", b'{"imageLayoutVersion": "1.0.0"}')
    return tuple(images)


def _pull(
    workspace: Workspace,
    reference: Reference,
    urls: Sequence[str],
    architectures: Sequence[str],
    registries: Registries,
) -> Image:
    reasons = []
    for url in urls:
        try:
            return _copy(workspace, reference, _source(workspace, reference, url, registries), architectures)
        except _PullError as error:
            reasons.append(str(error))
        except ValueError, KeyError, TypeError:
            reasons.append("its manifest is neither OCI nor Docker schema 2")
    fix = "check its name, kube_registry_mirrors and kube_registries"
    if any(map(_RATE_LIMIT.search, reasons)):
        fix = "wait until the registry's rate limit resets, or set a login in kube_registries or a mirror for it"
    raise unavailable(f"the image {reference}", "; ".join(reasons), fix)


def _source(workspace: Workspace, reference: Reference, url: str, registries: Registries) -> _Source:
    parts, directory = urlsplit(url), workspace.directory()
    host, root = parts.netloc.rpartition("@")[2], parts.path.rstrip("/") or "/v2"
    if not f"{root}/".startswith("/v2/"):
        raise _PullError(f"skopeo cannot use the mirror {host}{root}, because its path does not start with /v2")
    access = registry_access.for_url(registries.private, url) or registry_access.Access(host)
    login = json.dumps({"auths": {host: {"auth": access.auth}}}) if access.auth else ""
    files = {"auth.json": login, "registry.crt": access.ca}
    for name, text in {**files, "client.cert": access.client, "client.key": access.client}.items():
        if text:
            (directory / name).touch(0o600)
            (directory / name).write_text(text, encoding="utf-8")
    options = [f"cert-dir={directory}", f"tls-verify={parts.scheme != 'http'}"]
    options.append(f"authfile={directory}/auth.json" if login else "no-creds")
    return _Source(Reference(host, f"{root}/{reference.path}".removeprefix("/v2/"), reference.tag), options)


def _copy(workspace: Workspace, reference: Reference, source: _Source, architectures: Sequence[str]) -> Image:
    content = _skopeo("inspect", "--raw", *(f"--{option}" for option in source.options), f"docker://{source.reference}")
    digest, root = f"sha256:{hashlib.sha256(content).hexdigest()}", json.loads(content)
    if ":" in reference.tag and reference.tag != digest:
        raise _PullError(f"{source.reference.registry} returned a manifest with the digest {digest}")
    blobs: dict[str, list[str]] = {}
    if "manifests" in root:
        for entry in root["manifests"]:
            if architecture := _architecture(entry.get("platform", {}), architectures):
                blobs.setdefault(architecture, [digest]).extend(_copy_platform(workspace, source, entry["digest"]))
    else:
        digests = _copy_platform(workspace, source, digest)
        configuration = json.loads((workspace.root / blob_path(root["config"]["digest"])).read_bytes())
        if architecture := _architecture(configuration, architectures):
            blobs[architecture] = digests
    if not blobs:
        raise _PullError(f"{source.reference.registry} does not have it for {' or '.join(architectures)}")
    workspace.write(blob_path(digest), content)
    media_type = root.get("mediaType", _INDEX if "manifests" in root else _MANIFEST)
    return Image(str(reference), digest, media_type, {name: tuple(dict.fromkeys(blobs[name])) for name in blobs})


def _architecture(platform: Mapping[str, str], desired: Sequence[str]) -> str:
    return platform["architecture"] if platform.get("os") == "linux" and platform["architecture"] in desired else ""


def _copy_platform(workspace: Workspace, source: _Source, digest: str) -> list[str]:
    """Add a manifest with its configuration and layers, and return their digests, which skopeo has verified."""
    directory, options = workspace.directory(), [f"--src-{option}" for option in source.options]
    origin = f"docker://{source.reference._replace(tag=digest)}"
    _skopeo("copy", "--quiet", "--preserve-digests", *options, origin, f"dir:{directory}")
    manifest = json.loads((directory / "manifest.json").read_bytes())
    files = {entry["digest"]: entry["digest"].partition(":")[2] for entry in (manifest["config"], *manifest["layers"])}
    for blob, name in {digest: "manifest.json", **files}.items():
        workspace.move(directory / name, blob_path(blob))
    shutil.rmtree(directory)
    return [digest, *files]


def _skopeo(command: str, *arguments: str) -> bytes:
    result = run(["skopeo", command, "--retry-times=2", *arguments])
    if not result.ok:
        raise _PullError(result.reason())
    return os.fsencode(result.stdout)
