# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Remove Kubernetes from one host: list what exists, then remove it.

``kubeadm reset`` stops the kubelet and the containers, and empties its directories. It must not change the etcd
membership (the etcd_member module does that, with a quorum check), nor call the API, which may already be gone.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import shutil
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import TypedDict

from .._addons import charts
from .._core import paths as core_paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.long_command import LongCommand, failure
from .._core.runner import Runner, run_checked
from .._dns import dns_patch
from .._etcd import client as etcd_client
from .._etcd import data_directory, data_guard
from .._etcd.quorum import DATA_NEEDED, DATA_NEEDED_FIX
from .._host import network
from .._host.runtime import Runtime
from .._kubeadm import cluster_facts, disk_facts, host_state, trial
from .._network import cni_leftovers
from .._network import firewall_leftovers as host_firewall_leftovers
from .._runtime import sandboxes

TITLE = "kubeadm reset"

CNI_STATE = "/var/lib/cni"
# Holds the unmanaged files of the PKI directory, such as an EncryptionConfiguration, during a rejoin.
SAVED_PKI = f"{core_paths.PKI}.rejoin"
SAVED_MANIFESTS = f"{core_paths.MANIFESTS}.rejoin"
_SAVED = (SAVED_PKI, SAVED_MANIFESTS)

# These directories are emptied and not removed, because they belong to packages or are mounts.
DIRECTORIES = (
    core_paths.MANIFESTS,
    core_paths.PKI,
    core_paths.KUBEADM_SCRATCH,
    core_paths.KUBELET,
    CNI_STATE,
    "/var/lib/kube-proxy",
    "/var/log/pods",
    "/var/log/containers",
    "/root/.kube/cache",  # created when the playbooks run kubectl
)
# These files are listed individually, because their directories may hold unmanaged files, such as cloud.conf.
FILES = (
    *core_paths.CONTROL_PLANE_CONFS,
    core_paths.SUPER_ADMIN_CONF,
    core_paths.KUBELET_CONF,
    core_paths.BOOTSTRAP_CONF,
    data_guard.PATCH,
    dns_patch.PATH,
    *trial.PATCHES.values(),
    trial.RECORD,
    data_guard.LINK,
    data_guard.KUBELET_DROP_IN,
    charts.CACHE_DIR,
    core_paths.HOST_CHECKPOINT,
    core_paths.PATCH_PROGRESS,
    core_paths.ADOPTION_UNFINISHED,
    core_paths.RESTORE_UNFINISHED,
    core_paths.REVOKED_LOCKS,
    core_paths.RUN_HISTORY,
    *_SAVED,
)
CNI_DIRECTORY = sandboxes.CNI_DIRECTORY
IPVS_INTERFACE = "kube-ipvs0"
BRIDGE = "cni0"
CGROUPS = "/sys/fs/cgroup"
POD_GROUP = "kubepods"
POD_SLICE = f"{POD_GROUP}.slice"
# systemd kills processes that have not stopped after 90 s.
STOP_SECONDS = 120.0
# Matches a pod that does not use the host network (NamespaceMode in the CRI).
_POD_NETWORK_MODE = re.compile(r'"network"\s*:\s*"POD"')
_NETWORK_NAME = re.compile(r'"name"\s*:\s*"([^"]+)"')


class _Link(TypedDict, total=False):
    """An entry of `ip -json link` or `ip -json address`."""

    ifname: str
    master: str
    addr_info: list[dict[str, str]]


@dataclass(frozen=True)
class Leftovers:
    """Everything to remove. `firewall` is input for ip(6)tables-restore; `kernel` has CNI cleanup commands."""

    etcd: tuple[str, ...] = ()
    directories: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    mounts: tuple[str, ...] = ()
    cgroups: tuple[str, ...] = ()
    interfaces: tuple[str, ...] = ()
    chains: tuple[str, ...] = ()
    firewall: tuple[tuple[str, str], ...] = ()
    nft_tables: tuple[tuple[str, str], ...] = ()
    ipvs: tuple[tuple[str, ...], ...] = ()
    kernel: tuple[tuple[str, ...], ...] = ()
    virtual_ips: tuple[str, ...] = ()

    def describe(self) -> list[str]:
        """One line per item."""
        return [
            *self.etcd,
            *(f"contents of {path}" for path in self.directories),
            *self.files,
            *(f"mount {path}" for path in self.mounts),
            *(f"control group {path}" for path in self.cgroups),
            *(f"interface {name}" for name in self.interfaces),
            *(f"chain {name}" for name in self.chains),
            *(f"nftables table {family} {name}" for family, name in self.nft_tables),
            *(f"IPVS service {service[-1]}" for service in self.ipvs),
            *(f"kernel state: {' '.join(command)}" for command in self.kernel),
            *(f"virtual IP {address}" for address in self.virtual_ips),
        ]


