# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Other tools' names for this collection's settings. The checks and docs/coming-from.md use these tables."""

import re
from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import NamedTuple

from ...module_utils._core.addresses import join_host_port
from .model import parse_address, parse_networks
from .variables import VARIABLES

SETTINGS: dict[str, dict[str, str]] = {
    "kubespray": {
        "kube_api_endpoint": "loadbalancer_apiserver apiserver_loadbalancer_domain_name kube_vip_address",
        "kube_node_ip": "ip access_ip",
        "kube_pod_subnet": "kube_pods_subnet kube_pods_subnet_ipv6",
        "kube_service_subnet": "kube_service_addresses kube_service_addresses_ipv6",
        "kube_node_cidr_mask": "kube_network_node_prefix",
        "kube_node_cidr_mask_ipv6": "kube_network_node_prefix_ipv6",
        "kube_cluster_name": "cluster_name",
        "kube_dns_domain": "dns_domain cluster_name",
        "kube_node_name": "kube_override_hostname",
        "kube_api_port": "kube_apiserver_port",
        "kube_cert_extra_sans": "supplementary_addresses_in_ssl_keys",
        "kube_flannel_interface": "flannel_interface",
        "kube_image_repository": "kube_image_repo",
        "kube_etcd_data_directory": "etcd_data_dir",
        "kube_registry_mirrors": "containerd_registries_mirrors",
        "kube_http_proxy": "http_proxy",
        "kube_https_proxy": "https_proxy",
        "kube_no_proxy": "no_proxy additional_no_proxy",
        "kube_node_labels": "node_labels",
        "kube_node_taints": "node_taints",
        "kube_kubelet_config": "kubelet_config_extra_args kubelet_max_pods",
        "kube_kubelet_extra_args": "kubelet_custom_flags",
        "kube_apiserver_extra_args": "kube_kubeadm_apiserver_extra_args",
        "kube_controller_manager_extra_args": "kube_kubeadm_controller_extra_args",
        "kube_scheduler_extra_args": "kube_kubeadm_scheduler_extra_args",
    },
    "k3s-ansible": {
        "kube_version": "k3s_version",
        "kube_api_endpoint": "api_endpoint apiserver_endpoint",
        "kube_api_port": "api_port",
        "kube_pod_subnet": "cluster_cidr --cluster-cidr",
        "kube_service_subnet": "--service-cidr",
        "kube_dns_domain": "--cluster-domain",
        "kube_node_ip": "k3s_node_ip --node-ip",
        "kube_cert_extra_sans": "--tls-san",
        "kube_flannel_interface": "flannel_iface --flannel-iface",
    },
    "kubeadm": {
        "kube_version": "--kubernetes-version kubernetesVersion",
        "kube_cluster_name": "clusterName",
        "kube_api_endpoint": "--control-plane-endpoint controlPlaneEndpoint",
        "kube_api_port": "--apiserver-bind-port localAPIEndpoint.bindPort",
        "kube_pod_subnet": "--pod-network-cidr networking.podSubnet",
        "kube_service_subnet": "--service-cidr networking.serviceSubnet",
        "kube_dns_domain": "--service-dns-domain networking.dnsDomain",
        "kube_node_ip": "--apiserver-advertise-address localAPIEndpoint.advertiseAddress",
        "kube_node_name": "--node-name nodeRegistration.name",
        "kube_node_taints": "nodeRegistration.taints",
        "kube_cert_extra_sans": "--apiserver-cert-extra-sans apiServer.certSANs",
        "kube_image_repository": "--image-repository imageRepository",
        "kube_apiserver_extra_args": "apiServer.extraArgs",
        "kube_controller_manager_extra_args": "controllerManager.extraArgs",
        "kube_scheduler_extra_args": "scheduler.extraArgs",
        "kube_kubelet_extra_args": "nodeRegistration.kubeletExtraArgs",
        "kube_ignore_preflight_errors": "--ignore-preflight-errors nodeRegistration.ignorePreflightErrors",
        "kube_timeouts": "InitConfiguration.timeouts",
        "kube_cluster_configuration": "--feature-gates ClusterConfiguration",
        "kube_kubelet_config": "KubeletConfiguration",
        "kube_proxy_config": "KubeProxyConfiguration",
    },
    "Other playbooks": {
        "kube_version": "kubernetes_version k8s_version",
        "kube_cluster_name": "cluster_name",
        "kube_api_endpoint": "control_plane_endpoint ex_apiserver_vip",
        "kube_pod_subnet": "pod_network_cidr pod_cidr pod_subnet",
        "kube_service_subnet": "service_cidr service_subnet",
        "kube_dns_domain": "cluster_dns_domain",
        "kube_node_ip": "apiserver_advertise_address node_ip",
        "kube_node_name": "k8s_nodename",
    },
}
"""For each tool, the variables, flags and configuration fields that correspond to each kube_* variable."""

