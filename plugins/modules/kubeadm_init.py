#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_init
short_description: Initialize the first control plane node of a cluster (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs C(kubeadm init) as a systemd unit, so that it survives a lost connection. A later run waits for that unit.
  - Does nothing on a control plane that is already initialized.
  - Resumes an interrupted init if O(clean=true). etcd's data and the CAs are preserved; other certificates and the
    kubeconfigs are regenerated. Fails on a host that has etcd data but no CAs.
extends_documentation_fragment:
  - quorum.kubernetes.kubeadm
options:
  documents:
    description: The kubeadm configuration from P(quorum.kubernetes.kubeadm_documents#filter) with C(kind=init).
    type: list
    elements: dict
    required: true
  certificate_authorities:
    description:
      - CAs to use instead of generated ones. The keys are C(ca), C(etcd-ca) and C(front-proxy-ca), and each value has
        C(certificate) and C(key) as PEM.
      - A CA that the host already has is never replaced.
    type: dict
    default: {}
  clean:
    description: Whether to resume an interrupted init on this host.
    type: bool
    default: false
  timeout:
    description: Seconds after which C(kubeadm init) is stopped.
    type: int
    default: 900
attributes:
  check_mode:
    support: full
    description: Reports whether C(kubeadm init) would run.
  diff_mode:
    support: full
    description: Shows the configuration that is passed to C(kubeadm init).
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - cluster: what other nodes need in order to join.
# - cluster.ca_cert_hash: the hash of the cluster's CA certificate. Null in check mode if there is no CA yet.
# - state: the state of the host before the task, `none`, `partial` or `complete`.
# - reasons: why the state was not `complete`.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand, failure
from ..module_utils._core.module import Result
from ..module_utils._core.runner import Runner
from ..module_utils._etcd import data_guard
from ..module_utils._facts import current_state
from ..module_utils._host import network
from ..module_utils._kubeadm import disk_facts, documents, host_state, trial
from ..module_utils._kubeadm.command import CommonParams, common_options, run_module
from ..module_utils._lifecycle import init as kubeadm_init
from ..module_utils._pki import authorities, authority

TITLE = "kubeadm init"


class Params(CommonParams):
    documents: list[documents.Document]
    certificate_authorities: dict[str, object]
    clean: bool


def initialize(params: Params, check_mode: bool, runner: Runner, disk: Disk, long_command: LongCommand) -> Result:
    """Initialize this host as the first control plane, unless it is already initialized."""
    init, cluster = (documents.find(params["documents"], f"{kind}Configuration") for kind in ("Init", "Cluster"))
    if init is None or cluster is None:
        raise QuorumError(
            "E2151",
            "the documents option must contain an InitConfiguration and a ClusterConfiguration",
            "generate the documents with the kubeadm_documents filter",
        )
    waited = long_command.wait_for_running(params["timeout"])
    on_disk = disk_facts.read(disk)
    host_status = current_state.read(runner, disk, on_disk, init["nodeRegistration"]["name"])
    ports = network.listening(runner, disk, kubeadm_init.local_ports(init["localAPIEndpoint"]["bindPort"]))
    local_etcd = "external" not in (cluster.get("etcd") or {})
    plan = kubeadm_init.plan(on_disk.observed, host_status, ports, local_etcd, params["clean"])
    if plan.run and local_etcd and host_status.state == host_state.NONE:
        data_guard.require_no_other_files(disk, params["ignore_preflight_errors"])
    if plan.run and not check_mode:
        run(params, plan, disk, long_command, local_etcd)
    return {
        "changed": plan.run or waited,
        "state": host_status.state,
        "reasons": list(host_status.reasons),
        "diff": {"before": "", "after": documents.to_text(params["documents"]) if plan.run else ""},
        "cluster": {"ca_cert_hash": disk_facts.read(disk).ca_sha256},
    }


def run(params: Params, plan: kubeadm_init.InitPlan, disk: Disk, long_command: LongCommand, local_etcd: bool) -> None:
    """Remove the files that kubeadm regenerates, then run kubeadm. Raises QuorumError if it fails."""
    for path in plan.remove:
        disk.remove(path)
    trial.remove(disk)  # the patches of an earlier cluster would pin the images
    for name, base in authorities.BASES.items():
        entry = params["certificate_authorities"].get(name)
        if entry and (local_etcd or name != "etcd-ca") and not disk.has_content(f"{base}.crt"):
            authority.install(authority.normalize(entry), disk.path(base))
    if local_etcd:
        data_guard.prepare(disk)
    config = data_guard.with_existing_patches(disk, params["documents"])
    ignore = data_guard.ignored_preflight_checks(params["ignore_preflight_errors"], plan.ignore)
    for argv, content in (
        (kubeadm_init.command(long_command.config_path, ignore), config),
        (kubeadm_init.last_command(long_command.config_path), data_guard.for_existing_cluster(config)),
    ):
        outcome = long_command.run(TITLE, argv, params["timeout"], config=documents.to_text(content))
        if not outcome.ok:
            raise failure(TITLE, outcome, long_command.log_path, "E2111")


def main() -> None:
    options = {
        "documents": {"type": "list", "elements": "dict", "required": True},
        "certificate_authorities": {"type": "dict", "default": {}, "no_log": True},
        "clean": {"type": "bool", "default": False},
    }
    module = AnsibleModule(argument_spec={**options, **common_options(timeout=900)}, supports_check_mode=True)
    run_module(module, initialize)


if __name__ == "__main__":
    main()
