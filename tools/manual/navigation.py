"""A Sphinx extension that builds the site's navigation from the README's table of pages."""

import re
import shutil
from pathlib import Path
from typing import Any

#: Page -> pages that only it links to. They are listed below it.
CHILDREN = {"docs/roles": ["/roles/*/README"], "docs/testing": ["/lab/README"]}


def sections(readme: str) -> dict[str, list[tuple[str, str]]]:
    """Return section -> title and path of its pages, from the table under "Documentation"."""
    table = readme.split("\n## Documentation\n")[1].split("\n## ")[0]
    rows = re.findall(r"^\| (.+?) \| (.*\]\(.*) \|$", table, re.MULTILINE)
    return {section: re.findall(r"\[([^]]+)\]\(([^)]+\.md)\)", links) for section, links in rows}


def toctree(entries: list[str], option: str) -> str:
    """Return a table of contents that appears only in the sidebar."""
    return "\n".join(["", "```{toctree}", ":hidden:", option, "", *entries, "```", ""])


def add_toctrees(app: Any, page: str, source: list[str]) -> None:
    """Append to a page's source the tables of contents that belong below it."""
    if page == app.config.root_doc:
        for section, links in sections(source[0]).items():
            source[0] += toctree([f"{title} <{path}>" for title, path in links], f":caption: {section}")
    if page in CHILDREN:
        source[0] += toctree(CHILDREN[page], ":glob:")


def write_index(app: Any, error: Exception | None) -> None:
    """Make the README the page that a web server serves for the site's root."""
    if error is None:
        shutil.copyfile(Path(app.outdir, f"{app.config.root_doc}.html"), Path(app.outdir, "index.html"))


def setup(app: Any) -> None:
    """Register with Sphinx."""
    app.connect("source-read", add_toctrees)
    app.connect("build-finished", write_index)
