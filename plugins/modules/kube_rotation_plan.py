# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_rotation_plan
short_description: Decide the next stage of a key rotation
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Fails if a host is missing, or if a key cannot be rotated.
  - Reads the facts of the role C(preflight), and the result of M(quorum.kubernetes.kube_rotation) with C(step=inspect),
    which each host of the play must have registered as C(__rotate_host).
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  names:
    description: Comma-separated keys to rotate, or V(all). If empty, a rotation must be in progress.
    type: str
    default: ''
  confirmed:
    description: Whether to continue after the pause.
    type: bool
    default: false
  abandon:
    description: Whether to return to the old keys.
    type: bool
    default: false
  jwks_pause:
    description:
      - Whether to pause before a new service account key signs tokens, unless the rotation is O(confirmed).
      - V(auto) pauses if the URL of the issuer or its JWKS is not one of the API server.
    type: str
    choices: [auto, always, never]
    default: never
"""

EXAMPLES = r"""
- name: Plan the rotation of the cluster CA
  quorum.kubernetes.kube_rotation_plan:
    names: ca
  run_once: true
"""

RETURN = r"""
lines:
  description: The remaining stages, and what each restarts.
  returned: success
  type: list
  elements: str
plan:
  description: The next stage.
  returned: success
  type: dict
  contains:
    stage: {type: str, description: "A step of M(quorum.kubernetes.kube_rotation), or a pause: V(jwks) or V(pause)."}
    names: {type: list, elements: str, description: "The keys that are rotated."}
    hosts: {type: list, elements: str, description: "The hosts that have not finished the stage, in rollout order."}
    one_by_one: {type: int, description: "How many of these go one at a time. The others go in batches."}
    restarts: {type: dict, description: "The components that restart, by host."}
    scanner: {type: str, description: "The control plane that checks the Secrets in etcd."}
    started: {type: bool, description: "Whether a host has started the stage."}
    abandoned: {type: bool, description: "Whether the cluster returns to the old keys."}
    resume_after: {type: str, description: "The last stage that an abandoned rotation skips."}
"""
