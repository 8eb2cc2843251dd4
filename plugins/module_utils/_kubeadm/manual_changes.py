# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Find flags and mounts that were edited into static pod manifests, and the inventory settings that preserve them.

kubeadm generates a manifest only from its configuration and its patches, so every rewrite drops manual changes. A
setting is manual unless it comes from kubeadm's defaults, the stored ClusterConfiguration, a patch, or this
collection's last change on the host.

The defaults are a table rather than a kubeadm dry run: during an upgrade the installed kubeadm did not write the
manifests, and a broken control plane cannot read the stored configuration. Tests compare the table with kubeadm.
"""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from .._core import paths
from .._core.addresses import ETCD_CLIENT_PORT, etcd_client_url, etcd_peer_url
from .._core.errors import QuorumError
from .._core.module import Json
from .._etcd import data_guard
from . import drift
from .documents import ETCD_CLIENT_PKI, Document, Settings
from .drift import ETCD, Configuration, Running

API_SERVER, CONTROLLER_MANAGER, SCHEDULER = paths.COMPONENTS
OVERWRITE = "kube_overwrite_manual_changes"
CLUSTER_VARIABLE = "kube_cluster_configuration"
FLAG_VARIABLES = {
    API_SERVER: "kube_apiserver_extra_args",
    CONTROLLER_MANAGER: "kube_controller_manager_extra_args",
    SCHEDULER: "kube_scheduler_extra_args",
}

# kubeadm's default flags (phases/{controlplane/manifests,etcd/local}.go). A flag without a value is host-specific.
_KUBECONFIGS = "kubeconfig={kubeconfig} authentication-kubeconfig={kubeconfig} authorization-kubeconfig={kubeconfig}"
_FLAGS = {
    API_SERVER: """
        advertise-address secure-port allow-privileged=true authorization-mode=Node,RBAC client-ca-file={pki}/ca.crt
        enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true
        etcd-servers={etcd_servers} etcd-cafile={etcd_ca} etcd-certfile={etcd_cert} etcd-keyfile={etcd_key}
        kubelet-client-certificate={pki}/apiserver-kubelet-client.crt
        kubelet-client-key={pki}/apiserver-kubelet-client.key
        kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
        proxy-client-cert-file={pki}/front-proxy-client.crt proxy-client-key-file={pki}/front-proxy-client.key
        requestheader-allowed-names=front-proxy-client requestheader-client-ca-file={pki}/front-proxy-ca.crt
        requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group
        requestheader-username-headers=X-Remote-User service-account-issuer=https://kubernetes.default.svc.{domain}
        service-account-key-file={pki}/sa.pub service-account-signing-key-file={pki}/sa.key
        service-cluster-ip-range={services} tls-cert-file={pki}/apiserver.crt tls-private-key-file={pki}/apiserver.key
    """,
    # With an external CA the signing files are empty.
    CONTROLLER_MANAGER: _KUBECONFIGS
    + """
        allocate-node-cidrs=true bind-address=127.0.0.1 client-ca-file={pki}/ca.crt cluster-cidr={pods}
        cluster-name={name} cluster-signing-cert-file={pki}/ca.crt cluster-signing-key-file={pki}/ca.key
        cluster-signing-cert-file= cluster-signing-key-file= controllers=*,bootstrapsigner,tokencleaner
        leader-elect=true requestheader-client-ca-file={pki}/front-proxy-ca.crt root-ca-file={pki}/ca.crt
        service-account-private-key-file={pki}/sa.key service-cluster-ip-range={services}
        use-service-account-credentials=true
    """,
    SCHEDULER: _KUBECONFIGS + " bind-address=127.0.0.1 leader-elect=true",
    # The experimental flags are for etcd 3.5.
    ETCD: """
        name initial-cluster initial-cluster-state data-dir={data} client-cert-auth=true peer-client-cert-auth=true
        advertise-client-urls={client_url} listen-client-urls=https://{loopback}:2379,{client_url}
        initial-advertise-peer-urls={peer_url} listen-peer-urls={peer_url} listen-metrics-urls=http://{loopback}:2381
        cert-file={pki}/etcd/server.crt key-file={pki}/etcd/server.key trusted-ca-file={pki}/etcd/ca.crt
        peer-cert-file={pki}/etcd/peer.crt peer-key-file={pki}/etcd/peer.key peer-trusted-ca-file={pki}/etcd/ca.crt
        snapshot-count=10000 feature-gates=InitialCorruptCheck=true watch-progress-notify-interval=5s
        experimental-initial-corrupt-check=true experimental-watch-progress-notify-interval=5s
    """,
}
# kubeadm's default hostPath mounts (phases/controlplane/volumes.go). Some are added only if the path exists.
_CA_DIRECTORIES = """
    {pki} /etc/ssl/certs /etc/pki /etc/pki/ca-trust /etc/pki/tls/certs /etc/ca-certificates /usr/share/ca-certificates
    /usr/local/share/ca-certificates
