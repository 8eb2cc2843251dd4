# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Restore the backup with which rotate.yml began. It is the oldest on the controller, and all keys were rotated."""

from __future__ import annotations

import base64
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.clients.kube_api import ApiError, KubeApi, KubeConfig, read_kubeconfig
from tests.support.clients.pods import FOLDER, SERVICE_NAME, NetworkPods
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, kubeconfig_path
from tests.support.sites.restoring import CONFIRMED, RestoreSite, passphrase
from tests.support.waiting import wait_until

PKI = "/etc/kubernetes/pki"
KEYS = {
    "ca": f"{PKI}/ca.key",
    "etcd-ca": f"{PKI}/etcd/ca.crt /etc/etcd/pki/ca.crt",
    "front-proxy-ca": f"{PKI}/front-proxy-ca.key",
    "service-account-key": f"{PKI}/sa.key",
    "encryption-key": "/etc/kubernetes/quorum/encryption.yaml",
}


def digests(inventory: Inventory) -> dict[str, str]:
    """A digest of each key that the cluster has. All control planes must agree."""
    script = "\n".join(f"echo {name} $(sha256sum {files} 2>/dev/null | cut -c-64)" for name, files in KEYS.items())
    (output,) = set(remote.on_all(inventory.control_planes, script).values())
    return dict(re.findall(r"^(\S+) (\S+)$", output, re.MULTILINE))


class RotatedSite(RestoreSite):
    """Remembers the keys from before the restore. `config` and `api` must be used only after it."""

    def __init__(self, inventory: Inventory, folder: Path) -> None:
        super().__init__("rotate-restore", inventory, folder)
        self.rotated_keys = digests(inventory)
        self.rotated_config: KubeConfig = read_kubeconfig(kubeconfig_path(inventory))
        backup = min((inventory.path.parent / "backups").glob("kubernetes-*Z.tar"))
        self.arguments = (f"--extra-vars=kube_restore_backup={backup}", CONFIRMED)

    def announced_keys(self) -> set[str]:
        lists = re.findall(r"WARNING\]: W2900 .*?kube_rotate=(\S+)", self.last_log(), re.DOTALL)
        return {name for names in lists for name in names.split(",")}


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Iterator[RotatedSite]:
    with passphrase():
        yield RotatedSite(inventory, scenario_directory)


def test_check_mode_names_the_old_keys_and_changes_none(site: RotatedSite) -> None:
    assert site.run("restore.yml", *site.arguments, "--check")[1] == ""
    assert site.announced_keys() == set(site.rotated_keys)
    assert digests(site.inventory) == site.rotated_keys


def test_the_backup_from_before_the_rotation_opens_with_its_own_keys(site: RotatedSite) -> None:
    assert site.run("restore.yml", site.arguments[0], "--extra-vars=kube_restore_namespaces=default")[1] == ""
    assert site.run("restore.yml", site.arguments[0], "--tags=rehearse")[1] == ""
    assert digests(site.inventory) == site.rotated_keys


def test_restore_brings_back_the_old_keys_and_ends_a_rotation(site: RotatedSite) -> None:
    hosts = [*site.inventory.kubernetes_hosts, *site.inventory.group("etcd")]
    remote.on_all(hosts, f"mkdir -p {PKI}/rotation")
    site.succeed("restore.yml", *site.arguments)
    assert site.announced_keys() == set(site.rotated_keys)
    restored = digests(site.inventory)
    assert [name for name, digest in site.rotated_keys.items() if restored[name] == digest] == []
    remote.on_all(hosts, f"test ! -e {PKI}/rotation")
    assert site.leaks() == {}


def test_the_revived_keys_fail_the_check(site: RotatedSite) -> None:
    outcome, _errors = site.run("check.yml")
    assert outcome.rc != 0
    assert "kube_rotate=" in site.last_log()


def test_nodes_and_kubeconfig_trust_the_ca_in_the_restored_data(site: RotatedSite) -> None:
    cluster_info = site.api.get("/api/v1/namespaces/kube-public/configmaps/cluster-info")
    assert base64.b64encode(site.config.ca).decode() in cluster_info["data"]["kubeconfig"]
    trusted = remote.on_all(site.inventory.kubernetes_hosts, f"cat {PKI}/ca.crt")
    assert {text.strip() for text in trusted.values()} == {site.config.ca.decode().strip()}


def test_kubeconfig_of_the_replaced_ca_is_refused(site: RotatedSite) -> None:
    with pytest.raises(ApiError) as refused:
        KubeApi(replace(site.rotated_config, ca=site.config.ca)).get("/api/v1/nodes")
    assert refused.value.status == 401


def test_restored_secrets_are_readable(site: RotatedSite) -> None:
    assert site.api.items("/api/v1/secrets"), "the scenario must create a Secret before the rotation"


def test_every_node_runs_new_pods_and_reaches_a_new_service(site: RotatedSite) -> None:
    """This needs kubelets, kube-proxy and CoreDNS to authenticate. Logs need the API server's kubelet certificate."""
    with NetworkPods(site.api, len(site.inventory.kubernetes_hosts)) as network:

        def problems() -> str:
            return "".join(network.dial(pod, SERVICE_NAME, network.service_port, tries=1) for pod in network.pods)

        wait_until(problems, timeout=120, what="the new Service")
        for pod in network.pods:
            assert site.api.get(f"{FOLDER}/pods/{pod.name}/log?container=agnhost")
