# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Unset fields have the defaults of kubeadm and of the components."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import defaults


@pytest.mark.parametrize(
    ("services", "address"),
    [("10.96.0.0/12", "10.96.0.10"), ("fd00:96::/112,10.96.0.0/16", "fd00:96::a"), ("192.168.8.0/24", "192.168.8.10")],
)
def test_cluster_dns_is_the_tenth_address_of_the_service_cidr(services: str, address: str) -> None:
    assert defaults.kubelet_defaults({"serviceSubnet": services, "dnsDomain": "a"})["clusterDNS"] == [address]


def test_some_settings_default_to_true() -> None:
    written = {"failSwapOn": False, "maxPods": 50}
    values = [
        defaults.value_of(written, path) for path in ("failSwapOn", "maxPods", "enableServer", "protectKernelDefaults")
    ]
    assert values == [False, 50, True, None]
