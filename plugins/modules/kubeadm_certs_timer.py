#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_certs_timer
short_description: Schedule the renewal of the certificates of a control plane or an etcd member (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Installs or removes C(quorum-renew-certs.timer), which renews certificates without a controller.
seealso:
  - module: quorum.kubernetes.kubeadm_certs
options:
  schedule:
    description: A systemd C(OnCalendar) value. If empty, the timer is removed.
    type: str
    required: true
  days:
    description: Certificates that expire within this many days, or half their lifetime if that is less, are renewed.
    type: int
    default: 90
  validity:
    description: kubeadm's C(certificateValidityPeriod). If empty, a year. Below 16 days, the timer runs more often.
    type: str
    default: ''
  algorithm:
    description: kubeadm's C(encryptionAlgorithm). If empty, kubeadm's default.
    type: str
    default: ''
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows the systemd units.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host import timers
from ..module_utils._host.configuration import HostConfig
from ..module_utils._host.kernel import KernelView
from ..module_utils._lifecycle import renewal_timer


class Params(TypedDict):
    schedule: str
    days: int
    validity: str
    algorithm: str


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    host = HostConfig(runner, KernelView(), check_mode)
    if params["schedule"]:
        timers.install(renewal_timer.build(**params), host, disk, check_mode)
    else:
        timers.remove(paths.RENEWAL_UNIT, host, runner, disk, check_mode)
    return {"changed": bool(host.changes), "changes": host.changes, "diff": host.diff}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "schedule": {"type": "str", "required": True},
            "days": {"type": "int", "default": 90},
            "validity": {"type": "str", "default": ""},
            "algorithm": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
