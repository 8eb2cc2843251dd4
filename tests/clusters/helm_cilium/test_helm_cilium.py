# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster with Cilium from Helm and without kube-proxy is adopted, upgraded and gets a node, in this order."""

import itertools
import json
import shlex
import shutil
import time
from dataclasses import replace

import pytest
import yaml

from lab import sources
from lab.cache import write_file
from lab.debian import architecture
from tests.support.clients.probe import ApiProbe, Request
from tests.support.clients.watch import STEADY
from tests.support.clients.workload import Workload
from tests.support.hosts import remote
from tests.support.hosts.inventory import kubeconfig_path, node_ip, part, read_inventory
from tests.support.hosts.nodes import ROOT
from tests.support.sites import foreign
from tests.support.sites.adopted import AdoptedSite
from tests.support.sites.restoring import passphrase
from tests.support.sites.static_pods import NEXT, VERSION

HELM = "helm --kubeconfig=/etc/kubernetes/admin.conf --namespace=kube-system"


def build(site):
    variable, (first, worker) = site.inventory.variable, site.inventory.kubernetes_hosts
    script = foreign.settings(site.inventory) + foreign.SCRIPT.read_text(encoding="utf-8")
    remote.on_all([first, worker], f"{script}prepare", timeout=foreign.STEP)
    helm = variable("kube_helm_archive_url").format(version=sources.HELM, arch=architecture())
    chart = variable("kube_cilium_chart_url").format(version=sources.CILIUM)
    values = {
        **variable("kube_cilium_values"),
        "kubeProxyReplacement": True,
        "k8sServiceHost": node_ip(first),
        "k8sServicePort": 6443,
        "ipam": {"mode": "kubernetes"},
    }
    commands = f"""
        kubeadm init --skip-phases=addon/kube-proxy --kubernetes-version={VERSION} --pod-network-cidr="$POD_SUBNET" \
          --patches=/root/patches --ignore-preflight-errors="$IGNORED"
        curl -fsS {helm} | tar -xz --strip-components=1 -C /usr/local/bin
        echo {shlex.quote(json.dumps(values))} | {HELM} install cilium {chart} --values=-
    """
    remote.output(first, script + commands, timeout=foreign.STEP)
    join = remote.output(first, "kubeadm token create --print-join-command").strip()
    remote.output(worker, f"{script}join {shlex.quote(join)}", timeout=foreign.STEP)
    remote.output(first, f"{script}kubectl wait --for=condition=Ready nodes --all --timeout=6m", timeout=foreign.STEP)


@pytest.fixture(scope="module")
def original(lab, inventory):
    lab, directory = replace(lab, pod_network="cilium"), inventory.path.parent
    if not (directory / "machines").exists():
        lab.down()  # the scenario's machines were created for flannel
    lab.offer(VERSION)
    site = AdoptedSite(lab, read_inventory(inventory.path), ROOT / "build" / "helm_cilium")
    site.folder.mkdir(parents=True, exist_ok=True)
    site.inventory, site.new_directory = part(site.inventory, ["cp1", "w1"]), directory / "machines-quorum"
    if not (directory / "machines").exists():
        build(site)
        site.list_machines(directory / "machines/hosts.ini")
    with passphrase():
        yield site


@pytest.fixture
def site(request, original):
    """The Helm release stays the administrator's, and nothing installs kube-proxy."""
    original.name = request.node.name
    original.use_new_inventory()
    yield original
    daemon_sets = original.api.items("/apis/apps/v1/daemonsets")
    assert [(one["metadata"]["name"], one["metadata"]["generation"]) for one in daemon_sets] == [("cilium", 1)]
    history = json.loads(remote.output(original.host("cp1"), f"{HELM} history cilium --output=json"))
    assert [one["status"] for one in history] == ["deployed"]


def service_client(site, host):
    return ApiProbe((node_ip(host), Workload(site.api).serve()), None, itertools.repeat(Request("/hostname")))


def test_01_a_list_of_machines_gives_an_inventory(original):
    machines = original.new_directory.with_name("machines") / "hosts.ini"
    original.name, original.inventory = "check", replace(original.inventory, path=machines)
    shutil.rmtree(original.new_directory, ignore_errors=True)  # it exists only in a rerun
    assert original.run_read_only("adopt.yml", "--check")[1] == ""


def test_02_adoption(site):
    site.succeed("adopt.yml")
    assert kubeconfig_path(site.inventory).exists()
    site.unchanged("cluster.yml")


def test_03_upgrade(site, figure):
    site.set_version(NEXT)
    with service_client(site, site.host("cp1")) as client:
        client.wait_stable(STEADY, timeout=60)
        begin = time.monotonic()
        outcome = site.succeed("upgrade.yml", minutes=25)
        seen = client.report(begin)
    figure(f"upgraded in {outcome.seconds:.0f} s; a Service, polled every 100 ms: {seen}")
    site.wait_for_versions()
    assert seen.failed * 100 <= seen.sent


def test_04_a_new_node_serves_the_service(site):
    new, path = site.host("w2"), site.inventory.path
    hosts = yaml.safe_load(path.read_bytes())
    hosts["all"]["hosts"][new.name] = {"ansible_host": new.address}
    hosts["all"]["children"]["kube_node"]["hosts"][new.name] = {}
    write_file(path, yaml.safe_dump(hosts))
    site.use_new_inventory()
    site.succeed("cluster.yml")
    site.wait_for_versions()
    with service_client(site, new) as client:
        client.wait_stable(STEADY, timeout=60)
    assert site.run("check.yml")[0].rc == 0
