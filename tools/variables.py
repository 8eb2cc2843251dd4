"""Write docs/variables.md and docs/roles.md from the table of public variables and the argument specs: `make docs`."""

import json
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from jinja2 import ChainableUndefined
from jinja2.nativetypes import NativeEnvironment

from tools.collection_link import ROOT, ensure_link
from tools.plugin_docs import is_internal

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import codes, variables
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import ports

PUBLIC, ROLES, HOSTS = (ROOT / "docs" / f"{name}.md" for name in ("variables", "roles", "hosts"))
MADE = {PUBLIC.name, ROLES.name, "errors.md", "coming-from.md", "modules.md", "filters.md"}

PUBLIC_HEAD = """# Variables

<!-- Written by `make docs`; do not edit. -->

Only `kube_version` is required. A misspelled `kube_*` variable is an error that names the variable you probably meant.
The column "for" says where a variable can be set:

- **cluster**: the same for all hosts, in `group_vars/all`.
- **host**: each host can have its own value, in the inventory, `group_vars` or `host_vars`.

INI files and `-e NAME=VALUE` pass strings. They work for numbers, `false`, `true`, and lists of str as `a,b`. Other
lists and dicts belong in a YAML file.
"""

OVERRIDES_HEAD = """## Overrides of preflight checks

Each variable overrides a check that usually indicates a mistake. Set it to `true`.
"""

NAMED = """## Variables of single roles

All variables of the roles are listed on [a separate page](roles.md). The guides refer to these:
"""

ROLES_HEAD = """# Variables of the roles

<!-- Written by `make docs`; do not edit. -->

The playbooks set most of these variables. You need them to use a role in [your own playbook](own-playbook.md).
A default such as `kube_version` or `inventory_hostname` is the value of that variable. The roles also read the
[`kube_*` variables](variables.md). Where one is a default here, only a caller may pass another value.

A role starts at `main`, or at the entry point that `tasks_from` names. Entry points that are not listed here are
[internal](support.md#stable-interface).
"""

KINDS = {
    "records": "list of dict",
    "list": "list of str",
    "args": "list of `name` and `value`",
    "taints": "list of `key`, `value` and `effect`",
}
FORWARDED = re.compile(r"{{ (\w+)(?: \| default\((?:(?!}}).)*\))? }}")
MARKUP = re.compile(r"\b[A-Z]\((?:quorum\.kubernetes\.)?([^)]*)\)")


JINJA = NativeEnvironment(undefined=ChainableUndefined)


class Option(NamedTuple):
    """A variable of a role."""

    name: str
    kind: str
    default: str
    description: str


def main() -> int:
    """Write both pages."""
    for path, text in pages().items():
        path.write_text(text, encoding="utf-8")
        print(f"{path.relative_to(ROOT)} is written")
    return 0


def pages() -> dict[Path, str]:
    """Return the text of each page."""
    manual = " ".join(path.read_text(encoding="utf-8") for path in ROOT.glob("docs/*.md") if path.name not in MADE)
    return {PUBLIC: public_page(set(re.findall(r"\w+", manual))), ROLES: roles_page(), HOSTS: hosts_page()}


def hosts_page() -> str:
    """Return docs/hosts.md with its table of ports regenerated."""
    head = "port | protocol | component | listens on | connections come from | variable"
    rows = (
        (
            str(flow.port if isinstance(flow.port, int) else variables.default_of(flow.port)) if flow.port else "",
            "VRRP (112)" if flow.protocol == "vrrp" else flow.protocol,
            *(flow.program, flow.listen, " and ".join(flow.connect)),
            f"`{flow.port}`" if isinstance(flow.port, str) else "",
        )
        for flow in ports.FLOWS
    )
    text = HOSTS.read_text(encoding="utf-8")
    page, found = re.subn(rf"\| {re.escape(head)} \|\n(\|.*\n)+", lambda _match: table(head, rows), text)
    if not found:
        raise SystemExit(f"{HOSTS.name} has no table with the columns {head}")
    return page


def public_page(manual: set[str]) -> str:
    """Return the page of public variables, including the role variables that the guides mention."""
    parts = [PUBLIC_HEAD]
    for title, section in variables.SECTIONS.items():
        parts += [f"## {title}\n", table("variable | for | type | default | description", map(public_row, section))]
    allowed = ((f"`{name}`", meaning, links(name)) for name, meaning in codes.OVERRIDES.items())
    parts += [OVERRIDES_HEAD, table("variable | what it allows | code", allowed)]
    named = (
        (f"`{one.name}`", f"[{role}](roles.md#{role})", one.default, one.description)
        for role in roles()
        for one in options(role)
        if one.name in manual
    )
    return "\n".join([*parts, NAMED, table("variable | role | default | description", named)])


