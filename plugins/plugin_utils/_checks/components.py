# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the settings for the pod network, kube-proxy, the kubelet, images, repositories and HTTP proxies."""

import re
from collections.abc import Iterator

from ...module_utils._kubeadm.documents import CRI_SOCKET, seconds
from ...module_utils._runtime.images import parse_reference
from .._inventory.model import Inventory, parse_networks, split_list
from .._inventory.spelling import closest, did_you_mean
from .._inventory.values import show, type_name
from .._inventory.variables import default_of
from .._plan import addons
from .common import Rule, about, is_host, is_url, nested, socket_path
from .findings import Finding
from .proposals import corrected, short

_CONFIGURATION = "kube_cluster_configuration"
_REGISTRY = r"[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:[0-9]{1,5})?"
_REPOSITORY = re.compile(_REGISTRY + r"(/[a-z0-9]+([._-]+[a-z0-9]+)*)*")
_IMAGE = re.compile(_REPOSITORY.pattern + r"(:[A-Za-z0-9_{][A-Za-z0-9_.{}-]{0,127})?(@sha256:[0-9a-f]{64})?")
_PINNED_IMAGE = re.compile(_REPOSITORY.pattern + r"(?=[:@])(:\w[\w.-]{0,127})?(@sha256:[0-9a-f]{64})?", re.ASCII)
_IMAGE_VARIABLES = (
    "kube_flannel_image",
    "kube_flannel_cni_plugin_image",
    "kube_network_policies_image",
    "kube_sandbox_image",
)
_STRAY_CHARACTERS = " ,.'\""
_MAX_MTU = 65535
MIN_MTU = {4: 576, 6: 1280}  # RFC 791, RFC 8200

# The defaults in seconds, and the largest jitter of a retry. A component does not start if these durations contradict
# each other (client-go, tools/leaderelection/leaderelection.go).
_LEADER_ELECTION_DEFAULTS = {"leaseDuration": 15.0, "renewDeadline": 10.0, "retryPeriod": 2.0}
_RETRY_JITTER = 1.2

_PROXY_VARIABLES = ("kube_http_proxy", "kube_https_proxy")
_NO_PROXY_ENTRY = re.compile(r"\*|(\*?\.)?(?![0-9.]+$)[\w-]+(\.[\w-]+)*(:[0-9]+)?")  # "*" or a domain

_URL_VARIABLES = (
    "kube_package_repository",
    "kube_package_key_url",
    "kube_containerd_repository",
    "kube_containerd_key_url",
    "kube_cri_dockerd_archive_url",
    "kube_etcd_archive_url",
    "kube_calico_manifest_url",
    "kube_cilium_chart_url",
    "kube_helm_archive_url",
    "kube_kompose_url",
    "kube_kustomize_archive_url",
)


def check_pod_network(inventory: Inventory) -> Iterator[Finding]:
    """Check that kube_network_manifests and the kube-proxy setting match the CNI plugin."""
    plugin = inventory.text("kube_network_plugin")
    manifests = inventory.strings("kube_network_manifests")
    if plugin == "manifests" and not manifests:
        fix = "list your manifest files, or choose another kube_network_plugin"
        problem = "is empty, but kube_network_plugin is manifests"
        yield about(inventory, "E0801", "kube_network_manifests", problem, fix, observed="")
    if manifests and plugin != "manifests":
        fix = "set kube_network_plugin to manifests, or remove kube_network_manifests"
        yield about(
            inventory, "W0802", "kube_network_manifests", f"is ignored because kube_network_plugin is {plugin}", fix
        )
    if nested(inventory.mapping(_CONFIGURATION), "proxy", "disabled") is True and plugin in ("flannel", "calico"):
        problem = f"would break all Services, because {plugin} cannot replace kube-proxy"
        fix = "keep kube-proxy enabled, or set kube_network_plugin to cilium"
        yield about(inventory, "E0803", _CONFIGURATION, problem, fix, observed="proxy.disabled: true")


