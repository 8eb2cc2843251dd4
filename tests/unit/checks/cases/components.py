# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/components.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, KUBELET, Case, both, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

LEASES = "kube_leader_election"

WRONG = [
    Case(
        "E0801",
        value("kube_network_plugin", "manifests"),
        "kube_network_manifests",
        "is empty",
        fix=(value("kube_network_manifests", ["/srv/cni.yml"]), value("kube_network_plugin", "flannel")),
    ),
    Case(
        "W0802",
        value("kube_network_manifests", ["/srv/cni.yml"]),
        "kube_network_manifests",
        "kube_network_plugin is flannel",
    ),
    Case(
        "E0803",
        value(CONF, {"proxy": {"disabled": True}}),
        CONF,
        "proxy.disabled",
        fix=(
            value(CONF, {}),
            both(value("kube_network_plugin", "manifests"), value("kube_network_manifests", ["/srv/cni.yml"])),
        ),
    ),
    Case("E0804", value("kube_network_mtu", 100), "kube_network_mtu", "576-65535"),
    Case("E0804", value("kube_network_mtu", 1000), "kube_network_mtu", "1280-65535", dual_stack),
    Case(
        "W0807",
        value("kube_proxy_mode", "ipvs"),
        "kube_proxy_mode",
        "use nftables or iptables",
        fix=value("kube_proxy_mode", "nftables"),
    ),
    Case(
        "E0808",
        value(KUBELET, {"cgroupDriver": "cgroupfs"}),
        KUBELET,
        "cgroupDriver 'cgroupfs'",
    ),
    Case(
        "E0811",
        value("kube_image_repository", "https://Registry/K8s/"),
        "kube_image_repository",
        "'registry/k8s'",
    ),
    Case("E0811", value("kube_image_repository", ""), "kube_image_repository", "image reference"),
    Case(
        "E0811",
        value("kube_image_repository", "registry.example.com/k8s/"),
        "kube_image_repository",
        "'registry.example.com/k8s'",
    ),
    Case("E0811", value("kube_flannel_image", "ghcr.io/Flannel"), "kube_flannel_image", "'ghcr.io/flannel'"),
    *(
        Case("E0811", value("kube_addon_images", images), "kube_addon_images", text, fix=unset("kube_addon_images"))
        for images, text in (
            ({"gateway": "traefik:v3.7.24"}, "Fix: use docker.io/library/traefik."),
            ({"traefik": "traefik:v3.7.24"}, "add-on's image. Fix: use docker.io/library/traefik."),
            ({"docker.io/library/traefik": "v3.7.24"}, "'v3.7.24' is not an image reference with a tag"),
            ({"docker.io/library/traefik": 'a:1", "command": "sh'}, "is not an image reference"),
            ({"docker.io/library/traefik": 3.7}, "such as docker.io/library/traefik:v"),
        )
    ),
    Case("E0811", value("kube_sandbox_image", "pause image"), "kube_sandbox_image", "image reference"),
    Case(
        "E0825",
        value("kube_registry_mirrors", {"registry.k8s.io": "https://m"}),
        "kube_registry_mirrors",
        "no list of mirror",
        fix=value("kube_registry_mirrors", {"registry.k8s.io": ["https://mirror.example.com"]}),
    ),
    Case(
        "E0825",
        value("kube_registry_mirrors", {"registry.k8s.io": ["mirror:5000"]}),
        "kube_registry_mirrors",
        "not an http or https URL",
        fix=value("kube_registry_mirrors", {"registry.k8s.io": ["https://mirror.example.com"]}),
    ),
    Case(
        "E0825",
        value("kube_registry_mirrors", {"https://ghcr.io": ["https://m"]}),
        "kube_registry_mirrors",
        "is not a registry name",
        fix=value("kube_registry_mirrors", {"registry.k8s.io": ["https://mirror.example.com"]}),
    ),
    Case(
        "E0849",
        value("kube_http_proxy", "proxy.example.com:3128"),
        "kube_http_proxy",
        "is not an http or https URL. Fix: set it to http://proxy.example.com:3128",
    ),
    Case(
        "W0944",
        both(value("kube_http_proxy", "http://proxy.example.com:3128"), value("kube_no_proxy", "*.corp.example")),
        "kube_no_proxy",
        ".corp.example without",
        fix=value("kube_no_proxy", ".corp.example"),
    ),
    Case(
        "E0825",
        value("kube_registry_mirrors", {"*": ["https://mirror.example.com"]}),
        "kube_registry_mirrors",
        "{_default: [https://mirror.example.com]}",
        fix=value("kube_registry_mirrors", {"_default": ["https://mirror.example.com"]}),
    ),
    Case("W0944", value("kube_no_proxy", "10.0.*,a.example.com", "w1"), "w1 kube_no_proxy", "'10.0.*'"),
    Case("E0849", value("kube_https_proxy", "socks5://me:hunter2@proxy:1080", "w1"), "w1 kube_https_proxy", "(hidden)"),
    Case(
        "E0826",
        value("kube_package_repository", "pkgs.k8s.io/deb"),
        "kube_package_repository",
        "is not an http or https URL",
    ),
    Case(
        "E0826",
        value("kube_package_key_url", "ftp://pkgs.k8s.io/key"),
        "kube_package_key_url",
        "is not an http or https URL",
    ),
    Case(
        "E0826",
        value("kube_containerd_repository", {"suite": "x"}),
        "kube_containerd_repository",
        "is not an http or https URL",
        fix=value("kube_containerd_repository", {"url": "https://mirror.example.com/deb/", "suite": "x"}),
    ),
    Case("W0859", value("kube_package_key_url", "https://m.example.com/key/"), "kube_package_key_url", "a slash"),
    Case(
        "E0827",
        value(KUBELET, {"clusterDomain": "other.local"}),
        KUBELET,
        "differs from kube_dns_domain 'cluster.local'",
    ),
    Case(
        "E0827",
        value(KUBELET, {"containerRuntimeEndpoint": "unix:///var/run/crio/crio.sock"}),
        KUBELET,
        "unix:///run/containerd/containerd.sock",
    ),
    Case(
        "E0827", value("kube_proxy_config", {"mode": "nftables"}), "kube_proxy_config", "differs from kube_proxy_mode"
    ),
    Case(
        "E0833",
        value(LEASES, {"leaseDuraton": "60s"}),
        LEASES,
        "did you mean leaseDuration?",
        fix=value(LEASES, {"leaseDuration": "60s"}),
    ),
    Case("E0833", value(LEASES, {"leaseDuration": 60}), LEASES, "is not a duration"),
    Case("E0833", value(LEASES, {"leaseDuration": "0s"}), LEASES, "is not a duration"),
    Case(
        "E0833",
        value(LEASES, {"renewDeadline": "15s"}),
        LEASES,
        "leaseDuration (15 s) is not longer than",
        fix=value(LEASES, {"leaseDuration": "30s", "renewDeadline": "20s", "retryPeriod": "4s"}),
    ),
    Case(
        "E0833",
        value(LEASES, {"leaseDuration": "60s", "renewDeadline": "12s", "retryPeriod": "10s"}),
        LEASES,
        "1.2 times retryPeriod (10 s)",
        fix=value(LEASES, {"leaseDuration": "60s", "renewDeadline": "40s", "retryPeriod": "8s"}),
    ),
    Case("W0829", value("kube_ignore_preflight_errors", ["all"]), "kube_ignore_preflight_errors", "['all']"),
]

