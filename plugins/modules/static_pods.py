#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: static_pods
short_description: Stop and start the static pods of a control plane (internal)
description:
  - V(stopped) stops the kubelet, then the containers of the given components. Other pods of the host keep running.
  - V(started) starts the kubelet, which starts the static pods again.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  state:
    description: Whether the static pods are stopped or started.
    type: str
    choices: [stopped, started]
    required: true
  components:
    description: Components whose containers are stopped, in this order.
    type: list
    elements: str
    default: [kube-scheduler, kube-controller-manager, kube-apiserver, etcd]
  grace:
    description: Seconds after which a container is killed.
    type: int
    default: 10
attributes:
  check_mode:
    support: full
    description: Reports what would be stopped or started.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._components import static_pods
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._host.services import is_kubelet_active
from ..module_utils._lifecycle import member_replacement
from ..module_utils._unmanaged import pods

RESTART_SECONDS = 300


class Params(TypedDict):
    state: str
    components: list[str]
    grace: int


def control_kubelet(runner: Runner, verb: str) -> None:
    run_checked(
        runner, ["systemctl", verb, "kubelet"], "E2360", "check the kubelet's log: journalctl -u kubelet", timeout=120
    )


def stop(params: Params, runner: Runner, check_mode: bool) -> list[str]:
    """Stop the kubelet first, because it would restart the containers."""
    steps = ["stop the kubelet"] if is_kubelet_active(runner) else []
    containers = static_pods.Containers(runner)
    running = static_pods.start_times(containers.running(), params["components"])
    names = [name for name in params["components"] if name in running]
    if not check_mode:
        if steps:
            control_kubelet(runner, "stop")
        member_replacement.abandon(Disk())
        containers.stop(names, params["grace"])
        remaining = static_pods.start_times(containers.running(), params["components"])
        if remaining:
            raise QuorumError(
                "E2361", f"could not stop {', '.join(sorted(remaining))}", static_pods.fix(containers.runtime)
            )
    return steps + [f"stop {name}" for name in names]


def start(runner: Runner, check_mode: bool) -> list[str]:
    if is_kubelet_active(runner):
        return []
    if not check_mode:
        control_kubelet(runner, "start")
        pods.restart_stale(runner, Disk(), RESTART_SECONDS)  # a restore may have replaced their credentials
    return ["start the kubelet"]


def run(params: Params, runner: Runner, check_mode: bool) -> Result:
    steps = stop(params, runner, check_mode) if params["state"] == "stopped" else start(runner, check_mode)
    return {"changed": bool(steps), "steps": steps}


def main() -> None:
    components = ["kube-scheduler", "kube-controller-manager", "kube-apiserver", "etcd"]
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["stopped", "started"], "required": True},
            "components": {"type": "list", "elements": "str", "default": components},
            "grace": {"type": "int", "default": 10},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), module.check_mode))


if __name__ == "__main__":
    main()