def check_mtu(inventory: Inventory) -> Iterator[Finding]:
    """Check that the MTU is 0, or within the limits for the IP families of the pod CIDRs."""
    size = inventory.number("kube_network_mtu")
    smallest = max((MIN_MTU[network.version] for network in inventory.pod_networks()), default=MIN_MTU[4])
    if size and not smallest <= size <= _MAX_MTU:
        problem = f"is outside the valid MTU range {smallest}-{_MAX_MTU}"
        yield about(inventory, "E0804", "kube_network_mtu", problem, "set it to 0 to let the CNI plugin detect the MTU")


def check_kube_proxy(inventory: Inventory) -> Iterator[Finding]:
    """Check that kube-proxy's mode is set once, and is not deprecated (ipvs: KEP-5495)."""
    mode = inventory.text("kube_proxy_mode")
    if mode == "ipvs":
        problem = "is deprecated since Kubernetes 1.35 and disabled by default from 1.40"
        yield about(inventory, "W0807", "kube_proxy_mode", problem, "use nftables or iptables")
    configured = inventory.mapping("kube_proxy_config")
    for key, variable in (("mode", "kube_proxy_mode"), ("clusterCIDR", "kube_pod_subnet")):
        value = configured.get(key)
        is_unset = value is None or (key, value) == ("clusterCIDR", "")  # as in a cluster without podSubnet
        if not is_unset and str(value) != inventory.text(variable):
            problem = f"differs from {variable} {show(inventory.text(variable))}"
            fix = f"set {variable} and omit {key}"
            yield about(inventory, "E0827", "kube_proxy_config", problem, fix, observed=f"{key} {show(value)}")


def check_kubelet_config(inventory: Inventory) -> Iterator[Finding]:
    """Check that the kubelet's settings agree with the rest of the cluster."""
    configured = inventory.mapping("kube_kubelet_config")
    driver = configured.get("cgroupDriver", "systemd")
    if driver != "systemd":
        problem = "is not supported: this collection configures containerd for systemd"
        fix = "omit cgroupDriver; in a running cluster, first migrate each kubelet and its runtime to systemd"
        yield about(inventory, "E0808", "kube_kubelet_config", problem, fix, observed=f"cgroupDriver {show(driver)}")
    domain = configured.get("clusterDomain")
    if domain is not None and domain != inventory.text("kube_dns_domain"):
        problem = f"differs from kube_dns_domain {show(inventory.text('kube_dns_domain'))}"
        fix = "set kube_dns_domain and omit clusterDomain"
        yield about(inventory, "E0827", "kube_kubelet_config", problem, fix, observed=f"clusterDomain {show(domain)}")
    socket = configured.get("containerRuntimeEndpoint")
    if socket and socket_path(str(socket)) != socket_path(CRI_SOCKET):
        problem = f"differs from the containerd socket that this collection configures, {CRI_SOCKET}"
        fix = "omit containerRuntimeEndpoint"
        observed = f"containerRuntimeEndpoint {show(socket)}"
        yield about(inventory, "E0827", "kube_kubelet_config", problem, fix, observed=observed)


def check_images(inventory: Inventory) -> Iterator[Finding]:
    """Check that image references are valid."""
    for name in ("kube_image_repository", *_IMAGE_VARIABLES):
        text = inventory.text(name)
        form = _REPOSITORY if name == "kube_image_repository" else _IMAGE
        if (text or name == "kube_image_repository") and not form.fullmatch(text):
            problem = "is not a valid image reference: it must be lowercase, without a scheme or trailing slash"
            yield about(inventory, "E0811", name, problem, f"use a value such as {show(_suggested_image(text))}")


