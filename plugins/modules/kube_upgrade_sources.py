#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module quorum.kubernetes.kube_upgrade_sources."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_upgrade_sources
short_description: Try the packages and images of later upgrades (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Internal to C(upgrade.yml).
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  steps:
    description: The C(version), C(packages), C(containerd), C(images), C(etcdutl) and C(validates) of each upgrade.
    type: list
    elements: dict
    required: true
  repositories:
    description: The repositories, as in M(quorum.kubernetes.host_packages). Their URLs may contain C({minor}).
    type: list
    elements: dict
    required: true
  etcd_archive:
    description: The C(url) and C(checksum), as in M(quorum.kubernetes.etcd_release). Without them, no archive is tried.
    type: dict
    default: {}
attributes:
  check_mode:
    support: partial
    description: Can run in check mode without changing the host.
    details: It does not try the images, which it otherwise pulls and removes again.
  diff_mode:
    support: none
    description: Changes nothing.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `obstacles`: an error message for each source that failed.

import os
import platform
from collections.abc import Iterator
from functools import partial

from ..module_utils._adoption import containerd
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._distro import package_backends
from ..module_utils._distro.package_manager import PackageManager, Repository, conflicts
from ..module_utils._host.files import redact
from ..module_utils._host.kernel import KernelView
from ..module_utils._host.proxy import environment
from ..module_utils._host.runtime import CONTAINERD
from ..module_utils._host_setup.setup import RedactingModule
from ..module_utils._kubeadm import disk_facts
from ..module_utils._lifecycle import upgrade_flags, upgrade_sources


def swap_errors(manager: PackageManager) -> Iterator[QuorumError]:
    try:
        containerd.uninstall(manager, conflicts(manager, CONTAINERD.package), dry_run=True)
    except QuorumError as error:
        yield QuorumError(error.code, f"on {platform.node()}, {error.problem}", error.fix)


def run(params: Json, check_mode: bool) -> Result:
    runner, kernel, obstacles = SubprocessRunner(), KernelView(), []
    repositories = {
        one["name"]: Repository(**{"suites": ["/"], "components": [], **one}) for one in params["repositories"]
    }
    urls = [url for one in repositories.values() for url in (*one.uris, one.key_url)]
    archive = params["etcd_archive"]
    os.environ.update(environment(params["proxy"], [*urls, archive["url"]] if archive else urls))
    for step in params["steps"]:
        manager = package_backends.of_host(runner, kernel, check_mode=True, lock_timeout=300)
        errors = list(upgrade_sources.package_errors(manager, repositories, step))
        if step["containerd"]:
            errors += swap_errors(manager)
        if archive and step["etcdutl"]:
            errors += upgrade_sources.archive_errors(step["etcdutl"], **archive)
        if not check_mode:
            socket = disk_facts.runtime(kernel.disk).cri_socket
            validate = [partial(upgrade_flags.require_accepted, runner, kernel.disk)] if step.get("validates") else []
            errors += upgrade_sources.image_errors(runner, socket, step["images"], *validate)
        obstacles += [
            redact(f"{one.code} step {step['version']}: {one.problem.rstrip('.')}. Fix: {one.fix}.") for one in errors
        ]
    return {"changed": False, "obstacles": obstacles}


def main() -> None:
    module = RedactingModule(
        argument_spec={
            "steps": {"type": "list", "elements": "dict", "required": True},
            "repositories": {"type": "list", "elements": "dict", "required": True},
            "etcd_archive": {"type": "dict", "default": {}},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode))


if __name__ == "__main__":
    main()
