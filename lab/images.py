# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The mirror's images: their upstream names and their content."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from lab import build, rootfs, sources
from lab.cache import MIRROR, fingerprint, scratch_directory, write_file
from lab.oci import Image, Registry, image_of, layer_of, tar_of
from lab.progress import step
from lab.sources import Release

FLANNEL_IMAGE = f"ghcr.io/flannel-io/flannel:v{sources.FLANNEL}"
KUBE_ROUTER_IMAGE = f"docker.io/cloudnativelabs/kube-router:v{sources.KUBE_ROUTER}"
FLANNEL_CNI_PLUGIN_IMAGE = f"ghcr.io/flannel-io/flannel-cni-plugin:{sources.FLANNEL_CNI_PLUGIN_TAG}"


@dataclass(frozen=True)
class Recipe:
    """An image: its name, its binaries and its base."""

    repository: str
    tag: str
    programs: dict[str, Path]
    settings: dict[str, object]
    base: Callable[[], Path] | None = None
    setuid: bool = False

    def fingerprint(self, architecture: str) -> str:
        """Return a hash of the image's inputs."""
        programs = sorted((place, str(source)) for place, source in self.programs.items())
        base = str(self.base()) if self.base else ""
        return fingerprint(repr((programs, self.settings)), base, architecture, *["setuid"] * self.setuid)


def recipes(release: Release, for_tests: bool = True) -> Iterable[Recipe]:
    """Yield the images of a release, building their binaries as needed."""
    yield from _kubernetes_images(release)
    yield etcd(release, release.etcd)
    coredns = build.programs(sources.coredns(release)) / "coredns"
    yield Recipe("coredns/coredns", f"v{release.coredns}", {"coredns": coredns}, {"Entrypoint": ["/coredns"]})
    pause = build.programs(sources.pause(release)) / "pause"
    yield Recipe("pause", release.pause, {"pause": pause}, {"Entrypoint": ["/pause"]})
    yield from _flannel_images()
    if not for_tests:
        return
    agnhost = build.programs(sources.agnhost(release)) / "agnhost"
    yield Recipe(
        "e2e-test-images/agnhost",
        sources.AGNHOST_TAG,
        {"agnhost": agnhost},
        {"Entrypoint": ["/agnhost"], "Cmd": ["pause"]},
        base=rootfs.shell_base,
    )


def etcd(release: Release, version: str) -> Recipe:
    """Return the image of an etcd version, building its binaries as needed."""
    programs = build.programs(sources.etcd(replace(release, etcd=version)))
    return Recipe("etcd", f"{version}-0", _in_usr_local_bin(programs.iterdir()), {})


def _kubernetes_images(release: Release) -> Iterable[Recipe]:
    folder = build.programs(sources.kubernetes(release))
    base = None if sources.is_compiled(release.module) else rootfs.network_base  # prebuilt ones need glibc
    for program in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
        yield Recipe(program, f"v{release.kubernetes}", _in_usr_local_bin([folder / program]), {}, base=base)
    proxy = _in_usr_local_bin([folder / "kube-proxy"])
    yield Recipe("kube-proxy", f"v{release.kubernetes}", proxy, {}, base=rootfs.network_base)


def _flannel_images() -> Iterable[Recipe]:
    daemon = build.programs(sources.flannel()) / "flanneld"
    yield Recipe(
        "flannel-io/flannel",
        f"v{sources.FLANNEL}",
        {"opt/bin/flanneld": daemon},
        {"Entrypoint": ["/opt/bin/flanneld"]},
        base=rootfs.network_base,
    )
    router = _in_usr_local_bin([build.programs(sources.kube_router()) / "kube-router"])
    yield Recipe("cloudnativelabs/kube-router", f"v{sources.KUBE_ROUTER}", router, {}, base=rootfs.network_base)
    plugin = build.programs(sources.flannel_cni_plugin()) / "flannel"
    tag = sources.FLANNEL_CNI_PLUGIN_TAG
    yield Recipe("flannel-io/flannel-cni-plugin", tag, {"flannel": plugin}, {}, base=rootfs.shell_base)


def _in_usr_local_bin(programs: Iterable[Path]) -> dict[str, Path]:
    return {f"usr/local/bin/{program.name}": program for program in programs}


def publish(wanted_images: Iterable[Recipe], registry: Registry, architecture: str) -> None:
    """Push every image that is missing from the registry or outdated."""
    for recipe in wanted_images:
        stamp = MIRROR / "images" / f"{recipe.repository.replace('/', '_')}_{recipe.tag}"
        wanted = recipe.fingerprint(architecture)
        known = stamp.is_file() and stamp.read_text(encoding="utf-8") == wanted
        if known and registry.has(recipe.repository, recipe.tag):
            continue
        with step(f"Push image {recipe.repository}:{recipe.tag}"):
            registry.push(recipe.repository, recipe.tag, _image(recipe, architecture))
        write_file(stamp, wanted)


def _image(recipe: Recipe, architecture: str) -> Image:
    archives = [recipe.base().read_bytes()] if recipe.base else []
    archives.append(tar_of(recipe.programs, setuid=recipe.setuid))
    with scratch_directory(MIRROR / "layer") as scratch:
        layers = tuple(layer_of(archive, scratch) for archive in archives)
    return image_of(layers, recipe.settings, architecture)
