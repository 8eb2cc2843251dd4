# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Decide whether a host needs ``kubeadm upgrade``, and which subcommand.

``kubeadm upgrade`` is idempotent: it skips manifests that are up to date
(kubernetes/cmd/kubeadm/app/phases/upgrade/staticpods.go).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from .._api.kubectl import Kubectl
from .._api.ownership import kubeadm_addon_owner
from .._core.disk import Disk
from .._core.module import Json
from .._core.paths import API_SERVER, COMPONENTS, ETCD_DATA
from .._core.versions import is_before
from .._etcd import data_guard, raft_snapshot
from .._etcd.client import Credentials, HttpGateway
from .._kubeadm import cluster_facts, cluster_objects, config_facts, pod_manifest
from .._kubeadm.documents import API_VERSION, Document
from .._kubeadm.drift import Configuration
from .upgrade_plan import has_outdated_addons, tag

APPLY = "apply"
NODE = "node"
PHASES_SINCE = "1.32"  # the first kubeadm whose upgrade has phases for the add-ons
# kubeadm checks whether it could migrate the CoreDNS that it finds, even if it will not upgrade it.
_DNS_CHECKS = ("CoreDNSUnsupportedPlugins", "CoreDNSMigration")

# These errors occur if an API server shuts down during a request, or etcd renames a file that kubeadm is copying.
TRANSIENT_ERRORS = (
    "unexpected eof",
    "connection refused",
    "connection reset",
    "context deadline exceeded",
    "timed out",
    "cp: cannot stat",
    # kubeadm's health Job. After a restart of the only API server, kubelets can take a minute to watch pods again.
    "no condition of type complete",
)


@dataclass(frozen=True)
class Versions:
    """The versions on a host: each component's image tag, and the kubelet version.

    On a control plane, `configured` is the version in the stored ClusterConfiguration, and `control_planes` has the
    kubelet versions of all control plane nodes. For `proxy`, see `managed_proxy_version`.
    """

    manifests: Mapping[str, str]
    kubelet: str
    configured: str = ""
    control_planes: tuple[str, ...] = ()
    proxy: str = ""

    @property
    def control_plane(self) -> bool:
        """Whether the host has an API server."""
        return API_SERVER in self.manifests


def manifest_tag(text: str) -> str:
    """The tag of the first image in a static pod's manifest, "" if there is none."""
    return next(map(tag, pod_manifest.images(text)), "")


def ensure_raft_snapshot(disk: Disk, has_joined: bool = False) -> None:
    """Call this after this host's etcd member has joined, and before its image changes."""
    manifest = disk.read(data_guard.MANIFEST)
    flags, gateway = pod_manifest.flags(manifest), HttpGateway(Credentials(), raft_snapshot.REQUEST_SECONDS)
    directory = data_guard.to_host_path(flags.get("data-dir", ETCD_DATA), data_guard.host_mounts(manifest))
    version, endpoint = manifest_tag(manifest), flags.get("advertise-client-urls", "").split(",")[0]
    if has_joined:
        raft_snapshot.ensure_after_join(disk, directory, version, gateway, endpoint)
    elif version.lstrip("v").startswith(raft_snapshot.OLD):
        raft_snapshot.ensure(disk, directory, gateway, endpoint)


def proxy_version(kubectl: Kubectl, disabled: Collection[str] = ()) -> str:
    image = "" if "proxy" in disabled else cluster_facts.proxy_image(kubectl)
    return image and managed_proxy_version(image, config_facts.stored(kubectl))


def managed_proxy_version(image: str, stored: Configuration) -> str:
    """The tag of kube-proxy's image, "" unless kubeadm upgrades it."""
    is_disabled = cluster_objects.KUBE_PROXY in cluster_objects.disabled_addon_phases(stored.cluster)
    return tag(image) if stored.proxy and not is_disabled else ""


def reasons(versions: Versions, version: str) -> list[str]:
    """Why ``kubeadm upgrade`` has to run; empty if this host is done.

    The kubelet is upgraded last. An older kubelet therefore means that kubeadm may not have finished.
    """
    outdated = [
        f"{name} is at version {versions.manifests[name]}"
        for name in COMPONENTS
        if name in versions.manifests and versions.manifests[name] != version
    ]
    if versions.control_plane and versions.configured != version:
        outdated.append(f"the version in kubeadm-config is {versions.configured or 'missing'}")
    if versions.kubelet != version:
        outdated.append(f"the kubelet is {versions.kubelet or 'not installed'}")
    if has_outdated_addons(versions.proxy, versions.control_planes, version):
        outdated.append(f"kube-proxy is at version {versions.proxy}")
    return outdated


def command(versions: Versions, version: str, config_path: str, keeps_kubelet: bool = False) -> list[str]:
    """``upgrade apply`` on the first control plane, which also upgrades the cluster itself; otherwise ``upgrade node``.

    ``apply`` stores the new version in the cluster before it has finished. It therefore counts as finished only when a
    control plane also runs the new kubelet, which is installed afterwards. If the kubelets are kept, it is repeated on
    a control plane that has begun, which is harmless.
    """
    is_applied = version in versions.control_planes or (keeps_kubelet and version not in versions.manifests.values())
    if versions.control_plane and not (versions.configured == version and is_applied):
        return ["kubeadm", "upgrade", APPLY, "--yes", f"--config={config_path}"]
    return ["kubeadm", "upgrade", NODE, f"--config={config_path}"]


def skipped_addons(workloads: Mapping[str, Json], disabled: Collection[str]) -> dict[str, str]:
    """The add-on phases that kubeadm must not run, each with the reason.

    `workloads` are the live ones by phase, and `disabled` are sections of ClusterConfiguration.
    A CNI plugin may have replaced a missing kube-proxy. A missing CoreDNS is recreated unless it is disabled.
    """
    skipped = {phase: f"{tool} manages it" for phase, live in workloads.items() if (tool := kubeadm_addon_owner(live))}
    if cluster_objects.KUBE_PROXY not in workloads:
        skipped[cluster_objects.KUBE_PROXY] = "it is not installed"
    return skipped | {phase: "it is disabled" for phase, key in cluster_objects.ADDONS.items() if key in disabled}


def configuration(
    version: str, ignore: Sequence[str], timeouts: Mapping[str, str], skipped: Collection[str] = ()
) -> Document:
    """The UpgradeConfiguration for both subcommands, without the `skipped` phases. The images are already pulled."""
    if cluster_objects.COREDNS in skipped and "all" not in map(str.lower, ignore):  # kubeadm rejects names next to all
        ignore = list(dict.fromkeys([*ignore, *_DNS_CHECKS]))
    common = {"ignorePreflightErrors": list(ignore), "imagePullPolicy": "IfNotPresent"}
    if skipped and not is_before(version, PHASES_SINCE):
        common["skipPhases"] = sorted(phase.replace(" ", "/") for phase in skipped)
    document: Document = {
        "apiVersion": API_VERSION,
        "kind": "UpgradeConfiguration",
        APPLY: {"kubernetesVersion": f"v{version}", **common},
        NODE: common,
    }
    if timeouts:
        document["timeouts"] = dict(timeouts)
    return document


def is_transient(reason: str) -> bool:
    """Whether a retry is likely to succeed after this error."""
    return any(text in reason.lower() for text in TRANSIENT_ERRORS)
