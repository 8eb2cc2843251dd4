# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Renders the variables of a role without running it, for playbooks that connect to no host."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.utils.vars import merge_hash

from .._inventory.model import Inventory
from .play_variables import COLLECTION, VariablesOf


class Roles(NamedTuple):
    variables_of: VariablesOf
    templar: Templar
    loader: DataLoader

    def read(self, file: str) -> dict[str, Any]:
        return dict(self.loader.load_from_file(str(COLLECTION / "roles" / f"{file}.yml"), trusted_as_template=True))

    def renderer(
        self, role: str, host: str, overrides: Mapping[str, object], vars_from: str = "main"
    ) -> Callable[[str], Any]:
        """A function that returns a role's variable on a host, with Ansible's order of precedence."""
        variables = {
            **self.read("decisions/defaults/main"),
            **self.read(f"{role}/defaults/main"),
            **self.variables_of(host),
            "inventory_hostname": host,
            **overrides,
            **self.read("decisions/vars/main"),
            **self.read(f"{role}/vars/{vars_from}"),
        }
        templar = self.templar.copy_with_new_env(available_variables=variables)
        return lambda name: templar.template(variables[name])


def cilium_values(inventory: Inventory, roles: Roles) -> dict[str, object]:
    """The values of Cilium's chart, or {} without Cilium. The endpoint is a placeholder, because it may need facts."""
    if inventory.text("kube_network_plugin") != "cilium":
        return {}
    overrides = {"network_nodes": list(inventory.nodes), "network_api_endpoint": "localhost:6443"}
    render = roles.renderer("network", inventory.control_planes[0], overrides, "cilium")
    return dict(merge_hash(render("__network_cilium_values"), render("kube_cilium_values")))