_API_ARGS = "kube_apiserver_extra_args"
_IN_CONTAINERD_CONFIG = "in kube_containerd_config"

FEATURES: dict[str, str] = {
    "containerd_download_url runc_download_url": "mirror the package containerd.io, and set kube_containerd_repository",
    "kubeadm_download_url kubelet_download_url kubectl_download_url crictl_download_url cni_download_url": (
        "mirror the Kubernetes packages, and set kube_package_repository"
    ),
    "etcd_download_url": "set kube_etcd_archive_url",
    "cri_dockerd_download_url": "set kube_cri_dockerd_archive_url",
    "kubernetes_audit kubernetes_audit_webhook audit_log_path audit_log_max* audit_policy_* audit_webhook_*": (
        f"use kube_audit and kube_audit_policy, and put other audit flags into {_API_ARGS}"
    ),
    "kube_encrypt_secret_data kube_encryption_*": "use kube_encrypt_secrets",
    "kube_oidc_*": "list the issuer in kube_oidc",
    "kube_apiserver_*_admission_plugins": f"set enable-admission-plugins or disable-admission-plugins in {_API_ARGS}",
    "kube_pod_security_* kube_apiserver_admission_*": (
        f"use kube_hardening, or set admission-control-config-file in {_API_ARGS} with kube_control_plane_files"
    ),
    "kube_apiserver_node_port_range": f"set service-node-port-range in {_API_ARGS}",
    "authorization_modes": f"set authorization-mode in {_API_ARGS}",
    "tls_min_version tls_cipher_suites": f"set the tls flags in {_API_ARGS}, and the tls fields in kube_kubelet_config",
    "kube_feature_gates": "set feature-gates in each kube_*_extra_args, and featureGates in kube_kubelet_config",
    "apiserver_extra_volumes controller_manager_extra_volumes scheduler_extra_volumes": (
        "set the component's extraVolumes in kube_cluster_configuration"
    ),
    "kubeadm_patches": "copy the patches to /etc/kubernetes/patches on the nodes",
    "system_upgrade": "run patch.yml",
    "system_upgrade_reboot": "set kube_reboot for patch.yml: needed (for on-upgrade), always or never",
    "upgrade_node_confirm upgrade_node_pause_seconds": "put a pause task into the before_drain hook of kube_hooks",
    "upgrade_node_post_upgrade_confirm upgrade_node_post_upgrade_pause_seconds": (
        "put a pause task into the before_uncordon hook of kube_hooks"
    ),
    "drain_timeout": "set kube_drain_timeout, in seconds",
    "drain_grace_period": "set terminationGracePeriodSeconds in the pods, which every drain respects",
    "drain_nodes drain_pod_selector": "run pods that must stay in a DaemonSet, because drains evict all others",
    "drain_retries drain_retry_delay_seconds drain_fallback_enabled": (
        "raise kube_drain_timeout: evictions are retried until then, and bypass only kube_drain_ignore_budgets"
    ),
    "upgrade_node_fail_if_drain_fails upgrade_node_uncordon_after_drain_failure": (
        "choose a kube_drain_policy; a node that cannot be drained is uncordoned and not upgraded"
    ),
    "remove_anonymous_access kubeadm_use_file_discovery": (
        "use kube_hardening, which limits anonymous access to the health checks and to cluster-info, which joins need"
    ),
    "event_ttl_duration": f"set event-ttl in {_API_ARGS}",
    "auto_renew_certificates auto_renew_certificates_systemd_calendar": "set kube_renew_schedule",
    "cloud_provider external_cloud_provider": (
        "set kube_cloud_provider to external, and list the cloud-controller-manager in kube_manifests"
    ),
    "kubelet_rotate_server_certificates": "set kube_verify_kubelets",
    "kubelet_node_config_extra_args": "set kube_node_kubelet_config for the group kube_node",
    "kubelet_shutdown_grace_period*": (
        "set shutdownGracePeriod and shutdownGracePeriodCriticalPods in kube_kubelet_config"
    ),
    "kubelet_* eviction_hard* kube_reserved system_reserved kube_*_reserved system_*_reserved": (
        "set the matching field in kube_kubelet_config, or for a group in kube_node_kubelet_config"
    ),
    "kube_proxy_strict_arp kube_proxy_scheduler kube_proxy_nodeport_addresses": (
        "set the matching field in kube_proxy_config"
    ),
    "kube_proxy_remove cilium_kube_proxy_replacement": "set proxy.disabled in kube_cluster_configuration",
    "containerd_registry_auth": "set kube_registries",
    "containerd_additional_runtimes nvidia_accelerator_enabled kata_containers_enabled gvisor_enabled crun_enabled": (
        "install the runtime, for example with kube_host_packages, and list it in kube_runtimes"
    ),
    "containerd_default_runtime": f"use kube_runtimes, and set default_runtime_name {_IN_CONTAINERD_CONFIG}",
    "additional_sysctl": "set node_sysctls; the inotify limits are raised by default",
    "ntp_enabled ntp_force_sync_immediately ntp_servers": (
        "use kube_time_sync, and put your own servers into /etc/chrony/sources.d"
    ),
    "containerd_storage_dir": f"mount the disk at /var/lib/containerd, or set root {_IN_CONTAINERD_CONFIG}",
    "containerd_version": "set kube_containerd_version",
    "containerd_*registries* docker_registry_mirrors": "set kube_registry_mirrors",
    "containerd_*": f"set the matching key {_IN_CONTAINERD_CONFIG}",
    "enable_nodelocaldns": "install NodeLocal DNSCache, and set clusterDNS in kube_kubelet_config",
    "upstream_dns_servers": "set kube_dns_upstreams",
    "coredns_external_zones nodelocaldns_external_zones": "set kube_dns_zones",
    "dns_etchosts": "set kube_dns_hosts",
    "coredns_additional_configs coredns_rewrite_block dns_upstream_forward_extra_opts": "set kube_dns_corefile",
    "coredns_kubernetes_extra_* enable_coredns_k8s_*": "set kube_dns_corefile",
    "manual_dns_server": "set clusterDNS in kube_kubelet_config",
    "dns_min_replicas coredns_replicas enable_dns_autoscaler": (
        "set kube_dns_replicas, or list an autoscaler in kube_manifests"
    ),
    "dns_memory_limit dns_memory_requests dns_cpu_limit dns_cpu_requests": "set kube_dns_resources",
    "coredns_pod_disruption_budget*": "use kube_dns_disruption_budget, which is on by default",
    "argocd_enabled": "list Argo CD's manifests in kube_manifests",
    "gateway_api_enabled csi_snapshot_controller_enabled node_feature_discovery_enabled ingress_alb_enabled": (
        "list the project's manifests in kube_manifests"
    ),
    "etcd_metrics_port etcd_listen_metrics_urls kube_proxy_metrics_bind_address": "use kube_metrics",
    "kube_controller_manager_bind_address kube_scheduler_bind_address": "use kube_metrics",
    "etcd_quota_backend_bytes": "set kube_etcd_quota_mib, in MiB",
    "etcd_metrics* etcd_election_timeout etcd_heartbeat_interval etcd_snapshot_count etcd_max_* etcd_extra_vars": (
        "set the matching flag in kube_etcd_config"
    ),
    "flannel_vxlan_port calico_vxlan_port": "set kube_network_port",
    "flannel_backend_type flannel_vxlan_*": "use kube_network_manifests for anything but flannel's default VXLAN",
    "flannel_interface_regexp": "set kube_flannel_interface",
    "metallb_config metallb_ip_range metal_lb_ip_range": "set kube_load_balancer_addresses",
    "calico*_download_url cilium*_download_url helm_download_url": "set the download URLs, as in docs/offline.md",
    "files_repo gcr_image_repo quay_image_repo docker_image_repo github_image_repo": (
        "set kube_registry_mirrors and the download URLs, as in docs/offline.md"
    ),
    "cilium_version": "set kube_cilium_version",
    "cilium_*": "set the chart's value in kube_cilium_values",
    "calico_*": "set kube_calico_version, kube_calico_vxlan or kube_network_mtu, or edit Calico's own resources",
    "metrics_server_enabled metallb_enabled ingress_nginx_enabled cert_manager_enabled local_*_provisioner_enabled": (
        "choose an add-on in kube_addons"
    ),
    "helm_enabled": "add helm to kube_tools",
    "lb_vip vip virtual_ip api_vip apiserver_vip control_plane_vip keepalived_vip keepalived_virtual_ip k8s_vip": (
        "set kube_api_vip with hosts in load_balancer, or kube_api_endpoint for an external load balancer"
    ),
}
"""Advice for variables of kubespray and tutorials that have no direct equivalent. The first match is used."""

