#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_join
short_description: Join a host to a cluster as a worker or control plane node (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs C(kubeadm join) as a systemd unit, so that it survives a lost connection. A later run waits for that unit.
  - Every join verifies the hash of the cluster's CA certificate.
  - Does nothing on a host that has already joined, except remove a leftover bootstrap kubeconfig.
  - After an interrupted join, resets the host and joins again if O(clean=true). First remove any etcd member that the
    interrupted join left, with M(quorum.kubernetes.etcd_member). The module fails on a host that is still a voting etcd
    member, and on one that has etcd data but not this cluster's CA.
  - The reset renames etcd's data to C(member.before-TIME) and never deletes it. Files in C(/etc/kubernetes/pki) that
    kubeadm does not manage are preserved. Applications are stopped first, with their hooks and grace periods.
  - If the cluster still has a Ready node with the same name, waits until that node is NotReady.
  - The token and the certificate key are written to a file that only root can read and that is removed when kubeadm
    exits.
extends_documentation_fragment:
  - quorum.kubernetes.kubeadm
options:
  documents:
    description: The kubeadm configuration from P(quorum.kubernetes.kubeadm_documents#filter) with C(kind=join).
    type: list
    elements: dict
    required: true
  token:
    description: A bootstrap token. May be empty in check mode.
    type: str
    default: ''
  ca_cert_hashes:
    description: Hashes of the cluster's CA certificate, as C(sha256:HEX). May be empty in check mode.
    type: list
    elements: str
    default: []
  certificate_key:
    description: The key that decrypts the uploaded certificates. Only for control planes.
    type: str
    default: ''
  endpoint:
    description: The API endpoint as C(host:port).
    type: str
    required: true
  clean:
    description: Whether to reset this host first after an interrupted join.
    type: bool
    default: false
  removed_from_etcd:
    description:
      - Whether this control plane has been removed from etcd's member list. The host then rejoins even though its
        kubeadm files are complete.
    type: bool
    default: false
  keep_node:
    description:
      - Whether to replace only the etcd member, with O(clean=true), if the node's files are complete and its kubelet is
        running. Its other pods keep running.
    type: bool
    default: false
  local_etcd:
    description: Whether the cluster uses stacked etcd.
    type: bool
    default: true
  after:
    description:
      - Addresses of the control planes whose etcd members must join before this one. The first is queried for the
        member list. This host generates its certificates while it waits, and fails if one of them is not a voting
        member within five minutes.
    type: list
    elements: str
    default: []
  trial:
    description:
      - The upgrade trial that this control plane joins, from its plan in M(quorum.kubernetes.cluster_plan). If empty,
        the files of an earlier trial are removed before the join.
    type: dict
    default: {}
  timeout:
    description: Seconds after which C(kubeadm join) is stopped.
    type: int
    default: 900
attributes:
  check_mode:
    support: full
    description: Reports whether C(kubeadm join) would run.
  diff_mode:
    support: full
    description: Shows the configuration that is passed to C(kubeadm join), without secrets.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - state: the state of the host before the task, `none`, `partial` or `complete`.
# - reasons: why the state was not `complete`.
# - removed: what was removed from the host before the join.
# - kept: the path to which the host's old etcd data was moved. Empty if there was none, and in check mode.

import time
from collections.abc import Callable
from dataclasses import replace

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._components import kubelet
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand, Outcome, failure
from ..module_utils._core.module import Json, Result
from ..module_utils._core.runner import Runner
from ..module_utils._etcd import client as etcd_client
from ..module_utils._etcd import data_directory, data_guard
from ..module_utils._facts import current_state
from ..module_utils._kubeadm import disk_facts, documents, host_state, trial
from ..module_utils._kubeadm.command import CommonParams, common_options, ignore_flag, run_module
from ..module_utils._lifecycle import cleanup, join_order
from ..module_utils._lifecycle.discovery import with_endpoint_advice
from ..module_utils._rotation import stages

TITLE = "kubeadm join"

# kubeadm's error if a node with this name is still Ready (cmd/phases/join/kubelet.go), and how long to retry. The node
# becomes NotReady after kube-controller-manager's node-monitor-grace-period, 50 s by default.
NODE_EXISTS = 'and status "Ready" already exists'
NODE_EXISTS_SECONDS = 120.0
RETRY_DELAY_SECONDS = 5.0


class Params(CommonParams):
    documents: list[documents.Document]
    token: str
    ca_cert_hashes: list[str]
    certificate_key: str
    endpoint: str
    clean: bool
    removed_from_etcd: bool
    keep_node: bool
    local_etcd: bool
    after: list[str]
    trial: Json


def join(params: Params, check_mode: bool, runner: Runner, disk: Disk, long_command: LongCommand) -> Result:
    """Join this host to the cluster, unless it has already joined."""
    document = documents.find(params["documents"], "JoinConfiguration")
    if document is None:
        raise QuorumError(
            "E2151",
            "the documents option must contain a JoinConfiguration",
            "generate the documents with the kubeadm_documents filter",
        )
    waited = long_command.wait_for_running(params["timeout"])
    on_disk = disk_facts.read(disk)
    host_status = current_state.read(runner, disk, on_disk, document["nodeRegistration"]["name"])
    if params["removed_from_etcd"] and host_status.state == host_state.COMPLETE:
        host_status = replace(host_status, state=host_state.PARTIAL, reasons=("this host is not an etcd member",))
    result: Result = {
        "changed": waited or host_status.state != host_state.COMPLETE,
        "state": host_status.state,
        "reasons": list(host_status.reasons),
        "removed": list(host_status.leftovers),
        "kept": "",
        "diff": {"before": "", "after": ""},
    }
    if host_status.state == host_state.COMPLETE:
        return result
    if host_status.leftovers:
        for path in [] if check_mode else host_status.leftovers:
            disk.remove(path)
        return result
    runs_etcd = params["local_etcd"] and "controlPlane" in document
    if runs_etcd and host_status.state == host_state.NONE:
        # An interrupted rejoin may have left copies of the old data.
        data_copies = data_directory.managed_entries(disk.names(paths.ETCD_DATA))
        data_guard.require_no_other_files(disk, params["ignore_preflight_errors"], data_copies)
    if host_status.state == host_state.PARTIAL:
        host_state.refuse_interrupted(host_status, params["clean"])
        from ..module_utils._rotation import joining  # ordinary joins need not compile it

        refuse_foreign_etcd_data(on_disk, [*params["ca_cert_hashes"], *joining.ca_hashes(disk)], check_mode)
        if not params["removed_from_etcd"]:  # a broken member may not learn of its removal
            cleanup.refuse_voting_member(disk)
        from ..module_utils._lifecycle import member_replacement  # a first join need not compile it

        if params.get("keep_node") and runs_etcd and member_replacement.is_sufficient(runner, on_disk):
            result["diff"] = {"prepared": "+ replace the etcd member\n"}
            return result if check_mode else {**result, "kept": replace_member(params, runner, disk, long_command)}
        result["removed"] = cleanup.find_for_rejoin(runner, disk).describe()
    result["diff"] = {"before": "", "after": documents.to_text(params["documents"])}
    if not check_mode:
        if host_status.state == host_state.PARTIAL:
            result["kept"] = cleanup.reset_for_rejoin(runner, disk, long_command, params["timeout"])
        cleanup.restore_saved_files(disk)
        first_start = kubelet.FirstStart(runner, disk)
        run(params, runner, disk, long_command, runs_etcd, meanwhile=first_start.poll)
        if "controlPlane" in document:
            first_start.restart_once()
        if runs_etcd:
            ensure_raft_snapshot(disk)
    return result


def ensure_raft_snapshot(disk: Disk) -> None:
    from ..module_utils._lifecycle import upgrade  # a worker need not compile it

    upgrade.ensure_raft_snapshot(disk, has_joined=True)


def replace_member(params: Params, runner: Runner, disk: Disk, long_command: LongCommand) -> str:
    """Return the path of the old member's data."""
    from ..module_utils._lifecycle import member_replacement

    argv = member_replacement.command(disk, ["kubeadm", "join", f"--config={long_command.config_path}"])
    text = documents.to_text(data_guard.with_patches(with_discovery(params)))
    stop_api_server = member_replacement.api_server_stopper(runner, disk)
    with long_command.sequence(params["timeout"]):
        kept = member_replacement.retire(runner, disk)
        member_replacement.prepare(runner, disk)
        outcome = long_command.run(TITLE, argv, params["timeout"], text, stop_api_server)
    if not outcome.ok:
        raise with_endpoint_advice(failure(TITLE, outcome, long_command.log_path, "E2111"), outcome.log)
    member_replacement.restart_api_server(runner, disk, params["timeout"])
    ensure_raft_snapshot(disk)
    return kept


def with_discovery(params: Params) -> list[documents.Document]:
    return documents.with_discovery(
        params["documents"], params["token"], params["ca_cert_hashes"], params["endpoint"], params["certificate_key"]
    )


def refuse_foreign_etcd_data(on_disk: disk_facts.OnDisk, ca_cert_hashes: list[str], check_mode: bool) -> None:
    """Raise QuorumError if the host has etcd data but not this cluster's CA. In check mode, hashes are optional."""
    if on_disk.observed.etcd_data and on_disk.ca_sha256 not in ca_cert_hashes and (ca_cert_hashes or not check_mode):
        problem = f"{paths.ETCD_DATA} contains etcd data that may belong to another cluster"
        raise QuorumError("E2114", problem, "back up the data if you need it, empty the directory, and run again")


def run(
    params: Params,
    runner: Runner,
    disk: Disk,
    long_command: LongCommand,
    runs_etcd: bool,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
    meanwhile: Callable[[], None] = lambda: None,
) -> None:
    """Run kubeadm join. Raises QuorumError if it fails.

    After a host is reset, its old Node stays Ready until the cluster notices the missing heartbeats. Until then kubeadm
    rejects the join without changing the cluster, so the host is reset again and the join retried.
    """
    config = with_discovery(params)
    needs_patches = runs_etcd or params["trial"] or disk.exists(data_guard.PATCHES)
    text = documents.to_text(data_guard.with_patches(config) if needs_patches else config)
    ignore = data_guard.ignored_preflight_checks(
        params["ignore_preflight_errors"], [data_guard.PREFLIGHT_CHECK] if runs_etcd else []
    )
    config_flag = f"--config={long_command.config_path}"
    argv = ["kubeadm", "join", config_flag, *ignore_flag(ignore)]

    def attempt() -> Outcome:
        if runs_etcd:
            data_guard.prepare(disk)
        prepare_trial(disk, params["trial"])
        if not (params["certificate_key"] and stages.is_joining(disk)):
            return long_command.run(TITLE, argv, params["timeout"], text, meanwhile)
        from ..module_utils._rotation import joining

        # During a key rotation, a control plane's files have to be corrected before its kubelet starts.
        for phase in (["preflight", *ignore_flag(ignore)], ["control-plane-prepare", "all"]):
            outcome = long_command.run(
                TITLE, ["kubeadm", "join", "phase", *phase, config_flag], params["timeout"], text
            )
            if not outcome.ok:
                return outcome
        joining.align(runner, disk, runs_etcd)
        remaining = [*argv, "--skip-phases=preflight,control-plane-prepare"]
        return long_command.run(TITLE, remaining, params["timeout"], text, meanwhile)

    deadline = clock() + NODE_EXISTS_SECONDS
    with long_command.sequence(params["timeout"]):  # a later run must not reset this host while it waits
        if runs_etcd and params["after"]:
            wait_for_earlier_joins(params, long_command, text)
        outcome = attempt()
    while not outcome.ok:
        if NODE_EXISTS not in outcome.log or clock() > deadline:
            raise with_endpoint_advice(failure(TITLE, outcome, long_command.log_path, "E2111"), outcome.log)
        sleep(RETRY_DELAY_SECONDS)
        cleanup.reset_for_rejoin(runner, disk, long_command, params["timeout"])
        outcome = attempt()


def prepare_trial(disk: Disk, options: Json) -> None:
    """Install the files of the cluster's trial. Stale ones, which kubeadm reset leaves, would pin the images."""
    trial.remove(disk)
    if options:
        record = trial.Trial(**options["record"])
        trial.write_record(disk, record)
        trial.write_patches(disk, record.emulated, options["images"])


def wait_for_earlier_joins(params: Params, long_command: LongCommand, configuration: str) -> None:
    """Generate this host's certificates, then wait for the control planes that join before it."""
    for phase in join_order.EARLY_PHASES:
        argv = ["kubeadm", "join", "phase", "control-plane-prepare", phase, f"--config={long_command.config_path}"]
        outcome = long_command.run(TITLE, argv, params["timeout"], configuration)
        if not outcome.ok:
            raise with_endpoint_advice(failure(TITLE, outcome, long_command.log_path, "E2111"), outcome.log)
    join_order.wait_for(params["after"], etcd_client.HttpGateway(etcd_client.Credentials()))


def main() -> None:
    options = {
        "documents": {"type": "list", "elements": "dict", "required": True},
        "token": {"type": "str", "default": "", "no_log": True},
        "ca_cert_hashes": {"type": "list", "elements": "str", "default": []},
        "certificate_key": {"type": "str", "default": "", "no_log": True},
        "endpoint": {"type": "str", "required": True},
        "clean": {"type": "bool", "default": False},
        "removed_from_etcd": {"type": "bool", "default": False},
        "keep_node": {"type": "bool", "default": False},
        "local_etcd": {"type": "bool", "default": True},
        "after": {"type": "list", "elements": "str", "default": []},
        "trial": {"type": "dict", "default": {}},
    }
    module = AnsibleModule(argument_spec={**options, **common_options(timeout=900)}, supports_check_mode=True)
    run_module(module, join)


if __name__ == "__main__":
    main()
