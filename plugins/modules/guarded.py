# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: guarded
short_description: Run another module with a deadline (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - The action plugin of modules that have none of their own. It also stops the changes of a run that has lost a host.
  - No task calls it by this name.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options: {}
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `code` (on failure): the error code.
