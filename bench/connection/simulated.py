# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A simulated connection: each module returns the result of a host that is in the desired state."""

import json
import re
import time
from functools import cache
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.connection import ConnectionBase

DOCUMENTATION = """
name: simulated
short_description: answers from files
description: See bench/simulation.py, which writes the files.
options:
  answers:
    description: A folder with the answers of all hosts (all.json), and of single ones (ADDRESS.json).
    required: true
    type: path
    vars:
      - name: simulated_answers
  pipelining:
    description: As ansible.cfg of this project sets it for ssh.
    default: true
    type: bool
"""

MODULE = re.compile(rb"module_fqn='[\w.]*?(\w+)'")
PYTHON = "/usr/bin/python3"


class Connection(ConnectionBase):  # type: ignore[misc]  # its base is untyped
    """Returns the stored result for each module name."""

    transport = "simulated"
    has_pipelining = True

    def _connect(self) -> Connection:
        self._connected = True
        return self

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        """Respond to a module call or to Ansible's interpreter discovery."""
        super().exec_command(cmd, in_data=in_data, sudoable=sudoable)
        if in_data is None and "echo FOUND" in cmd:
            return 0, f"FOUND\n{PYTHON}\nENDFOUND\n".encode(), b""
        found = MODULE.search(in_data or b"")
        name = found[1].decode() if found else cmd
        folder = Path(self.get_option("answers"))
        known = {**_read(folder / "all.json"), **_read(folder / f"{self._play_context.remote_addr}.json")}
        if name not in known:
            raise AnsibleError(f"the simulation does not know {name}")
        answer = known[name]
        if "host" in answer:
            answer["host"].update(asked=time.time(), epoch=time.time())
        return 0, json.dumps(answer).encode(), b""

    def put_file(self, in_path: str, out_path: str) -> None:
        """Modules come through standard input."""
        raise AnsibleError(f"the simulation does not know files: {out_path}")

    fetch_file = put_file

    def close(self) -> None:
        """There is nothing to close."""


@cache
def _read(path: Path) -> dict[str, Any]:
    return dict(json.loads(path.read_text(encoding="utf-8"))) if path.exists() else {}
