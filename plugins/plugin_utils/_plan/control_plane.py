# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Extra files, flags and volume mounts for the control plane components."""

import posixpath
from collections.abc import Iterable, Mapping

from ...module_utils._core import paths
from ...module_utils._core.paths import API_SERVER
from ...module_utils._encryption import secret_encryption
from ...module_utils._etcd.data_directory import is_inside
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import control_plane_files, drift
from ...module_utils._kubeadm.control_plane_files import ENCRYPTION_FLAG, File, FileState
from ...module_utils._kubeadm.documents import Additions
from .._inventory import cis
from .._inventory.model import Inventory, Source
from . import api_server_files, bootstrap, hardening, metrics
from .model import PodSecurity

VARIABLE = "kube_control_plane_files"
#: The feature variables that add flags or mounts to a component.
VARIABLES = (
    *(VARIABLE, "kube_audit", "kube_encrypt_secrets", "kube_hardening", "kube_hardening_skip", "kube_oidc"),
    *("kube_metrics", "kube_etcd_quota_mib", "kube_etcd_config", "kube_cloud_provider", "kube_verify_kubelets"),
)
AUDIT_LOG = "/var/log/kubernetes/audit/audit.log"
# The minimum retention that the CIS benchmark requires: 30 days and 10 rotated files of 100 MB.
_AUDIT_ROTATION = {"audit-log-maxage": "30", "audit-log-maxbackup": "10", "audit-log-maxsize": "100"}


def user_file(entry: Mapping[str, object], sources: Mapping[str, Source]) -> File:
    """An entry of kube_control_plane_files with its content. By default it is secret unless it is world-readable."""
    content = sources.get(str(entry["src"]), Source()).text if "src" in entry else str(entry.get("content"))
    mode = str(entry.get("mode", "0600"))
    return File(
        path=str(entry.get("path")), content=content, mode=mode, secret=bool(entry.get("secret", mode[-1:] == "0"))
    )


def files(inventory: Inventory) -> list[File]:
    """All generated and user-defined files, except the EncryptionConfiguration, whose key is stored on the hosts."""
    user_files = [user_file(entry, inventory.sources) for entry in inventory.records(VARIABLE)]
    return [*api_server_files.by_flag(inventory).values(), *user_files]


def additions(inventory: Inventory, component: str, has_encryption_key: bool = False) -> Additions:
    """The flags and mounts that a component needs for hardening, auditing, OIDC, encryption and user-defined files."""
    flags = {**hardening.flags(inventory, component), **metrics.flags(inventory, component)}
    if component == cis.CONTROLLER_MANAGER:
        flags = {**flags, **bootstrap.cloud_flags(inventory)}
    directories = dict.fromkeys(_user_directories(inventory, component), True)
    single = [path for path in directories if path in (entry.get("path") for entry in inventory.records(VARIABLE))]
    if component != API_SERVER:
        return Additions(flags, directories, single)
    file_flags = {flag: file["path"] for flag, file in api_server_files.by_flag(inventory).items()}
    if has_encryption_key:
        file_flags.update({ENCRYPTION_FLAG: secret_encryption.PATH, f"{ENCRYPTION_FLAG}-automatic-reload": "true"})
    if file_flags:
        directories[paths.MANAGED_FILES] = True
    if hardening.is_enabled(inventory, cis.AUDIT):
        flags.update({"audit-log-path": AUDIT_LOG, **_AUDIT_ROTATION})
        directories[posixpath.dirname(AUDIT_LOG)] = False
    return Additions({**flags, **file_flags}, directories, single)


def _user_directories(inventory: Inventory, component: str) -> list[str]:
    """The directories of kube_control_plane_files to mount into a component.

    A directory is mounted into each component whose flags reference it, or into the API server if none does.
    /etc/kubernetes would expose the kubeconfigs, so a file in it is mounted alone.
    """
    files = (str(entry.get("path")) for entry in inventory.records(VARIABLE))
    directories = sorted(
        {path if (parent := posixpath.dirname(path)) == paths.KUBERNETES else parent for path in files}
    )

    def components_using(directory: str) -> list[str]:
        flags = {name: filter(drift.flag_name, hardening.user_settings(inventory, name)) for name in paths.COMPONENTS}
        return [name for name in flags if any(f"={directory}/" in f"{flag}/" for flag in flags[name])] or [API_SERVER]

    mounts_pki = component != cis.SCHEDULER  # kubeadm already mounts the PKI directory into the other two
    return [
        one
        for one in directories
        if component in components_using(one) and not (mounts_pki and is_inside(one, paths.PKI))
    ]


def paths_to_inspect(inventory: Inventory) -> list[str]:
    """The files whose state kubeadm_info must report: managed files, and files referenced by user-defined flags."""
    found = [file["path"] for file in files(inventory)]
    for name in paths.COMPONENTS:
        mounts = [drift.mount(directory, directory, True) for directory in _user_directories(inventory, name)]
        found += control_plane_files.files_by_flag([*mounts, *hardening.user_settings(inventory, name)]).values()
    return sorted(set(found).difference(paths.ALL_FILES))


def pod_security(inventory: Inventory, servers: Iterable[HostFacts]) -> PodSecurity:
    """The Pod Security level to check running pods against. It is "" unless this run starts to enforce it."""
    flag = api_server_files.ADMISSION_FLAG
    file = api_server_files.by_flag(inventory).get(flag)
    is_new = False
    if file and hardening.is_enabled(inventory, cis.POD_SECURITY):
        active_fingerprints = [
            (server.files or {}).get(drift.flag_value(server.api_server_settings, flag), FileState()).recorded
            for server in servers
        ]
        is_new = (
            bool(active_fingerprints)
            and control_plane_files.fingerprint(file["path"], file["content"]) not in active_fingerprints
        )
    level = inventory.text("kube_hardening_pod_security") if is_new else ""
    return {"level": level, "exempt": list(api_server_files.EXEMPT_NAMESPACES)}
