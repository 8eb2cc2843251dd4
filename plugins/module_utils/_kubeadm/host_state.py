# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Classify a host: kubeadm never ran (none), finished (complete), or was interrupted (partial).

The state follows from the files on disk and, on a control plane, from the API server and etcd if they respond. No
marker file is needed, because each kubeadm phase leaves its own files (see the order of AppendPhase in
kubernetes/cmd/kubeadm/app/cmd/{init,join}.go).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from .._core import paths
from .._core.errors import QuorumError

NONE = "none"
PARTIAL = "partial"
COMPLETE = "complete"

CONTROL_PLANE = "control_plane"
WORKER = "worker"

MEMBER_UNKNOWN = "unknown"
MEMBER_ABSENT = "absent"
MEMBER_LEARNER = "learner"
MEMBER_UNSTARTED = "unstarted"  # etcd lists it with an empty name
MEMBER_VOTER = "voter"

MAX_LISTED_FILES = 4
MISSING_FILES = "missing files"
EMBEDDED_CERTIFICATE = f"{paths.KUBELET_CONF} embeds a client certificate instead of referring to the rotated one"


def static_pods(has_content: Callable[[str], bool]) -> list[str]:
    """The kubeadm static pods that have a manifest. `has_content` tests whether a file exists and is not empty."""
    return [name.rpartition(".")[0] for name in paths.KUBEADM_MANIFESTS if has_content(f"{paths.MANIFESTS}/{name}")]


@dataclass(frozen=True)
class Observed:
    """The observations from which a host's state is derived.

    - `files`: the entries of ALL_FILES that exist and are not empty
    - `manifests`: file names in the manifest directory
    - `kubelet_conf_embedded`: kubelet.conf embeds the client certificate, as in the early phases of kubeadm init
    - `rotates_certificates`: the kubelet's rotateCertificates
    - `local_etcd`: the API server uses stacked etcd, which is also assumed if it has no manifest
    - `etcd_data`: the host has etcd member data
    - `data_loss`: what is wrong with the local etcd member's data, if anything
    - `node_exists`: whether the host has a Node object; None if the API did not respond
    - `member`: the host's status in the etcd member list, one of MEMBER_*
    """

    files: frozenset[str] = frozenset()
    manifests: tuple[str, ...] = ()
    kubelet_conf_embedded: bool = False
    rotates_certificates: bool = True
    local_etcd: bool = True
    etcd_data: bool = False
    data_loss: str = ""
    node_exists: bool | None = None
    member: str = MEMBER_UNKNOWN


@dataclass(frozen=True)
class State:
    """The state of a host, and its role (None if unknown).

    `reasons` explain why it is not complete. `leftovers` are files whose removal completes an otherwise finished join.
    `data_loss` describes the problem with the etcd data of a control plane that was once complete.
    """

    state: str
    role: str | None = None
    reasons: tuple[str, ...] = ()
    leftovers: tuple[str, ...] = ()
    data_loss: str = ""


def classify(observed: Observed) -> State:
    if not (observed.files or observed.etcd_data or known_manifests(observed.manifests)):
        return State(NONE)
    role = _role(observed)
    unfinished = [*_missing_file_reasons(observed, role), *_unfinished_init_reasons(observed)]
    data_loss = observed.data_loss if observed.local_etcd else ""
    reasons = [
        *unfinished,
        *([f"its etcd member {data_loss}"] if data_loss else []),
        *_membership_reasons(observed, role),
    ]
    leftovers = (paths.BOOTSTRAP_CONF,) if paths.BOOTSTRAP_CONF in observed.files and not reasons else ()
    if leftovers:
        reasons.append(f"{paths.BOOTSTRAP_CONF} still exists: kubeadm join did not finish")
    return State(PARTIAL if reasons else COMPLETE, role, tuple(reasons), leftovers, "" if unfinished else data_loss)


def is_intact_but_for_etcd(observed: Observed) -> bool:
    """Whether the files are those of a control plane node with stacked etcd that has finished its join."""
    unfinished = _missing_file_reasons(observed, CONTROL_PLANE) or _unfinished_init_reasons(observed)
    return observed.local_etcd and not unfinished and paths.BOOTSTRAP_CONF not in observed.files


