# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kill a playbook run when a condition becomes true on a host, or right before a task."""

from __future__ import annotations

import signal
from pathlib import Path

from tests.support.hosts import remote
from tests.support.hosts.inventory import Host
from tests.support.runs.resume import Moment
from tests.support.sites.site import MINUTE, Site

CALLBACKS = Path(__file__).parent / "callbacks"
RUN_TIMEOUT = 20 * MINUTE
# With pipelining, a module is a Python interpreter without arguments.
_KILL_MODULES = """
for process in /proc/[0-9]*; do
  tr '\\0' ' ' <"$process/cmdline" | grep -qx '/usr/bin/python[0-9.]* ' && kill -KILL "${process#/proc/}"
done 2>/dev/null; true
"""


def kill_at(moment: Moment, site: Site, playbook: str, *arguments: str, modules_on: Host | None = None) -> float:
    """Kill a run and its workers when the condition becomes true, and return the elapsed seconds.

    Processes on the hosts keep running, except for the modules on `modules_on`. Raises WaitTimeoutError if the run
    finishes first.
    """
    try:
        with site.start(playbook, *arguments) as run:
            seconds = moment.wait(run)
            run.end(signal.SIGKILL)
            if modules_on:
                remote.output(modules_on, _KILL_MODULES)
    finally:
        moment.close()
    return seconds


def kill_before(play: str, task: str, site: Site, playbook: str, *arguments: str) -> float:
    """Kill a run right before the named task of the named play, and return the elapsed seconds.

    A callback does it, so nothing is running on a host at that time.
    """
    more = {"ANSIBLE_CALLBACK_PLUGINS": str(CALLBACKS), "QUORUM_STRIKE_PLAY": play, "QUORUM_STRIKE_TASK": task}
    with site.start(playbook, *arguments, more=more) as run:
        outcome = run.wait(RUN_TIMEOUT)
        assert outcome.rc == -signal.SIGKILL, run.tail()
    return outcome.seconds
