# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_rotation_keys
short_description: Generate the new keys of a rotation, and sign the new certificates (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on the controller and writes no file. Run it with C(no_log), because the result contains private keys.
  - Reads the result of M(quorum.kubernetes.kube_rotation) with C(step=request), which each host of the play must have
    registered as C(__rotate_request).
  - Uses the CAs in C(kube_certificate_authorities), and generates self-signed ones for the others.
options:
  step:
    description:
      - The step of M(quorum.kubernetes.kube_rotation) that gets the result.
      - V(prepare) generates the new keys.
      - V(admit) selects the keys that each host of the play needs to join during a rotation. It reads no request.
      - V(enroll) signs the requests of these hosts with the old and the new CAs.
    type: str
    choices: [prepare, admit, enroll]
    default: prepare
  exports:
    description: The results C(shared) of the external etcd hosts and, except for V(prepare), of one control plane.
    type: dict
    default: {}
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - rotation_id (for the step prepare): a random identifier of this set of keys.
# - issued: the new keys and certificates by host. A worker gets no private key.
# - old: the old keys and certificates that each host lacks.
