#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_upgrade
short_description: Run kubeadm upgrade on one host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs C(kubeadm upgrade apply) on the first control plane and C(kubeadm upgrade node) on every other host, as a
    systemd unit, so that it survives a lost connection. A later run waits for that unit.
  - Does nothing if the static pod manifests, the stored ClusterConfiguration and the kubelet have the new version.
  - The new version of C(kubeadm) must be installed. Upgrade the kubelet afterwards.
  - In a highly available cluster, the host's static pods restart together, after kubeadm's preflight checks, with
    manifests and certificates from kubeadm. They are rolled back if they do not become ready.
  - Saves the kubelet's files for M(quorum.kubernetes.kubelet_checkpoint).
  - kubeadm backs up etcd's data directory before the upgrade, which needs free disk space. The module removes these
    backups, including those of earlier upgrades, but only while the etcd member is healthy.
  - kubeadm applies the patches in C(/etc/kubernetes/patches). CoreDNS keeps its resources and its upstream. The
    module fails if the new manifest would start etcd on a different data directory.
  - Skips CoreDNS and kube-proxy if another tool manages them, and kube-proxy if it was removed.
extends_documentation_fragment:
  - quorum.kubernetes.kubeadm
options:
  version:
    description: The Kubernetes version to upgrade to, or an earlier patch release. etcd is never downgraded.
    type: str
    required: true
  timeouts:
    description: kubeadm's C(timeouts) (v1beta4).
    type: dict
    default: {}
  drained:
    description:
      - Whether this host's API server has been drained from the load balancers. With stacked etcd, the API server is
        then stopped before etcd, so that it closes its clients' keep-alive connections gracefully.
    type: bool
    default: false
  disabled_addons:
    description: Add-ons to skip even if the stored ClusterConfiguration does not disable them.
    type: list
    elements: str
    choices: [dns, proxy]
    default: []
  keeps_kubelet:
    description: Whether this control plane skips the kubelet of this version.
    type: bool
    default: false
  images:
    description: >-
      Internal to C(upgrade.yml). In check mode, the control plane binaries in these images validate the stored flags.
    type: list
    elements: str
    default: []
  kubelet:
    description: Internal to C(upgrade.yml). The corrected C(flags) and C(patch) of this node's kubelet.
    type: dict
    default: {}
  recover:
    description: Internal to C(upgrade.yml). Only verifies an interrupted restart of the static pods, or rolls it back.
    type: bool
    default: false
  timeout:
    description: Seconds after which kubeadm is stopped.
    type: int
    default: 1800
attributes:
  check_mode:
    support: full
    description: Reports whether C(kubeadm upgrade) would run, and why.
  diff_mode:
    support: full
    description: Shows the outdated components.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - reasons: why an upgrade was needed. Empty if there was nothing to do.
# - previous_kubelet (when the kubelet can be rolled back): the kubelet version whose files are saved, also by an
#   interrupted run.
# - kubelet_is_broken (with `recover`): whether the new kubelet is installed, but not healthy.

import contextlib
import re
from collections.abc import Callable, Iterator
from typing import cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import nodes
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.schema import Node
from ..module_utils._components import kubelet
from ..module_utils._components.static_pods import Containers
from ..module_utils._core import long_command, paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Json, Result
from ..module_utils._core.runner import Runner
from ..module_utils._dns import dns_patch
from ..module_utils._etcd import client as etcd_client
from ..module_utils._etcd import data_guard, kubeadm_copies
from ..module_utils._host import writeback
from ..module_utils._kubeadm import (
    cluster_facts,
    cluster_objects,
    config_facts,
    disk_facts,
    documents,
    drift,
    host_state,
    kubelet_patch,
    manual_changes,
    node_name,
)
from ..module_utils._kubeadm.command import CommonParams, common_options, run_module
from ..module_utils._kubeadm.journal import Journal
from ..module_utils._lifecycle import trial_commit, upgrade_flags, upgrade_kubelet, upgrade_plan, upgrade_pods
from ..module_utils._lifecycle import upgrade as kubeadm_upgrade
from ..module_utils._lifecycle.upgrade_watcher import UpgradeWatcher, restart_disturbs_applications
from ..module_utils._unmanaged import pods

Connect = Callable[[etcd_client.Credentials], etcd_client.Gateway]

TITLE = "kubeadm upgrade"
ATTEMPTS = 2
POD_SECONDS = 300  # kubeadm's default for upgradeManifests
# A new API server can serve kubelets before it has reconciled the default RBAC roles, which can take half a minute.
READYZ_WITHOUT_RBAC = "/readyz?exclude=poststarthook/rbac/bootstrap-roles"

_KUBELET_VERSION = re.compile(r"Kubernetes v(\S+)")


class Params(CommonParams):
    version: str
    timeouts: dict[str, str]
    drained: bool
    keeps_kubelet: bool
    disabled_addons: list[str]
    images: list[str]
    kubelet: Json
    recover: bool


def installed_kubelet(runner: Runner) -> str:
    found = _KUBELET_VERSION.search(runner.run(["kubelet", "--version"], timeout=20).stdout)
    return found.group(1) if found else ""


