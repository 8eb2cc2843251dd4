#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_tools
short_description: Install command-line tools for cluster administrators (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Downloads each tool, verifies its SHA-256 digest, and links it into C(/usr/local/bin).
  - Installs etcdctl as C(/usr/local/sbin/etcdctl), a wrapper that supplies the host's etcd endpoints and certificates.
  - Sets up bash completion for the tools and kubectl, which requires the package C(bash-completion).
  - Removes the tools that it installed and that O(tools) does not list.
  - Skips a tool whose path exists and was not installed by this module.
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  tools:
    description: The tools to install.
    type: list
    elements: str
    choices: [helm, kompose, kustomize, etcdctl]
    default: []
  helm_url:
    description: URL of the Helm release archive. C({arch}) is replaced with the host's architecture.
    type: str
    default: ""
  helm_checksum:
    description: Checksum of this archive as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
  kompose_url:
    description: URL of the Kompose binary. C({arch}) is replaced with the host's architecture.
    type: str
    default: ""
  kompose_checksum:
    description: Checksum of this binary as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
  kustomize_url:
    description: URL of the Kustomize release archive. C({arch}) is replaced with the host's architecture.
    type: str
    default: ""
  kustomize_checksum:
    description: Checksum of this archive as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
  etcd_version:
    description: Version of etcdctl.
    type: str
    default: ""
  etcd_url:
    description: URL of the etcd release archive. C({version}) and C({arch}) are substituted. If empty, the wrapper
      runs C(/usr/local/bin/etcdctl), which external etcd hosts have.
    type: str
    default: ""
  etcd_checksum:
    description: Checksum of this archive as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows a line for each change.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - theirs: whether an unmanaged Helm installation was found and left unchanged.
# - unmanaged: the tools that something else has installed. They are left unchanged.

import os
import platform
from collections.abc import Mapping

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import charts, tools
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._etcd import release
from ..module_utils._host import proxy


def download_of(name: str, params: Mapping[str, str]) -> charts.Archive | None:
    if name != "etcdctl":
        require(params, f"{name}_url")
        # Kompose is released as a plain binary.
        return charts.for_this_host(
            params[f"{name}_url"], params[f"{name}_checksum"], "" if name == "kompose" else name
        )
    if not params["etcd_url"]:
        return None
    require(params, "etcd_version")
    version, arch = params["etcd_version"], release.architecture(platform.machine())
    digest = release.expected_digest(params["etcd_checksum"], version, arch)
    return charts.Archive(release.archive_url(params["etcd_url"], version, arch), f"sha256:{digest}", name)


def converge(module: AnsibleModule, disk: Disk) -> Result:
    unmanaged = tools.unmanaged(disk)
    selected = {name: download_of(name, module.params) for name in module.params["tools"] if name not in unmanaged}
    steps = tools.install(disk, selected, module.check_mode)
    return {**changed(steps), "theirs": "helm" in unmanaged, "unmanaged": unmanaged}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "tools": {"type": "list", "elements": "str", "choices": list(tools.LINKS), "default": []},
            "helm_url": {"type": "str", "default": ""},
            "helm_checksum": {"type": "str", "default": ""},
            "kompose_url": {"type": "str", "default": ""},
            "kompose_checksum": {"type": "str", "default": ""},
            "kustomize_url": {"type": "str", "default": ""},
            "kustomize_checksum": {"type": "str", "default": ""},
            "etcd_version": {"type": "str", "default": ""},
            "etcd_url": {"type": "str", "default": ""},
            "etcd_checksum": {"type": "str", "default": ""},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    urls = [url for name, url in module.params.items() if name.endswith("_url") and url]
    os.environ.update(proxy.environment(module.params["proxy"], urls))
    finish(module, lambda: converge(module, Disk()))


if __name__ == "__main__":
    main()
