# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""DNS settings, manifests and an external cloud provider on one cluster. Each test builds on the previous ones."""

from __future__ import annotations

import base64
import json
import re
import shlex
from pathlib import Path

import pytest

from lab.sources import DEFAULT_KUBERNETES, release_of
from tests.support.clients.kube_api import ApiError
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_ip
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import changed_tasks, parse_codes
from tests.support.servers import name_server
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

SYSTEM = "namespaces/kube-system"
DEPLOYMENT, COREFILE = f"/apis/apps/v1/{SYSTEM}/deployments/coredns", f"/api/v1/{SYSTEM}/configmaps/coredns"
WIDGET, ADOPTED = "/apis/example.com/v1/namespaces/cloud/widgets/first", "/api/v1/namespaces/cloud/configmaps/adopted"
UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized"
CREDENTIAL = "cloud-credential-4f1c9a"
RESOURCES = {"limits": {"memory": "256Mi"}, "requests": {"cpu": "50m", "memory": "70Mi"}}
# The test's name servers by port, each with the address that it returns for any name.
NODE, UPSTREAM, ZONE, CLOSED = 53, 5301, 5302, 5303
SERVERS = {NODE: "192.0.2.9", UPSTREAM: "192.0.2.1", ZONE: "192.0.2.2"}
ANSWERS = {"www.example": SERVERS[UPSTREAM], "db.corp.example": SERVERS[ZONE], "git.corp.example": "192.0.2.3"}
RESOLV_CONF = "/etc/resolv-pods.conf"
KUBELET_PATCH = f"""
mkdir -p /etc/kubernetes/patches
echo 'resolvConf: {RESOLV_CONF}' >/etc/kubernetes/patches/kubeletconfiguration.yaml
"""
LOOKUP = "echo nameserver 10.96.0.10 >/run/lookup; mount --bind /run/lookup /etc/resolv.conf; getent ahostsv4 {}."
NOT_GENERATED: dict[str, object] = {"kube_dns_upstreams": [], "kube_dns_zones": {}, "kube_dns_hosts": {}}


class Cluster(Site):
    def server(self, port: int) -> str:
        return f"{node_ip(self.inventory.control_planes[0])}:{port}"

    def play(self, playbook: str = "cluster.yml", *arguments: str, **changes: object) -> str:
        """Run a playbook with the scenario's variables, and return its errors."""
        variables = {
            "kube_cloud_provider": "external",
            "kube_manifests": [str(self.folder / name) for name in ("secret.json", "bootstrap.yaml")],
            "kube_dns_upstreams": [self.server(UPSTREAM)],
            "kube_dns_zones": {"corp.example": self.server(ZONE)},
            "kube_dns_hosts": {"git.corp.example": [ANSWERS["git.corp.example"], "2001:db8::"]},
            "kube_dns_replicas": 3,
            "kube_dns_resources": {"limits": {"memory": "0.25Gi"}, "requests": {"cpu": 0.05}},
        }
        errors = self.run(playbook, "--diff", *arguments, "-e", json.dumps({**variables, **changes}))[1]
        assert not re.search(f"{CREDENTIAL}|{base64.b64encode(CREDENTIAL.encode()).decode()}", self.last_log())
        return errors

    def write_manifests(self, revision: str) -> None:
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "credentials", "namespace": "cloud"}}
        (self.folder / "secret.json").write_text(json.dumps({**secret, "stringData": {"KEY": CREDENTIAL}}))
        text = Path(__file__).with_name("bootstrap.yaml").read_text()
        (self.folder / "bootstrap.yaml").write_text(text.replace("revision: one", f"revision: {revision}"))

    def edit(self, path: str, patch: object) -> None:
        self.api.request("PATCH", f"{path}?fieldManager=kubectl-edit", patch, content="application/merge-patch+json")

    def dns_pods(self) -> dict[str, str]:
        """The node of each CoreDNS pod that is not terminating."""
        pods = self.api.items(f"/api/v1/{SYSTEM}/pods?labelSelector=k8s-app%3Dkube-dns")
        running = [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]
        return {pod["metadata"]["name"]: pod["spec"].get("nodeName", "") for pod in running}

    def resolve(self, name: str) -> str:
        script = f"unshare --mount sh -ec {shlex.quote(LOOKUP.format(name))}"
        return remote.output(self.inventory.control_planes[0], script).split()[0]

    def assert_settings(self) -> None:
        spec = self.api.get(DEPLOYMENT)["spec"]
        assert (spec["replicas"], spec["template"]["spec"]["containers"][0]["resources"]) == (3, RESOURCES)
        assert {name: self.resolve(name) for name in ANSWERS} == ANSWERS
        assert self.resolve("kubernetes.default.svc.cluster.local") == "10.96.0.1"

    def assert_kubelets_are_patched(self) -> None:
        for host in self.inventory.kubernetes_hosts:
            assert RESOLV_CONF in remote.output(host, "cat /var/lib/kubelet/config.yaml"), host.name

    def uninitialized(self) -> int:
        return sum(UNINITIALIZED in str(node["spec"]) for node in self.api.items("/api/v1/nodes"))


@pytest.fixture(scope="module")
def cluster(inventory: Inventory, scenario_directory: Path) -> Cluster:
    host = inventory.control_planes[0]
    program = shlex.quote(Path(name_server.__file__).read_text())
    remote.output(host, f"printf %s {program} >/run/name_server.py")
    for port, answer in SERVERS.items():
        start = f"systemd-run --unit=dns-{port} python3 /run/name_server.py {node_ip(host)} {port} {answer}"
        remote.output(host, f"systemctl is-active dns-{port} || {start}")
    remote.on_all(inventory.kubernetes_hosts, f"{KUBELET_PATCH}echo nameserver {node_ip(host)} >{RESOLV_CONF}")
    return Cluster("dns", inventory, scenario_directory)


