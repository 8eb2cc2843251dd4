# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lets copy and fetch work wherever modules run.

sftp and scp fail if the shell's startup files print anything. Ansible's last resort, dd, holds the whole file in
memory, and takes that output for a part of the file.
"""

import contextlib
import os
import shlex
from collections.abc import Callable
from functools import partial
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.connection import ConnectionBase
from ansible.utils.display import Display

from ...module_utils._core import log_lines
from ...module_utils._core.errors import QuorumError
from .._inventory import access

PIECE_BYTES = 8 << 20


def add_fallbacks(action: ActionBase) -> None:
    """Prepare the action's connection for a transfer. Ansible still verifies the checksum."""
    connection = action._connection
    if connection.transport != "ssh":
        return
    if connection.get_option("ssh_transfer_method") == "smart":
        connection.set_option("ssh_transfer_method", "sftp")
    connection.fetch_file = partial(_transfer, connection, type(connection).fetch_file, _download)
    connection.put_file = partial(_transfer, connection, type(connection).put_file, _upload)
    if action._task.action.endswith("copy") and not connection._shell.tmpdir:
        try:
            action._make_tmp_path()
        except AnsibleConnectionFailure as error:  # with pipelining, modules need no home directory
            if not ((failure := access.classify(str(error))) and failure.cause == access.NO_TMP):
                raise
            connection._shell.set_option("remote_tmp", "/var/tmp")  # noqa: S108 - Ansible adds a private directory
            action._make_tmp_path()


_Method = Callable[[ConnectionBase, str, str], object]


def _transfer(connection: ConnectionBase, usual: _Method, fallback: _Method, source: str, target: str) -> None:
    if connection.get_option("ssh_transfer_method") != "piped":
        with contextlib.suppress(AnsibleError):
            usual(connection, source, target)
            return
    fallback(connection, source, target)


def _download(connection: ConnectionBase, source: str, target: str) -> None:
    try:
        with open(target, "wb", opener=partial(os.open, mode=0o600)) as file:
            number = 0
            while file.tell() == number * PIECE_BYTES:
                command = f"dd if={shlex.quote(source)} bs={PIECE_BYTES} skip={number} count=1 iflag=fullblock"
                file.write(_run(connection, command))
                number += 1
    except BaseException:
        Path(target).unlink(missing_ok=True)  # a part must not pass for a backup
        raise


def _upload(connection: ConnectionBase, source: str, target: str) -> None:
    _run(connection, f"cp /dev/null {shlex.quote(target)}")
    with open(source, "rb") as file:
        while piece := file.read(PIECE_BYTES):
            _run(connection, f"cat >> {shlex.quote(target)}", piece)


def _run(connection: ConnectionBase, command: str, data: bytes | None = None) -> bytes:
    """The command's own output, without that of the shell's startup files."""
    mark = os.urandom(16).hex()
    if Display().verbosity > 2:  # the connection plugin would print the output
        connection._play_context.no_log = True
    line = f"printf {mark} && {command} && printf {mark}"
    _status, output, errors = connection.exec_command(line, in_data=data, sudoable=False)
    if len(parts := output.split(mark.encode())) != 3:
        problem = f"the transfer failed: {log_lines.exit_reason(errors.decode(errors='replace').splitlines())}"
        raise QuorumError("E2985", problem, "check the free space in /var/tmp and in the SSH user's home directory")
    return bytes(parts[1])
