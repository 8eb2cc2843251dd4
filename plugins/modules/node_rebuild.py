#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: node_rebuild
short_description: Rebuild the state of a node's container runtime, kubelet and CNI plugin (internal)
description:
  - Internal. Stops all pods, moves that state aside, starts the runtime, gets the images, and starts the kubelet.
  - A healthy etcd member or API server is stopped only if the others can do without it.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  images:
    description: Options of M(quorum.kubernetes.container_images).
    type: dict
    required: true
  documents:
    description: A joined node's configuration for C(kubeadm init), from which damaged kubelet files are generated.
    type: list
    elements: dict
    default: []
  rollout:
    description: The probes, as for M(quorum.kubernetes.host_setup).
    type: dict
    default: {}
attributes:
  check_mode:
    support: full
    description: Reports what would be moved.
  diff_mode:
    support: full
    description: Shows the steps.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - directories: the directories with the old state.
# - unsigned_certificate: the kubelet's client certificate, if it has a new key. For kubelet_certificate.

import os
from dataclasses import replace
from functools import partial

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Json, Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._etcd import client, membership
from ..module_utils._host import options
from ..module_utils._host.runtime import by_socket
from ..module_utils._host_setup import probes
from ..module_utils._host_setup.rollout import Rollout
from ..module_utils._kubeadm import drift, node_name, pod_manifest
from ..module_utils._kubeadm.documents import Document, find
from ..module_utils._lifecycle import node_state, reconfiguration
from ..module_utils._pki import reissue
from ..module_utils._runtime.pulls import pull_missing

PEER_SECONDS = 180
PREVIOUS_RUN_SECONDS = 900


def protect_control_plane(disk: Disk, rollout: probes.Options) -> None:
    """Containers outlive a runtime that has crashed, so they may still be needed."""
    flags = pod_manifest.flags(disk.read(f"{paths.MANIFESTS}/{paths.ETCD_MANIFEST}"))
    urls = flags.get("advertise-client-urls", "")
    members = client.describe(urls.split(","), client.Credentials())["members"] if urls else []
    if any(member["name"] == flags.get("name") and not member["error"] for member in members):
        membership.prepare_pod_stop(flags, PEER_SECONDS)
    if rollout["api_server"]:
        api = probes.Probe(probes.API_SERVER, lambda _since: probes.api_ready(rollout["api_server"]))
        peers = {api.name: [partial(probes.api_ready, peer) for peer in rollout["api_server_peers"]]}
        step = Rollout([api], peers, PEER_SECONDS)
        step.require_peers(step.baseline().passing)


def kubelet_files(host: reconfiguration.Host, disk: Disk, documents: list[Document]) -> dict[str, str]:
    """New texts for the damaged files that kubeadm has written for the kubelet."""
    if not documents:  # the node has not joined
        return {}
    texts = {}
    if node_state.is_cut(disk, paths.KUBELET_CONFIG):
        desired = replace(drift.desired_configuration(documents), kubelet_patch=host.node_kubelet_settings())
        texts[paths.KUBELET_CONFIG] = host.kubelet_file(desired)
    if node_state.is_cut(disk, paths.KUBELET_FLAGS):
        node = drift.value_at(find(documents, "InitConfiguration"), ["nodeRegistration"])
        flags = [{"name": node_name.FLAG, "value": node["name"]}, *node.get("kubeletExtraArgs", ())]
        texts[paths.KUBELET_FLAGS] = f'KUBELET_KUBEADM_ARGS="{" ".join(drift.flag_lines(flags))}"\n'
    return texts


def rebuild(runner: Runner, disk: Disk, params: Json, check_mode: bool) -> Result:
    steps = ArgumentSpecValidator(options.STEPS).validate({name: params[name] for name in ("images", "rollout")})
    images, rollout = (steps.validated_parameters[name] for name in ("images", "rollout"))
    runtime, command = by_socket(images["cri_socket"]), LongCommand(runner)
    found, directories, unsigned = node_state.find(disk, runtime), [], ""
    is_needed = bool(found or params["documents"])
    if is_needed and not check_mode:
        with command.sequence(PREVIOUS_RUN_SECONDS):
            texts = kubelet_files(reconfiguration.Host(runner, disk, command, PEER_SECONDS), disk, params["documents"])
            protect_control_plane(disk, rollout)
            node_state.stop_pods(runner, disk, runtime)
            found = node_state.find(disk, runtime)
            directories = node_state.move_aside(disk, found, runtime)
            for path, text in texts.items():
                reissue.write(disk, path, text)
            unsigned = node_state.restore_client_certificate(runner, disk)
            os.sync()
            runner.run(["systemctl", "reset-failed", runtime.unit, "kubelet.service"], timeout=30)
            run_checked(runner, ["systemctl", "restart", runtime.unit], "E2421", f"read {runtime.log_command}")
            try:
                pull_missing(runner, images, check_mode=False)
            finally:
                runner.run(["systemctl", "start", "kubelet.service"], timeout=60)
    lines = ["restart all pods", *(f"move aside {path}" for path in found)] if is_needed else []
    return {**changed(lines), "directories": directories, "unsigned_certificate": unsigned}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "images": {"type": "dict", "required": True},
            "documents": {"type": "list", "elements": "dict", "default": []},
            "rollout": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: rebuild(SubprocessRunner(), Disk(), module.params, module.check_mode))


if __name__ == "__main__":
    main()
