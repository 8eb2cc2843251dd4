"""Following the messages turns another tool's inventory into an accepted one."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import Site

KUBESPRAY = """\
[kube_control_plane]
n1 ansible_host=192.0.2.11 ip=10.9.0.11 etcd_member_name=etcd1
n2 ansible_host=192.0.2.12 ip=10.9.0.12 etcd_member_name=etcd2
n3 ansible_host=192.0.2.13 ip=10.9.0.13 etcd_member_name=etcd3

[etcd:children]
kube_control_plane

[kube_node]
n4 ansible_host=192.0.2.14 ip=10.9.0.14
"""
CLUSTER = """\
kube_network_plugin: calico
kube_service_addresses: 10.3.0.0/18
kube_pods_subnet: 10.3.64.0/18
kube_network_node_prefix: 24
kube_pods_subnet_ipv6: fd00:3::/112
kube_apiserver_ip: "{{ kube_service_subnets | ansible.utils.ipaddr }}"
kube_apiserver_port: 6443
kube_config_dir: /etc/kubernetes
cluster_name: cluster.local
dns_domain: "{{ cluster_name }}"
"""
K3S = """\
[server]
s1 ansible_host=192.0.2.11

[agent]
a1 ansible_host=192.0.2.21

[cluster:children]
server
agent

[cluster:vars]
k3s_version=v1.31.12+k3s1
token=hunter2
api_endpoint=192.0.2.100
extra_server_args="--token hunter2 --cluster-cidr 10.8.0.0/16"
"""


@pytest.fixture
def site(tmp_path: Path) -> Site:
    """Return a site without an inventory."""
    made = Site(tmp_path)
    made.write("group_vars/all/cluster.yml", "")
    return made


def codes(site: Site) -> set[str]:
    """Return the errors of a run."""
    site.run("--limit", "localhost,n4,a1")
    return {line.split()[0] for line in site.lines if line.startswith("E")}


def test_an_inventory_of_kubespray_is_accepted_by_the_third_run(site: Site) -> None:
    site.write("inventory.ini", KUBESPRAY)
    site.write("group_vars/k8s_cluster/k8s-cluster.yml", CLUSTER)
    assert codes(site) == {"E0603", "E0905", "E0926"}
    assert "W0907" in site.output  # `ip` may be the user's own: cluster.yml refuses it once it finds no cluster
    assert "set kube_node_ip: '{{ ip }}' in group_vars/all" in site.output
    assert "add [k8s_cluster:children] with kube_control_plane and kube_node" in site.output
    site.write("group_vars/all/cluster.yml", "kube_version: 1.37.1\nkube_node_ip: '{{ ip }}'\n")
    without = KUBESPRAY.replace("[etcd:children]\nkube_control_plane\n", "")
    site.write("inventory.ini", f"{without}\n[k8s_cluster:children]\nkube_control_plane\nkube_node\n")
    assert codes(site) == {"E0907"}
    assert "Fix: set kube_pod_subnet: 10.3.64.0/18." in site.output
    renamed = CLUSTER.replace("kube_service_addresses:", "kube_service_subnet:")
    renamed = renamed.replace("kube_pods_subnet:", "kube_pod_subnet:")
    site.write("group_vars/k8s_cluster/k8s-cluster.yml", renamed)
    assert codes(site) == set()
    assert [line.split()[0] for line in site.lines] == ["W0908"]


def test_an_inventory_of_k3s_ansible_keeps_its_groups(site: Site) -> None:
    site.write("inventory.ini", K3S)
    assert codes(site) == {"E0116", "E0905", "E0907"}
    assert "Fix: set kube_api_endpoint: 192.0.2.100:6443" in site.output
    assert "cluster-cidr '10.8.0.0/16' " in site.output
    assert "hunter2" not in site.output
    ours = "[kube_control_plane:children]\nserver\n[kube_node:children]\nagent\n"
    site.write("inventory.ini", K3S + ours)
    decided = "kube_version: 1.37.1\nkube_api_endpoint: 192.0.2.100:6443\nkube_pod_subnet: 10.8.0.0/16\n"
    site.write("group_vars/all/cluster.yml", decided)
    assert codes(site) == set()
    assert site.lines == []
