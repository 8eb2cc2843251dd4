# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds inventory sources that Ansible skipped, entirely or in part. Ansible only warns and continues without them.

Inventory scripts and plugins are never run a second time.
"""

import codecs
import os
import re
import shlex
from collections.abc import Iterator, Sequence

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.inventory import manager
from ansible.parsing.dataloader import DataLoader
from ansible.utils.path import unfrackpath

from .._inventory.model import SkippedSource
from .._inventory.variables import GROUPS
from . import inventory_ini, inventory_parser, inventory_yaml, skipped_variables
from .ansible_types import TaskVars
from .play_variables import VariablesOf

# File types. INI, TOML and YAML are also names of inventory plugins; UTF_8_BOM and UTF_16 are also Python codecs.
INI, TOML, YAML, UTF_8_BOM, UTF_16, SCRIPT, BINARY = "ini", "toml", "yaml", "utf-8-sig", "utf-16", "script", "binary"

_HEAD_BYTES = 1 << 16  # enough to detect the type; a backup next to the inventory may be very large
_DEFAULT_SOURCE = "/etc/ansible/hosts"
_NO_HOSTS = "has no hosts"
_NOT_AN_INVENTORY = re.compile(r"(^|/)README[^/]*$|\.j2$")


def unread(
    task_vars: TaskVars, loader: DataLoader, variables_of: VariablesOf | None = None
) -> tuple[SkippedSource, ...]:
    """Find the files and entries that Ansible skipped."""
    sources = [
        str(source) if "," in source else unfrackpath(str(source), follow=False)
        for source in task_vars.get("ansible_inventory_sources") or ()
    ]
    if sources == [_DEFAULT_SOURCE] and task_vars["groups"].get("all") and not os.path.exists(_DEFAULT_SOURCE):
        sources = []  # no inventory was given, and the hosts come from add_host
    variables_of = variables_of or task_vars["hostvars"].raw_get
    checker = _Checker(task_vars["hostvars"]._inventory, loader)
    problems = [problem for source in sources for problem in checker.check_source(source, sources)]
    if task_vars["groups"].get("all"):  # an empty source is harmless if another one has hosts
        problems = [problem._replace(code="W0127") if problem.message == _NO_HOSTS else problem for problem in problems]
    for further_problems in (
        checker.invisible_characters(),
        skipped_variables.next_to_playbook(task_vars, loader, sources, variables_of),
        skipped_variables.find(task_vars, loader, sources, checker.parsed, variables_of),
    ):
        problems += [] if any(problem.is_fatal for problem in problems) else further_problems
    return tuple(problem._replace(file=_relative(problem.file)) for problem in problems)


def groups(task_vars: TaskVars) -> dict[str, list[str]]:
    """All groups, without the hosts that Ansible picked up from files it then rejected, such as a README."""
    inventory = task_vars["hostvars"]._inventory
    parsed = (None, *inventory._inventory.processed_sources)
    ungrouped = inventory.groups["ungrouped"].hosts
    stray = {host.name for host in ungrouped if host.vars.get("inventory_file") not in parsed}
    return {name: [host for host in members if host not in stray] for name, members in task_vars["groups"].items()}


class _Checker:
    """Compares the files on disk with what Ansible has parsed."""

    def __init__(self, inventory: manager.InventoryManager, loader: DataLoader) -> None:
        self._loader = loader
        self._groups, self._hosts = inventory.groups, inventory.hosts
        self.parsed: frozenset[str] = frozenset(filter(None, inventory._inventory.processed_sources))

    def check_source(self, source: str, sources: Sequence[str]) -> Iterator[SkippedSource]:
        """Check a file, all files of a directory, or a host list."""
        if "," in source and not os.path.exists(source):
            if any(os.path.isfile(part.strip()) for part in source.split(",")):
                yield SkippedSource(
                    source,
                    0,
                    "contains a comma, so Ansible reads it as a list of hosts",
                    "pass each file with its own -i",
                )
            return
        files = [path for path in _files(source) if _first_entry(path)]
        if not files and not _only_provides_variables(source, sources):
            yield SkippedSource(source, 0, _NO_HOSTS, "add hosts to it, or remove it from -i", code="E0119")
        for path in files:
            if os.path.isfile(path):  # a pipe cannot be read twice
                yield from self._check_file(path, source)
            elif path not in self.parsed and not os.path.exists(path):
                fix = "correct the path in -i, ansible.cfg or ANSIBLE_INVENTORY"
                if path == _DEFAULT_SOURCE:
                    fix = "pass your inventory, for example with -i inventory.ini"
                yield SkippedSource(path, 0, "does not exist", fix, code="E0119")

    def invisible_characters(self) -> Iterator[SkippedSource]:
        """Lines with an unprintable character, such as a no-break space, in the name of a host, group or variable."""
        owners = (*self._groups.values(), *self._hosts.values())
        names = {str(name) for owner in owners for name in (owner.name, *owner.vars) if not str(name).isprintable()}
        for path in sorted(filter(os.path.isfile, self.parsed)) if names else ():
            with open(path, encoding="utf-8", errors="replace") as stream:
                for number, line in enumerate(stream, 1):
                    if any(name in line for name in names):
                        yield SkippedSource(path, number, "has an invisible character in a name", "retype this line")

    def _check_file(self, path: str, source: str) -> list[SkippedSource]:
        is_parsed = path in self.parsed
        try:
            kind = _file_type(path)
            if is_parsed and kind in (TOML, SCRIPT):
                return []
            text = self._text(path, kind)
        except (OSError, AnsibleError) as error:
            return [
                SkippedSource(
                    path,
                    0,
                    f"cannot be opened: {error}",
                    "make it readable, or pass the right vault password with --ask-vault-pass",
                )
            ]
        if path != source and kind != SCRIPT and not self._looks_like_inventory(path, text, source):
            return []
        if kind in (BINARY, UTF_8_BOM, UTF_16):
            message = "is not a UTF-8 text file" if kind == BINARY else "starts with a byte order mark (BOM)"
            return [SkippedSource(path, 0, message, "save it as UTF-8 without a BOM")]
        argument = shlex.quote(_relative(path))
        debug_fix = f"run `ansible-inventory --list -i {argument}` to see why"
        if kind == SCRIPT:
            return [SkippedSource(path, 0, "is an inventory script that failed", debug_fix, code="E0120")]
        if text.startswith("#!"):
            return [SkippedSource(path, 0, "is a script that is not executable", f"chmod +x {argument}", code="E0120")]
        problems = list(inventory_ini.problems(path, text)) if kind == INI and is_parsed else []
        if kind == YAML:
            problems = inventory_yaml.problems(
                path, text, [name for name in self._groups if self._is_defined(name, path)]
            )
        if is_parsed or any(problem.is_fatal for problem in problems):
            return problems
        if kind == YAML and re.search("^plugin:", text, re.MULTILINE):
            return [
                *problems,
                SkippedSource(path, 0, "configures an inventory plugin that failed", debug_fix, code="E0120"),
            ]
        parse_problem = inventory_parser.parse_error(kind, path, self._loader, self._groups)
        return [*problems, parse_problem or SkippedSource(path, 0, "was not parsed by any inventory plugin", debug_fix)]

    def _text(self, path: str, kind: str) -> str:
        if kind in (SCRIPT, BINARY):
            return ""
        return str(self._loader.get_text_file_contents(path, kind if kind in (UTF_8_BOM, UTF_16) else None))

    def _looks_like_inventory(self, path: str, text: str, source: str) -> bool:
        """Whether a file in an inventory directory describes hosts, and is not a playbook or a Kubernetes manifest."""
        options = context.CLIARGS.get("extra_vars") or ()
        is_extra_vars = any(option[:1] == "@" and os.path.abspath(option[1:]) == path for option in options)
        if is_extra_vars or _NOT_AN_INVENTORY.search(path) or _first_entry(path).startswith("- "):
            return False
        cluster_groups = [
            name for name, group in self._groups.items() if {name, *map(str, group.get_ancestors())} & {*GROUPS}
        ]
        names = "|".join(map(re.escape, {"all", *GROUPS, *cluster_groups}))
        pattern = rf"^\s*\[({names})(:\w+)?\]|^({names}|plugin):|^\s+(hosts|children):\s*$|\bansible_\w+\s*[=:]"
        if os.path.dirname(path) == source:  # subdirectories may hold role variables
            pattern += r"|^kube_\w+:"
        return bool(re.search(pattern, text, re.MULTILINE)) and not re.search("^apiVersion:", text, re.MULTILINE)

    def _is_defined(self, name: str, path: str) -> bool:
        """Whether a group has content, or may be defined by a source other than `path`."""
        group = self._groups[name]
        return bool(group.hosts or group.child_groups or group.vars) or any(
            (kind := _file_type(other)) == SCRIPT
            or re.search(rf"^plugin:|(?<![\w.-]){re.escape(name)}(?![\w.-])", self._text(other, kind), re.MULTILINE)
            for other in filter(os.path.isfile, self.parsed - {path})
        )


def _files(path: str) -> Iterator[str]:
    """The file itself, or all files of a directory that Ansible tries to parse."""
    if not os.path.isdir(path):
        yield path
        return
    for name in sorted(os.listdir(path)):
        if not manager.IGNORED.search(os.fsencode(name)):
            yield from _files(os.path.join(path, name))


def _file_type(path: str) -> str:
    with open(path, "rb") as stream:
        head = stream.read(_HEAD_BYTES)
    extension = os.path.splitext(path)[1]
    if head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return UTF_16
    if head.startswith((b"#!", b"\x7fELF")) and os.access(path, os.X_OK):
        return SCRIPT
    if b"\0" in head:
        return BINARY
    if extension in constants.YAML_FILENAME_EXTENSIONS:
        return YAML
    if not extension and re.match(r"{|[^[\s]+:(\s|$)", _first_entry(path)):
        return YAML
    if head.startswith(codecs.BOM_UTF8):
        return UTF_8_BOM
    return TOML if extension == ".toml" else INI


def _first_entry(path: str) -> str:
    """The first line that is not a comment; "?" if the file cannot be read."""
    if not os.path.isfile(path) or not os.access(path, os.R_OK):
        return "?"
    with open(path, encoding="utf-8", errors="replace") as stream:
        lines = (line.strip() for line in stream)
        return next((line for line in lines if line and not line.startswith(("#", ";", "---"))), "")


def _only_provides_variables(source: str, sources: Sequence[str]) -> bool:
    """Whether a source without hosts was passed for its group_vars or host_vars, which no other source provides."""
    directory, *other_directories = (
        path if os.path.isdir(path) else os.path.dirname(path)
        for path in (source, *(other for other in sources if other != source))
    )
    has_variables = any(os.path.isdir(os.path.join(directory, name)) for name in ("group_vars", "host_vars"))
    return has_variables and bool(other_directories) and directory not in other_directories


def _relative(path: str) -> str:
    return path.removeprefix(os.path.join(os.getcwd(), ""))
