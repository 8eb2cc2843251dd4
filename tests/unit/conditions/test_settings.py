"""A cluster agrees with the inventory from which it was built."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import settings
from ansible_collections.quorum.kubernetes.tests.unit.checks import sites, world


@pytest.mark.parametrize("site", [None, sites.external_etcd()], ids=["etcd on control planes", "etcd on its own hosts"])
def test_the_cluster_of_an_inventory_agrees_with_it(site: object) -> None:
    made = world.deployed(site) if site else world.deployed()
    found = next(iter(world.clusters(made)))
    kept = drift.Configuration(*(found[f"{part}_configuration"] for part in ("cluster", "kubelet", "proxy")))
    assert drift.stored_changes(kept, settings.desired_config(made.inventory, kept)) == {}
    made.set("kube_scheduler_extra_args", [{"name": "v", "value": "3"}])
    assert drift.stored_changes(kept, settings.desired_config(made.inventory, kept)) == {
        "kubeadm-config": ["+ kube-scheduler --v=3"]
    }
