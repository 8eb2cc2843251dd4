# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The images that a cluster needs, and their registries."""

from collections.abc import Sequence

from ...module_utils._core import releases, versions
from .._inventory.model import Inventory
from . import dns, flannel, stacked_etcd
from .model import Images, Versions

_CILIUM_VALUES, _CONFIGURATION = "kube_cilium_values", "kube_cluster_configuration"

# The Envoy and certgen image tags for each Cilium version, from the default values of its chart.
_CILIUM_ENVOY = {
    "1.20.5": "v1.39.6-1794557904-dee711ff0e84b106edd0abcdd71961af1b870359",
    "1.20.6": "v1.39.6-1797429936-be3ad306cce229ce1db92133f22896ce20ebaae8",
}
_CILIUM_CERTGEN = {"1.20.5": "v0.4.14", "1.20.6": "v0.4.15"}
# The images of the calico-node pod by minor version. Since 3.33, the image "calico" also runs the controllers.
_CALICO_NODE_IMAGES = {"3.32": ("node", "cni"), "3.33": ("node", "calico", "third-party-cni-plugins")}


def _cni_images(inventory: Inventory) -> list[str]:
    """The CNI images that run on every node. Images with an unknown tag are omitted."""
    plugin = inventory.text("kube_network_plugin")
    if plugin == "flannel":
        image = inventory.text("kube_flannel_image").replace("{version}", inventory.text("kube_flannel_version"))
        enforcer = [inventory.text(flannel.POLICIES_IMAGE)] if inventory.flag(flannel.POLICIES) else []
        return [image, inventory.text("kube_flannel_cni_plugin_image"), *enforcer]
    if plugin == "calico":
        version = inventory.text("kube_calico_version")
        names = _CALICO_NODE_IMAGES.get(version.rpartition(".")[0], ("node",))
        return [f"quay.io/calico/{name}:v{version}" for name in names]
    return _cilium_images(inventory) if plugin == "cilium" else []


def _cilium_images(inventory: Inventory) -> list[str]:
    version = inventory.text("kube_cilium_version")
    images = _cilium_image(inventory, "image", "cilium", f"v{version}")
    images += _cilium_image(inventory, "operator.image", "operator", f"v{version}", "-generic")
    if inventory.nested(_CILIUM_VALUES, "envoy.enabled") is not False:
        images += _cilium_image(inventory, "envoy.image", "cilium-envoy", _CILIUM_ENVOY.get(version, ""))
    return images


def _on_demand_images(inventory: Inventory) -> list[str]:
    """The CNI images that are not pre-pulled, because their pods run on only a few nodes."""
    plugin, version = inventory.text("kube_network_plugin"), inventory.text("kube_cilium_version")
    if plugin == "calico":
        calico = versions.parse(inventory.text("kube_calico_version"))
        return [f"quay.io/calico/kube-controllers:v{calico}"] if calico and calico.minor < 33 else []
    if plugin != "cilium" or not inventory.flag("kube_cilium_hubble"):
        return []
    relay = _cilium_image(inventory, "hubble.relay.image", "hubble-relay", f"v{version}")
    return relay + _cilium_image(inventory, "certgen.image", "certgen", _CILIUM_CERTGEN.get(version, ""))


def _cilium_image(inventory: Inventory, path: str, name: str, tag: str, flavor: str = "") -> list[str]:
    """The image that the Cilium chart builds from the values at `path`. The list is empty if its tag is unknown."""

    def value(key: str) -> str:
        return _nested_text(inventory, _CILIUM_VALUES, f"{path}.{key}")

    base = value("repository") or f"quay.io/cilium/{name}"
    image = value("override") or f"{base}{flavor}{value('suffix')}:{value('tag') or tag}"
    return [] if image.endswith(":") else [image]


def _nested_text(inventory: Inventory, variable: str, path: str) -> str:
    value = inventory.nested(variable, path)
    return "" if value is None else str(value)


def sandbox(inventory: Inventory, components: versions.Components) -> str:
    """The pause image. containerd and kubeadm must use the same one."""
    configured = inventory.text("kube_sandbox_image")
    return configured or f"{repository(inventory)}/pause:{components.pause}"


def repository(inventory: Inventory) -> str:
    """The registry of Kubernetes' own images."""
    return _nested_text(inventory, _CONFIGURATION, "imageRepository") or inventory.text("kube_image_repository")


def _coredns_image(inventory: Inventory, components: versions.Components) -> str:
    """The CoreDNS image. As in kubeadm, its path is `coredns/coredns` in registry.k8s.io and `coredns` elsewhere."""
    registry = _nested_text(inventory, _CONFIGURATION, "dns.imageRepository") or repository(inventory)
    path = "coredns/coredns" if registry == "registry.k8s.io" else "coredns"
    return f"{registry}/{path}:{_nested_text(inventory, _CONFIGURATION, 'dns.imageTag') or components.coredns}"


def etcd_image(inventory: Inventory, tag: str) -> str:
    registry = _nested_text(inventory, _CONFIGURATION, "etcd.local.imageRepository") or repository(inventory)
    return f"{registry}/etcd:{tag}"


