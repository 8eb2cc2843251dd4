#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_reset
short_description: Remove Kubernetes from a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs C(kubeadm reset) as a systemd unit, so that it survives a lost connection. Also works without C(kubeadm).
  - Then removes what kubeadm leaves behind, namely CNI configuration and state, network interfaces, iptables, nftables
    and IPVS rules, pod mounts, cgroups and logs, and etcd's data. Unrelated firewall rules and files are preserved.
  - Re-enables swap if M(quorum.kubernetes.host_config) disabled it.
  - Removes cri-dockerd if M(quorum.kubernetes.host_setup) installed it. Docker's other containers keep running.
  - Starts the runtime first if it is down, because its containers keep running. Fails without deleting etcd's data if a
    process still uses it. Also fails if a pod still listens on a port at the end.
  - Does not change the cluster. First remove the etcd member with M(quorum.kubernetes.etcd_member) and the Node object
    with C(kubectl).
options:
  leave_cluster:
    description:
      - Whether the cluster continues without this host. The module then fails if the host is a voting etcd member.
      - Set it to V(false) to reset the whole cluster.
    type: bool
    default: true
  quorum_lost:
    description: Whether etcd has no quorum. With O(leave_cluster), the module then fails if the host has etcd data.
    type: bool
    default: false
  timeout:
    description: Seconds after which C(kubeadm reset) is stopped.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Lists what would be removed.
  diff_mode:
    support: full
    description: Shows what is removed.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

import os
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import tools
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result
from ..module_utils._core.runner import Runner
from ..module_utils._host import inotify
from ..module_utils._host.configuration import HostConfig
from ..module_utils._host.kernel import KernelView
from ..module_utils._kubeadm import control_plane_files, kubelet_patch, kubelet_shutdown
from ..module_utils._kubeadm.command import run_module
from ..module_utils._lifecycle import cleanup
from ..module_utils._pki import kubelet_certificates
from ..module_utils._runtime import runtime_backends


class Params(TypedDict):
    leave_cluster: bool
    quorum_lost: bool
    timeout: int


def reset(params: Params, check_mode: bool, runner: Runner, disk: Disk, long_command: LongCommand) -> Result:
    """Reset this host, or in check mode list what would be removed."""
    long_command.wait_for_running(params["timeout"])
    leftovers = cleanup.find(runner, disk)
    removed = leftovers.describe()
    if removed and params["leave_cluster"]:
        cleanup.refuse_voting_member(disk, params["quorum_lost"])
    if removed and not check_mode:
        cleanup.reset(runner, disk, long_command, leftovers, params["timeout"])
    host = HostConfig(runner, KernelView(disk.path("/")), check_mode)
    host.remove_files([disk.path(paths.KUBELET_PERMISSIONS)])
    mount_guards = (paths.KUBELET_MOUNTS, paths.CONTAINERD_MOUNTS)
    for path in (kubelet_patch.PATH, kubelet_shutdown.MASK, kubelet_shutdown.KUBELET_DROP_IN, *mount_guards):
        host.remove_files([disk.path(path)])
        if not check_mode and disk.path(path) in host.touched_paths:
            disk.remove_if_empty(os.path.dirname(path))
    host.remove_files([disk.path(inotify.FILE)])
    host.restore_swap()
    runtime_backends.uninstall(host, disk, check_mode)
    if disk.exists(kubelet_certificates.SERVICE) and not check_mode:  # its open watch has the administrator's key
        runner.run(["systemctl", "stop", os.path.basename(kubelet_certificates.SERVICE)], timeout=120)
    host.remove_files([disk.path(path) for path in kubelet_certificates.FILES])
    removed += control_plane_files.remove_all(disk, check_mode)
    removed += host.changes + tools.remove(disk, check_mode)
    before = "".join(f"{line}\n" for line in removed)
    return {"changed": bool(removed), "removed": removed, "diff": {"before": before, "after": ""}}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "leave_cluster": {"type": "bool", "default": True},
            "quorum_lost": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    run_module(module, reset)


if __name__ == "__main__":
    main()
