#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_patch
short_description: Update the operating system packages and containerd of a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs one step of C(patch.yml) on a host. The caller drains and reboots the host.
  - Never updates Kubernetes or other held packages, and keeps configuration files.
  - A failure of the Kubernetes repository is only a warning.
  - apt removes no package. dnf removes obsolete packages and, above its limit, the oldest kernel.
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  step:
    description:
      - V(plan) refreshes the package indexes, downloads the updates and returns C(pending).
      - V(update) records which probes pass, hands the virtual IP over, installs the updates and returns C(reboot).
        A containerd that fails the probes is rolled back. Before a reboot, the API server closes its connections.
      - V(stop) stops the kubelet and, with their hooks and grace periods, the applications of a node that reboots
        without a drain.
      - V(verify) waits until the probes pass again, and until the Node object has the host's current boot ID.
      - V(complete) records that the host is back in service, and V(end) that all hosts are.
    type: str
    choices: [plan, update, stop, verify, complete, end]
    required: true
  containerd_version:
    description: Version pattern of containerd, whose newest match is installed. Empty on a host that is not a node.
    type: str
    default: ''
  keep_runtime:
    description: Whether to leave the packages of the container runtime as they are.
    type: bool
    default: false
  pins:
    description: Version patterns by package name. V(plan) and V(update) fail if an update does not match.
    type: dict
    default: {}
  repositories:
    description:
      - V(plan) first renews the signing keys that the host has for these repositories. It adds no repository.
      - The format is that of the option C(repositories) of M(quorum.kubernetes.host_packages).
    type: list
    elements: dict
    default: []
  reboot:
    description: When the host is to be rebooted.
    type: str
    choices: [needed, always, never]
    default: needed
  controller_boot_id:
    description: Boot ID of the controller. A host with the same ID runs Ansible, and is not to be rebooted.
    type: str
    default: ''
  probes:
    description: The health checks of the host, as in the option C(rollout) of M(quorum.kubernetes.host_setup).
    type: dict
    default: {}
  virtual_endpoint:
    description: The virtual IP as C(address:port), if this host shares one with other load balancers.
    type: str
    default: ''
  timeout:
    description: Seconds to wait for each probe of V(verify), and for another process that installs packages.
    type: int
    default: 300
attributes:
  check_mode:
    support: partial
    description: Can run in check mode without changing the host.
    details: V(plan) uses temporary package indexes and downloads no package. The other steps do nothing.
  diff_mode:
    support: full
    description: Shows the updated packages.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - pending (for the step `plan`): the `updates`, the reasons for a `reboot` and for `no_reboot`, and whether an earlier
#   run left the host `unfinished`.
# - reboot (for the step `update`): whether the host is to be rebooted now.

import os
from functools import partial
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._components.static_pods import Containers
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro import package_backends
from ..module_utils._distro.package_manager import TRANSACTION_TIMEOUT, Repository
from ..module_utils._host import options, proxy
from ..module_utils._host.kernel import KernelView
from ..module_utils._host.runtime import CONTAINERD
from ..module_utils._host_setup import patch_progress, probes
from ..module_utils._host_setup.patching import REBOOT_POLICIES, Patch
from ..module_utils._host_setup.rollout import Rollout
from ..module_utils._host_setup.setup import Setup
from ..module_utils._kubeadm import disk_facts, node_name
from ..module_utils._network import failover
from ..module_utils._runtime.pod_shutdown import PodShutdown

REBOOT_SECONDS = 60


class Params(TypedDict):
    step: str
    containerd_version: str
    pins: dict[str, object]
    repositories: list[Repository]
    reboot: str
    controller_boot_id: str
    probes: probes.Options
    virtual_endpoint: str
    timeout: int
    proxy: dict[str, str]


def boot_problem(kubectl: Kubectl, node: str, boot_id: str, _since: float) -> str:
    """Check that the node's status is from this boot. A node stays Ready during a short reboot."""
    try:
        reported = (kubectl.node(node) or {}).get("status", {}).get("nodeInfo", {}).get("bootID")
    except QuorumError as error:
        return error.problem
    return "" if reported == boot_id else f"the kubelet has not reported the boot ID {boot_id}"


def rollout_of(params: Params, runner: Runner, disk: Disk) -> Rollout:
    """The probes of this host, and those of the other load balancers."""
    settings = params["probes"]
    checks = probes.of_host(runner, disk, settings, ())
    if settings["node_name"]:
        kubectl = Kubectl(runner, paths.KUBELET_CONF, retry_seconds=0)
        check = partial(boot_problem, kubectl, settings["node_name"], patch_progress.boot_id(disk))
        checks.insert(0, probes.Probe("node status", check, vital=True))
    peers = {probes.HAPROXY: [partial(probes.api_ready, peer) for peer in settings["load_balancer_peers"]]}
    return Rollout(checks, peers, params["timeout"] if params["step"] == "verify" else settings["timeout"])


