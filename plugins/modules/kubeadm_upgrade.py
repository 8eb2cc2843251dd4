#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kubeadm_upgrade."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_upgrade
short_description: Run kubeadm upgrade on one host
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs C(kubeadm upgrade apply) on the first control plane and C(kubeadm upgrade node) on every other host, as a
    systemd unit, so that it survives a lost connection. A second call waits for a running one.
  - Decides by the manifests, the cluster's configuration and the kubelet's version whether there is anything to do.
    C(kubeadm) of the new version must be installed. The kubelet is upgraded afterwards.
  - Before the upgrade kubeadm copies etcd's data directory, which needs enough disk space. This module removes these
    copies, also those of earlier upgrades, but only while the etcd member is healthy.
  - On a control plane kubeadm applies the patches in C(/etc/kubernetes/patches). The module fails if the new manifest
    would start etcd on another data directory.
options:
  version:
    description: The new version of Kubernetes.
    type: str
    required: true
  ignore_preflight_errors:
    description: Names of kubeadm's preflight checks whose errors are warnings only.
    type: list
    elements: str
    default: []
  timeouts:
    description: kubeadm's C(timeouts) (v1beta4).
    type: dict
    default: {}
  drained:
    description:
      - Whether load balancers send no new requests to this host's API server. If etcd is upgraded too, the API server
        then ends before it, and so closes the connections that clients have kept.
    type: bool
    default: false
  timeout:
    description: Seconds after which kubeadm is stopped.
    type: int
    default: 1800
attributes:
  check_mode:
    support: full
    description: Says whether C(kubeadm upgrade) would run, and why.
  diff_mode:
    support: full
    description: Shows the components with an old version.
"""

EXAMPLES = r"""
- name: Upgrade this host
  quorum.kubernetes.kubeadm_upgrade:
    version: 1.37.1
"""

RETURN = r"""
reasons:
  description: Why an upgrade was needed. Empty if there was nothing to do.
  returned: success
  type: list
  elements: str
  sample: [kube-apiserver is 1.36.3, kubelet is 1.36.3]
"""

import re
from collections.abc import Callable

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api import nodes
from ..module_utils.api.kubectl import Kubectl
from ..module_utils.core import long_command, paths
from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.long_command import LongCommand
from ..module_utils.core.module import Json, finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.etcd import client as etcd_client
from ..module_utils.etcd import kubeadm_copies, lost_data
from ..module_utils.host import writeback
from ..module_utils.kubeadm import (
    cluster_facts,
    config_facts,
    disk_facts,
    documents,
    drift,
    host_state,
    manual_changes,
    upgrade_plan,
)
from ..module_utils.kubeadm import upgrade as kubeadm_upgrade
from ..module_utils.kubeadm.journal import Journal
from ..module_utils.kubeadm.static_pods import Containers
from ..module_utils.kubeadm.upgrade_help import UpgradeHelp

Connect = Callable[[etcd_client.Credentials], etcd_client.Gateway]

TITLE = "kubeadm upgrade"
TRIES = 2
# A new API server serves nodes before it has written the roles of its version, which can take half a minute.
SERVES_NODES = "/readyz?exclude=poststarthook/rbac/bootstrap-roles"

_KUBELET = re.compile(r"Kubernetes v(\S+)")


def look(runner: Runner, disk: Disk) -> kubeadm_upgrade.Seen:
    """The versions on this host."""
    manifests = {
        name: kubeadm_upgrade.manifest_tag(disk.read(paths.manifest(name)))
        for name in host_state.static_pods(disk.filled)
    }
    kubelet = _KUBELET.search(runner.run(["kubelet", "--version"], timeout=20).stdout)
    own = kubelet.group(1) if kubelet else ""
    if paths.API_SERVER not in manifests:
        return kubeadm_upgrade.Seen(manifests, own)
    kubectl = Kubectl(runner)
    control_planes = kubectl.list("nodes", selector=nodes.CONTROL_PLANE_LABEL)
    versions = tuple(nodes.summary(one)["version"] for one in control_planes)
    return kubeadm_upgrade.Seen(manifests, own, cluster_facts.configured_version(kubectl), versions)


def check_kubeadm(runner: Runner, version: str) -> None:
    """Raise QuorumError unless kubeadm has the new version. It can only upgrade to its own."""
    found = runner.run(["kubeadm", "version", "--output=short"], timeout=20).stdout.strip().lstrip("v")
    if found != version:
        raise QuorumError("E2560", f"kubeadm here is {found or 'not installed'}, not {version}", "install it first")


def refuse_moved_data(runner: Runner, disk: Disk) -> None:
    """Raise QuorumError if kubeadm's manifest would start this host's etcd member on another directory."""
    kubectl = Kubectl(runner)
    moved = manual_changes.moved_data(config_facts.running(kubectl, disk), config_facts.kept(kubectl))
    manual_changes.refuse_moved_data(moved)


def remove_copies(disk: Disk, connect: Connect) -> None:
    """Remove kubeadm's copies of etcd's data if this host's member is healthy."""
    connection = etcd_client.api_server_connection(disk.read(paths.API_SERVER_MANIFEST))
    if connection is None:
        return
    endpoints, credentials = connection
    try:
        healthy = etcd_client.local_member(connect(credentials), endpoints[0]).healthy
    except QuorumError:
        return
    if healthy:
        kubeadm_copies.remove(disk)


