#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_bundle
short_description: Transfer what a host needs from an air-gap bundle (internal)
description:
  - Copies the packages, images and files that the host needs and lacks to C(/var/lib/quorum-bundle), and verifies their
    digests. An interrupted transfer resumes. From then on, the other modules install from that directory.
  - If containerd is running, imports the images and pins them against garbage collection.
  - Keeps the previous bundle and the previous Kubernetes version for a rollback. Older files are deleted, and their
    images are unpinned. M(quorum.kubernetes.host_reset) removes everything.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  needs:
    description: This host's entry in the return value C(bundle) of M(quorum.kubernetes.cluster_plan).
    type: dict
    required: true
  packages:
    description: Further packages that the host needs, each with a C(name) and optionally a C(version) pattern.
    type: list
    elements: dict
    default: []
  offer:
    description: What the bundle has for this host, as JSON. The action plugin sets it.
    type: str
  uploader:
    description: The UID of the login user. The action plugin sets it.
    type: int
    default: 0
attributes:
  check_mode:
    support: full
    description: Fails if something is missing, the packages cannot be installed, or the disk is too full.
  diff_mode:
    support: full
    description: Lists the changes.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - transferred: the bytes that the host lacked.
# - lacks_files: whether these include an archive, a chart or a manifest.
# - in_service (if there are changes): whether an etcd member may be running on the host.

import json

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result, changed, finish, require, warn
from ..module_utils._core.paths import BUNDLE_STORE
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro.package_manager import Package
from ..module_utils._host.bundle_store import Delivery, Store
from ..module_utils._host.kernel import KernelView
from ..module_utils._host.runtime import CONTAINERD
from ..module_utils._host_setup.delivery import Offer, Receiver
from ..module_utils._runtime.image_import import Importer


def receive(params: Json, check_mode: bool, runner: Runner, kernel: KernelView, importer: Importer) -> Result:
    """If the result has `upload`, the action plugin sends those pieces and calls the module again."""
    require(params, "offer")
    needs, (content, sizes) = params["needs"], json.loads(params["offer"])
    packages = [Package(entry["name"], str(entry.get("version") or "")) for entry in params["packages"]]
    receiver = Receiver(runner, kernel, importer, needs, Offer(Delivery(*content), sizes), packages)
    if problems := receiver.problems():
        problem, fix = "; ".join(one.problem for one in problems), "; ".join(dict.fromkeys(one.fix for one in problems))
        if needs["required"] or any(one.code == "E2457" for one in problems):
            raise QuorumError(problems[0].code, problem, fix)
        warn(str(QuorumError("W2461", problem, fix)))
    changes, inbox = receiver.changes(), receiver.inbox
    if changes and not check_mode:
        inbox.prepare(params["uploader"])
        if pieces := inbox.outstanding():
            return {"upload": {"directory": inbox.directory, "blobs": receiver.blobs, "pieces": pieces}}
        receiver.commit()
    return {
        **changed(changes),
        "changes": changes,
        "transferred": sum(receiver.blobs.values()),
        "in_service": needs["in_service"],
        "lacks_files": any(sha256 in receiver.blobs for sha256 in needs["files"]),
    }


def run(params: Json, check_mode: bool, runner: Runner, kernel: KernelView) -> Result:
    importer = Importer(runner, Store(kernel.disk), f"unix://{kernel.disk.path(CONTAINERD.socket)}")
    try:
        return receive(params, check_mode, runner, kernel, importer)
    except OSError as error:
        fix = f"check that {BUNDLE_STORE} is writable and has free space, then run again"
        failure = QuorumError("E2458", f"the bundle's files cannot be stored: {error}", fix)
    except QuorumError as error:
        failure = error
    if params["needs"]["required"]:
        raise failure
    warn(str(QuorumError("W2461", failure.problem, failure.fix)))
    return {"changed": False, "changes": [], "transferred": 0, "lacks_files": False}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "needs": {"type": "dict", "required": True},
            "packages": {"type": "list", "elements": "dict", "default": []},
            "offer": {"type": "str", "no_log": True},  # too long for the journal
            "uploader": {"type": "int", "default": 0},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), KernelView()))


if __name__ == "__main__":
    main()