def read_versions(runner: Runner, disk: Disk, disabled_addons: list[str]) -> kubeadm_upgrade.Versions:
    manifests = {
        name: kubeadm_upgrade.manifest_tag(disk.read(paths.manifest(name)))
        for name in host_state.static_pods(disk.has_content)
    }
    kubelet_version = installed_kubelet(runner)
    if paths.API_SERVER not in manifests:
        return kubeadm_upgrade.Versions(manifests, kubelet_version)
    kubectl = DirectKubectl(runner)
    control_planes = cast(list[Node], kubectl.list("nodes", selector=nodes.CONTROL_PLANE_LABEL))
    kubelet_versions = tuple(nodes.summary(node)["version"] for node in control_planes)
    return kubeadm_upgrade.Versions(
        manifests,
        kubelet_version,
        cluster_facts.configured_version(kubectl),
        kubelet_versions,
        kubeadm_upgrade.proxy_version(kubectl, disabled_addons),
    )


def require_kubeadm_version(runner: Runner, version: str) -> None:
    """Raise QuorumError unless kubeadm has the new version, because it can only upgrade to its own version."""
    installed = runner.run(["kubeadm", "version", "--output=short"], timeout=20).stdout.strip().lstrip("v")
    if installed != version:
        problem = f"kubeadm {version} is required, but this host has {installed or 'no kubeadm'}"
        raise QuorumError("E2560", problem, f"install kubeadm {version} first")


def refuse_moved_data(runner: Runner, disk: Disk) -> None:
    """Raise QuorumError if kubeadm's manifest would start this host's etcd member on another directory."""
    kubectl = DirectKubectl(runner)
    moved = manual_changes.moved_data(config_facts.running(kubectl, disk), config_facts.stored(kubectl))
    manual_changes.refuse_moved_data(moved)


def remove_copies(disk: Disk, connect: Connect) -> None:
    """Remove kubeadm's backups of etcd's data if this host's member is healthy."""
    connection = etcd_client.api_server_connection(disk.read(paths.API_SERVER_MANIFEST))
    if connection is None:
        return
    endpoints, credentials = connection
    try:
        healthy = etcd_client.local_member(connect(credentials), endpoints[0]).healthy
    except QuorumError:
        return
    if healthy:
        kubeadm_copies.remove(disk)


@contextlib.contextmanager
def recording_failure(disk: Disk) -> Iterator[None]:
    try:
        yield
    except QuorumError:
        upgrade_kubelet.record_failure(disk)
        raise


def pod_upgrade(params: Params, runner: Runner, disk: Disk, command: LongCommand) -> upgrade_pods.PodUpgrade:
    timeout = documents.seconds(params["timeouts"].get("upgradeManifests")) or POD_SECONDS
    return upgrade_pods.PodUpgrade(runner, disk, command, timeout)


def recover(params: Params, check_mode: bool, runner: Runner, disk: Disk, command: LongCommand) -> Result:
    """Resolve what an interrupted run has left unverified on a control plane; return the module's result."""
    if not check_mode:
        with command.sequence(params["timeout"]), recording_failure(disk):
            pod_upgrade(params, runner, disk, command).recover()
    previous = upgrade_kubelet.previous_version(disk, params["version"])
    is_broken = bool(previous and installed_kubelet(runner) == params["version"] and kubelet.health_error(disk))
    return {"changed": False, "kubelet_is_broken": is_broken, **({"previous_kubelet": previous} if previous else {})}


def upgrade(
    params: Params,
    check_mode: bool,
    runner: Runner,
    disk: Disk,
    command: LongCommand,
    connect: Connect = etcd_client.HttpGateway,
) -> Result:
    """Run ``kubeadm upgrade`` if this host needs it; return the module's result."""
    version = params["version"]
    waited = command.wait_for_running(params["timeout"])
    if params.get("recover"):
        return recover(params, check_mode, runner, disk, command)
    versions = read_versions(runner, disk, params["disabled_addons"])
    reasons = kubeadm_upgrade.reasons(versions, version)
    reasons += [f"{name} is still in the trial" for name in trial_commit.emulating_components(disk)]
    result: Result = {"changed": waited or bool(reasons), "reasons": reasons}
    if reasons:
        result["diff"] = {"before": "".join(f"{reason}\n" for reason in reasons), "after": f"{version}\n"}
        if upgrade_plan.ETCD in versions.manifests:
            refuse_moved_data(runner, disk)
            kubeadm_copies.require_space_for_copy(disk)
        if check_mode:
            upgrade_flags.require_accepted(runner, disk, params.get("images", ()))
        else:
            require_kubeadm_version(runner, version)
            if versions.control_plane:
                dns_patch.write(DirectKubectl(runner), disk)
            with command.sequence(params["timeout"]), trial_commit.without_patches(disk), recording_failure(disk):
                run(params, runner, disk, command, versions, connect)
            disk.remove(dns_patch.PATH)
    if not check_mode:
        pods.restart_stale(runner, disk, POD_SECONDS)
    if previous := upgrade_kubelet.previous_version(disk, version):
        result["previous_kubelet"] = previous
    return result


