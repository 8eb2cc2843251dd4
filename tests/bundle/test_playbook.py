# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""bundle.yml as an administrator runs it, and a controller that is installed from its file."""

import gzip
import json
import os
import signal
import socket
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import controller
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.reader import Bundle

from lab import oci, sources
from tests.bundle.upstream import PASSWORD
from tests.support.failures import bad_bundles
from tests.support.servers import registries
from tests.support.sites import offline_controller
from tests.support.waiting import wait_until
from tools.collection_link import ROOT

PLAYBOOK = Path(sys.executable).with_name("ansible-playbook")
ARGUMENTS = ("-i", "inventory.ini", "quorum.kubernetes.bundle", "-e", "kube_bundle=cluster.tar")
NODE_PACKAGES = ("kubeadm", "kubelet", "kubectl", "cri-tools", "kubernetes-cni")
OTHER_PACKAGES = ("iptables", "openssl", "chrony", "restic", "ca-certificates", "nfs-common", "jq")


@pytest.fixture
def site(tmp_path, upstream, monkeypatch):
    """An inventory whose sources are all on the local server. Its Helm prints one image, and saves the values."""
    host, release = upstream.host, sources.release_of("1.37.3")
    for name in (*registries.kubeadm_images(release), "cilium:1", "workload:1", "pause:next"):
        upstream.image(*name.split(":"))
    rendered = f"{host}/rendered:1@{oci.digest(upstream.image('rendered', '1'))}"
    (tmp_path / "helm").write_text(f"#!/bin/sh\ncat > {tmp_path}/values.json\necho '  image: {rendered}'\n")
    helm = gzip.compress(oci.tar_of({"helm": tmp_path / "helm"}))
    kubeadm = f"#!/bin/sh\necho {host}/pause:next\n"
    nodes = upstream.debs("nodes", *(f"{name} 1.37.3-1 amd64" for name in NODE_PACKAGES), kubeadm=kubeadm)
    runtime = upstream.debs("runtime", "containerd.io 2.4.3-1 amd64")
    app = {"apiVersion": "a.io/v1", "kind": "App", "metadata": {"name": "a"}, "spec": {"image": f"{host}/absent:1"}}
    (tmp_path / "app.json").write_text(json.dumps(app))
    cilium, tag = {"image": {"override": f"{host}/cilium:1"}}, {"imageTag": registries.TAG}
    variables = {
        "ansible_ssh_executable": "/bin/false",
        "kube_version": release.kubernetes,
        "kube_bundle_systems": ["ubuntu-24.04"],
        "kube_bundle_images": [f"{host}/workload:1"],
        "bundle_repositories": [upstream.debs("ubuntu", *(f"{name} 1 all" for name in OTHER_PACKAGES))._asdict()],
        "kube_manifests": [str(tmp_path / "app.json")],
        "kube_package_repository": nodes.uris[0],
        "kube_containerd_repository": {"url": runtime.uris[0], "suite": "/"},
        "kube_host_packages": ["nfs-common"],
        "kube_packages_more": [{"name": "jq"}],
        "kube_backup_repository": f"rest:https://{host}/backups",
        "kube_backup_repository_password": PASSWORD * 2,
        "kube_image_repository": host,
        "kube_cluster_configuration": {"dns": tag, "etcd": {"local": tag}},
        "kube_registry_mirrors": {host: [f"http://{host}"]},
        "kube_network_plugin": "cilium",
        "kube_cilium_values": {**cilium, "operator": cilium, "envoy": cilium},
    }
    for name in ("package", "containerd"):
        variables |= {f"kube_{name}_key_url": nodes.key_url, f"kube_{name}_key_fingerprint": nodes.key_fingerprint}
    for name, content in {"etcd_archive": b"etcd", "cilium_chart": b"chart", "helm_archive": helm}.items():
        variables |= {f"kube_{name}_url": upstream.put(name, content), f"kube_{name}_checksum": oci.digest(content)}
    site = tmp_path / "site"
    (site / "group_vars").mkdir(parents=True)
    (site / "group_vars/all.json").write_text(json.dumps(variables))
    (site / "inventory.ini").write_text("[kube_control_plane]\ncp1 ansible_host=192.0.2.11\n[kube_node]\ncp1\n")
    monkeypatch.chdir(site)
    monkeypatch.setenv("ANSIBLE_CONFIG", str(ROOT / "ansible.cfg"))
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    return site


