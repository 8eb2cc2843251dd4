# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The images and files that hosts download for an inventory."""

from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from typing import NamedTuple

from ...module_utils._addons import charts
from ...module_utils._core import versions
from ...module_utils._core.errors import QuorumError
from ...module_utils._etcd import release
from ...module_utils._runtime import registry_access
from ...module_utils._runtime.images import Image, parse_reference
from .._inventory.model import Inventory
from . import addons, cluster, container_runtime, manifest_images
from . import images as plan_images

ARCHITECTURES = ("amd64", "arm64")
_TOOL_VARIABLES = {"helm": "kube_helm_archive", "kompose": "kube_kompose", "kustomize": "kube_kustomize_archive"}


class File(NamedTuple):
    """A file and its SHA-256 in hex, which is "" if it is not known before the download."""

    url: str
    sha256: str


def images(inventory: Inventory, manifests: Collection[str]) -> list[Image]:
    """All container images that the cluster uses. `manifests` are the contents of the user's manifests."""
    return [*required_images(inventory, manifests), *uncertain_images(inventory, manifests)]


def required_images(inventory: Inventory, manifests: Collection[str]) -> list[Image]:
    found = [
        *plan_images.all_images(inventory),
        *(name for text in manifests for name in manifest_images.find(text).in_workloads),
        *addons.images(inventory).values(),
        *inventory.strings("kube_bundle_images"),
    ]
    return list(dict.fromkeys(map(parse_reference, found)))


def uncertain_images(inventory: Inventory, manifests: Collection[str]) -> list[Image]:
    """What the manifests name as an image only outside the pod specs of built-in workloads. It need not exist."""
    required = set(required_images(inventory, manifests))
    found = (parse_reference(name) for text in manifests for name in manifest_images.find(text).anywhere)
    return [image for image in dict.fromkeys(found) if image not in required]


def uncertain_warning(problem: str) -> str:
    fix = "if pods use it, correct its name or source, and list it in kube_bundle_images; otherwise ignore this"
    return str(QuorumError("W2467", f"a manifest names an image outside a pod spec, but {problem}", fix))


def optional_images(inventory: Inventory) -> list[Image]:
    """The images that an existing cluster or its upgrade may use."""
    return list(map(parse_reference, plan_images.upgrade_images(inventory)))


def mirrors(inventory: Inventory) -> dict[str, list[str]]:
    """The mirrors of all nodes, by registry."""
    found: dict[str, list[str]] = {}
    for host in inventory.nodes:
        for registry, urls in inventory.mapping("kube_registry_mirrors", host).items():
            found.setdefault(registry, []).extend(urls if isinstance(urls, list) else [str(urls)])
    return {registry: list(dict.fromkeys(urls)) for registry, urls in found.items()}


def private_registries(inventory: Inventory) -> list[registry_access.Access]:
    settings = (inventory.mapping("kube_registries", host) for host in inventory.nodes)
    return [access for entries in settings for access in registry_access.parse(entries)]


def files(inventory: Inventory, architectures: Sequence[str] = ARCHITECTURES) -> list[File]:
    """All archives, charts and manifests that hosts download."""
    plugin = inventory.text("kube_network_plugin")
    found = etcd_archives(inventory, architectures)
    for tool in _TOOL_VARIABLES:
        if tool in inventory.strings("kube_tools") or (tool, plugin) == ("helm", "cilium"):
            found += _tool_files(inventory, tool, architectures)
    if network := network_file(inventory):
        found.append(network)
    for addon in addons.enabled_addons(inventory).values():
        if "manifest" in addon:
            url = f"{inventory.text('kube_addons_mirror') or 'https:/'}/{addon['manifest']}"
            found.append(File(url, _sha256(url, str(addon["checksum"]))))
    for url, checksum, known in container_runtime.archives(inventory):
        found += _archives_per_architecture(url, checksum, architectures, defaultdict(str, known).__getitem__)
    return found


def network_file(inventory: Inventory) -> File | None:
    """Cilium's chart or Calico's manifest."""
    plugin = inventory.text("kube_network_plugin")
    variable_prefix = {"cilium": "kube_cilium_chart", "calico": "kube_calico_manifest"}.get(plugin)
    if not variable_prefix:
        return None
    url = inventory.text(f"{variable_prefix}_url").replace("{version}", inventory.text(f"kube_{plugin}_version"))
    return File(url, _sha256(url, inventory.text(f"{variable_prefix}_checksum")))


def _tool_files(inventory: Inventory, tool: str, architectures: Sequence[str]) -> list[File]:
    url = inventory.text(f"{_TOOL_VARIABLES[tool]}_url").replace("{version}", inventory.text(f"kube_{tool}_version"))
    checksum = inventory.text(f"{_TOOL_VARIABLES[tool]}_checksum")
    return _archives_per_architecture(
        url, checksum, architectures, lambda arch: _sha256(url.replace("{arch}", arch), "")
    )


def etcd_archives(inventory: Inventory, architectures: Sequence[str]) -> list[File]:
    """The archive for a new cluster, and those that running clusters of this version keep."""
    new = cluster.etcd_version(inventory)
    url, checksum = inventory.text("kube_etcd_archive_url"), inventory.text("kube_etcd_archive_checksum")
    is_single = checksum or "{version}" not in url
    running = () if is_single else versions.ETCD_DEFAULTS.get(new.rpartition(".")[0], ())
    wanted = dict.fromkeys([new, *(cluster.etcd_version(inventory, str(one)) for one in running)])
    return [file for version in wanted for file in _etcd_archives(inventory, version, architectures)]


def _etcd_archives(inventory: Inventory, version: str, architectures: Sequence[str]) -> list[File]:
    url = release.archive_url(inventory.text("kube_etcd_archive_url"), version, "{arch}")
    checksum = inventory.text("kube_etcd_archive_checksum")
    return _archives_per_architecture(
        url, checksum, architectures, lambda arch: release.KNOWN_DIGESTS.get((version, arch), "")
    )


def _archives_per_architecture(
    url: str, checksum: str, architectures: Sequence[str], known_digest: Callable[[str], str]
) -> list[File]:
    """An archive for each architecture, because the hosts' architectures are not known here.

    There is only one archive if the inventory sets a checksum, or a URL without `{arch}`.
    """
    found = [File(url.replace("{arch}", arch), known_digest(arch)) for arch in architectures]
    if not checksum and ("{arch}" in url or len(found) == 1):
        return found
    pinned = _sha256(url, checksum) if checksum else ""
    return [file for file in found if file.sha256 == pinned][:1] or [File(found[0].url, pinned)]


def _sha256(url: str, checksum: str) -> str:
    try:
        return charts.digest(charts.Archive(url, checksum))
    except QuorumError:  # a missing checksum is reported later, when the file is downloaded
        return ""
