# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_rotation_plan
short_description: Decide the next stage of a key rotation (internal)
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
# Not part of the stable interface.
"""

# Returns:
# - lines: the remaining stages, and what each restarts.
# - plan: the next stage, as a `Plan` of module_utils/_rotation/planner.py.
