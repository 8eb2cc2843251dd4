# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Translates the settings of a control plane and of etcd into inventory variables."""

import posixpath
from collections.abc import Collection, Sequence
from urllib.parse import urlsplit

from ...module_utils._adoption.survey import Survey
from ...module_utils._core import paths
from ...module_utils._core.module import Json
from ...module_utils._etcd import quota
from ...module_utils._kubeadm import defaults, drift, manual_changes
from ...module_utils._kubeadm.documents import DUAL_STACK_MASKS, LEADER_ELECTION_FLAGS, ExtraArg
from .._checks.address_space import NODE_MASKS

Variables = dict[str, object]

_CONTROLLER = manual_changes.CONTROLLER_MANAGER
_MASK = "node-cidr-mask-size"
# These flags follow from other variables.
_DERIVED_FLAGS = (
    *("service-cluster-ip-range", "cluster-cidr", "etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile"),
    _MASK,
)
_DEFAULT_ELECTION = {"leaseDuration": "15s", "renewDeadline": "10s", "retryPeriod": "2s"}
_COPIED_FIELDS = ("encryptionAlgorithm", "certificateValidityPeriod", "caCertificateValidityPeriod", "featureGates")
# For these fields of kube-proxy and the kubelet, zero differs from unset.
_ZERO_MATTERS = {
    "tcpCloseWaitTimeout",
    "tcpEstablishedTimeout",
    *defaults.EVICTION_HARD,
    *(path.rpartition(".")[2] for path in drift.ZERO_IS_SET.split()),
}
# A member's identity, addresses and certificates, which kubeadm or the etcd role sets.
_ETCD_MANAGED = """
    name data-dir advertise-client-urls initial-advertise-peer-urls listen-client-urls listen-peer-urls proxy
    initial-cluster initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file client-cert-auth
    peer-cert-file peer-key-file peer-trusted-ca-file peer-client-cert-auth distributed-tracing-instance-id
"""
_ETCD_DEFAULTS = ("metrics=basic", "log-level=info", "max-request-bytes=1572864", "max-snapshots=5", "max-wals=5")
# kubeadm sets these, under the names that the version of etcd has.
_KUBEADM_ETCD_FLAGS = ("initial-corrupt-check=true", "watch-progress-notify-interval=5s")


def file_paths(host: Survey) -> dict[str, str]:
    """The new path of each configuration file. kube_control_plane_files needs a subdirectory of /etc/kubernetes."""
    if not host.is_kubesprays:  # its manifests stay as they are
        return {path: path for path in host.files if posixpath.dirname(path) != paths.KUBERNETES}
    components = host.running.components if host.running else {}
    moved = {
        path: f"{paths.KUBERNETES}/{name}/{posixpath.basename(path)}"
        for path in host.files
        for name, settings in components.items()
        if posixpath.dirname(path) == paths.KUBERNETES and any(one.startswith(f"mount {path} at ") for one in settings)
    }
    return {path: moved.get(path, path) for path in host.files}


def file_content(host: Survey, path: str) -> str:
    """A configuration file, with its references to other files updated."""
    text = host.in_new_pki(host.files[path])
    for old, new in file_paths(host).items():
        text = text.replace(old, new)
    return text


def _own_settings(host: Survey, stored: drift.Configuration, name: str) -> list[str]:
    """A component's running flags and mounts that are not kubeadm's defaults, including manual changes."""
    running = host.running or drift.Running()
    own = [*drift.component_settings(stored.cluster, name), *manual_changes.find(running, stored).get(name, ())]
    known = set(map(drift.normalized, own))
    return [host.in_new_pki(one) for one in running.components.get(name, ()) if drift.normalized(one) in known]


