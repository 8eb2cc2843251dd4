#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_certs
short_description: Report and renew the certificates of a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Reports every certificate of the host with its remaining validity in days.
  - Renews a control plane's certificates with C(kubeadm certs renew), and restarts the static pods that still use old
    ones, even after an interrupted run. This needs no API server, so it works after all certificates have expired.
  - CAs, and the certificates of the kubelet and of external etcd, are only reported.
options:
  state:
    description:
      - V(reported) changes nothing.
      - V(renewed) renews the certificates that expire within O(days) or are not yet valid, and restarts static pods
        that use older ones.
    type: str
    choices: [reported, renewed]
    default: reported
  days:
    description:
      - Certificates with fewer days left are renewed.
      - A value of up to 90 is limited to half the lifetime of new certificates. A higher one can force a renewal.
    type: int
    default: 90
  only_signable:
    description: Skip the certificates whose CA has no key on this host, instead of failing.
    type: bool
    default: false
  documents:
    description:
      - The cluster's kubeadm configuration. Its ClusterConfiguration sets the lifetime and the key algorithm of new
        certificates. Without one, kubeadm reads them from the cluster.
    type: list
    elements: dict
    default: []
  timeout:
    description: Seconds to wait until the static pods run again.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Reports what would be renewed and restarted.
  diff_mode:
    support: full
    description: Shows the certificates that are renewed.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - certificates: every certificate with `name`, `path`, `days_left`, `renewable`, `not_after` and `holder`.
# - report: the certificates as lines of text, sorted by expiry.
# - expired: names of certificates that had expired or were not yet valid.
# - expired_kubelet_certificate: the kubelet's client certificate if it has expired, for kubelet_certificate.
# - renew: names of certificates that were renewed, or are due.
# - restart: components that were restarted, or are due.

from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._kubeadm import documents
from ..module_utils._lifecycle.renewal import VALIDITY, Certs, lifetime, verify_renewed
from ..module_utils._pki import certificates

DEFAULT_DAYS = 90


class Params(TypedDict):
    state: str
    days: int
    only_signable: bool
    documents: list[documents.Document]
    timeout: int


def run(params: Params, check_mode: bool, certs: Certs) -> Result:
    """Report, or renew and restart; return the module's result."""
    configuration = documents.find(params["documents"], "ClusterConfiguration")
    days: float = params["days"]
    if days <= DEFAULT_DAYS:
        days = certificates.renewal_days(days, lifetime((configuration or {}).get(VALIDITY)))
    before = after = certs.status(days, params["only_signable"])
    steps = [*(f"renew {name}" for name in before.renew), *(f"restart {name}" for name in before.restart)]
    needs_changes = bool(steps) and params["state"] == "renewed"
    if needs_changes:
        certs.require_ca_key(before)
    if needs_changes and not check_mode:
        if before.renew:
            certs.renew(configuration or None)
        certs.restart(params["timeout"], keep=() if before.renew else set(certificates.RELOADING) - set(before.restart))
        after = certs.status(0)
        verify_renewed(before, after)
    return {
        **changed(steps if needs_changes else []),
        "certificates": [cert.as_dict(after.now) for cert in after.certificates],
        "report": certificates.lines(after.certificates, after.now),
        "expired": certificates.expired(before.certificates, before.now),
        "expired_kubelet_certificate": certs.expired_kubelet_certificate(),
        "renew": before.renew,
        "restart": before.restart,
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["reported", "renewed"], "default": "reported"},
            "days": {"type": "int", "default": DEFAULT_DAYS},
            "only_signable": {"type": "bool", "default": False},
            "documents": {"type": "list", "elements": "dict", "default": []},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()

    def report_or_renew() -> Result:
        if module.params["state"] == "renewed":
            LongCommand(runner).wait_for_running(module.params["timeout"])
        return run(module.params, module.check_mode, Certs(runner, Disk(), trusts_clock=True))

    finish(module, report_or_renew)


if __name__ == "__main__":
    main()
