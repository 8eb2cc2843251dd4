"""Write docs/modules.md and docs/filters.md from the documentation of the public plugins: `make docs`.

The sources are parsed, not loaded through ansible-core, so the pages do not depend on its version.
"""

import ast
import json
import re
import sys
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from antsibull_docs_parser import dom
from antsibull_docs_parser.parser import Context, parse

from tools.collection_link import ROOT

COLLECTION = "quorum.kubernetes."
INTERNAL = " (internal)"  # ends the short description of a plugin or of a role's entry point
PLUGINS = ROOT / "plugins"
MODULES, FILTERS = ROOT / "docs" / "modules.md", ROOT / "docs" / "filters.md"

MODULES_HEAD = """# Modules

<!-- Written by `make docs`; do not edit. -->

In [your own playbook](own-playbook.md), call these modules as `quorum.kubernetes.NAME`. All others are
[internal](support.md#stable-interface). Below, `a[].b` is the key `b` in each element of the list `a`.
"""

FILTERS_HEAD = """# Filters and callbacks

<!-- Written by `make docs`; do not edit. -->

Use these plugins as `quorum.kubernetes.NAME`. `ansible-doc -t TYPE quorum.kubernetes.NAME` shows the same text.
`_input` is the value before a filter's `|`. Other filters and all lookups are [internal](support.md#stable-interface).
"""

#: A mapping in Ansible's documentation format, which `ansible-test sanity` validates.
Doc = dict[str, Any]


class Plugin(NamedTuple):
    """The documentation of a plugin, with its fragments merged."""

    name: str
    kind: str
    doc: Doc
    examples: str
    returns: Doc


def main() -> int:
    """Write both pages."""
    for path, text in pages().items():
        path.write_text(text, encoding="utf-8")
        print(f"{path.relative_to(ROOT)} is written")
    return 0


def pages() -> dict[Path, str]:
    """Return the text of each page."""
    return {MODULES: page(MODULES_HEAD, "modules"), FILTERS: page(FILTERS_HEAD, "filter", "lookup", "callback")}


def page(head: str, *directories: str) -> str:
    """Return an index of the public plugins in these directories, followed by a section for each."""
    plugins = [plugin for name in directories for plugin in public(name).values()]
    index = ((f"[{one.name}](#{one.name})", one.kind, markdown(one.doc["short_description"])) for one in plugins)
    blocks = [head, table(("name", "type", "purpose"), index), *(block for one in plugins for block in section(one))]
    return "\n\n".join(block.strip() for block in blocks if block) + "\n"


def is_internal(doc: Doc) -> bool:
    """Whether a plugin or an entry point is outside the stable interface."""
    return str(doc["short_description"]).endswith(INTERNAL)


@cache
def public(directory: str) -> dict[str, Plugin]:
    """Return the public plugins in a directory by name, without their internal options and choices."""
    plugins = map(read, sorted(PLUGINS.glob(f"{directory}/[!_]*.py")))
    return {
        one.name: one._replace(doc={**one.doc, "options": public_options(one.doc.get("options") or {})})
        for one in plugins
        if not is_internal(one.doc)
    }


def public_options(options: Doc) -> Doc:
    """Omit the options whose description begins with "Internal", and choices described as "V(x) is internal"."""
    found = {}
    for name, spec in options.items():
        paragraphs = as_list(spec["description"])
        if paragraphs[0].startswith("Internal"):
            continue
        marks = {text: re.match(r"(V\(.*\)) (?:is|are) internal\.", text) for text in paragraphs}
        hidden = {choice for mark in marks.values() if mark for choice in re.findall(r"V\((\w+)\)", mark[1])}
        found[name] = {
            **spec,
            "description": [text for text, mark in marks.items() if not mark],
            "choices": [choice for choice in spec.get("choices", []) if choice not in hidden],
        }
    return found


