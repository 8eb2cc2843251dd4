#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_setup
short_description: Install packages, configure a host and pull images in one call (internal)
description:
  - Combines M(quorum.kubernetes.host_packages), M(quorum.kubernetes.host_config) and
    M(quorum.kubernetes.container_images), in this order. Hosts do not wait for each other between the steps.
  - Validates all options before the first change, and stops at the first step that fails.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  packages:
    description: >-
      C(repositories), C(packages), C(fetch), C(hold) and C(lock_timeout) as for M(quorum.kubernetes.host_packages).
    type: dict
    default: {}
  configurations:
    description: >-
      Each entry takes the options of M(quorum.kubernetes.host_config) except C(hidden). Entries are applied in order.
    type: list
    elements: dict
    default: []
  images:
    description: Options of M(quorum.kubernetes.container_images).
    type: dict
    default: {}
  rollout:
    description:
      - Settings for changing a host in a running cluster. They are ignored in check mode.
      - C(step) is V(none) (the default), V(stage) or V(apply). V(stage) validates the change and returns C(rollout).
        If only repositories and images have to change, it applies them; otherwise it changes nothing.
      - V(apply) saves a checkpoint on the host and makes the change. Every probe that passed before has to pass again
        within C(timeout) seconds (default 15). Otherwise files, sysctls and package versions are rolled back and the
        task fails. The checkpoint of an interrupted run is rolled back first.
      - The other keys select the probes. With C(cri_socket), the container runtime must respond, start a pod sandbox
        and, if its files change, pull C(image). The Lease of C(node_name) must be renewed. A pod must reach each of the
        C(services), and the C(api_server) must be ready; both are given as C(address:port). With C(load_balancer),
        haproxy must forward to a ready API server, and keepalived must be running.
      - A healthy API server is not changed unless one of the C(api_server_peers) is ready, if any are given. The same
        applies to haproxy and C(load_balancer_peers).
    type: dict
    default: {}
  runtimes:
    description: >-
      The additional containerd runtimes in O(configurations), as their tables by name. Each must have its binary, and
      one that uses the runc shim must start a pod sandbox. A rollout verifies that if packages or containerd's
      configuration change.
    type: dict
    default: {}
  backend:
    description:
      - The container runtime that is set up after O(configurations). Its C(name) is V(containerd), which needs nothing
        more, or V(docker).
      - For Docker Engine, C(config) has keys of C(daemon.json), and C(mirrors) the mirror URLs by registry. C(version),
        C(url) and C(checksum) select the archive of cri-dockerd, and C(sandbox_image) is its pause image.
    type: dict
    default: {}
  registries:
    description:
      - The private registries that O(configurations) has files for, from P(quorum.kubernetes.registry_logins#filter).
      - The host logs in to a registry before its files change. A rejected login fails the step V(apply), and is a
        warning otherwise.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Host name of the registry, with an optional port.
        type: str
        required: true
      auth:
        description: C(USERNAME:PASSWORD) in base64. It is masked in all output.
        type: str
        default: ''
      ca:
        description: CA certificates in PEM format.
        type: str
        default: ''
      client:
        description: Client certificate and key in PEM format. They are masked in all output.
        type: str
        default: ''
  hidden:
    description: Strings in files, such as passwords, to mask in the output and in logs.
    type: list
    elements: str
    default: []
  proxy:
    description: HTTP proxy for packages and signing keys. Its URLs are masked in all output, including diffs.
    type: dict
    default: {}
    suboptions:
      http_proxy:
        description: URL of the proxy for C(http) requests.
        type: str
        default: ''
      https_proxy:
        description: URL of the proxy for C(https) requests.
        type: str
        default: ''
      no_proxy:
        description: Comma-separated host names, IP addresses and CIDRs that bypass the proxy.
        type: str
        default: ''
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows the packages and the files that change.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - rollout: the host's state, `healthy` or `broken`, if the step `stage` found that `apply` is needed. Otherwise empty.
# - restarts: the services that `apply` will restart, if the step `stage` found that it is needed.

import contextlib

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host import options
from ..module_utils._host.kernel import KernelView
from ..module_utils._host_setup import last_setup
from ..module_utils._host_setup.setup import RedactingModule, Setup, Steps
from ..module_utils._runtime.registry_access import Access

PREVIOUS_RUN_TIMEOUT = 900


def set_up(params: Json, check_mode: bool, runner: Runner, kernel: KernelView, command: LongCommand) -> Result:
    """Run all steps. The result has `warnings`, and `failed` and `msg` if a step fails."""
    validation = ArgumentSpecValidator(options.STEPS).validate({name: params.get(name, {}) for name in options.STEPS})
    if validation.error_messages:
        return {"failed": True, "msg": validation.errors.msg, "changes": [], "warnings": []}
    steps: Steps = validation.validated_parameters
    step = "none" if check_mode else steps["rollout"]["step"]
    proxy = params["proxy"] if any(params["proxy"].values()) else {}
    registries = [Access(**entry) for entry in params.get("registries", ())]
    setup = Setup(runner, kernel, steps, proxy, check_mode, registries)
    result: Result = {"rollout": "", "restarts": []}
    # A module keeps running if ansible-playbook is killed. The lock makes the next run wait until this one is done.
    needs_lock = step == "apply" or (steps["images"]["images"] and not check_mode)
    try:
        with command.sequence(PREVIOUS_RUN_TIMEOUT) if needs_lock else contextlib.nullcontext():
            if step == "stage":
                result["rollout"] = setup.stage()
                result["restarts"] = setup.restarts
            elif step == "apply":
                setup.apply()
            else:
                setup.apply_directly()
        if not (check_mode or result["rollout"]):
            last_setup.save(kernel.disk, params)
    except QuorumError as error:
        # Ansible neither counts nor shows the changes of a task that failed.
        changes = "" if check_mode else "; ".join(setup.changes)
        steps_taken = f". {'Attempted' if step == 'apply' else 'Steps so far'}: {changes}."
        result.update(failed=True, code=error.code, msg=str(error).rstrip(".") + steps_taken if changes else str(error))
    return dict(result, changed=bool(setup.changes), changes=setup.changes, diff=setup.diff, warnings=setup.warnings)


def main() -> None:
    url = {"type": "str", "default": "", "no_log": True}  # a proxy URL may contain a password
    proxy = {"http_proxy": url, "https_proxy": url, "no_proxy": {"type": "str", "default": ""}}
    module = RedactingModule(
        argument_spec={
            "packages": {"type": "dict", "default": {}},
            "configurations": options.DICT_LIST,
            "images": {"type": "dict", "default": {}},
            "rollout": {"type": "dict", "default": {}},
            "runtimes": {"type": "dict", "default": {}},
            "backend": {"type": "dict", "default": {}},
            "registries": {**options.DICT_LIST, "options": options.REGISTRY},
            "hidden": {**options.STRING_LIST, "no_log": True},
            "proxy": {"type": "dict", "default": {}, "options": proxy},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()
    finish(module, lambda: set_up(module.params, module.check_mode, runner, KernelView(), LongCommand(runner)))


if __name__ == "__main__":
    main()
