"""Write the table of unfinished operations in docs/safety.md: `make docs`."""

from __future__ import annotations

import sys

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import state

PAGE = ROOT / "docs" / "safety.md"
HEADER = "| Playbook | During"


def render() -> str:
    """Return the page with an up-to-date table."""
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
    before, rest = PAGE.read_text(encoding="utf-8").split(HEADER)
    return before + "".join(f"| {row} |\n" for row in rows) + "\n" + rest.partition("\n\n")[2]


if __name__ == "__main__":
    PAGE.write_text(render(), encoding="utf-8")
    print(f"{PAGE.relative_to(ROOT)} is written")
