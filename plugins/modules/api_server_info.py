#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: api_server_info
short_description: Wait until this host's API server is not the last ready one (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane before its API server is restarted. Changes nothing.
  - Returns as soon as another API server is ready. Returns immediately if the local API server is not ready,
    because a restart then interrupts no requests.
options:
  peers:
    description: Addresses of the other control planes. Their API servers must listen on the same port as this one.
    type: list
    elements: str
    required: true
  timeout:
    description: Seconds to wait.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Checks once without waiting, and fails if this is the last ready API server.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - ready: whether this host's API server is ready.
# - etcd_endpoints: the client URLs of the stacked etcd members on all these hosts, for use while the local member is
#   down.

import time
from collections.abc import Callable
from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths
from ..module_utils._core.addresses import etcd_client_url
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.threads import parallel
from ..module_utils._core.waiter import wait_until
from ..module_utils._kubeadm import cluster_facts, pod_manifest

PROBE_TIMEOUT_SECONDS = 15.0
REPAIR_PEER_FIX = "repair the API server on another control plane first (check.yml shows the cause)"


def run(
    module: AnsibleModule,
    disk: Disk,
    sleep: Callable[[float], None] = time.sleep,
    clock: Callable[[], float] = time.monotonic,
) -> Result:
    """Return the module's result. Raises QuorumError if this remains the last ready API server."""
    if disk.exists(paths.API_SERVER_MANIFEST) and not disk.has_content(paths.API_SERVER_MANIFEST):
        return {"changed": False, "ready": False, "etcd_endpoints": list(map(etcd_client_url, module.params["peers"]))}
    api = pod_manifest.api_address(disk.read(paths.API_SERVER_MANIFEST))
    if api is None:
        raise QuorumError("E2210", "this host has no API server", "run this task on a control plane")
    local_address, port = api
    peers = [peer for peer in module.params["peers"] if peer != local_address]
    ca_path = disk.path(paths.CA_CERTIFICATE)
    probes = {host: partial(cluster_facts.readyz, host, port, ca_path) for host in (local_address, *peers)}

    def blockers(reasons: dict[str, str]) -> list[str]:
        if reasons[local_address] or not peers or not all(reasons[peer] for peer in peers):
            return []
        return ["refusing to restart the last ready API server", *(f"{peer}: {reasons[peer]}" for peer in peers)]

    def observe() -> dict[str, str]:
        probe_outcome = parallel(probes, PROBE_TIMEOUT_SECONDS)
        return {**probe_outcome.results, **probe_outcome.failed}

    timeout = 0 if module.check_mode else module.params["timeout"]
    reasons = wait_until(observe, blockers, timeout, "E2580", REPAIR_PEER_FIX, 1.0, clock, sleep)
    return {"changed": False, "ready": not reasons[local_address], "etcd_endpoints": list(map(etcd_client_url, probes))}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "peers": {"type": "list", "elements": "str", "required": True},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, Disk()))


if __name__ == "__main__":
    main()
