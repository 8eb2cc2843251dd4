#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_reset
short_description: Remove a cluster's firewall rules, bundle files and CAs from a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Undoes M(quorum.kubernetes.host_firewall), M(quorum.kubernetes.host_bundle) and M(quorum.kubernetes.host_trust).
  - Only warns if containerd cannot remove a bundle's images, or if the trust store cannot be rebuilt.
options: {}
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Lists the changes.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish, warn
from ..module_utils._core.paths import BUNDLE_STORE
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro import os_family
from ..module_utils._host.bundle_store import Store
from ..module_utils._host.runtime import CONTAINERD
from ..module_utils._network import firewall, service_route, tunnel_filter
from ..module_utils._pki import trust_store
from ..module_utils._runtime.image_import import Importer


def remove_bundles(runner: Runner, disk: Disk, check_mode: bool) -> list[str]:
    if not disk.names(BUNDLE_STORE):
        return []
    if not check_mode:
        if disk.exists(CONTAINERD.socket) or disk.names(CONTAINERD.data_directory):
            try:
                Importer(runner, Store(disk), f"unix://{disk.path(CONTAINERD.socket)}").remove_all()
            except QuorumError as error:
                warn(f"The bundle's images were not removed: {error.problem}")
        disk.empty(BUNDLE_STORE)
        disk.remove_if_empty(BUNDLE_STORE)
    return [f"remove {BUNDLE_STORE} and its images"]


def run(runner: Runner, disk: Disk, check_mode: bool) -> Result:
    changes = remove_bundles(runner, disk, check_mode)  # first, because the other steps need free disk space
    changes += firewall.prune(firewall.firewalls(runner, disk), disk, None, check_mode)
    changes += tunnel_filter.remove(runner, disk, check_mode)
    changes += service_route.remove(runner, disk, check_mode)
    for path in filter(disk.exists, os_family.of_host(disk).update_exclusions):
        changes.append(f"remove {path}")
        if not check_mode:
            disk.remove(path)
    try:
        changes += trust_store.converge(runner, disk, "", check_mode)
    except QuorumError as error:
        warn(f"The private CAs may still be trusted: {error}")
    return {**changed(changes), "changes": changes}


def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    finish(module, lambda: run(SubprocessRunner(), Disk(), module.check_mode))


if __name__ == "__main__":
    main()
