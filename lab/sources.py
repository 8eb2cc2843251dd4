# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the lab builds, as data: Go modules, versions, linker flags.

Every component has a directory `modules/<name>-<version>` with its go.mod and go.sum. `make release` creates them for a
Kubernetes release and its components.
"""

import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from lab import prebuilt
from lab.errors import LabError
from tools.collection_link import ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import addons

MODULES = Path(__file__).resolve().parent / "modules"

CONTAINERD = "2.4.4"
CONTAINERD_BEFORE = "2.3.7"  # the previous minor version, from which the tests upgrade; built on demand
CONTAINERD_1 = "1.7.32"  # the LTS release that old clusters have; built on demand
CNI_PLUGINS = "1.9.1"
FLANNEL = "0.29.0"
FLANNEL_CNI_PLUGIN = "0.9.1"
FLANNEL_CNI_PLUGIN_TAG = "v1.10.0-flannel1"  # the tag in flannel's manifest
KUBE_ROUTER = "2.12.1"
CILIUM = "1.20.6"
HELM = "4.3.3"
KWOK = "0.8.0"
AGNHOST_TAG = "2.59"
CRICTL = "1.37.0"
DEFAULT_KUBERNETES = versions.DEFAULT
KUBERNETES_BEFORE = "1.36.3"  # the previous minor version, for upgrade tests
# The definitions in the role addons: images with versions, and the URLs of manifests.
ADDONS: dict[str, Any] = addons.known()
ETCD_BEFORE = "3.6.18"  # the previous minor version, for upgrade tests of external etcd


@dataclass(frozen=True)
class Component:
    """The binaries of one `go build`."""

    name: str
    version: str
    packages: tuple[str, ...]
    linker_values: dict[str, str] = field(default_factory=dict)
    tags: str = ""
    cgo: bool = False
    module_name: str = ""
    rename: dict[str, str] = field(default_factory=dict)
    tests: bool = False  # build the packages' test binaries, NAME.test

    @property
    def module(self) -> Path:
        """Return the directory of its go.mod."""
        return MODULES / f"{self.module_name or self.name}-{self.version}"

    @property
    def linker_flags(self) -> str:
        """Return the value of -ldflags: stripped, static, versions set."""
        values = [f"-X {variable}={value}" for variable, value in self.linker_values.items()]
        return " ".join(["-s -w", *(["-extldflags -static"] if self.cgo else []), *values])


@dataclass(frozen=True)
class Release:
    """A Kubernetes version with the component versions that the collection installs."""

    kubernetes: str
    module: str
    etcd: str
    kubeadm_etcd: str  # what a cluster runs that kubeadm built alone
    coredns: str
    pause: str

    @property
    def etcd_image_tag(self) -> str:
        """Return the tag of its etcd image."""
        return f"{self.etcd}-0"

    @property
    def minor(self) -> str:
        """Return the minor version, such as 1.37."""
        return self.kubernetes.rpartition(".")[0]

    @property
    def name(self) -> str:
        """Return the version, and the release candidate if one stands in for it."""
        return self.kubernetes if self.module == self.kubernetes else f"{self.kubernetes} (built from {self.module})"


def release(module: str, etcd: str, coredns: str, pause: str) -> Release:
    """Return the release for a version of the Go module, with the image tags that its kubeadm expects.

    A candidate such as 1.38.0-rc.0 stands in for 1.38.0 until that is available.
    """
    own = versions.etcd_version(etcd)
    assert own
    default = max((own, *versions.ETCD_DEFAULTS.get(own.line, ())))
    return Release(module.partition("-")[0], module, str(default), str(own), coredns.lstrip("v"), pause)


def is_compiled(version: str) -> bool:
    """Return whether the lab compiles this minor version. The Go modules of the others only serve `make release`."""
    return all(version.split(".")[:2] != other.split(".")[:2] for other in prebuilt.PACKAGES)


def _releases() -> dict[str, Release]:
    modules = [folder.name.partition("-")[2] for folder in MODULES.glob("kubernetes-*")]
    modules = [*prebuilt.PACKAGES, *(module for module in modules if is_compiled(module))]
    known = {versions.parse(module.partition("-")[0]): module for module in sorted(modules, reverse=True)}
    newest_first = sorted(((version, module) for version, module in known.items() if version), reverse=True)
    return {
        str(version): release(module, *versions.components_or_newest(version)[1:4]) for version, module in newest_first
    }


RELEASES = _releases()


def release_of(kubernetes: str) -> Release:
    """Return the release of this version; `before` is the previous minor version. The error lists the known ones."""
    version = KUBERNETES_BEFORE if kubernetes == "before" else kubernetes
    if version not in RELEASES:
        raise LabError(f"the lab cannot build Kubernetes {version}", f"Choose one of {', '.join(RELEASES)}")
    return RELEASES[version]


def components(release: Release) -> list[Component]:
    """Return all components of a release's mirror, the longest build first."""
    own = [make(release) for make in (kubernetes, agnhost, etcd, coredns, pause)]
    return [*own, crictl(), containerd(), cni_plugins(), flannel(), flannel_cni_plugin(), kube_router()]


