# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster that is run from a bundle, by a controller that was installed from it. All state is in files."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

from bench.memory import Memory
from lab import addons, build, mirror, oci, sources, system
from lab.cache import scratch_directory
from lab.debian import architecture
from tests.support.hosts.inventory import Inventory, part
from tests.support.runs.playbook import PlaybookRun
from tests.support.sites import offline_controller
from tests.support.sites.restoring import RestoreSite
from tests.support.sites.site import MINUTE, RUN_MINUTES, Site

ADDON = "local-storage"
SETTINGS = "group_vars/all/scenario.json"
CHECKSUM = ".checksum"
"""The suffix of the file next to a bundle that has its kube_bundle_checksum."""


class Installation(NamedTuple):
    seconds: float
    mib: float
    round_trips: dict[str, int]


def publish_content(inventory: Inventory) -> None:
    """Add an add-on and a multi-architecture image to the mirror, and to the inventory."""
    release = sources.release_of(inventory.variable("kube_version"))
    served = mirror.ensure(release)
    addons.publish(served, [ADDON])
    pause, images = build.programs(sources.pause(release)) / "pause", {}
    with scratch_directory(inventory.path.parent / "layers") as scratch:
        for name in ("amd64", "arm64"):
            layer = oci.layer_of(oci.tar_of({name: pause}), scratch)
            # Only the layer of this machine's architecture has the entrypoint.
            images[name] = oci.image_of((layer,), {"Entrypoint": [f"/{architecture()}"]}, name)
    digest = oci.Registry("127.0.0.1", served.registry_port).push_index("lab/multi-arch", images)
    settings = {
        "kube_addons": [ADDON],
        "kube_bundle_systems": [f"debian-{number}-{architecture()}" for number in (12, 13)],
        "kube_bundle_images": [f"ghcr.io/lab/multi-arch@{digest}"],
    }
    (inventory.path.parent / SETTINGS).write_text(json.dumps(settings), encoding="utf-8")


class AirGappedSite(RestoreSite):
    """`store` has the bundles and the controller. Without `bundle`, playbooks use the inventory's mirror."""

    def __init__(self, name: str, inventory: Inventory, folder: Path, store: Path) -> None:
        super().__init__(name, inventory, folder)
        self.store, self.controller = store, store / "venv"
        self.version = str(inventory.variable("kube_version"))
        self.archive = store / f"{self.version}.tar"
        self.bundle: Path | None = self.archive

    def with_inventory(self, inventory: Inventory) -> AirGappedSite:
        return AirGappedSite(self.name, inventory, self.folder, self.store)

    def without_last_worker(self) -> AirGappedSite:
        return self.with_inventory(part(self.inventory, [host.name for host in self.inventory.kubernetes_hosts[:-1]]))

    def build(self) -> float:
        """Build the bundle with this clone, and return the seconds that it took."""
        system.ensure({"skopeo": "skopeo"})
        outside = Site(self.name, self.inventory, self.folder)
        outcome, errors = outside.run("bundle.yml", f"--extra-vars=kube_bundle={self.archive}")
        assert errors == ""
        assert "SSH: EXEC" not in outside.last_log()
        self.archive.with_suffix(CHECKSUM).write_text(offline_controller.printed_checksum(outside.last_log()))
        return outcome.seconds

    def install_controller(self) -> None:
        """Install Ansible and the collection from the bundle, as the manual says."""
        (self.store / "cluster.tar").unlink(missing_ok=True)
        (self.store / "cluster.tar").symlink_to(self.archive)
        for leftover in (self.controller, self.store / "controller"):
            shutil.rmtree(leftover, ignore_errors=True)  # absent on the first run
        done = offline_controller.install(self.store, self.archive.with_suffix(CHECKSUM).read_text())
        assert done.returncode == 0, done.stdout + done.stderr

    def start(self, playbook: str, *arguments: str, more: Mapping[str, str] = MappingProxyType({})) -> PlaybookRun:
        log = self.folder / f"{self.name}-{len(self.logs):02d}-{playbook}.log"
        self.logs.append(log)
        arguments += (f"--extra-vars=kube_bundle={self.bundle}",) if self.bundle else ()
        if self.bundle and (pin := self.bundle.with_suffix(CHECKSUM)).exists():
            arguments += (f"--extra-vars=kube_bundle_checksum={pin.read_text()}",)
        return PlaybookRun(self.inventory.path, playbook, log, *arguments, more=more, controller=self.controller)

    def install(self, record: str) -> Installation:
        """Run cluster.yml, and record its figures under this name."""
        cost = self.store / "cost.json"
        more = {"ANSIBLE_CALLBACKS_ENABLED": "quorum.kubernetes.cost", "QUORUM_COST_FILE": str(cost)}
        with self.start("cluster.yml", more=more) as playbook, Memory(playbook.pid) as memory:
            outcome = playbook.wait(RUN_MINUTES * MINUTE)
        assert outcome.rc == 0, playbook.tail()
        figures = Installation(outcome.seconds, memory.mib, json.loads(cost.read_bytes())["round_trips"])
        (self.store / f"{record}.json").write_text(json.dumps(figures), encoding="utf-8")
        self.wait_healthy()
        return figures

    def recorded(self, record: str) -> Installation:
        return Installation(*json.loads((self.store / f"{record}.json").read_bytes()))

    def receivers(self) -> set[str]:
        """The hosts to which the last run has copied a file. Modules are pipelined."""
        addresses = re.findall(r"^<(\S+)> PUT ", self.last_log(), re.MULTILINE)
        return {host.name for host in self.inventory.hosts.values() if host.address in addresses}
