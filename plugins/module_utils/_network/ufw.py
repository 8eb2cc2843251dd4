# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads and changes the rules of ufw. An entry is the arguments of the command that adds the rule."""

from __future__ import annotations

import re
from collections.abc import Sequence

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .firewall_rules import COMMAND_SECONDS, Entry, Request, canonical, rules

PROGRAM = "/usr/sbin/ufw"
COMMENT = "quorum.kubernetes"
# The files are read because `ufw status` lists nothing while ufw is disabled, and `ufw show added` merges IP families.
_RULE_FILES = [f"{folder}/{name}.rules" for folder in ("/etc/ufw", "/var/lib/ufw") for name in ("user", "user6")]
# Any action matches: adding a rule that differs only in its action or comment would replace the administrator's.
_RULE = re.compile(r"^### tuple ### (route:)?\S+ (\S+) (\S+) (\S+) any (\S+) in(?: comment=\w+)?$", re.MULTILINE)
_IPV6_ENABLED = re.compile(r"""^IPV6=["']?yes""", re.MULTILINE | re.IGNORECASE)
_ANY = "any"


class Ufw:
    """Implements `Firewall`."""

    name = "ufw"

    def __init__(self, runner: Runner, disk: Disk) -> None:
        self._runner, self._disk = runner, disk

    def is_active(self) -> bool:
        return self._disk.exists(PROGRAM) and "Status: active" in self._runner.run(["ufw", "status"], timeout=50).stdout

    def read(self) -> set[Entry]:
        text = "\n".join(map(self._disk.read, _RULE_FILES)) if self._disk.exists(PROGRAM) else ""
        return {
            _entry(source, target, protocol, port, route=bool(route))
            for route, protocol, port, target, source in _RULE.findall(text)
        }

    def needed(self, request: Request) -> set[Entry]:
        lacks_vrrp = any(one["protocol"] == "vrrp" for one in request["ports"]) and self._lacks_vrrp()
        entries = {
            _entry(source, _anywhere(source), _ANY if lacks_vrrp and not port else protocol, str(port or _ANY))
            for protocol, port, source in rules(request)
        }
        for cidr in map(canonical, request["pod_cidrs"]):
            anywhere = _anywhere(cidr)
            entries |= {_entry(cidr, anywhere), _entry(cidr, anywhere, route=True), _entry(anywhere, cidr, route=True)}
        has_ipv6 = _IPV6_ENABLED.search(self._disk.read("/etc/default/ufw"))
        return {entry for entry in entries if has_ipv6 or ":" not in "".join(entry)}

    def add(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            self._change(entry)

    def delete(self, entries: Sequence[Entry]) -> None:
        """ufw keeps a rule whose action or comment the administrator has changed."""
        for entry in entries:
            action = entry.index("allow")
            self._change([*entry[:action], "delete", *entry[action:]])

    def _change(self, arguments: Sequence[str]) -> None:
        # To delete a rule, ufw flushes its chains and fills them again. A hangup in between would lock out SSH.
        argv = ["setsid", "--wait", "ufw", *arguments, "comment", COMMENT]
        result = self._runner.run(argv, timeout=COMMAND_SECONDS)
        if not result.ok:
            problem = f"ufw {' '.join(arguments)} failed: {result.reason()}"
            raise QuorumError("E2951", problem, "check ufw status verbose, then run again")

    def _lacks_vrrp(self) -> bool:
        argv = ["ufw", "--dry-run", "allow", "to", _ANY, "proto", "vrrp"]
        return "Unsupported protocol" in self._runner.run(argv, timeout=50).stderr


def _anywhere(source: str) -> str:
    return "::/0" if ":" in source else "0.0.0.0/0"


def _entry(source: str, target: str, protocol: str = _ANY, port: str = _ANY, route: bool = False) -> Entry:
    words = [*(["route"] if route else []), "allow", "from", source, "to", target]
    return (*words, *(["port", port] if port != _ANY else []), *(["proto", protocol] if protocol != _ANY else []))
