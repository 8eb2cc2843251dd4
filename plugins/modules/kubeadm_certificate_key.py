#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_certificate_key
short_description: Upload the control plane certificates with a new certificate key (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Encrypts the shared control plane certificates with a new random key and uploads them to the cluster
    (C(kubeadm init phase upload-certs)), so that further control planes can join.
  - The upload expires after two hours. M(quorum.kubernetes.kubeadm_token) with C(state=cleanup) deletes it earlier.
  - The key is briefly stored in a file that only root can read. It never appears on a command line.
  - Set C(no_log) on the task, because it returns the key.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
attributes:
  check_mode:
    support: full
    description: Uploads nothing and returns no key.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `certificate_key` (not in check mode): the key, 64 hexadecimal digits. Secret.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import admission
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import RUN_DIRECTORY, masked
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._core.temporary import private_file
from ..module_utils._kubeadm import cluster_facts, disk_facts, documents
from ..module_utils._lifecycle import tokens

TIMEOUT_SECONDS = 120


def upload_config(kubectl: Kubectl, disk: Disk, key: str) -> str:
    """The configuration for upload-certs: the key, this node's name, and the stored ClusterConfiguration.

    Without the ClusterConfiguration, kubeadm would look up a version online and not know about external etcd.
    """
    cluster_config = cluster_facts.stored_configuration(kubectl)
    if not cluster_config:
        fix = "check that the cluster was created with kubeadm"
        raise QuorumError("E2155", "the ConfigMap kube-system/kubeadm-config has no ClusterConfiguration", fix)
    on_disk = disk_facts.read(disk)
    init_config = {
        **documents.node_init_configuration(on_disk.node_name, on_disk.api, on_disk.runtime),
        "certificateKey": key,
    }
    return f"{documents.to_text([init_config])}---\n{cluster_config}"


def upload(runner: Runner, kubectl: Kubectl, disk: Disk, kubeconfig: str, directory: str = RUN_DIRECTORY) -> str:
    """Upload the certificates and return their key."""
    key = tokens.new_certificate_key()
    with private_file(directory, "upload-", upload_config(kubectl, disk, key)) as path:
        command = ["kubeadm", "init", "phase", "upload-certs", "--upload-certs", "--skip-certificate-key-print"]
        result = runner.run([*command, f"--config={path}", f"--kubeconfig={kubeconfig}"], timeout=TIMEOUT_SECONDS)
    if rejection := admission.rejection(result):
        raise rejection.error("the upload of the certificates")
    if not result.ok:
        raise QuorumError(
            "E2156",
            f"the certificates could not be uploaded: {masked(result.reason())}",
            "resolve the error that kubeadm reports, then run again",
        )
    return key


def main() -> None:
    module = AnsibleModule(
        argument_spec={"kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"}},
        supports_check_mode=True,
    )
    runner = SubprocessRunner()
    kubeconfig = module.params["kubeconfig"]

    def upload_with_new_key() -> Result:
        if module.check_mode:
            return {"changed": True}
        return {"changed": True, "certificate_key": upload(runner, Kubectl(runner, kubeconfig), Disk(), kubeconfig)}

    finish(module, upload_with_new_key)


if __name__ == "__main__":
    main()
