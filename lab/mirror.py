# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The mirror: builds what a release needs and serves it as images, packages and archives."""

from dataclasses import dataclass

from lab import archives, images, repository
from lab.build import programs
from lab.cache import CLUSTERS, locked
from lab.debian import DEBIANS, architecture
from lab.oci import Registry
from lab.progress import step
from lab.servers import FILE_SERVER, REGISTRY
from lab.sources import CONTAINERD, Release, agnhost, components, containerd, intermediate_etcd

#: A cluster's settings, in its directory. The file exists as long as the cluster does.
CONTAINERS_FILE, MACHINES_FILE = "cluster.json", "machines.json"


@dataclass(frozen=True)
class Mirror:
    """Where the mirror listens, the fingerprints of its package keys, and the SHA-256 of etcd's archive."""

    registry_port: int
    files_port: int
    kubernetes_key: str
    containerd_key: str
    etcd_sha256: str


def stop_if_unused() -> None:
    """Stop the mirror's processes if no cluster is left. Its content stays cached."""
    with locked("mirror"):
        if not any(list(CLUSTERS.glob(f"*/{name}")) for name in (CONTAINERS_FILE, MACHINES_FILE)):
            REGISTRY.stop()
            FILE_SERVER.stop()


def add_etcd_image(release: Release, version: str) -> None:
    """Add the image of an etcd version that the collection does not install with this release."""
    recipe = images.etcd(release, version)
    with locked("mirror"):
        images.publish([recipe], Registry("127.0.0.1", REGISTRY.ensure()), architecture())


def add_containerd(version: str) -> None:
    """Add a containerd version to the repositories."""
    programs(containerd(version))
    with locked("mirror"):
        for debian in DEBIANS:
            repository.publish_containerd(debian, architecture(), version)


def ensure(release: Release, containerd_version: str = CONTAINERD, for_tests: bool = True) -> Mirror:
    """Add a release and a containerd version to the mirror, and start its servers. Tests need further images."""
    # Outside the lock, so that a long build for one cluster does not block another.
    for component in (*components(release), containerd(containerd_version)):
        if for_tests or component != agnhost(release):
            programs(component)
    for version in (release.kubeadm_etcd, *intermediate_etcd(release)) if for_tests else ():
        add_etcd_image(release, version)
    with locked("mirror"), step(f"Mirror with Kubernetes {release.name}"):
        registry_port, files_port = REGISTRY.ensure(), FILE_SERVER.ensure()
        repository.publish_kubernetes(release, architecture())
        for debian in DEBIANS:
            repository.publish_containerd(debian, architecture(), containerd_version)
        images.publish(images.recipes(release, for_tests), Registry("127.0.0.1", registry_port), architecture())
        return Mirror(
            registry_port=registry_port,
            files_port=files_port,
            kubernetes_key=repository.KUBERNETES_KEY.fingerprint(),
            containerd_key=repository.CONTAINERD_KEY.fingerprint(),
            etcd_sha256=archives.publish_etcd(release, architecture()),
        )
