# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Restore kubeadm's API objects with its own phases. After an interruption, the next run restores the rest."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from .._api import admission
from .._api.kubectl import Kubectl
from .._api.ownership import kubeadm_addon_owner
from .._core import log_lines, paths
from .._core.addresses import server_url
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import RUN_DIRECTORY, masked
from .._core.runner import Runner
from .._core.temporary import private_file
from .._dns import dns_patch
from .._etcd import data_guard
from .._kubeadm import (
    cluster_facts,
    cluster_objects,
    config_facts,
    derived_config,
    disk_facts,
    documents,
    drift,
    kubelet_patch,
    stale_config,
)
from .._kubeadm.cluster_objects import ADDONS, ADMIN_BINDING, ADMINS, BOOTSTRAP_TOKEN, CLUSTER_INFO, ClusterObject
from .._kubeadm.documents import Document
from .._kubeadm.drift import Configuration
from . import addon_manifests

KUBEADM_SECONDS = 300
#: The group that the API server authorizes without RBAC.
SUPERUSERS = "system:masters"


class Repair:
    """Repairs the cluster through this control plane's API server. `desired` is the inventory's configuration."""

    def __init__(self, runner: Runner, disk: Disk, desired: Configuration) -> None:
        self._runner = runner
        self._disk = disk
        self._desired = desired
        on_disk = disk_facts.read(disk)
        if on_disk.api is None:
            raise QuorumError(
                "E2210",
                "kubeadm's API objects cannot be restored from this host because it has no API server",
                "run this task on a control plane",
            )
        # If this process is killed, the next LongCommand deletes its leftover run-* files.
        self._private_file = partial(private_file, disk.path(RUN_DIRECTORY), "run-repair-")
        self._server = server_url(*on_disk.api)
        self._kubectl = cluster_facts.local_kubectl(runner, on_disk.api)
        self._init = documents.node_init_configuration(on_disk.node_name, on_disk.api, on_disk.runtime)
        self._init["bootstrapTokens"] = documents.short_lived_tokens("repair")

    def is_locked_out(self) -> bool:
        """Whether the API server authenticates admin.conf but denies its requests."""
        return cluster_objects.is_forbidden([self._kubectl.run(["get", "--raw", "/api/v1/nodes?limit=1"]).stderr])

    def missing(self) -> list[str]:
        return cluster_objects.missing_objects(self._kubectl)

    def restore_access(self) -> None:
        """Create the ClusterRoleBinding for admin.conf. Only the host that ran kubeadm init has super-admin.conf."""
        create_args = ["create", "clusterrolebinding", ADMINS, "--clusterrole=cluster-admin", f"--group={ADMINS}"]
        result = Kubectl(self._runner, paths.SUPER_ADMIN_CONF, self._server).run_once(create_args)
        if not result.ok and "already exists" not in result.stderr and self._disk.has_content(f"{paths.PKI}/ca.key"):
            kubeconfig_args = [
                "kubeconfig",
                "user",
                "--client-name=quorum-repair",
                f"--org={SUPERUSERS}",
                "--validity-period=10m",
            ]
            with self._private_file(self._run_kubeadm(kubeconfig_args, [self._running_cluster()])) as kubeconfig:
                result = Kubectl(self._runner, kubeconfig, self._server).run_once(create_args)
        if self.is_locked_out():
            problem = (
                f"the API server denies requests made with admin.conf, and {ADMIN_BINDING} could not be restored: "
                f"{result.reason()}"
            )
            fix = f"use super-admin.conf to bind the ClusterRole cluster-admin to the group {ADMINS}"
            raise QuorumError("E2213", problem, fix)

    def restore(self, objects: Sequence[ClusterObject]) -> None:
        """Create these objects, and verify that they exist."""
        configuration = self._configuration()
        for phase in dict.fromkeys(one.phase for one in objects):
            if phase in ADDONS:
                self._restore_addon(phase, configuration, [one for one in objects if one.phase == phase])
            elif phase == BOOTSTRAP_TOKEN:
                self._restore_bootstrap_objects(configuration)
            else:
                self._run_phase(phase, configuration)
        absent = self.missing()
        still_missing = [str(one) for one in objects if str(one) in absent]
        if still_missing:
            fix = "find out what deletes them (a GitOps controller, for example), and run again"
            raise QuorumError(
                "E2215",
                f"these objects are still missing after kubeadm recreated them: {', '.join(still_missing)}",
                fix,
            )

    def refresh(self, version: str, upgrade_addons: bool, check_mode: bool) -> bool:
        """Store `version` and this host's settings in kubeadm-config. Returns whether it was out of date.

        The add-ons come first, so that a run that is interrupted still finds the old version.
        """
        stored = self._configuration()
        running = config_facts.running(self._kubectl, self._disk)
        cluster = stale_config.refreshed(stored.cluster, self._desired.cluster, running)
        cluster["kubernetesVersion"] = f"v{version}"
        stale_config.refresh_etcd_tag(cluster, self._disk.read(paths.manifest(drift.ETCD)))
        if cluster != stored.cluster and not check_mode:
            if upgrade_addons:
                self._upgrade_addons(replace(stored, cluster=cluster))
            self._run_phase(cluster_objects.KUBEADM_CONFIG, replace(stored, cluster=cluster))
        return cluster != stored.cluster

    def _upgrade_addons(self, configuration: Configuration) -> None:
        """Do what `kubeadm upgrade` does on the last control plane."""
        disabled = [
            one
            for each in (configuration, self._desired)
            for one in cluster_objects.disabled_addon_phases(each.cluster)
        ]
        dns_patch.write(self._kubectl, self._disk)
        for phase, live in cluster_objects.addon_workloads(self._kubectl).items():
            if phase not in disabled and not kubeadm_addon_owner(live):
                if phase == cluster_objects.COREDNS:
                    dns_patch.protect_corefile(self._kubectl)
                self._run_phase(phase, configuration)
        self._disk.remove(dns_patch.PATH)

    def _configuration(self) -> Configuration:
        """The stored configuration, or else the running one. A repair must not apply pending inventory changes."""
        stored = config_facts.stored(self._kubectl)
        kubelet = stored.kubelet
        if not kubelet:
            (running,) = self._kubectl.yaml_to_json([self._disk.read(paths.KUBELET_CONFIG)])
            host_specific = set(drift.HOST_SPECIFIC).difference(self._desired.kubelet)
            kubelet = {name: value for name, value in running.items() if name not in host_specific}
            for name in kubelet_patch.read(self._disk):  # this node's own settings must not spread to the others
                kubelet.pop(name, None)
                if name in self._desired.kubelet:
                    kubelet[name] = self._desired.kubelet[name]
        return Configuration(stored.cluster or self._running_cluster(), kubelet, stored.proxy or self._desired.proxy)

    def _running_cluster(self) -> Document:
        """The inventory's ClusterConfiguration, with the running values of fields that a repair must not change."""
        running = derived_config.read(self._disk)
        running.pop("controllerManager", None)  # the derived section has only the node CIDR mask flags
        merged = documents.merge(self._desired.cluster, running)
        if "external" in running.get("etcd", {}):
            merged["etcd"].pop("local", None)
        return dict(merged)

    def _restore_addon(self, phase: str, configuration: Configuration, objects: Sequence[ClusterObject]) -> None:
        """Create an add-on's missing objects. kubeadm only prints them, so that it overwrites no existing one."""
        cluster_config = documents.merge(configuration.cluster, {ADDONS[phase]: {"disabled": False}})
        output = self._run_phase(
            phase, Configuration(cluster_config, proxy=configuration.proxy), addon_manifests.option(configuration)
        )
        manifests = self._kubectl.yaml_to_json(addon_manifests.parse(output))
        by_name = {(one["kind"], one["metadata"]["name"]): one for one in manifests}
        for one in objects:
            if (one.kind, one.name) in by_name:
                self._kubectl.checked(["create", "-f", "-"], stdin=json.dumps(by_name[one.kind, one.name]))
        workload = next(one for one in cluster_objects.OBJECTS if one.phase == phase and one.is_workload)
        # Running pods must restart, because their tokens are bound to the deleted ServiceAccount.
        if workload not in objects and any(one.kind == "ServiceAccount" for one in objects):
            restart = ["rollout", "restart", workload.kind.lower(), workload.name, "-n", workload.namespace]
            self._kubectl.checked(restart)

    def _restore_bootstrap_objects(self, configuration: Configuration) -> None:
        """Run the bootstrap-token phase, but preserve an existing cluster-info, which may have a second CA."""
        cluster_info = self._kubectl.config_map(CLUSTER_INFO.name, CLUSTER_INFO.namespace) or {}
        self._run_phase(BOOTSTRAP_TOKEN, configuration, "--skip-token-print")
        kubeconfig = (cluster_info.get("data") or {}).get("kubeconfig")
        if kubeconfig:
            patch = {"data": {"kubeconfig": kubeconfig}}
            self._kubectl.patch("configmap", CLUSTER_INFO.name, patch, CLUSTER_INFO.namespace, "merge")

    def _run_phase(self, phase: str, configuration: Configuration, *options: str) -> str:
        config = [self._init, *filter(None, (configuration.cluster, configuration.kubelet, configuration.proxy))]
        patched = data_guard.with_patches(config) if self._disk.exists(data_guard.PATCHES) else config
        return self._run_kubeadm(["init", "phase", *phase.split(), *options], patched)

    def _run_kubeadm(self, arguments: Sequence[str], config: Sequence[Document]) -> str:
        with self._private_file(documents.to_text(config)) as path:
            result = self._runner.run(["kubeadm", *arguments, f"--config={path}"], timeout=KUBEADM_SECONDS)
        if rejection := admission.rejection(result):
            raise rejection.error(f"kubeadm {' '.join(arguments)}")
        if not result.ok:
            lines = [line for line in masked(result.stderr).splitlines() if not line.startswith("To see the stack")]
            problem = (
                f"kubeadm {' '.join(arguments)} failed: {log_lines.exit_reason(lines) or f'exit status {result.rc}'}"
            )
            raise QuorumError("E2214", problem, "fix the reported error, and run again")
        return result.stdout
