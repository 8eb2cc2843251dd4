# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: skipped_host
short_description: Count a host as unreachable (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - The playbooks end with it for each host that they had to skip, so that C(ansible-playbook) exits with status 4.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options: {}
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `code`: the code of the warning.
