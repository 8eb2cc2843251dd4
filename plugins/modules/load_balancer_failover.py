#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_failover
short_description: Move the virtual IP to another load balancer (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Stops keepalived, waits until another host serves the API on the virtual IP, and starts it again as a backup.
  - Does nothing on a host that does not hold the virtual IP.
  - If no other host takes over within ten seconds, the module fails and this host takes the virtual IP back.
    The API is unreachable meanwhile.
options:
  peers:
    description:
      - The C(host:port) of haproxy on the other load balancers that run keepalived.
      - If none of them reaches a ready API server, the module fails before any change.
    type: list
    elements: str
    required: true
attributes:
  check_mode:
    support: full
    description: Probes the peers, and reports whether the virtual IP would move.
  diff_mode:
    support: full
    description: Names the endpoint that moves.
seealso:
  - module: quorum.kubernetes.load_balancer_server
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `moved`: the API endpoints that this host served, and that another host serves now.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._host_setup import probes
from ..module_utils._network import failover


def run(peers: list[str], check_mode: bool) -> Result:
    moved = failover.hand_over(SubprocessRunner(), Disk(), peers, probes.api_ready, check_mode)
    return {**changed([f"move {endpoint} to another load balancer" for endpoint in moved]), "moved": moved}


def main() -> None:
    module = AnsibleModule(
        argument_spec={"peers": {"type": "list", "elements": "str", "required": True}},
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params["peers"], module.check_mode))


if __name__ == "__main__":
    main()