RIGHT: dict[str, Callable[[], World]] = {
    "all that may be reached without a proxy": lambda: world().set(
        "kube_no_proxy",
        "*, 10.0.0.0/8,fd00::/8, *.Example.com,.svc,localhost,192.0.2.1,fd00::1,a.example.com:8443,my_host",
    ),
    "own pod network": lambda: (
        world().set("kube_network_plugin", "manifests").set("kube_network_manifests", ["/srv/cilium.yml"])
    ),
    "no kube-proxy with an own pod network": lambda: (
        world()
        .set("kube_network_plugin", "manifests")
        .set("kube_network_manifests", ["/srv/cilium.yml"])
        .set(CONF, {"proxy": {"disabled": True}})
    ),
    "no pod network": lambda: world().set("kube_network_plugin", "none"),
    "nftables": lambda: world().set("kube_proxy_mode", "nftables"),
    "a registry with a port and a path": lambda: world().set(
        "kube_image_repository", "registry.example.com:5000/k8s_x/a-b"
    ),
    "an image by digest": lambda: world().set("kube_sandbox_image", "registry.k8s.io/pause:3.10.2@sha256:" + "0" * 64),
    "leases of a slow machine": lambda: world().set(
        "kube_leader_election", {"leaseDuration": "2m", "renewDeadline": "80s", "retryPeriod": "16s"}
    ),
    "a longer lease alone": lambda: world().set("kube_leader_election", {"leaseDuration": "30s"}),
}
