# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Installs a controller from a bundle with the commands of docs/offline.md."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
import sysconfig
from pathlib import Path

from tools.collection_link import ROOT


def printed_checksum(log: str) -> str:
    """The value for kube_bundle_checksum in the output of bundle.yml."""
    (checksum,) = re.findall(r"^kube_bundle_checksum: (sha256:\w+)$", log, re.MULTILINE)
    return str(checksum)


def install(directory: Path, checksum: str) -> subprocess.CompletedProcess[str]:
    """Install cluster.tar of this directory into venv/ and venv/collections, without a network, pip or ensurepip.

    As in a terminal, a failed line does not stop the next ones.
    """
    section = (ROOT / "docs/offline.md").read_text(encoding="utf-8").partition("## Install the controller offline")[2]
    commands = section.partition("```sh\n")[2].partition("```")[0].replace("HEX", checksum.removeprefix("sha256:"))
    ensurepip = shlex.quote(f"{sysconfig.get_path('stdlib')}/ensurepip")
    script = f"""
if [ -d {ensurepip} ]; then mount -t tmpfs none {ensurepip} || exit; fi
python3() {{ {shlex.quote(os.path.realpath(sys.executable))} "$@"; }}
{commands}"""
    environment = {
        "PATH": "/usr/bin:/bin",
        "HOME": str(directory),
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_COLLECTIONS_PATH": str(directory / "venv/collections"),
    }
    argv = ["unshare", "--map-root-user", "--net", "--mount", "sh", "-c", script]
    return subprocess.run(argv, cwd=directory, env=environment, input="", capture_output=True, text=True, check=False)