BUILT_IN: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(
        ("drain_nodes", "upgrade_node_fail_if_drain_fails", "upgrade_node_uncordon_after_drain_failure"),
        ("true", "yes"),
    ),
    "event_ttl_duration": ("1h", "1h0m0s"),
    "flannel_backend_type": ("vxlan",),
    "flannel_vxlan_port": ("8472",),
    "flannel_vxlan_vni": ("1",),
}
"""The values of `FEATURES` that describe what this collection does anyway. The other features are off."""

GROUPS: dict[str, str] = {
    "kube_control_plane": "control_plane master server controller",
    "kube_node": "worker node agent minion",
    "load_balancer": "lb ex_lb",
}
"""Common synonyms of each inventory group. A tool's name may precede them, and "nodes" or "s" may follow."""

COMPOUND_VARIABLES = (
    "extra_server_args",
    "server_config_yaml",
    "kubeadm_config",
    "kubeadm_init_extra_args",
    "kubernetes_kubeadm_init_extra_opts",
    "kubernetes_config_cluster_configuration",
    "kubernetes_config_init_configuration",
    "kubernetes_pod_network",
    "networking",
    "proxy_env",
)
"""Variables of other tools that embed settings as flags or configuration fields."""

UNAMBIGUOUS_IMMUTABLE = frozenset(
    (
        "kube_api_endpoint",
        "kube_pod_subnet",
        "kube_service_subnet",
        "kube_dns_domain",
        "kube_node_ip",
        "kube_node_cidr_mask",
        "kube_node_cidr_mask_ipv6",
    )
)
"""Settings that are immutable in an existing cluster, and whose names in other tools are unambiguous."""

