"""Generate the return value `plan` of the module cluster_plan from plugins/plugin_utils/_plan/model.py: `make docs`."""

import inspect
import re
import sys
import textwrap
from collections.abc import Iterator
from types import UnionType
from typing import get_args, get_origin, get_type_hints, is_typeddict

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.model import Plan

TARGET = ROOT / "plugins" / "modules" / "cluster_plan.py"
MARKER = "  contains:  # written by `make docs` from plugin_utils/_plan/model.py; do not edit\n"


def main() -> int:
    """Write the module."""
    TARGET.write_text(render(), encoding="utf-8")
    print(f"{TARGET.relative_to(ROOT)} is written")
    return 0


def render() -> str:
    """Return the module, with everything after the marker generated."""
    head = TARGET.read_text(encoding="utf-8").split(MARKER)[0]
    return head + MARKER + "\n".join(fields(Plan, " " * 4)) + '\n"""\n'


def fields(model: type, indent: str) -> Iterator[str]:
    """Yield the YAML lines that document a TypedDict. A field without a comment raises KeyError."""
    comments = dict(re.findall(r"^    (\w+): .+?  # (.+)$", inspect.getsource(model), re.MULTILINE))
    for name, hint in get_type_hints(model).items():
        entries = [f"type: {type_name(hint)}"]
        if get_origin(hint) is list:
            entries.append(f"elements: {type_name(get_args(hint)[0])}")
        entries.append(f'description: "{comments[name]}"')
        nested = next(filter(is_typeddict, (hint, *get_args(hint))), None)
        if nested:
            yield from (f"{indent}{name}:", *(f"{indent}  {entry}" for entry in (*entries, "contains:")))
            yield from fields(nested, indent + " " * 4)
        else:
            row = f"{indent}{name}: {{{', '.join(entries)}}}"
            yield from textwrap.wrap(row, 120, subsequent_indent=indent + "  ", break_on_hyphens=False)


def type_name(hint: type) -> str:
    """Return Ansible's name for a type."""
    if isinstance(hint, UnionType):
        return type_name(get_args(hint)[0])
    return "dict" if is_typeddict(hint) else (get_origin(hint) or hint).__name__


if __name__ == "__main__":
    sys.exit(main())