def _extra_args(host: Survey, settings: Sequence[str], derived: Collection[str]) -> list[ExtraArg]:
    new_paths = file_paths(host)
    flags = [(name, drift.flag_value([one], name)) for one in settings if (name := drift.flag_name(one))]
    args = [ExtraArg(name=name, value=new_paths.get(text, text)) for name, text in flags if name not in derived]
    # The collection would add kubeadm's default plugins to the list, although they are off now.
    if omitted := defaults.omitted_items(args, "enable-admission-plugins"):
        args.append(ExtraArg(name="disable-admission-plugins", value=",".join(omitted)))
    return args


def _volumes(host: Survey, settings: Sequence[str], stored: Sequence[Json]) -> list[Json]:
    new_paths = file_paths(host)
    by_path = {host.in_new_pki(posixpath.normpath(one["mountPath"])): one for one in stored}
    return [
        {
            **by_path.get(mount.path, {"name": manual_changes.volume_name(mount.path)}),
            "hostPath": mount.host_path,
            "mountPath": mount.path,
            "readOnly": mount.read_only,
        }
        for mount in filter(None, map(drift.parse_mount, settings))
        if new_paths.get(mount.host_path, mount.host_path) == mount.host_path
    ]


def control_plane(host: Survey, stored: drift.Configuration) -> Variables:
    """The variables that reproduce this host's static pods. kubeadm must leave kubespray's CoreDNS alone."""
    configuration: Json = {name: stored.cluster[name] for name in _COPIED_FIELDS if name in stored.cluster}
    workloads = host.cluster.workloads if host.cluster else ()
    has_own_dns = host.is_kubesprays or "coredns" not in workloads
    if dns := {**(stored.cluster.get("dns") or {}), **({"disabled": True} if has_own_dns else {})}:
        configuration["dns"] = dns
    if not (stored.proxy and "kube-proxy" in workloads) or drift.value_at(stored.cluster, drift.PROXY_DISABLED):
        configuration["proxy"] = {"disabled": True}
    variables: Variables = {"kube_api_port": int(host.flag(paths.API_SERVER, "secure-port"))}
    pods = stored.cluster["networking"].get("podSubnet") or host.flag(_CONTROLLER, "cluster-cidr")
    masks = {_MASK: NODE_MASKS[6 if ":" in pods else 4]} | {DUAL_STACK_MASKS[one]: NODE_MASKS[one] for one in (4, 6)}
    election = _shared_election(host)
    derived = (*_DERIVED_FLAGS, *(masks if "," in pods else ()), *(LEADER_ELECTION_FLAGS[key] for key in election))
    for name, variable in manual_changes.FLAG_VARIABLES.items():
        settings, key = _own_settings(host, stored, name), drift.COMPONENTS[name][0]
        section = stored.cluster.get(key) or {}
        variables[variable] = _extra_args(host, settings, derived)
        volumes = _volumes(host, settings, section.get(drift.VOLUMES) or ())
        for field, value in ((drift.VOLUMES, volumes), ("extraEnvs", section.get("extraEnvs"))):
            if value:
                configuration.setdefault(key, {})[field] = value
    variables.update({name: int(size) for flag, name in masks.items() if (size := host.flag(_CONTROLLER, flag))})
    variables["kube_leader_election"] = {
        key: value for key, value in election.items() if not (host.is_kubesprays and value == _DEFAULT_ELECTION[key])
    }
    return {**variables, manual_changes.CLUSTER_VARIABLE: configuration}


def _shared_election(host: Survey) -> dict[str, str]:
    """The timings of the controller manager, if the scheduler has the same. Otherwise each keeps its flags."""
    unset = _DEFAULT_ELECTION if host.is_kubesprays else {}
    controller, scheduler = (
        {key: value for key, flag in LEADER_ELECTION_FLAGS.items() if (value := host.flag(name, flag))}
        for name in (_CONTROLLER, manual_changes.SCHEDULER)
    )
    return unset | controller if unset | controller == unset | scheduler else {}


