# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A new Calico uses the node's address, and a running one keeps its method."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import HostFacts
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import calico
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world


@pytest.mark.parametrize(
    ("network", "chosen", "method"),
    [
        (None, "", "kubernetes-internal-ip"),
        ({"calico": ""}, "", "kubernetes-internal-ip"),
        ({"calico": "kube-system", "autodetection": ""}, "", ""),
        ({"calico": "kube-system", "autodetection": "interface=eth1"}, "", "interface=eth1"),
        ({"calico": "kube-system", "autodetection": "interface=eth1"}, "cidr=10.0.0.0/8", "cidr=10.0.0.0/8"),
    ],
)
def test_the_method(network: dict[str, str] | None, chosen: str, method: str) -> None:
    first = HostFacts.from_json({"cluster": {"api_ready": True, "network": network}}) if network else None
    assert calico.autodetection(world().set("kube_calico_ip_autodetection", chosen).inventory, first) == method