_BUILT = {"1.36.3": "2026-07-15T00:00:00Z"}  # arbitrary, but changing it causes a rebuild


def kubernetes(release: Release) -> Component:
    """Return Kubernetes itself; its version comes from the linker, as in upstream's own build."""
    package = "k8s.io/component-base/version"
    major, minor = release.minor.split(".")
    values = {
        f"{package}.gitVersion": f"v{release.kubernetes}",
        f"{package}.gitMajor": major,
        f"{package}.gitMinor": minor,
        f"{package}.gitTreeState": "clean",
        f"{package}.gitCommit": "0" * 40,
        f"{package}.buildDate": _BUILT.get(release.kubernetes, "2026-09-15T00:00:00Z"),
        "k8s.io/client-go/pkg/version.gitVersion": f"v{release.kubernetes}",
    }
    servers = ("kube-apiserver", "kube-controller-manager", "kube-proxy", "kube-scheduler")
    programs = (*servers, "kubeadm", "kubectl", "kubelet")
    packages = tuple(f"k8s.io/kubernetes/cmd/{program}" for program in programs)
    return Component("kubernetes", release.module, packages, values)


def agnhost(release: Release) -> Component:
    """Return Kubernetes' test binary, which is in the same Go module."""
    package = "k8s.io/kubernetes/test/images/agnhost"
    module = release.module if is_compiled(release.module) else DEFAULT_KUBERNETES
    return Component("agnhost", module, (package,), module_name="kubernetes")


def e2e_suites(release: Release) -> Component:
    """Return the end-to-end test suites of Kubernetes and kubeadm."""
    packages = ("k8s.io/kubernetes/test/e2e", "k8s.io/kubernetes/test/e2e_kubeadm")
    return Component("e2e", release.module, packages, kubernetes(release).linker_values, tests=True)


def e2e_tools(release: Release) -> Component:
    """Return ginkgo, which runs those suites, and the binaries of their images other than agnhost."""
    packages = (
        "github.com/onsi/ginkgo/v2/ginkgo",
        "k8s.io/kubernetes/test/images/nonewprivs",
        "k8s.io/sample-apiserver",
    )
    return Component("e2e-tools", release.module, packages, module_name="e2e")


def etcd(release: Release) -> Component:
    """Return etcd and its two tools."""
    packages = tuple(f"go.etcd.io/etcd/{part}/v3" for part in ("server", "etcdctl", "etcdutl"))
    return Component("etcd", release.etcd, packages, rename={"server": "etcd"})


def intermediate_etcd(release: Release) -> list[str]:
    """Return the etcd versions that an upgrade from this release's kubeadm passes through."""
    current = versions.parse(release.kubeadm_etcd)
    target = current and versions.Version(current.major, current.minor + 1, 0)
    intermediate = versions.etcd_intermediate(current, target) if current and target else None
    return [str(intermediate)] if intermediate else []