def kube_proxy(stored: drift.Configuration) -> Variables:
    """kubespray stores the first control plane's name as hostnameOverride, which the pods override."""
    if not stored.proxy:
        return {}
    derived = ("apiVersion", "kind", "mode", "hostnameOverride")
    fields = {key: value for key, value in stored.proxy.items() if key not in derived}
    network = {"podSubnet": "", **stored.cluster["networking"]}
    # Otherwise kube_pod_subnet would become its clusterCIDR.
    unset = {} if fields.get("clusterCIDR", network["podSubnet"]) else {"clusterCIDR": ""}
    return {
        "kube_proxy_mode": stored.proxy.get("mode") or "iptables",
        "kube_proxy_config": {**explicit(fields, defaults.proxy_defaults(network)), **unset},
    }


def explicit(fields: Json, default: Json) -> Json:
    """Without kubeadm's defaults, and the zero values that it writes for unset fields."""
    result = {}
    for key, value in fields.items():
        own = explicit(value, default.get(key) or {}) if isinstance(value, dict) else value
        if own not in ({}, None, default.get(key)) and (key in _ZERO_MATTERS or not drift.is_unset(own)):
            result[key] = own
    return result


def etcd(host: Survey, version: str, is_stacked: bool) -> Variables:
    """The variables that reproduce this member. etcd 3.6 renamed the experimental flags, and 3.7 rejects them."""
    prefix = "" if version.startswith("3.5.") else "experimental-"
    flags = {
        name.removeprefix(prefix): value
        for name, value in host.etcd_flags.items()
        if name.removeprefix("experimental-") not in _ETCD_MANAGED.split() and f"{name}={value}" not in _ETCD_DEFAULTS
        if not (is_stacked and f"{name}={value}".lower().removeprefix("experimental-") in _KUBEADM_ETCD_FLAGS)
    }
    if flags.pop("initial-corrupt-check", "").lower() == "true" and not is_stacked:  # kubeadm sets this gate
        flags["feature-gates"] = ",".join(filter(None, [flags.get("feature-gates"), "InitialCorruptCheck=true"]))
    if url := widened_metrics_url(host):
        flags["listen-metrics-urls"] = url
    size = quota.parse(flags.pop(quota.FLAG, ""))
    variables: Variables = {"kube_etcd_quota_mib": -(-size // quota.MIB), "kube_etcd_config": flags}
    if not is_stacked:
        variables["kube_etcd_version"] = version
        variables["kube_etcd_data_directory"] = host.etcd_flags["data-dir"]
        variables["kube_etcd_compaction_retention"] = flags.pop("auto-compaction-retention", "0")
    return variables


def etcd_pod(host: Survey, stored: drift.Configuration) -> Variables:
    """The variables that reproduce this host's etcd static pod. kubespray's image is replaced by kubeadm's."""
    settings = _own_settings(host, stored, drift.ETCD)
    flags = {name: drift.flag_value(settings, name) for name in map(drift.flag_name, settings) if name}
    local = drift.value_at(stored.cluster, drift.COMPONENTS[drift.ETCD]) or {}
    image = ("imageRepository", "imageTag") if local.get("imageRepository") and not host.is_kubesprays else ()
    fields = {
        name: local[name]
        for name in ("dataDir", "serverCertSANs", "peerCertSANs", "extraEnvs", *image)
        if name in local
    }
    # As pass-through flags they keep their exact values, including those that kube_etcd_config rejects.
    fields[drift.ARGUMENTS] = [ExtraArg(name=name, value=value) for name, value in flags.items()]
    default = {"etcd": {"local": {"dataDir": paths.ETCD_DATA}}}
    return {manual_changes.CLUSTER_VARIABLE: explicit({"etcd": {"local": fields}}, default)}


def widened_metrics_url(host: Survey) -> str:
    """The wildcard URL that replaces a metrics URL with a member's own address, because all members share the flag."""
    urls = [urlsplit(url) for url in host.etcd_flags.get("listen-metrics-urls", "").split(",") if url]
    shared = ("127.0.0.1", "localhost", "::1", "0.0.0.0", "::")  # noqa: S104 - only compared
    own = [url for url in urls if url.hostname not in shared]
    return f"{own[0].scheme}://0.0.0.0:{own[0].port}" if own else ""
