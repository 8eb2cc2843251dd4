# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Makes Ansible's workers cheaper. Each is a copy of the process of the run, and ends after one task on one host."""

from __future__ import annotations

import gc
import os
from functools import cache

from ansible.plugins.loader import filter_loader

NEW_OBJECTS = 100_000
"""After so many Python looks for garbage. With its own 700 that takes a tenth of a run."""


@cache
def spare() -> None:
    """Do once what each worker would do, and let it look for garbage seldom, and only among what it makes."""
    filter_loader.get("quorum.kubernetes.to_toml")  # for one filter Ansible compiles all of the collection
    gc.set_threshold(NEW_OBJECTS)
    os.register_at_fork(after_in_child=gc.freeze)