def coredns(release: Release) -> Component:
    """Return CoreDNS with the plugins of kubeadm's Corefile, and hosts."""
    return Component("coredns", release.coredns, (".",))


def pause(release: Release) -> Component:
    """Return the pause binary, which holds a pod's namespaces."""
    return Component("pause", release.pause, (".",), {"main.version": release.pause})


def crictl() -> Component:
    """Return the CRI client."""
    values = {"sigs.k8s.io/cri-tools/pkg/version.Version": f"v{CRICTL}"}
    return Component("crictl", CRICTL, ("sigs.k8s.io/cri-tools/cmd/crictl",), values)


def containerd(version: str = CONTAINERD) -> Component:
    """Return containerd, its shim and ctr."""
    package = "github.com/containerd/containerd" + ("" if version.startswith("1.") else "/v2")
    programs = ("containerd", "containerd-shim-runc-v2", "ctr")
    return Component(
        "containerd",
        version,
        tuple(f"{package}/cmd/{program}" for program in programs),
        {f"{package}/version.Version": f"v{version}"},
        tags="no_btrfs no_devmapper no_zfs no_aufs netgo osusergo static_build",
    )


def cni_plugins() -> Component:
    """Return the CNI plugins that flannel and kubelet need."""
    package = "github.com/containernetworking/plugins"
    main = ("ipam/host-local", "main/bridge", "main/loopback", "main/ptp")
    plugins = (*main, "meta/bandwidth", "meta/firewall", "meta/portmap", "meta/tuning")
    return Component(
        "cni-plugins",
        CNI_PLUGINS,
        tuple(f"{package}/plugins/{plugin}" for plugin in plugins),
        {f"{package}/pkg/utils/buildversion.BuildVersion": f"v{CNI_PLUGINS}"},
    )


def flannel_cni_plugin() -> Component:
    """Return flannel's CNI plugin from when it was one of the CNI project's own."""
    package = "github.com/containernetworking/plugins/plugins/meta/flannel"
    return Component("flannel-cni-plugin", FLANNEL_CNI_PLUGIN, (package,))


def flannel() -> Component:
    """Return flanneld; its udp backend is C."""
    values = {"github.com/flannel-io/flannel/pkg/version.Version": f"v{FLANNEL}"}
    package = "github.com/flannel-io/flannel"
    return Component("flannel", FLANNEL, (package,), values, cgo=True, rename={"flannel": "flanneld"})


def kube_router() -> Component:
    """Return kube-router, which enforces NetworkPolicies beside flannel."""
    package = "github.com/cloudnativelabs/kube-router/v2"
    values = {f"{package}/pkg/version.Version": f"v{KUBE_ROUTER}"}
    return Component("kube-router", KUBE_ROUTER, (f"{package}/cmd/kube-router",), values)


def cilium() -> Component:
    """Return Cilium's agent and its helpers, its CNI plugin and its operator."""
    package = "github.com/cilium/cilium"
    names = {
        "daemon": "cilium-agent",
        "operator": "cilium-operator-generic",
        "cilium-health/responder": "cilium-health-responder",
        "tools/mount": "cilium-mount",
        "tools/sysctlfix": "cilium-sysctlfix",
    }
    return Component(
        "cilium",
        CILIUM,
        tuple(f"{package}/{part}" for part in ("cilium-dbg", "cilium-health", "plugins/cilium-cni", *names)),
        {f"{package}/pkg/version.ciliumVersion": CILIUM},
        tags="osusergo ipam_provider_operator",
        rename={part.rpartition("/")[2]: name for part, name in names.items()},
    )


def helm() -> Component:
    """Return helm, which renders charts."""
    values = {"helm.sh/helm/v4/internal/version.version": f"v{HELM}"}
    return Component("helm", HELM, ("helm.sh/helm/v4/cmd/helm",), values)


def kwok() -> Component:
    """Return kwok, which simulates the kubelets of `make bench-large`."""
    return Component("kwok", KWOK, ("sigs.k8s.io/kwok/cmd/kwok",))
