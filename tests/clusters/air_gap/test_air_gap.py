# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The life of an air-gapped cluster. The tests run in order and share only files, so a run can resume at any one."""

from __future__ import annotations

import hashlib
import re
import shutil
import sys
import uuid
from collections.abc import Callable, Mapping
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from lab import cluster, nodeimage, nodes, sources
from lab.process import run
from lab.public import BUNDLE
from lab.topology import TOPOLOGIES
from tests.support.failures import bad_bundles
from tests.support.figures import Figure
from tests.support.hosts import air_gap, image_gc, remote
from tests.support.hosts.inventory import Inventory, read_inventory
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.inspection import traces
from tests.support.sites.air_gapped import ADDON, CHECKSUM, SETTINGS, AirGappedSite, publish_content
from tests.support.sites.restoring import passphrase
from tests.support.waiting import wait_until

MAX_SLOWDOWN, MAX_EXTRA_MIB = 1.5, 300
STORE = "/var/lib/quorum-bundle"
SHELL_IMAGE = sources.ADDONS[ADDON]["images"][1]
DEFAULT = "/api/v1/namespaces/default"
CONNECT = "import socket; socket.setdefaulttimeout(3); print(socket.socket().connect_ex(('{}', {})) == 0)"


BAD_BUNDLES = [
    (bad_bundles.other_builder, "E2463", "kube_bundle_checksum"),  # by the record beside the inventory
    (bad_bundles.truncated, "E2446", "is truncated"),
    (bad_bundles.changed_byte, "E2446", "SHA-256"),
    (bad_bundles.outside_path, "E2446", bad_bundles.ESCAPE),
    (bad_bundles.other_version, "E2455", "1.35.0"),
    (bad_bundles.other_system, "E2455", "ubuntu-24.04"),
    (bad_bundles.other_architecture, "E2455", "arm64"),
]


@pytest.fixture
def site(request: pytest.FixtureRequest, inventory: Inventory, scenario_directory: Path) -> AirGappedSite:
    """The inventory is read again, because tests change it. The store is deleted with the cluster."""
    store = inventory.path.resolve().parent / "air-gap"
    store.mkdir(exist_ok=True)
    return AirGappedSite(request.node.name, read_inventory(inventory.path), scenario_directory, store)