"""
_MOUNTS = {
    API_SERVER: _CA_DIRECTORIES + " {etcd_directories}",
    CONTROLLER_MANAGER: _CA_DIRECTORIES + " {kubeconfig} {flex_volumes}",
    SCHEDULER: "{kubeconfig}",
    ETCD: "{data} {pki}/etcd",
}
_DATA_DIRECTORY = ("etcd", "local", "dataDir")
_FLEX_VOLUMES = "/usr/libexec/kubernetes/kubelet-plugins/volume/exec"


@dataclass(frozen=True)
class MovedData:
    """etcd's data is in the host directory `actual`, and a manifest from kubeadm would use `generated`."""

    actual: str
    generated: str


def find(running: Running, stored: Configuration, desired: Configuration | None = None) -> dict[str, list[str]]:
    """The manual settings of each static pod, except those in `desired`. Empty without a stored configuration."""
    manual = {}
    for name, settings in running.components.items() if stored.cluster else ():
        if name not in drift.COMPONENTS:
            continue
        defaults, host_specific = _defaults(name, running, stored.cluster)
        configured = [
            *drift.component_settings(stored.cluster, name),
            *(drift.component_settings(desired.cluster, name) if desired else ()),
            *running.applied.get(name, ()),
            *running.patched.get(name, ()),
        ]
        expected = {drift.normalized(one) for one in (*configured, *defaults)}
        manual[name] = [
            one
            for one in dict.fromkeys(settings)
            if drift.normalized(one) not in expected
            and drift.flag_name(one) not in host_specific
            and not one.startswith(drift.ENV_PREFIX)  # kubeadm adds the proxy variables of its own environment
        ]
    return {name: settings for name, settings in manual.items() if settings}


def host_changes(
    running: Running, stored: Configuration, desired: Configuration, overwrite: bool
) -> dict[str, list[str]]:
    """Like `drift.host_changes`. With `overwrite`, also remove manual settings unless that would move etcd's data."""
    changes = drift.host_changes(running, stored, desired)
    manual = find(running, stored, desired) if overwrite else {}
    if manual and moved_data(running, stored):
        manual.pop(ETCD, None)
    for name, settings in manual.items():
        changes[name] = [*(f"- {one}" for one in settings), *changes.get(name, ())]
    return {**{name: changes[name] for name in drift.COMPONENTS if name in changes}, **changes}


def moved_data(running: Running, stored: Configuration) -> MovedData | None:
    """Detect whether regenerating the manifest would start etcd on a different data or WAL directory."""
    settings, manual = running.components.get(ETCD, ()), find(running, stored).get(ETCD, ())
    if not manual:
        return None
    # The settings after a rewrite. The last flag of a name wins, as does the last mount at a path.
    directory = data_directory(stored.cluster)
    rewritten = [f"--data-dir={directory}", drift.mount(directory, directory, False)]
    rewritten += [*drift.component_settings(stored.cluster, ETCD), *(one for one in settings if one not in manual)]
    directories = zip(etcd_directories(settings), etcd_directories(rewritten))
    return next((MovedData(actual, generated) for actual, generated in directories if actual != generated), None)


