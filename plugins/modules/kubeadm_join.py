#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kubeadm_join."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_join
short_description: Join a host to a cluster as worker or control plane
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs C(kubeadm join) as a systemd unit, so that it survives a lost connection. A second call waits for a running
    one.
  - Every join checks the hash of the cluster's CA.
  - Does nothing on a complete host. If only the bootstrap kubeconfig is left over, removes it.
  - After an interrupted join, cleans the host and joins again if O(clean) allows it. An etcd member that the
    interrupted join has left must be removed before, with M(quorum.kubernetes.etcd_member). A host whose etcd member
    still votes is refused, and so is a host with etcd's data but without this cluster's CA.
  - Cleaning renames etcd's data to C(member.before-TIME) and never deletes it. Files in C(/etc/kubernetes/pki) that
    kubeadm does not write are preserved.
  - If the cluster still has a Ready node of this name, waits until it is NotReady.
  - Token and certificate key are in a file that only root can read. It is removed when kubeadm ends.
options:
  documents:
    description: The document that P(quorum.kubernetes.kubeadm_documents#filter) makes for C(join), without secrets.
    type: list
    elements: dict
    required: true
  token:
    description: A bootstrap token. May be empty in check mode.
    type: str
    default: ''
  ca_cert_hashes:
    description: Hashes of the cluster's CA, C(sha256:) and 64 hexadecimal digits. May be empty in check mode.
    type: list
    elements: str
    default: []
  certificate_key:
    description: For control planes, the key of the uploaded certificates.
    type: str
    default: ''
  endpoint:
    description: The endpoint of the API as C(host:port).
    type: str
    required: true
  ignore_preflight_errors:
    description: Names of kubeadm's preflight checks whose errors are warnings only.
    type: list
    elements: str
    default: []
  clean:
    description: Whether to clean this host first after an interrupted join.
    type: bool
    default: false
  forgotten:
    description:
      - Whether the members of etcd agree that this control plane is not one of them. Then it joins again, although no
        file is missing.
    type: bool
    default: false
  local_etcd:
    description: Whether kubeadm runs etcd on the control planes.
    type: bool
    default: true
  after:
    description:
      - Addresses of control planes whose members of etcd come before this one; the first is asked about all. This host
        makes its certificates meanwhile. It fails if one of them does not vote after five minutes.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds after which C(kubeadm join) is stopped.
    type: int
    default: 900
attributes:
  check_mode:
    support: full
    description: Says whether C(kubeadm join) would run.
  diff_mode:
    support: full
    description: Shows the document that C(kubeadm join) would get, without secrets.
"""

EXAMPLES = r"""
- name: Join the cluster
  quorum.kubernetes.kubeadm_join:
    documents: "{{ settings | quorum.kubernetes.kubeadm_documents(kind='join') }}"
    endpoint: 10.0.0.100:6443
    token: "{{ token }}"
    ca_cert_hashes: ["{{ ca_cert_hash }}"]
    clean: true
"""

RETURN = r"""
state:
  description: The state of the host before.
  returned: always
  type: str
  sample: none
reasons:
  description: Why it was not complete.
  returned: always
  type: list
  elements: str
removed:
  description: What was removed from the host before the join, or would be.
  returned: always
  type: list
  elements: str
kept:
  description: The new path of the etcd data that the host had. Empty if it had none, and in check mode.
  returned: always
  type: str
"""

import time
from collections.abc import Callable
from dataclasses import replace

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core import paths
from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.long_command import LongCommand, Outcome, failure
from ..module_utils.core.module import Json, finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.etcd import client as etcd_client
from ..module_utils.etcd import data_directory, lost_data
from ..module_utils.facts import gather
from ..module_utils.kubeadm import cleanup, disk_facts, documents, host_state, kubelet, turns
from ..module_utils.kubeadm.discovery import explained

TITLE = "kubeadm join"

# kubeadm's error if a node of this name is still Ready (cmd/phases/join/kubelet.go), and how long to wait. The cluster
# marks a silent node after kube-controller-manager's node-monitor-grace-period, 50 s by default.
PREDECESSOR = 'and status "Ready" already exists'
PREDECESSOR_SECONDS = 120.0
PAUSE_SECONDS = 5.0


def join(params: Json, check_mode: bool, runner: Runner, disk: Disk, long_command: LongCommand) -> Json:
    """Join this host to the cluster, if it is not complete yet."""
    document = documents.find(params["documents"], "JoinConfiguration")
    if document is None:
        raise QuorumError("E2151", "documents must hold a JoinConfiguration")
    waited = long_command.wait_for_running(params["timeout"])
    on_disk = disk_facts.read(disk)
    current = gather.state_now(runner, disk, on_disk, document["nodeRegistration"]["name"])
    if params["forgotten"] and current.state == host_state.COMPLETE:
        current = replace(current, state=host_state.PARTIAL, reasons=("etcd has no member of this host",))
    result: Json = {
        "changed": waited or current.state != host_state.COMPLETE,
        "state": current.state,
        "reasons": list(current.reasons),
        "removed": list(current.leftovers),
        "kept": "",
        "diff": {"before": "", "after": ""},
    }
    if current.state == host_state.COMPLETE:
        return result
    if current.leftovers:
        for path in [] if check_mode else current.leftovers:
            disk.remove(path)
        return result
    has_member = params["local_etcd"] and "controlPlane" in document
    if has_member and current.state == host_state.NONE:
        # An interrupted rejoin has left copies of the old data.
        copies = data_directory.own(disk.names(paths.ETCD_DATA))
        lost_data.refuse_other_files(disk, params["ignore_preflight_errors"], copies)
    found = cleanup.Found()
    if current.state == host_state.PARTIAL:
        found = interrupted(params, check_mode, current, on_disk, runner, disk)
    result["removed"] = found.described()
    result["diff"]["after"] = documents.to_text(params["documents"])
    if not check_mode:
        if current.state == host_state.PARTIAL:
            result["kept"] = cleanup.reset_for_rejoin(runner, disk, long_command, params["timeout"])
        cleanup.restore_saved_pki(disk)
        first_start = kubelet.FirstStart(runner, disk)
        run(params, runner, disk, long_command, has_member, meanwhile=first_start.look)
        if "controlPlane" in document:
            first_start.tell()
    return result


def interrupted(
    params: Json,
    check_mode: bool,
    current: host_state.State,
    on_disk: disk_facts.OnDisk,
    runner: Runner,
    disk: Disk,
) -> cleanup.Found:
    """What has to be removed after an interrupted join; QuorumError if that is not allowed."""
    host_state.allow_interrupted(current, params["clean"])
    pins = params["ca_cert_hashes"]
    unknown = on_disk.ca_sha256 not in pins and not (check_mode and not pins)
    if on_disk.seen.etcd_data and unknown:
        raise QuorumError(
            "E2114",
            f"{paths.ETCD_DATA} has etcd's data, which may belong to another cluster",
            "save it if it is needed, empty the directory and run again",
        )
    cleanup.refuse_living_member(disk)
    return cleanup.find_for_rejoin(runner, disk)


def run(
    params: Json,
    runner: Runner,
    disk: Disk,
    long_command: LongCommand,
    has_member: bool,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
    meanwhile: Callable[[], None] = lambda: None,
) -> None:
    """Run kubeadm; QuorumError with its reason if it fails.

    After a host was cleaned, its old Node object stays Ready until the cluster notices that the kubelet is silent.
    Until then kubeadm refuses the join, before it changes the cluster. So the host is cleaned and the join is tried
    again.
    """
    wanted = documents.with_discovery(
        params["documents"],
        params["token"],
        params["ca_cert_hashes"],
        params["endpoint"],
        params["certificate_key"],
    )
    patched = has_member or (bool(params["certificate_key"]) and disk.exists(lost_data.PATCHES))
    text = documents.to_text(lost_data.with_patches(wanted) if patched else wanted)
    more = [lost_data.PREFLIGHT_CHECK] if has_member else []
    ignore = lost_data.ignored(params["ignore_preflight_errors"], more)
    argv = ["kubeadm", "join", f"--config={long_command.config_path}"]
    if ignore:
        argv.append(f"--ignore-preflight-errors={','.join(ignore)}")

    def attempt() -> Outcome:
        if has_member:
            lost_data.prepare(disk)
        return long_command.run(TITLE, argv, params["timeout"], text, meanwhile)

    deadline = clock() + PREDECESSOR_SECONDS
    with long_command.sequence(params["timeout"]):  # a next run must not clean this host while it waits
        if has_member and params["after"]:
            await_turn(params, long_command, text)
        outcome = attempt()
    while not outcome.ok:
        if PREDECESSOR not in outcome.log or clock() > deadline:
            raise explained(failure(TITLE, outcome, long_command.log_path, "E2111"), outcome.log)
        sleep(PAUSE_SECONDS)
        cleanup.reset_for_rejoin(runner, disk, long_command, params["timeout"])
        outcome = attempt()


def await_turn(params: Json, long_command: LongCommand, configuration: str) -> None:
    """Make this host's certificates, and wait for the control planes before it."""
    for phase in turns.EARLY_PHASES:
        argv = ["kubeadm", "join", "phase", "control-plane-prepare", phase, f"--config={long_command.config_path}"]
        outcome = long_command.run(TITLE, argv, params["timeout"], configuration)
        if not outcome.ok:
            raise explained(failure(TITLE, outcome, long_command.log_path, "E2111"), outcome.log)
    turns.wait_for(params["after"], etcd_client.HttpGateway(etcd_client.Credentials()))


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "documents": {"type": "list", "elements": "dict", "required": True},
            "token": {"type": "str", "default": "", "no_log": True},
            "ca_cert_hashes": {"type": "list", "elements": "str", "default": []},
            "certificate_key": {"type": "str", "default": "", "no_log": True},
            "endpoint": {"type": "str", "required": True},
            "ignore_preflight_errors": {"type": "list", "elements": "str", "default": []},
            "clean": {"type": "bool", "default": False},
            "forgotten": {"type": "bool", "default": False},
            "local_etcd": {"type": "bool", "default": True},
            "after": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 900},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()
    finish(module, lambda: join(module.params, module.check_mode, runner, Disk(), LongCommand(runner)))


if __name__ == "__main__":
    main()
