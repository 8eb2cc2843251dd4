# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lets the kubelet delay a shutdown for its whole grace period.

The kubelet raises systemd-logind's InhibitDelayMaxSec with a drop-in. The drop-in of unattended-upgrades sorts later
and wins, and the kubelet then runs without graceful shutdown. An empty file of the same name masks that drop-in.
"""

from __future__ import annotations

from collections.abc import Mapping

from .documents import seconds
from .drift import mappings_at

KUBELET_DROP_IN = "/etc/systemd/logind.conf.d/99-kubelet.conf"
_NAME = "systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf"
VENDOR_DROP_IN, VENDOR_SECONDS = f"/usr/lib/{_NAME}", 30
# Not in /etc, where an administrator may have a file of this name. That one takes precedence.
MASK = f"/usr/local/lib/{_NAME}"


def grace_period(config: Mapping[str, object]) -> float:
    """The seconds by which a kubelet with this configuration delays a shutdown."""
    stages = (
        one.get("shutdownGracePeriodSeconds") for one in mappings_at(config, ["shutdownGracePeriodByPodPriority"])
    )
    return sum(one for one in stages if isinstance(one, int)) or seconds(config.get("shutdownGracePeriod")) or 0
