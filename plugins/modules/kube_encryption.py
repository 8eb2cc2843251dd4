#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

DOCUMENTATION = r"""
module: kube_encryption
short_description: Turn the encryption of Secrets at rest on or off, step by step
version_added: 1.0.0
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
      - V(defer) returns RV(needs_purge) if there are such values. Run the role C(defrag) then, which drains each API
        server from the load balancers, and repeat the step.
      - V(never) leaves them there, with a warning.
    type: str
    choices: [now, defer, never]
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
- name: Encrypt new Secrets, now that all API servers have the key
  quorum.kubernetes.kube_encryption:
    step: switch
    encrypt: true
"""

RETURN = r"""
needs_purge:
  description: Whether the step must be repeated after etcd is defragmented.
  returned: when the purge was deferred
  type: bool
content:
  description: The EncryptionConfiguration, including the key.
  returned: for the steps generate and export
  type: str
"""

import json
from dataclasses import dataclass
from functools import cached_property
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import config_reload
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import log_lines
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._encryption import secret_encryption
from ..module_utils._encryption.secret_encryption import PATH, Config
from ..module_utils._encryption.secret_store import SecretStore
from ..module_utils._kubeadm import cluster_facts, control_plane_files

STEPS = ("generate", "export", "install", "verify", "switch", "rewrite", "record")
REQUEST_SECONDS = 30
BATCH_SIZE = 100
REWRITE_PASSES = 3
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
        secret_encryption.record_provider(self._kubectl, "")
        secret_encryption.write(self.disk, config._replace(encrypts=self.params["encrypt"]).text)
        return {**self.verify(), **self.planned()}

    def rewrite(self) -> Result:
        config = _parse(self.disk.read(PATH))._replace(encrypts=self.params["encrypt"])
        if secret_encryption.recorded_provider(self._kubectl) == config.provider:
            return changed([])
        retired = [Config(key, True).key_name for key in config.read_only_keys]
        store = SecretStore(self.disk, self.params["timeout"], retired)
        steps = [f"rewrite {self._rewrite_secrets(config, store)} Secrets"]
        purge = self.params["purge"] if config.encrypts else ""
        if purge == "defer" and store.has_plaintext():
            return {**changed(steps), "needs_purge": True}
        if purge == "now":
            steps += store.purge_plaintext()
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

    def _rewrite_secrets(self, config: Config, store: SecretStore) -> int:
        """Rewrite Secrets until all are stored with the current provider. Returns how many were rewritten."""

        def outdated() -> list[str]:
            return [name for name, value in store.values() if not config.is_current(value)]

        remaining = initial = outdated()
        for _pass in range(REWRITE_PASSES):
            errors = [self._touch(remaining[at : at + BATCH_SIZE]) for at in range(0, len(remaining), BATCH_SIZE)]
            remaining = remaining and outdated()
            if not remaining:
                return len(initial)
        reason = log_lines.sanitized(next(filter(None, errors), "the API server reported no error"))
        problem = f"{len(remaining)} Secrets could not be rewritten, including {remaining[0]}: {reason}"
        raise QuorumError(
            "E2592",
            problem,
            "resolve the error and run again; if the update was denied, check admission webhooks and policies",
        )

    def _touch(self, names: list[str]) -> str:
        """Apply an empty patch, which makes the API server rewrite each Secret. Returns kubectl's error, if any."""
        metadata = (dict(zip(("namespace", "name"), name.split("/"))) for name in names)
        stubs = "\n".join(json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": one}) for one in metadata)
        result = self._kubectl.run(["patch", "-f", "-", "--type=merge", "--patch={}"], stubs)
        return "" if result.ok else result.reason()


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
            "purge": {"type": "str", "choices": ["now", "defer", "never"], "default": "now"},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    steps = Steps(module.params, SubprocessRunner(), Disk())
    finish(module, steps.planned if module.check_mode else getattr(steps, module.params["step"]))


if __name__ == "__main__":
    main()
