#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubelet_checkpoint
short_description: Restore or discard the kubelet's files from before an upgrade (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - M(quorum.kubernetes.kubeadm_upgrade) saves the kubelet's configuration and flags, and before a minor upgrade also
    its resource allocations. Without such a checkpoint, this module does nothing.
options:
  state:
    description:
      - V(restored) puts the files back and restarts the kubelet. Install its previous package first.
      - V(absent) deletes the checkpoint.
      - V(failed) deletes it too, but records that the upgrade failed. The next one then applies corrected settings.
    type: str
    choices: [restored, absent, failed]
    required: true
attributes:
  check_mode:
    support: full
    description: Reports whether there is a checkpoint, and returns C(log).
  diff_mode:
    support: full
    description: Names the change.
seealso:
  - module: quorum.kubernetes.kubeadm_upgrade
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `log` (when `state=restored`): the most relevant recent line of the kubelet's log, from before the restart.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._host import services
from ..module_utils._lifecycle import upgrade_kubelet


def restore(check_mode: bool, runner: Runner, disk: Disk) -> Result:
    def systemctl(*arguments: str) -> None:
        run_checked(runner, ["systemctl", *arguments], "E2567", "read journalctl -u kubelet", timeout=120)

    saved, log = upgrade_kubelet.load(disk), services.log_tail(runner, "kubelet")
    if saved == upgrade_kubelet.ROLLED_BACK:
        saved = None
    if saved and not check_mode:
        systemctl("daemon-reload")
        systemctl("reset-failed", "kubelet")
        systemctl("stop", "kubelet")
        try:
            upgrade_kubelet.restore(disk, saved)
        finally:
            systemctl("start", "kubelet")
    return {**changed([f"restore the files of kubelet {saved.version}"] if saved else []), "log": log}


def discard(check_mode: bool, disk: Disk, failed: bool = False) -> Result:
    if failed:
        is_due = upgrade_kubelet.load(disk) != upgrade_kubelet.ROLLED_BACK
        if is_due and not check_mode:
            upgrade_kubelet.write(disk, upgrade_kubelet.ROLLED_BACK)
        return changed(["record that the upgrade failed"] if is_due else [])
    exists = disk.exists(upgrade_kubelet.CHECKPOINT)
    if not check_mode:
        disk.remove(upgrade_kubelet.CHECKPOINT)
    return changed([f"delete {upgrade_kubelet.CHECKPOINT}"] if exists else [])


def main() -> None:
    module = AnsibleModule(
        argument_spec={"state": {"type": "str", "choices": ["restored", "absent", "failed"], "required": True}},
        supports_check_mode=True,
    )
    if module.params["state"] == "restored":
        finish(module, lambda: restore(module.check_mode, SubprocessRunner(), Disk()))
    else:
        finish(module, lambda: discard(module.check_mode, Disk(), module.params["state"] == "failed"))


if __name__ == "__main__":
    main()
