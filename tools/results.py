# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The last result of each long test stage, with the commit that it tested: tests/results.json."""

import hashlib
import json
import subprocess
from pathlib import Path
from typing import NamedTuple

from tools.collection_link import ROOT

FILE = ROOT / "tests" / "results.json"
PRODUCT = ("plugins", "roles", "playbooks", "meta")


class Source(NamedTuple):
    """A commit, and a digest of its product directories, which commits to tests or documentation do not change."""

    commit: str
    product: str


class Result(NamedTuple):
    commit: str
    product: str
    verdict: str
    minutes: int


def source(root: Path = ROOT) -> Source | None:
    """None outside a clone, or if the product has uncommitted changes."""

    def git(*arguments: str) -> str:
        return subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=True).stdout

    try:
        trees = git("ls-tree", "HEAD", *PRODUCT)
        if not trees or git("status", "--porcelain", "--", *PRODUCT):
            return None
    except OSError, subprocess.CalledProcessError:
        return None
    return Source(git("rev-parse", "--short=8", "HEAD").strip(), hashlib.sha256(trees.encode()).hexdigest()[:12])


def read() -> dict[str, Result]:
    try:
        stored = json.loads(FILE.read_text(encoding="utf-8")) if FILE.exists() else {}
        return {name: Result(**fields) for name, fields in stored.items()}
    except (ValueError, TypeError, AttributeError) as error:
        raise SystemExit(f"{FILE} is damaged ({error}). After a merge, keep the newest line of each stage.") from error


def record(stage: str, result: Result) -> None:
    """Each stage has one line, so that the results of several machines can be merged."""
    lines = [f'  "{name}": {json.dumps(one._asdict())}' for name, one in sorted((read() | {stage: result}).items())]
    temporary = FILE.with_suffix(".new")
    temporary.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    temporary.replace(FILE)