def find(runner: Runner, disk: Disk) -> Leftovers:
    """List what Kubernetes has left on this host."""
    from .._unmanaged import endpoint  # a first join need not compile it

    interfaces, other_networks = _interfaces(runner), _other_networks(disk)
    rulesets = {program: runner.run([f"{program}-save"], timeout=30).stdout for program in ("iptables", "ip6tables")}
    ipvs: list[list[str]] = []
    if IPVS_INTERFACE in interfaces:
        services = runner.run(["ipvsadm", "--save", "--numeric"], timeout=30).stdout
        ipvs = host_firewall_leftovers.kube_ipvs_services(services, _addresses(runner, IPVS_INTERFACE))
    return Leftovers(
        etcd=tuple(_etcd_data_paths(disk)),
        directories=tuple(
            path for path in DIRECTORIES if disk.names(path) and not (other_networks and path == CNI_STATE)
        ),
        files=(*_leftover_files(disk), *(cni_state(disk) if other_networks else [])),
        mounts=tuple(_mounts(disk)),
        cgroups=tuple(_cgroups(disk)),
        interfaces=tuple(interfaces),
        chains=tuple(
            f"{program} {chain}"
            for program, text in rulesets.items()
            for chain in host_firewall_leftovers.kube_chains(text)
        ),
        firewall=tuple(
            (program, host_firewall_leftovers.removal(text))
            for program, text in rulesets.items()
            if host_firewall_leftovers.removal(text)
        ),
        nft_tables=tuple(
            host_firewall_leftovers.kube_nft_tables(runner.run(["nft", "list", "tables"], timeout=30).stdout)
        ),
        ipvs=tuple(tuple(service) for service in ipvs),
        kernel=tuple(cni_leftovers.removals(runner)),
        virtual_ips=tuple(one["address"] for one in endpoint.held(runner, disk)),
    )


def refuse_voting_member(disk: Disk, quorum_lost: bool = False) -> None:
    """Raise QuorumError if this host is still a voting etcd member. The member must be removed before its data.

    If the local etcd is unreachable, only `quorum_lost` counts, for which the caller has queried the other members.
    """
    manifest = disk.read(core_paths.API_SERVER_MANIFEST)
    on_disk = disk_facts.read(disk)
    if quorum_lost and on_disk.observed.local_etcd and on_disk.observed.etcd_data:
        raise QuorumError("E2113", DATA_NEEDED, DATA_NEEDED_FIX)
    connection = etcd_client.api_server_connection(manifest)
    if not (on_disk.observed.local_etcd and on_disk.observed.etcd_data and connection and on_disk.api):
        return
    members = etcd_client.describe(*connection, timeout=3.0)["members"]
    membership = cluster_facts.local_membership(members, on_disk.node_name, on_disk.api[0])
    if len(members) > 1 and membership == host_state.MEMBER_VOTER:
        raise QuorumError(
            "E2113",
            f"this host cannot be reset because it is a voting member of an etcd cluster with {len(members)} members",
            "use remove_node.yml, which removes the etcd member first so that the cluster keeps its quorum",
        )


def find_for_rejoin(runner: Runner, disk: Disk) -> Leftovers:
    """List what is removed before a host joins again: everything except etcd's data and the administrator's files."""
    leftovers = find(runner, disk)
    return replace(leftovers, etcd=(), files=tuple(path for path in leftovers.files if path not in _SAVED))


