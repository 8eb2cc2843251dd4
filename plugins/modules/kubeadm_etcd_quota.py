#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_etcd_quota
short_description: Raise the storage quota of stacked etcd while it is full (internal)
description:
  - Runs on a control plane. Changes no other setting, and never lowers the quota.
  - While etcd accepts writes, use M(quorum.kubernetes.kubeadm_config) instead.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  quota_bytes:
    description: The new quota.
    type: int
    required: true
  part:
    description:
      - V(host) restarts this host's member with the quota, as soon as etcd keeps its quorum without it. If the member
        does not start, its manifest is restored. The API need not be available.
      - V(cluster) stores the quota in the ConfigMap C(kubeadm-config), for upgrades and joins, if this host's member
        has it. Use it after the NOSPACE alarm is cleared.
    type: str
    choices: [host, cluster]
    default: host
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
    description: Shows the new flag.
seealso:
  - module: quorum.kubernetes.etcd_defrag
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

RETURN = ""

import re
from dataclasses import replace

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._etcd import quota
from ..module_utils._etcd.client import Credentials, HttpGateway
from ..module_utils._etcd.defragmentation import Defragmenter
from ..module_utils._etcd.membership import Membership
from ..module_utils._kubeadm import cluster_facts, config_facts, documents, drift, pod_manifest
from ..module_utils._lifecycle.reconfiguration import Host

MANIFEST = paths.manifest(drift.ETCD)
API_SERVER_SECONDS = 60


def with_quota(manifest: str, size: int) -> str:
    """The manifest with this quota. Everything else stays, including manual changes."""
    item = r"""^( *- +)["']?--{}=.*\n"""
    text = re.sub(item.format(quota.FLAG), "", manifest, flags=re.MULTILINE)
    anchor = re.search(item.format("data-dir"), text, re.MULTILINE)
    if anchor is None or re.search(rf"^[^#\n]*--{quota.FLAG}", text, re.MULTILINE):
        fix = f"set --{quota.FLAG}={size} there manually, then run defrag.yml again"
        raise QuorumError("E2842", f"{MANIFEST} does not have one --flag=value per line", fix)
    return f"{text[: anchor.end()]}{anchor[1]}--{quota.FLAG}={size}\n{text[anchor.end() :]}"


def restart_member(host: Host, disk: Disk, size: int, timeout: float, check_mode: bool) -> Result:
    if drift.ETCD in host.unverified() and not check_mode:
        host.resume(drift.ETCD)
    flags, setting = pod_manifest.flags(disk.read(MANIFEST)), f"--{quota.FLAG}={size}"
    if not quota.is_lower(flags.get(quota.FLAG), size):
        return changed([])
    manifest = with_quota(disk.read(MANIFEST), size)
    if not check_mode:
        name, endpoints = flags.get("name", ""), flags.get("advertise-client-urls", "").split(",")
        membership = Membership(HttpGateway(Credentials()), endpoints, timeout, ignore_nospace=True)
        membership.wait_until_restart_is_safe(name)
        membership.follow(name)
        host.edit_manifest(drift.ETCD, manifest, setting)
        Defragmenter(membership).wait(name)
        _wait_for_api_server(disk)
    return changed([f"restart etcd with {setting}"])


def _wait_for_api_server(disk: Disk) -> None:
    """The API server restarts with its member. A timeout is ignored, because it may need a write to become ready."""
    if api := pod_manifest.api_address(disk.read(paths.API_SERVER_MANIFEST)):
        cluster_facts.await_api(lambda: cluster_facts.readyz(*api, disk.path(paths.CA_CERTIFICATE)), API_SERVER_SECONDS)


def store(host: Host, disk: Disk, kubectl: Kubectl, size: int, check_mode: bool) -> Result:
    if pod_manifest.flags(disk.read(MANIFEST)).get(quota.FLAG) != str(size):
        return changed([])
    stored = config_facts.stored(kubectl)
    args = drift.mappings_at(stored.cluster, (*drift.COMPONENTS[drift.ETCD], drift.ARGUMENTS))
    if not (stored.cluster and quota.is_lower(drift.flag_value(drift.flag_lines(args), quota.FLAG), size)):
        return changed([])
    if not check_mode:
        args = [*(one for one in args if one.get("name") != quota.FLAG), {"name": quota.FLAG, "value": str(size)}]
        cluster = documents.merge(stored.cluster, {"etcd": {"local": {drift.ARGUMENTS: args}}})
        host.change(drift.KUBEADM_MAP, replace(stored, cluster=cluster))
    return changed([f"store --{quota.FLAG}={size} in the ConfigMap {drift.KUBEADM_MAP}"])


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "quota_bytes": {"type": "int", "required": True},
            "part": {"type": "str", "choices": ["host", "cluster"], "default": "host"},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    runner, disk, size, timeout = SubprocessRunner(), Disk(), module.params["quota_bytes"], module.params["timeout"]
    command = LongCommand(runner)

    def run_exclusively() -> Result:
        host = Host(runner, disk, command, timeout)
        with command.sequence(timeout):
            if module.params["part"] == "cluster":
                return store(host, disk, Kubectl(runner), size, module.check_mode)
            return restart_member(host, disk, size, timeout, module.check_mode)

    finish(module, run_exclusively)


if __name__ == "__main__":
    main()
