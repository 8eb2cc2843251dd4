# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lets containers reboot like machines: they start again after a shutdown, and each boot has its own ID."""

import contextlib
import threading
from collections.abc import Iterator, Sequence
from pathlib import Path

from lab.nodes import container_name
from lab.podman import podman

_POLL_SECONDS = 0.5
_SETUP = """
cat >/usr/local/sbin/lab-boot <<'END'
cat /proc/sys/kernel/random/uuid >/run/lab-boot-id
mount --bind /run/lab-boot-id /proc/sys/kernel/random/boot_id
# The container has a new MAC address, which the gateway learns from this.
ping -c 1 -W 1 "$(ip route show default | cut -d ' ' -f 3)" || true
END
mkdir -p /etc/systemd/system/lab-node.service.d /etc/systemd/system.conf.d
printf '[Service]\\nExecStart=/bin/sh -e /usr/local/sbin/lab-boot\\n' >/etc/systemd/system/lab-node.service.d/boot.conf
# At the end of a shutdown, systemd waits this long for containerd's shims, which ignore SIGTERM.
printf '[Manager]\\nDefaultTimeoutStopSec=5s\\n' >/etc/systemd/system.conf.d/lab.conf
systemctl daemon-reload
[ -e /run/lab-boot-id ] || sh -e /usr/local/sbin/lab-boot
"""


@contextlib.contextmanager
def enabled(cluster: str, nodes: Sequence[str]) -> Iterator[set[str]]:
    """Start nodes that shut down while the block runs, except while they are in the yielded set."""
    stay_off: set[str] = set()
    ended = threading.Event()

    def supervise(node: str) -> None:
        name = container_name(cluster, node)
        init = _init_process(name)
        while not ended.wait(_POLL_SECONDS):
            if not init.exists() and node not in stay_off:
                podman("wait", name)
                podman("start", name)
                init = _init_process(name)

    threads = [threading.Thread(target=supervise, args=[node], daemon=True) for node in nodes]
    for node, thread in zip(nodes, threads, strict=True):
        podman("exec", container_name(cluster, node), "sh", "-ec", _SETUP)
        thread.start()
    try:
        yield stay_off
    finally:
        ended.set()
        for thread in threads:
            thread.join()


def _init_process(container: str) -> Path:
    return Path("/proc") / podman("inspect", "--format={{.State.Pid}}", container).strip()
