"""Generate docs/errors.md from meta/errors.yml: `make docs`."""

import re
import sys
import textwrap
from collections.abc import Iterator
from typing import TypedDict

import yaml

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, scope
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import codes
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import CASES

SOURCE = ROOT / "meta" / "errors.yml"
TARGET = ROOT / "docs" / "errors.md"

HEAD = """# Errors and warnings

<!-- Written by `make docs` from `meta/errors.yml`; do not edit. -->

Every error and warning has a code, which never changes its meaning. Codes that begin with **E** stop the
run; **W** warns, and the run continues. Values of secrets are never shown. In a log, each message is one line:

```text
E0303 kube_pod_subnet (group_vars/all/cluster.yml): 10.96.0.0/11 contains kube_service_subnet 10.96.0.0/12. Fix: ...
```

- **E0xxx and E1xxx are preflight checks.** Every playbook validates the whole inventory, then gathers facts from every
  host. It reports all problems together and exits with status 2, before anything is changed.
  The checks of the hosts [depend on the playbook](#host-checks-by-playbook).
- **E2xxx occur while a playbook is running.** Completed steps stay in place. Apply the fix in the message and run the
  same playbook again: it resumes where it stopped.

Some checks can be overridden. Their message names the variable, such as `kube_allow_single_endpoint: true`. Each
variable allows one thing, and every run prints what was allowed.
"""

BY_PLAYBOOK = """## Host checks by playbook

Each check is listed under its main code, so a code that several checks report can appear more than once. An error that
does not concern a playbook is [printed as a warning](safety.md). `restore.yml` ends with the checks of `cluster.yml`.
An adoption, a reset and the rollback of a trial have a few checks of their own instead.

| playbooks | checks |
|---|---|"""
OPERATIONS = (
    "build",
    "upgrade",
    "restore",
    "backup",
    "defrag",
    "maintenance",
    "patch",
    "remove_node",
    "renew_certs",
    "rotate",
)

WRAPPER = textwrap.TextWrapper(110, subsequent_indent="  ", break_long_words=False, break_on_hyphens=False)


class Entry(TypedDict):
    title: str
    explanation: str


def sections() -> dict[str, dict[str, Entry]]:
    """Return the codes of each section of meta/errors.yml."""
    table: dict[str, dict[str, Entry]] = yaml.safe_load(SOURCE.read_text(encoding="utf-8"))
    return table


def main() -> int:
    """Write the page."""
    TARGET.write_text(render(), encoding="utf-8")
    print(f"{TARGET.relative_to(ROOT)} is written")
    return 0


def render() -> str:
    """Return the whole page."""
    contents = ["| codes | subject |", "|---|---|"]
    body = []
    for heading, entries in sections().items():
        first, last = next(iter(entries)), next(reversed(entries))
        contents.append(f"| {first if first == last else f'{first} to {last}'} | [{heading}](#{anchor(heading)}) |")
        body += [f"## {heading}\n", *(describe(code, entry) for code, entry in entries.items())]
    return "\n".join([HEAD, *contents, "", *body, BY_PLAYBOOK, *checks_by_playbook(), ""])


def checks_by_playbook() -> Iterator[str]:
    """Yield a table row for each set of playbooks that a host check runs for."""
    rows: dict[tuple[str, ...], set[str]] = {}
    for rule in report.HOST_RULES:
        operations = tuple(one for one in OPERATIONS if rule.runs_in(scope.SCOPES[one].purpose, one))
        rows.setdefault(operations, set()).add(rule.code)
    for operations in sorted(rows, key=lambda names: (-len(names), names)):
        playbooks = ", ".join(f"`{'cluster' if one == 'build' else one}.yml`" for one in operations)
        links = ", ".join(f"[{code}](#{anchor(code)})" for code in sorted(rows[operations], key=codes.number))
        yield f"| {playbooks} | {links} |"


def describe(code: str, entry: Entry) -> str:
    """Return the section of a code. A check also gets an example, and the variable that overrides it."""
    parts = [f"### {code}", textwrap.fill(f"**{entry['title']}.** {entry['explanation']}", 120, break_on_hyphens=False)]
    if example := next(examples(code), ""):
        parts.append(block(example.replace(" Fix: ", "\nFix: ").splitlines()))
    if variable := codes.override(code):
        setting = f"-e {variable}=true" if variable == codes.OVERWRITE else f"{variable}: true"
        parts.append(f"Override with `{setting}`.")
    return "\n\n".join(parts) + "\n"


def block(lines: list[str]) -> str:
    """Return output lines, wrapped to the width of the page."""
    return "\n".join(["```text", *(part for line in lines for part in WRAPPER.wrap(line)), "```"])


def anchor(title: str) -> str:
    """Return the anchor of a heading."""
    return re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")


def examples(code: str) -> Iterator[str]:
    """Yield the messages with this code that the test cases of the checks produce."""
    for case in CASES:
        if case.code == code:
            made = case.right()
            case.wrong(made)
            lines = made.check().lines
            yield from (line for line in lines if line[1:5] == codes.number(code) and case.text in line)


if __name__ == "__main__":
    sys.exit(main())
