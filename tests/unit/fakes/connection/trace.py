"""A connection plugin that records every connection attempt in the home directory, and connects to nothing."""

from pathlib import Path

from ansible.plugins.connection import ConnectionBase

DOCUMENTATION = """
name: trace
short_description: writes a file when it is used
description: writes a file when it is used
"""


class Connection(ConnectionBase):
    transport = "trace"
    has_pipelining = False

    def _connect(self):
        Path.home().joinpath("a-connection-was-tried").touch()
        return self

    def exec_command(self, cmd, in_data=None, sudoable=True):
        return self._connect() and (1, b"", b"")

    put_file = fetch_file = exec_command

    def close(self):
        pass
