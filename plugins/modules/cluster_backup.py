#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Back up a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_backup
short_description: Back up a cluster in one file, with a verified snapshot of etcd and the sealed PKI
version_added: 0.1.0
description:
  - Takes a snapshot of etcd from a healthy member and verifies it like M(quorum.kubernetes.etcd_snapshot).
  - Adds the PKI, sealed with a passphrase, kubeadm's configuration, and a manifest with versions and digests.
  - The sealed part includes the API server's EncryptionConfiguration, which is found through the mounts of its pod.
    Fails if the API server uses one and the file is missing.
  - The file appears only when it is complete. Then older backups are removed, see O(keep).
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
    description: Number of backups of this cluster to keep. 0 keeps all.
    type: int
    default: 7
  passphrase:
    description: Passphrase that seals the private keys. At least twelve characters.
    type: str
    required: true
  more_secrets:
    description: Sealed texts of other hosts by name, as M(quorum.kubernetes.sealed_files) returns them.
    type: dict
    default: {}
  etcdutl:
    description: The program etcdutl of etcd 3.6 or later.
    type: path
    default: /usr/local/bin/etcdutl
  api_server_manifest:
    description: Manifest of the API server, which says how it reaches etcd.
    type: path
    default: /etc/kubernetes/manifests/kube-apiserver.yaml
attributes:
  check_mode:
    support: full
    description: Checks that there is a healthy member, and writes nothing.
  diff_mode:
    support: none
    description: A backup has no difference to show.
"""

EXAMPLES = r"""
- name: Back up the cluster
  quorum.kubernetes.cluster_backup:
    cluster: kubernetes
    passphrase: "{{ kube_backup_passphrase }}"
  no_log: true
"""

RETURN = r"""
path:
  description: The backup.
  returned: success
  type: str
manifest:
  description: What is in it.
  returned: success
  type: dict
removed:
  description: Older backups that were removed.
  returned: success
  type: list
  elements: str
"""

import json
import os
import tempfile
import time
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api.kubectl import Kubectl
from ..module_utils.core.module import finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.etcd import backups, encryption, snapshots
from ..module_utils.etcd import options as etcd_options
from ..module_utils.host import files as host_files
from ..module_utils.host import sealed
from ..module_utils.kubeadm import cluster_facts

# Others may use the directory too, so this prefix is unique.
SCRATCH = ".quorum-backup-"
EARLIER_SCRATCH = ".backup-"


def read_cluster(runner: Runner) -> tuple[str, dict[str, str]]:
    """kubeadm's configuration in the cluster, and the version of the API server."""
    kubectl = Kubectl(runner)
    configuration = cluster_facts.stored_configuration(kubectl)
    version = json.loads(kubectl.checked(["get", "--raw", "/version"]).stdout)
    return configuration, {"kubernetes": version["gitVersion"]}


def encryption_config(runner: Runner, manifest_path: str) -> str:
    """The API server's EncryptionConfiguration on this host, "" if it has none. QuorumError if it is missing."""
    manifest = host_files.read(manifest_path).content or ""
    path = encryption.host_path(Kubectl(runner).yaml_to_json([manifest])[0]) if encryption.FLAG in manifest else ""
    if path:
        encryption.refuse_missing(path)
    return path


def write(path: str, text: str) -> None:
    """A file that only root may read."""
    host_files.put(host_files.WantedFile(path, text, 0o600), host_files.SeenFile(path))


def fill(
    params: Mapping[str, Any], snapshot: Mapping[str, Any], folder: str, timestamp: str, keys: str, runner: Runner
) -> dict[str, Any]:
    """Write the other parts of a backup beside its snapshot. Return the manifest. `keys`: see encryption_config."""
    configuration, versions = read_cluster(runner)
    files = {backups.CONFIGURATION: backups.text_digest(configuration)}
    versions["etcd"] = snapshot["etcd_version"]
    manifest = backups.make_manifest(
        backups.FORMAT, params["cluster"], timestamp, snapshot, versions=versions, files=files, encryption_config=keys
    )
    text = json.dumps(manifest, indent=2, sort_keys=True) + "\n"
    of_other_hosts = {backups.MORE + host: sealed_there for host, sealed_there in params["more_secrets"].items()}
    content = sealed.pack(backups.secret_paths(keys), {backups.MANIFEST: text, **of_other_hosts})
    write(os.path.join(folder, backups.MANIFEST), text)
    write(os.path.join(folder, backups.CONFIGURATION), configuration)
    write(os.path.join(folder, backups.SEALED), sealed.seal(runner, content, params["passphrase"]))
    return manifest


def run(params: Mapping[str, Any], runner: Runner, check_mode: bool) -> dict[str, Any]:
    """Make the backup and return the module's result."""
    sealed.refuse_weak(params["passphrase"])
    keys = encryption_config(runner, params["api_server_manifest"])
    endpoints, gateway = etcd_options.connection_of(params)
    member = snapshots.find_member(gateway, endpoints)
    directory, timestamp = params["directory"], time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    name = backups.file_name(params["cluster"], timestamp)
    path = os.path.join(directory, name)
    if check_mode:
        return {"changed": True, "path": path, "manifest": {}, "removed": []}
    os.makedirs(directory, mode=0o700, exist_ok=True)
    # No other run works here, because this one has the cluster's lock.
    snapshots.remove_leftovers(directory, SCRATCH)
    snapshots.remove_earlier_leftovers(directory, EARLIER_SCRATCH)
    with tempfile.TemporaryDirectory(prefix=SCRATCH, dir=directory) as folder:
        parts = {part: os.path.join(folder, part) for part in backups.PARTS}
        utl = snapshots.EtcdUtl(runner, params["etcdutl"])
        snapshot = snapshots.take(gateway, member, parts[backups.SNAPSHOT], utl)
        manifest = fill(params, snapshot, folder, timestamp, keys, runner)
        backups.bundle(os.path.join(folder, name), parts)
        os.replace(os.path.join(folder, name), path)
    removed = backups.outdated(os.listdir(directory), params["cluster"], params["keep"])
    for older in removed:
        os.unlink(os.path.join(directory, older))
    return {"changed": True, "path": path, "manifest": manifest, "removed": removed}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            **etcd_options.ENDPOINTS,
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "default": "/var/backups/kubernetes"},
            "keep": {"type": "int", "default": 7},
            "passphrase": {"type": "str", "required": True, "no_log": True},
            "more_secrets": {"type": "dict", "default": {}, "no_log": False},
            "etcdutl": {"type": "path", "default": "/usr/local/bin/etcdutl"},
            "api_server_manifest": {"type": "path", "default": "/etc/kubernetes/manifests/kube-apiserver.yaml"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), module.check_mode))


if __name__ == "__main__":
    main()
