# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Switches a node from kubespray's binaries and units to the installed packages.

containerd and the kubelet restart with the same versions and settings, so containers keep running. An old containerd
and other runtimes are left as they are.
"""

from __future__ import annotations

import os
from collections.abc import Sequence
from functools import partial

from .._core import paths, versions
from .._core.addresses import join_host_port
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._host.runtime import CONTAINERD
from .._host_setup import probes, rollout
from .._kubeadm import disk_facts, drift, kubelet_patch
from . import layout
from .machine import Machine
from .transaction import write

#: Hides the package's drop-in, which would replace the kubelet's command line even under kubespray's unit.
MASK = f"{layout.KUBELET_UNIT}.d/10-kubeadm.conf"
MASK_TEXT = "# Keeps kubespray's command line until adopt.yml has switched this node.\n"
# Running containers have recorded these paths, so they become links to the packaged binaries.
_LINKED = (layout.RUNC, f"{layout.BINARIES}/containerd-shim-runc-v2")
_KUBELET_FILES = (
    *(MASK, layout.KUBELET_UNIT, layout.KUBELET_ENVIRONMENT, layout.KUBELET_CONFIG),
    *(f"{layout.BINARIES}/{name}" for name in ("kubeadm", "kubelet", "kubectl", "crictl")),
)
_CONTAINERD_FILES = (
    layout.CONTAINERD_UNIT,
    *(f"{layout.BINARIES}/{name}" for name in ("containerd", "containerd-stress", "ctr")),
)
_INSTANCE_CONFIG = """\
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: {}
"""


def swap_pki(disk: Disk) -> None:
    """Make pki the directory and ssl the link. Both paths work before and after, and so do existing bind mounts."""
    old, new = disk.path(layout.PKI), disk.path(paths.PKI)
    if os.path.isdir(old) and not os.path.islink(old):
        disk.remove(paths.PKI)
        os.rename(old, new)
    if not os.path.lexists(old):
        os.symlink("pki", old)


def new_files(
    disk: Disk, desired: drift.Configuration, kubelet_config: str, keeps_runtime: bool = False
) -> dict[str, str]:
    """The files that give the packaged kubelet and containerd their current settings, by path."""
    flags = [f"--{name}={value}" for name, value in layout.kubelet_flags(disk.read(layout.KUBELET_ENVIRONMENT))]
    socket = disk_facts.runtime(disk).cri_socket
    if versions.is_before(str(desired.cluster.get("kubernetesVersion")), "1.34"):  # which moved it to a file
        flags.append(f"--container-runtime-endpoint={socket}")
    units = [layout.KUBELET_UNIT, *([] if keeps_runtime else [layout.CONTAINERD_UNIT])]
    contents = {
        paths.KUBELET_CONFIG: kubelet_config,
        paths.KUBELET_INSTANCE_CONFIG: _INSTANCE_CONFIG.format(socket),
        paths.KUBELET_FLAGS: drift.flags_text(f"KUBELET_KUBEADM_ARGS={' '.join(flags)}", desired.kubelet_args),
        kubelet_patch.PATH: kubelet_patch.text(desired.kubelet_patch),
        CONTAINERD.config: "" if keeps_runtime else disk.read(CONTAINERD.config).replace(f'"{layout.RUNC}"', '"runc"'),
        **{layout.drop_in_path(unit): layout.drop_in(disk.read(unit)) for unit in units},
    }
    return {path: text for path, text in contents.items() if text}


def _packaged(disk: Disk, path: str) -> str:
    name = os.path.basename(path)
    found = next(filter(disk.has_content, (f"/usr/bin/{name}", f"/usr/sbin/{name}")), "")
    if not found:
        raise QuorumError("E2970", f"no package has installed {name}", "check kube_containerd_repository")
    return found


def switch(
    machine: Machine, desired: drift.Configuration, services: Sequence[str], keeps_runtime: bool = False
) -> None:
    """Switch, and verify that every probe that passed before passes again."""
    disk = machine.disk
    swap_pki(disk)
    contents = new_files(disk, desired, machine.kubeadm.kubelet_file(desired), keeps_runtime)
    links = {path: _packaged(disk, path) for path in _LINKED if not keeps_runtime}
    removed = (*_KUBELET_FILES, *(() if keeps_runtime else _CONTAINERD_FILES))
    required = _passing_probes(machine, services)
    with machine.changing(layout.NODE, [*contents, *links, *removed], roll_back):
        for path, text in contents.items():
            write(disk, path, text, 0o600 if path in (CONTAINERD.config, kubelet_patch.PATH) else 0o644)
        for path, target in links.items():
            disk.remove(path)
            os.symlink(target, disk.path(path))
        for path in removed:
            disk.remove(path)
        machine.restart(*_services(machine))
        machine.verifier.kubelet(ready=True)
        machine.wait(partial(_failures, required))


def _services(machine: Machine) -> list[str]:
    return [CONTAINERD.service, "kubelet"] if machine.transaction.has(layout.CONTAINERD_UNIT) else ["kubelet"]


def _passing_probes(machine: Machine, services: Sequence[str]) -> Sequence[probes.Probe]:
    on_disk = disk_facts.read(machine.disk)
    options = probes.Options(
        step="apply",
        cri_socket=on_disk.runtime.cri_socket,
        image="",
        node_name=on_disk.node_name,
        services=list(services),
        api_server=join_host_port(*on_disk.api) if on_disk.api else "",
        api_server_peers=[],
        load_balancer=False,
        load_balancer_peers=[],
        timeout=int(machine.timeout),
    )
    return rollout.Rollout(probes.of_host(machine.runner, machine.disk, options, ()), {}, 0).baseline().passing


def _failures(required: Sequence[probes.Probe]) -> list[str]:
    return [f"the health check '{name}' fails: {reason}" for name, reason in rollout.failures(required).items()]


def roll_back(machine: Machine) -> None:
    """Return to kubespray's files. The packages stay installed, but are not used."""
    machine.transaction.restore()
    machine.restart(*_services(machine))
    machine.verifier.kubelet(ready=False)