def refuse_moved_data(moved: MovedData | None) -> None:
    """Raise QuorumError if the data was moved, because etcd would start with stale data or none."""
    if moved:
        problem = (
            f"the etcd manifest was edited to store data in {moved.actual}, "
            f"but kubeadm would regenerate it with {moved.generated}"
        )
        fix = f"preserve the volume with a kubeadm patch in {data_guard.PATCHES}, or move the data to {moved.generated}"
        raise QuorumError("E2576", problem, fix)


def data_directory(cluster: Mapping[str, object]) -> str:
    """etcd's `dataDir` in a ClusterConfiguration."""
    return posixpath.normpath(drift.value_at(cluster, _DATA_DIRECTORY) or paths.ETCD_DATA)


def etcd_directories(settings: Sequence[str]) -> tuple[str, str]:
    """The host directories of the data and of the write-ahead log of an etcd member with these settings."""
    mounts = {one.path: one.host_path for one in map(drift.parse_mount, settings) if one and one.host_path}
    data = drift.flag_value(settings, "data-dir") or paths.ETCD_DATA
    wal = drift.flag_value(settings, "wal-dir") or f"{data}/{data_guard.WAL}"
    return data_guard.to_host_path(data, mounts), data_guard.to_host_path(wal, mounts)


def is_default_flag(setting: str) -> bool:
    """Whether kubeadm writes a flag of this name for any component."""
    return drift.flag_name(setting) in {one.partition("=")[0] for flags in _FLAGS.values() for one in flags.split()}


def describe(manual: Mapping[str, Sequence[str]]) -> str:
    """The settings in one line, by component."""
    return "; ".join(f"{name}: {', '.join(settings)}" for name, settings in manual.items())


def _defaults(name: str, running: Running, cluster: Json) -> tuple[list[str], list[str]]:
    """The default settings of a component, and the names of the flags that may have any value."""
    values = _placeholder_values(name, running, cluster)
    flags = [one.format(**values) for one in _FLAGS[name].split()]
    host_specific = [one for one in flags if "=" not in one]
    arguments = drift.mappings_at(cluster, (*drift.COMPONENTS[name], drift.ARGUMENTS))
    host_specific += [str(one.get("name")) for one in arguments if one.get("mergeMethod")]  # kubeadm adds its own value
    if values["etcd_ca"].startswith(ETCD_CLIENT_PKI):
        host_specific.append("etcd-servers")  # follows the inventory's etcd group
    directories = _MOUNTS[name].format(**values).split()
    writable = [one for one in directories if name == ETCD or one == values["flex_volumes"]]
    mounts = [drift.mount(one, one, one not in writable) for one in directories]
    return [*(f"--{one}" for one in flags if "=" in one), *mounts, data_guard.MOUNT], host_specific


def _placeholder_values(name: str, running: Running, cluster: Json) -> dict[str, str]:
    """The values of the placeholders in _FLAGS and _MOUNTS."""
    fallback = Settings()
    pki = cluster.get("certificatesDir") or paths.PKI
    sections = (drift.value_at(cluster, path) for path in (("networking",), drift.EXTERNAL_ETCD))
    network, external = (section if isinstance(section, Mapping) else {} for section in sections)
    address = drift.flag_value(running.components.get(API_SERVER, ()), "advertise-address")
    loopback = "[::1]" if ":" in address else "127.0.0.1"
    local_url = drift.flag_value(drift.component_settings(cluster, ETCD), "advertise-client-urls")
    flex_volumes = drift.flag_value(drift.component_settings(cluster, name), "flex-volume-plugin-dir")
    files = [external.get(key) or "" for key in ("caFile", "certFile", "keyFile")]
    return {
        "pki": pki,
        "kubeconfig": f"{paths.KUBERNETES}/{name.partition('-')[2]}.conf",
        "name": cluster.get("clusterName") or fallback.cluster_name,
        "pods": network.get("podSubnet") or "",
        "services": network.get("serviceSubnet") or fallback.service_subnet,
        "domain": network.get("dnsDomain") or fallback.dns_domain,
        "flex_volumes": flex_volumes or _FLEX_VOLUMES,
        "data": drift.value_at(cluster, _DATA_DIRECTORY) or paths.ETCD_DATA,
        "loopback": loopback,
        "client_url": etcd_client_url(address),
        "peer_url": etcd_peer_url(address),
        "etcd_servers": ",".join(external.get(drift.ENDPOINTS) or [])
        or local_url
        or f"https://{loopback}:{ETCD_CLIENT_PORT}",
        "etcd_ca": files[0] or f"{pki}/etcd/ca.crt",
        "etcd_cert": files[1] or f"{pki}/apiserver-etcd-client.crt",
        "etcd_key": files[2] or f"{pki}/apiserver-etcd-client.key",
        "etcd_directories": " ".join(posixpath.dirname(one) for one in files),
    }


