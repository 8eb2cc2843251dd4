# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Calico on demand: the images and the manifest of its release archive."""

import gzip
import json
import tarfile
from pathlib import Path

from lab import supplied
from lab.cache import MIRROR, locked, read_state, scratch_directory, write_file
from lab.debian import architecture
from lab.errors import LabError
from lab.mirror import Mirror
from lab.oci import Image, Registry, image_of, layer_of
from lab.progress import step
from lab.repository import FILES

VERSION = "3.32.4"
_TAG = f"v{VERSION}"
_URL = f"https://github.com/projectcalico/calico/releases/download/{_TAG}/release-{_TAG}.tgz"
_MANIFEST = "manifests/calico-vxlan.yaml"
_IMAGES = {f"calico/{name}": f"images/calico-{name}.tar" for name in ("cni", "kube-controllers", "node")}
_STAMP = MIRROR / "images" / f"calico_{_TAG}"
_GZIP_MAGIC = b"\x1f\x8b"


def release() -> Path:
    """Return the release archive. The lab cannot build Calico, whose releases are not Go modules."""
    return supplied.artefact(_URL)


def ensure(mirror: Mirror, gateway: str) -> dict[str, object]:
    """Put Calico into the mirror; return the variables of an inventory that installs it from there."""
    archive, registry = release(), Registry("127.0.0.1", mirror.registry_port)
    state = {"sha256": supplied.sha256(archive)}
    with locked("mirror"), step(f"Calico {VERSION} in the mirror"):
        if read_state(_STAMP) != state or not all(registry.has(name, _TAG) for name in _IMAGES):
            _publish(archive, registry)
            write_file(_STAMP, json.dumps(state))
    return {
        "kube_network_plugin": "calico",
        "kube_calico_version": VERSION,
        # The path ends as upstream's does, so the collection verifies the manifest with its own pinned checksum.
        "kube_calico_manifest_url": f"http://{gateway}:{mirror.files_port}/calico/v{{version}}/{_MANIFEST}",
        # Calico's data plane follows kube-proxy's mode. Start with the default in every topology.
        "kube_proxy_mode": "iptables",
    }


def _publish(archive: Path, registry: Registry) -> None:
    try:
        with tarfile.open(archive) as tar, scratch_directory(MIRROR / "layer") as scratch:
            for repository, member in _IMAGES.items():
                write_file(scratch / "image.tar", _read(tar, f"release-{_TAG}/{member}"))
                registry.push(repository, _TAG, saved_image(scratch / "image.tar", scratch))
            write_file(FILES / "calico" / _TAG / _MANIFEST, _read(tar, f"release-{_TAG}/{_MANIFEST}"))
    except (tarfile.TarError, EOFError, KeyError) as error:
        raise LabError(f"{archive} is not a release archive of Calico: {error}", f"Replace it with {_URL}") from error


def saved_image(path: Path, scratch: Path) -> Image:
    """Read an archive of `docker save`. Its layers are compressed if Docker used containerd's image store."""
    with tarfile.open(path) as tar:
        entry = json.loads(_read(tar, "manifest.json"))[0]
        config = json.loads(_read(tar, entry["Config"]))
        if config["architecture"] != architecture():
            problem = f"Calico's images are for {config['architecture']}"
            raise LabError(problem, f"Put an archive with images for {architecture()} into {supplied.VARIABLE}")
        blobs = (_read(tar, name) for name in entry["Layers"])
        layers = (layer_of(gzip.decompress(blob) if blob.startswith(_GZIP_MAGIC) else blob, scratch) for blob in blobs)
        return image_of(tuple(layers), config["config"], config["architecture"])


def _read(tar: tarfile.TarFile, name: str) -> bytes:
    stream = tar.extractfile(name)
    if stream is None:
        raise KeyError(name)
    return stream.read()
