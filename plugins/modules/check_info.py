#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: check_info
short_description: Gather health facts from a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Gathers the facts that M(quorum.kubernetes.check_report) evaluates - disks, services, certificates, crashed
    containers, and on control planes the state of the API server and etcd.
  - Changes nothing, takes no lock, and returns within O(timeout). An unreachable host or API server is reported as a
    fact and does not fail the task.
extends_documentation_fragment:
  - quorum.kubernetes.restic
options:
  cluster:
    description: Name of the cluster whose newest backup in O(repository) the control planes report.
    type: str
    default: ''
  paths:
    description: Directories whose free space is measured.
    type: list
    elements: path
    default: [/, /run, /tmp, /var/lib/etcd, /var/lib/containerd, /var/lib/kubelet, /var/log]
  version:
    description: >-
      The desired Kubernetes version. If a node is older, the facts list the APIs in use that this version removes.
    type: str
    default: ''
  service:
    description: A Service to diagnose, as C(NAMESPACE/NAME). Control planes report why its pods are unreachable.
    type: str
    default: ''
  probe:
    description: >-
      Whether to also test connectivity from a temporary network namespace that the node's CNI plugins set up.
    type: bool
    default: false
  backups:
    description: The directory on control planes in which backup.yml stores backups.
    type: path
    default: ''
  delegate_address:
    description: >-
      The IP address of the control plane that runs the cluster-wide queries. The other control planes skip them while
      its API server is ready. By default, every control plane runs them.
    type: str
    default: ''
  timeout:
    description: Seconds in which the host must return its facts. With more, fewer probes run concurrently.
    type: int
    default: 25
  support_bundle:
    description: >-
      The same path as for M(quorum.kubernetes.check_report). Unless it is empty, it is checked before the host is
      contacted, and the host's logs are gathered too. That may take twice O(timeout) in addition.
    type: path
    default: ''
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - host (when the host responded): the facts, for check_report.
# - silent (when the host did not respond): the error that explains why the host returned no facts.
# - cause (when the host is not down, but cannot run the module): what is wrong with the login, sudo or Python.
# - late (when the host timed out): whether gathering facts timed out on a reachable host. The host may still be
#   healthy.
# - logs (with `support_bundle`): a temporary file on the controller with the host's logs, for check_report.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._facts import health, health_model

DEFAULT_PATHS = ["/", "/run", "/tmp", "/var/lib/etcd", "/var/lib/containerd", "/var/lib/kubelet", "/var/log"]  # noqa: S108 - only measured


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "paths": {"type": "list", "elements": "path", "default": DEFAULT_PATHS},
            "version": {"type": "str", "default": ""},
            "service": {"type": "str", "default": ""},
            "probe": {"type": "bool", "default": False},
            "backups": {"type": "path", "default": ""},
            **restic.OPTION,
            "cluster": {"type": "str", "default": ""},
            "delegate_address": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": health_model.TIMEOUT_SECONDS},
            "support_bundle": {"type": "path", "default": ""},
        },
        supports_check_mode=True,
    )
    params = dict(module.params)
    del params["support_bundle"]  # for the action plugin
    options = health.Options(**params)
    finish(module, lambda: {"host": health.collect(SubprocessRunner(), Disk(), options).to_json()})


if __name__ == "__main__":
    main()
