# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A temporary network namespace, set up by the node's CNI plugins, from which to test what pods can reach.

It needs no container and no image, and the kubelet never sees it. An IP address that a killed run left allocated is
released by the next run (https://github.com/containernetworking/cni/blob/main/SPEC.md).
"""

from __future__ import annotations

import ctypes
import json
import os
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import TypedDict, TypeVar

from .._core import log_lines
from .._core.disk import Disk
from .._core.module import Json
from .._core.runner import Runner

NAME = "quorum-check"
CONFIG_DIRECTORY, PLUGIN_DIRECTORY = "/etc/cni/net.d", "/opt/cni/bin"
NEW_PODS_CHAIN = "KUBE-NEW-PODS"  # see roles/network/files/policy-rules.sh
TIMEOUT_SECONDS = 8
#: CNI plugins that work without a Pod object. Other plugins query the API server, which does not know the probe.
GENERIC_CNIS = ("flannel", "bridge", "ptp")
_CLONE_NEWNET = 0x40000000


_T = TypeVar("_T")


class Network(TypedDict, total=False):
    """A CNI network configuration list, or one of its plugins."""

    name: str
    cniVersion: str
    type: str
    plugins: list[Network]


class NoNetworkError(Exception):
    """The pod network could not be set up. The message is the plugin's error."""


def configuration(disk: Disk) -> Network:
    """The CNI configuration that the container runtime uses: the first file by name; {} if there is none."""
    names = sorted(name for name in disk.names(CONFIG_DIRECTORY) if name.endswith((".conflist", ".conf")))
    config: Network = json.loads(disk.read(f"{CONFIG_DIRECTORY}/{names[0]}")) if names else {}
    return config if "plugins" in config or not config else {**config, "plugins": [config]}


def is_supported(disk: Disk) -> bool:
    """Whether this node's CNI accepts a pod that does not exist in the API."""
    return bool({plugin.get("type") for plugin in configuration(disk).get("plugins", ())}.intersection(GENERIC_CNIS))


@contextmanager
def network(runner: Runner, disk: Disk) -> Iterator[str]:
    """The path of a network namespace that is connected like a pod's. Raises NoNetworkError."""
    config, handle = configuration(disk), namespace()
    path = f"/proc/{os.getpid()}/fd/{handle}"
    try:
        _disconnect(runner, config, path)
        result = _call_plugins(runner, config, "ADD", path)
        with _admitted(runner, [one["name"] for one in result.get("interfaces", ()) if one["name"].startswith("veth")]):
            yield path
    finally:
        _disconnect(runner, config, path)
        os.close(handle)


@contextmanager
def _admitted(runner: Runner, interfaces: Sequence[str]) -> Iterator[None]:
    """Let the probe pass the chain that holds back pods which kube-router does not know. Other nodes lack that chain.

    A rule that a killed run leaves is harmless, because it names an interface that is gone.
    """
    rules = [
        (tool, [NEW_PODS_CHAIN, "-m", "physdev", "--physdev-in", name, "-j", "ACCEPT"])
        for tool in ("iptables", "ip6tables")
        for name in interfaces
    ]
    added = [(tool, rule) for tool, rule in rules if runner.run([tool, "-w", "-I", *rule], timeout=TIMEOUT_SECONDS).ok]
    try:
        yield
    finally:
        for tool, rule in added:
            runner.run([tool, "-w", "-D", *rule], timeout=TIMEOUT_SECONDS)


def namespace() -> int:
    """The file descriptor of a new network namespace. It is unnamed, because `ip netns` would leave a mount behind."""

    def create() -> int:
        _call_libc("unshare", _CLONE_NEWNET)
        return os.open("/proc/thread-self/ns/net", os.O_RDONLY)

    descriptor = _in_thread(create)
    if descriptor is None:
        raise NoNetworkError("cannot create a network namespace")
    return descriptor


def _disconnect(runner: Runner, config: Network, path: str) -> None:
    with suppress(NoNetworkError):  # the setup may be partial or absent
        _call_plugins(runner, config, "DEL", path)


def _call_plugins(runner: Runner, config: Network, command: str, path: str) -> Json:
    """Call the chain of plugins, each with the result of the previous one, and return the last result."""
    variables = {"CNI_COMMAND": command, "CNI_CONTAINERID": NAME, "CNI_IFNAME": "eth0", "CNI_PATH": PLUGIN_DIRECTORY}
    common = {"name": config["name"], "cniVersion": config.get("cniVersion", "0.3.1")}
    previous: dict[str, Json] = {}
    for plugin in config["plugins"] if command == "ADD" else reversed(config["plugins"]):
        result = runner.run(
            [f"{PLUGIN_DIRECTORY}/{plugin['type']}"],
            stdin=json.dumps({**plugin, **common, **previous}),
            env={**variables, "CNI_NETNS": path},
            timeout=TIMEOUT_SECONDS,
        )
        if not result.ok:
            raise NoNetworkError(_error_message(plugin["type"], result.stdout) or result.reason())
        previous = {"prevResult": json.loads(result.stdout)} if result.stdout.strip() else {}
    return previous.get("prevResult", {})


def _error_message(plugin: str, text: str) -> str:
    """The error message in the output of a plugin."""
    try:
        return log_lines.sanitized(f"CNI plugin {plugin} failed: {json.loads(text)['msg']}")
    except (ValueError, KeyError, TypeError):
        return ""


def run_in_namespace(path: str, job: Callable[[], _T]) -> _T | None:
    """Run a job and its subprocesses in a network namespace. Returns None if it fails."""

    def run() -> _T:
        handle = os.open(path, os.O_RDONLY)
        try:
            _call_libc("setns", handle, _CLONE_NEWNET)
        finally:
            os.close(handle)
        return job()

    return _in_thread(run)


def _in_thread(job: Callable[[], _T]) -> _T | None:
    """Run a job in its own thread, because a namespace is per thread. Returns None if it fails or times out."""
    results: list[_T] = []
    thread = threading.Thread(target=lambda: results.append(job()), daemon=True)
    thread.start()
    thread.join(TIMEOUT_SECONDS)
    return results[0] if results else None


def _call_libc(call: str, *arguments: int) -> None:
    """Call a libc function, and raise OSError unless it returns 0."""
    library = ctypes.CDLL(None, use_errno=True)
    if getattr(library, call)(*arguments):
        raise OSError(ctypes.get_errno(), call)