def read(path: Path) -> Plugin:
    """Return the documentation in a plugin's file."""
    source = strings(path)
    doc = load(source["DOCUMENTATION"])
    for name in as_list(doc.get("extends_documentation_fragment")):
        doc = merge(doc, fragment(name))
    kind = path.parent.name.removesuffix("s")
    return Plugin(path.stem, kind, doc, source.get("EXAMPLES", "").strip(), load(source.get("RETURN", "")))


@cache
def strings(path: Path) -> dict[str, str]:
    """Return the string constants of a file and of its classes."""
    body = ast.parse(path.read_text(encoding="utf-8")).body
    body += [inner for node in body if isinstance(node, ast.ClassDef) for inner in node.body]
    return {
        ast.unparse(node.targets[0]): node.value.value
        for node in body
        if isinstance(node, ast.Assign) and isinstance(node.value, ast.Constant) and isinstance(node.value.value, str)
    }


def load(text: str) -> Doc:
    """Parse a documentation string."""
    return dict(yaml.load(text, Loader=yaml.CSafeLoader) or {})


def fragment(name: str) -> Doc:
    """Return a doc fragment of this collection, named `FILE` or `FILE.SECTION`."""
    if not name.startswith(COLLECTION):
        raise ValueError(f"The doc fragment {name} is not part of this collection")
    file, _, part = name.removeprefix(COLLECTION).partition(".")
    return load(strings(PLUGINS / "doc_fragments" / f"{file}.py")[part.upper() or "DOCUMENTATION"])


def merge(doc: Doc, shared: Doc) -> Doc:
    """Add a fragment to a plugin's documentation. Lists are joined, and the plugin's own values take precedence."""
    merged = dict(doc)
    for key, value in shared.items():
        if merged.get(key) is None:
            merged[key] = value
        elif isinstance(value, dict):
            merged[key] = merge(merged[key], value)
        elif key in ("notes", "requirements", "seealso"):
            merged[key] = as_list(merged[key]) + as_list(value)
    return merged


def section(plugin: Plugin) -> Iterator[str]:
    """Yield the Markdown blocks of a plugin. Those that it has no content for are empty."""
    doc = plugin.doc
    yield f"## {plugin.name}"
    yield f"{markdown(doc['short_description'])}."
    yield from map(markdown, as_list(doc["description"]))
    yield bullets("Requirements", map(markdown, as_list(doc.get("requirements"))))
    yield bullets("Notes", map(markdown, as_list(doc.get("notes"))))
    options = (
        (f"`{name}`", type_name(spec), default(spec), describe(spec))
        for name, spec in flatten(doc.get("options") or {}, "suboptions")
    )
    yield table(("parameter", "type", "default", "description"), options)
    attributes = (
        (f"`{name}`", spec["support"], markdown([*as_list(spec["description"]), *as_list(spec.get("details"))]))
        for name, spec in doc.get("attributes", {}).items()
    )
    yield table(("attribute", "support", "description"), attributes)
    yield plugin.examples and f"```yaml\n{plugin.examples}\n```"
    returns = (
        (f"`{name}`", type_name(spec), markdown(spec.get("returned")), describe(spec))
        for name, spec in flatten(plugin.returns, "contains")
    )
    yield table(("return value", "type", "returned", "description"), returns)
    yield bullets("See also", map(reference, doc.get("seealso", [])))


def flatten(specs: Doc, children: str, prefix: str = "") -> Iterator[tuple[str, Doc]]:
    """Yield each option or return value with its full path, followed by those nested in it."""
    for name, spec in specs.items():
        yield prefix + name, spec
        separator = "[]." if spec.get("type") == "list" else "."
        yield from flatten(spec.get(children) or {}, children, prefix + name + separator)


def type_name(spec: Doc) -> str:
    """Return the type of an option or return value."""
    return f"list of {spec['elements']}" if "elements" in spec else str(spec.get("type", "str"))


def default(spec: Doc) -> str:
    """Return the default of an option, or that it is required."""
    if spec.get("required"):
        return "required"
    return "" if spec.get("default") is None else literal(spec["default"])