def without_running(missing: Sequence[str], present: Sequence[str], keeps_sandbox: bool) -> list[str]:
    """Omit what a joined node has in another version than kubeadm's default. cluster.yml keeps those versions."""
    kept = ("/etcd", "/coredns", *["/pause"] * keeps_sandbox)
    names = {name for image in present if (name := image.rpartition(":")[0]).endswith(kept)}
    return [image for image in missing if image.rpartition(":")[0] not in names]


def upgrade_images(inventory: Inventory) -> list[str]:
    """The etcd images that only an existing cluster needs from a mirror: for its upgrade, or because it runs one."""
    newer = stacked_etcd.newer_tags(inventory)
    earlier = [stacked_etcd.default_tag(inventory), *newer[:-1]] if newer else []
    return [etcd_image(inventory, tag) for tag in (stacked_etcd.intermediate_tag(inventory), *earlier) if tag]


def required_images(inventory: Inventory, etcd_tag: str = "") -> Images:
    """The images that control planes and workers need. All hosts pull them at the same time before kubeadm runs.

    CoreDNS and the CNI may run on any node. The lists are empty for an unknown Kubernetes version.
    `etcd_tag` replaces the inventory's tag of stacked etcd.
    """
    version = versions.parse(inventory.text("kube_version"))
    components = versions.components(version) if version else None
    if version is None or components is None:
        return {"control_plane": [], "worker": []}
    registry = repository(inventory)
    common = [
        f"{registry}/kube-proxy:v{version}",
        sandbox(inventory, components),
        *([] if dns.is_disabled(inventory) else [_coredns_image(inventory, components)]),
        *_cni_images(inventory),
    ]
    control_plane = [
        f"{registry}/{name}:v{version}" for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
    ]
    if not inventory.etcd_hosts:
        control_plane.append(etcd_image(inventory, etcd_tag or stacked_etcd.pin(inventory).tag or components.etcd))
    return {"control_plane": control_plane + common, "worker": common}


def all_images(inventory: Inventory) -> list[str]:
    """All Kubernetes and CNI images, without duplicates."""
    required = required_images(inventory, stacked_etcd.patched_tag(inventory))
    images = [*required["control_plane"], *_cni_images(inventory), *_on_demand_images(inventory)]
    return list(dict.fromkeys(images))


def may_differ_from_kubeadm(inventory: Inventory) -> bool:
    """Whether kubeadm may need more than `all_images`. It pulls its own pause image, whichever the runtime uses."""
    version = versions.parse(inventory.text("kube_version"))
    if version is None or version.line not in releases.READ or inventory.text("kube_sandbox_image"):
        return True
    is_candidate = versions.parse(releases.READ[version.line]) is None
    return is_candidate or version > (versions.parse(versions.example(version.line)) or version)


def kubeadm_configuration(inventory: Inventory) -> dict[str, object]:
    """A ClusterConfiguration with only the fields that select images. kubeadm treats an empty string as unset."""
    etcd = {
        "imageRepository": _nested_text(inventory, _CONFIGURATION, "etcd.local.imageRepository"),
        "imageTag": stacked_etcd.pin(inventory).tag or stacked_etcd.patched_tag(inventory),
    }
    coredns = {key: _nested_text(inventory, _CONFIGURATION, f"dns.{key}") for key in ("imageRepository", "imageTag")}
    return {
        "kind": "ClusterConfiguration",
        "kubernetesVersion": component_versions(inventory)["kubernetes"],
        "imageRepository": repository(inventory),
        "dns": {**coredns, "disabled": dns.is_disabled(inventory)},
        "etcd": {"external": {"endpoints": ["https://192.0.2.1:2379"]}} if inventory.etcd_hosts else {"local": etcd},
    }


def lookup_hints(inventory: Inventory) -> list[str]:
    """Where to look up the images that `all_images` lacks because their version is unknown."""
    plugin, kubernetes = inventory.text("kube_network_plugin"), inventory.text("kube_version")
    calico, cilium = inventory.text("kube_calico_version"), inventory.text("kube_cilium_version")
    hints = []
    if may_differ_from_kubeadm(inventory):
        hints.append(f"Kubernetes {kubernetes}: kubeadm config images list --kubernetes-version {kubernetes}")
    if plugin == "calico" and calico.rpartition(".")[0] not in _CALICO_NODE_IMAGES:
        hints.append(f"Calico {calico}: see the images in its manifest")
    if plugin == "cilium" and cilium not in _CILIUM_ENVOY:
        hints.append(f"Cilium {cilium}: see the images in the default values of its chart")
    return hints


def component_versions(inventory: Inventory) -> Versions:
    version = versions.parse(inventory.text("kube_version"))
    components = versions.components(version) if version else None
    return {
        "kubernetes": str(version) if version else "",
        "minor": version.line if version else "",
        "flannel": inventory.text("kube_flannel_version"),
        "flannel_cni_plugin_image": inventory.text("kube_flannel_cni_plugin_image"),
        "calico": inventory.text("kube_calico_version"),
        "cilium": inventory.text("kube_cilium_version"),
        "helm": inventory.text("kube_helm_version"),
        "kustomize": inventory.text("kube_kustomize_version"),
        "addon_images": inventory.mapping("kube_addon_images"),
        "etcd": stacked_etcd.pin(inventory).tag or stacked_etcd.default_tag(inventory),
        "coredns": components.coredns if components else "",
        "pause": components.pause if components else "",
        "sandbox_image": sandbox(inventory, components) if components else inventory.text("kube_sandbox_image"),
    }
