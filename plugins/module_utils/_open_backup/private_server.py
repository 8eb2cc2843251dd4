# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A private etcd and API server that serve the data of a snapshot.

They run in a network namespace that has only a loopback interface. So the cluster cannot reach them, and they cannot
reach its webhooks, kubelets or etcd. They have none of its certificates, and the kernel kills them with this process.
"""

from __future__ import annotations

import contextlib
import ctypes
import fcntl
import http.client
import json
import os
import secrets
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from .._api import rest
from .._backup import encryption
from .._components import static_pods
from .._core import log_lines, paths, progress
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import write_private
from .._core.runner import SYSTEM_PATH, Runner, run_checked
from .._core.waiter import wait_until
from .._host import tls

START_SECONDS = 300
#: The flags of the cluster's API server that decide which objects and fields exist.
_INHERITED = (
    "emulated-version etcd-prefix feature-gates runtime-config service-cluster-ip-range service-node-port-range"
)
_ETCD_PORT, _API_PORT = 2379, 6443
_CLONE_NEWNET = 0x40000000
_FAILED = "E2380"


class Original(NamedTuple):
    """The cluster's API server on this host. The private one is the same executable, so it needs no download."""

    process: str  # its directory in /proc
    flags: Mapping[str, str]


class Servers(NamedTuple):
    api: rest.Client
    etcd: rest.Client
    prefix: str  # of the keys in etcd


def original(runner: Runner) -> Original:
    """Ask the container runtime. Any pod could give a process that name, to have root execute its program."""
    containers = static_pods.Containers(runner)
    for container in static_pods.component_containers(containers.running(), paths.API_SERVER):
        argv = [*containers.runtime.crictl, "inspect", "--output", "json", container["id"]]
        return of_process(json.loads(run_checked(runner, argv, "E2541", timeout=30).stdout)["info"]["pid"])
    fix = "run check.yml to find out why; if there is another control plane, choose it with --limit"
    raise QuorumError(_FAILED, "kube-apiserver is not running on this host", fix)


def of_process(pid: int) -> Original:
    words = Disk().read(f"/proc/{pid}/cmdline").split("\0")
    flags = {}
    for word, following in zip(words, words[1:]):
        name, separator, value = word.partition("=")
        if name.startswith("--"):
            flags[name[2:]] = value if separator else following
    return Original(f"/proc/{pid}", flags)


