#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kubeadm_config.

Changes are grouped by part: a unit of configuration that is applied on its own, such as a static pod manifest or a
ConfigMap. The module option `part` selects which of these to apply.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_config
short_description: Change the configuration of a running cluster, one host at a time (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Changes arguments, mounts and environment of static pods, the API server's SANs, and the kubelet's configuration
    and flags, with kubeadm's phases where they exist. Correct settings are left alone, so an interrupted run can
    be repeated.
  - Moves the static pods, kube-proxy and CoreDNS to a new C(imageRepository). Pull the images first.
  - Waits until each changed component is healthy; the kubelet must renew the node's Lease. If a component crashes or
    does not start, its previous file is restored and verified, and the module fails with the component's reason.
  - The previous file is saved in C(/etc/kubernetes/tmp/quorum-previous) until the change is verified. After an
    interruption, the next run verifies the change or rolls it back.
  - Refuses to drop flags and mounts that were added to a manifest manually (see O(overwrite)), and to start etcd on
    another data directory.
  - Before a kubeconfig is pointed at a new endpoint, an API server of this cluster must be reachable there.
  - Removes arguments, mounts and SANs that were set earlier and are no longer in O(documents). Other settings of the
    kubelet and kube-proxy, and other flags in C(kubeadm-flags.env), are reset to their defaults, even if set manually.
    The file C(/etc/default/kubelet) is left alone.
options:
  documents:
    description: >-
      kubeadm's configuration for C(init), from P(quorum.kubernetes.kubeadm_documents#filter). The module reads
      ClusterConfiguration, KubeletConfiguration and KubeProxyConfiguration.
    type: list
    elements: dict
    required: true
  kubelet_extra_args:
    description: Extra flags of this host's kubelet, each with C(name) and C(value).
    type: list
    elements: dict
    default: []
  kubelet_patch:
    description: >-
      Settings of this host's kubelet that override the KubeletConfiguration. Once verified, they are stored as a
      kubeadm patch for upgrades. If omitted, the stored ones are kept.
    type: dict
  files:
    description:
      - Configuration files of the control plane components, from P(quorum.kubernetes.control_plane_files#lookup).
      - The API server reloads a changed file where it can. Otherwise the components that read the file are restarted.
        If that fails, the previous content is restored.
    type: list
    elements: dict
    default: []
    suboptions:
      path: {description: Path on the host., type: str, required: true}
      content: {description: The text of the file., type: str, required: true}
      mode: {description: Permissions in octal., type: str, default: "0600"}
      secret: {description: Whether the content is hidden from diffs., type: bool, default: true}
  part:
    description:
      - V(host) changes this host. A control plane first stores the kubelet's configuration in the cluster, where all
        nodes read it.
      - V(cluster) stores kubeadm's configuration in the cluster, for joins and upgrades, and changes kube-proxy. Use it
        on a control plane after all control planes were changed.
      - V(kubeconfigs) points the kubeconfigs of a control plane at the endpoint. Use it after V(cluster). On workers,
        V(host) includes this step.
      - V(kubelet) changes only this host's kubelet, and does not read or store anything in the cluster. Use it to try a
        setting on a worker before V(host) on the control planes.
      - V(files) only writes O(files). Use it on a new control plane before C(kubeadm init) or C(kubeadm join).
      - V(unverified) only verifies or rolls back an interrupted change. All other values do that first.
      - V(record) is internal to C(upgrade.yml). It records the stored settings that O(documents) lack.
    type: str
    choices: [host, cluster, kubeconfigs, kubelet, files, unverified, record]
    default: host
  overwrite:
    description: Whether to discard manual changes to static pod manifests. A moved etcd data directory is never reset.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for each changed component to become healthy.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Reports what would be changed.
  diff_mode:
    support: full
    description: Shows the settings that are added and removed, for each component, file or ConfigMap.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - changes: the added (`+`) and removed (`-`) settings by component, file or ConfigMap, also in check mode.
# - unverified: for each interrupted change, `verified` or why it was rolled back. `pending` in check mode.

import contextlib
from collections.abc import Container, Mapping, Sequence
from dataclasses import replace
from typing import cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import oidc_discovery
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._components import mirror_pods
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Json, Result, finish, warn
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._kubeadm import config_facts, drift, manual_changes
from ..module_utils._kubeadm.control_plane_files import RELOAD, RESTART, File
from ..module_utils._kubeadm.drift import Configuration
from ..module_utils._lifecycle import kube_proxy, token_expiration
from ..module_utils._lifecycle.reconfiguration import Host
from ..module_utils._pki import kubeconfigs
from ..module_utils._unmanaged import pods as unmanaged_pods

PREVIOUS_RUN_TIMEOUT = 900  # seconds to wait for commands that an interrupted run has left running
HOST = "host"
CLUSTER = "cluster"
KUBECONFIGS = "kubeconfigs"
KUBELET = "kubelet"
FILES = "files"
UNVERIFIED = "unverified"
RECORD = "record"


def run(params: Json, check_mode: bool, kubectl: Kubectl | None, host: Host) -> Result:
    """Apply the configuration and return the module's result. `kubectl` is None on workers."""
    # Resolve an interrupted change first, because it may have stopped the only API server.
    interrupted = [] if params["part"] == FILES else host.unverified()
    unverified = {part: "pending" if check_mode else host.resume(part) for part in interrupted}
    changes = {} if params["part"] == UNVERIFIED else converge(params, check_mode, kubectl, host)
    lines = [f"{part}: interrupted change: {outcome}\n" for part, outcome in unverified.items()]
    lines += [f"{part}: {line}\n" for part, diff in changes.items() for line in diff]
    return {"changed": bool(lines), "changes": changes, "unverified": unverified, "diff": {"prepared": "".join(lines)}}


def converge(params: Json, check_mode: bool, kubectl: Kubectl | None, host: Host) -> dict[str, list[str]]:
    """Apply the settings that differ from the desired configuration, and return the changes by part."""
    if not params["documents"] and params["part"] != FILES:
        raise QuorumError("E2151", "documents is empty, which would remove all settings", "pass the kubeadm documents")
    desired = drift.desired_configuration(params["documents"])
    patch = host.node_kubelet_settings() if params.get("kubelet_patch") is None else params["kubelet_patch"]
    desired = replace(desired, kubelet_args=params["kubelet_extra_args"], kubelet_patch=patch)
    if params["part"] == KUBELET:
        return try_kubelet(desired, check_mode, host)
    stored = config_facts.stored(kubectl) if kubectl and params["part"] != FILES else Configuration()
    if params["part"] == RECORD:
        if not check_mode:
            host.record_dropped(stored, desired)
        return {}
    files: dict[str, list[File]] = {}
    config_maps = drift.stored_changes(stored, desired)
    if params["part"] == CLUSTER:
        changes = config_maps
        if kubectl and drift.PROXY_MAP in changes and not kube_proxy.may_change(kubectl, changes[drift.PROXY_MAP]):
            del changes[drift.PROXY_MAP]
    elif params["part"] == FILES:
        changes, files = {}, host.file_changes(params["files"], drift.Running())
    elif params["part"] == KUBECONFIGS:
        changes = kubeconfigs.differences(host.running().servers, desired.cluster)
    else:
        running = host.running()
        # Kubelets read their configuration from the cluster. The rest is stored after all control planes were changed.
        changes = {name: lines for name, lines in config_maps.items() if name == drift.KUBELET_MAP}
        changes.update(manual_changes.host_changes(running, stored, desired, params["overwrite"]))
        if drift.ETCD in changes:
            manual_changes.refuse_moved_data(manual_changes.moved_data(running, stored))
        lost = {name: edits for name, edits in manual_changes.find(running, stored, desired).items() if name in changes}
        if lost and not params["overwrite"]:
            message = f"manual changes to static pod manifests would be lost: {manual_changes.describe(lost)}"
            raise QuorumError(
                "E2577",
                message,
                f"add these settings to the inventory, or discard them with -e {manual_changes.OVERWRITE}=true",
            )
        files = with_manifest_changes(host.file_changes(params["files"], running), changes)
        if drift.starts_verifying_kubelets(running, desired) and not check_mode:
            host.wait_for_kubelet_certificates()
    # Write files before changing manifests, because new flags may refer to them.
    parts = dict.fromkeys([*(part for part in files if part not in changes), *changes])
    described = {part: [*changes.get(part, ()), *host.describe(files.get(part, ()))] for part in parts}
    if not check_mode:
        if any(kubeconfigs.changes_server(lines) for lines in changes.values()):
            host.wait_for_endpoint(desired)
        apply_changes({part: files.get(part, []) for part in parts}, stored, drift.to_store(stored, desired), host)
    return described


def with_manifest_changes(
    files: Mapping[str, list[File]], manifests_to_change: Container[str]
) -> dict[str, list[File]]:
    """If a component's files and manifest both change, group them so that the component restarts only once."""
    components = {RELOAD: paths.API_SERVER, **{part: name for name, part in RESTART.items()}}
    return {
        components[part] if components.get(part, "") in manifests_to_change else part: part_files
        for part, part_files in files.items()
    }


def try_kubelet(desired: Configuration, check_mode: bool, host: Host) -> dict[str, list[str]]:
    """Change only the kubelet's configuration and flags, and return the changes by part."""
    differences = drift.host_changes(host.running(), Configuration(), desired)
    changes = {part: differences[part] for part in (drift.KUBELET, drift.KUBELET_FLAGS) if part in differences}
    for part in () if check_mode else changes:
        if part == drift.KUBELET:
            host.try_kubelet(desired)
        else:
            host.change(part, desired)
    return changes


def apply_changes(
    changes: Mapping[str, Sequence[File]], stored: Configuration, desired: Configuration, host: Host
) -> None:
    """Change these parts one after another, each with its files."""
    # A disabled kube-proxy that still exists must follow the endpoint, but kubeadm would not print its ConfigMap.
    with_proxy = replace(desired, cluster={key: value for key, value in desired.cluster.items() if key != "proxy"})
    for part, files in changes.items():
        # Once the new repository is stored, no later run would know that these workloads still have the old one.
        if part == drift.KUBEADM_MAP and drift.moves_images(stored.cluster, desired.cluster):
            host.move_addon_images(stored, desired)
        try:
            host.change(part, with_proxy if part == drift.PROXY_MAP else desired, files)
        except QuorumError:
            # Roll the ConfigMap back, so that new nodes do not get a setting that broke this kubelet.
            if part == drift.KUBELET and drift.KUBELET_MAP in changes:
                host.change(drift.KUBELET_MAP, stored)
            raise


def report_mirror_pods(kubectl: Kubectl, disk: Disk, changed: Container[str]) -> None:
    """Only a warning: the components run without their mirror pods, and the change may be a repair."""
    with contextlib.suppress(QuorumError):
        pods = mirror_pods.manifests(kubectl, disk, (name for name in drift.COMPONENTS if name in changed))
        for name, reason in mirror_pods.rejections(kubectl, disk, pods).items():
            problem = f"{name} runs, but kubectl cannot show it, because its new mirror pod is rejected by {reason}"
            warn(f"W2509 {problem}. Fix: allow that pod, which upgrade.yml also needs.")


class Module(AnsibleModule):  # type: ignore[misc]  # Ansible ships no types
    """Keeps the arguments out of syslog. Ansible does not mask a no_log suboption that contains a line break."""

    def log(self, msg: str, log_args: object = None) -> None:
        super().log("Invoked" if log_args else msg)


def main() -> None:
    """Entry point."""
    module = Module(
        argument_spec={
            "documents": {"type": "list", "elements": "dict", "required": True},
            "kubelet_extra_args": {"type": "list", "elements": "dict", "default": []},
            "kubelet_patch": {"type": "dict"},
            "part": {
                "type": "str",
                "choices": [HOST, CLUSTER, KUBECONFIGS, KUBELET, FILES, UNVERIFIED, RECORD],
                "default": HOST,
            },
            "files": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "path": {"type": "str", "required": True},
                    "content": {"type": "str", "required": True, "no_log": True},
                    "mode": {"type": "str", "default": "0600"},
                    "secret": {"type": "bool", "default": True, "no_log": False},
                },
            },
            "overwrite": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    runner, disk = SubprocessRunner(), Disk()
    command = LongCommand(runner)
    is_control_plane = disk.exists(paths.API_SERVER_MANIFEST)

    def run_exclusively() -> Result:
        host = Host(runner, disk, command, module.params["timeout"])
        with command.sequence(PREVIOUS_RUN_TIMEOUT):
            for file in module.params["files"]:
                if file["path"] == paths.AUTHENTICATION_CONFIG:
                    for problem in oidc_discovery.problems(file["content"]):
                        module.warn(problem)
            if module.params["part"] == HOST:
                for warning in token_expiration.warnings(runner, disk, module.params["documents"]):
                    module.warn(warning)
            result = run(module.params, module.check_mode, Kubectl(runner) if is_control_plane else None, host)
        if not module.check_mode:
            if module.params["part"] in (HOST, KUBECONFIGS):
                unmanaged_pods.restart_stale(runner, disk, module.params["timeout"])
            report_mirror_pods(Kubectl(runner, retry_seconds=0), disk, cast("Json", result["changes"]))
        return result

    finish(module, run_exclusively)


if __name__ == "__main__":
    main()