_EMBEDDABLE = UNAMBIGUOUS_IMMUTABLE | {"kube_http_proxy", "kube_https_proxy", "kube_no_proxy"}

IMMUTABLE = UNAMBIGUOUS_IMMUTABLE | {"kube_api_vip", "kube_api_port", "kube_cluster_name", "kube_node_name"}
"""All settings that are immutable in an existing cluster."""

_ESSENTIAL = (
    "kube_encrypt* kube_audit* kube_oidc* kube_hardening* kube_certificate_authorities kube_firewall* "
    "kube_renew_schedule kube_backup_* kube_etcd_snapshot_* kube_network_p* kube_network_manifests "
    "kubernetes_audit* audit_policy_* audit_webhook_* kube_apiserver_*admission_* kube_pod_security_* "
    "authorization_modes tls_min_version tls_cipher_suites remove_anonymous_access auto_renew_certificates"
)

SWITCHES = {
    "kube_encrypt_secret_data": "kube_encrypt_secrets",
    "auto_renew_certificates": "kube_renew_schedule",
}
"""Variables in `FEATURES` that only ask for this setting to be on."""

DUAL_STACK = ("ipv6_stack", "enable_dual_stack_networks")
"""kubespray ignores its *_ipv6 variables unless one of these is true."""

_RUNTIME_VARIABLES = ("containermanager", "containerruntime", "cri")
_TOOL_PREFIX = re.compile(r"^(kubernetes|kubeadm|kube|k8s|k3s|rke2)+")
_FLAG = re.compile(r"""(?:--|^\s*)([a-z][a-z-]+)[=:\s]+["']?([^\s"'-][^\s"']*)""", re.MULTILINE)
_HOST_PORT = re.compile(r"([\w-]+(?:\.[\w-]+)+|\[[0-9a-f:]+\])(?::(\d+))?", re.IGNORECASE)


