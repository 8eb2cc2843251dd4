#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_firewall
short_description: Open the ports of a cluster in firewalld or ufw, and filter the tunnel port (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Adds rules to an active firewalld or ufw. They take effect at once, and survive a reload and a reboot.
  - Records the rules that it adds in C(/var/lib/quorum-firewall.json), and never changes or removes any other.
  - Never installs, starts or stops a firewall. Only O(tunnel) denies traffic.
options:
  state:
    description:
      - V(present) adds the missing rules.
      - V(pruned) removes the added rules that the other options no longer ask for.
      - V(absent) removes all added rules, even if the firewall is stopped.
    type: str
    choices: [present, pruned, absent]
    default: present
  ports:
    description: The ports to open.
    type: list
    elements: dict
    default: []
    suboptions:
      protocol:
        description: The IP protocol.
        type: str
        choices: [tcp, udp, vrrp]
        required: true
      port:
        description: The port, 0 for VRRP.
        type: int
        default: 0
      clients:
        description: Who may connect, as keys of O(sources).
        type: list
        elements: str
        required: true
  sources:
    description: Lists of IP addresses and CIDRs, by name.
    type: dict
    default: {}
  pod_cidrs:
    description: CIDRs whose packets are forwarded, and may reach all ports of this host.
    type: list
    elements: str
    default: []
  interfaces:
    description: The interfaces on which the traffic arrives. They select the zones of firewalld.
    type: list
    elements: str
    default: []
  tunnel:
    description: Drops packets to a UDP port with iptables, also after a reboot. If omitted, the filter stays as it is.
    type: dict
    suboptions:
      port:
        description: The port, 0 to remove the filter.
        type: int
        required: true
      clients:
        description: Who may send to the port, as keys of O(sources).
        type: list
        elements: str
        default: []
      destinations:
        description: Local addresses and CIDRs on which anyone may reach the port.
        type: list
        elements: str
        default: []
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows a line for each rule.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `changes`: a line for each rule that was added or removed.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._network import firewall, tunnel_filter
from ..module_utils._network.firewall_rules import Port, Request, rules


def filter_tunnel(module: AnsibleModule, runner: Runner, disk: Disk, request: Request) -> list[str]:
    tunnel, state = module.params["tunnel"], module.params["state"]
    if state == "absent" or (tunnel and not tunnel["port"]):
        return tunnel_filter.remove(runner, disk, module.check_mode)
    if not tunnel:
        return []
    allowed = rules({**request, "ports": [Port(protocol="udp", port=tunnel["port"], clients=tunnel["clients"])]})
    desired = tunnel_filter.rules(tunnel["port"], (rule.source for rule in allowed), tunnel["destinations"])
    return tunnel_filter.apply(runner, disk, desired, state == "pruned", module.check_mode)


def converge(module: AnsibleModule, runner: Runner, disk: Disk) -> Result:
    params, known = module.params, firewall.firewalls(runner, disk)
    request = Request(
        ports=params["ports"], sources=params["sources"], pod_cidrs=params["pod_cidrs"], interfaces=params["interfaces"]
    )
    steps, warnings = filter_tunnel(module, runner, disk, request), []
    if params["tunnel"] and not params["ports"] and params["state"] != "absent":
        pass  # rules from an earlier `kube_firewall: open` must stay
    elif params["state"] == "present":
        previous = firewall.last_request(disk)
        steps += (added := firewall.allow(known, disk, request, module.check_mode))
        if added and not module.check_mode and (blocked := firewall.still_blocked(runner, request, previous)):
            warnings.append(
                f"W2953 other firewall rules still block cluster traffic, such as {', '.join(blocked[:3])}."
                " Fix: remove or narrow the rules that deny it."
            )
    else:
        steps += firewall.prune(known, disk, request if params["state"] == "pruned" else None, module.check_mode)
    return {**changed(steps), "changes": steps, "warnings": warnings}


def main() -> None:
    port = {
        "protocol": {"type": "str", "choices": ["tcp", "udp", "vrrp"], "required": True},
        "port": {"type": "int", "default": 0},
        "clients": {"type": "list", "elements": "str", "required": True},
    }
    tunnel = {
        "port": {"type": "int", "required": True},
        "clients": {"type": "list", "elements": "str", "default": []},
        "destinations": {"type": "list", "elements": "str", "default": []},
    }
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "pruned", "absent"], "default": "present"},
            "ports": {"type": "list", "elements": "dict", "default": [], "options": port},
            "sources": {"type": "dict", "default": {}},
            "pod_cidrs": {"type": "list", "elements": "str", "default": []},
            "interfaces": {"type": "list", "elements": "str", "default": []},
            "tunnel": {"type": "dict", "options": tunnel},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: converge(module, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
