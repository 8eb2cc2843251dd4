#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

DOCUMENTATION = r"""
module: kube_encryption
short_description: Turn the encryption of Secrets at rest on or off, step by step (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Manages C(/etc/kubernetes/quorum/encryption.yaml) on a control plane, and the Secrets that are stored with its key.
  - Every step is idempotent. A step must succeed on all control planes before the next one starts.
options:
  step:
    description:
      - V(generate) creates the file with a new key unless it exists, and returns it. Run it on one control plane, with
        C(no_log).
      - V(export) returns the content of the existing file. Run it with C(no_log).
      - V(install) writes O(content) to the file. If the existing file differs, it is backed up first.
      - V(verify) waits until this host's API server has loaded the file.
      - V(switch) enables or disables the encryption of new writes on this host's API server, depending on O(encrypt).
        It needs no restart.
      - V(rewrite) rewrites the existing Secrets, so that all are stored encrypted, or unencrypted if O(encrypt=false).
        It compacts etcd whenever the old values would otherwise bring it close to its quota.
        After encrypting, it compacts and defragments etcd to remove the old values. Run it on one control plane.
      - V(record) records in the cluster that all Secrets are encrypted. Use it instead of V(verify), V(switch) and
        V(rewrite) if encryption was enabled when the cluster was created.
    type: str
    choices: [generate, export, install, verify, switch, rewrite, record]
    required: true
  encrypt:
    description: >-
      Whether to store Secrets encrypted. With O(step=generate), enable it only for a new cluster, because API servers
      that have not loaded the key cannot read encrypted Secrets.
    type: bool
    default: false
  content:
    description: The EncryptionConfiguration exported from another control plane. Used with O(step=install).
    type: str
    default: ''
  purge:
    description:
      - How O(step=rewrite) removes the unencrypted old values from etcd.
      - V(now) compacts and defragments etcd.
      - V(defer) returns C(needs_purge) if there are such values. Run the role C(defrag) then, which drains each API
        server from the load balancers, and repeat the step.
      - V(always_defer) also returns it if no such value is found, because an interrupted run may have left fragments.
        Run the role C(defrag), and repeat the step with V(now).
      - V(never) leaves them there, with a warning. If etcd needs space, the step waits for the API servers to
        compact it.
    type: str
    choices: [now, defer, always_defer, never]
    default: now
  timeout:
    description: Seconds to wait for the API server, which checks the file once a minute, and for etcd.
    type: int
    default: 300
attributes:
  check_mode:
    support: partial
    details: Reports the step as a change without querying the cluster, and returns no key.
    description: Changes nothing.
  diff_mode:
    support: full
    description: Lists what is done, never the key.
seealso:
  - module: quorum.kubernetes.kubeadm_config
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - needs_purge (when the purge was deferred): whether the step must be repeated after etcd is defragmented.
# - content (for the steps generate and export): the EncryptionConfiguration, including the key.

from dataclasses import dataclass
from functools import cached_property
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import config_reload
from ..module_utils._api.kubectl import ADMIN_KUBECONFIG, Kubectl
from ..module_utils._core import paths
from ..module_utils._core.addresses import server_url
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._encryption import secret_encryption
from ..module_utils._encryption.rewrite import Patcher, rewrite_all
from ..module_utils._encryption.secret_encryption import PATH, Config
from ..module_utils._encryption.secret_store import SecretStore
from ..module_utils._etcd.write_budget import WriteBudget, require_space
from ..module_utils._kubeadm import cluster_facts, control_plane_files, pod_manifest

STEPS = ("generate", "export", "install", "verify", "switch", "rewrite", "record")
REQUEST_SECONDS = 30
BACKUP_WARNING = (
    "All Secrets in etcd are now encrypted. Run backup.yml to save the key."
    " Earlier backups and snapshots still contain unencrypted Secrets."
)
PURGE_WARNING = (
    "W2843 etcd was not compacted or defragmented, so its database may still contain unencrypted Secrets."
    " Fix: do that yourself, or run defrag.yml -e defrag_force=true."
)


class Params(TypedDict):
    step: str
    encrypt: bool
    content: str
    purge: str
    timeout: int


@dataclass
class Steps:
    """One method for each value of the option `step`."""

    params: Params
    runner: Runner
    disk: Disk

    def generate(self) -> Result:
        if self.disk.has_content(PATH):
            return self.export()
        secret_encryption.write(self.disk, Config(secret_encryption.new_key(), self.params["encrypt"]).text)
        return {**self.export(), **self.planned()}

    def export(self) -> Result:
        return {"changed": False, "content": _parse(self.disk.read(PATH)).text}

    def install(self) -> Result:
        text, current = _parse(self.params["content"], "the content option").text, self.disk.read(PATH)
        if current == text:
            return changed([])
        if current:
            secret_encryption.write(self.disk, current, f"{PATH}.{control_plane_files.fingerprint(PATH, current)[:8]}")
        secret_encryption.write(self.disk, text)
        return self.planned()

    def verify(self) -> Result:
        flag, text = control_plane_files.ENCRYPTION_FLAG, self.disk.read(PATH)
        config_reload.wait(self._kubectl, flag, text, self.disk.modified(PATH), self.params["timeout"])
        return changed([])

    def switch(self) -> Result:
        config = _parse(self.disk.read(PATH))
        if config.encrypts == self.params["encrypt"]:
            return self.verify()
        require_space(SecretStore(self.disk, self.params["timeout"]).membership.observe())
        secret_encryption.record_provider(self._kubectl, "")
        secret_encryption.write(self.disk, config._replace(encrypts=self.params["encrypt"]).text)
        return {**self.verify(), **self.planned()}

    def rewrite(self) -> Result:
        config = _parse(self.disk.read(PATH))._replace(encrypts=self.params["encrypt"])
        if secret_encryption.recorded_provider(self._kubectl) == config.provider:
            return changed([])
        retired = [Config(key, True).key_name for key in config.read_only_keys]
        store = SecretStore(self.disk, self.params["timeout"], retired)
        budget = WriteBudget(store.membership, may_compact=self.params["purge"] != "never")
        count = rewrite_all(config, store, self._patcher(), budget)
        steps = [f"rewrite {count} Secrets"]
        purge = self.params["purge"] if config.encrypts else ""
        # A search would miss the rest of an old value whose first page etcd has reused during the rewrite.
        if purge == "always_defer" or (purge == "defer" and (count or store.has_plaintext())):
            return {**changed(steps), "needs_purge": True}
        if purge == "now":
            steps += store.purge_plaintext(force=count > 0)
        secret_encryption.record_provider(self._kubectl, config.provider)
        warnings = [BACKUP_WARNING] * (config.encrypts and not retired) + [PURGE_WARNING] * (purge == "never")
        return {**changed(steps), "warnings": warnings}

    def record(self) -> Result:
        provider = _parse(self.disk.read(PATH)).provider
        if secret_encryption.recorded_provider(self._kubectl) == provider:
            return changed([])
        self.verify()
        secret_encryption.record_provider(self._kubectl, provider)
        return self.planned()

    def planned(self) -> Result:
        """The change that this step reports, in check mode too."""
        form = "encrypted" if self.params["encrypt"] else "unencrypted"
        purges = self.params["encrypt"] and self.params["purge"] != "never"
        steps = {
            "generate": [f"generate a key in {PATH}"],
            "install": [f"copy the key to {PATH}"],
            "switch": [f"write new Secrets {form}"],
            "record": [f"record that all Secrets are {form}"],
            "rewrite": [f"store all Secrets {form}", *(["compact and defragment etcd"] * purges)],
        }
        return changed(steps.get(self.params["step"], []))

    @cached_property
    def _kubectl(self) -> Kubectl:
        return cluster_facts.own_api_server(self.runner, self.disk, REQUEST_SECONDS)

    def _patcher(self) -> Patcher:
        address = pod_manifest.api_address(self.disk.read(paths.API_SERVER_MANIFEST))
        server = server_url(*address) if address else ""
        return Patcher(self._kubectl, server, self.disk.read(ADMIN_KUBECONFIG), self.params["timeout"])


def _parse(text: str, source: str = PATH) -> Config:
    config = secret_encryption.parse(text)
    if config is None:
        fix = "copy the file from another control plane, or restore it with restore.yml"
        raise QuorumError("E2591", f"{source} is missing, or was not written by this collection", fix)
    return config


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {"type": "str", "choices": list(STEPS), "required": True},
            "encrypt": {"type": "bool", "default": False},
            "content": {"type": "str", "default": "", "no_log": True},
            "purge": {"type": "str", "choices": ["now", "defer", "always_defer", "never"], "default": "now"},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    steps = Steps(module.params, SubprocessRunner(), Disk())
    finish(module, steps.planned if module.check_mode else getattr(steps, module.params["step"]))


if __name__ == "__main__":
    main()
