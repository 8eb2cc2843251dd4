# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An inventory as users of kubespray have it."""

from __future__ import annotations

from pathlib import Path

import yaml

from lab.cache import write_file
from tests.support.hosts.inventory import Inventory
from tests.support.kubespray.kubeadm_files import DOMAIN, POD_CIDR, SERVICE_CIDR

# Some names are ours too, some resemble ours, and some values cannot be templated without kubespray's roles.
_CLUSTER = {
    "auto_renew_certificates": True,
    "cluster_name": DOMAIN,
    "container_manager": "containerd",
    "dns_domain": "{{ cluster_name }}",
    "enable_nodelocaldns": False,
    "kube_api_anonymous_auth": True,
    "kube_apiserver_ip": "{{ kube_service_subnets | ansible.utils.nthhost(1) }}",
    "kube_apiserver_port": 6443,
    "kube_cert_dir": "{{ kube_config_dir }}/ssl",
    "kube_config_dir": "/etc/kubernetes",
    "kube_encrypt_secret_data": True,
    "kube_network_plugin": "flannel",
    "kube_owner": "kube",
    "kube_pods_subnet": POD_CIDR,
    "kube_proxy_mode": "iptables",
    "kube_proxy_strict_arp": False,
    "kube_service_addresses": SERVICE_CIDR,
    "kube_vip_enabled": False,
    "kubeadm_patches": [],
}
_ALL = {
    "bin_dir": "/usr/local/bin",
    "etcd_data_dir": "/var/lib/etcd",
    "etcd_deployment_type": "host",
    "kube_webhook_token_auth": False,
    "loadbalancer_apiserver_port": 6443,
}


def write(inventory: Inventory, path: Path) -> None:
    """Write it. As in kubespray's sample, the group k8s_cluster has variables but is created only by its playbooks."""
    variables = inventory.control_planes[0].variables
    common = {name: value for name, value in variables.items() if name.startswith("ansible_") or name == "kube_version"}
    del common["ansible_host"]
    write_file(path.parent / "group_vars/all/all.yml", yaml.safe_dump({**_ALL, **common}), 0o600)
    write_file(path.parent / "group_vars/k8s_cluster/k8s-cluster.yml", yaml.safe_dump(_CLUSTER))
    members = {host: f" etcd_member_name=etcd{number}" for number, host in enumerate(inventory.etcd_hosts, 1)}
    lines = []
    for group in ("kube_control_plane", "etcd", "kube_node"):
        hosts = inventory.group(group)
        lines += [f"[{group}]"] if hosts else [f"[{group}:children]", "kube_control_plane"]
        lines += [f"{one.name} ansible_host={one.address} ip={one.address}{members.get(one, '')}" for one in hosts]
    write_file(path, "\n".join(lines) + "\n")
