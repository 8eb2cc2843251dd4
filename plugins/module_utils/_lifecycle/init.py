# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Decide how to run kubeadm init, and how to resume it after an interruption.

On resume, etcd's data and the CAs are preserved. Everything derived from the CAs is removed, and kubeadm init runs
again. Its phases rewrite the same files and objects (kubernetes/cmd/kubeadm/app/cmd/init.go), so nothing is lost,
wherever the first run stopped.
"""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from .._core import paths
from .._core.addresses import ETCD_PORTS
from .._core.errors import QuorumError
from .._etcd import data_guard
from .._host.network import Listener
from .._kubeadm import host_state
from .._kubeadm.command import ignore_flag
from .._kubeadm.host_state import Observed, State

# kubelet-finalize runs last, as a separate command, so that its change to kubelet.conf marks init as complete.
LAST_PHASE = "kubelet-finalize"
SKIPPED_PHASES = (LAST_PHASE, "show-join-command")

# This phase runs again before LAST_PHASE, to store a configuration without etcd's bootstrap-only settings.
UPLOAD_PHASE = "upload-config"

# The kernel truncates process names to 15 characters.
KUBERNETES_PROCESSES = ("kube-apiserver", "kube-controller", "kube-scheduler", "etcd", "kubelet")

# Keys and their certificates or public keys. kubeadm writes the key first.
CA_KEY_PAIRS = (("ca.key", "ca.crt"), ("front-proxy-ca.key", "front-proxy-ca.crt"), ("sa.key", "sa.pub"))
ETCD_CA_KEY_PAIR = ("etcd/ca.key", "etcd/ca.crt")


@dataclass(frozen=True)
class InitPlan:
    """Whether kubeadm must run, which files to remove first, and which preflight checks to ignore."""

    run: bool
    remove: tuple[str, ...] = ()
    ignore: tuple[str, ...] = ()


def plan(observed: Observed, current: State, ports: Mapping[str, Listener], local_etcd: bool, clean: bool) -> InitPlan:
    """Plan the init of a host in this state.

    `ports` maps each port to its listening process. `clean` permits resuming an interrupted init. Raises QuorumError if
    that is not permitted, or if CA keys are missing.
    """
    if current.state == host_state.COMPLETE:
        return InitPlan(run=False)
    # etcd's data directory is created in advance (see data_guard), so this preflight check would fail.
    data_check = (data_guard.PREFLIGHT_CHECK,) if local_etcd else ()
    if current.state == host_state.NONE:
        return InitPlan(run=True, ignore=data_check)
    if current.data_loss:
        raise QuorumError(
            "E2121",
            f"this control plane was initialized before, but its etcd member {current.data_loss}; "
            "kubeadm init would create an empty cluster",
            "mount the etcd disk, or restore the data with restore.yml",
        )
    host_state.refuse_interrupted(current, clean)
    missing = missing_ca_files(observed, local_etcd)
    if observed.etcd_data and local_etcd and missing:
        raise QuorumError(
            "E2112",
            f"{paths.ETCD_DATA} contains etcd data, but {paths.PKI} lacks {', '.join(missing)}",
            "restore the missing files from a backup; to create a new cluster instead, move the etcd data elsewhere",
        )
    return InitPlan(True, _derived_files(local_etcd, missing), (*data_check, *_checks_to_ignore(observed, ports)))


def missing_ca_files(observed: Observed, local_etcd: bool) -> list[str]:
    """Missing keys and certificates of the CAs. Without them no certificate can be signed."""
    return [name for pair in _ca_key_pairs(local_etcd) for name in pair if f"{paths.PKI}/{name}" not in observed.files]


def _ca_key_pairs(local_etcd: bool) -> list[tuple[str, str]]:
    return [*CA_KEY_PAIRS, *([ETCD_CA_KEY_PAIR] if local_etcd else [])]


def _derived_files(local_etcd: bool, missing: Sequence[str]) -> tuple[str, ...]:
    """The files to delete before resuming: everything that kubeadm regenerates from its CAs, and incomplete CAs."""
    leaf_certificates = [*paths.LEAF_CERTIFICATES, *(paths.LOCAL_ETCD_LEAF_CERTIFICATES if local_etcd else ())]
    derived = [f"{paths.PKI}/{name}{suffix}" for name in leaf_certificates for suffix in (".crt", ".key")]
    derived += [*paths.CONTROL_PLANE_CONFS, paths.SUPER_ADMIN_CONF, paths.KUBELET_CONF, paths.BOOTSTRAP_CONF]
    for pair in _ca_key_pairs(local_etcd):
        # A certificate without its key may be an external CA. Keep it, and let kubeadm decide whether to accept it.
        if pair[1] in missing:
            derived += [f"{paths.PKI}/{name}" for name in pair]
    if missing:
        derived.append(paths.KUBELET_CERTIFICATE)
    return tuple(derived)


def _checks_to_ignore(observed: Observed, ports: Mapping[str, Listener]) -> tuple[str, ...]:
    """The preflight checks that would fail on the remains of the interrupted init."""
    manifest_checks = [
        f"FileAvailable--etc-kubernetes-manifests-{name}" for name in host_state.known_manifests(observed.manifests)
    ]
    port_checks = [
        f"Port-{port}" for port, listener in sorted(ports.items()) if listener.get("process") in KUBERNETES_PROCESSES
    ]
    return (*manifest_checks, *port_checks)


def command(config_path: str, ignore: Sequence[str]) -> list[str]:
    """The kubeadm init command. It skips the last phase, and prints no tokens or keys."""
    argv = ["kubeadm", "init", f"--config={config_path}", "--skip-token-print", "--skip-certificate-key-print"]
    return [*argv, f"--skip-phases={','.join(SKIPPED_PHASES)}", *ignore_flag(ignore)]


def last_command(config_path: str) -> list[str]:
    """The command that stores the configuration for joins and upgrades, and then runs the last phase."""
    phases = ([UPLOAD_PHASE, "kubeadm"], [LAST_PHASE, "all"])
    steps = [shlex.join(["kubeadm", "init", "phase", *phase, f"--config={config_path}"]) for phase in phases]
    return ["/bin/sh", "-c", " && ".join(steps)]


def local_ports(api_port: int) -> tuple[int, ...]:
    """The control plane ports that kubeadm's preflight checks test."""
    return (api_port, *ETCD_PORTS, 10250, 10257, 10259)