def check_addon_images(inventory: Inventory) -> Iterator[Finding]:
    """Check that each entry replaces an add-on's image with one that has a tag or a digest."""
    defaults = addons.default_images(inventory.addons.values())
    for repository, image in inventory.mapping(addons.IMAGES).items():
        if repository not in defaults:
            name = parse_reference(str(repository)).path.rpartition("/")[2]
            of_addon = addons.default_images([inventory.addons[name]] if name in inventory.addons else [])
            similar = [one for one in defaults if one.endswith(f"/{name}") or one in of_addon]
            problem, fix = "is not the repository of an add-on's image", f"use {' or '.join(similar or defaults)}"
            yield about(inventory, "E0811", addons.IMAGES, problem, fix, observed=show(repository))
        elif not (isinstance(image, str) and _PINNED_IMAGE.fullmatch(image)):
            problem = "is not an image reference with a tag or a digest"
            fix = f"use a value such as {defaults[repository]}"
            yield about(inventory, "E0811", addons.IMAGES, problem, fix, observed=show(image))


def _suggested_image(text: str) -> str:
    cleaned = re.sub(r"^[a-z]+://", "", text.lower().strip(_STRAY_CHARACTERS)).rstrip("/")
    return cleaned if _IMAGE.fullmatch(cleaned) else "registry.example.com/kubernetes"


def check_mirrors(inventory: Inventory) -> Iterator[Finding]:
    """Check that mirrors are a list of http or https URLs for each registry."""
    name = "kube_registry_mirrors"
    for host in inventory.holders(name):
        for registry, urls in inventory.mapping(name, host).items():
            for problem, observed in _mirror_problems(registry, urls):
                example = _suggested_mirrors(registry, urls) or "{registry.k8s.io: [https://mirror.example.com]}"
                fix = f"use a value such as {example}"
                yield about(inventory, "E0825", name, problem, fix, host=host, observed=show(observed))


def _suggested_mirrors(registry: str, urls: object) -> str:
    key = "_default" if registry == "*" else corrected(registry, _is_registry)  # "*" is the spelling of k3s and RKE2
    listed = urls if isinstance(urls, list) else [urls]
    found = [_suggested_url(url, "https") if isinstance(url, str) else "" for url in listed]
    return f"{{{key}: [{', '.join(found)}]}}" if key and found and all(found) else ""


def _is_registry(text: str) -> bool:
    return text == "_default" or bool(re.fullmatch(_REGISTRY, text))


def _mirror_problems(registry: str, urls: object) -> Iterator[tuple[str, object]]:
    if not _is_registry(registry):
        yield "is not a registry name of the form host[:port]", registry
    if not isinstance(urls, list) or not urls:
        yield "has no list of mirror URLs", registry
        return
    for url in urls:
        if not isinstance(url, str):  # not shown: a dict may contain credentials
            yield f"has a {type_name(url)} instead of a URL", registry
        elif not is_url(url):
            yield "is not an http or https URL", url


def check_repositories(inventory: Inventory) -> Iterator[Finding]:
    """Check the URLs of packages, keys and archives. A trailing slash in the URL of a file is a warning."""
    for name in _URL_VARIABLES:
        is_directory = name.endswith("_repository")
        for host in inventory.holders(name):
            value = inventory.host_value(host, name) if host else inventory.value(name)
            url = str(value.get("url", "") if isinstance(value, dict) else value)
            if not is_url(url) or (url.endswith("/") and not is_directory):
                default = default_of(name)
                default_url = str(default.get("url") if isinstance(default, dict) else default)
                fix = f"change it to {_suggested_url(url if is_directory else url.rstrip('/'), 'https') or default_url}"
                code, problem = "E0826", "is not an http or https URL"
                if is_url(url):
                    code, problem, fix = (
                        "W0859",
                        "ends with a slash, but should point to a file",
                        f"{fix} unless the file really is served at that URL",
                    )
                yield about(inventory, code, name, problem, fix, host=host, observed=show(url))


def _suggested_url(text: str, scheme: str) -> str:
    """Correct a URL that has no scheme, or has stray characters around it.

    Returns "" if that is unclear, or if the text could contain a password.
    """
    found = re.search(r"(?:(https?)://)?([^\s/:]+\.[^\s/:]+(?:[:/]\S*)?)$", short(text).strip(_STRAY_CHARACTERS))
    cleaned = f"{found[1] or scheme}://{found[2]}" if found and "@" not in text else ""
    return cleaned if is_url(cleaned) else ""


