# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A kubelet flag is converted to the field that it overrides."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import settings
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.accepted import accepted


@pytest.mark.parametrize(
    ("name", "text", "field", "value"),
    [
        ("kube-api-qps", "20", "kubeAPIQPS", 20),
        ("fail-swap-on", "F", "failSwapOn", False),
        ("image-gc-high-threshold", "70", "imageGCHighThresholdPercent", 70),
        ("eviction-soft", "memory.available<1Gi", "evictionSoft", {"memory.available": "1Gi"}),
        ("kube-reserved", "cpu=1, memory", "kubeReserved", {"cpu": "1", "memory": ""}),
        ("cluster-dns", "10.0.0.1,10.0.0.2", "clusterDNS", ["10.0.0.1", "10.0.0.2"]),
        ("max-pods", "many", "maxPods", "many"),
        ("root-dir", "/data", "root-dir", "/data"),
    ],
)
def test_as_field(name: str, text: str, field: str, value: object) -> None:
    assert settings.as_field(accepted("1.37"), settings.Setting("kubelet", name, text, "")) == (field, value)
