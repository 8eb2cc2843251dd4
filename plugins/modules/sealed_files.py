#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Encrypt files of a host with a passphrase and return them."""

from __future__ import annotations

DOCUMENTATION = r"""
module: sealed_files
short_description: Encrypt files of a host for a backup (internal)
description:
  - Archives files and directories, encrypts them with a passphrase, and returns the result as text.
  - On an etcd host of kubespray, C(/etc/etcd/pki/ca.crt) and C(ca.key) are read from C(/etc/ssl/etcd/ssl).
  - Writes nothing to the host. The passphrase never appears on a command line.
author:
  - quorum.kubernetes contributors (@quorum-kubernetes)
options:
  paths:
    description: Files and directories. Missing paths are skipped.
    type: list
    elements: path
    required: true
  passphrase:
    description: Passphrase of at least 12 characters.
    type: str
    required: true
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
  diff_mode:
    support: none
    description: Secrets are not shown.
requirements:
  - openssl on the host
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - sealed: the encrypted archive as text.
# - paths: the entries of `paths` that exist.

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import sealed
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, finish
from ..module_utils._core.paths import EXTERNAL_ETCD_PKI
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro import kubespray


def run(paths: list[str], passphrase: str, runner: Runner) -> Result:
    """Encrypt the files."""
    etcd_ca = kubespray.etcd_ca(Disk(), EXTERNAL_ETCD_PKI)
    texts = {path.lstrip("/"): etcd_ca[path] for path in paths if path in etcd_ca}
    encrypted = sealed.seal(runner, sealed.pack(paths, texts), passphrase)
    return {
        "changed": False,
        "sealed": encrypted,
        "paths": [path for path in paths if path in etcd_ca or os.path.exists(path)],
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "paths": {"type": "list", "elements": "path", "required": True},
            "passphrase": {"type": "str", "required": True, "no_log": True},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params["paths"], module.params["passphrase"], SubprocessRunner()))


if __name__ == "__main__":
    main()
