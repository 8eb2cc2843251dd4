# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Restores kubeadm's API objects with kubeadm's own phases. After an interruption the next run finds what is left."""

from __future__ import annotations

import contextlib
import json
import os
import re
import tempfile
from collections.abc import Iterator, Sequence

from ..api.kubectl import Kubectl
from ..core import paths
from ..core.addresses import server_url
from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.last_words import of as telling_line
from ..core.long_command import RUN_DIRECTORY, masked
from ..core.module import Json
from ..core.runner import Runner
from ..etcd import lost_data
from . import cluster_facts, cluster_objects, config_facts, disk_facts, documents, drift, running_cluster
from .cluster_objects import ADDONS, ADMIN_BINDING, ADMINS, BOOTSTRAP_TOKEN, CLUSTER_INFO, ClusterObject
from .drift import Configuration

KUBEADM_SECONDS = 300
#: The group that the API server authorizes without RBAC.
SUPERUSERS = "system:masters"
# Before the DaemonSet of kube-proxy, kubeadm prints no line break after the separator.
_DOCUMENT_START = re.compile(r"^---", re.MULTILINE)


class Repair:
    """The cluster as this control plane's own API server has it. `wanted` is the inventory's configuration."""

    def __init__(self, runner: Runner, disk: Disk, wanted: Configuration) -> None:
        self._runner = runner
        self._disk = disk
        self._wanted = wanted
        on_disk = disk_facts.read(disk)
        if on_disk.api is None:
            raise QuorumError("E2210", "this host has no API server", "run this on a control plane")
        self._server = server_url(*on_disk.api)
        self._kubectl = cluster_facts.local_kubectl(runner, on_disk.api)
        self._init = documents.of_node(on_disk.node_name, on_disk.api)
        # The phase bootstrap-token always creates a token, by default one that is valid for 24 hours.
        self._init["bootstrapTokens"] = [{"ttl": "1m0s", "description": f"{documents.TOKEN_DESCRIPTION} repair"}]

    def is_locked_out(self) -> bool:
        """Whether the API server authenticates admin.conf and refuses its requests."""
        return cluster_objects.is_forbidden([self._kubectl.run(["get", "--raw", "/api/v1/nodes?limit=1"]).stderr])

    def missing(self) -> list[str]:
        """The objects that do not exist."""
        return cluster_objects.missing(self._kubectl)

    def restore_access(self) -> None:
        """Create the ClusterRoleBinding of admin.conf. Only the host of kubeadm init has super-admin.conf."""
        create = ["create", "clusterrolebinding", ADMINS, "--clusterrole=cluster-admin", f"--group={ADMINS}"]
        result = Kubectl(self._runner, paths.SUPER_ADMIN_CONF, self._server).run_once(create)
        if not result.ok and "already exists" not in result.stderr and self._disk.filled(f"{paths.PKI}/ca.key"):
            user = ["kubeconfig", "user", "--client-name=quorum-repair", f"--org={SUPERUSERS}", "--validity-period=10m"]
            with self._private_file(self._kubeadm(user, [self._running_cluster()])) as kubeconfig:
                result = Kubectl(self._runner, kubeconfig, self._server).run_once(create)
        if self.is_locked_out():
            seen = f"the API server refuses admin.conf, and the {ADMIN_BINDING} was not restored: {result.reason()}"
            fix = f"with super-admin.conf, let that binding grant the ClusterRole cluster-admin to the group {ADMINS}"
            raise QuorumError("E2213", seen, fix)

    def restore(self, objects: Sequence[ClusterObject]) -> None:
        """Create these objects, and verify that they exist."""
        configuration = self._configuration()
        for phase in dict.fromkeys(one.phase for one in objects):
            if phase in ADDONS:
                self._addon(phase, configuration, [one for one in objects if one.phase == phase])
            elif phase == BOOTSTRAP_TOKEN:
                self._bootstrap(configuration)
            else:
                self._phase(phase, configuration)
        absent = self.missing()
        left = [str(one) for one in objects if str(one) in absent]
        if left:
            fix = "find out what deletes them (a GitOps controller, for example), and run again"
            raise QuorumError("E2215", f"still missing after kubeadm's phases: {', '.join(left)}", fix)

    def _configuration(self) -> Configuration:
        """What is stored, or else what runs: changed settings are rolled out afterwards, one host at a time."""
        stored = config_facts.kept(self._kubectl)
        kubelet = stored.kubelet
        if not kubelet:
            (running,) = self._kubectl.yaml_to_json([self._disk.read(paths.KUBELET_CONFIG)])
            own = set(drift.HOSTS_OWN).difference(self._wanted.kubelet)
            kubelet = {name: value for name, value in running.items() if name not in own}
        return Configuration(stored.cluster or self._running_cluster(), kubelet, stored.proxy or self._wanted.proxy)

    def _running_cluster(self) -> Json:
        """The inventory's ClusterConfiguration, with what only another playbook or a confirmation may change."""
        running = running_cluster.read(self._disk)
        running.pop("controllerManager", None)  # only a part of its flags
        merged: Json = documents.merge(self._wanted.cluster, running)
        if "external" in running.get("etcd", {}):
            merged["etcd"].pop("local", None)
        return merged

    def _addon(self, phase: str, configuration: Configuration, objects: Sequence[ClusterObject]) -> None:
        """Create the missing objects of an add-on. kubeadm only prints them, because it would overwrite the others."""
        enabled = documents.merge(configuration.cluster, {ADDONS[phase]: {"disabled": False}})
        printed = self._phase(phase, Configuration(enabled, proxy=configuration.proxy), "--print-manifest")
        # What comes before the first document is kubeadm's log.
        manifests = self._kubectl.yaml_to_json([text for text in _DOCUMENT_START.split(printed)[1:] if text.strip()])
        found = {(one["kind"], one["metadata"]["name"]): one for one in manifests}
        for one in objects:
            if (one.kind, one.name) in found:
                self._kubectl.checked(["create", "-f", "-"], stdin=json.dumps(found[one.kind, one.name]))
        workload = next(one for one in cluster_objects.OBJECTS if one.phase == phase and one.is_workload)
        # The tokens of running pods are bound to the ServiceAccount that was deleted.
        if workload not in objects and any(one.kind == "ServiceAccount" for one in objects):
            self._kubectl.checked(
                ["rollout", "restart", workload.kind.lower(), workload.name, "-n", workload.namespace]
            )

    def _bootstrap(self, configuration: Configuration) -> None:
        """kubeadm rewrites cluster-info from admin.conf. An existing one may have more, such as a second CA."""
        before = self._kubectl.get("configmap", CLUSTER_INFO.name, CLUSTER_INFO.namespace) or {}
        self._phase(BOOTSTRAP_TOKEN, configuration, "--skip-token-print")
        kubeconfig = (before.get("data") or {}).get("kubeconfig")
        if kubeconfig:
            patch = {"data": {"kubeconfig": kubeconfig}}
            self._kubectl.patch("configmap", CLUSTER_INFO.name, patch, CLUSTER_INFO.namespace, "merge")

    def _phase(self, phase: str, configuration: Configuration, *options: str) -> str:
        found = [self._init, *filter(None, (configuration.cluster, configuration.kubelet, configuration.proxy))]
        patched = lost_data.with_patches(found) if self._disk.exists(lost_data.PATCHES) else found
        return self._kubeadm(["init", "phase", *phase.split(), *options], patched)

    def _kubeadm(self, arguments: Sequence[str], found: Sequence[Json]) -> str:
        with self._private_file(documents.to_text(found)) as path:
            result = self._runner.run(["kubeadm", *arguments, f"--config={path}"], timeout=KUBEADM_SECONDS)
        if not result.ok:
            lines = [line for line in masked(result.stderr).splitlines() if not line.startswith("To see the stack")]
            seen = f"kubeadm {' '.join(arguments)} failed: {telling_line(lines) or f'exit status {result.rc}'}"
            raise QuorumError("E2214", seen, "correct the cause, and run again")
        return result.stdout

    @contextlib.contextmanager
    def _private_file(self, text: str) -> Iterator[str]:
        """A file that only root can read, on a tmpfs. The next long command removes one that a killed run has left."""
        directory = self._disk.path(RUN_DIRECTORY)
        os.makedirs(directory, mode=0o700, exist_ok=True)
        with tempfile.NamedTemporaryFile("w", dir=directory, prefix="run-repair-", encoding="utf-8") as file:
            file.write(text)
            file.flush()
            yield file.name