def lacks_only_kubelet_files(reasons: Iterable[str]) -> bool:
    """Whether a partial host can be completed by a rebuild of its state, without a reset."""
    missing = set("; ".join(reasons).removeprefix(f"{MISSING_FILES}: ").split(", "))
    return missing <= {paths.KUBELET_CONFIG, paths.KUBELET_CERTIFICATE}


def refuse_interrupted(current: State, clean: bool) -> None:
    """Raise QuorumError unless `clean` permits removing the remains of an interrupted kubeadm run."""
    if not clean:
        raise QuorumError(
            "E2110",
            f"kubeadm was interrupted on this host: {'; '.join(current.reasons)}",
            "run cluster.yml, which cleans up the host and tries again",
        )


def known_manifests(manifests: Iterable[str]) -> tuple[str, ...]:
    """The manifests that kubeadm has written."""
    return tuple(name for name in manifests if name in paths.KUBEADM_MANIFESTS)


def unknown_manifests(manifests: Iterable[str]) -> tuple[str, ...]:
    """Other manifests that the kubelet runs. It reads every file whose name does not start with a dot."""
    return tuple(name for name in manifests if name not in paths.KUBEADM_MANIFESTS and not name.startswith("."))


def _role(observed: Observed) -> str | None:
    control_plane_files = {
        *paths.CONTROL_PLANE_CONFS,
        f"{paths.PKI}/ca.key",
        f"{paths.PKI}/apiserver.crt",
        f"{paths.PKI}/sa.key",
    }
    if observed.files.issuperset(paths.WORKER_FILES):
        control_plane_files -= {paths.ADMIN_CONF}  # administrators copy it to workers to run kubectl there
    if known_manifests(observed.manifests) or observed.files & control_plane_files or observed.etcd_data:
        return CONTROL_PLANE
    worker_files = {paths.KUBELET_CONF, paths.BOOTSTRAP_CONF, paths.CA_CERTIFICATE}
    return WORKER if observed.files & worker_files else None


def _missing_file_reasons(observed: Observed, role: str | None) -> list[str]:
    required = list(paths.CONTROL_PLANE_FILES if role == CONTROL_PLANE else paths.WORKER_FILES)
    manifests = list(paths.COMPONENT_MANIFESTS if role == CONTROL_PLANE else ())
    if role == CONTROL_PLANE and observed.local_etcd:
        required += paths.LOCAL_ETCD_FILES
        manifests.append(paths.ETCD_MANIFEST)
    # Without rotation the certificate stays in kubelet.conf.
    if observed.kubelet_conf_embedded and not observed.rotates_certificates:
        required.remove(paths.KUBELET_CERTIFICATE)
    missing = [path for path in required if path not in observed.files]
    missing += [f"{paths.MANIFESTS}/{name}" for name in manifests if name not in observed.manifests]
    if not missing:
        return []
    listed = ", ".join(missing[:MAX_LISTED_FILES])
    more = f" and {len(missing) - MAX_LISTED_FILES} more" if len(missing) > MAX_LISTED_FILES else ""
    return [f"{MISSING_FILES}: {listed}{more}"]


def _unfinished_init_reasons(observed: Observed) -> list[str]:
    """Detect an unfinished kubeadm init, whose last phase replaces the embedded kubelet certificate with a path."""
    if observed.kubelet_conf_embedded and observed.rotates_certificates:
        return [EMBEDDED_CERTIFICATE]
    return []


def _membership_reasons(observed: Observed, role: str | None) -> list[str]:
    reasons = []
    if observed.node_exists is False:
        reasons.append("the cluster has no Node object for this host")
    if role == CONTROL_PLANE and observed.local_etcd:
        if observed.member == MEMBER_ABSENT:
            reasons.append("this host is not an etcd member")
        elif observed.member in (MEMBER_LEARNER, MEMBER_UNSTARTED):
            reasons.append(f"this host's etcd member is in the {observed.member} state")
    return reasons
