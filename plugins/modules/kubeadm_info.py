#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_info
short_description: Gather all facts of a host and of its cluster (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Gathers the facts of a host in one call - system, network, packages, ports and kubeadm's files. On a control plane
    it also queries the local API server and etcd.
  - The state of a host is C(none), C(partial) or C(complete). It is derived from kubeadm's files and the cluster,
    not from a marker file.
  - Changes nothing. Facts that cannot be gathered are empty, and C(failed) has the reason for each.
options:
  node_name:
    description: The name of the host's Node object. It is used if the host's own files do not have it.
    type: str
    default: ''
  resolve:
    description: Names to resolve on this host.
    type: list
    elements: str
    default: []
  resolver_file:
    description: The resolv.conf file that the kubelet uses for pods, if it is not the host's default.
    type: str
    default: ''
  ports:
    description: TCP ports to check. The result says which process listens on each.
    type: list
    elements: int
    default: []
  paths:
    description: Directories whose free space is returned.
    type: list
    elements: str
    default: []
  files:
    description: Configuration files of the control plane whose state is returned.
    type: list
    elements: str
    default: []
  controller_time:
    description:
      - The controller's time when it starts the module, in epoch seconds. It is returned with the host's time, to
        detect clock skew.
    type: float
    default: 0
  peers:
    description: Whether to probe the etcd members and API servers that this host's files name.
    type: bool
    default: false
  vip:
    description:
      - A virtual IP to probe with ARP or IPv6 neighbor discovery, unless this host's keepalived already serves it.
    type: str
    default: ''
  compare_setup:
    description:
      - Internal. Compare the host with the options of the last M(quorum.kubernetes.host_setup). See C(converged).
    type: bool
    default: false
  api_timeout:
    description:
      - Seconds to wait for the API server of an initialized control plane whose kubelet runs. The API server needs
        time to start after a reboot.
    type: int
    default: 45
  running_timeout:
    description:
      - Seconds to wait for a C(kubeadm) command that an interrupted run has left running on this host. Until it exits,
        the state of the host is unknown.
    type: int
    default: 900
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - converged (with `compare_setup`): the fingerprint of the last host setup if the host still matches it, otherwise
#   empty.
# - host: the `HostFacts`, which module_utils/_facts/model.py describes.

import contextlib
from dataclasses import replace
from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._core.threads import parallel
from ..module_utils._facts import gather
from ..module_utils._host.kernel import KernelView

COMPARE_SECONDS = 10


class Params(gather.Options):
    controller_time: float
    compare_setup: bool
    running_timeout: int


def run(params: Params, runner: Runner, disk: Disk) -> Result:
    """Wait for a running command, then gather the facts."""
    waited = False
    # A command that does not exit in time is reported in the fact `running`.
    with contextlib.suppress(QuorumError):
        waited = LongCommand(runner).wait_for_running(params["running_timeout"])
    facts = replace(gather.host(runner, disk, params), asked=params["controller_time"], waited=waited)
    result: Result = {"changed": False, "host": facts.to_json()}
    return {**result, "converged": _converged(runner, disk)} if params.get("compare_setup") else result


def _converged(runner: Runner, disk: Disk) -> str:
    """If the comparison fails or is slow, host_setup runs, and reports the cause."""
    if not disk.exists(paths.LAST_SETUP):
        return ""
    from ..module_utils._host_setup import setup  # other playbooks need not compile it

    compare = partial(setup.converged_fingerprint, runner, KernelView(disk.path("/")))
    return str(parallel({"setup": compare}, COMPARE_SECONDS).results.get("setup", ""))


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "node_name": {"type": "str", "default": ""},
            "resolve": {"type": "list", "elements": "str", "default": []},
            "resolver_file": {"type": "str", "default": ""},
            "ports": {"type": "list", "elements": "int", "default": []},
            "paths": {"type": "list", "elements": "str", "default": []},
            "files": {"type": "list", "elements": "str", "default": []},
            "controller_time": {"type": "float", "default": 0.0},
            "peers": {"type": "bool", "default": False},
            "vip": {"type": "str", "default": ""},
            "compare_setup": {"type": "bool", "default": False},
            "api_timeout": {"type": "int", "default": 45},
            "running_timeout": {"type": "int", "default": 900},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