def describe(spec: Doc) -> str:
    """Return the description of an option or return value, with its choices and the other ways to set it."""
    details = {
        "Choices": [literal(choice) for choice in spec.get("choices", [])],
        "Environment": [code(entry["name"]) for entry in spec.get("env", [])],
        "ansible.cfg": [code(f"[{entry['section']}] {entry['key']}") for entry in spec.get("ini", [])],
        "Example": [literal(spec["sample"])] if "sample" in spec else [],
    }
    sentences = (f"{label}: {', '.join(values)}." for label, values in details.items() if values)
    return " ".join([markdown(spec["description"]), *sentences])


def reference(entry: Doc) -> str:
    """Return an entry of `seealso`."""
    if "link" in entry:
        target = f"[{entry['name']}]({entry['link']})"
    elif "module" in entry:
        target = link(entry["module"], "module")
    else:
        target = link(entry["plugin"], entry["plugin_type"])
    return f"{target}: {markdown(entry['description'])}" if "description" in entry else target


def markdown(text: str | list[str] | None) -> str:
    """Convert Ansible's markup to one line of Markdown. Invalid markup raises an exception."""
    paragraphs = parse(as_list(text), Context(), errors="exception")
    return " ".join(" ".join("".join(map(inline, parts)) for parts in paragraphs).split())


def inline(part: dom.AnyPart) -> str:
    """Convert one piece of markup. The parser's own `to_md` writes HTML, which is hard to read in a clone."""
    if isinstance(part, (dom.TextPart, dom.RSTRefPart)):
        return re.sub(r"[\\*<]|(?<!\w)_", r"\\\g<0>", part.text)
    if isinstance(part, dom.CodePart):
        return code(part.text)
    if isinstance(part, dom.OptionValuePart):
        return code(part.value)
    if isinstance(part, dom.EnvVariablePart):
        return code(part.name)
    if isinstance(part, (dom.OptionNamePart, dom.ReturnValuePart)):
        return code(part.name if part.value is None else f"{part.name}={part.value}")
    if isinstance(part, dom.ModulePart):
        return link(part.fqcn, "module")
    if isinstance(part, dom.PluginPart):
        return link(part.plugin.fqcn, part.plugin.type)
    if isinstance(part, dom.LinkPart):
        return f"[{part.text}]({part.url})"
    if isinstance(part, dom.URLPart):
        return f"<{part.url}>"
    if isinstance(part, dom.BoldPart):
        return f"**{part.text}**"
    if isinstance(part, dom.ItalicPart):
        return f"*{part.text}*"
    raise ValueError(f"Unsupported markup: {part}")


def link(fqcn: str, kind: str) -> str:
    """Return a link to a role or public plugin of this collection. Others are only named."""
    if not fqcn.startswith(COLLECTION):
        return code(fqcn)
    name = fqcn.removeprefix(COLLECTION)
    if kind == "role":
        return f"[{name}](../roles/{name}/README.md)"
    if name not in public("modules" if kind == "module" else kind):
        return code(name)
    return f"[{name}]({(MODULES if kind == 'module' else FILTERS).name}#{name})"


def literal(value: object) -> str:
    """Return a value as it would be written in a task."""
    return code(value if isinstance(value, str) else json.dumps(value, default=str))


def code(text: str) -> str:
    """Return a code span. Markdown has no empty one."""
    text = " ".join(text.split()) or '""'
    return f"`` {text} ``" if "`" in text else f"`{text}`"


def as_list(value: str | list[str] | None) -> list[str]:
    """Return a field that may be missing, one string or a list."""
    return [value] if isinstance(value, str) else list(value or [])


def bullets(title: str, items: Iterable[str]) -> str:
    """Return a titled list, or nothing if there are no items."""
    lines = "\n".join(f"- {item}" for item in items)
    return lines and f"{title}:\n\n{lines}"


def table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> str:
    """Return a Markdown table, or nothing if there are no rows."""
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (head, *rows)]
    return "\n".join([lines[0], "|" + "---|" * len(head), *lines[1:]]) if lines[1:] else ""


if __name__ == "__main__":
    sys.exit(main())
