# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# This is the documentation of the action plugin of the same name, which does the work on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
short_description: Check the hosts and plan what each of them has to do
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Takes the inventory and the facts of M(quorum.kubernetes.kubeadm_info) from all hosts, registered as
    C(__preflight_info).
  - Checks the hosts (operating system, memory, clocks, ports, addresses). If a cluster exists, checks that the
    inventory changes nothing that cannot be changed. Prints every error and warning as one line, as
    M(quorum.kubernetes.validate_inventory) does.
  - Returns the plan for the rest of the playbook. Connects to no host.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  purpose:
    description:
      - What the playbook does, which decides what is checked. V(build) adds hosts to the cluster, V(upgrade) changes
        its version, V(restore) puts data back, V(maintain) does none of these.
    type: str
    choices: [build, upgrade, maintain, restore]
    default: build
"""

EXAMPLES = r"""
- name: Plan what each host has to do
  quorum.kubernetes.cluster_plan:
  run_once: true
  register: __preflight_plan
"""

RETURN = r"""
findings:
  description: The warnings, one line each. With errors the task fails.
  returned: success
  type: list
  elements: str
allowed:
  description: Errors that a C(kube_allow_*) variable allows, one line each.
  returned: success
  type: list
  elements: str
plan:
  description: The settings of the cluster, and what each host has to do.
  returned: success
  type: dict
  contains:
    first_control_plane:
      description: The control plane through which the cluster is asked and changed.
      type: str
    initialized:
      description: Whether a cluster exists.
      type: bool
    endpoint:
      description: The API's endpoint as host:port.
      type: str
    endpoint_kind:
      description: The kind of the endpoint, V(user), V(vip), V(load_balancer), V(local) or V(direct).
      type: str
    admin_endpoint:
      description: The endpoint of the administrator's kubeconfig.
      type: str
    admin_host:
      description: The control plane whose kubeconfig the administrator gets.
      type: str
    api_server_sans:
      description: More names for the API servers' certificates.
      type: list
      elements: str
    ca_cert_hash:
      description: SHA-256 of the cluster CA's public key, null if there is no cluster.
      type: str
    images:
      description: Images that are pulled before kubeadm runs, for C(control_plane) and C(worker).
      type: dict
    load_balancer:
      description: Settings of haproxy and keepalived.
      type: dict
    etcd:
      description: >-
        Whether etcd is external, its version, its members and their URLs, and the hosts with a timer for snapshots.
      type: dict
    versions:
      description: Versions and the names derived from them.
      type: dict
    nodes:
      description: Labels and taints of every node.
      type: list
      elements: dict
    rollout_order:
      description: The hosts that are in service, in the order in which changed host settings are rolled out.
      type: list
      elements: str
    postponed:
      description: >-
        Hosts whose changed settings wait for the next run, because this run replaces a lost control plane, or because
        C(--limit) leaves out all control planes.
      type: list
      elements: str
    hosts:
      description: For each host its node name, addresses, roles, state and action.
      type: dict
"""