def reset_for_rejoin(runner: Runner, disk: Disk, long_command: LongCommand, timeout: float) -> str:
    """Reset a host before it rejoins. Its etcd data may be the newest copy, so it is renamed instead of deleted.

    Returns the new path of that data, or "" if there was none. As in `reset`, etcd is stopped first.
    """
    from .._kubeadm import control_plane_files
    from .._unmanaged import pods, transfer

    saved_data = ""
    if f"{core_paths.ETCD_DATA}/{data_directory.MEMBER}" in _etcd_data_paths(disk):
        _stop_applications(runner, disk)
        _stop_etcd(runner, disk, timeout)
        saved_data = data_directory.set_aside(disk, core_paths.ETCD_DATA)
    _move_unmanaged(disk, core_paths.PKI, SAVED_PKI)
    for path in pods.manifests(disk):  # the reset still needs the originals
        if manifest := control_plane_files.read(disk, path):
            saved, content = (
                f"{SAVED_MANIFESTS}/{os.path.basename(path)}",
                transfer.for_joined_host(manifest["content"]),
            )
            control_plane_files.write(disk, {**manifest, "path": saved, "content": content})
    reset(runner, disk, long_command, find_for_rejoin(runner, disk), timeout, find_for_rejoin)
    restore_saved_files(disk)
    return saved_data


def restore_saved_files(disk: Disk) -> None:
    """Restore the files that `reset_for_rejoin` saved, even if it was interrupted."""
    _move_unmanaged(disk, SAVED_PKI, core_paths.PKI)
    _move_unmanaged(disk, SAVED_MANIFESTS, core_paths.MANIFESTS)
    for directory in _SAVED:
        disk.clear(directory)


def _move_unmanaged(disk: Disk, source: str, target: str) -> None:
    """Recursively move the files that kubeadm does not manage."""
    for name in disk.names(source):
        path = disk.path(f"{source}/{name}")
        if os.path.isdir(path) and not os.path.islink(path):
            _move_unmanaged(disk, f"{source}/{name}", f"{target}/{name}")
        elif f"{source}/{name}" not in core_paths.ALL_FILES:
            os.makedirs(disk.path(target), exist_ok=True)
            shutil.copymode(disk.path(source), disk.path(target))
            shutil.move(path, disk.path(f"{target}/{name}"))


def reset(
    runner: Runner,
    disk: Disk,
    long_command: LongCommand,
    leftovers: Leftovers,
    timeout: float,
    find_again: Callable[[Runner, Disk], Leftovers] = find,
) -> None:
    """Run kubeadm reset, then remove what it leaves behind.

    etcd's data is removed before everything else. kubeadm deletes the CA, and without the CA a second run after an
    interruption could not tell which cluster the data belongs to.
    """
    runtime = disk_facts.runtime(disk)
    _stop_applications(runner, disk)
    if leftovers.etcd:
        _stop_etcd(runner, disk, timeout)
        for path in leftovers.etcd:
            disk.clear(path)
    _remove_networked_pods(runner, disk, runtime)
    if runner.run(["kubeadm", "version", "--output=short"], timeout=20).ok:
        outcome = long_command.run(TITLE, command(runtime), timeout)
        if not outcome.ok:
            raise failure(TITLE, outcome, long_command.log_path, "E2115")
    _remove_remaining_pods(runner, disk, runtime, timeout)
    leftovers = find_again(runner, disk)  # the CNI and kube-proxy may have changed their rules until they stopped
    from .._runtime import pod_shutdown

    # Unmount the deepest paths first.
    for path in sorted(_mounts(disk), key=len, reverse=True):
        fix = f"find the processes that use the mount: fuser -vm {shlex.quote(path)}"
        if error := pod_shutdown.unmount(runner, path):
            raise QuorumError("E2116", f"umount failed: {error}", fix)
    for path in leftovers.directories:
        disk.empty(path)
    for path in leftovers.files:
        disk.clear(path)
    for path in (data_guard.PATCHES, data_guard.KUBELET_DROP_IN_DIRECTORY, "/sys/fs/bpf/tc/globals", "/sys/fs/bpf/tc"):
        disk.remove_if_empty(path)
    _remove_cgroups([disk.path(path) for path in leftovers.cgroups])
    _remove_network(runner, leftovers)


def _stop_applications(runner: Runner, disk: Disk) -> None:
    """Their data may outlive the node. The kubelet stops first, because it would restart every pod."""
    from .._runtime import pod_shutdown  # a first join need not compile it
    from .._unmanaged import endpoint

    runtime = disk_facts.runtime(disk)
    # Containers keep running when their runtime is down, and only the runtime can stop them.
    runner.run(["systemctl", "start", runtime.unit], timeout=120)
    runner.run(["systemctl", "stop", "kubelet.service"], timeout=60)
    pod_shutdown.PodShutdown(runner, disk, runtime.crictl).stop_applications()
    endpoint.release(runner, disk)


