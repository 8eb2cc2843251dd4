"""Compare the public repositories with the collection's keys, packages, images and checksums: `make upstream`.

The host makes all requests, with its own package manager and trust store.
"""

import json
import math
import re
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from itertools import product

from tools.ci.host import HERE, Host, JobError, parser, run_job
from tools.collection_link import ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import openpgp
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import model, reading, variables
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import downloads, images
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import addons

CURL = ("curl", "--fail", "--silent", "--show-error", "--location", "--retry", "3", "--max-time", "300")
#: Together, these settings need every default download.
FEATURES: tuple[dict[str, object], ...] = (
    {"kube_addons": list(addons.known()), "kube_tools": list(variables.VARIABLES["kube_tools"].choices)},
    {"kube_network_plugin": "calico", "kube_container_runtime": "docker"},
    {"kube_network_plugin": "cilium"},
)


def inventory_of(version: str, settings: Mapping[str, object]) -> model.Inventory:
    groups = {group: ["node1"] for group in ("all", "kube_control_plane", "kube_node")}
    raw = model.RawInventory(groups, {"node1": {**settings, "kube_version": version}}, addons=addons.known())
    return reading.inventory_of(raw, date.today())


def url_of(host: Host, variable: str, minor: str) -> str:
    return str(host.variables.get(variable, variables.default_of(variable))).replace("{minor}", minor).rstrip("/")


def newest_patch(host: Host, minor: str) -> str:
    url = f"{url_of(host, 'kube_package_repository', minor)}/Packages"
    patches = re.findall(r"^Package: kubeadm\n(?:.+\n)*?Version: \d+\.\d+\.(\d+)-", host.run(*CURL, url), re.MULTILINE)
    if not patches:
        raise JobError(f"{url} lists no release of kubeadm")
    return f"{minor}.{max(map(int, patches))}"


def describe_key(host: Host, minor: str) -> Iterator[str]:
    """An expired copy is no failure: the installation shows whether the collection finds a valid one."""
    url = url_of(host, "kube_package_key_url", minor)
    for fingerprint, key in openpgp.keys(host.run(*CURL, url).encode()).items():
        expiry = openpgp.expiry(key)
        yield f"{fingerprint}, expiry: {'none' if math.isinf(expiry) else time.strftime('%F', time.gmtime(expiry))}"


def check_kubeadm_images(host: Host, version: str) -> None:
    actual = set(host.run("kubeadm", "config", "images", "list", f"--kubernetes-version={version}").split())
    expected = set(images.all_images(inventory_of(version, {"kube_network_plugin": "none"})))
    if actual != expected:
        raise JobError(f"kubeadm uses {sorted(actual - expected)}, and _core/releases.py {sorted(expected - actual)}")


def check_image(host: Host, image: str, architecture: str) -> None:
    inspect = ("skopeo", f"--override-arch={architecture}", "inspect", "--config", "--retry-times=3")
    found = json.loads(host.run(*inspect, f"docker://{image}"))["architecture"]
    if found != architecture:
        raise JobError(f"it exists only for {found}")


def check_file(host: Host, file: downloads.File) -> None:
    digest = host.run("bash", "-o", "pipefail", "-c", '"$@" | sha256sum', "-", *CURL, file.url).split()[0]
    if digest != file.sha256:
        raise JobError(f"its SHA-256 is {digest}, but the collection pins {file.sha256 or 'none'}")


@contextmanager
def step(subject: str, failures: list[str]) -> Iterator[None]:
    """Record a failure and continue, so that one run reports all differences."""
    try:
        yield
        print(f"ok: {subject}", flush=True)
    except (JobError, QuorumError) as error:
        failures.append(f"FAILED: {subject}: {error}")


def main() -> None:
    """Install each minor version in turn, then verify the images and files that these versions need."""
    arguments = parser(__doc__)
    arguments.add_argument("--minors", nargs="+", choices=versions.SUPPORTED, default=versions.SUPPORTED)
    arguments.add_argument("--architectures", nargs="+", default=["amd64", "arm64"], help="those of each image")
    options = arguments.parse_args()
    host = Host("upstream", options)
    host.prepare("skopeo")
    failures: list[str] = []
    inventories = []
    for minor in sorted(options.minors, key=versions.minor_number):
        with step(f"the key file of {minor}", failures):
            print(f"The signing key of {minor}:", *describe_key(host, minor))
        version = versions.example(minor)
        with step(f"the packages of {minor}, and kubeadm's images", failures):
            version = newest_patch(host, minor)
            host.play(str(HERE / "packages.yml"), kube_version=version)
            check_kubeadm_images(host, version)
        inventories += [inventory_of(version, {**features, **host.variables}) for features in FEATURES]
    names = {str(image) for inventory in inventories for image in downloads.images(inventory, ())}
    for image, architecture in product(sorted(names), options.architectures):
        with step(f"{image} for {architecture}", failures):
            check_image(host, image, architecture)
    for file in sorted({file for inventory in inventories for file in downloads.files(inventory)}):
        with step(file.url, failures):
            check_file(host, file)
    if failures:
        raise JobError("\n".join(failures))


if __name__ == "__main__":
    run_job(main)