def upgrade(
    params: Json,
    check_mode: bool,
    runner: Runner,
    disk: Disk,
    command: LongCommand,
    connect: Connect = etcd_client.HttpGateway,
) -> Json:
    """Run ``kubeadm upgrade`` if this host needs it; return the module's result."""
    version = params["version"]
    waited = command.wait_for_running(params["timeout"])
    seen = look(runner, disk)
    reasons = kubeadm_upgrade.reasons(seen, version)
    result: Json = {"changed": waited or bool(reasons), "reasons": reasons}
    if reasons:
        result["diff"] = {"before": "".join(f"{one}\n" for one in reasons), "after": f"{version}\n"}
        if upgrade_plan.ETCD in seen.manifests:
            refuse_moved_data(runner, disk)
            kubeadm_copies.refuse_full_disk(disk)
        if not check_mode:
            check_kubeadm(runner, version)
            run(params, runner, disk, command, seen, connect)
    return result


def run(
    params: Json, runner: Runner, disk: Disk, command: LongCommand, seen: kubeadm_upgrade.Seen, connect: Connect
) -> None:
    """Run kubeadm, with a second try after a lost connection; QuorumError with its reason if it fails.

    ``seen`` are the versions before. They are read again before the second try, because part of the work may be done.
    """
    document = kubeadm_upgrade.configuration(params["version"], params["ignore_preflight_errors"], params["timeouts"])
    wanted = [document]
    if upgrade_plan.ETCD in seen.manifests:
        lost_data.protect(disk)
        if params["drained"] and len(seen.control_planes) > 1:  # kubeadm needs an API server
            Containers(runner).close_connections()
    text = documents.to_text(lost_data.with_existing_patches(disk, wanted) if seen.control_plane else wanted)
    journal = Journal(disk)
    for part in set(journal.unverified()) - {drift.PROXY_MAP}:
        journal.end(part)  # a later rollback must not bring back a file of the old version
    for attempt in range(1, TRIES + 1):
        remove_copies(disk, connect)
        argv = kubeadm_upgrade.command(seen, params["version"], command.config_path)
        with writeback.in_portions(runner, disk, paths.KUBEADM_SCRATCH):  # kubeadm copies etcd's data there
            outcome = command.run(TITLE, argv, params["timeout"], config=text, meanwhile=upgrade_help(runner, disk))
        if outcome.ok:
            remove_copies(disk, connect)
            return
        if attempt == TRIES or not kubeadm_upgrade.passes(long_command.reason(outcome)):
            raise long_command.failure(" ".join(argv[:3]), outcome, command.log_path, "E2561")
        seen = look(runner, disk)


def upgrade_help(runner: Runner, disk: Disk) -> UpgradeHelp:
    """For the static pods of this host. On a worker it finds no manifest, and does nothing."""
    api = disk_facts.read(disk).api or ("", "")
    ca_path = disk.path(paths.CA_CERTIFICATE)

    def serves_nodes() -> bool:
        return not cluster_facts.readyz(*api, ca_path, timeout=1, path=SERVES_NODES)

    return UpgradeHelp(runner, disk, Containers(runner), serves_nodes)


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "version": {"type": "str", "required": True},
            "ignore_preflight_errors": {"type": "list", "elements": "str", "default": []},
            "timeouts": {"type": "dict", "default": {}},
            "drained": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 1800},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()
    finish(module, lambda: upgrade(module.params, module.check_mode, runner, Disk(), LongCommand(runner)))


if __name__ == "__main__":
    main()
