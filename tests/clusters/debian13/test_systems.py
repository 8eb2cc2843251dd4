# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cluster mixes two Debian releases, and each node has the packages for its release."""

from __future__ import annotations

import testinfra.host

from tests.support.clients.kube_api import KubeApi
from tests.support.figures import Figure
from tests.support.hosts.inventory import Host, Inventory, node_name


def test_the_control_plane_runs_debian_13_and_the_worker_debian_12(
    inventory: Inventory, api: KubeApi, figure: Figure
) -> None:
    info = {node["metadata"]["name"]: node["status"]["nodeInfo"] for node in api.items("/api/v1/nodes")}
    images = {name: about["osImage"] for name, about in info.items()}
    figure(", ".join(f"{name} on {image}" for name, image in sorted(images.items())))
    control_planes = [images[node_name(host)] for host in inventory.control_planes]
    workers = [images[node_name(host)] for host in inventory.group("kube_node")]
    assert (control_planes, workers) == (["Debian GNU/Linux 13 (trixie)"], ["Debian GNU/Linux 12 (bookworm)"])


def test_containerd_comes_from_the_suite_of_the_hosts_release(
    kubernetes_host: Host, system: testinfra.host.Host
) -> None:
    codename = system.check_output(". /etc/os-release && echo $VERSION_CODENAME")
    assert system.check_output("dpkg-query --show --showformat='${Version}' containerd.io").endswith(f"~{codename}")


def test_apt_accepts_the_signature_of_every_repository(kubernetes_host: Host, system: testinfra.host.Host) -> None:
    # Debian 13's apt verifies with Sequoia, which is stricter than GnuPG. Its warnings announce future rejections.
    done = system.run("apt-get update --error-on=any 2>&1")
    assert (done.rc, [line for line in done.stdout.splitlines() if line.startswith(("W:", "E:"))]) == (0, [])
