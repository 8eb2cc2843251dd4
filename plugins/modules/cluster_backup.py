#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Back up a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_backup
short_description: Back up a cluster to one encrypted file, with a verified etcd snapshot and the PKI (internal)
description:
  - Takes an etcd snapshot from a healthy member and verifies it like M(quorum.kubernetes.etcd_snapshot).
  - Adds the PKI, the managed control plane files, the kubeadm configuration, and a manifest with versions and digests.
  - Adds the user's static pods, and the configuration files that they or the control plane components read.
  - Everything except the manifest is encrypted with O(passphrase). The whole backup is protected against tampering.
  - The backup includes the API server's EncryptionConfiguration, which is located through the volume mounts of
    its pod. Fails if the API server uses one and the file is missing.
  - The backup gets its final file name only when it is complete. Older backups are then removed; see O(keep).
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
  - quorum.kubernetes.etcd.endpoints
options:
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  directory:
    description: Where backups are kept on this host.
    type: path
    default: /var/backups/kubernetes
  keep:
    description: Number of backups of this cluster to keep. With V(0), none are deleted.
    type: int
    default: 7
  passphrase:
    description: Passphrase that encrypts the backup. At least twelve characters.
    type: str
    required: true
  host_archives:
    description: Encrypted archives from other hosts by host name, as M(quorum.kubernetes.sealed_files) returns them.
    type: dict
    default: {}
  require_etcd_ca:
    description:
      - Whether to fail if the cluster uses external etcd that this collection installed, and O(host_archives) is empty.
        Otherwise the module only warns that the backup lacks the key of etcd's CA.
    type: bool
    default: false
  exports:
    description: Internal. The user's static pods and files of each other control plane, empty if they are unknown.
    type: dict
    default: {}
  etcdutl:
    description: Path of etcdutl, version 3.6 or later.
    type: path
    default: /usr/local/bin/etcdutl
  api_server_manifest:
    description: Static pod manifest of the API server, from which the etcd endpoints and certificates are read.
    type: path
    default: /etc/kubernetes/manifests/kube-apiserver.yaml
attributes:
  check_mode:
    support: full
    description: Checks that there is a healthy member, and writes nothing.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - path: path of the backup.
# - manifest: the backup's manifest.
# - removed: older backups that were removed.

import json
import os
import tempfile

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._backup import backup_file, backup_secrets, backups, disk_space, sealed
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.paths import API_SERVER_MANIFEST
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro import kubespray
from ..module_utils._etcd import options as etcd_options
from ..module_utils._etcd import snapshots
from ..module_utils._kubeadm import cluster_facts
from ..module_utils._pki import authorities
from ..module_utils._unmanaged import transfer

REQUEST_SECONDS = 30


def data_version(kubectl: Kubectl) -> str:
    """The Kubernetes version of the stored objects. In an upgrade trial, the API server's binary is newer."""
    served = json.loads(kubectl.checked(["get", "--raw", "/version"]).stdout)
    binary, emulated = str(served["gitVersion"]), served.get("emulationMinor")
    if not emulated or binary.startswith(f"v1.{emulated}."):
        return binary
    return "v" + (cluster_facts.configured_version(kubectl) or f"1.{emulated}.0")


def check_etcd_ca(module: AnsibleModule, client_certificate: str) -> list[str]:
    """Refuse or warn if the backup would lack the CA key of managed external etcd, which only its hosts have."""
    is_managed = client_certificate == f"{paths.EXTERNAL_ETCD_PKI}/apiserver.crt"
    if not is_managed or module.params["host_archives"] or Disk().exists(f"{paths.EXTERNAL_ETCD_PKI}/ca.key"):
        return []
    problem = "no etcd host has provided the key of etcd's CA, which a restore needs if all etcd hosts are lost"
    fix = "run backup.yml with a reachable etcd host"
    if module.params["require_etcd_ca"]:
        raise QuorumError("E2359", problem, fix)
    return [f"{problem}. Fix: {fix}"]


def run(module: AnsibleModule, runner: Runner) -> Result:
    """Create the backup and return the module's result."""
    params, others = module.params, module.params.get("exports", {})
    sealed.validate_passphrase(params["passphrase"])
    encryption_path = backup_secrets.encryption_config_path(runner, params["api_server_manifest"])
    endpoints, gateway = etcd_options.connection_of(params)
    ca_warnings = check_etcd_ca(module, gateway.credentials.cert)
    member = snapshots.find_member(gateway, endpoints)
    cluster, directory, timestamp = params["cluster"], params["directory"], backups.now()
    path = os.path.join(directory, f"{cluster}-{timestamp}.tar")
    if module.check_mode:
        return {"changed": True, "path": path, "manifest": {}, "removed": []}
    # Leftover scratch directories can be deleted safely, because this run holds the cluster lock.
    snapshots.prepare_directory(directory, backup_file.SCRATCH)
    disk_space.measure(Disk(), directory).require_no_pressure(member.view.db_size if member.view else 0)
    with tempfile.TemporaryDirectory(prefix=backup_file.SCRATCH, dir=directory) as scratch:
        database, kubectl = os.path.join(scratch, backups.SNAPSHOT), Kubectl(runner)
        if kubespray.state(Disk()):  # its admin.conf names the first control plane, which may be down
            kubectl = cluster_facts.own_api_server(runner, Disk(), REQUEST_SECONDS)
        snapshot = snapshots.take(gateway, member, database, snapshots.EtcdUtl(runner, params["etcdutl"]))
        manifest = backups.Manifest(
            cluster=cluster,
            created=timestamp,
            snapshot=snapshot,
            encryption_config=encryption_path,
            versions={"kubernetes": data_version(kubectl), "etcd": snapshot["etcd_version"]},
        )
        exports = [transfer.export(runner, Disk()), *map(transfer.Export.decode, filter(None, others.values()))]
        secrets, warnings = backup_secrets.pack(encryption_path, params["host_archives"], exports)
        warnings += [f"the backup lacks the static pods and files of {host}" for host in others if not others[host]]
        backup = backup_file.Backup(manifest, database, secrets, cluster_facts.stored_configuration(kubectl))
        manifest = backup_file.write(runner, backup, path, params["passphrase"])
    own = backups.own_files(
        directory, authorities.state(Disk()), lambda text: sealed.unseal(runner, text, params["passphrase"])
    )
    removed = backups.prune(directory, cluster, params["keep"], written=path, among=own)
    return {"changed": True, "path": path, "manifest": manifest, "removed": removed, "warnings": ca_warnings + warnings}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            **etcd_options.ENDPOINTS,
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "default": "/var/backups/kubernetes"},
            "keep": {"type": "int", "default": 7},
            "passphrase": {"type": "str", "required": True, "no_log": True},
            "host_archives": {"type": "dict", "default": {}, "no_log": False},
            "require_etcd_ca": {"type": "bool", "default": False},
            "exports": {"type": "dict", "default": {}, "no_log": True},
            "etcdutl": {"type": "path", "default": "/usr/local/bin/etcdutl"},
            "api_server_manifest": {"type": "path", "default": API_SERVER_MANIFEST},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, SubprocessRunner()))


if __name__ == "__main__":
    main()