def run_pod(site: AirGappedSite, node: str, volume: Mapping[str, object] | None = None) -> None:
    """Run a pod with one image by tag, and one by the digest of its index."""
    name = f"air-gap-{uuid.uuid4().hex[:8]}"
    path, mounts = f"{DEFAULT}/pods/{name}", [{"name": "data", "mountPath": "/data"}]
    containers = [
        {"name": "tag", "image": SHELL_IMAGE, "command": ["sleep", "600"], "volumeMounts": mounts},
        {"name": "digest", "image": site.inventory.variable("kube_bundle_images")[0]},
    ]
    spec = {
        "nodeSelector": {"kubernetes.io/hostname": node},
        "tolerations": [{"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}],
        "containers": containers,
        "volumes": [{"name": "data", **(volume or {"emptyDir": {}})}],
        "terminationGracePeriodSeconds": 0,
    }

    def not_running() -> str:
        status = site.api.get(path)["status"]
        states = [container["state"] for container in status.get("containerStatuses", [])]
        return "" if states and all("running" in state for state in states) else str(states or status)

    site.api.apply(path, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})
    try:
        wait_until(not_running, timeout=180, what=f"a pod on {node}")
    finally:
        site.api.delete(path)


def test_01_hosts_reach_only_each_other(inventory: Inventory, lab: Lab) -> None:
    hosts = inventory.kubernetes_hosts

    def reach(address: object, port: object) -> set[str]:
        script = CONNECT.format(address, port)
        assert run([sys.executable, "-c", script]).strip() == "True"
        return {text.strip() for text in remote.on_all(hosts, f'python3 -c "{script}"').values()}

    assert reach(hosts[0].address, 22) == {"True"}
    assert set(remote.on_all(hosts, "ip route show default; cat /etc/resolv.conf").values()) == {""}
    urls = (inventory.variable("kube_package_repository"), *inventory.variable("kube_registry_mirrors")["ghcr.io"])
    for url in map(urlsplit, urls):
        assert reach(url.hostname, url.port) == {"False"}
    assert [one for host in hosts for one in air_gap.routable(lab.name, host)] == []


def test_02_hosts_lack_optional_packages_and_apt_lists(inventory: Inventory) -> None:
    hosts = inventory.kubernetes_hosts
    for names in remote.on_all(hosts, "apt-cache pkgnames").values():
        assert "python3" in names.split()
        assert set(names.split()).isdisjoint((*nodeimage.OPTIONAL_PACKAGES, "haproxy", "keepalived", "iptables"))
    assert set(remote.on_all(hosts[:-1], ". /etc/os-release; printf $VERSION_ID").values()) == {"12", "13"}


def test_03_the_bundle_is_built_and_installs_the_controller(site: AirGappedSite, figure: Figure) -> None:
    publish_content(site.inventory)
    figure(f"bundle.yml: {site.build():.0f} s, {site.archive.stat().st_size >> 20} MiB")
    site.install_controller()


@pytest.mark.parametrize(("damage", "code", "cause"), BAD_BUNDLES, ids=[case[0].__name__ for case in BAD_BUNDLES])
def test_04_a_bad_bundle_gets_one_error_and_changes_nothing(
    site: AirGappedSite, tmp_path: Path, damage: Callable[[Path, Path], None], code: str, cause: str
) -> None:
    site.bundle = tmp_path / "bad.tar"
    damage(site.archive, site.bundle)
    if code != "E2463":  # it would fail the recorded checksum first
        site.bundle.with_suffix(CHECKSUM).write_text(f"sha256:{hashlib.sha256(site.bundle.read_bytes()).hexdigest()}")
    before = traces.take_with_packages(site.inventory.kubernetes_hosts)
    outcome, errors = site.run("cluster.yml")
    assert set(re.findall(r"\bE\d{4}\b", errors)) == {code}, errors
    assert cause in errors
    assert site.last_log().count("\nfatal: ") == 1
    assert (outcome.changed, site.receivers()) == ({}, set())
    assert traces.differences(before, traces.take_with_packages(site.inventory.kubernetes_hosts)) == {}


def test_05_equal_hosts_are_installed_from_the_mirror(site: AirGappedSite, lab: Lab, figure: Figure) -> None:
    name = f"{lab.name}-mirror"
    cluster.down(name)  # left by a killed run
    try:
        path = cluster.up(TOPOLOGIES[lab.topology], name, sources.release_of(site.version), "mixed")
        shutil.copyfile(site.inventory.path.parent / SETTINGS, path.parent / SETTINGS)
        twin = site.with_inventory(read_inventory(path)).without_last_worker()
        twin.bundle = None
        for host in twin.inventory.hosts:
            nodeimage.minimize(nodes.container_name(name, host))
        figures = twin.install("mirror")
    finally:
        cluster.down(name)
    figure(f"from the mirror: {figures.seconds:.0f} s, {figures.mib:.0f} MiB, round trips {figures.round_trips}")
    assert "modules/host_bundle.py" not in twin.last_log()


def test_06_the_cluster_is_installed_from_the_bundle(site: AirGappedSite, figure: Figure) -> None:
    first = site.without_last_worker()
    figures = first.install("bundle")
    figure(f"from the bundle: {figures.seconds:.0f} s, {figures.mib:.0f} MiB, round trips {figures.round_trips}")
    assert first.config.endpoint[0] == site.inventory.variable("kube_api_vip")
    assert first.receivers() == {"cp1", "w1"}
    assert re.search(rf"{re.escape(str(site.controller))}/\S+/modules/host_bundle.py", first.last_log())
    assert f"{ROOT}/.ansible/collections" not in first.last_log()


def test_07_a_second_run_transfers_nothing(site: AirGappedSite, figure: Figure) -> None:
    first = site.without_last_worker()
    outcome = first.succeed("cluster.yml")
    figure(f"second run: {outcome.seconds:.0f} s")
    assert (outcome.changed, first.receivers()) == ({}, set())


def test_08_a_new_worker_gets_only_what_it_needs(site: AirGappedSite, figure: Figure) -> None:
    outcome = site.succeed("cluster.yml")
    sizes = remote.on_all(site.inventory.kubernetes_hosts, f"du -sm {STORE} | cut -f1")
    stored = {host: int(size) for host, size in sizes.items()}
    figure(f"a worker joined in {outcome.seconds:.0f} s; MiB on the hosts: {stored}")
    assert site.receivers() == {"w2"}
    assert stored["w2"] < stored["cp1"]
    assert not [image for image in image_gc.images(site.inventory.hosts["w2"]) if "kube-apiserver" in image]


def test_09_pods_start_after_image_garbage_collection(site: AirGappedSite, tmp_path: Path) -> None:
    """No pod has used the images of `run_pod` yet."""
    worker = site.inventory.hosts["w2"]
    before = image_gc.images(worker)
    image_gc.collect(site.api, worker, tmp_path)
    assert before - image_gc.images(worker) == set()
    run_pod(site, worker.name)


def test_10_pods_and_the_addon_work_after_a_reboot(site: AirGappedSite, lab: Lab) -> None:
    site.reboot(lab)
    run_pod(site, "cp1")
    run_pod(site, "w1")
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
    run_pod(site, "w2", {"ephemeral": {"volumeClaimTemplate": {"spec": claim}}})

    def volumes() -> str:
        return " ".join(one["metadata"]["name"] for one in site.api.items("/api/v1/persistentvolumes"))

    wait_until(volumes, timeout=90, what="the deletion of the volume")


def test_11_a_backup_is_restored(site: AirGappedSite, figure: Figure) -> None:
    with passphrase():
        backup = site.back_up()
        assert site.write_since()
        figure(f"restore.yml: {site.restore(backup).seconds:.0f} s")


def test_12_a_second_bundle_is_built(site: AirGappedSite, lab: Lab, figure: Figure) -> None:
    release = sources.release_of(sources.DEFAULT_KUBERNETES)
    cluster.up(TOPOLOGIES[lab.topology], lab.name, release, "mixed", source=BUNDLE)
    newer = site.with_inventory(read_inventory(site.inventory.path))
    figure(f"bundle.yml for {newer.version}: {newer.build():.0f} s")


def test_13_the_upgrade_keeps_what_a_rollback_needs(site: AirGappedSite, lab: Lab, figure: Figure) -> None:
    test_01_hosts_reach_only_each_other(site.inventory, lab)
    hosts = site.inventory.kubernetes_hosts
    before = remote.on_all(hosts, f"ls {STORE}/blobs")
    figure(f"upgrade.yml: {site.succeed('upgrade.yml').seconds:.0f} s")
    kubelets = [node["status"]["nodeInfo"]["kubeletVersion"] for node in site.api.items("/api/v1/nodes")]
    assert {*kubelets, site.api.get("/version")["gitVersion"]} == {f"v{sources.DEFAULT_KUBERNETES}"}
    for host in hosts:
        assert set(before[host.name].split()) <= set(remote.output(host, f"ls {STORE}/blobs").split())
        assert f"registry.k8s.io/kube-proxy:v{sources.KUBERNETES_BEFORE}" in image_gc.images(host)
    run_pod(site, "w1")


def test_14_hosts_are_patched_without_their_repositories(site: AirGappedSite, figure: Figure) -> None:
    outcome = site.succeed("patch.yml", "--extra-vars=kube_reboot=never")
    figure(f"patch.yml: {outcome.seconds:.0f} s")
    assert "W2460 " in site.last_log()


def test_15_a_reset_removes_what_the_bundles_delivered(site: AirGappedSite) -> None:
    site.bundle = None
    _outcome, errors = site.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes")
    assert errors == ""
    script = f"find /etc /home /tmp /var -name '*quorum*bundle*' -o -name '*.deb'; grep -rl {STORE} /etc; true"
    for host in site.inventory.kubernetes_hosts:
        assert (remote.output(host, script), image_gc.images(host)) == ("", set()), host.name


def test_16_the_bundle_costs_little_time_and_memory(site: AirGappedSite, figure: Figure) -> None:
    """It comes last, so that a busy machine does not keep the other tests from running."""
    bundle, mirror = site.recorded("bundle"), site.recorded("mirror")
    figure(
        f"against the mirror: {bundle.seconds / mirror.seconds:.2f} times as long, {bundle.mib - mirror.mib:+.0f} MiB"
    )
    assert site.archive.stat().st_size >> 20 > MAX_EXTRA_MIB, "a controller that loads the whole bundle would pass"
    assert bundle.mib - mirror.mib < MAX_EXTRA_MIB
    assert bundle.seconds <= MAX_SLOWDOWN * mirror.seconds
