#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_trial
short_description: Start, roll back or commit an upgrade trial on one control plane (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - In a trial, the API server, the controller manager and the scheduler run the next minor version, with
    C(--emulated-version) set to the current one. kubeadm patches preserve this when a manifest is regenerated.
  - Pulls the images from the repository that the manifests name, and restarts the three components together.
    Take the API server out of the load balancers first.
  - If a component does not start or does not report the emulation, the host is rolled back.
options:
  state:
    description:
      - V(present) starts the trial, or moves it to another patch release.
      - V(absent) rolls it back. This needs no API server.
      - V(committed) rules out a rollback, and allows M(quorum.kubernetes.kubeadm_upgrade).
      - V(finished) removes the record of a committed trial, unless a component is still in emulation.
    type: str
    choices: [present, absent, committed, finished]
    default: present
  version:
    description: The Kubernetes version to try. Required for V(present) and V(committed).
    type: str
  previous:
    description: The cluster's version. Required except for V(finished).
    type: str
  prepare_only:
    description: Only pull the images and, for V(present), have the new binaries validate this host's flags.
    type: bool
    default: false
  timeout:
    description: Seconds to wait until the components are ready.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Pulls no image, and so does not validate the flags.
  diff_mode:
    support: full
    description: Shows the images and the flag.
seealso:
  - module: quorum.kubernetes.kubeadm_upgrade
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `ready` (after a rollback): whether the components are ready. False if the API server has no healthy etcd
# member.

import time
from collections.abc import Iterable
from dataclasses import replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths, versions
from ..module_utils._core.change import exclusive
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host.options import ImageOptions
from ..module_utils._kubeadm import disk_facts, pod_manifest, trial
from ..module_utils._lifecycle import trial_switch
from ..module_utils._lifecycle.trial_switch import Switch
from ..module_utils._runtime.pulls import pull_missing


class Params(TypedDict):
    state: str
    version: str
    previous: str
    prepare_only: bool


def parse_version(text: str) -> versions.Version:
    version = versions.parse(text)
    if version is None:
        raise QuorumError("E2562", f"'{text}' is not a Kubernetes version", f"write it like {versions.DEFAULT}")
    return version


def pull(images: Iterable[str], check_mode: bool, runner: Runner, disk: Disk) -> list[str]:
    """Pull the missing images one at a time, because etcd shares the disk. Return the steps taken."""
    socket = disk_facts.runtime(disk).cri_socket
    options = ImageOptions(images=list(images), parallel=1, attempts=3, timeout=600, cri_socket=socket)
    return [f"pull {image}" for image in pull_missing(runner, options, check_mode)]


def start(params: Params, check_mode: bool, runner: Runner, disk: Disk, switch: Switch) -> Result:
    require(params, "version", "previous")
    new, old = parse_version(params["version"]), parse_version(params["previous"])
    if (new.major, new.minor) != (old.major, old.minor + 1):
        raise QuorumError("E2562", f"{new} is not the next minor version after {old}", "upgrade without a trial")
    texts = trial_switch.desired_manifests(disk, str(new), old.line)
    trial_switch.require_reversible(disk, str(old))
    current = trial.read(disk)
    if current and current.applied and current.version == str(new):
        return changed([])
    images = trial_switch.images_of(texts).values()
    pulled = pull(images, check_mode, runner, disk)
    if params["prepare_only"]:
        if not check_mode:
            switch.validate(texts)
        return changed(pulled)
    if not check_mode:
        switch.enter(trial.Trial(str(new), old.line, str(old), current.started if current else time.time()))
    return changed([f"run {image} --{trial.FLAG}={old.line}" for image in images])


def roll_back(params: Params, check_mode: bool, runner: Runner, disk: Disk, switch: Switch) -> Result:
    require(params, "previous")
    previous = str(parse_version(params["previous"]))
    if trial_switch.find(disk, previous) is None:
        return changed([])
    images = trial_switch.images_of(trial_switch.desired_manifests(disk, previous)).values()
    trial_switch.require_reversible(disk, previous)
    pulled = pull(images, check_mode, runner, disk)  # the kubelet may have garbage-collected them
    if params["prepare_only"]:
        return changed(pulled)
    result = changed([f"run {image}" for image in images])
    return result if check_mode else {**result, "ready": switch.leave(previous)}


def commit(params: Params, check_mode: bool, disk: Disk) -> Result:
    """Record the commit, also on a control plane that an interrupted trial did not reach."""
    require(params, "version", "previous")
    new, old = parse_version(params["version"]), parse_version(params["previous"])
    current = trial.read(disk) or trial.Trial(str(new), old.line, str(old), time.time())
    if current.committed:
        return changed([])
    if not check_mode:
        trial.write_record(disk, replace(current, committed=True))
    return changed([f"commit the trial of {current.version}"])


def remove_record(check_mode: bool, disk: Disk) -> Result:
    current = trial.read(disk)
    is_emulating = any(trial.FLAG in pod_manifest.flags(disk.read(paths.manifest(name))) for name in paths.COMPONENTS)
    if current is None or not current.committed or is_emulating:
        return changed([])
    if not check_mode:
        trial.remove(disk)
    return changed([f"remove {trial.RECORD}"])


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk, switch: Switch) -> Result:
    """Bring this host to the requested state, and return the module's result."""
    with exclusive(disk.path(paths.MANIFESTS)):
        if params["state"] == "present":
            return start(params, check_mode, runner, disk, switch)
        if params["state"] == "absent":
            return roll_back(params, check_mode, runner, disk, switch)
        return commit(params, check_mode, disk) if params["state"] == "committed" else remove_record(check_mode, disk)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent", "committed", "finished"], "default": "present"},
            "version": {"type": "str"},
            "previous": {"type": "str"},
            "prepare_only": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    runner, disk = SubprocessRunner(), Disk()
    switch = Switch(runner, disk, module.params["timeout"])
    finish(module, lambda: run(module.params, module.check_mode, runner, disk, switch))


if __name__ == "__main__":
    main()
