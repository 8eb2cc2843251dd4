# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the errors, the warnings and their advice back from the output of a real run."""

from __future__ import annotations

import re
import shlex

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import (
    HostAction,
    Route,
    Run,
    SetVariable,
    Step,
)

from tests.support.recovery.administrator import Message

_MESSAGE = re.compile(r"\b([EW]\d{4}) ((?:(?!\\n|\b[EW]\d{4} ).)*)")
_HOSTS = re.compile(r"(?:(?:cp|w|etcd|lb)\d(?:, )?)*")


def messages(output: str) -> list[Message]:
    """Each distinct message, in the order of the output."""
    found = dict.fromkeys((code, text.rstrip('", }')) for code, text in _MESSAGE.findall(output))
    return [
        Message(code, f"{code} {text}", routes(text.partition(" Fix: ")[2]), _HOSTS.match(text)[0].split(", "))
        for code, text in found
    ]


def routes(fix: str) -> list[Route]:
    """The alternatives whose steps are all understood."""
    alternatives = re.split(r"\.(?: |$)|, or set kube_allow", fix)[0].split("; or ")
    parsed = ([_step(text) for text in one.split(", then ")] for one in alternatives)
    return [Route(*steps) for steps in parsed if all(steps)]


def _step(text: str) -> Step | None:
    if found := re.search(r"(?:^|, )run (\w+)\.yml(?: with)?((?: -\S+ \S+)*)$", text):
        words = shlex.split(found[2])
        options = list(zip(words[::2], words[1::2], strict=True))
        variables = dict(value.split("=", 1) for name, value in options if name == "-e")
        return Run(found[1], variables, **{name[2:]: value for name, value in options if name != "-e"})
    if found := re.search(r"(?:^|, )set (\w+) to '(.*)'(?: for (\S+))?$", text):
        return SetVariable(*found.groups(""))
    for action in HostAction:
        if found := re.search(f"(?:^|, ){action.value.format('(.*)')}$", text):
            return action.of() if found[1] == "the host" else action.of(*found[1].split(", "))
    return None
