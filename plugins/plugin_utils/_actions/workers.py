# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reduces the CPU time of Ansible's workers, which are forked for each task on each host."""

import gc
import os
from functools import cache

from ansible.plugins.loader import filter_loader

GC_THRESHOLD = 100_000
"""Allocations between garbage collections. With Python's defaults they take over 10 % of a run's CPU time."""


@cache
def tune() -> None:
    """Preload the filters, collect garbage less often, and exclude inherited objects from collection in workers."""
    filter_loader.get("quorum.kubernetes.to_toml")  # loading one filter compiles all filters of the collection
    gc.set_threshold(GC_THRESHOLD)
    os.register_at_fork(after_in_child=gc.freeze)