def install_runtime(params: Params, runner: Runner, version: str) -> list[str]:
    """Install containerd as cluster.yml does: with a checkpoint, probes and a rollback."""
    package = {"name": CONTAINERD.package, "version": version}
    steps = {
        "packages": {"packages": [package], "hold": [CONTAINERD.package], "lock_timeout": params["timeout"]},
        "images": {},
        "rollout": {**params["probes"], "load_balancer": False},  # keepalived may be stopped
    }
    validated = ArgumentSpecValidator(options.STEPS).validate(steps).validated_parameters
    setup = Setup(runner, KernelView(), validated, {}, check_mode=False)
    setup.apply()
    return setup.changes


def plan(params: Params, patch: Patch) -> Result:
    patch.manager.renew_keys(params["repositories"])
    pending = patch.plan(params["pins"])
    return {**changed(patch.manager.changes), "pending": pending, "warnings": patch.manager.warnings}


def update(params: Params, patch: Patch, runner: Runner) -> Result:
    patch.begin(rollout_of(params, runner, patch.disk))
    if params["virtual_endpoint"]:
        held = failover.held_endpoints(runner, patch.disk)
        failover.leave(runner, patch.disk, held, partial(probes.api_ready, params["virtual_endpoint"]))
    try:
        changes = patch.update(partial(install_runtime, params, runner), params["pins"])
    finally:
        if params["virtual_endpoint"]:
            failover.rejoin(runner)
    reboot = bool(patch.reboot_reason(bool(changes))) and not patch.no_reboot_reason()
    if reboot:
        node_name.pin(patch.disk)
    if reboot and params["probes"]["api_server_peers"]:
        Containers(runner).drain_api_server()
    return {**changed(changes), "reboot": reboot}


def stop(runner: Runner, disk: Disk) -> Result:
    """A transient timer starts the kubelet again if the reboot does not happen."""
    runner.run(["systemctl", "stop", "kubelet.service"], timeout=60)
    try:
        PodShutdown(runner, disk, disk_facts.runtime(disk).crictl).stop_applications()
    finally:
        start = ["systemctl", "start", "kubelet.service"]
        runner.run(["systemd-run", "--collect", f"--on-active={REBOOT_SECONDS}", *start], timeout=30)
    return changed(["stop the kubelet and the applications"])


def verify(params: Params, patch: Patch, runner: Runner) -> Result:
    patch.verify(rollout_of(params, runner, patch.disk))
    reason = patch.manager.reboot_reason(patch.disk)
    cause = patch.no_reboot_reason() or "check which kernel its boot loader selects"
    return {
        "changed": False,
        "warnings": [f"{os.uname().nodename} still needs a reboot ({reason}): {cause}"] if reason else [],
    }


def run(params: Params, patch: Patch, runner: Runner, check_mode: bool) -> Result:
    step = params["step"]
    if params["proxy"]:
        urls = [*patch.manager.repository_urls(), *(repository.key_url for repository in params["repositories"])]
        os.environ.update(proxy.environment(params["proxy"], urls))
    if check_mode:
        return plan(params, patch) if step == "plan" else {"changed": False}
    # A module keeps running if ansible-playbook is killed. The lock makes the next run wait until it is done.
    with LongCommand(runner).sequence(TRANSACTION_TIMEOUT):
        if step == "plan":
            return plan(params, patch)
        if step == "update":
            return update(params, patch, runner)
        if step == "stop":
            return stop(runner, patch.disk)
        if step == "verify":
            return verify(params, patch, runner)
        if step == "complete":
            patch_progress.complete(patch.disk)
        else:
            patch_progress.end_run(patch.disk)
    return {"changed": False}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {
                "type": "str",
                "choices": ["plan", "update", "stop", "verify", "complete", "end"],
                "required": True,
            },
            "containerd_version": {"type": "str", "default": ""},
            "keep_runtime": {"type": "bool", "default": False},
            "pins": {"type": "dict", "default": {}},
            "repositories": options.DICT_LIST,
            "reboot": {"type": "str", "choices": list(REBOOT_POLICIES), "default": "needed"},
            "controller_boot_id": {"type": "str", "default": ""},
            "probes": {"type": "dict", "default": {}},
            "virtual_endpoint": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 300},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    params, runner = module.params, SubprocessRunner()
    socket = disk_facts.runtime(Disk()).cri_socket if params["probes"].get("node_name") else ""
    validation = ArgumentSpecValidator(options.ROLLOUT).validate({"cri_socket": socket, **params["probes"]})
    if validation.error_messages:
        module.fail_json(msg=validation.errors.msg)
    params["probes"] = validation.validated_parameters
    validation = ArgumentSpecValidator(options.PACKAGES).validate({"repositories": params["repositories"]})
    if validation.error_messages:
        module.fail_json(msg=validation.errors.msg)
    params["repositories"] = [Repository(**entry) for entry in validation.validated_parameters["repositories"]]
    manager = package_backends.of_host(runner, KernelView(), module.check_mode, params["timeout"])
    patch = Patch(
        manager,
        Disk(),
        params["containerd_version"],
        params["reboot"],
        params["controller_boot_id"],
        params["keep_runtime"],
    )
    finish(module, lambda: run(params, patch, runner, module.check_mode))


if __name__ == "__main__":
    main()
