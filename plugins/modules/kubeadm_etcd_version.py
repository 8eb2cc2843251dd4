#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_etcd_version
short_description: Change the image tag of stacked etcd (internal)
description:
  - Runs on a control plane. Keeps the image's repository and everything else in the manifest.
  - Refuses to go to an older minor version, or to skip one.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  tag:
    description: The image tag. With O(part=cluster), an empty value removes the stored tag.
    type: str
    required: true
  part:
    description:
      - V(image) pulls the image.
      - V(host) restarts this host's member and API server, as soon as etcd keeps its quorum without the member. If the
        member does not start, its manifest is restored. Pull the image first.
      - V(cluster) stores the tag in the ConfigMap C(kubeadm-config), for upgrades and joins.
    type: str
    choices: [image, host, cluster]
    default: host
  intermediate:
    description:
      - Whether the tag is a step towards the next minor version. A newer member then keeps its version, and a failed
        pull is a warning and is not retried.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for each step.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Reports what would be changed.
  diff_mode:
    support: full
    description: Shows the new image or tag.
seealso:
  - module: quorum.kubernetes.kubeadm_upgrade
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `unavailable` (if the pull failed): the intermediate image could not be pulled.

import copy
from dataclasses import replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._components import manifests
from ..module_utils._core import paths, versions
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, changed
from ..module_utils._core.runner import Runner
from ..module_utils._etcd.membership import prepare_pod_stop
from ..module_utils._host.options import ImageOptions
from ..module_utils._kubeadm import config_facts, disk_facts, drift, pod_manifest
from ..module_utils._kubeadm.command import run_module
from ..module_utils._lifecycle.reconfiguration import Host
from ..module_utils._lifecycle.upgrade import ensure_raft_snapshot
from ..module_utils._runtime.images import parse_reference
from ..module_utils._runtime.pulls import pull_missing

MANIFEST = paths.manifest(drift.ETCD)
INTERMEDIATE_PULL_SECONDS = 60


class Params(TypedDict):
    tag: str
    part: str
    intermediate: bool
    timeout: int


def images(manifest: str, params: Params) -> tuple[str, str]:
    """The member's image and the one that it is to have. Raises QuorumError if etcd cannot take that step."""
    current = pod_manifest.first_image(manifest)
    if not current:
        raise QuorumError("E2312", f"{MANIFEST} names no image", "run this on a control plane with stacked etcd")
    image = parse_reference(current.partition("@")[0])
    old, new = map(versions.etcd_version, (image.tag, params["tag"]))
    if image.tag == params["tag"] or (old and new and old >= new and params["intermediate"]):
        return current, current
    if new is None or (old and new[:2] not in (old[:2], (old.major, old.minor + 1))):
        fix = "use a tag of the same or the next minor version"
        raise QuorumError("E2312", f"etcd cannot be upgraded from {image.tag} to '{params['tag']}'", fix)
    return current, str(image._replace(tag=params["tag"]))


def pull(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    is_optional = params["intermediate"]
    options: ImageOptions = {
        "images": [images(disk.read(MANIFEST), params)[1]],
        "parallel": 1,
        "attempts": 1 if is_optional else 3,
        "timeout": INTERMEDIATE_PULL_SECONDS if is_optional else params["timeout"],
        "cri_socket": disk_facts.runtime(disk).cri_socket,
    }
    try:
        return changed([f"pull {image}" for image in pull_missing(runner, options, check_mode)])
    except QuorumError as error:
        if not is_optional:
            raise
        warning = (
            f"W0509 etcd will be upgraded directly, contrary to its upgrade guide: {error.problem}. "
            "Fix: keep the pre-upgrade snapshot, and mirror this image for other clusters"
        )
        return {"changed": False, "unavailable": True, "warnings": [warning]}


def restart_member(params: Params, check_mode: bool, host: Host, disk: Disk) -> Result:
    manifest = manifests.read(disk, drift.ETCD)
    current, desired = images(manifest, params)
    if current == desired:
        return changed([])
    if not check_mode:
        ensure_raft_snapshot(disk)
        prepare_pod_stop(pod_manifest.flags(manifest), params["timeout"])
        host.edit_manifest(drift.ETCD, manifest.replace(current, desired))
    return changed([f"restart etcd with {desired}"])


def store(tag: str, check_mode: bool, host: Host, stored: drift.Configuration) -> Result:
    cluster = copy.deepcopy(stored.cluster)
    local = drift.value_at(cluster, drift.COMPONENTS[drift.ETCD])
    if local is None or local.pop("imageTag", "") == tag:
        return changed([])
    if tag:
        local["imageTag"] = tag
    if not check_mode:
        host.change(drift.KUBEADM_MAP, replace(stored, cluster=cluster))
    return changed([f"set etcd's imageTag to '{tag}' in the ConfigMap {drift.KUBEADM_MAP}"])


def apply(params: Params, check_mode: bool, runner: Runner, disk: Disk, command: LongCommand) -> Result:
    if params["part"] == "image":
        return pull(params, check_mode, runner, disk)
    host = Host(runner, disk, command, params["timeout"])
    with command.sequence(params["timeout"]):
        if params["part"] == "cluster":
            return store(params["tag"], check_mode, host, config_facts.stored(Kubectl(runner)))
        return restart_member(params, check_mode, host, disk)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "tag": {"type": "str", "required": True},
            "part": {"type": "str", "choices": ["image", "host", "cluster"], "default": "host"},
            "intermediate": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    run_module(module, apply)


if __name__ == "__main__":
    main()