def needs_patch(name: str, setting: str) -> bool:
    """Whether a setting needs a kubeadm patch. ClusterConfiguration has only hostPath volumes, and none for etcd."""
    mount = drift.parse_mount(setting)
    return mount is not None and (name == ETCD or not mount.host_path)


def inventory_lines(
    manual: Mapping[str, Sequence[str]], running: Running, variables: Mapping[str, object]
) -> list[str]:
    """One YAML line per inventory variable that preserves these settings, merged with its value in `variables`."""
    values: dict[str, object] = {}
    for name, settings in manual.items():
        for key, id_field, entries in _config_entries(name, settings, running.components[name]):
            path = (*drift.COMPONENTS[name], key)
            cluster = values.get(CLUSTER_VARIABLE, variables.get(CLUSTER_VARIABLE)) or {}
            current_list = drift.value_at(cluster, path)
            # A list in kube_cluster_configuration replaces the one from the component's own variable.
            if key == drift.ARGUMENTS and name in FLAG_VARIABLES and current_list is None:
                values[FLAG_VARIABLES[name]] = _merge_entries(variables.get(FLAG_VARIABLES[name]), entries, id_field)
            else:
                merged = _merge_entries(current_list, entries, id_field)
                values[CLUSTER_VARIABLE] = drift.with_value(cluster, path, merged)
    return [f"{name}: {json.dumps(value)}" for name, value in values.items()]


def _config_entries(
    name: str, manual: Sequence[str], settings: Sequence[str]
) -> Iterator[tuple[str, str, list[Document]]]:
    """Yield the name of a ClusterConfiguration list, the key that identifies its entries, and the new entries."""
    # An entry replaces kubeadm's default, so a flag that is repeated needs all of its values.
    names = {drift.flag_name(one) for one in manual} - {""}
    flags = [one for one in settings if drift.flag_name(one) in names]
    if flags:
        arguments: list[Document] = [
            {"name": drift.flag_name(one), "value": drift.flag_value([one], drift.flag_name(one))} for one in flags
        ]
        yield drift.ARGUMENTS, "name", arguments
    mounts = [drift.parse_mount(one) for one in manual if not needs_patch(name, one)]
    volumes: list[Document] = [
        {"name": volume_name(one.path), "hostPath": one.host_path, "mountPath": one.path, "readOnly": one.read_only}
        for one in mounts
        if one
    ]
    if volumes:
        yield drift.VOLUMES, "mountPath", volumes


def volume_name(path: str) -> str:
    """Derive a volume name from a path. A volume replaces one of kubeadm's only if it has the same name."""
    kubeadm_volumes = {paths.PKI: "k8s-certs", "/etc/ssl/certs": "ca-certs", _FLEX_VOLUMES: "flexvolume-dir"}
    kubeadm_volumes.update(dict.fromkeys(paths.CONTROL_PLANE_CONFS, "kubeconfig"))
    return kubeadm_volumes.get(path) or re.sub(r"[^a-z0-9]+", "-", path.lower())[-63:].strip("-") or "root"


def _merge_entries(current: object, entries: Sequence[Document], id_field: str) -> list[Document]:
    new_ids = {one[id_field] for one in entries}
    existing = current if isinstance(current, (list, tuple)) else []
    return [*(one for one in existing if one.get(id_field) not in new_ids), *entries]
