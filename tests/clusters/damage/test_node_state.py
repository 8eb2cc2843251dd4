# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""After each damage that a power loss can do to a worker, the advice of check.yml alone leads to a healthy cluster."""

import json
import re
import shlex

import pytest

from tests.support.clients.pods import IMAGE
from tests.support.hosts import remote
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

SET = "/apis/apps/v1/namespaces/default/statefulsets/db"
POD = "/api/v1/namespaces/default/pods/db-0"
GARBLE = (
    "for f in {}; do dd if=/dev/urandom of=$f bs=4096 seek=2 count=$(($(stat -c %s $f) / 4096 - 2)) conv=notrunc; done"
)
TRUNCATE = "for f in {}; do truncate -c -s $(($(stat -c %s $f) / 2)) $f; done"
DAMAGE = {
    "containerd-metadata": GARBLE.format("/var/lib/containerd/io.containerd.metadata.v1.bolt/meta.db"),
    "containerd-snapshots": GARBLE.format("/var/lib/containerd/io.containerd.snapshotter.v1.*/metadata.db"),
    "containerd-layers": "find /var/lib/containerd/*.snapshotter.*/snapshots -type f -exec truncate -s 0 {} +",
    "kubelet-checkpoints": TRUNCATE.format("/var/lib/kubelet/*_state"),
    "kubelet-config": TRUNCATE.format("/var/lib/kubelet/config.yaml"),
    "kubelet-client": TRUNCATE.format("$(realpath /var/lib/kubelet/pki/kubelet-client-current.pem)"),
    "kubelet-server": TRUNCATE.format("$(realpath /var/lib/kubelet/pki/kubelet-server-current.pem)"),
    "cni": TRUNCATE.format("$(find /var/lib/cni /etc/cni/net.d -type f)"),
}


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


def first_error(site):
    """The first error of check.yml, or None."""
    report = site.folder / "damage.json"
    site.run("check.yml", f"--extra-vars=kube_check_json={report}")
    return next((one for one in json.loads(report.read_text())["troubles"] if one["state"] == "error"), None)


def follow(site, trouble):
    command = re.findall(r"run (\w+\.yml(?: -e \S+?=[\w,]+)*)", trouble["fix"])
    assert command, trouble
    return site.run(*shlex.split(command[-1].replace("HOST", ",".join(trouble["hosts"]))))


@pytest.mark.parametrize("name", DAMAGE)
def test_the_advice_repairs_it_and_keeps_the_volumes(site, lab, figure, name):
    pod = running_pod(site)
    host = site.inventory.hosts[pod["spec"]["nodeName"]]
    mark = f"/var/lib/kubelet/pods/{pod['metadata']['uid']}/volumes/kubernetes.io~empty-dir/data/{name}"
    stop = "systemctl stop kubelet containerd; systemctl kill --signal=KILL kubepods.slice"
    remote.output(host, f"set -e; touch {mark}; {stop}; {DAMAGE[name]}; sync")
    lab.node("kill", host.name)
    remote.forget(host)
    lab.node("start", host.name)
    if trouble := first_error(site):
        assert host.name in trouble["hosts"], trouble
        outcome, errors = follow(site, trouble)
        assert errors == "", trouble
        figure(f"{name}: {trouble['message']}; repaired in {outcome.seconds:.0f} s")
        assert first_error(site) is None
    assert running_pod(site)["metadata"]["uid"] == pod["metadata"]["uid"]
    remote.output(host, f"test -e {mark}")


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
    assert "default/db-0" in trouble["message"]
    outcome, errors = follow(site, trouble)
    assert errors == ""
    running_pod(site, but_on=name)
    figure(f"a dead worker released its pod in {outcome.seconds:.0f} s")

    lab.node("start", name)
    site.succeed("maintenance.yml", f"-e kube_maintenance_hosts={name}", "--tags=end")
    wait_until(lambda: " ".join(taints()), timeout=30, what="a node without taints")
    assert first_error(site) is None
