# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""`make native` and `make upstream` on a node for which the mirror has the public repositories' names."""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Iterator

import pytest

from lab import inventory as lab_inventory
from lab import mirror, yaml
from lab.debian import architecture
from lab.nodes import container_name
from lab.process import attempt
from lab.sources import DEFAULT_KUBERNETES, release_of
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT
from tests.support.inspection import bundles
from tests.support.servers import stand_in

RELEASE = release_of(DEFAULT_KUBERNETES)
# The mirror has its own signing keys and etcd archive, and no optional component.
INHERITED = ("kube_package_key_fingerprint", "kube_containerd_key_fingerprint", "kube_etcd_archive_url")
BASIC = {"kube_addons": [], "kube_tools": [], "kube_network_plugin": "flannel", "kube_container_runtime": "containerd"}
LIKE_A_RUNNER = """
set -e
apt-get update -qq && apt-get install -y -qq --no-install-recommends containerd iptables
ip link add docker0 type bridge
iptables -N DOCKER && iptables -A FORWARD -o docker0 -j DOCKER && iptables -P FORWARD DROP
"""


@pytest.fixture(scope="module")
def variables(inventory: Inventory) -> Iterator[dict[str, object]]:
    checksum = f"sha256:{mirror.ensure(RELEASE).etcd_sha256}"
    etcd = {"kube_etcd_version": RELEASE.etcd, "kube_etcd_archive_checksum": checksum}
    inherited = {name: inventory.variable(name) for name in (*INHERITED, "ansible_control_path_dir")}
    with stand_in.serving(inventory.control_planes[0], inventory.path.resolve().parent):
        yield {**inherited, **etcd, **BASIC, **lab_inventory.container_overrides()}


def make(inventory: Inventory, job: str, variables: dict[str, object], *more: str) -> subprocess.CompletedProcess[str]:
    file = inventory.path.resolve().with_name("variables.yml")
    file.write_text(yaml.dump(variables), encoding="utf-8")
    container = container_name(file.parent.name, inventory.control_planes[0].name)
    options = shlex.join(["--engine=podman", f"--container={container}", f"--variables={file}", *more])
    return attempt(["make", "--old-file=venv", job, f"OPTIONS={options}"], cwd=ROOT, timeout=1500)


def test_native_passes(inventory: Inventory, variables: dict[str, object]) -> None:
    remote.output(inventory.control_planes[0], LIKE_A_RUNNER)
    done = make(inventory, "native", variables, f"--install={inventory.variable('kube_version')}")
    assert done.returncode == 0, done.stdout[-8000:] + done.stderr[-3000:]
    bundle = bundles.read(ROOT / "build/native/support.tar.gz")
    assert f"kubelet {DEFAULT_KUBERNETES}" in bundle["hosts/node1/versions.txt"]
    assert "docker0" not in bundle["hosts/node1/addresses.txt"]


def test_upstream_passes(inventory: Inventory, variables: dict[str, object]) -> None:
    minors = {release_of(inventory.variable("kube_version")).minor, RELEASE.minor}
    done = make(inventory, "upstream", variables, "--minors", *minors, f"--architectures={architecture()}")
    assert done.returncode == 0, done.stdout[-5000:] + done.stderr[-3000:]
    assert f"{RELEASE.minor}: {variables['kube_package_key_fingerprint']}, expiry" in done.stdout
    assert "ok: registry.k8s.io/kube-apiserver:" in done.stdout


def test_upstream_reports_every_difference(inventory: Inventory, variables: dict[str, object]) -> None:
    remote.output(inventory.control_planes[0], "dpkg --purge --force-hold kubeadm")  # so that the key is needed
    wrong = {"kube_package_key_fingerprint": "A" * 40, "kube_etcd_archive_checksum": f"sha256:{'a' * 64}"}
    done = make(inventory, "upstream", {**variables, **wrong}, f"--minors={RELEASE.minor}", "--architectures=s390x")
    assert done.returncode
    assert "E2412" in done.stdout
    for failure in ("the packages", "kube-apiserver.* only for", "etcd.* SHA-256"):
        assert re.search(f"FAILED: .*{failure}", done.stderr), done.stderr
