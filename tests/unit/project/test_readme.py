"""The manual names what exists, and only that."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import codes, variables
from ansible_collections.quorum.kubernetes.tests.unit.project.project import PLAYBOOKS, ROLES, files

from tools import plugin_docs
from tools.collection_link import ROOT
from tools.gate_list import GATES
from tools.manual.navigation import sections

README = ROOT / "README.md"
PAGES = [path for path in files() if path.suffix == ".md"]
GUIDES = [path for path in PAGES if path.parent in (ROOT, ROOT / "docs") and path.name != "CHANGELOG.md"]


def text(page: Path) -> str:
    return page.read_text(encoding="utf-8")


def table(page: Path, heading: str) -> set[str]:
    """Return the names in the first column of the table below a heading."""
    section = text(page).split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return {
        name for row in re.findall(r"^\|([^|]*)\|", section, re.MULTILINE) for name in re.findall(r"`([^`]+)`", row)
    }


def anchors(page: Path) -> set[str]:
    """Return the anchors that Git hosts and the site give to a page's headings."""
    prose = re.sub(r"^```.*?^```", "", text(page), flags=re.MULTILINE | re.DOTALL)
    headings = re.findall(r"^#+ (.*)", prose, re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def named(pattern: str) -> set[str]:
    """Return the pattern's matches in the handwritten pages."""
    written = [text(page) for page in GUIDES if "Written by `make docs`" not in text(page)]
    found = {name for page in written for name in re.findall(pattern, page, re.MULTILINE)}
    assert found
    return found


def test_every_role_is_named() -> None:
    assert table(ROOT / "docs/architecture.md", "Roles") == {path.parent.name for path in ROOT.glob("roles/*/tasks")}


def test_every_playbook_is_named() -> None:
    assert table(README, "Playbooks") == {playbook.name for playbook in PLAYBOOKS}


def test_every_page_is_in_the_navigation_once() -> None:
    listed = [path for links in sections(text(README)).values() for _title, path in links]
    assert sorted(listed) == sorted(str(page.relative_to(ROOT)) for page in {*GUIDES, ROOT / "CHANGELOG.md"} - {README})


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_lead_to_a_file_and_its_heading(page: Path) -> None:
    broken = []
    for name, anchor in re.findall(r"\]\(([^)#:]*)(?:#([^)]*))?\)", text(page)):
        target = page.parent / name if name else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            broken.append(f"{name}#{anchor}")
    assert broken == []


def test_variables_that_are_named_exist() -> None:
    of_roles = set(re.findall(r"`(\w+)`", text(ROOT / "docs/roles.md")))
    others = {"kube_control_plane", "kube_node", *(role.name for role in ROLES), *plugin_docs.public("modules")}
    others |= {"kube_api_anonymous_auth", "kube_encrypt_secret_data"}  # kubespray's
    others.add("kube_pod_subnets")  # the typo that the tutorial shows
    assert (
        named(r"\bkube_[a-z0-9_]*[a-z0-9]\b(?!\.py)") - {*variables.VARIABLES, *codes.OVERRIDES, *of_roles, *others}
        == set()
    )


def test_codes_that_are_named_exist() -> None:
    assert {code.lower() for code in named(r"\b[EW]\d{4}\b")} - anchors(ROOT / "docs/errors.md") == set()


def test_make_commands_that_are_named_exist() -> None:
    targets = set(re.findall(r"^([a-z-]+):", text(ROOT / "Makefile"), re.MULTILINE))
    # Commands stand in a code block or between backquotes; other words follow "make" in sentences.
    commands = named(r"(?:^    |^|`)make ([a-z]+(?:-[a-z0-9_]+)*)")
    assert "lab" in commands
    targets |= {f"test-{name}" for gate in GATES for name in (gate.name, gate.group)}
    assert commands - targets == set()