def run(*argv):
    done = subprocess.run(argv, input="", capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


def test_the_bundle_has_everything_but_secrets_and_installs_a_controller(site, tmp_path, workspace, monkeypatch):
    log = run(PLAYBOOK, *ARGUMENTS, "-vvv")
    checksum = offline_controller.printed_checksum(log)
    bundle = Bundle("cluster.tar", checksum)
    bundle.verify()
    assert (site / "bundle-checksums.txt").read_text() == f"1.37.3 {checksum}\n"
    assert "W2467" in log
    assert PASSWORD not in log + (site / "cluster.tar").read_text("latin-1")
    assert not list(tmp_path.rglob("*quorum-bundle-*"))
    packages = {package.name for package in bundle.manifest.systems[0].packages}
    assert packages == {*NODE_PACKAGES, *OTHER_PACKAGES, "containerd.io"}
    images = {image.name.split("/")[1].partition(":")[0] for image in bundle.manifest.images}
    assert images > {"kube-apiserver", "pause", "cilium", "workload", "rendered@sha256"}
    assert "next" in {image.name.rpartition(":")[2] for image in bundle.manifest.images}
    assert {"image", "rollOutPods"} < json.loads((tmp_path / "values.json").read_text())["operator"].keys()

    monkeypatch.delenv("ANSIBLE_CONFIG")
    monkeypatch.setenv("ANSIBLE_COLLECTIONS_PATH", str(site / "venv/collections"))
    altered = tmp_path / "altered"
    altered.mkdir()
    bad_bundles.changed_byte(site / "cluster.tar", altered / "cluster.tar")
    assert offline_controller.install(altered, checksum).returncode != 0
    assert not (altered / "controller").exists()
    done = offline_controller.install(site, checksum)
    assert done.returncode == 0, done.stdout + done.stderr
    (site / "cluster.tar").unlink()
    assert "ubuntu-24.04-amd64" in run("venv/bin/ansible-playbook", *ARGUMENTS, "--check")
    assert not (site / "cluster.tar").exists()

    installed = site / "venv/collections/ansible_collections/quorum/kubernetes"
    private = {"vault.yml", "playbooks/admin.kubeconfig", "playbooks/group_vars/all.yml", "inventory/hosts.yml"}
    for name in private:
        (installed / name).parent.mkdir(exist_ok=True)
        (installed / name).touch()
    with tarfile.open(workspace.root / controller.add_collection(workspace, installed).path) as archive:
        names = set(archive.getnames())
    assert names >= set(run("git", "-C", ROOT, "ls-files", "meta", "playbooks", "plugins", "roles").split())
    assert not names & private


def test_an_interrupted_build_leaves_nothing(site, tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as stalled:
        stalled.settimeout(120)
        url = f"kube_etcd_archive_url=http://127.0.0.1:{stalled.getsockname()[1]}/etcd"
        with subprocess.Popen([PLAYBOOK, *ARGUMENTS, "-e", url], start_new_session=True) as play, stalled.accept()[0]:
            assert list(tmp_path.rglob("*quorum-bundle-*"))
            os.killpg(play.pid, signal.SIGINT)
            play.wait(60)
    wait_until(lambda: " ".join(map(str, tmp_path.rglob("*quorum-bundle-*"))), timeout=10, what="the cleanup")
    assert not (site / "cluster.tar").exists()


def test_each_architecture_can_have_its_own_mirror(site, upstream):
    variables = json.loads((site / "group_vars/all.json").read_text())
    variables["kube_bundle_systems"].append("ubuntu-24.04-arm64")
    upstream.debs("nodes", *(f"{name} 1.37.3-1 all" for name in NODE_PACKAGES))
    upstream.debs("runtime", "containerd.io 2.4.3-1 all")
    trees = {"amd64": "ubuntu", "arm64": "ubuntu-ports"}
    variables["bundle_repositories"] = [
        {**upstream.suite(tree, architecture, *OTHER_PACKAGES)._asdict(), "architectures": [architecture]}
        for architecture, tree in trees.items()
    ]
    (site / "group_vars/all.json").write_text(json.dumps(variables))
    run(PLAYBOOK, *ARGUMENTS)
    systems = Bundle("cluster.tar").manifest.systems
    sources = {system.architecture: one.source for system in systems for one in system.packages if one.name == "jq"}
    assert {architecture: source.split("/")[3] for architecture, source in sources.items()} == trees


def test_a_route_gets_a_bundle_and_the_downloads_of_each_step(site, upstream):
    for version in ("1.36.3", "1.37.3"):
        for name in registries.kubeadm_images(sources.release_of(version)):
            upstream.image(*name.split(":"))
        nodes = upstream.debs(f"v{version[:4]}", *(f"{name} {version}-1 amd64" for name in NODE_PACKAGES))
    variables = {"kube_upgrade_from": "1.35.12", "kube_package_repository": nodes.uris[0].replace("v1.37", "v{minor}")}
    run(PLAYBOOK, *ARGUMENTS, "-e", json.dumps(variables))
    step = Bundle("cluster.step-1.36.3.tar", Bundle("cluster.tar").manifest.steps["1.36.3"])
    step.verify()
    assert [one.version for one in step.manifest.systems[0].packages if one.name == "kubeadm"] == ["1.36.3-1"]
    listed = run(PLAYBOOK, *ARGUMENTS[:2], "quorum.kubernetes.downloads", "-e", json.dumps(variables))
    for version in ("1.36.3", "1.37.3"):
        assert all(text in listed for text in (f"kube-apiserver:v{version}", f"{version}-*", f"/v{version[:4]}"))
