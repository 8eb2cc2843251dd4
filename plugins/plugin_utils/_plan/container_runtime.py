# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The container runtime that the inventory selects for each host, and what follows from it."""

from collections.abc import Sequence

from ...module_utils._core import versions
from ...module_utils._facts.model import HostFacts
from ...module_utils._host import runtime
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._runtime import cri_dockerd
from .._inventory.model import Inventory

VARIABLE = "kube_container_runtime"


def desired(inventory: Inventory, host: str) -> runtime.Runtime:
    return runtime.by_name(inventory.text(VARIABLE, host))


def present_images(inventory: Inventory, host: str, facts: HostFacts | None) -> Sequence[str]:
    """The images that the desired runtime is known to have. Runtimes do not share images."""
    return (facts.images or ()) if facts and runtime.by_name(facts.runtime) == desired(inventory, host) else ()


def disabled_gates(inventory: Inventory, host: str, facts: HostFacts | None) -> list[str]:
    """The feature gates to turn off in the host's kubelet. A kubelet exits if it gets a gate of a later release."""
    running = (facts.versions or {}).get("kubelet") if facts and facts.state == COMPLETE else ""
    kubelet = versions.parse(running or inventory.text("kube_version"))
    gates = ((name, versions.parse(release)) for name, release in desired(inventory, host).disabled_gates)
    return [name for name, release in gates if kubelet and release and kubelet >= release]


def docker_nodes(inventory: Inventory) -> list[str]:
    return [host for host in inventory.nodes if desired(inventory, host) == runtime.DOCKER]


def archives(inventory: Inventory) -> list[tuple[str, str, dict[str, str]]]:
    """The archives that nodes download: the URL with `{arch}`, its checksum, and the known digests by architecture."""
    found = {}
    for host in docker_nodes(inventory):
        version = inventory.text("kube_cri_dockerd_version", host)
        url = inventory.text("kube_cri_dockerd_archive_url", host).replace("{version}", version)
        known = {arch: digest for (release, arch), digest in cri_dockerd.KNOWN_DIGESTS.items() if release == version}
        found[url, inventory.text("kube_cri_dockerd_archive_checksum", host)] = known
    return [(*key, known) for key, known in found.items()]
