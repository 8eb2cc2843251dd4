#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reset flannel's network on a node to which a restore gave another pod CIDR."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restore_pod_network
short_description: Reset flannel's network on a node to which a restore gave another pod CIDR (internal)
description:
  - Deletes the bridge, whose address the CNI plugin refuses to change, and restarts all pods except static ones.
  - Without flannel, it only restarts the kubelet, which registers the node if its Node object is missing.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options: {}
attributes:
  check_mode:
    support: full
    description: Always reports a change.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `pods`: the names of the pods that were restarted.

import json

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._kubeadm import disk_facts
from ..module_utils._lifecycle.cleanup import BRIDGE
from ..module_utils._runtime import sandboxes

# No pod gets an address until flannel has restarted and written this file again.
SUBNET_FILE = "/run/flannel/subnet.env"


def run(runner: Runner, disk: Disk, check_mode: bool) -> Result:
    def call(*argv: str) -> str:
        return run_checked(runner, argv, "E2988", "reboot the host, then run cluster.yml", timeout=120).stdout

    if check_mode:
        return {"changed": True, "pods": []}
    if not disk.exists(SUBNET_FILE):
        call("systemctl", "restart", "kubelet")
        return {"changed": True, "pods": []}
    crictl = disk_facts.runtime(disk).crictl
    call("systemctl", "stop", "kubelet")
    try:
        listed = json.loads(call(*crictl, "pods", "--output", "json"))["items"]
        pods = [pod for pod in listed if pod["annotations"].get("kubernetes.io/config.source") == "api"]
        if pods:
            sandboxes.remove(runner, disk, crictl, [pod["id"] for pod in pods])
        if disk.exists(f"/sys/class/net/{BRIDGE}"):
            call("ip", "link", "delete", BRIDGE)
        disk.remove(SUBNET_FILE)
    finally:
        call("systemctl", "start", "kubelet")
    return {"changed": True, "pods": [pod["metadata"]["name"] for pod in pods]}


def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    finish(module, lambda: run(SubprocessRunner(), Disk(), module.check_mode))


if __name__ == "__main__":
    main()
