# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Every public variable of the collection: type, default, choices, scope and description.

The checks, the plan, the roles' defaults and docs/variables.md all use this table.
"""

from typing import Literal, NamedTuple

from ...module_utils._kubeadm.documents import LEADER_ELECTION_FLAGS
from . import cis
from .codes import OVERRIDES, OVERWRITE

type Default = str | int | bool | list[str] | dict[str, object] | None

_CALICO = "https://raw.githubusercontent.com/projectcalico/calico/v{version}/manifests/calico-vxlan.yaml"
_HELM = "https://get.helm.sh/helm-v{version}-linux-{arch}.tar.gz"
_KOMPOSE = "https://github.com/kubernetes/kompose/releases/download/v{version}/kompose-linux-{arch}"
_KUSTOMIZE = (
    "https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize/v{version}"
    "/kustomize_v{version}_linux_{arch}.tar.gz"
)
_LEADER_ELECTED = ("kube-controller-manager", "kube-scheduler")
HOST_PROTECTIONS = ("reserved-memory", "image-gc", "graceful-shutdown", "no-automatic-restarts")
CLUSTER = "cluster"
HOST = "host"


class Variable(NamedTuple):
    """One public variable. The checks and the plan derive their lists of variables from these attributes."""

    name: str
    kind: Literal["str", "int", "bool", "list", "args", "taints", "records", "dict"]  # args: a list of {name, value}
    default: Default
    description: str
    scope: str = CLUSTER  # CLUSTER: all hosts must agree. HOST: each host has its own value.
    choices: tuple[str, ...] = ()
    required: bool = False
    secret: bool = False
    minimum: int | None = None
    needed_by: Literal["nodes", "control_planes", "load_balancers"] | None = "nodes"  # None: hosts need not agree
    only_with: Literal["external_etcd", "load_balancers", "local_haproxy"] | None = None  # the setup that it needs
    path_on: Literal["controller", "hosts"] | None = None  # where the path in the value is located
    merged_into: str = ""  # the configuration type that the value is merged into
    field: str = ""  # the ClusterConfiguration field that it sets, which users must not set directly
    flags: tuple[str, ...] = ()  # the flags that it sets, which users must not set directly: "COMPONENT --FLAG"


SECTIONS: dict[str, tuple[Variable, ...]] = {
    "Cluster": (
        Variable(
            "kube_version",
            "str",
            "",
            "Kubernetes version, such as `1.37.1`.",
            required=True,
            field="kubernetesVersion",
        ),
        Variable(
            "kube_cluster_name",
            "str",
            "kubernetes",
            "Cluster name, used in contexts and file names.",
            field="clusterName",
            flags=("kube-controller-manager --cluster-name",),
        ),
        Variable(
            "kube_dns_domain",
            "str",
            "cluster.local",
            "DNS domain of Services.",
            field="networking.dnsDomain",
            flags=("kubelet --cluster-domain",),
        ),
        Variable(
            "kube_kubeconfig_path",
            "str",
            "{{ inventory_dir }}/{{ kube_cluster_name | default('kubernetes') }}.kubeconfig",
            "File on the controller for the admin kubeconfig. Do not share it with another cluster.",
            needed_by=None,
            path_on="controller",
        ),
        Variable(
            "kube_kubeconfig_endpoint",
            "str",
            "",
            "`host:port` in all kubeconfigs, for clients [behind NAT or a bastion](users.md#behind-nat-or-a-bastion).",
            needed_by="control_planes",
        ),
    ),
    "Networking": (
        Variable(
            "kube_pod_subnet",
            "str",
            "10.244.0.0/16",
            "Pod CIDR. For dual stack, set two as `a,b`.",
            field="networking.podSubnet",
            flags=("kube-controller-manager --cluster-cidr",),
        ),
        Variable(
            "kube_service_subnet",
            "str",
            "10.96.0.0/12",
            "Service CIDR. For dual stack, set two as `a,b`.",
            field="networking.serviceSubnet",
            flags=("kube-apiserver --service-cluster-ip-range", "kube-controller-manager --service-cluster-ip-range"),
        ),
        Variable(
            "kube_node_cidr_mask",
            "int",
            24,
            "Prefix length of each node's IPv4 pod CIDR.",
            flags=(
                "kube-controller-manager --node-cidr-mask-size",
                "kube-controller-manager --node-cidr-mask-size-ipv4",
            ),
        ),
        Variable(
            "kube_node_cidr_mask_ipv6",
            "int",
            64,
            "Prefix length of each node's IPv6 pod CIDR.",
            flags=("kube-controller-manager --node-cidr-mask-size-ipv6",),
        ),
        Variable(
            "kube_network_plugin",
            "str",
            "flannel",
            "CNI plugin. `manifests` applies `kube_network_manifests`, and `none` installs no CNI plugin.",
            choices=("flannel", "calico", "cilium", "manifests", "none"),
        ),
        Variable(
            "kube_network_manifests",
            "list",
            [],
            "Manifests of your own CNI, as absolute paths on the controller.",
            needed_by="control_planes",
            path_on="controller",
        ),
        Variable("kube_network_mtu", "int", 0, "MTU of pods, without tunnel headers. If 0, each node detects it."),
        Variable(
            "kube_network_port", "int", 0, "UDP [port of the tunnel](cni.md#tunnel-port). If 0, the plugin's default."
        ),
        Variable("kube_flannel_version", "str", "0.29.0", "Version of flannel."),
        Variable(
            "kube_flannel_image",
            "str",
            "ghcr.io/flannel-io/flannel:v{version}",
            "flannel image. `{version}` is substituted.",
        ),
        Variable(
            "kube_flannel_cni_plugin_image",
            "str",
            "ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1",
            "Image of flannel's CNI plugin.",
        ),
        Variable(
            "kube_flannel_interface",
            "str",
            "",
            "Interface for traffic between nodes. Defaults to the one with the node IP.",
        ),
        Variable(
            "kube_network_policies", "bool", True, "With flannel, [enforce NetworkPolicies](cni.md#networkpolicies)."
        ),
        Variable(
            "kube_network_policies_image",
            "str",
            "docker.io/cloudnativelabs/kube-router:v2.12.1",
            "Image of kube-router, which enforces them.",
        ),
        Variable("kube_calico_version", "str", "3.32.4", "Version of Calico."),
        Variable("kube_calico_vxlan", "str", "Always", "When Calico uses VXLAN.", choices=("Always", "CrossSubnet")),
        Variable(
            "kube_calico_ip_autodetection",
            "str",
            "",
            "Calico's `IP_AUTODETECTION_METHOD`. Defaults to the node IP, or to the method already in use.",
        ),
        Variable("kube_calico_manifest_url", "str", _CALICO, "URL of `calico-vxlan.yaml`. `{version}` is substituted."),
        Variable("kube_calico_manifest_checksum", "str", "", "The manifest's `sha256:HEX`, for a non-default version."),
        Variable("kube_cilium_version", "str", "1.20.6", "Version of Cilium."),
        Variable("kube_cilium_hubble", "bool", False, "Enable Hubble, Cilium's network observability."),
        Variable("kube_cilium_values", "dict", {}, "Additional Helm values, such as `{debug: {enabled: true}}`."),
        Variable("kube_cilium_chart_url", "str", "https://helm.cilium.io/cilium-{version}.tgz", "URL of the chart."),
        Variable("kube_cilium_chart_checksum", "str", "", "The chart's `sha256:HEX`, for a non-default version."),
        Variable("kube_helm_version", "str", "4.3.3", "Version of Helm, which renders charts on a control plane."),
        Variable("kube_helm_archive_url", "str", _HELM, "Helm archive. `{version}` and `{arch}` are substituted."),
        Variable("kube_helm_archive_checksum", "str", "", "The archive's `sha256:HEX`, for a non-default version."),
        Variable(
            "kube_proxy_mode",
            "str",
            "iptables",
            "kube-proxy mode.",
            choices=("iptables", "nftables", "ipvs"),
        ),
    ),
    "Cluster DNS": (
        Variable("kube_dns_upstreams", "list", [], "[Name servers](dns.md) for external names. If empty, the node's."),
        Variable(
            "kube_dns_zones", "dict", {}, "Stub zones and their name servers, such as `{corp.example: [10.0.0.53]}`."
        ),
        Variable(
            "kube_dns_hosts", "dict", {}, "Static names and their addresses, such as `{git.example.com: 10.0.0.7}`."
        ),
        Variable("kube_dns_corefile", "str", "", "A complete Corefile, instead of upstreams, zones and hosts."),
        Variable("kube_dns_replicas", "int", 0, "Number of CoreDNS pods. If 0, it is not managed.", minimum=0),
        Variable(
            "kube_dns_resources",
            "dict",
            {},
            "`requests` and `limits` of CoreDNS, merged into kubeadm's, such as `{limits: {memory: 300Mi}}`.",
        ),
        Variable("kube_dns_disruption_budget", "bool", True, "Whether CoreDNS gets a PodDisruptionBudget."),
    ),
    "Add-ons": (
        Variable(
            "kube_addons",
            "list",
            [],
            "Add-ons, such as `[metrics-server, local-storage]`. Those removed from the list are uninstalled.",
        ),
        Variable("kube_load_balancer_addresses", "list", [], "Free IPs in the node network for LoadBalancer Services."),
        Variable(
            "kube_addon_images",
            "dict",
            {},
            "[Other images](addons.md#use-another-image), such as `{docker.io/library/traefik: traefik:v3.7.23}`.",
        ),
        Variable("kube_addons_mirror", "str", "", "Mirror of the [add-on manifests](offline.md#what-to-set)."),
        Variable(
            "kube_manifests",
            "list",
            [],
            "[Your own manifests](manifests.md), as absolute paths on the controller. They are applied after the CNI.",
            needed_by="control_planes",
            path_on="controller",
        ),
        Variable(
            "kube_cloud_provider",
            "str",
            "none",
            "With `external`, a [cloud-controller-manager](manifests.md#external-cloud-provider) initializes nodes.",
            choices=("none", "external"),
        ),
        Variable(
            "kube_tools",
            "list",
            [],
            "[Command-line tools](addons.md#command-line-tools) to install on control planes.",
            choices=("helm", "kompose", "kustomize", "etcdctl"),
        ),
        Variable("kube_kompose_version", "str", "1.38.0", "Version of Kompose."),
        Variable("kube_kompose_url", "str", _KOMPOSE, "Kompose binary. `{version}` and `{arch}` are substituted."),
        Variable("kube_kompose_checksum", "str", "", "The binary's `sha256:HEX`, for a non-default version."),
        Variable("kube_kustomize_version", "str", "5.8.3", "Version of Kustomize."),
        Variable(
            "kube_kustomize_archive_url",
            "str",
            _KUSTOMIZE,
            "Kustomize archive. `{version}` and `{arch}` are substituted.",
        ),
        Variable(
            "kube_kustomize_archive_checksum", "str", "", "The archive's `sha256:HEX`, for a non-default version."
        ),
    ),
    "API endpoint": (
        Variable(
            "kube_api_port",
            "int",
            6443,
            "API server port on every control plane.",
            flags=("kube-apiserver --secure-port",),
        ),
        Variable(
            "kube_api_endpoint",
            "str",
            "",
            "`host:port` of an external load balancer in front of the API servers.",
            field="controlPlaneEndpoint",
        ),
        Variable(
            "kube_api_vip",
            "str",
            "",
            "Virtual IP that keepalived moves between the hosts in `load_balancer`.",
            needed_by="load_balancers",
        ),
        Variable(
            "kube_api_vip_interface",
            "str",
            "",
            "Interface for the virtual IP. Defaults to the one in its subnet, or else the one with the node IP.",
            scope=HOST,
            only_with="load_balancers",
        ),
        Variable(
            "kube_api_vip_router_id",
            "int",
            51,
            "VRRP router ID, 1 to 255. It must be unique in the network.",
            needed_by="load_balancers",
            only_with="load_balancers",
        ),
        Variable(
            "kube_load_balancer_port",
            "int",
            6443,
            "haproxy port on the hosts in `load_balancer`.",
            needed_by="load_balancers",
            only_with="load_balancers",
        ),
        Variable(
            "kube_local_load_balancer_port",
            "int",
            8443,
            "haproxy port on 127.0.0.1 of every node, used when there is no other load balancer.",
            only_with="local_haproxy",
        ),
        Variable(
            "kube_api_on_localhost",
            "bool",
            False,
            "Serve the API on workers at 127.0.0.1 and `kube_api_port` too, as [kubespray](kubespray.md) does.",
        ),
        Variable(
            "kube_confirm_endpoint",
            "str",
            "",
            "New `host:port` to which cluster.yml moves a running cluster. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_confirm_rejoin",
            "str",
            "",
            "Comma-separated hosts that may rejoin (E1038, E1390), also to replace an unusable etcd member. "
            "Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_rebuild_hosts",
            "str",
            "",
            "Comma-separated nodes whose runtime, kubelet and CNI state cluster.yml rebuilds. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_certificate_authorities",
            "dict",
            {},
            "Your own `ca`, `etcd-ca` and `front-proxy-ca`, such as `{ca: {certificate: PEM, key: PEM}}`.",
            secret=True,
            needed_by="control_planes",
        ),
        Variable(
            "kube_cert_extra_sans",
            "list",
            [],
            "Additional SANs for the API server certificate.",
            needed_by="control_planes",
        ),
    ),
    "Packages and images": (
        Variable(
            "kube_image_repository",
            "str",
            "registry.k8s.io",
            "Registry of the Kubernetes images.",
        ),
        Variable("kube_sandbox_image", "str", "", "Pause image. Defaults to the one that this kubeadm version uses."),
        Variable(
            "kube_registry_mirrors",
            "dict",
            {},
            "Mirrors by registry, or `_default` for all, such as `{docker.io: [https://mirror.example.com]}`.",
            scope=HOST,
        ),
        Variable(
            "kube_registries",
            "dict",
            {},
            "Credentials and certificates by registry, such as `{ghcr.io: {username: NAME, password: TOKEN}}`.",
            scope=HOST,
            secret=True,
        ),
        Variable(
            "kube_trusted_cas",
            "str",
            "",
            "[Private CA certificates](registries.md#trust-a-private-ca) for the host's trust store, as PEM text.",
            scope=HOST,
        ),
        Variable(
            "kube_package_repository",
            "str",
            "https://pkgs.k8s.io/core:/stable:/v{minor}/deb/",
            "Kubernetes package repository. `{minor}` is substituted. [For rpms](red-hat.md#mirrors) too.",
            scope=HOST,
        ),
        Variable(
            "kube_package_key_url",
            "str",
            "https://pkgs.k8s.io/core:/stable:/v{minor}/deb/Release.key",
            "URL of the Kubernetes repository's signing key. `{minor}` is substituted.",
            scope=HOST,
        ),
        Variable(
            "kube_package_key_fingerprint",
            "str",
            "DE15B14486CD377B9E876E1A234654DA9A296436",
            "Expected OpenPGP fingerprint of the Kubernetes repository's key, or [a list](offline.md#signing-keys).",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_version",
            "str",
            "2.4.*",
            "Version of the containerd.io package; `*` is a wildcard. If unset, an installed version that Kubernetes "
            "supports is kept, and new nodes get the release line of the control planes.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_repository",
            "dict",
            {"url": "https://download.docker.com/linux/{os}", "suite": "{codename}", "components": "stable"},
            "Package repository of containerd.io. `{os}` and `{codename}` are substituted.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_key_url",
            "str",
            "https://download.docker.com/linux/{os}/gpg",
            "URL of the containerd repository's signing key. `{os}` is substituted.",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_key_fingerprint",
            "str",
            "9DC858229FC7DD38854AE2D88D81803C0EBFCD88",
            "Expected OpenPGP fingerprint of the containerd repository's key, or a list.",
            scope=HOST,
        ),
        Variable("kube_downloads_directory", "str", "", "Directory on the controller for the output of downloads.yml."),
        Variable(
            "kube_downloads_os_family",
            "str",
            "debian",
            "The hosts whose packages downloads.yml lists, and bundle.yml includes by default.",
            choices=("debian", "redhat"),
        ),
        Variable(
            "kube_bundle",
            "str",
            "",
            "Path of an [air-gap bundle](offline.md) on the controller. bundle.yml writes it, and the other playbooks "
            "install from it.",
        ),
        Variable(
            "kube_bundle_checksum",
            "str",
            "",
            "`sha256:HEX` of the whole bundle, as bundle.yml prints it. If empty, the sums in `bundle-checksums.txt` "
            "beside the inventory apply.",
        ),
        Variable(
            "kube_bundle_systems",
            "list",
            [],
            "The systems that bundle.yml includes, such as `debian-13` or `ubuntu-24.04-arm64`. If empty, all "
            "supported releases of `kube_downloads_os_family` on amd64.",
        ),
        Variable("kube_bundle_images", "list", [], "Further images for the bundle, such as those of your workloads."),
    ),
    "HTTP proxy": (
        Variable("kube_http_proxy", "str", "", "Proxy for all downloads, as a URL with its port.", scope=HOST),
        Variable("kube_https_proxy", "str", "", "Proxy for `https://` URLs, if not `kube_http_proxy`.", scope=HOST),
        Variable(
            "kube_no_proxy",
            "str",
            "",
            "Comma-separated names, IPs and CIDRs that bypass the proxy, in addition to the cluster's own.",
            scope=HOST,
        ),
    ),
    "Nodes": (
        Variable(
            "kube_node_ip",
            "str",
            "",
            "IP address of a new node; by default, the one that `ansible_host` names. A joined node keeps its address.",
            scope=HOST,
            flags=("kube-apiserver --advertise-address", "kubelet --node-ip"),
        ),
        Variable(
            "kube_node_name",
            "str",
            "",
            "Name of the node. Defaults to the name that it has joined with, or else to `inventory_hostname`.",
            scope=HOST,
            flags=("kubelet --hostname-override",),
        ),
        Variable("kube_node_labels", "dict", {}, "Labels of the node, such as `{disk: ssd}`.", scope=HOST),
        Variable("kube_node_taints", "taints", [], "Taints of the node.", scope=HOST),
        Variable("kube_swap_off", "bool", True, "Disable swap, also across reboots.", scope=HOST),
        Variable(
            "kube_host_packages",
            "list",
            [],
            "[Packages](nodes.md#install-packages) for nodes and load balancers, such as `[open-iscsi, nfs-common]`.",
            scope=HOST,
        ),
        Variable(
            "kube_firewall",
            "str",
            "check",
            "With `open`, the cluster's ports are [opened](hosts.md#firewall) in an active firewalld or ufw."
            " `none` turns off the [tunnel filter](hosts.md#tunnel-filter) of nodes with a public address.",
            scope=HOST,
            choices=("check", "open", "none"),
        ),
        Variable(
            "kube_firewall_api_clients",
            "list",
            ["0.0.0.0/0", "::/0"],
            "Addresses and CIDRs outside the cluster for which `kube_firewall: open` opens the API.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_host_protections",
            "list",
            list(HOST_PROTECTIONS),
            "[Protections](nodes.md#default-protections) against memory pressure, full disks, shutdowns and updates.",
            scope=HOST,
            choices=HOST_PROTECTIONS,
        ),
        Variable("kube_time_sync", "bool", True, "Install chrony on a host that has no time daemon.", scope=HOST),
        Variable(
            "kube_runtimes",
            "dict",
            {},
            "[Additional runtimes](containerd.md#add-a-gpu-or-sandbox-runtime) by name, such as `{crun: {}}`.",
            scope=HOST,
        ),
        Variable(
            "kube_node_kubelet_config",
            "dict",
            {},
            "Settings of a host or group that are merged over `kube_kubelet_config`, such as `{maxPods: 200}`.",
            scope=HOST,
        ),
        Variable(
            "kube_adopt_containerd",
            "bool",
            False,
            "Let patch.yml and upgrade.yml [replace an unmanaged containerd](containerd.md#hand-containerd-over).",
            scope=HOST,
        ),
        Variable(
            "kube_containerd_config",
            "dict",
            {},
            "Settings merged into containerd's `config.toml`, such as `{oom_score: -999}`.",
            scope=HOST,
        ),
    ),
    "Docker Engine": (
        Variable(
            "kube_container_runtime",
            "str",
            "containerd",
            "Container runtime of the node. See [Docker Engine](docker.md). CRI-O must be installed already.",
            scope=HOST,
            choices=("containerd", "docker", "crio"),
        ),
        Variable(
            "kube_docker_config",
            "dict",
            {},
            "Keys to set in Docker's `daemon.json`, such as `{max-concurrent-downloads: 6}`.",
            scope=HOST,
        ),
        Variable("kube_cri_dockerd_version", "str", "0.3.25", "Version of cri-dockerd.", scope=HOST),
        Variable(
            "kube_cri_dockerd_archive_url",
            "str",
            "https://github.com/Mirantis/cri-dockerd/releases/download/v{version}/cri-dockerd-{version}.{arch}.tgz",
            "Release archive of cri-dockerd. `{version}` and `{arch}` are substituted.",
            scope=HOST,
        ),
        Variable(
            "kube_cri_dockerd_archive_checksum",
            "str",
            "",
            "Checksum of that archive as `sha256:HEX`. Those of 0.3.25 and 0.3.26 are built in.",
            scope=HOST,
        ),
    ),
    "Kubernetes components": (
        Variable(
            "kube_apiserver_extra_args",
            "args",
            [],
            "Additional kube-apiserver flags.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_controller_manager_extra_args",
            "args",
            [],
            "Additional kube-controller-manager flags.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_scheduler_extra_args",
            "args",
            [],
            "Additional kube-scheduler flags.",
            needed_by="control_planes",
        ),
        Variable("kube_kubelet_extra_args", "args", [], "Additional kubelet flags.", scope=HOST),
        Variable(
            "kube_kubelet_config",
            "dict",
            {},
            "Settings merged into the KubeletConfiguration, such as `{maxPods: 100}`.",
            merged_into="KubeletConfiguration",
            flags=("kubelet --config",),
        ),
        Variable(
            "kube_proxy_config",
            "dict",
            {},
            "Settings merged into the KubeProxyConfiguration, such as `{configSyncPeriod: 10m}`.",
            merged_into="KubeProxyConfiguration",
        ),
        Variable(
            "kube_cluster_configuration",
            "dict",
            {},
            "Settings merged into kubeadm's ClusterConfiguration, such as `{encryptionAlgorithm: ECDSA-P256}`.",
            needed_by="control_planes",
            merged_into="ClusterConfiguration",
        ),
        Variable(
            "kube_leader_election",
            "dict",
            {},
            "Leader election of the controller manager and the scheduler, such as `{leaseDuration: 60s, renewDeadline: "
            "40s, retryPeriod: 8s}`. Kubernetes' defaults are 15s, 10s and 2s.",
            needed_by="control_planes",
            flags=tuple(f"{one} --{flag}" for one in _LEADER_ELECTED for flag in LEADER_ELECTION_FLAGS.values()),
        ),
        Variable(
            "kube_timeouts",
            "dict",
            {},
            "kubeadm's timeouts, such as `{kubernetesAPICall: 2m}`.",
            merged_into="Timeouts",
        ),
        Variable("kube_ignore_preflight_errors", "list", [], "kubeadm preflight checks to ignore.", scope=HOST),
    ),
    "Security": (
        Variable(
            "kube_encrypt_secrets",
            "bool",
            True,
            "[Encrypt Secrets at rest](encryption.md), with a key that is generated on a control plane.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_verify_kubelets",
            "bool",
            True,
            "Let the API server [verify the kubelets' certificates](security.md#kubelet-serving-certificates).",
        ),
        Variable(
            "kube_audit", "bool", True, "Write an [audit log](monitoring.md#audit-logging).", needed_by="control_planes"
        ),
        Variable(
            "kube_audit_policy",
            "dict",
            {},
            "Audit policy that replaces the default one, such as `{rules: [{level: Metadata}]}`.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_oidc",
            "records",
            [],
            "[OIDC issuers](users.md#single-sign-on-with-oidc) for SSO, each with at least `url` and `audiences`.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_hardening",
            "str",
            "none",
            "[Hardening profile](hardening.md). `cis` follows the CIS Kubernetes Benchmark.",
            choices=("none", "cis"),
        ),
        Variable("kube_hardening_skip", "list", [], "Items of the profile to leave out.", choices=tuple(cis.ITEMS)),
        Variable(
            "kube_hardening_pod_security",
            "str",
            "restricted",
            "Pod Security level that the profile enforces in namespaces without a label of their own.",
            choices=("baseline", "restricted"),
            needed_by="control_planes",
        ),
        Variable(
            "kube_allow_pod_security_violations",
            "bool",
            False,
            "Enforce that level although running pods violate it.",
            needed_by=None,
        ),
        Variable(
            "kube_control_plane_files",
            "records",
            [],
            "[Managed files](control-plane-files.md) of the control plane, each with `path`, and `content` or `src`.",
            needed_by="control_planes",
        ),
    ),
    "etcd": (
        Variable(
            "kube_etcd_snapshot_schedule",
            "str",
            "*-*-* 00/6:00",
            "Schedule for etcd snapshots, as a systemd `OnCalendar` value. If empty, no snapshots are scheduled.",
        ),
        Variable(
            "kube_etcd_snapshot_keep",
            "int",
            24,
            "Number of scheduled snapshots that each host keeps. Also applies to pre-upgrade snapshots.",
            minimum=1,
        ),
        Variable(
            "kube_etcd_version",
            "str",
            "",
            "Version of external etcd, etcdctl and etcdutl. Defaults to kubeadm's minor version, at a patch release "
            "without known defects.",
        ),
        Variable(
            "kube_stacked_etcd_version",
            "str",
            "",
            "Patch release of stacked etcd, kubeadm's or later. `upgrade.yml` applies it to an existing cluster.",
        ),
        Variable(
            "kube_etcd_archive_url",
            "str",
            "https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz",
            "etcd release archive. Backups and upgrades need it too. `{version}` and `{arch}` are substituted.",
        ),
        Variable("kube_etcd_archive_checksum", "str", "", "`sha256:HEX` of the archive. Optional for known releases."),
        Variable(
            "kube_etcd_data_directory",
            "str",
            "/var/lib/etcd",
            "Data directory of external etcd. It must contain nothing else.",
            only_with="external_etcd",
            path_on="hosts",
        ),
        Variable("kube_etcd_quota_mib", "int", 2048, "Storage quota of etcd in MiB, from 2048 to 8192."),
        Variable(
            "kube_etcd_compaction_retention",
            "str",
            "8h",
            "Minimum time that external etcd keeps old revisions.",
            only_with="external_etcd",
        ),
        Variable("kube_etcd_config", "dict", {}, "Additional etcd flags, such as `{snapshot-count: 20000}`."),
    ),
    "Monitoring": (
        Variable(
            "kube_metrics",
            "bool",
            False,
            "Expose the controller manager, scheduler, etcd and kube-proxy to [Prometheus](monitoring.md).",
        ),
        Variable("kube_check_metrics", "str", "", "File on the controller for the Prometheus metrics of check.yml."),
    ),
    "Drains, upgrades and removals": (
        Variable(
            "kube_drain_timeout",
            "int",
            300,
            "Seconds without progress after which a drain or a wait for pods fails.",
            minimum=1,
        ),
        Variable("kube_drain_empty_dir", "bool", True, "Also evict pods with emptyDir volumes, whose data is lost."),
        Variable("kube_drain_unmanaged", "bool", False, "Also evict pods that no controller would recreate."),
        Variable(
            "kube_drain_ignore_budgets",
            "list",
            [],
            "PodDisruptionBudgets, as `NAMESPACE/NAME`, whose pods a drain [may stop](databases.md#a-single-instance).",
        ),
        Variable(
            "kube_confirm_stranded_data",
            "str",
            "",
            "Comma-separated hosts that may be removed although they have bound local volumes. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_allow_workload_downtime",
            "bool",
            False,
            "Only warn if a replacement pod would be rejected, or if a node does not provide again what it did.",
        ),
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
            "Number or percentage of workers upgraded, patched or changed at a time, or `auto`.",
        ),
        Variable(
            "kube_stop_after",
            "str",
            "",
            "Duration (`90m`) or time (`'22:30'`, `2030-01-31 22:30`) after which an upgrade or patch starts no host.",
        ),
        Variable(
            "kube_allow_removed_apis",
            "bool",
            False,
            "Start a minor upgrade although clients have requested an API that it removes.",
        ),
        Variable("kube_upgrade_snapshot", "bool", True, "Take and verify an etcd snapshot before an upgrade."),
        Variable(
            "kube_upgrade_trial",
            "bool",
            False,
            "Start a minor upgrade as a trial, which can be rolled back: the new control plane emulates the old one.",
        ),
        Variable(
            "kube_upgrade_via",
            "list",
            [],
            "Patch releases that an upgrade across several minor versions passes through, instead of the defaults.",
        ),
        Variable(
            "kube_upgrade_from",
            "str",
            "",
            "Version that the cluster runs, so that `downloads.yml` and `bundle.yml` cover every step from there.",
        ),
        Variable(
            "kube_confirm_upgrade",
            "str",
            "",
            "Name of the cluster, to cross several minor versions, commit a trial or downgrade. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_reboot",
            "str",
            "needed",
            "When patch.yml reboots a host. `needed`: for a new kernel, or if a package requests it.",
            scope=HOST,
            choices=("needed", "always", "never"),
        ),
        Variable(
            "kube_reboot_timeout", "int", 900, "Seconds to wait until a rebooted host is reachable.", HOST, minimum=1
        ),
        Variable(
            "kube_hooks",
            "dict",
            {},
            "Your task files for the points `before_drain`, `after_drain`, `before_uncordon` and `after_join`, "
            "such as `{before_drain: /srv/hooks/silence.yml}`.",
            scope=HOST,
        ),
        Variable(
            "kube_maintenance_hosts", "str", "", "Comma-separated hosts that maintenance.yml drains.", needed_by=None
        ),
        Variable(
            "kube_confirm_powered_off",
            "str",
            "",
            "Those of `kube_maintenance_hosts` that are powered off, to release their volumes. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable("kube_remove_hosts", "str", "", "Comma-separated hosts that remove_node.yml removes.", needed_by=None),
        Variable(
            "kube_renew_days",
            "int",
            90,
            "Certificates are renewed when they expire within this many days, or half their lifetime if that is less.",
            minimum=0,
        ),
        Variable(
            "kube_renew_schedule",
            "str",
            "daily",
            "When a timer renews the certificates that are due, as a systemd `OnCalendar` value. `''` turns it off.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_check_accept", "str", "", "Comma-separated conditions and risks that check.yml does not report."
        ),
        Variable("kube_check_strict", "bool", False, "Make check.yml fail on warnings and known risks too."),
        Variable("kube_check_timeout", "int", 25, "Seconds that check.yml waits for each host.", HOST, minimum=25),
        Variable("kube_check_json", "str", "", "File on the controller for the JSON report of check.yml."),
        Variable("kube_check_service", "str", "", "Service that check.yml diagnoses, as NAMESPACE/NAME."),
        Variable("kube_check_page", "str", "", "File on the controller for the HTML report of check.yml."),
        Variable("kube_support_bundle", "str", "", "File on the controller for the support bundle of check.yml."),
        Variable(
            "kube_break_lock",
            "str",
            "",
            "ID of a killed run's cluster lock to take over, as printed by E2251. Only effective with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_confirm_reset",
            "str",
            "",
            "Name of the cluster that reset.yml may destroy; `NAME,HOST` adds a foreign host. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_reset_packages",
            "bool",
            False,
            "Make reset.yml also remove the packages that cluster.yml installed, and containerd's settings and images.",
        ),
        Variable(
            "kube_reset_keep_snapshots",
            "bool",
            False,
            "Make reset.yml and remove_node.yml leave the unencrypted etcd snapshots on the hosts that they wipe.",
        ),
    ),
    "Backups and restores": (
        Variable(
            "kube_backup_directory",
            "str",
            "/var/backups/kubernetes",
            "Directory for backups on the control plane, and for snapshots on etcd hosts.",
            needed_by="control_planes",
            path_on="hosts",
        ),
        Variable(
            "kube_backup_from_member",
            "str",
            "",
            "The surviving etcd member whose data backup.yml saves after quorum is lost. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_backup_keep",
            "int",
            7,
            "Number of backups to keep. If 0, no backup is deleted.",
            needed_by="control_planes",
            minimum=0,
        ),
        Variable(
            "kube_backup_passphrase",
            "str",
            "",
            "Passphrase that encrypts backups. Defaults to the environment variable `KUBE_BACKUP_PASSPHRASE`.",
            secret=True,
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_fetch_directory",
            "str",
            "{{ inventory_dir }}/backups",
            "Directory on the controller to which backups are copied. If empty, backups are not copied.",
            needed_by=None,
            path_on="controller",
        ),
        Variable(
            "kube_backup_repository",
            "str",
            "",
            "restic repository for backups and scheduled snapshots: `s3:...`, `sftp:...` or `rest:...`.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_password",
            "str",
            "",
            "Password that encrypts the repository. At least 12 characters.",
            secret=True,
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_environment",
            "dict",
            {},
            "Environment variables for restic, such as `{AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key}`.",
            secret=True,
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_ca_cert",
            "str",
            "",
            "CA certificate of the S3 or REST server as PEM text, if the hosts do not trust it.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_ssh_key",
            "str",
            "",
            "Text of the private SSH key for an sftp repository.",
            secret=True,
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_known_hosts",
            "str",
            "",
            "The sftp server's lines from a `known_hosts` file.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_keep",
            "dict",
            {"last": 24, "daily": 7, "weekly": 4, "monthly": 6},
            "Retention, as restic's `--keep-*` counts. With `{}` nothing is deleted, as append-only servers need.",
            needed_by="control_planes",
        ),
        Variable(
            "kube_backup_repository_max_age_hours",
            "int",
            48,
            "check.yml warns if the newest backup in the repository is older.",
            minimum=1,
            needed_by="control_planes",
        ),
        Variable(
            "kube_restore_from_repository",
            "str",
            "",
            "Backup in `kube_backup_repository` for restore.yml: `latest`, or an ID from `--tags list`.",
            needed_by=None,
        ),
        Variable("kube_restore_backup", "str", "", "Backup file on the controller for restore.yml.", needed_by=None),
        Variable(
            "kube_restore_snapshot",
            "str",
            "",
            "Snapshot for restore.yml: `latest`, a name from `--tags list`, or a file on the controller.",
            needed_by=None,
        ),
        Variable(
            "kube_restore_namespaces",
            "str",
            "",
            "Comma-separated namespaces. restore.yml then only creates their missing objects. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_confirm_empty_claims",
            "str",
            "",
            "Comma-separated NAMESPACE/NAME of claims that restore.yml may create without data. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_restore_keep_etcd",
            "bool",
            False,
            "Keep the data of external etcd if only the control planes are lost. restore.yml then takes only keys "
            "and certificates from the backup.",
            needed_by=None,
        ),
        Variable(
            "kube_confirm_restore",
            "str",
            "",
            "Name of the cluster that restore.yml may roll back. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_confirm_lost",
            "str",
            "",
            "Comma-separated hosts that are permanently lost, for restore.yml and backup.yml. Pass it with `-e`.",
            needed_by=None,
        ),
    ),
    "Key rotation": (
        Variable(
            "kube_rotate",
            "str",
            "",
            "Comma-separated keys that rotate.yml replaces: `encryption-key`, `service-account-key`, `ca`, `etcd-ca`, "
            "`front-proxy-ca`, or `all`. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_confirm_rotate",
            "str",
            "",
            "Name of the cluster whose rotation may continue after the pause. Pass it with `-e`.",
            needed_by=None,
        ),
        Variable(
            "kube_rotate_restart_workloads",
            "bool",
            False,
            "Restart the pods that may depend on the old keys, within their PodDisruptionBudgets.",
        ),
        Variable(
            "kube_rotate_jwks_pause",
            "str",
            "auto",
            "Pause before a new service account key signs tokens, so that you can publish it. `auto`: if the issuer "
            "or its JWKS is outside the cluster.",
            choices=("auto", "always", "never"),
        ),
        Variable("kube_rotate_abandon", "bool", False, "Return to the old keys. Pass it with `-e`.", needed_by=None),
    ),
    "Personal kubeconfigs": (
        Variable("kube_user", "str", "", "User whose kubeconfig kubeconfig.yml issues or revokes.", needed_by=None),
        Variable("kube_user_role", "str", "", "ClusterRole to grant, such as `view` or `edit`.", needed_by=None),
        Variable("kube_user_namespace", "str", "", "Limits the role to this namespace.", needed_by=None),
        Variable("kube_user_lifetime", "str", "24h", "Validity of the kubeconfig, `10m` to `365d`.", needed_by=None),
        Variable("kube_user_revoke", "bool", False, "Revoke the kubeconfig of `kube_user`.", needed_by=None),
    ),
    "Your own variables and groups": (
        Variable(
            "kube_own_variables",
            "list",
            [],
            "Names of your own variables, so that they are not reported as misspelt or unknown settings.",
            needed_by=None,
        ),
        Variable("kube_own_groups", "list", [], "Groups and hosts that are not part of this cluster.", needed_by=None),
    ),
}
"""Public variables by section of docs/variables.md. The kube_allow_* variables are in codes.OVERRIDES."""

_OVERRIDES = tuple(Variable(name, "bool", False, text, needed_by=None) for name, text in OVERRIDES.items())

VARIABLES: dict[str, Variable] = {
    variable.name: variable for section in (*SECTIONS.values(), _OVERRIDES) for variable in section
}
"""Public variables by name."""

_VERSIONED = ("flannel", "calico", "cilium", "helm", "etcd")
VERSIONS: tuple[str, ...] = ("kube_version", *(f"kube_{component}_version" for component in _VERSIONED))
"""Versions as MAJOR.MINOR.PATCH. The inventory may use a leading v; the plan never does."""

CIDR_VARIABLES: tuple[str, ...] = ("kube_pod_subnet", "kube_service_subnet")
"""Comma-separated CIDRs. The inventory may contain spaces; the plan does not, because kubeadm rejects them."""

CONFIRMATIONS: tuple[str, ...] = (
    *("kube_confirm_endpoint", "kube_confirm_rejoin", "kube_confirm_reset", "kube_confirm_restore"),
    *("kube_rebuild_hosts", "kube_confirm_powered_off", "kube_restore_namespaces", "kube_confirm_empty_claims"),
    *("kube_rotate", "kube_confirm_rotate", "kube_rotate_abandon"),
    *("kube_confirm_lost", "kube_confirm_stranded_data", "kube_confirm_upgrade", "reset_confirm", OVERWRITE),
)
"""Settings and role variables that confirm a destructive operation."""

GROUPS: tuple[str, ...] = ("kube_control_plane", "kube_node", "load_balancer", "etcd")
"""The inventory groups of this collection."""


def default_of(name: str) -> Default:
    """The default of a variable. Raises KeyError for an unknown name."""
    return VARIABLES[name].default