def _stop_etcd(runner: Runner, disk: Disk, timeout: float) -> None:
    """Stop etcd's static pod. QuorumError if etcd still runs."""
    runtime = disk_facts.runtime(disk)
    pods = runner.run(
        [*runtime.crictl, "pods", "--quiet", "--namespace", "kube-system", "--label", "component=etcd"], timeout=30
    )
    if pods.stdout.split():
        runner.run([*runtime.crictl, "rmp", "--force", *pods.stdout.split()], timeout=timeout)
    elif not pods.ok:
        runner.run(["systemctl", "stop", POD_SLICE], timeout=STOP_SECONDS)
    data_directory.require_not_in_use(disk.path(core_paths.ETCD_DATA))


def _remove_networked_pods(runner: Runner, disk: Disk, runtime: Runtime) -> None:
    """Remove the pods on the pod network first, while the CNI pods are still running and can clean up after them.

    The CNI plugin may hang on an API server that is gone. Anything it leaves behind is removed at the end of the reset.
    """
    pods = runner.run([*runtime.crictl, "pods", "--quiet"], timeout=30).stdout.split()
    details = {pod: runner.run([*runtime.crictl, "inspectp", "--output=json", pod], timeout=30).stdout for pod in pods}
    networked = [pod for pod, text in details.items() if _POD_NETWORK_MODE.search(text)]
    if networked:
        sandboxes.remove(runner, disk, runtime.crictl, networked)


def _remove_remaining_pods(runner: Runner, disk: Disk, runtime: Runtime, timeout: float) -> None:
    """Remove the pods that kubeadm reset failed to remove. Raises QuorumError if one still listens on a port.

    Stopping the systemd slice kills any process that the runtime could not stop.
    """
    remove_all = [*runtime.crictl, "rmp", "--all", "--force"]
    _thaw_pods(disk)
    removal = runner.run(remove_all, timeout=timeout)
    runner.run(["systemctl", "stop", POD_SLICE], timeout=STOP_SECONDS)
    if not removal.ok and runtime.uses_cri_plugin:
        # containerd leaks a task if the kubelet stops during StartContainer. The CRI cannot remove that pod.
        tasks = ["ctr", f"--address={runtime.socket}", f"--namespace={runtime.namespace}", "tasks"]
        for task in runner.run([*tasks, "list", "--quiet"], timeout=30).stdout.split():
            runner.run([*tasks, "delete", "--force", task], timeout=30)
        runner.run(remove_all, timeout=timeout)
    listening = network.parse_listening(runner.run(["ss", "-Hltnp"], timeout=10).stdout)
    remaining = [
        f"{listener['process']} on port {port}"
        for port, listener in listening.items()
        if POD_GROUP in disk.read(f"/proc/{listener['pid']}/cgroup")
    ]
    if remaining:
        fix = f"check systemctl status {runtime.service} and crictl pods, stop these processes, and run again"
        raise QuorumError("E2120", f"pods are still running after {TITLE}: {', '.join(remaining)}", fix)


def _thaw_pods(disk: Disk) -> None:
    """With cgroup v1, a container can stay frozen if the kubelet stops during its creation. It survives SIGKILL."""
    for directory, _directories, _files in os.walk(disk.path(f"{CGROUPS}/freezer/{POD_SLICE}")):
        with contextlib.suppress(OSError), open(f"{directory}/freezer.state", "r+") as state:  # the pod may be gone
            state.write("THAWED")


def command(runtime: Runtime) -> list[str]:
    """``kubeadm reset`` without its calls to the API and to etcd."""
    offline_flags = ["--skip-phases=remove-etcd-member", "--kubeconfig=/nonexistent"]
    return ["kubeadm", "reset", "--force", f"--cri-socket={runtime.cri_socket}", *offline_flags, "--cleanup-tmp-dir"]


def _remove_cgroups(paths: Sequence[str]) -> None:
    """Remove the pod cgroups. One that still has a process remains; it is harmless and disappears on reboot."""
    for path in paths:
        for directory, _directories, _files in os.walk(path, topdown=False):
            with contextlib.suppress(OSError):
                os.rmdir(directory)


