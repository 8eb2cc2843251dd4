# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Other tools' variable names are mapped to ours, and unknown names are not."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.other_tools import (
    SETTINGS,
    equivalents,
    is_relevant,
    settings,
)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.project.project import ROLES, load


@pytest.mark.parametrize(
    ("name", "ours"),
    [
        ("kube_pods_subnet", "kube_pod_subnet"),
        ("pod_subnet", "kube_pod_subnet"),
        ("podSubnet", "kube_pod_subnet"),
        ("k8s_pod_subnet", "kube_pod_subnet"),
        ("kubernetes_node_name", "kube_node_name"),
        ("kubernetes_upgrade_batch", "kube_upgrade_batch"),
        ("node_name", ""),
        ("version", ""),
        ("kube_pod_subnet", ""),
        ("kube_oidc_auth", ""),
    ],
)
def test_a_variable_is_translated(name: str, ours: str) -> None:
    assert "".join(equivalents(name)) == ours


def test_the_tables_name_variables_of_this_collection_and_none_of_its_own() -> None:
    # In an inventory control_plane_endpoint has no effect: the playbooks give the role its endpoint.
    roles = {name for role in ROLES for name in load(role / "defaults" / "main.yml")} - {"control_plane_endpoint"}
    for table in SETTINGS.values():
        assert set(table) <= set(VARIABLES)
        assert {name for names in table.values() for name in names.split()} & (roles | set(VARIABLES)) == set()
    assert [name for name in roles if is_relevant(name)] == []


@pytest.mark.parametrize(
    ("name", "value", "found"),
    [
        ("kubernetes_pod_network", {"cni": "calico", "cidr": "10.1.0.0/16"}, {"kube_pod_subnet": "10.1.0.0/16"}),
        ("networking", {"podSubnet": "10.1.0.0/16", "mtu": 1500}, {"kube_pod_subnet": "10.1.0.0/16"}),
        ("server_config_yaml", "token: x\ncluster-domain: k8s.corp\n", {"kube_dns_domain": "k8s.corp"}),
        (
            "extra_server_args",
            ["--service-cidr", "10.2.0.0/16", "--tls-san=a", "--node-ip"],
            {"kube_service_subnet": "10.2.0.0/16"},
        ),
        ("api_endpoint", "fd00::1", {"kube_api_endpoint": "[fd00::1]:6443"}),
        ("api_endpoint", "lb.example.com:443", {"kube_api_endpoint": "lb.example.com:443"}),
        ("api_endpoint", "lb.example.com:99999", {"kube_api_endpoint": "lb.example.com:6443"}),
        ("loadbalancer_apiserver", {"address": "10.0.0.9", "port": "x"}, {"kube_api_endpoint": "10.0.0.9:6443"}),
        ("loadbalancer_apiserver", {"port": 6443}, {}),
        ("pod_cidr", "", {}),
        ("cluster_name", "prod", {"kube_cluster_name": "prod"}),
    ],
)
def test_settings_are_translated_with_their_values(name: str, value: object, found: dict[str, object]) -> None:
    assert {setting.ours: setting.value for setting in settings({name: value})} == found


def test_the_first_name_of_a_table_counts() -> None:
    both = {"access_ip": "203.0.113.5", "ip": "10.0.0.5"}
    assert [setting.name for setting in settings(both)] == ["ip"]
