# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Every public variable of the collection: type, default, choices, scope and description.

The checks, the plan, the roles' defaults and docs/variables.md all use this table.
"""

from __future__ import annotations

from typing import NamedTuple, Union

from .codes import OVERRIDES, OVERWRITE

Scalar = Union[str, int, bool, None]
Default = Union[Scalar, list[str], dict[str, object]]

_CALICO = "https://raw.githubusercontent.com/projectcalico/calico/v{version}/manifests/calico-vxlan.yaml"
_HELM = "https://get.helm.sh/helm-v{version}-linux-{arch}.tar.gz"
CLUSTER = "cluster"
HOST = "host"


class Variable(NamedTuple):
    """One public variable.

    `kind` is the type a value must have: str, int, bool, list (of strings), args (list of name and value),
    taints, dict. `scope` says whether all hosts must agree (cluster) or each host has its own value (host).
    """

    name: str
    kind: str
    default: Default
    description: str
    scope: str = CLUSTER
    choices: tuple[str, ...] = ()
    required: bool = False
    secret: bool = False


SECTIONS: dict[str, tuple[Variable, ...]] = {
    "The cluster": (
        Variable("kube_version", "str", "", "Version of Kubernetes, three numbers such as `1.37.1`.", required=True),
        Variable("kube_cluster_name", "str", "kubernetes", "Name of the cluster, in contexts and file names."),
        Variable("kube_dns_domain", "str", "cluster.local", "DNS domain of services."),
        Variable(
            "kube_kubeconfig_path",
            "str",
            "{{ inventory_dir }}/{{ kube_cluster_name | default('kubernetes') }}.kubeconfig",
            "File on the controller for the administrator's kubeconfig. It must be for this cluster alone.",
        ),
    ),
    "Pods and their network": (
        Variable("kube_pod_subnet", "str", "10.244.0.0/16", "Range of pod addresses; for dual stack two, as `a,b`."),
        Variable("kube_service_subnet", "str", "10.96.0.0/12", "Range of services; for dual stack two, as `a,b`."),
        Variable("kube_node_cidr_mask", "int", 24, "Prefix length of each node's part of the IPv4 pod range."),
        Variable("kube_node_cidr_mask_ipv6", "int", 64, "Prefix length of each node's part of the IPv6 pod range."),
        Variable(
            "kube_network_plugin",
            "str",
            "flannel",
            "Pod network. flannel ignores NetworkPolicies, Calico and Cilium enforce them. "
            "With `manifests` you bring your own, with `none` you install one later.",
            choices=("flannel", "calico", "cilium", "manifests", "none"),
        ),
        Variable("kube_network_manifests", "list", [], "Your network's manifests: absolute paths on the controller."),
        Variable("kube_network_mtu", "int", 0, "MTU of the pod network. With 0 the network plugin finds it."),
        Variable("kube_flannel_version", "str", "0.28.10", "Version of flannel."),
        Variable(
            "kube_flannel_image",
            "str",
            "ghcr.io/flannel-io/flannel:v{version}",
            "Image of flannel. `{version}` is filled in.",
        ),
        Variable(
            "kube_flannel_cni_plugin_image",
            "str",
            "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3",
            "Image of flannel's CNI plugin.",
        ),
        Variable(
            "kube_flannel_interface",
            "str",
            "",
            "Interface that flannel uses between nodes. By default it is the one with the node's address.",
        ),
        Variable("kube_calico_version", "str", "3.32.1", "Version of Calico."),
        Variable(
            "kube_calico_vxlan", "str", "Always", "When packets travel in VXLAN.", choices=("Always", "CrossSubnet")
        ),
        Variable(
            "kube_calico_ip_autodetection",
            "str",
            "",
            "Calico's `IP_AUTODETECTION_METHOD`. By default the node's address; a running Calico keeps its method.",
        ),
        Variable("kube_calico_manifest_url", "str", _CALICO, "Its `calico-vxlan.yaml`. `{version}` is filled in."),
        Variable("kube_calico_manifest_checksum", "str", "", "Its `sha256:HEX`, if the version is not the default."),
        Variable("kube_cilium_version", "str", "1.20.5", "Version of Cilium."),
        Variable("kube_cilium_hubble", "bool", False, "Hubble, which shows the connections of pods."),
        Variable("kube_cilium_values", "dict", {}, "Your values for its chart, such as `{debug: {enabled: true}}`."),
        Variable("kube_cilium_chart_url", "str", "https://helm.cilium.io/cilium-{version}.tgz", "The chart's archive."),
        Variable("kube_cilium_chart_checksum", "str", "", "Its `sha256:HEX`, if the version is not the default."),
        Variable("kube_helm_version", "str", "4.3.0", "Version of helm, which reads charts on a control plane."),
        Variable("kube_helm_archive_url", "str", _HELM, "Release archive. `{version}` and `{arch}` are filled in."),
        Variable("kube_helm_archive_checksum", "str", "", "Its `sha256:HEX`, if the version is not the default."),
        Variable("kube_proxy_mode", "str", "iptables", "Mode of kube-proxy.", choices=("iptables", "nftables", "ipvs")),
    ),
    "Add-ons": (
        Variable("kube_addons", "list", [], "Such as `[metrics-server, local-storage]`. What you take out is removed."),
        Variable("kube_load_balancer_addresses", "list", [], "Free addresses of the nodes' network, for services."),
        Variable("kube_addons_mirror", "str", "", "Your mirror of [their manifests](offline.md#what-to-set)."),
        Variable("kube_tools", "list", [], "Programs for those who log in to control planes.", choices=("helm",)),
    ),
    "Reaching the API servers": (
        Variable("kube_api_port", "int", 6443, "Port of the API server on every control plane."),
        Variable("kube_api_endpoint", "str", "", "Your own load balancer as `host:port`, if the inventory has none."),
        Variable("kube_api_vip", "str", "", "Address that keepalived moves between the hosts in `load_balancer`."),
        Variable(
            "kube_api_vip_interface",
            "str",
            "",
            "Interface for the virtual address. By default it is the one with the node's address.",
            scope=HOST,
        ),
        Variable("kube_api_vip_router_id", "int", 51, "VRRP id, 1 to 255. No other VRRP in the network may have it."),
        Variable("kube_load_balancer_port", "int", 6443, "Port of haproxy on the hosts in `load_balancer`."),
        Variable(
            "kube_local_load_balancer_port",
            "int",
            8443,
            "Port of haproxy on 127.0.0.1 of every node. It runs there when there is no other load balancer.",
        ),
        Variable(
            "kube_confirm_endpoint",
            "str",
            "",
            "New `host:port` to which cluster.yml moves a living cluster. Give it on the command line, with `-e`.",
        ),
        Variable(
            "kube_confirm_rejoin",
            "str",
            "",
            "Control planes, with commas between, whose etcd data a minority may replace (E1038). Give it with `-e`.",
        ),
        Variable("kube_cert_extra_sans", "list", [], "Further names and addresses for the API server's certificate."),
    ),
    "Packages and images": (
        Variable("kube_image_repository", "str", "registry.k8s.io", "Registry of Kubernetes' own images."),
        Variable("kube_sandbox_image", "str", "", "Pause image. By default the one that this version of kubeadm uses."),
        Variable(
            "kube_registry_mirrors",
            "dict",
            {},
            "Mirrors of registries, or of `_default` for all, such as `{docker.io: [https://mirror.example.com]}`.",
            scope=HOST,
        ),
        Variable(
            "kube_package_repository",
            "str",
            "https://pkgs.k8s.io/core:/stable:/v{minor}/deb/",
            "Package repository of Kubernetes. `{minor}` is filled in.",
            scope=HOST,
        ),
        Variable(
            "kube_package_key_url",
            "str",
            "https://pkgs.k8s.io/core:/stable:/v{minor}/deb/Release.key",
            "URL of the signing key of that repository. `{minor}` is filled in.",
            scope=HOST,
        ),
        Variable(
            "kube_package_key_fingerprint",
            "str",
            "DE15B14486CD377B9E876E1A234654DA9A296436",
            "OpenPGP fingerprint that this key must have.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_version",
            "str",
            "2.4.*",
            "Version of the package containerd.io. `*` stands for any ending. If it is not set, an installed version "
            "that Kubernetes supports is kept, and new nodes get the release line of the control planes.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_repository",
            "dict",
            {"url": "https://download.docker.com/linux/{os}", "suite": "{codename}", "components": "stable"},
            "Package repository of containerd.io. `{os}` and `{codename}` are filled in.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_key_url",
            "str",
            "https://download.docker.com/linux/{os}/gpg",
            "URL of the signing key of that repository. `{os}` is filled in.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_key_fingerprint",
            "str",
            "9DC858229FC7DD38854AE2D88D81803C0EBFCD88",
            "OpenPGP fingerprint that this key must have.",
            scope=HOST,
        ),
        Variable("kube_downloads_directory", "str", "", "Directory on the controller for the lists of downloads.yml."),
    ),
    "Behind an HTTP proxy": (
        Variable("kube_http_proxy", "str", "", "Proxy for all downloads, as a URL with its port.", scope=HOST),
        Variable("kube_https_proxy", "str", "", "Another one for `https://` addresses.", scope=HOST),
        Variable(
            "kube_no_proxy",
            "str",
            "",
            "What hosts reach without the proxy besides the cluster: names, addresses and ranges with commas between.",
            scope=HOST,
        ),
    ),
    "Nodes": (
        Variable("kube_node_ip", "str", "", "Address of the node. By default it is `ansible_host`.", scope=HOST),
        Variable("kube_node_name", "str", "", "Name of the node. By default it is `inventory_hostname`.", scope=HOST),
        Variable("kube_node_labels", "dict", {}, "Labels of the node, such as `{disk: ssd}`.", scope=HOST),
        Variable("kube_node_taints", "taints", [], "Taints of the node.", scope=HOST),
        Variable("kube_swap_off", "bool", True, "Turn swap off, also after a restart.", scope=HOST),
        Variable(
            "kube_containerd_config",
            "dict",
            {},
            "Your settings for containerd's `config.toml`, such as `{oom_score: -999}`. "
            "They are merged over the defaults.",
            scope=HOST,
        ),
    ),
    "Settings of Kubernetes": (
        Variable("kube_apiserver_extra_args", "args", [], "Further flags of the API server."),
        Variable("kube_controller_manager_extra_args", "args", [], "Further flags of the controller manager."),
        Variable("kube_scheduler_extra_args", "args", [], "Further flags of the scheduler."),
        Variable("kube_kubelet_extra_args", "args", [], "Further flags of the kubelet.", scope=HOST),
        Variable(
            "kube_kubelet_config",
            "dict",
            {},
            "Your settings for the KubeletConfiguration, such as `{maxPods: 100}`. They are merged over the defaults.",
        ),
        Variable(
            "kube_proxy_config",
            "dict",
            {},
            "Your settings for the KubeProxyConfiguration, such as `{configSyncPeriod: 10m}`. "
            "They are merged over the defaults.",
        ),
        Variable(
            "kube_cluster_configuration",
            "dict",
            {},
            "Your settings for kubeadm's ClusterConfiguration, such as `{encryptionAlgorithm: ECDSA-P256}`. "
            "They are merged over the defaults.",
        ),
        Variable(
            "kube_leader_election",
            "dict",
            {},
            "Leases of the controller manager and the scheduler, such as "
            "`{leaseDuration: 60s, renewDeadline: 40s, retryPeriod: 8s}`. Kubernetes' defaults are 15s, 10s and 2s.",
        ),
        Variable("kube_timeouts", "dict", {}, "kubeadm's timeouts, such as `{kubernetesAPICall: 2m}`."),
        Variable(
            "kube_ignore_preflight_errors",
            "list",
            [],
            "Names of kubeadm's own checks whose errors are ignored.",
            scope=HOST,
        ),
    ),
    "etcd": (
        Variable(
            "kube_etcd_snapshot_schedule",
            "str",
            "",
            "When each host of etcd saves a snapshot by itself, as `OnCalendar` of systemd. Empty means never.",
        ),
        Variable(
            "kube_etcd_snapshot_keep",
            "int",
            24,
            "Number of these snapshots that each host keeps. upgrade.yml keeps as many of its own.",
        ),
        Variable(
            "kube_etcd_version",
            "str",
            "",
            "Version of external etcd. By default it is the line that kubeadm uses, at a patch without known flaws.",
        ),
        Variable(
            "kube_etcd_archive_url",
            "str",
            "https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz",
            "Release archive of etcd. Backups and upgrades need it too. `{version}` and `{arch}` are filled in.",
        ),
        Variable(
            "kube_etcd_archive_checksum",
            "str",
            "",
            "Checksum of that archive as `sha256:HEX`. The collection knows those of some releases.",
        ),
        Variable(
            "kube_etcd_data_directory",
            "str",
            "/var/lib/etcd",
            "Data directory of external etcd. Nothing else may be in it.",
        ),
        Variable("kube_etcd_quota_mib", "int", 2048, "Largest size of external etcd's data in MiB."),
        Variable("kube_etcd_compaction_retention", "str", "8h", "How long external etcd keeps old revisions at least."),
        Variable("kube_etcd_config", "dict", {}, "Further flags of external etcd, such as `{snapshot-count: 20000}`."),
    ),
    "Drains, upgrades and removals": (
        Variable("kube_drain_timeout", "int", 300, "Seconds that the drain of a node may take."),
        Variable("kube_drain_empty_dir", "bool", True, "Also evict pods with emptyDir volumes, whose data is lost."),
        Variable("kube_drain_unmanaged", "bool", False, "Also evict pods that no controller starts again elsewhere."),
        Variable(
            "kube_drain_policy",
            "str",
            "stop",
            "What an upgrade does when a worker cannot be drained: stop, or continue with the other workers.",
            choices=("stop", "continue"),
        ),
        Variable(
            "kube_upgrade_batch",
            "str",
            "1",
            "Number or percentage of workers that are upgraded or changed at the same time.",
        ),
        Variable("kube_upgrade_snapshot", "bool", True, "Save a snapshot of etcd before an upgrade, and verify it."),
        Variable("kube_maintenance_hosts", "str", "", "Hosts that maintenance.yml drains, separated by commas."),
        Variable("kube_remove_hosts", "str", "", "Hosts that remove_node.yml removes, separated by commas."),
        Variable("kube_renew_days", "int", 90, "renew_certs.yml renews certificates that are valid for fewer days."),
        Variable("kube_check_accept", "str", "", "Conditions that check.yml does not report, separated by commas."),
        Variable("kube_check_strict", "bool", False, "Let check.yml also fail when there are only warnings."),
        Variable("kube_check_json", "str", "", "File on the controller to which check.yml writes its result as JSON."),
        Variable("kube_check_service", "str", "", "Let check.yml say why this service fails, as NAMESPACE/NAME."),
        Variable("kube_check_page", "str", "", "File on the controller for the result as a page for browsers."),
        Variable(
            "kube_confirm_reset",
            "str",
            "",
            "Name of the cluster that reset.yml may take apart. Give it on the command line, with `-e`.",
        ),
        Variable(
            "kube_reset_packages",
            "bool",
            False,
            "Let reset.yml also remove the packages that cluster.yml installed, and containerd's settings and images.",
        ),
    ),
    "Backups and restores": (
        Variable(
            "kube_backup_directory",
            "str",
            "/var/backups/kubernetes",
            "Directory for backups on the control plane, and for snapshots on hosts of etcd.",
        ),
        Variable("kube_backup_keep", "int", 7, "Number of backups that are kept. 0 keeps all."),
        Variable(
            "kube_backup_passphrase",
            "str",
            "",
            "Passphrase for private keys in backups. By default `KUBE_BACKUP_PASSPHRASE` in the environment.",
            secret=True,
        ),
        Variable(
            "kube_backup_fetch_directory",
            "str",
            "{{ inventory_dir }}/backups",
            "Directory on the controller to which backups are copied. Empty copies none.",
        ),
        Variable("kube_restore_backup", "str", "", "Backup on the controller from which restore.yml restores."),
        Variable(
            "kube_restore_snapshot",
            "str",
            "",
            "Snapshot on the controller that is restored instead of the one in the backup. "
            "Hosts of etcd and upgrade.yml save such snapshots.",
        ),
        Variable(
            "kube_restore_keep_etcd",
            "bool",
            False,
            "Keep the data of external etcd when only the control planes are lost. "
            "Then restore.yml takes only keys and certificates from the backup.",
        ),
        Variable(
            "kube_confirm_restore",
            "str",
            "",
            "Name of the cluster that restore.yml may roll back. Give it on the command line, with `-e`.",
        ),
    ),
    "Names of your own": (
        Variable("kube_own_variables", "list", [], "Your own variables that look like settings. They are not checked."),
        Variable("kube_own_groups", "list", [], "Your own groups and hosts, which are not for this cluster."),
    ),
}
"""Public variables by section of docs/variables.md. The kube_allow_* variables are in codes.OVERRIDES."""

_OVERRIDES = tuple(Variable(name, "bool", False, meaning) for name, meaning in OVERRIDES.items())

VARIABLES: dict[str, Variable] = {
    variable.name: variable for section in (*SECTIONS.values(), _OVERRIDES) for variable in section
}
"""Public variables by name."""

_PARTS = ("flannel", "calico", "cilium", "helm", "etcd")
VERSIONS: tuple[str, ...] = ("kube_version", *(f"kube_{part}_version" for part in _PARTS))
"""Versions of three numbers. The inventory may have a v in front, as Kubernetes prints them; the plan has none."""

RANGES: tuple[str, ...] = ("kube_pod_subnet", "kube_service_subnet")
"""Ranges with a comma between. The inventory may have blanks there; the plan has none, because kubeadm takes none."""

CONFIRMATIONS: tuple[str, ...] = (
    *("kube_confirm_endpoint", "kube_confirm_rejoin", "kube_confirm_reset", "kube_confirm_restore"),
    *("reset_confirm", "restore_confirm", OVERWRITE),
)
"""Variables of the collection and of roles that confirm what must not happen by mistake."""

GROUPS: tuple[str, ...] = ("kube_control_plane", "kube_node", "load_balancer", "etcd")
"""The inventory groups of this collection."""


def default_of(name: str) -> Default:
    """The default of a variable. Raises KeyError for an unknown name."""
    return VARIABLES[name].default