def _remove_network(runner: Runner, leftovers: Leftovers) -> None:
    fix = "reboot the host to clear the remaining Kubernetes network state, then run again"
    for program, script in leftovers.firewall:
        run_checked(runner, [f"{program}-restore", "--noflush"], "E2118", fix, stdin=script, timeout=60)
    for family, name in leftovers.nft_tables:
        run_checked(runner, ["nft", "delete", "table", family, name], "E2118", fix)
    for arguments in leftovers.ipvs:
        run_checked(runner, ["ipvsadm", *arguments], "E2118", fix)
    for argv in leftovers.kernel:
        run_checked(runner, argv, "E2118", fix)
    # Some interfaces disappear together with their pods, or with their veth peer.
    for name in leftovers.interfaces:
        if name in _interfaces(runner):
            run_checked(runner, ["ip", "link", "delete", name], "E2119", fix)


def _etcd_data_paths(disk: Disk) -> list[str]:
    """The data of the stacked etcd member. Data of an etcd that runs as a systemd unit is not included."""
    names = [] if any(map(disk.exists, disk_facts.ETCD_UNITS)) else disk.names(core_paths.ETCD_DATA)
    return [f"{core_paths.ETCD_DATA}/{name}" for name in data_directory.managed_entries(names)]


def _leftover_files(disk: Disk) -> list[str]:
    cni = [f"{CNI_DIRECTORY}/{name}" for name in disk.names(CNI_DIRECTORY) if _is_pod_network(name)]
    return [*(path for path in FILES if disk.exists(path)), *cni_leftovers.paths(disk), *cni]


def _is_pod_network(name: str) -> bool:
    """Whether a file in CNI_DIRECTORY belongs to a Kubernetes pod network rather than to podman or CRI-O."""
    return bool(cni_leftovers.matching([name], "cni_files"))


def _mounts(disk: Disk) -> list[str]:
    """The mounts of pods and of the pod network."""
    roots = [core_paths.KUBELET, *(path for path in cni_leftovers.paths(disk) if not path.startswith("/sys/"))]
    return [point for root in roots for point in disk.mounted_below(root)]


def _other_networks(disk: Disk) -> list[str]:
    """The names of CNI networks outside Kubernetes, such as podman's. They are preserved."""
    texts = [disk.read(f"{CNI_DIRECTORY}/{name}") for name in disk.names(CNI_DIRECTORY) if not _is_pod_network(name)]
    return [match.group(1) for match in map(_NETWORK_NAME.search, texts) if match]


def cni_state(disk: Disk) -> list[str]:
    """The CNI state files, except those of other networks, whose containers are still running."""
    other_networks = _other_networks(disk)
    state_files = [
        f"{CNI_STATE}/{directory}/{name}"
        for directory in disk.names(CNI_STATE)
        for name in disk.names(f"{CNI_STATE}/{directory}")
    ]
    return [
        path
        for path in state_files
        if not any(f"{os.path.basename(path)}-".startswith(f"{name}-") for name in other_networks)
    ]


def _cgroups(disk: Disk) -> list[str]:
    """The pod cgroups: one with cgroup v2, or one per controller with cgroup v1."""
    hierarchies = [CGROUPS, *(f"{CGROUPS}/{name}" for name in disk.names(CGROUPS))]
    return [path for path in (f"{root}/{POD_SLICE}" for root in hierarchies) if disk.exists(path)]


def _interfaces(runner: Runner) -> list[str]:
    """The interfaces of pod networks, and the interfaces attached to the cni0 bridge."""
    links = _parse_links(runner.run(["ip", "-json", "link", "show"], timeout=10).stdout)
    bridge_ports = [link["ifname"] for link in links if link.get("master") == BRIDGE]
    names = [str(link.get("ifname")) for link in links]
    pod_interfaces = {BRIDGE, IPVS_INTERFACE, *cni_leftovers.matching(names, "interfaces")}
    return bridge_ports + [name for name in names if name in pod_interfaces]


def _addresses(runner: Runner, interface: str) -> list[str]:
    links = _parse_links(runner.run(["ip", "-json", "address", "show", "dev", interface], timeout=10).stdout)
    return [address.get("local", "") for link in links for address in link.get("addr_info", [])]


def _parse_links(text: str) -> list[_Link]:
    try:
        parsed: list[_Link] = json.loads(text)
    except ValueError:
        return []
    return [item for item in parsed if isinstance(item, dict)]
