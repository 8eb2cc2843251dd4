# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Drops packets to the CNI plugin's tunnel port, unless their source or destination is allowed.

The rules are in the table mangle, where no ACCEPT rule of a firewall or a CNI plugin can precede them. A unit loads
them before the kubelet starts, so a new node needs iptables only by then.
"""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterable
from functools import cache
from typing import TypedDict

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._host import files
from .firewall_rules import canonical

CHAIN, UNIT, RULES = "QUORUM-TUNNEL", "quorum-tunnel-filter.service", "/etc/quorum-tunnel-filter.rules"
UNIT_FILE, UNIT_LINK = f"/etc/systemd/system/{UNIT}", f"/etc/systemd/system/kubelet.service.wants/{UNIT}"
IPTABLES = "/usr/sbin/iptables"
_JUMP = f"INPUT -p udp -j {CHAIN}"
_ALLOWED = slice(3, -3)  # the lines of `rules` that allow an address
UNIT_TEXT = f"""# Ansible managed (quorum.kubernetes)
[Unit]
Description=Filter for the tunnel port of the pod network
ConditionPathExists={IPTABLES}
After=firewalld.service ip6tables.service iptables.service netfilter-persistent.service nftables.service ufw.service
Before=kubelet.service

[Install]
WantedBy=kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=iptables-restore --wait --noflush {RULES}
ExecStart=-ip6tables-restore --wait --noflush {RULES}
""" + "".join(
    f"ExecStopPost=-{program} --wait -t mangle {command}\n"
    for program in ("iptables", "ip6tables")
    for command in (f"-D {_JUMP}", f"-F {CHAIN}", f"-X {CHAIN}")
)


class State(TypedDict):
    """The fact `tunnel_filter`. `fingerprint` is empty if there is no filter."""

    fingerprint: str
    has_sources: bool


def rules(port: int, sources: Iterable[str], destinations: Iterable[str]) -> str:
    """The input for both iptables-restore and ip6tables-restore. Each skips the lines of the other IP family."""
    allowed = {*(_allow("-s", one) for one in sources), *(_allow("-d", one) for one in destinations)}
    lines = ["*mangle", f":{CHAIN} - [0:0]", f"-A {CHAIN} -p udp -m udp ! --dport {port} -j RETURN", *sorted(allowed)]
    return "\n".join([*lines, f"-A {CHAIN} -j DROP", f"-A {_JUMP}", "COMMIT", ""])


@cache  # the plan needs the same sources for every node
def _allow(side: str, cidr: str) -> str:
    return f"-{6 if ':' in cidr else 4} -A {CHAIN} {side} {canonical(cidr)} -j RETURN"


def fingerprint(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16] if text else ""


def state(runner: Runner, disk: Disk) -> State:
    if not disk.exists(UNIT_FILE):
        return State(fingerprint="", has_sources=False)
    text = disk.read(RULES)
    return State(fingerprint=fingerprint(text) if _is_active(runner, disk) else "inactive", has_sources=" -s " in text)


def _is_active(runner: Runner, disk: Disk) -> bool:
    """Whether the unit is enabled, and the kernel has the rules of the file."""
    if disk.read(UNIT_FILE) != UNIT_TEXT or not disk.exists(UNIT_LINK) or not disk.has_content(RULES):
        return False
    families = {"4": "iptables", **({"6": "ip6tables"} if disk.exists("/proc/net/if_inet6") else {})}
    for family, program in families.items() if disk.exists(IPTABLES) else ():
        saved = runner.run([f"{program}-save", "-t", "mangle"], timeout=20).stdout
        loaded = re.sub(r"(?<= )([\d.]+)/32|/128", r"\1", saved).splitlines()
        if not set(re.findall(rf"^(?:-{family} )?(-A .*)", disk.read(RULES), re.MULTILINE)) <= set(loaded):
            return False
    return True


def apply(runner: Runner, disk: Disk, desired: str, prune: bool, check_mode: bool) -> list[str]:
    """Load these rules, and return the steps. Without `prune`, what was allowed before stays allowed."""
    old, lines = disk.read(RULES).splitlines(), desired.splitlines()
    if not prune:
        lines[_ALLOWED] = sorted({*lines[_ALLOWED], *(line for line in old if line.startswith(("-4 ", "-6 ")))})
    if lines == old and _is_active(runner, disk):
        return []
    steps = [f"iptables: remove {line}" for line in sorted(set(old).difference(lines)) if "-A " in line]
    steps += [f"iptables: add {line}" for line in sorted(set(lines).difference(old)) if "-A " in line]
    if not check_mode:
        for path, text in ((UNIT_FILE, UNIT_TEXT), (RULES, "\n".join([*lines, ""]))):
            files.replace(disk.path(path), text.encode(), lambda new: os.chmod(new, 0o644))
        fix = f"read journalctl -u {UNIT}, or set kube_firewall: none"
        for command in (["daemon-reload"], ["enable", UNIT], ["restart", UNIT]):
            run_checked(runner, ["systemctl", *command], "E2951", fix, timeout=120)
        if not _is_active(runner, disk):
            raise QuorumError("E2951", f"the rules in {RULES} were not loaded", fix)
    return [*steps, f"restart {UNIT}"]


def remove(runner: Runner, disk: Disk, check_mode: bool) -> list[str]:
    """Remove the unit and its rules, and return the steps."""
    if not disk.exists(UNIT_FILE):
        return []
    if not check_mode:
        run_checked(runner, ["systemctl", "disable", "--now", UNIT], "E2407", timeout=60)
        for path in (RULES, UNIT_FILE):
            disk.remove(path)
        run_checked(runner, ["systemctl", "daemon-reload"], "E2407", timeout=60)
    return [f"remove {UNIT}"]
