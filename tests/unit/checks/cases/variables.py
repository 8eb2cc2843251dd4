# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/variables.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Orphan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.values import Misread
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import KUBELET, Case, both, changed, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import FILE, Change, World, behind_a_vip, world


def without_owner(*orphans: Orphan) -> Change:
    """Variable files for groups and hosts that do not exist."""
    return lambda made: setattr(made.raw, "orphans", orphans)


def undefined(name: str, missing: str) -> Change:
    """A variable refers to an undefined one."""
    return lambda made: made.raw.broken["w1"].update({name: f"'{missing}' is undefined in '...'"})


WRONG = [
    Case("E0403", value("kube_api_port", "64a3"), "kube_api_port", "a port must be 1-65535"),
    Case(
        "E0901",
        value("kube_pod_subent", "10.1.0.0/16"),
        "kube_pod_subent (group_vars/all/cluster.yml)",
        "did you mean kube_pod_subnet",
    ),
    Case(
        "E0901",
        value("kube_apiserver_extraargs", []),
        "kube_apiserver_extraargs",
        "did you mean kube_apiserver_extra_args",
    ),
    Case(
        "E0902",
        value("kube_proxy_mode", "iptable"),
        "kube_proxy_mode",
        "is not one of iptables, nftables, ipvs. Fix: change it to 'iptables'",
    ),
    Case(
        "E0902",
        value("kube_tools", ["helm", "k9s"]),
        "kube_tools",
        "'k9s' is not one of helm, kompose, kustomize, etcdctl. Fix: use a supported value",
        fix=value("kube_tools", ["helm"]),
    ),
    Case(
        "E0902",
        value("kube_network_plugin", "weave"),
        "kube_network_plugin",
        "is not one of flannel, calico, cilium, manifests, none",
        fix=both(value("kube_network_plugin", "manifests"), value("kube_network_manifests", ["/srv/weave.yml"])),
    ),
    Case(
        "E0902",
        value("kube_network_plugin", "weave"),
        "kube_network_plugin",
        "the files that install weave",
        fix=both(value("kube_network_plugin", "manifests"), value("kube_network_manifests", ["/srv/weave.yml"])),
    ),
    Case(
        "E0903",
        value("kube_cert_extra_sans", "['a', 'b']"),
        "kube_cert_extra_sans",
        "got the string '['a', 'b']'. Fix: write 'a,b'",
    ),
    Case(
        "E0903",
        value("kube_cert_extra_sans", {"a": 1}),
        "kube_cert_extra_sans",
        "got the dict",
        fix=value("kube_cert_extra_sans", ["a.example.com"]),
    ),
    Case(
        "E0903",
        value("kube_kubelet_config", "maxPods=5"),
        "kube_kubelet_config",
        "got the string",
    ),
    Case(
        "E0903",
        value("kube_kubelet_config", ["maxPods"]),
        "kube_kubelet_config",
        "got the list",
    ),
    Case(
        "E0903",
        value("kube_apiserver_extra_args", {"v": "4"}),
        "kube_apiserver_extra_args",
        "{name: flag, value: text}",
        fix=value("kube_apiserver_extra_args", [{"name": "v", "value": "4"}]),
    ),
    Case(
        "E0903",
        value("kube_apiserver_extra_args", [{"v": "4"}]),
        "kube_apiserver_extra_args",
        "write each item as",
        fix=value("kube_apiserver_extra_args", [{"name": "v", "value": "4"}]),
    ),
    Case(
        "E0903",
        value("kube_apiserver_extra_args", "v=4"),
        "kube_apiserver_extra_args",
        "got the string 'v=4'",
        fix=value("kube_apiserver_extra_args", [{"name": "v", "value": "4"}]),
    ),
    Case(
        "E0903",
        value("kube_swap_off", "maybe"),
        "kube_swap_off",
        "got the string 'maybe'",
        fix=value("kube_swap_off", True),
    ),
    Case("E0903", value("kube_node_cidr_mask", "/24"), "kube_node_cidr_mask", "whole number"),
    Case("E0903", value("kube_drain_timeout", "5m"), "kube_drain_timeout", "write a whole number, such as 300"),
    Case("E0903", value("kube_etcd_quota_mib", "8 GiB"), "kube_etcd_quota_mib", "such as 2048"),
    Case(
        "E0903",
        value("kube_node_cidr_mask", True),
        "kube_node_cidr_mask",
        "got the boolean True",
        fix=value("kube_node_cidr_mask", 24),
    ),
    Case("E0903", value("kube_pod_subnet", ["10.1.0.0/16"]), "kube_pod_subnet", "write '10.1.0.0/16'"),
    Case("E0903", value("kube_cluster_name", ["a"]), "kube_cluster_name", "got the list"),
    Case(
        "E0903",
        value("kube_node_taints", [{"key": "a", "effect": "Never"}], "w1"),
        "w1 kube_node_taints",
        "NoExecute",
        fix=value("kube_node_taints", [{"key": "a", "effect": "NoExecute"}], "w1"),
    ),
    Case(
        "E0904",
        lambda w: w.raw.broken["w1"].update(kube_node_ip="'private_address' is undefined"),
        "w1 kube_node_ip",
        "'private_address' is undefined",
        fix=lambda w: w.raw.broken["w1"].clear(),
    ),
    *(
        Case(
            "E0904",
            undefined(name, missing),
            f"w1 {name}",
            text,
            fix=lambda w: w.raw.broken["w1"].clear(),
        )
        for name, missing, text in (
            ("kube_backup_passphrase", "vault_passphrase", "'vault_passphrase' is undefined. Fix: define vault_"),
            ("kube_node_labels", "ansible_play_hosts", "uses ansible_play_hosts"),
        )
    ),
    Case(
        "E0905",
        lambda w: w.unset("kube_version"),
        "kube_version",
        "is unset or empty",
        fix=value("kube_version", "1.37.1"),
    ),
    Case(
        "E0905",
        value("kube_version", ""),
        "kube_version",
        "is unset or empty",
        fix=value("kube_version", "1.37.1"),
    ),
    Case(
        "E0905",
        value("kube_version", None),
        "kube_version",
        "is unset or empty",
        fix=value("kube_version", "1.37.1"),
    ),
    *(Case("E0906", value(name, None), name, "null") for name in ("kube_cluster_name", "kube_backup_passphrase")),
    Case("W0908", value("kube_basic_auth", True), "kube_basic_auth", "has no effect"),
    Case(
        "W0908",
        both(value("kube_basic_auth", True), value("kube_log_level", 2)),
        "kube_basic_auth, kube_log_level (group_vars/all/cluster.yml)",
        "have no effect",
    ),
    Case(
        "W0908",
        both(value("kube_network_plugin", "none"), value("kube_network_plugin_multus", False)),
        "kube_network_plugin_multus",
        "has no effect",
    ),
    Case(
        "E0909",
        value("kube_version", "1.36.4", "cp2"),
        "kube_version (host_vars/cp2.yml)",
        "is '1.37.1' on cp1 and '1.36.4' on cp2",
        fix=value("kube_version", "1.37.1"),
    ),
    Case(
        "E0909",
        value("kube_pod_subnet", "10.9.0.0/16", "cp1"),
        "kube_pod_subnet",
        "is set on cp1 but not on cp2",
        fix=value("kube_pod_subnet", "10.9.0.0/16"),
    ),
    Case(
        "E0910",
        value("kube_kubeconfig_path", "backup/../../etc"),
        "kube_kubeconfig_path",
        "absolute path",
    ),
    Case("E0910", value("kube_backup_directory", "/srv/../etc/x"), "kube_backup_directory", "'..'"),
    Case("E0910", value("kube_etcd_data_directory", "etcd"), "kube_etcd_data_directory", "absolute path"),
    Case(
        "E0911",
        lambda w: [
            w.set("kube_network_plugin", "manifests").set("kube_network_manifests", ["/srv/cni.yml"]),
            w.without_files("/srv/cni.yml"),
        ],
        "kube_network_manifests",
        "'/srv/cni.yml'",
        fix=lambda w: w.without_files(),
    ),
    Case(
        "E0926",
        without_owner(Orphan("group_vars/k8s_cluster", "k8s_cluster", ("kube_pods_subnet",))),
        "group_vars/k8s_cluster",
        "kube_pods_subnet. Fix: move the file into group_vars/all, or add [k8s_cluster:children]",
    ),
    Case(
        "W0927",
        without_owner(
            Orphan("group_vars/gpu.yml", "gpu", ("kube_node_labels", "kube_version")),
            Orphan("group_vars/prod.yml", "prod", ("kube_pod_subnet",), is_shared=True),
            Orphan("host_vars/w9", "w9", ("kube_node_ip",)),
        ),
        "group_vars/gpu.yml, group_vars/prod.yml, host_vars/w9:",
        "kube_own_groups",
        fix=(without_owner(), value("kube_own_groups", ["gpu", "prod", "w9"])),
    ),
    *(
        Case("W0940", value(name, what), name, f"has no effect without {part}", right)
        for name, what, part, right in (
            ("kube_etcd_data_directory", "/home/admin", "hosts in the group etcd", world),
            ("kube_api_vip_router_id", 52, "hosts in the group load_balancer", world),
            ("kube_local_load_balancer_port", 9443, "haproxy on every node", behind_a_vip),
        )
    ),
    Case("W0940", value("kube_etcd_compaction_retention", "1h"), "kube_etcd_compaction_retention", "kube_etcd_config"),
    Case(
        "W0943",
        lambda w: w.raw.repeated.update(kube_pod_subnet=FILE),
        "kube_pod_subnet (group_vars/all/cluster.yml)",
        "twice",
        fix=lambda w: w.raw.repeated.clear(),
    ),
    Case(
        "E0941",
        lambda w: w.raw.misspelt.update(w1={"ansible_hosts": "ansible_host"}),
        "w1 ansible_hosts",
        "did you mean ansible_host?",
    ),
    Case(
        "E0907",
        value("worker_version", "1.36.4"),
        "worker_version",
        "is another name for kube_version",
        fix=unset("worker_version"),
    ),
    Case(
        "E0948",
        lambda w: w.set("kube_tools", ["helm"]).set("kube_own_variables", ["kube_tools"]),
        "kube_tools",
        "kube_own_variables lists it",
        fix=unset("kube_tools"),
    ),
    *(
        Case("E0902", value("kube_network_plugin", text), "kube_network_plugin", "change it to 'flannel'")
        for text in ("FLANNEL", "\uff46\uff4c\uff41\uff4e\uff4e\uff45\uff4c")
    ),
    Case(
        "E0909",
        both(value("kube_cluster_name", "prod"), value("kube_cluster_name", "test", "cp3", "w2")),
        "kube_cluster_name",
        "one inventory for each cluster",
        fix=value("kube_cluster_name", "prod"),
    ),
    Case(
        "E0909",
        both(value("kube_flannel_interface", "eth0"), value("kube_flannel_interface", "eno1", "cp1")),
        "kube_flannel_interface",
        "kube_node_ip",
        fix=lambda made: made.unset("kube_flannel_interface"),
    ),
    Case(
        "E0909",
        value(KUBELET, {"maxPods": 50}, "w2"),
        KUBELET,
        "kube_node_kubelet_config",
        fix=both(unset(KUBELET), value("kube_node_kubelet_config", {"maxPods": 50}, "w2")),
    ),
    Case(
        "E0902",
        value("kube_drain_ignore_budgets", ["db"]),
        "kube_drain_ignore_budgets",
        "shop/db",
        fix=value("kube_drain_ignore_budgets", ["shop/db"]),
    ),
    Case("E0912", value("kube_drain_timeout", 0), "kube_drain_timeout", "0 is below the minimum of 1"),
    Case(
        "E0912",
        value("kube_renew_days", -1),
        "kube_renew_days",
        "-1 is below the minimum of 0",
        lambda: world().set("kube_renew_schedule", ""),
    ),
    *(
        Case("E0912", value("kube_upgrade_batch", text), "kube_upgrade_batch", "percentage of hosts")
        for text in ("0", "all", "0%", "101%", "-1")
    ),
    Case("E0919", value("kube_api_port", Misread("06443", 3363)), "kube_api_port", "06443 is read as the number 3363"),
    Case("E0919", value(KUBELET, {"maxPods": Misread("0110", 72)}), KUBELET, "maxPods 0110 is read as the number 72"),
    Case(
        "E0919", value("kube_cluster_name", Misread("1.30", 1.3)), "kube_cluster_name", "change it to '1.30' in quotes"
    ),
    Case(
        "E0904",
        lambda w: w.raw.broken["w1"].update(kube_dns_corefile="Syntax error in template: unexpected '.'"),
        "kube_dns_corefile",
        "!unsafe",
        fix=lambda w: w.raw.broken["w1"].clear(),
    ),
    *(
        Case(code, value(name, given), name, text, fix=unset(name))
        for code, name, given, text in (
            ("E0910", "kube_manifests", ["https://example.com/install.yaml"], "download"),
            ("E0910", "kube_backup_directory", "s3://backups/production", "kube_backup_repository"),
            ("E0903", "kube_audit_policy", "kind: Policy\nrules: []", "| from_yaml"),
            ("E0903", "kube_audit_policy", "/site/audit.yaml", "lookup('file', PATH) | from_yaml"),
            ("E0903", "kube_oidc", "- url: https://id.example.com", "| from_yaml"),
            ("E0903", "kube_docker_config", '{"debug": true}', "| from_yaml"),
        )
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a file in a folder beside the inventory's": lambda: changed(
        world, value("kube_kubeconfig_path", "/srv/inventory/../production.kubeconfig")
    ),
    "group_vars of another cluster, named as the user's own": lambda: changed(
        world,
        without_owner(Orphan("group_vars/prod", "prod", ("kube_pod_subnet",))),
        value("kube_own_groups", ["prod"]),
    ),
    "port written as text": lambda: world().set("kube_api_port", "6443"),
    "list written as text": lambda: world().set("kube_cert_extra_sans", "a.example.com,b.example.com"),
    "boolean written as text": lambda: world().set("kube_swap_off", "false"),
    "own variables": lambda: (
        world().set("kube_pod_subnets_seen", 3).set("kube_own_variables", ["kube_pod_subnets_seen"])
    ),
    "settings of a role": lambda: world().set("kube_packages_hold", True),
    "a mirror of its own for each site": lambda: (
        world()
        .set("kube_registry_mirrors", {"registry.k8s.io": ["https://north.example.com"]}, "cp1", "cp2", "cp3")
        .set("kube_registry_mirrors", {"registry.k8s.io": ["https://south.example.com"]}, "w1", "w2")
    ),
    "flags of the control plane set for its group only": lambda: world().set(
        "kube_apiserver_extra_args", [{"name": "v", "value": "4"}], "cp1", "cp2", "cp3"
    ),
    "the address of the load balancers set for their group only": lambda: changed(
        behind_a_vip, lambda made: made.unset("kube_api_vip"), value("kube_api_vip", "10.0.0.100", "lb1", "lb2")
    ),
}
