# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Samples the processes of a lab node from the host, where they are all visible."""

import re
import time
from collections import Counter
from pathlib import Path

_OWN_UNIT = re.compile(r"/quorum-[\w-]+\.service")


def _read(pid: int, name: str) -> str:
    try:
        return Path(f"/proc/{pid}/{name}").read_text(encoding="utf-8", errors="replace").strip()
    except OSError:
        return ""


def _children(pid: int) -> list[int]:
    try:
        threads = [path.name for path in Path(f"/proc/{pid}/task").iterdir()]
    except OSError:
        return []
    return [int(child) for thread in threads for child in _read(pid, f"task/{thread}/children").split()]


def _tree(roots: list[int]) -> list[int]:
    return [pid for root in roots for pid in (root, *_tree(_children(root)))]


def _is_sshd(pid: int) -> bool:
    return _read(pid, "comm").startswith("sshd")


def of_collection(init: int) -> list[int]:
    """Return what runs in SSH sessions and in the collection's systemd units, on the node with this init process."""
    roots = [pid for pid in _children(init) if _is_sshd(pid) or _OWN_UNIT.search(_read(pid, "cgroup"))]
    return [pid for pid in _tree(roots) if not _is_sshd(pid)]


def resident_kib(pids: list[int], field: str = "VmRSS") -> Counter[str]:
    """Sum a field of /proc/PID/status by command name."""
    sizes: Counter[str] = Counter()
    for status in (_read(pid, "status") for pid in pids):
        if found := re.search(rf"^{field}:\s+(\d+)", status, re.MULTILINE):
            sizes[status.split()[1]] += int(found[1])
    return sizes


def busy_cores(init: int, seconds: float) -> float:
    """Return the CPU use of a node during this time."""

    def ticks() -> Counter[int]:  # utime and stime, in hundredths of a second
        return Counter({pid: sum(map(int, _read(pid, "stat").rpartition(")")[2].split()[11:13])) for pid in pids})

    pids = _tree([init])
    before = ticks()
    time.sleep(seconds)
    return (ticks() - before).total() / 100 / seconds
