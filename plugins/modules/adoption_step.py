#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module quorum.kubernetes.adoption_step."""

from __future__ import annotations

DOCUMENTATION = r"""
module: adoption_step
short_description: Run one step of the adoption on a host that kubespray set up (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - A step that restarts something verifies the host, and restores kubespray's files if it fails.
  - The role C(adopt) runs the steps in order, on the hosts that M(quorum.kubernetes.adoption_plan) selects.
options:
  step:
    description:
      - V(recover) verifies or rolls back a step that was interrupted.
      - V(begin) makes the other playbooks refuse the host.
      - V(node) switches containerd and the kubelet to the packages, and stops kubespray's certificate timer.
      - V(etcd_ca) copies the CA for external etcd.
      - V(etcd) restarts the member as a static pod on a control plane, and with the new unit elsewhere.
      - V(control_plane) regenerates the other static pods, and V(store) replaces kubeadm's ConfigMaps.
      - V(release) lets the other playbooks change the host.
      - V(stop_proxy) stops nginx-proxy, and V(finish_proxy) verifies its replacement.
      - V(clean) deletes what is left of kubespray.
    type: str
    required: true
    choices: [recover, begin, node, etcd_ca, etcd, control_plane, store, release, stop_proxy, finish_proxy, clean]
  documents:
    description: kubeadm's new configuration.
    type: list
    elements: dict
    default: []
  endpoint:
    description: The new API endpoint as C(host:port), for V(store).
    type: str
    default: ''
  kubelet_extra_args:
    description: Extra flags of this host's kubelet, each with C(name) and C(value).
    type: list
    elements: dict
    default: []
  kubelet_patch:
    description: Settings of this host's kubelet that override the KubeletConfiguration.
    type: dict
    default: {}
  services:
    description: Services, as C(address:port), that must be reachable after V(node) if they were before.
    type: list
    elements: str
    default: []
  etcd_image_tag:
    description: Tag of the etcd image. If empty, kubeadm's default.
    type: str
    default: ''
  keep_runtime:
    description: Whether V(node) leaves the container runtime as it is.
    type: bool
    default: false
  signs:
    description: Whether V(etcd_ca) copies the private key too. Only one host may have it.
    type: bool
    default: false
  port:
    description: Port on 127.0.0.1 at which V(finish_proxy) expects the API, or V(0).
    type: int
    default: 0
  timeout:
    description: Seconds to wait for each health check.
    type: int
    default: 300
attributes:
  check_mode:
    support: none
    description: M(quorum.kubernetes.adoption_plan) lists the changes.
  diff_mode:
    support: none
    description: The replaced configuration files are kept in C(/var/backups/kubespray).
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

from dataclasses import replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._adoption import control_plane, layout, leftovers, member, node, proxy
from ..module_utils._adoption.machine import Machine
from ..module_utils._adoption.transaction import write
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._kubeadm import drift
from ..module_utils._kubeadm.documents import Document
from ..module_utils._pki import kubeconfigs

PREVIOUS_RUN_TIMEOUT = 900
_RECOVERY = {layout.NODE: node.roll_back, layout.ETCD: member.resume, layout.PROXY: proxy.roll_back}


class Params(TypedDict):
    step: str
    documents: list[Document]
    endpoint: str
    kubelet_extra_args: list[dict[str, object]]
    kubelet_patch: dict[str, object]
    services: list[str]
    etcd_image_tag: str
    keep_runtime: bool
    signs: bool
    port: int


class Steps:
    """One method for each value of `step`. It returns what it has done."""

    def __init__(self, machine: Machine, params: Params) -> None:
        self._machine, self._disk, self._params = machine, machine.disk, params
        self._desired = replace(
            drift.desired_configuration(params["documents"]),
            kubelet_args=params["kubelet_extra_args"],
            kubelet_patch=params["kubelet_patch"],
        )

    def recover(self) -> list[str]:
        if self._disk.exists(node.MASK) and self._disk.exists(paths.PKI) != self._disk.exists(layout.PKI):
            node.swap_pki(self._disk)
        step, kubeadm = self._machine.transaction.step, self._machine.kubeadm
        if step:
            self._machine.undo(_RECOVERY[step], f"the step {step} did not finish")
        self._machine.transaction.end()
        parts = [f"{part}: {kubeadm.resume(part)}" for part in kubeadm.unverified()]
        return [f"recover from the unfinished step {step}", *parts] if step else parts

    def begin(self) -> list[str]:
        write(self._disk, paths.ADOPTION_UNFINISHED, "adopt.yml has not finished. Run it again.\n")
        if self._disk.exists(layout.KUBELET_ENVIRONMENT):
            write(self._disk, node.MASK, node.MASK_TEXT)
        return ["begin the adoption"]

    def node(self) -> list[str]:
        if not self._disk.exists(layout.KUBELET_ENVIRONMENT):
            return []
        if self._disk.exists(f"{layout.UNITS}/{layout.RENEWAL_TIMER}"):
            self._machine.run("systemctl", "disable", "--now", layout.RENEWAL_TIMER)
        node.switch(self._machine, self._desired, self._params["services"], self._params["keep_runtime"])
        return ["switch the node to the packages"]

    def etcd_ca(self) -> list[str]:
        member.copy_authority(self._disk, paths.EXTERNAL_ETCD_PKI, self._params["signs"])
        return [f"copy etcd's CA to {paths.EXTERNAL_ETCD_PKI}"]

    def etcd(self) -> list[str]:
        if not self._disk.exists(layout.ETCD_ENVIRONMENT):
            return []
        if self._disk.exists(paths.API_SERVER_MANIFEST):
            member.to_static_pod(self._machine, self._desired, self._params["etcd_image_tag"])
        else:
            member.to_service(self._machine)
        return ["restart etcd"]

    def control_plane(self) -> list[str]:
        etcd = [drift.ETCD] if layout.PKI in self._disk.read(paths.manifest(drift.ETCD)) else []
        if etcd:
            member.regenerate(self._machine, self._desired, self._params["etcd_image_tag"])
        return [f"restart {name}" for name in (*etcd, *control_plane.regenerate(self._machine, self._desired))]

    def store(self) -> list[str]:
        cluster = {**self._desired.cluster, kubeconfigs.ENDPOINT: self._params["endpoint"]}
        desired, tag = replace(self._desired, cluster=cluster), self._params["etcd_image_tag"]
        control_plane.store(self._machine, drift.with_etcd_tag(desired, tag) if tag else desired)
        return ["store kubeadm's configuration"]

    def release(self) -> list[str]:
        self._disk.remove(paths.ADOPTION_UNFINISHED)
        return ["allow the other playbooks"]

    def stop_proxy(self) -> list[str]:
        proxy.stop(self._machine)
        return ["stop nginx-proxy"]

    def finish_proxy(self) -> list[str]:
        proxy.finish(self._machine, self._params["port"])
        return ["remove nginx-proxy"]

    def clean(self) -> list[str]:
        leftovers.remove(self._machine)
        return ["delete kubespray's keys, scripts and timer"]


def run(machine: Machine, params: Params) -> Result:
    try:
        steps = getattr(Steps(machine, params), params["step"])()
    except OSError as error:
        fix = "make the path writable or free some space, and run adopt.yml again"
        raise QuorumError("E2970", f"the step {params['step']} failed: {error}", fix) from error
    return {"changed": bool(steps), "steps": steps}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {"type": "str", "required": True, "choices": [name for name in vars(Steps) if name[0] != "_"]},
            "documents": {"type": "list", "elements": "dict", "default": []},
            "endpoint": {"type": "str", "default": ""},
            "kubelet_extra_args": {"type": "list", "elements": "dict", "default": []},
            "kubelet_patch": {"type": "dict", "default": {}},
            "services": {"type": "list", "elements": "str", "default": []},
            "etcd_image_tag": {"type": "str", "default": ""},
            "keep_runtime": {"type": "bool", "default": False},
            "signs": {"type": "bool", "default": False},
            "port": {"type": "int", "default": 0},
            "timeout": {"type": "int", "default": 300},
        }
    )
    runner = SubprocessRunner()
    command = LongCommand(runner)

    def run_exclusively() -> Result:
        with command.sequence(PREVIOUS_RUN_TIMEOUT):
            return run(Machine(runner, Disk(), command, module.params["timeout"]), module.params)

    finish(module, run_exclusively)


if __name__ == "__main__":
    main()