def run(
    params: Params,
    runner: Runner,
    disk: Disk,
    command: LongCommand,
    versions: kubeadm_upgrade.Versions,
    connect: Connect,
) -> None:
    """Prepare the host, and run kubeadm. Raises QuorumError if it fails."""
    version = params["version"]
    skipped: dict[str, str] = {}
    if versions.control_plane:
        workloads = cluster_objects.addon_workloads(DirectKubectl(runner))
        skipped = kubeadm_upgrade.skipped_addons(workloads, params["disabled_addons"])
        skipped |= trial_commit.postponed_addons(DirectKubectl(runner), disk)
        if cluster_objects.COREDNS not in skipped:
            dns_patch.protect_corefile(DirectKubectl(runner))
    if upgrade_plan.ETCD in versions.manifests:
        kubeadm_upgrade.ensure_raft_snapshot(disk)
        data_guard.protect(disk)
    node_name.pin(disk)  # the kubelet restarts after the upgrade
    upgrade_kubelet.save(disk, versions.kubelet, version)
    if corrected := params.get("kubelet"):
        kubelet_patch.write(disk, corrected["patch"])
    upgrade_kubelet.remove_obsolete_flags(disk, version)
    upgrade_kubelet.annotate_cri_socket(runner, disk)
    journal = Journal(disk)
    for part in set(journal.unverified()) - {drift.PROXY_MAP}:
        journal.end(part)  # a later rollback must not restore a file of the old version
    argv = kubeadm_upgrade.command(versions, version, command.config_path, params.get("keeps_kubelet", False))

    # The joint restart restarts the kubelet three times. One that was interrupted has to be finished.
    spares_kubelet = versions.control_plane and restart_disturbs_applications(runner, disk)
    may_restart_jointly = not spares_kubelet or disk.exists(upgrade_pods.PREVIOUS)

    def kubeadm(*phase: str) -> None:
        """Run one phase or all, and retry once after a transient error."""
        config = kubeadm_upgrade.configuration(version, params["ignore_preflight_errors"], params["timeouts"], skipped)
        text = documents.to_text(data_guard.with_existing_patches(disk, [config]))
        for attempt in range(1, ATTEMPTS + 1):
            remove_copies(disk, connect)
            with writeback.batched_sync(runner, disk, paths.KUBEADM_SCRATCH):  # kubeadm copies etcd's data there
                watcher = upgrade_watcher(runner, disk, spares_kubelet)
                outcome = command.run(
                    TITLE, [*argv[:3], *phase, *argv[3:]], params["timeout"], config=text, meanwhile=watcher
                )
            if outcome.ok:
                return
            if attempt == ATTEMPTS or not kubeadm_upgrade.is_transient(long_command.reason(outcome)):
                raise long_command.failure(" ".join(argv[:3]), outcome, command.log_path, "E2561")

    has_new_pods = False
    if may_restart_jointly and upgrade_pods.is_applicable(disk, versions, version):
        kubeadm("phase", "preflight")
        skipped["preflight"] = "it has passed"
        has_new_pods = pod_upgrade(params, runner, disk, command).run(version)
    restarts_etcd = upgrade_plan.ETCD in versions.manifests and not has_new_pods
    if restarts_etcd and params["drained"] and len(versions.control_planes) > 1:  # kubeadm needs an API server
        Containers(runner).drain_api_server()
    kubeadm()
    if corrected:  # only the kubelet's next restart has a rollback, and the static pods have needed it until now
        journal.write(paths.KUBELET_FLAGS, drift.flags_text(disk.read(paths.KUBELET_FLAGS), corrected["flags"]))
    upgrade_pods.discard(disk)
    remove_copies(disk, connect)


def upgrade_watcher(runner: Runner, disk: Disk, spares_kubelet: bool) -> UpgradeWatcher:
    """The UpgradeWatcher for this host. On a worker it finds no manifests and does nothing."""
    api = disk_facts.read(disk).api or ("", "")
    ca_path = disk.path(paths.CA_CERTIFICATE)

    def serves_nodes() -> bool:
        return not cluster_facts.readyz(*api, ca_path, timeout=1, path=READYZ_WITHOUT_RBAC)

    return UpgradeWatcher(runner, disk, Containers(runner), serves_nodes, spares_kubelet)


def main() -> None:
    options = {
        "version": {"type": "str", "required": True},
        "timeouts": {"type": "dict", "default": {}},
        "drained": {"type": "bool", "default": False},
        "keeps_kubelet": {"type": "bool", "default": False},
        "disabled_addons": {"type": "list", "elements": "str", "choices": ["dns", "proxy"], "default": []},
        "images": {"type": "list", "elements": "str", "default": []},
        "kubelet": {"type": "dict", "default": {}},
        "recover": {"type": "bool", "default": False},
    }
    module = AnsibleModule(argument_spec={**options, **common_options(timeout=1800)}, supports_check_mode=True)
    run_module(module, upgrade)


if __name__ == "__main__":
    main()
