# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The systemd timer that runs renewal_job."""

from __future__ import annotations

import math
from functools import lru_cache

from .._core import paths
from .._host import timers, zipapp
from .._pki.certificates import DAY
from . import renewal, renewal_job

DESCRIPTION = "Renew the Kubernetes control plane certificates"
#: A lifetime of fewer days than this gets that many runs, whatever the schedule says.
RUNS_PER_LIFETIME = 16


@lru_cache(maxsize=1)  # called with the same arguments for every control plane
def build(schedule: str, days: int, validity: str, algorithm: str) -> timers.Timer:
    """Build the timer. Its service is not sandboxed, as it needs the CA keys, the container runtime and systemctl."""
    name = paths.RENEWAL_UNIT
    service = f"""# Ansible managed

[Unit]
Description={DESCRIPTION}
Wants=network-online.target
After=network-online.target time-sync.target kubelet.service

[Service]
Type=oneshot
ExecStart=/usr/bin/python3 -I {timers.paths_of(name).program} \\
  --days={days} --validity={validity} --algorithm={algorithm}
TimeoutStartSec=1h
# For kubectl's cache.
RuntimeDirectory={name}
Environment=HOME=/run/{name}
"""
    unit = timers.timer_unit(DESCRIPTION, schedule)
    if (interval := math.ceil(renewal.lifetime(validity) / RUNS_PER_LIFETIME)) < DAY:
        unit = timers.timer_unit(DESCRIPTION, schedule, "0", interval)
    return timers.Timer(name, schedule, zipapp.build(renewal_job), service, unit)
