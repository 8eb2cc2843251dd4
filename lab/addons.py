# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The images and manifests of add-ons, built on demand."""

import re
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field

from lab import build, cert_manager, helm, images, rootfs
from lab.cache import locked, write_file
from lab.debian import architecture
from lab.images import Recipe
from lab.mirror import Mirror
from lab.oci import Registry
from lab.progress import step
from lab.repository import FILES
from lab.sources import ADDONS, Component

_SHELL = "library/busybox"


@dataclass(frozen=True)
class Origin:
    """The source of an add-on. Its file in the role has the version, the images and the manifest's URL."""

    name: str  # of the directory in lab/modules
    packages: tuple[str, ...]
    settings: dict[str, object] = field(default_factory=dict)  # of its images, in addition to the entrypoint
    manifest: Callable[[Component, str], str] | None = None


def _of_module(module: str, path: str) -> Callable[[Component, str], str]:
    """Return a function that reads a manifest from a version of a Go module."""
    return lambda component, version: (build.source(component, f"{module}@{version}") / path).read_text(
        encoding="utf-8"
    )


def _gateway_api(component: Component, version: str) -> str:
    """Return the Gateway API CRDs, concatenated as in their release."""
    folder = build.source(component, f"sigs.k8s.io/gateway-api@{version}")
    text = (folder / "hack/boilerplate/boilerplate.sh.txt").read_text(encoding="utf-8")
    text += "#\n# Gateway API Standard channel install\n#\n"
    for path in sorted(folder.glob("config/crd/standard/gateway*.yaml")):
        text += f"---\n#\n# {path.relative_to(folder)}\n#\n{path.read_text(encoding='utf-8')}"
    return text


_METALLB = "go.universe.tf/metallb"
ORIGINS = {
    # Its pods must run as non-root, and rely on the image's user.
    "certificates": Origin("cert-manager", (".",), {"User": "65532"}, cert_manager.manifest),
    "gateway": Origin("traefik", ("github.com/traefik/traefik/v3/cmd/traefik",), manifest=_gateway_api),
    "load-balancer": Origin(
        "metallb",
        (f"{_METALLB}/controller", f"{_METALLB}/speaker"),
        manifest=_of_module(_METALLB, "config/manifests/metallb-native.yaml"),
    ),
    "local-storage": Origin("local-path-provisioner", ("github.com/rancher/local-path-provisioner",)),
    "metrics-server": Origin("metrics-server", ("sigs.k8s.io/metrics-server/cmd/metrics-server",)),
}


def component(name: str) -> Component:
    """Return the binaries of an add-on, in the version of its first image."""
    version = ADDONS[name]["images"][0].rpartition(":")[2]
    return Component(ORIGINS[name].name, version.removeprefix("v"), ORIGINS[name].packages)


def publish(mirror: Mirror, names: Collection[str]) -> None:
    """Add the images and manifests of these add-ons to the mirror."""
    for name in names:
        build.programs(component(name))
    with locked("mirror"), step("Add-ons in the mirror"):
        images.publish(recipes(names), Registry("127.0.0.1", mirror.registry_port), architecture())
        for name in names:
            if manifest := ORIGINS[name].manifest:
                path = ADDONS[name]["manifest"]
                write_file(FILES / path, manifest(component(name), re.findall(r"/(v[\d.]+)/", path)[0]))


def ensure(mirror: Mirror, gateway: str) -> dict[str, object]:
    """Add all add-ons and tools to the mirror, and return the variables that install them from there."""
    publish(mirror, ORIGINS)
    files, network = f"http://{gateway}:{mirror.files_port}", gateway.rpartition(".")[0]
    return {
        "kube_addons": list(ORIGINS),
        "kube_load_balancer_addresses": [f"{network}.200-{network}.210"],
        "kube_addons_mirror": files,
        "kube_tools": ["helm"],
        **helm.ensure(files),
    }


def recipes(names: Iterable[str]) -> Iterable[Recipe]:
    """Yield each image with the binary of the same name, or else with the only one."""
    for name in names:
        programs = {path.name: path for path in build.programs(component(name)).iterdir()}
        for image in ADDONS[name]["images"]:
            repository, _colon, tag = image.partition("/")[2].partition(":")
            if repository == _SHELL:
                yield Recipe(repository, tag, {}, {}, base=rootfs.shell_base)
                continue
            program = repository.rpartition("/")[2]
            source = programs[program if len(programs) > 1 else next(iter(programs))]
            settings = {"Entrypoint": [f"/usr/bin/{program}"], **ORIGINS[name].settings}
            yield Recipe(repository, tag, {f"usr/bin/{program}": source}, settings)
