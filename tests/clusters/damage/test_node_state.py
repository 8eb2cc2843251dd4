# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""After each damage that a power loss can do to a worker, the advice of check.yml alone leads to a healthy cluster."""

import pytest

from tests.support.clients.pods import IMAGE
from tests.support.failures.power_loss import DAMAGE, cut_power, first_error, follow
from tests.support.hosts import remote
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

SET = "/apis/apps/v1/namespaces/default/statefulsets/db"
POD = "/api/v1/namespaces/default/pods/db-0"


@pytest.fixture(scope="module")
def site(inventory, scenario_directory):
    site = Site("damage", inventory, scenario_directory)
    container = {"name": "db", "image": IMAGE, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    pod = {
        "containers": [container],
        "volumes": [{"name": "data", "emptyDir": {}}],
        "terminationGracePeriodSeconds": 1,
    }
    labels = {"app": "db"}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}
    site.api.apply(SET, {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec})
    yield site
    site.api.delete(SET)


def running_pod(site, but_on=None):
    def missing():
        pods = site.api.items("/api/v1/namespaces/default/pods?labelSelector=app%3Ddb")
        states = [one["state"] for pod in pods for one in pod["status"].get("containerStatuses", ())]
        return "" if states and "running" in states[0] and pods[0]["spec"]["nodeName"] != but_on else str(states)

    wait_until(missing, timeout=120, what="the pod db-0", interval=2)
    return site.api.get(POD)


@pytest.mark.parametrize("name", DAMAGE)
def test_the_advice_repairs_it_and_keeps_the_volumes(site, lab, figure, name):
    pod = running_pod(site)
    host = site.inventory.hosts[pod["spec"]["nodeName"]]
    mark = f"/var/lib/kubelet/pods/{pod['metadata']['uid']}/volumes/kubernetes.io~empty-dir/data/{name}"
    remote.output(host, f"touch {mark}")
    cut_power(lab, [host], host, name)
    if trouble := first_error(site):
        assert host.name in trouble["hosts"], trouble
        outcome, errors = follow(site, trouble)
        assert errors == "", trouble
        figure(f"{name}: {trouble['seen']}; repaired in {outcome.seconds:.0f} s")
        assert first_error(site) is None
    assert running_pod(site)["metadata"]["uid"] == pod["metadata"]["uid"]
    remote.output(host, f"test -e {mark}")


def test_control_planes_are_rebuilt_although_the_api_is_down(site, lab, figure):
    hosts = site.inventory.control_planes[:2]
    for host in hosts:
        cut_power(lab, [host], host, "containerd-metadata")
    outcome, errors = follow(site, first_error(site))
    assert errors == ""
    figure(f"{len(hosts)} control planes rebuilt in {outcome.seconds:.0f} s")
    # Without the API, the run could not record the nodes' workloads, so it has not waited for them.
    wait_until(lambda: str(first_error(site) or ""), timeout=60, what="a report without errors", interval=5)


def test_a_dead_worker_releases_its_pod_only_if_it_is_off(site, lab, figure):
    name = running_pod(site)["spec"]["nodeName"]
    confirmed = ("maintenance.yml", f"-e kube_maintenance_hosts={name} kube_confirm_powered_off={name}")
    outcome, _errors = site.run(*confirmed)
    assert (outcome.rc, outcome.changed, "E2517" in site.last_log()) == (2, {}, True)

    lab.node("kill", name)
    remote.forget(site.inventory.hosts[name])
    taints = lambda: [one["key"] for one in site.api.get(f"/api/v1/nodes/{name}")["spec"].get("taints", ())]  # noqa: E731
    wait_until(lambda: "" if taints() else "it is Ready", timeout=90, what="a NotReady node", interval=2)
    outcome, _errors = site.run("maintenance.yml", f"-e kube_maintenance_hosts={name}")
    assert (outcome.rc, "E2516" in site.last_log()) == (2, True)
    trouble = first_error(site)
    assert "default/db-0" in str(trouble)
    outcome, errors = follow(site, trouble)
    assert errors == ""
    running_pod(site, but_on=name)
    figure(f"a dead worker released its pod in {outcome.seconds:.0f} s")

    lab.node("start", name)
    site.succeed("maintenance.yml", f"-e kube_maintenance_hosts={name}", "--tags=end")
    wait_until(lambda: " ".join(taints()), timeout=30, what="a node without taints")
    assert first_error(site) is None
