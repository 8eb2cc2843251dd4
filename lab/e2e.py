# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kubernetes' end-to-end test suites, and stand-ins for the images that the conformance tests run."""

from dataclasses import replace
from pathlib import Path

from lab import build, images, rootfs, sources
from lab.cache import locked
from lab.debian import architecture
from lab.errors import LabError
from lab.images import Recipe
from lab.oci import Registry
from lab.process import run
from lab.servers import REGISTRY
from lab.sources import Release

_REGISTRY = "registry.k8s.io/"


def binaries(release: Release) -> dict[str, Path]:
    """Return the suites, ginkgo, kubectl and the images' binaries by name. They are built on first use."""
    if not sources.e2e_suites(release).module.is_dir():
        raise LabError(
            f"the lab has not pinned the test suites of Kubernetes {release.name}",
            f"Run `make release VERSION={release.module}`",
        )
    components = (sources.e2e_suites, sources.e2e_tools, sources.kubernetes, sources.agnhost)
    return {path.name: path for component in components for path in build.programs(component(release)).iterdir()}


def publish(release: Release) -> list[str]:
    """Put the stand-in images into the mirror, and return the names by which nodes pull them."""
    wanted = recipes(release)
    with locked("mirror"):
        images.publish(wanted, Registry("127.0.0.1", REGISTRY.ensure()), architecture())
    return [f"{_REGISTRY}{recipe.repository}:{recipe.tag}" for recipe in wanted]


def recipes(release: Release) -> list[Recipe]:
    """Return each stand-in with each tag that the suite uses. Every mirror already has pause and etcd."""
    built = binaries(release)
    data = build.source(sources.e2e_suites(release), "k8s.io/kubernetes") / "test/images"
    listed = sorted(run([str(built["e2e.test"]), "--list-images"]).split())
    return [
        replace(recipe, tag=image.rpartition(":")[2])
        for recipe in _stand_ins(built, data)
        for image in listed
        if image.startswith(f"{_REGISTRY}{recipe.repository}:")
    ]


def _stand_ins(built: dict[str, Path], data: Path) -> list[Recipe]:
    def image(name: str, files: dict[str, Path], **settings: object) -> Recipe:
        return Recipe(f"e2e-test-images/{name}", "", files, settings, rootfs.e2e_tools_base)

    def in_root(pattern: str) -> dict[str, Path]:
        return {path.name: path for path in data.glob(pattern)}

    agnhost = {"agnhost": built["agnhost"], **in_root("agnhost/porter/localhost.*")}
    return [
        image("agnhost", agnhost, Entrypoint=["/agnhost"], Cmd=["pause"]),
        *(
            image(name, agnhost | in_root(f"{name}/html/*"), Entrypoint=["/agnhost"], Cmd=["test-webserver"])
            for name in ("kitten", "nautilus")
        ),
        replace(image("busybox", {}, Cmd=["sh"]), base=rootfs.e2e_busybox_base),
        image("glibc-dns-testing", {}, Cmd=["sh"]),
        image("nginx", {}, Cmd=["nginx"]),
        # Without setuid, the test of allowPrivilegeEscalation could not fail.
        replace(image("nonewprivs", {"nnp": built["nonewprivs"]}, Cmd=["/nnp"]), setuid=True),
        image("sample-apiserver", {"sample-apiserver": built["sample-apiserver"]}, Entrypoint=["/sample-apiserver"]),
    ]
