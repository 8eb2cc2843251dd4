# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Provides the keys of a rotation for the hosts of the play. Does not connect to any host."""

import secrets
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import ClassVar

from ..module_utils._core.module import Result
from ..module_utils._facts import records
from ..module_utils._pki import authority
from ..module_utils._rotation.host import Request
from ..module_utils._rotation.layout import Pair
from ..module_utils._rotation.stages import ETCD_CA, PREPARE
from ..module_utils._rotation.store import Generations
from ..plugin_utils._actions import new_keys
from ..plugin_utils._actions.controller_action import ControllerAction, planned_inventory, registered
from ..plugin_utils._actions.shared_keys import SharedKeys
from ..plugin_utils._inventory.model import Inventory
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "step": {"type": "str", "choices": [PREPARE, "admit", "enroll"], "default": PREPARE},
        "exports": {"type": "dict", "default": {}},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        inventory, step = planned_inventory(self, task_vars), self.arguments["step"]
        exports = {host: Generations.from_json(*keys) for host, keys in self.arguments["exports"].items()}
        shared = SharedKeys(exports, inventory.control_planes, inventory.etcd_hosts)
        if step == PREPARE:
            keys = _generate(inventory, _applicants(inventory, task_vars), exports)
        elif step == "admit":
            keys = shared.distribute(task_vars["ansible_play_hosts"])
        else:
            keys = _sign(_applicants(inventory, task_vars), shared)
        as_json = {host: generations.to_json() for host, generations in keys.items()}
        return {
            "changed": False,
            "old": {host: old for host, (old, _new) in as_json.items()},
            "issued": {host: new for host, (_old, new) in as_json.items()},
            **({"rotation_id": secrets.token_hex(8)} if step == PREPARE else {}),
        }


def _applicants(inventory: Inventory, task_vars: TaskVars) -> dict[str, new_keys.Applicant]:
    addresses = dict(registered(task_vars, "quorum_host", "node_ips"))
    return {
        host: new_keys.Applicant(
            records.from_json(Request, request),
            is_control_plane=inventory.is_control_plane(host),
            is_etcd_host=host in inventory.etcd_hosts,
            node_name=inventory.node_name(host) if host in inventory.nodes else "",
            addresses=list(addresses.get(host, ())),
        )
        for host, request in registered(task_vars, "__rotate_request", "request")
    }


def _generate(
    inventory: Inventory, applicants: Mapping[str, new_keys.Applicant], exports: Mapping[str, Generations]
) -> dict[str, Generations]:
    # The control planes judge whether a certificate is valid yet, so the controller's clock must not matter.
    now = min(one.request.now for one in applicants.values() if one.is_control_plane)
    entries = {name: authority.normalize(entry) for name, entry in inventory.mapping(authority.VARIABLE).items()}
    supplied = {name: Pair(entry.certificate, entry.key) for name, entry in entries.items()}
    issued = new_keys.issue(applicants, supplied, datetime.fromtimestamp(now, UTC))
    keys = {host: Generations({}, new) for host, new in issued.items()}
    # Until cluster.yml has shared it, the CA key may be on only one external etcd member.
    if holder := next((host for host, stored in exports.items() if stored.old[ETCD_CA].private), ""):
        for host in exports:
            keys[host].old[ETCD_CA], keys[host].new[ETCD_CA] = exports[holder].old[ETCD_CA], issued[holder][ETCD_CA]
    return keys


def _sign(applicants: Mapping[str, new_keys.Applicant], shared: SharedKeys) -> dict[str, Generations]:
    now = datetime.fromtimestamp(min(one.request.now for one in applicants.values()), UTC)
    old, new = (new_keys.sign(applicants, keys, now) for keys in shared.complete(list(applicants)))
    return {host: Generations(old[host], new[host]) for host in applicants}