def test_a_build_without_a_cloud_controller_reports_it(cluster: Cluster) -> None:
    assert "E2870" in cluster.play(kube_manifests=[], handover_cloud_timeout=1)
    assert cluster.uninitialized() == 2
    cluster.assert_kubelets_are_patched()


def test_a_controller_from_the_manifests_completes_the_build(cluster: Cluster) -> None:
    cluster.write_manifests("one")
    assert cluster.play(handover_cloud_timeout=60) == ""
    assert cluster.uninitialized() == 0
    assert cluster.api.get(WIDGET)["spec"] == {"revision": "one"}
    assert cluster.api.get(ADOPTED)["data"]["template"] == "{{ not_for_ansible }}"
    assert len(set(cluster.dns_pods().values())) == 2
    cluster.assert_settings()


def test_dns_settings_and_patches_survive_an_upgrade(cluster: Cluster, lab: Lab) -> None:
    lab.offer(DEFAULT_KUBERNETES)
    assert cluster.play("upgrade.yml") == ""
    image = cluster.api.get(DEPLOYMENT)["spec"]["template"]["spec"]["containers"][0]["image"]
    assert image.endswith(release_of(DEFAULT_KUBERNETES).coredns)
    # They were never lost, so there was nothing to reapply.
    assert [task for task in changed_tasks(cluster.last_log()) if "cluster_dns :" in task.partition("]")[0]] == []
    assert len(set(cluster.dns_pods().values())) == 2
    cluster.assert_settings()
    cluster.assert_kubelets_are_patched()


def test_an_unchanged_run_skips_both_steps(cluster: Cluster) -> None:
    assert cluster.play() == ""
    assert changed_tasks(cluster.last_log()) == []
    assert re.findall(r"TASK \[quorum.kubernetes.(?:cluster_dns|manifests) ", cluster.last_log()) == []


def test_a_wrong_upstream_never_reaches_the_serving_pods(cluster: Cluster) -> None:
    before = cluster.dns_pods(), cluster.api.get(COREFILE)
    errors = cluster.play(kube_dns_upstreams=[cluster.server(CLOSED)])
    assert "E2860" in errors
    assert cluster.server(CLOSED) in errors
    assert (cluster.dns_pods(), cluster.api.get(COREFILE)) == before


def test_a_wrong_corefile_is_rolled_back_without_a_canary(cluster: Cluster) -> None:
    before = cluster.api.get(COREFILE)["data"]
    wrong = {**NOT_GENERATED, "kube_dns_corefile": ".:53 {\n  misspelt\n}\n", "cluster_dns_canary": False}
    assert "E2861" in cluster.play("cluster.yml", **wrong)
    assert cluster.api.get(COREFILE)["data"] == before
    cluster.assert_settings()


def test_manual_changes_and_objects_of_argo_cd_are_kept(cluster: Cluster) -> None:
    edited = {"Corefile": cluster.api.get(COREFILE)["data"]["Corefile"].replace("cache 30", "cache 20")}
    cluster.edit(COREFILE, {"data": edited})
    cluster.edit(ADOPTED, {"metadata": {"annotations": {"argocd.argoproj.io/tracking-id": "app"}}})
    cluster.write_manifests("two")
    assert cluster.play() == ""
    assert "W1144" in parse_codes(cluster.last_log())
    assert cluster.api.get(COREFILE)["data"] == edited
    assert (cluster.api.get(WIDGET)["spec"]["revision"], cluster.api.get(ADOPTED)["data"]["revision"]) == ("two", "one")


def test_a_deleted_coredns_returns_with_its_settings(cluster: Cluster) -> None:
    cluster.api.delete(COREFILE)
    cluster.api.delete(DEPLOYMENT)
    assert cluster.play() == ""
    cluster.assert_settings()


def test_the_budget_limits_evictions_but_lets_the_last_node_drain(cluster: Cluster) -> None:
    def evict(name: str) -> None:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
        cluster.api.request("POST", f"/api/v1/{SYSTEM}/pods/{name}/eviction", eviction, retry_for=0)

    pods = {node: name for name, node in cluster.dns_pods().items()}
    for node in pods:
        cluster.edit(f"/api/v1/nodes/{node}", {"spec": {"unschedulable": True}})
    evict(pods["cp1"])
    with pytest.raises(ApiError, match="429"):
        evict(pods["w1"])
    assert cluster.play("maintenance.yml", kube_maintenance_hosts="w1", kube_drain_timeout=60) == ""
    assert "w1" not in cluster.dns_pods().values()
    for node in pods:
        cluster.edit(f"/api/v1/nodes/{node}", {"spec": {"unschedulable": False}})
    wait_until(lambda: "Pending" * ("" in cluster.dns_pods().values()), timeout=30, what="scheduled CoreDNS pods")


def test_removed_variables_restore_the_defaults(cluster: Cluster) -> None:
    assert cluster.play("cluster.yml", **NOT_GENERATED, kube_dns_replicas=0, kube_dns_resources={}) == ""
    spec = cluster.api.get(DEPLOYMENT)["spec"]
    assert (spec["replicas"], spec["template"]["spec"]["containers"][0]["resources"]["limits"]["memory"]) == (
        2,
        "170Mi",
    )
    assert cluster.resolve("git.corp.example") == SERVERS[NODE]
