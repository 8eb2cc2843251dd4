# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cilium on demand: its images and its chart.

Envoy cannot be built from Go modules, so layer 7 policies do not work here.
"""

from collections.abc import Iterable
from pathlib import Path

from lab import archives, build, helm, images, rootfs, sources
from lab.cache import locked
from lab.debian import architecture
from lab.images import Recipe
from lab.mirror import Mirror
from lab.oci import Registry
from lab.progress import step

_MODULE = "github.com/cilium/cilium"
_OPERATOR = "cilium-operator-generic"
# Scripts that the chart's containers run, and their paths in the module.
_SCRIPTS = {
    "init-container.sh": "images/cilium",
    "install-plugin.sh": "plugins/cilium-cni",
    "cni-uninstall.sh": "plugins/cilium-cni",
}


def ensure(mirror: Mirror, gateway: str) -> dict[str, object]:
    """Add Cilium to the mirror, and return the inventory variables that install it from there."""
    build.programs(sources.cilium())
    with locked("mirror"), step(f"Cilium {sources.CILIUM} in the mirror"):
        images.publish(_recipes(), Registry("127.0.0.1", mirror.registry_port), architecture())
        chart = archives.publish(
            f"cilium/v{sources.CILIUM}/cilium-{sources.CILIUM}.tgz",
            {"cilium": _source() / "install/kubernetes/cilium"},
        )
    files = f"http://{gateway}:{mirror.files_port}"
    return {**_variables(files, chart), **helm.ensure(files)}


def _variables(files: str, chart: str) -> dict[str, object]:
    return {
        "kube_network_plugin": "cilium",
        "kube_cilium_version": sources.CILIUM,
        "kube_cilium_chart_url": f"{files}/cilium/v{{version}}/cilium-{{version}}.tgz",
        "kube_cilium_chart_checksum": f"sha256:{chart}",
        "kube_cilium_values": {
            "image": {"useDigest": False},
            "operator": {"image": {"useDigest": False}},
            "envoy": {"enabled": False},
            "l7Proxy": False,
            # In containers the agent needs more than the capabilities that the chart lists, and sysctl is the host's.
            "securityContext": {"privileged": True},
            "sysctlfix": {"enabled": False},
        },
    }


def _source() -> Path:
    return build.source(sources.cilium(), _MODULE)


def _recipes() -> Iterable[Recipe]:
    programs, source = build.programs(sources.cilium()), _source()
    content = {f"usr/bin/{program.name}": program for program in programs.iterdir() if program.name != _OPERATOR}
    content["opt/cni/bin/cilium-cni"] = content.pop("usr/bin/cilium-cni")
    content["cni/loopback"] = build.programs(sources.cni_plugins()) / "loopback"
    content |= {name: source / folder / name for name, folder in _SCRIPTS.items()}
    headers = [path for path in sorted((source / "bpf").rglob("*")) if path.is_file()]
    content |= {f"var/lib/cilium/{path.relative_to(source)}": path for path in headers}
    yield Recipe("cilium/cilium", f"v{sources.CILIUM}", content, {}, base=rootfs.compiler_base)
    operator = {f"usr/bin/{_OPERATOR}": programs / _OPERATOR}
    yield Recipe("cilium/operator-generic", f"v{sources.CILIUM}", operator, {})