class Setting(NamedTuple):
    """Another tool's variable `name` and its kube_* equivalent, `ours`. `inside` names an embedded flag or field."""

    name: str
    ours: str
    value: object
    inside: str = ""


def normalize_name(name: str) -> str:
    """A name in lowercase and without separators."""
    return re.sub(r"[-_.]", "", name.lower())


def equivalent_group(name: str) -> str:
    """The group of this collection that has this name in other tools, "" if there is none."""
    stem = re.sub("(?<=.)(node|host|server)$", "", _TOOL_PREFIX.sub("", normalize_name(name)).rstrip("s"))
    return next((equivalent for equivalent, names in GROUPS.items() if stem in map(normalize_name, names.split())), "")


_EQUIVALENTS: dict[str, dict[str, None]] = {}
_FOREIGN_VARIABLES: set[str] = set()
for _table in SETTINGS.values():
    for _equivalent, _names in _table.items():
        for _name in _names.split():
            _EQUIVALENTS.setdefault(normalize_name(_name), {})[_equivalent] = None
            if _name.islower() and not _name.startswith("--"):
                _FOREIGN_VARIABLES.add(normalize_name(_name))
_PRECEDENCE = {name: index for index, name in enumerate(_EQUIVALENTS)}
for _name in VARIABLES:  # so that k8s_node_labels maps to kube_node_labels
    _EQUIVALENTS.setdefault(_TOOL_PREFIX.sub("", normalize_name(_name)), {_name: None})


@lru_cache(maxsize=8192)  # the same names are looked up for every host
def equivalents(name: str) -> tuple[str, ...]:
    """The variables of this collection that a name may correspond to.

    `podSubnet` and `k8s_pod_subnet` are read as `pod_subnet`. After a prefix such as `k8s_`, the names of flags, fields
    and kube_* variables match too.
    """
    normalized = normalize_name(name)
    unprefixed = _TOOL_PREFIX.sub("", normalized)
    if name in VARIABLES:
        return ()
    if name.startswith("kube_") or unprefixed == normalized:
        return tuple(
            equivalent
            for one in dict.fromkeys((normalized, unprefixed))
            if one in _FOREIGN_VARIABLES
            for equivalent in _EQUIVALENTS[one]
        )
    return tuple(_EQUIVALENTS.get(normalized) or _EQUIVALENTS.get(unprefixed, {}))


@lru_cache(maxsize=8192)
def replacement(name: str) -> str:
    """What to do instead of setting a variable in `FEATURES`, "" for other names."""
    if name in VARIABLES or equivalents(name):
        return ""
    return next((fix for names, fix in FEATURES.items() if any(fnmatchcase(name, one) for one in names.split())), "")


@lru_cache(maxsize=8192)
def is_relevant(name: str) -> bool:
    """Whether the checks look at this variable of another tool."""
    return (
        name in COMPOUND_VARIABLES
        or name in DUAL_STACK
        or chooses_runtime(name)
        or bool(equivalents(name) or replacement(name))
    )


def asks_for_change(name: str, value: object) -> bool:
    """Whether a variable in `FEATURES` requests something that this collection does not do by default."""
    text = str(value).lower()
    return text not in BUILT_IN[name] if name in BUILT_IN else bool(value) and text not in ("false", "no")


