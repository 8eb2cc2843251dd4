# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An old cluster that was built as kubernetes.io described it, and is adopted from a list of its machines.

All state is in the lab cluster's directory, so tests can be rerun one by one.
"""

from __future__ import annotations

import secrets
import shlex
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml

from lab import mirror, packages, sources
from lab.cache import write_file
from lab.debian import DEBIAN_12, architecture
from tests.support.clients.kube_api import read_kubeconfig
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_ip, part
from tests.support.hosts.nodes import Lab
from tests.support.sites import foreign
from tests.support.sites.adopted import AdoptedSite
from tests.support.tenants.tenants import Tenants

DATA_DIRECTORY = "/var/lib/containerd/elsewhere"  # overlayfs needs one of the lab node's volumes
#: The arguments of `prepare`, for hosts that do not simply have Debian's containerd.
_RUNTIMES = {"w1": f"distribution {DATA_DIRECTORY}", "w2": "tarball"}
# apt-get update fails on it, as on the repository that was shut down in 2024.
_LEGACY_ENTRY = 'echo "deb $CONTAINERD_URL kubernetes-xenial main" >/etc/apt/sources.list.d/legacy.list'


class OutdatedSite(AdoptedSite):
    def __init__(self, lab: Lab, whole: Inventory, folder: Path) -> None:
        super().__init__(lab, whole, folder)
        self.name, self.inventory = "outdated", part(whole, whole.hosts.keys() - {"lb2"})
        self.machines = whole.path.parent / "machines/hosts.ini"
        self.new_directory = whole.path.parent / "machines-quorum"
        kubeconfig = whole.path.with_name("admin.conf")
        if not kubeconfig.exists():
            build(self.inventory)
            write_file(kubeconfig, remote.output(self.host("cp1"), "cat /etc/kubernetes/admin.conf"), 0o600)
        self.config = read_kubeconfig(kubeconfig)
        self.tenants = Tenants(self.api)
        if not self.machines.exists():
            self.tenants.install()
            connection = yaml.safe_dump(self.lab_variables("ansible_"))
            write_file(self.machines.with_name("group_vars") / "all.yml", connection, 0o600)
            lines = (f"{host.name} ansible_host={host.address}\n" for host in self.inventory.hosts.values())
            write_file(self.machines, "".join(lines))

    def runtimes(self) -> dict[str, str]:
        """The binary and the version of each node's running containerd."""
        return self.on_all(
            "binary=$(realpath /proc/$(pidof containerd)/exe); echo $binary $($binary -v | cut -d' ' -f3)"
        )


def build(inventory: Inventory) -> None:
    for version in (sources.CONTAINERD_1, sources.CONTAINERD_BEFORE):
        mirror.add_containerd(version)
    tarball = packages.containerd_package(DEBIAN_12, sources.CONTAINERD_1).filename(architecture())
    script = foreign.settings(inventory) + foreign.SCRIPT.read_text(encoding="utf-8")
    script += f"TARBALL_PACKAGE=$CONTAINERD_URL/dists/{DEBIAN_12.codename}/pool/stable/{architecture()}/{tarball}\n"

    def run(host, command: str) -> str:
        return remote.output(host, script + command, timeout=2 * foreign.STEP)

    first, *others = nodes = inventory.kubernetes_hosts
    key, options = secrets.token_hex(), ""
    for balancer in inventory.load_balancers:
        run(balancer, f"load_balancer {' '.join(map(node_ip, inventory.control_planes))}")
        options = f"--control-plane-endpoint={node_ip(balancer)} --upload-certs --certificate-key={key}"
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda host: run(host, f"prepare {_RUNTIMES.get(host.name, 'distribution')}"), nodes))
    run(first, f"HA={shlex.quote(options)}; init")
    join = run(first, "kubeadm token create --print-join-command").strip()
    for host in others:
        role = f" --control-plane --certificate-key={key}" if host in inventory.control_planes else ""
        run(host, f"join {shlex.quote(join + role)}; {_LEGACY_ENTRY}")