@contextlib.contextmanager
def scratch(lock: str, directories: Sequence[str], files: Sequence[str]) -> Iterator[None]:
    """Create the directories. Another process removes them and the files afterwards, even if this one is killed."""
    os.makedirs(os.path.dirname(lock), mode=0o700, exist_ok=True)
    with open(lock, "w") as guard:
        try:
            fcntl.flock(guard, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise QuorumError(_FAILED, "another backup is open on this host", "wait until that run ends") from None
        script = ["sh", "-c", 'trap "" HUP INT TERM; read -r _; rm -rf -- "$@"', "sh", *directories, *files]
        quiet = subprocess.DEVNULL
        # Not run_command: this process must outlive the module.
        with subprocess.Popen(  # pylint: disable=ansible-bad-function
            script, stdin=subprocess.PIPE, stdout=quiet, stderr=quiet, start_new_session=True, pass_fds=[guard.fileno()]
        ):
            for directory in directories:
                Disk().clear(directory)  # after a power loss
                os.makedirs(directory, mode=0o700)
            yield


@contextlib.contextmanager
def serve(runner: Runner, like: Original, etcd: str, directory: str, encryption_config: str) -> Iterator[Servers]:
    """Serve the etcd data in `directory`/data, with the executable `etcd`. `encryption_config` is a path, or ""."""
    token, key = secrets.token_hex(), f"{directory}/tokens.key"
    write_private(f"{directory}/token.csv", f"{token},reader,reader\n")
    run_checked(runner, ["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key], _FAILED)
    etcd_flags = {
        "data-dir": f"{directory}/data",
        "listen-client-urls": f"http://127.0.0.1:{_ETCD_PORT}",
        "advertise-client-urls": f"http://127.0.0.1:{_ETCD_PORT}",
        "listen-peer-urls": f"http://127.0.0.1:{_ETCD_PORT + 1}",
        "quota-backend-bytes": "-1",
        "unsafe-no-fsync": "true",  # it would delay the cluster's etcd
    }
    api_flags = {
        **{name: like.flags[name] for name in _INHERITED.split() if name in like.flags},
        **dict.fromkeys(("advertise-address", "bind-address"), "127.0.0.1"),
        **dict.fromkeys(("service-account-key-file", "service-account-signing-key-file"), key),
        **dict.fromkeys(("anonymous-auth", "enable-priority-and-fairness", "watch-cache"), "false"),
        "authorization-mode": "AlwaysAllow",
        "cert-dir": directory,
        "disable-admission-plugins": "MutatingAdmissionWebhook,ValidatingAdmissionWebhook,ValidatingAdmissionPolicy",
        encryption.FLAG: encryption_config,
        "endpoint-reconciler-type": "none",
        "etcd-servers": etcd_flags["listen-client-urls"],
        "secure-port": str(_API_PORT),
        "service-account-issuer": "https://backup.invalid",
        "token-auth-file": f"{directory}/token.csv",
    }
    with contextlib.ExitStack() as stack:
        network = _Network(runner, directory, stack)
        etcd_client = network.start("etcd", etcd, etcd_flags, http.client.HTTPConnection("127.0.0.1", _ETCD_PORT), {})
        https = http.client.HTTPSConnection("127.0.0.1", _API_PORT, context=tls.unverified())
        login = {"Authorization": f"Bearer {token}"}
        api = network.start(paths.API_SERVER, f"{like.process}/exe", api_flags, https, login)
        yield Servers(api, etcd_client, like.flags.get("etcd-prefix", "/registry").rstrip("/"))


class _Network:
    """A thread in a new network namespace. What it starts or connects stays there, and dies with the thread."""

    def __init__(self, runner: Runner, directory: str, stack: contextlib.ExitStack) -> None:
        self._directory, self._stack = directory, stack
        self._thread = stack.enter_context(ThreadPoolExecutor(max_workers=1))
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self._thread.submit(self._isolate, runner).result()

    def start(
        self,
        name: str,
        executable: str,
        flags: Mapping[str, str],
        connection: http.client.HTTPConnection,
        headers: Mapping[str, str],
    ) -> rest.Client:
        """Return a client as soon as the server is live. It would never be ready if an object cannot be decrypted."""
        argv = ["setpriv", "--pdeathsig=KILL", "choom", "-n", "1000", "--", executable]
        argv += [f"--{flag}={value}" for flag, value in flags.items()]
        progress.report(f"Starting the private {name}")
        environment = {"PATH": SYSTEM_PATH, "GOGC": "50"}
        with open(f"{self._directory}/{name}.log", "wb") as log:
            process = self._thread.submit(
                subprocess.Popen, argv, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=environment
            ).result()
        self._processes[name] = self._stack.enter_context(process)
        self._stack.callback(process.kill)
        connection.timeout, connection.auto_open = START_SECONDS, 0  # it would reconnect outside the namespace
        client = self._stack.enter_context(contextlib.closing(rest.Client(lambda: self._connect(connection), headers)))

        def missing(response: rest.Response) -> list[str]:
            lines = response.content.decode().splitlines()
            return [] if response.ok else [line for line in lines if line.startswith("[-]")] or [response.message]

        summary, path = f"the private {name} did not start", "/health?exclude=NOSPACE" if name == "etcd" else "/livez"
        wait_until(lambda: client.request("GET", path), missing, START_SECONDS, _FAILED, interval=0.2, summary=summary)
        return client

    def _connect(self, connection: http.client.HTTPConnection) -> http.client.HTTPConnection:
        for name, process in self._processes.items():
            if process.poll() is not None:
                reason = log_lines.exit_reason(Disk().tail(f"{self._directory}/{name}.log").splitlines())
                problem = f"the private {name} exited with status {process.returncode}: {reason}"
                raise QuorumError(_FAILED, problem, "check this host's free memory, or use another backup")
        self._thread.submit(connection.connect).result()
        return connection

    @staticmethod
    def _isolate(runner: Runner) -> None:
        if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNET):
            raise QuorumError(_FAILED, f"cannot create a network namespace: {os.strerror(ctypes.get_errno())}")
        os.nice(10)  # on Linux, only this thread and its children
        run_checked(runner, ["ip", "link", "set", "lo", "up"], _FAILED, timeout=30)
