# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What each host needs from the bundle in this run, and whether the bundle was built for these hosts."""

import os
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from urllib.parse import urlsplit

from ...module_utils._core import versions
from ...module_utils._core.errors import QuorumError
from ...module_utils._facts.model import HostFacts
from ...module_utils._host import baseline
from ...module_utils._host_setup.delivery import BACKUP, EVERYTHING, UPDATES, Needs
from ...module_utils._kubeadm import defaults, documents
from ...module_utils._kubeadm.host_state import NONE
from ...module_utils._runtime.images import Image, parse_reference
from .._inventory.model import Inventory
from .._plan import cluster as plan_cluster
from .._plan import container_runtime, downloads, state
from .._plan.model import Plan
from . import systems
from .manifest import Manifest, step_path
from .reader import Bundle

GROUP = "quorum_bundle"
#: The playbooks that install something.
SCOPES = {**dict.fromkeys(("cluster", "upgrade", "restore", "adopt"), EVERYTHING), "backup": BACKUP, "patch": UPDATES}
_PULLS_ALWAYS = re.compile(r"""imagePullPolicy["']?: *["']?Always""")


@dataclass(frozen=True)
class Demand:
    """A run with kube_bundle. `hosts` are those that it may change."""

    inventory: Inventory
    facts: Mapping[str, HostFacts]
    plan: Plan
    playbook: str
    hosts: Collection[str]
    manifests: Collection[str] = ()  # the contents of the user's
    after_restore: bool = False
    recorded: Collection[str] = ()  # the checksums that apply without kube_bundle_checksum

    def check(self, later_steps: Collection[str] = ()) -> tuple[dict[str, Needs], list[str]]:
        """The needs of each host, and warnings. Raises QuorumError if the run depends on an unusable bundle."""
        if self.playbook not in SCOPES:
            return {}, []
        try:
            last = self._verified_bundle()
            for version in (*later_steps, self._version):
                self._require_match(bundle := _for_step(last, version), version, bool(later_steps))
        except QuorumError as error:
            if any(map(self._is_required, self.hosts)):
                raise
            return {}, [str(QuorumError("W2461", f"kube_bundle is not used: {error.problem}", error.fix))]
        warnings = [*self._pull_warnings(bundle.manifest), *self._uncertain_warnings(bundle.manifest)]
        return {host: self._needs(bundle, host) for host in self.hosts}, warnings

    def _verified_bundle(self) -> Bundle:
        if "kube_bundle_checksum" in self.inventory.invalid:  # it reads as unset, which would accept any bundle
            fix = "set it to the value that bundle.yml printed"
            raise QuorumError("E2463", "kube_bundle_checksum is invalid, so the bundle cannot be verified", fix)
        path = os.path.abspath(os.path.expanduser(self.inventory.text("kube_bundle")))
        pinned = self.inventory.text("kube_bundle_checksum")
        bundle = Bundle(path, pinned) if pinned else Bundle(path, *self.recorded)
        bundle.verify()
        return bundle

    @cached_property
    def _recovers(self) -> bool:
        """Whether the hosts probably have what the run needs. A bad bundle must not block a recovery."""
        goes_back = self.playbook == "upgrade" and self.plan["upgrade"]["action"] in ("rollback", "downgrade")
        return goes_back or self.after_restore or self.plan["repair_only"] or self.playbook in ("backup", "restore")

    def _is_required(self, host: str) -> bool:
        is_blank = host in self.inventory.nodes and self.facts[host].state == NONE
        return not self._recovers or (is_blank and self.playbook in ("cluster", "restore"))

    @property
    def _version(self) -> str:
        return self.plan["versions"]["kubernetes"]

    def _require_match(self, bundle: Bundle, version: str, is_route: bool) -> None:
        if docker := [host for host in container_runtime.docker_nodes(self.inventory) if host in self.hosts]:
            problem = f"a bundle's images cannot be pinned in Docker Engine, the runtime of {', '.join(docker)}"
            raise QuorumError("E2455", problem, "use containerd, or a mirror instead of kube_bundle")
        if others := [
            host for host in self.hosts if not container_runtime.desired(self.inventory, host).is_installable
        ]:
            problem = f"a bundle's images can only be imported into containerd, which {', '.join(others)} does not use"
            raise QuorumError("E2455", problem, "use containerd, or a mirror instead of kube_bundle")
        manifest, problems, settings = bundle.manifest, [], []
        if manifest.kubernetes != version and SCOPES[self.playbook] == EVERYTHING and not self._recovers:
            problems.append(f"is for Kubernetes {manifest.kubernetes}, but this run needs {version}")
            settings.append(f"kube_upgrade_from {self._cluster_version}" if is_route else f"kube_version {version}")
        offered = [system.name for system in manifest.systems]
        lacking: dict[str, list[str]] = {}
        for host in self.hosts:
            if (system := self._system(host)) not in offered:
                lacking.setdefault(system, []).append(host)
        if lacking:
            described = ", ".join(f"{system} ({', '.join(hosts)})" for system, hosts in lacking.items())
            problems.append(f"is for {', '.join(offered)}, but not for {described}")
            settings.append(f"{', '.join(lacking)} in kube_bundle_systems")
        if problems:
            fix = f"build a bundle with {' and '.join(settings)}"
            raise QuorumError("E2455", f"the bundle {bundle.path} {'; it '.join(problems)}", fix)

    def _architecture(self, host: str) -> str:
        machine = self.facts[host].machine
        return machine["arch"] if machine else "unknown"

    def _system(self, host: str) -> str:
        release, family = self.facts[host].os, self.facts[host].family
        if not release:
            return "unknown"
        name = f"{release['id']}-{family.release(release['version_id'])}-{self._architecture(host)}"
        try:
            return systems.parse([name], family.name)[0].name
        except QuorumError:  # no bundle can be built for it
            return name

    def _needs(self, bundle: Bundle, host: str) -> Needs:
        scope, kubelet = SCOPES[self.playbook], versions.parse((self.facts[host].versions or {}).get("kubelet", ""))
        is_server = self.inventory.is_control_plane(host) or host in self.inventory.etcd_hosts
        sets_clock = scope == EVERYTHING and baseline.TIME_SYNC in self.plan["hosts"][host]["baseline"]
        return {
            "path": bundle.path,
            "manifest": bundle.sha256,
            "system": self._system(host),
            "scope": scope,
            "required": self._is_required(host),
            "in_service": is_server and self.plan["initialized"],
            "kubernetes": self._version,
            "running": [str(version) for version in (self._cluster_version, kubelet) if version],
            "packages": self._server_packages() if is_server and scope != UPDATES else [],
            "optional_packages": [baseline.TIME_PACKAGE] if sets_clock else [],
            "images": self._images(bundle.manifest, host)
            if scope == EVERYTHING and host in self.inventory.nodes
            else [],
            "files": self._files(host, scope) if is_server and scope != UPDATES else {},
        }

    @cached_property
    def _cluster_version(self) -> versions.Version | None:
        return state.version(self.inventory, self.facts)

    def _server_packages(self) -> list[str]:
        """What backups and restores use, which may run without the bundle later."""
        url = self.inventory.text("kube_backup_repository")
        transport = "openssh-client" if url.startswith("sftp:") else "ca-certificates"
        return ["openssl", *(["restic", transport] if url else [])]

    @cached_property
    def _planned_inventory(self) -> Inventory:
        """A repair runs at the cluster's versions, whatever the inventory says."""
        inventory = self.inventory.with_value("kube_version", self._version)
        return inventory.with_value("kube_etcd_version", self.plan["etcd"]["version"])

    @cached_property
    def _cluster_images(self) -> list[Image]:
        return downloads.required_images(self._planned_inventory, self.manifests)

    def _images(self, manifest: Manifest, host: str) -> list[str]:
        """Any pod but a static one may run on any node. The bundle has more, such as those of a chart."""
        images = [] if self.plan["repair_only"] else list(self._cluster_images)
        if manifest.kubernetes == self._version:
            images += [parse_reference(one.name) for one in manifest.images]
        foreign = {one.name for one in manifest.images if self._architecture(host) not in one.blobs}
        images = [image for image in images if str(image) not in foreign]
        if not self.inventory.is_control_plane(host):
            static = set(self.plan["images"]["control_plane"]).difference(self.plan["images"]["worker"])
            repositories = {(image.registry, image.path) for image in map(parse_reference, static)}
            images = [image for image in images if (image.registry, image.path) not in repositories]
        return sorted({*map(str, images), *(str(parse_reference(name)) for name in self.plan["hosts"][host]["images"])})

    def _files(self, host: str, scope: str) -> dict[str, str]:
        find = (
            downloads.files
            if scope == EVERYTHING and self.inventory.is_control_plane(host)
            else downloads.etcd_archives
        )
        files = find(self._planned_inventory, [self._architecture(host)])
        if self.playbook == "upgrade" and not self._recovers:  # backups need the tools of the etcd that it installs
            tools = plan_cluster.etcd_version(self.inventory.with_value("kube_version", self._version))
            files += downloads.etcd_archives(
                self.inventory.with_value("kube_etcd_version", tools), [self._architecture(host)]
            )
        return {file.sha256: os.path.basename(urlsplit(file.url).path) for file in files if file.sha256}

    def _uncertain_warnings(self, manifest: Manifest) -> Iterator[str]:
        """A name without a tag is rarely an image if the builder could not pull it, so every run need not repeat it."""
        bundled = {image.name for image in manifest.images}
        uncertain = downloads.uncertain_images(self._planned_inventory, self.manifests)
        lacking = [str(image) for image in uncertain if image.tag != "latest" and str(image) not in bundled]
        if lacking and self.playbook in ("cluster", "upgrade"):
            yield downloads.uncertain_warning(f"the bundle lacks {', '.join(lacking)}")

    def _pull_warnings(self, manifest: Manifest) -> Iterator[str]:
        causes = [f"the default for {image.name}" for image in manifest.images if image.name.endswith(":latest")]
        if any(map(_PULLS_ALWAYS.search, self.manifests)):
            causes.append("set in kube_manifests")
        cluster = documents.find(self.plan["configuration"], "ClusterConfiguration") or {}
        flags = (cluster.get("apiServer") or {}).get("extraArgs") or []
        if "AlwaysPullImages" in defaults.list_items(flags, "enable-admission-plugins"):
            causes.append("enforced by the admission plugin AlwaysPullImages")
        if causes and self.playbook in ("cluster", "upgrade"):
            problem = f"pods with imagePullPolicy Always do not start without a registry. It is {', '.join(causes)}"
            yield str(QuorumError("W2462", problem, "use IfNotPresent"))


def _for_step(last: Bundle, version: str) -> Bundle:
    """The verified bundle of this version if `last` names one, otherwise `last` itself."""
    if version not in last.manifest.steps:
        return last
    bundle = Bundle(str(step_path(Path(last.path).resolve(), version)), last.manifest.steps[version])
    bundle.verify()
    return bundle
