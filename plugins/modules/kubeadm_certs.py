#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kubeadm_certs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_certs
short_description: Report and renew the certificates of a host
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Reports every certificate of the host with its remaining validity in days.
  - Renews a control plane's certificates with C(kubeadm certs renew), and restarts the static pods that still use old
    ones, even after an interrupted run. This needs no API server, so it works after all certificates have expired.
  - The kubelet rotates its own certificate, and CAs are not renewed. These certificates are only reported.
options:
  state:
    description:
      - V(reported) changes nothing.
      - V(renewed) renews the certificates that expire within O(days), and restarts static pods that use older ones.
    type: str
    choices: [reported, renewed]
    default: reported
  days:
    description: Certificates with fewer days left are renewed.
    type: int
    default: 90
  documents:
    description:
      - The cluster's kubeadm configuration. If no API server is reachable, its ClusterConfiguration sets the lifetime
        and the key algorithm of new certificates.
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
- name: Renew certificates that expire within 60 days
  quorum.kubernetes.kubeadm_certs:
    state: renewed
    days: 60
"""

RETURN = r"""
certificates:
  description: Every certificate with C(name), C(path), C(days_left), C(renewable), C(not_after) and C(holder).
  returned: success
  type: list
  elements: dict
report:
  description: The certificates as lines of text, sorted by expiry.
  returned: success
  type: list
  elements: str
expired:
  description: Names of certificates that had expired.
  returned: success
  type: list
  elements: str
renew:
  description: Names of certificates that were renewed, or are due.
  returned: success
  type: list
  elements: str
restart:
  description: Components that were restarted, or are due.
  returned: success
  type: list
  elements: str
"""

import time
from collections.abc import Callable
from typing import NamedTuple, TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api.kubectl import Kubectl
from ..module_utils.core import paths
from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.long_command import LongCommand
from ..module_utils.core.module import Result, changed, finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.core.waiter import wait_until
from ..module_utils.kubeadm import certificates, cluster_facts, disk_facts, documents, kubelet, static_pods

STOP_TIMEOUT_SECONDS = 30  # etcd can take this long to transfer leadership when it stops
RENEW_TIMEOUT_SECONDS = 300


class Params(TypedDict):
    state: str
    days: int
    documents: list[documents.Document]
    timeout: int


class Status(NamedTuple):
    """A host's certificates at the time `now`, the names of those to renew, and the components to restart."""

    certificates: list[certificates.Certificate]
    now: float
    renew: list[str]
    restart: list[str]


class Certs:
    """The certificates of one host, and the static pods that use them. `clock` returns epoch seconds."""

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        clock: Callable[[], float] = time.time,
        sleep: Callable[[float], None] = time.sleep,
    ) -> None:
        self._runner = runner
        self._disk = disk
        self._clock = clock
        self._sleep = sleep
        self._containers = static_pods.Containers(runner)

    def status(self, days: int) -> Status:
        """Read the certificates, and determine what to renew and to restart."""
        now = self._clock()
        host_certs = certificates.read(self._disk)
        control_plane = self._disk.exists(paths.API_SERVER_MANIFEST)
        renew = certificates.to_renew(host_certs, days, now) if control_plane else []
        components = {cert.holder for cert in host_certs if cert.name in renew}
        restart = [name for name in certificates.COMPONENTS if name in components] if control_plane else []
        if control_plane and not renew:
            restart = certificates.to_restart(host_certs, self._start_times())
        return Status(host_certs, now, renew, restart)

    def renew(self, configuration: documents.Document | None) -> None:
        """Renew all certificates with kubeadm. They keep their SANs.

        kubeadm reads the lifetime from the cluster, or from `configuration` if the API is unreachable.
        """
        argv, text = ["kubeadm", "certs", "renew", "all"], None
        if configuration and not self._api_is_reachable():
            on_disk = disk_facts.read(self._disk)
            argv.append("--config=/dev/stdin")
            text = documents.to_text([documents.node_init_configuration(on_disk.node_name, on_disk.api), configuration])
        result = self._runner.run(argv, stdin=text, timeout=RENEW_TIMEOUT_SECONDS)
        if not result.ok:
            raise QuorumError(
                "E2542",
                f"{' '.join(argv)} failed: {result.reason()}",
                "run the command on this host to see its full output",
            )

    def restart(self, timeout: int) -> None:
        """Restart the static pods that use old certificates, and wait until they are running.

        If a component is not running, the kubelet is restarted too, which resets its restart backoff.
        """
        host_certs = certificates.read(self._disk)
        started = self._start_times()
        stale = certificates.to_restart(host_certs, started)
        not_running = certificates.missing_components(host_certs, started)
        if not (stale or not_running):
            return
        for name in stale:
            is_api_server = name == paths.API_SERVER
            self._containers.stop([name], static_pods.API_SERVER_SECONDS if is_api_server else STOP_TIMEOUT_SECONDS)
        if not_running:
            kubelet.restart(self._runner)

        def pending(running: dict[str, float]) -> list[str]:
            names = [
                *certificates.to_restart(host_certs, running),
                *certificates.missing_components(host_certs, running),
            ]
            return [f"{name} is not running with its new certificate" for name in names]

        fix = "check the kubelet and its containers (journalctl -u kubelet, crictl ps -a), and run again"
        wait_until(
            self._start_times, pending, timeout, "E2543", fix, interval=1.0, clock=self._clock, sleep=self._sleep
        )

    def _api_is_reachable(self) -> bool:
        try:
            return bool(cluster_facts.configured_version(Kubectl(self._runner, retry_seconds=0)))
        except QuorumError:
            return False

    def _start_times(self) -> dict[str, float]:
        return static_pods.start_times(self._containers.running(), certificates.COMPONENTS)


def verify_renewed(before: Status, after: Status) -> None:
    """Raise QuorumError if a certificate was not renewed: kubeadm exits with 0 even if it cannot sign."""
    expiry = {cert.name: cert.not_after for cert in after.certificates}
    not_renewed = [
        cert.name
        for cert in before.certificates
        if cert.name in before.renew and cert.not_after == expiry.get(cert.name)
    ]
    if not_renewed:
        problem = f"kubeadm did not renew {', '.join(not_renewed)}: the CA key is not on this host"
        raise QuorumError("E2542", problem, "renew these certificates on a host that has the CA key")


def run(params: Params, check_mode: bool, certs: Certs) -> Result:
    """Report, or renew and restart; return the module's result."""
    before = after = certs.status(params["days"])
    steps = [*(f"renew {name}" for name in before.renew), *(f"restart {name}" for name in before.restart)]
    needs_changes = bool(steps) and params["state"] == "renewed"
    if needs_changes and not check_mode:
        if before.renew:
            certs.renew(documents.find(params["documents"], "ClusterConfiguration"))
        certs.restart(params["timeout"])
        after = certs.status(0)
        verify_renewed(before, after)
    return {
        **changed(steps if needs_changes else []),
        "certificates": [cert.as_dict(after.now) for cert in after.certificates],
        "report": certificates.lines(after.certificates, after.now),
        "expired": certificates.expired(before.certificates, before.now),
        "renew": before.renew,
        "restart": before.restart,
    }


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["reported", "renewed"], "default": "reported"},
            "days": {"type": "int", "default": 90},
            "documents": {"type": "list", "elements": "dict", "default": []},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()

    def report_or_renew() -> Result:
        if module.params["state"] == "renewed":
            LongCommand(runner).wait_for_running(module.params["timeout"])
        return run(module.params, module.check_mode, Certs(runner, Disk()))

    finish(module, report_or_renew)


if __name__ == "__main__":
    main()