def is_essential(name: str, network_plugin: str) -> bool:
    """Whether this is a security, backup or CNI setting, ours or kubespray's, that a new cluster must not lack."""
    patterns = (*_ESSENTIAL.split(), f"{network_plugin}_*", f"kube_{network_plugin}_*")
    return any(fnmatchcase(one, pattern) for one in (name, *equivalents(name)) for pattern in patterns)


def chooses_runtime(name: str) -> bool:
    """Whether a variable with this name chooses the container runtime in another tool."""
    return _TOOL_PREFIX.sub("", normalize_name(name)) in _RUNTIME_VARIABLES


def settings(variables: Mapping[str, object]) -> list[Setting]:
    """Translate a host's variables of other tools into settings of this collection.

    Values in the wrong format are skipped. If several names are equivalent, the first one in the tables is used.
    """
    has_ipv6 = any(variables.get(name) for name in DUAL_STACK)
    by_equivalent: dict[str, Setting] = {}
    for name in sorted(variables, key=lambda name: _PRECEDENCE.get(normalize_name(name), len(_PRECEDENCE))):
        value, is_ipv6 = variables[name], name.endswith("_ipv6")
        if not value or (is_ipv6 and not has_ipv6):
            continue
        for setting in (
            _embedded_settings(name, value) if name in COMPOUND_VARIABLES else _setting(name, equivalents(name), value)
        ):
            first = by_equivalent.setdefault(setting.ours, setting)
            if is_ipv6 and first is not setting:  # dual-stack CIDRs are one comma-separated variable here
                by_equivalent[setting.ours] = first._replace(value=f"{first.value},{setting.value}")
    return list(by_equivalent.values())


def _setting(name: str, candidates: Iterable[str], value: object, inside: str = "") -> Iterator[Setting]:
    usable = ((equivalent, _convert_value(equivalent, value)) for equivalent in candidates)
    yield from [Setting(name, equivalent, one, inside) for equivalent, one in usable if one][:1]


def _embedded_settings(name: str, value: object) -> Iterator[Setting]:
    for path, inner in _leaves((name,), value):
        suffixes = (_TOOL_PREFIX.sub("", normalize_name("".join(path[start:]))) for start in range(len(path)))
        candidates = next((_EQUIVALENTS[suffix] for suffix in suffixes if suffix in _EQUIVALENTS), ())
        yield from _setting(name, _EMBEDDABLE & set(candidates), inner, path[-1])


def _leaves(path: tuple[str, ...], value: object) -> Iterator[tuple[tuple[str, ...], object]]:
    """The scalar values of a nested dict, or the flag values of a command line."""
    if isinstance(value, Mapping):
        for key, item in value.items():
            yield from _leaves((*path, str(key)), item)
    elif len(path) > 1:
        yield path, value
    else:
        text = " ".join(map(str, value)) if isinstance(value, list) else str(value)
        yield from (((*path, flag), flag_value) for flag, flag_value in _FLAG.findall(text))


def _convert_value(equivalent: str, value: object) -> object:
    """Convert a value for the `equivalent` kube_* variable. Returns None if the format does not fit."""
    if equivalent == "kube_api_endpoint":
        return _convert_endpoint(value)
    text = str(value)
    if equivalent == "kube_node_ip":
        return text if parse_address(text) else None
    if equivalent in ("kube_pod_subnet", "kube_service_subnet"):
        return text if parse_networks(text) else None
    return None if equivalent == "kube_cluster_name" and "." in text else value


def _convert_endpoint(value: object) -> str | None:
    """host:port, with kubeadm's default port if the port is missing or invalid."""
    host, port = (value.get("address"), value.get("port")) if isinstance(value, Mapping) else (value, None)
    if parse_address(str(host)) is None:
        match = _HOST_PORT.fullmatch(str(host))
        if match is None:
            return None
        host, port = match[1].strip("[]"), match[2] or port
    is_valid = re.fullmatch("[1-9][0-9]{0,4}", str(port)) and int(str(port)) < 65536
    return join_host_port(str(host), str(port) if is_valid else 6443)
