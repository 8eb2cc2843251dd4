# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes: containers that behave like machines, with their own systemd, sshd and cgroups."""

import contextlib
import itertools
import os
import resource
import signal
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lab import system
from lab.cache import SSH_KEY
from lab.debian import Debian, init_command
from lab.errors import LabError
from lab.networks import mac_address
from lab.nodeimage import USER
from lab.podman import FILE_LIMIT, LABEL, LIMITS, listed, podman, try_podman
from lab.process import attempt
from lab.topology import Node

NODE_LABEL = "quorum-lab.node"
# Nodes can be slow to respond while a test runs.
_SSH_SECONDS = 300.0
_SETTLE_SECONDS = 30.0
# Separate file systems: overlayfs cannot be nested in the container's overlayfs, and etcd needs a disk.
_VOLUMES = {"containerd": "/var/lib/containerd", "kubelet": "/var/lib/kubelet", "etcd": "/var/lib/etcd"}
_MODULES = Path("/lib/modules")
# A privileged systemd would open login prompts on a desktop's virtual consoles, and clear its binfmt_misc handlers.
_SPARE_THE_HOST = 'rm -f /dev/tty[0-9]*; ln -sf /dev/null /etc/systemd/system/systemd-binfmt.service; exec "$@"'


def container_name(cluster: str, node: str) -> str:
    """Return the node's container name."""
    return f"quorum-{cluster}-{node}"


def volumes(cluster: str, node: str) -> dict[str, str]:
    """Return the names and mount points of a node's persistent volumes."""
    return {f"{container_name(cluster, node)}-{name}": place for name, place in _VOLUMES.items()}


def start_arguments(
    cluster: str, node: Node, addresses: Sequence[str], network: str, image: str, debian: Debian, *, sudo_password: bool
) -> list[str]:
    """Return the arguments of `podman run` for a node.

    Systemd mode is off and cgroups are private, because podman's own systemd mode mounts the host's name=systemd
    hierarchy into every node, where kubelets take each other's pods for orphans. With cgroup v2 that mode adds a
    writable /sys/fs/cgroup, which a privileged container has anyway. There, `podman exec` must wait until systemd has
    started: a process in the node's root cgroup would keep it from enabling controllers.
    """
    unified = system.has_cgroup_v2()
    return [
        *("run", "--detach", "--name", container_name(cluster, node.name), "--hostname", node.name),
        *("--label", f"{LABEL}={cluster}", "--label", f"{NODE_LABEL}={node.name}"),
        *("--privileged", "--cgroupns", "private", "--systemd=false", "--stop-signal", "SIGRTMIN+3"),
        *("--tmpfs", "/run", "--tmpfs", "/run/lock", "--tmpfs", "/tmp"),  # noqa: S108 - of the node, which mounts its own
        *("--env", "container=podman", "--env", f"LAB_SUDO={'password' if sudo_password else 'free'}"),
        *("--network", network, "--no-hosts"),
        *(("--mac-address", mac_address(addresses[0])) if addresses else ()),
        *(part for address in addresses for part in ("--ip6" if ":" in address else "--ip", address)),
        *(_cgroup_v2_limits() if unified else LIMITS),
        *(part for name, place in volumes(cluster, node.name).items() for part in ("--volume", f"{name}:{place}")),
        *(("--volume", f"{_MODULES}:{_MODULES}:ro") if _MODULES.is_dir() else ()),
        image,
        *(("/bin/sh", "-ec", _SPARE_THE_HOST, "sh") if unified else ()),
        *init_command(debian),
    ]


def _cgroup_v2_limits() -> tuple[str, ...]:
    """Return limits that leave a node as many tasks as this machine allows.

    systemd would give each service 15% of podman's 2048 tasks. And RLIMIT_NPROC counts all threads of a UID, which the
    nodes' SSH user shares with the first user of a desktop.
    """
    hard = resource.getrlimit(resource.RLIMIT_NPROC)[1]
    pid_max = int(system.sysctl("kernel.pid_max"))  # podman lowers its own limit to this
    processes = pid_max if hard == resource.RLIM_INFINITY else min(hard, pid_max)
    return (*FILE_LIMIT, "--ulimit", f"nproc={processes}:{processes}", "--pids-limit=-1")


def states(cluster: str | None = None) -> dict[str, str]:
    """Return the state of every container of a cluster (or of all), by its name."""
    return {str(found["Names"][0]): str(found["State"]) for found in listed(("ps", "--all"), cluster)}