def check_proxies(inventory: Inventory) -> Iterator[Finding]:
    """Check that the proxies have http or https URLs."""
    for name in _PROXY_VARIABLES:
        for host in inventory.holders(name):
            if inventory.text(name, host) and not is_url(inventory.text(name, host)):
                found = _suggested_url(inventory.text(name, host), "http")
                fix = f"set it to {found or 'a URL such as http://proxy.example.com:3128'}"
                yield about(inventory, "E0849", name, "is not an http or https URL", fix, host=host)


def check_no_proxy(inventory: Inventory) -> Iterator[Finding]:
    """Check that kube_no_proxy only has entries that NO_PROXY supports. Wildcards such as 10.0.* are not supported."""
    name = "kube_no_proxy"
    for host in inventory.holders(name):
        for part in split_list(inventory.text(name, host)):
            if not (_NO_PROXY_ENTRY.fullmatch(part) or parse_networks(part) or is_host(part)):
                fix = "use a domain such as .example.com, an IP address, or a CIDR such as 10.0.0.0/16"
                yield about(
                    inventory, "W0944", name, "is not a domain, IP address or CIDR", fix, host=host, observed=show(part)
                )
            elif part.startswith("*.") and any(inventory.text(one, host) for one in _PROXY_VARIABLES):
                problem, fix = "is ignored when packages and files are downloaded", f"use {part[1:]} without the *"
                yield about(inventory, "W0944", name, problem, fix, host=host, observed=show(part))


def check_leader_election(inventory: Inventory) -> Iterator[Finding]:
    """Check the names and durations of the leader election settings. A lease must outlast its renew deadline."""
    name = "kube_leader_election"
    durations = dict(_LEADER_ELECTION_DEFAULTS)
    for key, value in inventory.mapping(name).items():
        duration = seconds(value)
        if key not in durations:
            problem = "is not a leader election setting" + did_you_mean(closest(key, durations))
            yield about(inventory, "E0833", name, problem, f"use one of {', '.join(durations)}", observed=show(key))
        elif not duration:
            problem = "is not a duration"
            yield about(
                inventory, "E0833", name, problem, "use a duration such as 60s", observed=f"{key} {show(value)}"
            )
        else:
            durations[key] = duration
    for longer, shorter, factor in (
        ("leaseDuration", "renewDeadline", 1.0),
        ("renewDeadline", "retryPeriod", _RETRY_JITTER),
    ):
        if durations[longer] <= durations[shorter] * factor:
            problem = (
                f"is not longer than {f'{factor} times ' if factor > 1 else ''}{shorter} ({durations[shorter]:g} s)"
            )
            fix = "keep the default ratio of leaseDuration, renewDeadline and retryPeriod (15s, 10s and 2s)"
            yield about(inventory, "E0833", name, problem, fix, observed=f"{longer} ({durations[longer]:g} s)")


def check_ignored_preflight_errors(inventory: Inventory) -> Iterator[Finding]:
    """Warn if all of kubeadm's preflight checks are ignored."""
    name = "kube_ignore_preflight_errors"
    for host in inventory.nodes:
        if any(check.lower() == "all" for check in inventory.strings(name, host)):
            problem = "disables all of kubeadm's preflight checks"
            yield about(inventory, "W0829", name, problem, "list only the checks to skip, such as Mem", host=host)


INVENTORY_RULES = (
    Rule("E0801", check_pod_network),
    Rule("E0804", check_mtu),
    Rule("W0807", check_kube_proxy),
    Rule("E0808", check_kubelet_config),
    Rule("E0811", check_images),
    Rule("E0811", check_addon_images),
    Rule("E0825", check_mirrors),
    Rule("E0826", check_repositories),
    Rule("E0849", check_proxies),
    Rule("W0944", check_no_proxy),
    Rule("E0833", check_leader_election),
    Rule("W0829", check_ignored_preflight_errors),
)
