"""Identify everything that a linter's result depends on, so that it need not run again on the same inputs."""

import hashlib
import os
import subprocess
import sys
from importlib.metadata import distributions
from pathlib import Path

from tools.gate_list import Gate


def fingerprint(gate: Gate, root: Path) -> str:
    """Return a hash of the gate, its input files and the installed tools, or "" if the gate must always run."""
    if not gate.inputs:
        return ""
    argv = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-per-directory=.gitignore", "--", *gate.inputs]
    listing = subprocess.run(argv, cwd=root, capture_output=True, text=True, check=False).stdout
    files = [
        (name, path.stat().st_mode, hashlib.sha256(path.read_bytes()).hexdigest())
        for name in sorted(listing.split("\0"))
        if (path := root / name).is_file()
    ]
    if not files:  # not a clone
        return ""
    tools = sorted((package.name, package.version) for package in distributions())
    settings = sorted(item for item in os.environ.items() if item[0].startswith(("ANSIBLE_", "MYPY", "YAMLLINT_")))
    return hashlib.sha256(repr((gate, files, sys.version, tools, settings)).encode()).hexdigest()
