"""The lock file pins one version of every dependency."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from packaging.utils import canonicalize_name

from tools import venv
from tools.newest import differences, requirements, versions

PLATFORMS = [("linux", "x86_64"), ("linux", "aarch64"), ("darwin", "x86_64"), ("darwin", "arm64")]


@pytest.mark.parametrize(("system", "machine"), PLATFORMS)
def test_the_lock_file_has_exact_versions_that_the_requirements_allow(system: str, machine: str) -> None:
    text = venv.LOCK.read_text(encoding="utf-8")
    pin = r"#.*|[a-z0-9-]+==[\w.]+(?: ; [^#]+)?(?: +# via .*)?"
    assert [line for line in text.splitlines() if not re.fullmatch(pin, line)] == []
    platform = {"sys_platform": system, "platform_machine": machine}
    locked, required = versions(text, **platform), requirements(**platform)
    wrong = [str(each) for each in required if locked.get(canonicalize_name(each.name), "") not in each.specifier]
    assert wrong == [], "make lock writes the lock file again"


def test_another_python_is_reported_in_one_line(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(venv, "PYTHON", "3.99")
    monkeypatch.setattr(venv, "ensure_link", lambda: pytest.fail("something was changed"))
    assert venv.main() == 1
    told = capsys.readouterr().out.splitlines()
    assert len(told) == 1
    assert "3.99" in told[0]


def test_an_environment_that_is_linked_here_keeps_its_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    others = tmp_path / "others"
    others.mkdir()
    (others / "tool").touch()
    linked = tmp_path / ".venv"
    linked.symlink_to(others)
    monkeypatch.setattr(venv, "VENV", linked)
    venv.make_empty()
    assert (others / "tool").exists()
    assert (linked / "bin" / "python").exists()


def test_packages_that_differ_from_the_lock_file_are_reported_with_both_versions() -> None:
    locked = "cffi==2.1.1     # via cryptography\njinja2==3.1.6\nold==1.0\n"
    assert differences(locked, "cffi==2.2\nJinja2==3.1.6\nnew==1.0\n") == [
        "cffi 2.2, locked 2.1.1",
        "new 1.0, locked not at all",
    ]
