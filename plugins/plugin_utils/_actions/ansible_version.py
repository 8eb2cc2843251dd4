# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stops a run on an ansible-core that is too old. For `requires_ansible`, Ansible itself only warns."""

from __future__ import annotations

import sys

from ansible import constants, release
from ansible.utils.display import Display

MINIMUM = (2, 19)


def require_supported() -> None:
    """Exit with one line. Ansible would report an exception as an undefined variable in a task file."""
    if tuple(map(int, release.__version__.split(".")[:2])) >= MINIMUM:
        return
    minimum = ".".join(map(str, MINIMUM))
    message = (
        f"E0922 ansible-core {release.__version__} is too old: this collection needs {minimum} or later. "
        f"Fix: activate your virtual environment, or create one and run pip install 'ansible-core>={minimum}'."
    )
    Display().display(message, color=constants.COLOR_ERROR, stderr=True)
    sys.exit(1)