def public_row(variable: variables.Variable) -> tuple[str, ...]:
    """Return the cells of a public variable."""
    default = "required" if variable.required else code(variable.default)
    kind = KINDS.get(variable.kind, variable.kind)
    return f"`{variable.name}`", variable.scope, kind, default, variable.description + choices(variable.choices)


def links(override: str) -> str:
    """Return links to the errors that a variable overrides."""
    allowed = codes.OVERRIDABLE[override][0]
    return ", ".join(f"[{code}](errors.md#{code.lower()})" for code in allowed)


def roles_page() -> str:
    """Return the page of the roles' variables."""
    parts = [ROLES_HEAD]
    for role in filter(options, roles()):
        points = [f"- `{name}`: {plain(one['short_description'])}" for name, one in public_entry_points(role).items()]
        starts = points or ["This role is internal."]
        rows = ((f"`{one.name}`", *one[1:]) for one in options(role))
        more = f"[More about this role](../roles/{role}/README.md)"
        parts += [f"## {role}\n", *starts, "", more, "", table("variable | type | default | description", rows)]
    return "\n".join(parts)


def roles() -> list[str]:
    """Return the names of all roles."""
    return sorted(path.parent.parent.name for path in ROOT.glob("roles/*/meta/argument_specs.yml"))


def specification(role: str) -> dict[str, Any]:
    """Return a role's entry points."""
    return dict(load(ROOT / "roles" / role / "meta" / "argument_specs.yml")["argument_specs"])


def public_entry_points(role: str) -> dict[str, Any]:
    """Return the entry points that users may call."""
    return {name: point for name, point in specification(role).items() if not is_internal(point)}


def options(role: str) -> list[Option]:
    """Return a role's variables, those of all its entry points."""
    defaults = load(ROOT / "roles" / role / "defaults" / "main.yml")
    found: dict[str, Any] = {}
    for point in specification(role).values():
        found.update(point.get("options") or {})
    return [
        Option(
            name,
            f"list of {spec['elements']}" if "elements" in spec else spec["type"],
            "required" if spec.get("required") else code(defaults.get(name)),
            plain(spec["description"]) + choices(spec.get("choices", ())),
        )
        for name, spec in found.items()
    ]


def plain(text: str) -> str:
    """Return a description of an argument spec with Ansible's markup turned into Markdown's."""
    return " ".join(MARKUP.sub(r"`\1`", text).split())


def choices(values: Iterable[str]) -> str:
    """Return a sentence that lists a variable's choices."""
    return f" One of {', '.join(f'`{value}`' for value in values)}." if values else ""


def code(value: object) -> str:
    """Return a default in inventory syntax, or the name of the variable that it refers to."""
    if isinstance(value, str):
        value = without_plan(re.sub(r"__quorum_(?=\w*version)", "kube_", " ".join(value.split())))
    if value in ("", None):
        return ""
    text = value if isinstance(value, str) else json.dumps(value)
    forwarded = FORWARDED.fullmatch(text)
    return f"`{forwarded[1] if forwarded else text}`"


def without_plan(text: str) -> object:
    """Return the fallback of a default that reads the plan (`quorum_*`). Other defaults are unchanged."""
    names = set(re.findall(r"[a-z_]\w+", text))
    planned = {name for name in names if name.startswith(("quorum_", "__"))}
    if not planned or FORWARDED.fullmatch(text):
        return text
    found = JINJA.from_string(text).render({name: name for name in names - planned})
    return list(found) if isinstance(found, Iterator) else found


def table(head: str, rows: Iterable[Iterable[str]]) -> str:
    """Return a Markdown table."""
    lines = [f"| {head} |", f"|{'---|' * len(head.split(' | '))}"]
    lines += [f"| {' | '.join(cell.replace('|', chr(92) + '|') for cell in row)} |" for row in rows]
    return "\n".join(lines) + "\n"


def load(path: Path) -> dict[str, Any]:
    """Return a YAML file's mapping; an empty file is an empty mapping."""
    return dict(yaml.safe_load(path.read_text(encoding="utf-8")) or {})


if __name__ == "__main__":
    sys.exit(main())
