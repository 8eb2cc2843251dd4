# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/other_tools.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, with_endpoint
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world

BALANCER = {"address": "10.0.0.100", "port": 8383}

WRONG = [
    Case("E0907", value("kube_pods_subnet", "10.1.0.0/16"), "kube_pods_subnet", "set kube_pod_subnet: 10.1.0.0/16"),
    Case("E0907", value("kube_service_addresses", "10.1.0.0/16"), "kube_service_addresses", "kube_service_subnet"),
    Case("E0907", value("kube_apiserver_port", 7443), "kube_apiserver_port", "rename it to kube_api_port"),
    Case("E0907", value("loadbalancer_apiserver", BALANCER), "loadbalancer", "set kube_api_endpoint: 10.0.0.100:8383"),
    Case("E0907", value("apiserver_endpoint", "10.0.0.100"), "apiserver_endpoint", "or kube_api_vip if"),
    Case("E0907", value("ip", "10.9.0.11", "cp1"), "cp1 ip", "set kube_node_ip: '{{ ip }}' in group_vars/all"),
    Case("E0907", value("CLUSTER_CIDR", "10.1.0.0/16"), "CLUSTER_CIDR", "kube_pod_subnet: 10.1.0.0/16"),
    Case("E0907", value("cluster_name", "k8s.example.com"), "cluster_name", "kube_dns_domain: k8s.example.com"),
    Case(
        "E0907",
        value("extra_server_args", "--disable traefik --cluster-cidr=10.1.0.0/16"),
        "extra_server_args",
        "cluster-cidr '10.1.0.0/16'",
    ),
    Case(
        "E0907",
        both(
            value("ipv6_stack", True),
            value("kube_pods_subnet", "10.1.0.0/16"),
            value("kube_pods_subnet_ipv6", "fd00:1::/64"),
        ),
        "kube_pods_subnet",
        "set kube_pod_subnet: 10.1.0.0/16,fd00:1::/64",
    ),
    Case("W0925", value("http_proxy", "http://me:hunter2@proxy:3128"), "http_proxy", "kube_http_proxy"),
    Case("W0942", value("container_manager", "docker"), "container_manager", "'docker'"),
    Case(
        "W0925", value("proxy_env", {"http_proxy": "http://proxy:3128"}), "proxy_env", "http_proxy 'http://proxy:3128'"
    ),
    *(
        Case("W0925", value(name, setting), name, text)
        for name, setting, text in (
            ("containerd_registry_auth", [{"registry": "r.example.com", "password": "hunter2"}], "kube_registries"),
            ("containerd_max_container_log_line_size", 16384, "kube_containerd_config"),
            ("kubelet_rotate_server_certificates", True, "kube_verify_kubelets"),
            ("cilium_kube_proxy_replacement", True, "proxy.disabled"),
            ("lb_vip", "10.0.0.100", "kube_api_vip"),
        )
    ),
    *(
        Case("E0907", value(name, given), name, text)
        for name, given, text in (
            ("kubernetes_audit_webhook", True, "kube_audit"),
            ("kube_oidc_url", "https://id.example.com", "in kube_oidc"),
            ("remove_anonymous_access", True, "kube_hardening"),
            ("flannel_backend_type", "wireguard", "VXLAN"),
        )
    ),
    Case("W0925", value("cluster_name", "prod"), "cluster_name", "kube_cluster_name"),
    Case(
        "W0925",
        value("supplementary_addresses_in_ssl_keys", ["a.example.com"]),
        "supplementary",
        "kube_cert_extra_sans",
    ),
    *(
        Case("W0925", value(name, given), name, text)
        for name, given, text in (
            ("drain_timeout", "1800s", "kube_drain_timeout"),
            ("drain_grace_period", 600, "terminationGracePeriodSeconds"),
            ("drain_pod_selector", "app!=csi-attacher", "DaemonSet"),
            ("drain_nodes", False, "DaemonSet"),
            ("upgrade_node_fail_if_drain_fails", "false", "kube_drain_policy"),
            ("ntp_servers", ["ntp.example.com"], "chrony"),
            ("containerd_download_url", "https://m.example.com/c.tar.gz", "kube_containerd_repository"),
            ("runc_download_url", "https://m.example.com/runc", "kube_containerd_repository"),
            ("kubeadm_download_url", "https://m.example.com/kubeadm", "kube_package_repository"),
            ("kubelet_download_url", "https://m.example.com/kubelet", "kube_package_repository"),
            ("etcd_download_url", "https://m.example.com/etcd.tar.gz", "kube_etcd_archive_url"),
            ("calico_crds_download_url", "https://m.example.com/crds.tar.gz", "offline.md"),
            ("metal_lb_ip_range", "10.0.0.80-10.0.0.90", "kube_load_balancer_addresses"),
        )
    ),
    Case("W0925", value("etcd_data_dir", "/data/etcd"), "etcd_data_dir", "mount the disk at /var/lib/etcd"),
    Case("W0925", value("etcd_data_dir", "/data/etcd"), "etcd_data_dir", "to kube_etcd_data_directory", external_etcd),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a download of another application": lambda: world().set("grafana_download_url", "https://m.example.com/g.deb"),
    "kubespray's settings that hold here too": lambda: (
        world().set("drain_nodes", True).set("flannel_backend_type", "vxlan")
    ),
    "a number that kube_drain_timeout is taken from": lambda: (
        world().set("drain_timeout", 900).set("kube_drain_timeout", 900)
    ),
    "features of kubespray that are off": lambda: (
        world().set("kubernetes_audit", False).set("kube_oidc_auth", "false").set("upstream_dns_servers", [])
    ),
    "a variable that kube_api_vip is taken from": lambda: behind_a_vip().set("lb_vip", "10.0.0.100"),
    "names of other tools that come to the same": lambda: (
        world()
        .set("ip", "10.0.0.11", "cp1")
        .set("dns_domain", "cluster.local")
        .set("kube_apiserver_port", 6443)
        .set("api_endpoint", "10.0.0.11")
        .set("k8s_nodename", "cp1", "cp1")
    ),
    "a load balancer in words of kubespray and in ours": lambda: with_endpoint().set(
        "loadbalancer_apiserver", BALANCER
    ),
    "a virtual address in words of a tutorial and in ours": lambda: behind_a_vip().set(
        "apiserver_endpoint", "10.0.0.9"
    ),
    "a range that is taken from kubespray's variable": lambda: (
        world().set("kube_pods_subnet", "10.1.0.0/16").set("kube_pod_subnet", "10.1.0.0/16")
    ),
    "ranges of IPv6 that kubespray does not use either": lambda: world().set("kube_pods_subnet_ipv6", "fd00:1::/64"),
    "a variable of another playbook, named as the user's own": lambda: changed(
        world, value("api_endpoint", "api.example.com"), value("kube_own_variables", ["api_endpoint"])
    ),
    "the container runtime that there is": lambda: world().set("container_manager", "containerd"),
    "an URL of another playbook": lambda: world().set("api_endpoint", "https://api.example.com/v1"),
    "an address with a mask for another playbook": lambda: world().set("ip", "10.9.0.11/24", "cp1"),
}
