# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lays out messages for a terminal. They are parsed, because advice from a host or a role arrives only as text."""

import os
import re
import shlex
import shutil
import sys
import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import ClassVar, Self

from .timeline_text import NAMESPACE

# Options of ansible-playbook that any playbook needs to read the inventory and reach the hosts.
_ACCESS_OPTIONS = {
    "inventory": "-i",
    "remote_user": "-u",
    "private_key_file": "--private-key",
    "ask_pass": "-k",
    "become_ask_pass": "-K",
    "become_password_file": "--become-password-file",
    "connection_password_file": "--connection-password-file",
    "ask_vault_pass": "-J",
    "vault_ids": "--vault-id",
    "vault_password_files": "--vault-password-file",
}
_GLUE = "\0"  # stands for a space at which no line may break
_WORD = r"""(?:'[^']*'|"[^"]*"|[^\s'"().,;:]|[.,:](?=[^\s)]))+"""  # of a shell, without the sentence's punctuation
_OPTION = rf"(?:(?:-e|--limit|--tags) {_WORD}|--check|--diff)"
_BRACES = r"\{(?:[^{}]|\{[^{}]*\})*\}"
_PROGRAM = (
    "ansible-[a-z]+|apt-get|apt-mark|chmod|dnf|docker|kubeadm|modprobe|swapoff|systemd-analyze"
    "|(?:cri|etcd|hostname|journal|kube|sys|system)ctl"
)
_PROSE = "a|and|are|as|cannot|does|first|for|has|if|in|is|of|on|or|shows|that|the|to|when|which|with"
_UNBREAKABLE = re.compile(
    rf"""`[^`]+`|(?<!\w)'[^']+'(?!\w)|{_BRACES}|\bkube_\w+: (?:{_BRACES}|\[.*?\]|true|false)"""
    rf"|\b(?:{_PROGRAM})(?: (?!(?:{_PROSE}) ){_WORD})+"
    rf"|(?:\w+\.yml )?(?<![\w-]){_OPTION}(?: {_OPTION})*"
)
_FIX = re.compile(r"(?:^| )Fix: ")
_ALTERNATIVE = re.compile(r"; or,? |, or (?=set kube_|run )")
# A playbook at the end of a step. Words after it could restrict it: "run cluster.yml with the current kube_version".
_RUN = re.compile(rf"\b([Rr]un) (\w+)\.yml(?: again)?(?: with)?((?: {_OPTION})*)(?:\.?$|[.;] |, (?=then |which ))")
_FIRST_COLUMN = re.compile(r" *\S.{0,12}?  +")


@dataclass(frozen=True)
class Layout:
    """`playbook` is the collection's playbook that is running, if known, and `options` are Ansible's parsed options.

    Without a `width`, as in a pipe, each message remains one line.
    """

    width: int = 0
    playbook: str = ""
    options: Mapping[str, object] = field(default_factory=dict)

    #: Set by the timeline callback. Workers, which print findings themselves, inherit it.
    current: ClassVar[Layout]  # pylint: disable=undefined-variable  # annotations are lazy

    @classmethod
    def of_terminal(cls, playbook: str, options: Mapping[str, object]) -> Self:
        is_terminal = sys.stdout.isatty() and sys.stderr.isatty()
        return cls(shutil.get_terminal_size().columns if is_terminal else 0, playbook, options)

    def format(self, message: str) -> str:
        """Return the problem, then each alternative of its fix. Commands are never broken."""
        if not self.width:
            return message
        return "\n".join("\n".join(self._lines(line)) for line in message.split("\n"))

    def _lines(self, line: str) -> Iterator[str]:
        indent = " " * (len(line) - len(line.lstrip()))
        problem, *fixes = _FIX.split(line.strip())
        if problem:
            column = _FIRST_COLUMN.match(line)
            yield from self._steps(problem, indent, " " * column.end() if column else f"{indent}  ")
            indent += "  "
        for fix in fixes:
            for number, alternative in enumerate(_ALTERNATIVE.split(_glued(fix))):
                label = " or: " if number else "Fix: "
                yield from self._steps(alternative.replace(_GLUE, " "), indent + label, indent + " " * len(label))

    def _steps(self, text: str, first: str, indent: str) -> Iterator[str]:
        start = 0
        for run in _RUN.finditer(text):
            if command := self._command(run[2]):
                yield from self._wrap(text[start : run.end(1)], first, indent)
                yield f"{indent}  {command}{run[3]}"
                start, first = run.end(), indent
        yield from self._wrap(text[start:], first, indent)

    def _wrap(self, text: str, first: str, indent: str) -> list[str]:
        wrapper = textwrap.TextWrapper(self.width, first, indent, break_long_words=False, break_on_hyphens=False)
        return [line.replace(_GLUE, " ") for line in wrapper.wrap(_glued(text))]

    def _command(self, playbook: str) -> str:
        """The command for a playbook. Values of -e are never repeated: they may be secrets or confirmations."""
        variables = self._values("extra_vars")
        files = [value for value in variables if value.startswith("@")]
        is_restricted = any(map(self._values, ("subset", "check", "skip_tags"))) or {*self._values("tags")} - {"all"}
        if self.playbook in (playbook, "") and (is_restricted or variables != files):
            return ""  # it would look like this run, but do more: an upgrade instead of a trial
        words = ["ansible-playbook"]
        for name, flag in _ACCESS_OPTIONS.items():
            for value in self._values(name):
                words += [flag] if self.options[name] is True else [flag, value.removeprefix(os.getcwd() + os.sep)]
        return shlex.join([*words, *(word for file in files for word in ("-e", file)), NAMESPACE + playbook])

    def _values(self, option: str) -> list[str]:
        value = self.options.get(option) or ()
        return [str(one) for one in value] if isinstance(value, list | tuple) else [str(value)]


Layout.current = Layout()


def _glued(text: str) -> str:
    return _UNBREAKABLE.sub(lambda found: found[0].replace(" ", _GLUE), text)
