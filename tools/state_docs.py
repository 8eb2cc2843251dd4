"""Write the playbooks that any error stops, and the table of unfinished operations, in docs/safety.md: `make docs`."""

import re
import sys

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import context, scope
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import state

PAGE = ROOT / "docs" / "safety.md"
HEADER = "| Playbook | During"
STRICT = "Every inventory error stops "


def strict_playbooks() -> str:
    """Return the playbooks whose scope has all errors, as an enumeration."""
    names = ("cluster" if name == context.BUILD else name for name, one in scope.SCOPES.items() if one.codes is None)
    *others, last = (f"`{name}.yml`" for name in names if (ROOT / "playbooks" / f"{name}.yml").exists())
    return f"{', '.join(others)} and {last}"


def render() -> str:
    """Return the page with an up-to-date list and table."""
    unfinished = [one for one in state.State if one != state.State.STEADY]
    playbooks: dict[str, list[str]] = {}
    for name in state.TABLE:
        playbooks.setdefault(" | ".join(state.permission(name, one).value for one in unfinished), []).append(
            f"`{name}.yml`"
        )
    rows = [
        "Playbook | " + " | ".join(f"During {one.value}s" for one in unfinished),
        " | ".join(["---"] * len(state.State)),
    ]
    rows += [f"{', '.join(names)} | {cells}" for cells, names in playbooks.items()]
    head, tail = re.split(f"{STRICT}.*", PAGE.read_text(encoding="utf-8"))
    before, rest = f"{head}{STRICT}{strict_playbooks()}.{tail}".split(HEADER)
    return before + "".join(f"| {row} |\n" for row in rows) + "\n" + rest.partition("\n\n")[2]


if __name__ == "__main__":
    PAGE.write_text(render(), encoding="utf-8")
    print(f"{PAGE.relative_to(ROOT)} is written")
