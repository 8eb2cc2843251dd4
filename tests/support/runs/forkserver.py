# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run ansible-playbook in a fork of a process that has already imported Ansible and the collection.

Imports are most of a short run, because Ansible keeps no bytecode of collections. Each run still has its own process.
Ansible reads its settings on import, so there is one server for each set of them. Servers exit with their caller.
"""

from __future__ import annotations

import gc
import importlib
import json
import multiprocessing
import os
import subprocess
import sys
import tempfile
from functools import cache
from pathlib import Path
from unittest import mock

from tools.collection_link import COLLECTIONS, ROOT

TIMEOUT = 300
ENVIRONMENT = {
    "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
    "LC_ALL": "C.UTF-8",
    "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS),
    "ANSIBLE_NOCOLOR": "true",
}


def ansible_playbook(directory: Path, *arguments: str | Path, **settings: str) -> subprocess.CompletedProcess[str]:
    """Run with `directory` as the working directory and home. `settings` are environment variables.

    An ansible.cfg in that directory is not read: name it in ANSIBLE_CONFIG.
    """
    server, argv = _server(**settings), ["ansible-playbook", *map(str, arguments)]
    assert server.stdin and server.stdout
    with tempfile.NamedTemporaryFile("r") as stdout, tempfile.NamedTemporaryFile("r") as stderr:
        print(json.dumps([argv, str(directory), stdout.name, stderr.name]), file=server.stdin, flush=True)
        status = server.stdout.readline().strip()
        assert status.isdigit(), f"ansible-playbook crashed or timed out: {status}\n{stdout.read()}{stderr.read()}"
        return subprocess.CompletedProcess(argv, int(status), stdout.read(), stderr.read())


@cache
def _server(**settings: str) -> subprocess.Popen[str]:
    argv, pipe = [sys.executable, "-m", __name__], subprocess.PIPE
    return subprocess.Popen(argv, cwd=ROOT, env=ENVIRONMENT | settings, stdin=pipe, stdout=pipe, text=True)


def _serve(home: str) -> None:
    """Answer each request on standard input with the exit status of its run."""
    gc.disable()  # runs are short, and the garbage collector would copy all memory in each fork
    _enter(home)  # away from the ansible.cfg of the clone and of the user
    Path("ansible.cfg").write_text("[defaults]\ninternal_poll_interval = 0.005\n", encoding="utf-8")
    importlib.import_module("ansible.cli.playbook")
    importlib.import_module("ansible.plugins.loader").init_plugin_loader()
    collections = Path(os.environ["ANSIBLE_COLLECTIONS_PATH"])
    for kind in ("action", "filter", "lookup"):
        for path in sorted(collections.glob(f"ansible_collections/quorum/kubernetes/plugins/{kind}/*.py")):
            importlib.import_module(".".join(path.relative_to(collections).with_suffix("").parts))
    for request in sys.stdin:
        process = multiprocessing.get_context("fork").Process(target=_run, args=json.loads(request))
        process.start()
        process.join(TIMEOUT)
        print(process.exitcode, flush=True)
        process.terminate()


def _run(argv: list[str], directory: str, stdout: str, stderr: str) -> None:
    _enter(directory)
    for descriptor, path in enumerate((os.devnull, stdout, stderr)):
        os.dup2(os.open(path, os.O_RDWR | os.O_APPEND), descriptor)
    sys.argv = argv
    with mock.patch("ansible.cli.init_plugin_loader"):  # a second call would print a warning
        importlib.import_module("ansible.cli.playbook").main()


def _enter(home: str) -> None:
    os.chdir(home)
    os.environ["HOME"] = home


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        _serve(scratch)