def ensure(arguments: Sequence[str], name: str, state: str | None) -> None:
    """Bring one node up: start it if it is stopped, and recreate it if a killed run left it incomplete."""
    if state == "running":
        return
    if state in ("exited", "stopped"):
        podman("start", name)
        return
    _remove_containers([name])
    podman(*arguments, fix="Remove the cluster with `python -m lab down`, then run the command again")


def settle(cluster: str) -> None:
    """Wait for the orphaned podman commands of a killed run."""
    deadline = time.monotonic() + _SETTLE_SECONDS
    while time.monotonic() < deadline and any(_starts_node_of(cluster, path) for path in Path("/proc").glob("[0-9]*")):
        time.sleep(0.1)


def _starts_node_of(cluster: str, process: Path) -> bool:
    arguments = _arguments(process)
    return arguments[0].endswith("podman") and f"{LABEL}={cluster}" in arguments


def remove(cluster: str, nodes: Sequence[Node]) -> None:
    """Remove a cluster's containers and volumes, including those that are identifiable only by name."""
    _remove_containers(sorted(states(cluster)))
    discard(cluster, nodes)


def discard(cluster: str, nodes: Sequence[Node]) -> None:
    """Remove the containers of some nodes with their volumes."""
    _remove_containers(sorted(container_name(cluster, node.name) for node in nodes))
    names = [name for node in nodes for name in volumes(cluster, node.name)]
    if names:
        podman("volume", "rm", "--force", *names)


def _remove_containers(names: Sequence[str]) -> None:
    """Remove containers, including the storage that a killed podman left under their names."""
    if not names:
        return
    removal = ("rm", "--force", "--ignore", "--time", "0", *names)
    # On a busy machine, a node's processes take longer to exit than podman waits.
    if not any(try_podman(*removal).returncode == 0 for _try in range(3)):
        podman(*removal)
    for process in Path("/proc").glob("[0-9]*"):
        arguments = _arguments(process)
        # conmon monitors the container in its `-n` option. A remaining one belongs to a container that podman lost.
        if arguments[0].endswith("conmon") and any(name in names for name in _values_of("-n", arguments)):
            _kill_children(process)


def _values_of(option: str, arguments: Sequence[str]) -> list[str]:
    return [value for name, value in itertools.pairwise(arguments) if name == option]


def _kill_children(process: Path) -> None:
    with contextlib.suppress(OSError):
        for child in (process / "task" / process.name / "children").read_text(encoding="utf-8").split():
            os.kill(int(child), signal.SIGKILL)


def _arguments(process: Path) -> list[str]:
    """Return a process's command line, which is empty if it has exited."""
    try:
        return (process / "cmdline").read_bytes().decode(errors="replace").split("\0")
    except OSError:
        return [""]


def ssh_command(address: str) -> list[str]:
    """Return the ssh command for a node. It is non-interactive and stores no host keys."""
    options = [*("-o", "BatchMode=yes", "-o", "ConnectTimeout=20"), *ssh_options()]
    return ["ssh", "-i", str(SSH_KEY), *options, f"{USER}@{address}"]


def ssh_options() -> list[str]:
    """Return the ssh options for ephemeral hosts."""
    return ["-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null", "-o", "LogLevel=ERROR"]


def wait(name: str, address: str) -> None:
    """Wait until systemd has finished booting and ssh works. Without quorum, etcd never finishes its start."""
    script = "timeout 5 systemctl is-system-running --wait || systemctl list-jobs | awk '$4 == \"running\" {print $2}'"
    deadline = time.monotonic() + _SSH_SECONDS
    while True:
        result = attempt([*ssh_command(address), script], timeout=_SSH_SECONDS)
        if result.stdout.startswith(("running", "degraded")) or result.stdout == "etcd.service\n":
            return
        if time.monotonic() > deadline:
            seen = (result.stdout + result.stderr).strip() or "nothing"
            raise LabError(
                f"{name} ({address}) is not up after {_SSH_SECONDS:.0f} s; ssh reported: {seen}",
                f"Read its log: podman exec {name} journalctl -b",
            )
        time.sleep(0.2)


def on_each(nodes: Sequence[Node], act: Callable[[Node], None]) -> None:
    """Run a function for all nodes in parallel. The first failure is raised after all have finished."""
    with ThreadPoolExecutor(max_workers=len(nodes)) as pool:
        for future in [pool.submit(act, node) for node in nodes]:
            future.result()


def stop(name: str, *, kill: bool) -> None:
    """Stop a node, either gracefully or as in a power loss."""
    if kill:
        try_podman("kill", name)
    else:
        podman("stop", "--time", "60", name)


def start(name: str, address: str) -> None:
    """Start a node that was stopped and wait for it."""
    podman("start", name)
    wait(name, address)
