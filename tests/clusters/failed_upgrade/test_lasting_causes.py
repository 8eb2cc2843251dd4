# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An upgrade fails because of settings, is interrupted, and finishes by its advice alone. The tests run in order.

They use new machines: three control plane nodes, which restart their static pods jointly, and no pipelining.
"""

import json
import signal
from dataclasses import replace

import pytest

from lab.cache import write_file
from tests.support.hosts import remote
from tests.support.hosts.inventory import read_inventory
from tests.support.runs.killing import kill_at
from tests.support.runs.resume import Moment
from tests.support.sites.site import MINUTE, Site
from tests.support.waiting import wait_until

OLD, NEW = "1.33.4", "1.34.3"
REMOVED_API = {"name": "runtime-config", "value": "networking.k8s.io/v1alpha1=true"}  # NEW parses it, and then exits
API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml"
CHECKPOINT = "/etc/kubernetes/tmp/quorum-kubelet.json"
HAS_NEW_MANIFESTS = f"grep -q v{NEW} /etc/kubernetes/manifests/kube-scheduler.yaml"
UPGRADE = ("upgrade.yml", f"--extra-vars=kube_version={NEW}")


@pytest.fixture(scope="module")
def site(lab, scenario_directory):
    lab.down()
    lab = replace(lab, topology="compact", traits="no-pipelining")
    for version in (NEW, OLD):
        lab.offer(version)
    site = Site("lasting_causes", read_inventory(lab.inventory()), scenario_directory)
    site.lab, site.hosts = lab, site.inventory.control_planes
    set_flags(site, REMOVED_API)
    site.succeed("cluster.yml")
    return site


def set_flags(site, *flags):
    path = site.inventory.path.parent / "group_vars/all/flags.json"
    write_file(path, json.dumps({"kube_apiserver_extra_args": flags}))


def edit_stored(site, name, key, edit):
    """No other setting is known that passes the checks, works with OLD, and is invalid in NEW."""
    path = f"/api/v1/namespaces/kube-system/configmaps/{name}"
    text = edit(site.api.get(path)["data"][key])
    patch = json.dumps({"data": {key: text}})
    command = (
        f"kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system patch configmap {name} --patch-file=/dev/stdin"
    )
    remote.output(site.hosts[0], f"{command} <<'END'\n{patch}\nEND")


def fails(site, code):
    assert code in site.run(*UPGRADE, minutes=20)[1]
    site.wait_healthy()


def wait_for_rollback(host):
    command = f"grep -q v{OLD} {API_SERVER} && curl -fsk https://localhost:6443/readyz || true"
    wait_until(lambda: "" if remote.output(host, command) == "ok" else "not yet", timeout=5 * MINUTE, what="a rollback")


def test_1_the_new_binaries_reject_a_flag_before_the_first_change(site):
    flag = "scheduler:\n  extraArgs:\n  - {name: leader-elect-retry-period, value: soon}\n"
    edit_stored(site, "kubeadm-config", "ClusterConfiguration", lambda text: text.partition("scheduler:")[0] + flag)
    fails(site, "E2562")
    assert {remote.output(host, "kubeadm version -o short").strip() for host in site.hosts} == {f"v{OLD}"}
    site.succeed("cluster.yml")


def test_2_the_rollback_after_a_power_cut_waits_for_no_health_gate(site):
    host = site.hosts[0]
    moment = Moment(host, f"{HAS_NEW_MANIFESTS} && sync", timeout=15 * MINUTE)
    with site.start(*UPGRADE) as run:
        moment.wait(run)
        site.lab.node("kill", host.name)
    remote.forget(host)
    site.lab.node("start", host.name)
    assert remote.output(host, f"{HAS_NEW_MANIFESTS} && echo new").strip() == "new"
    fails(site, "E2561")
    wait_for_rollback(host)


def test_3_a_module_finishes_its_rollback_after_ctrl_c(site):
    moment = Moment(site.hosts[0], HAS_NEW_MANIFESTS, timeout=15 * MINUTE)
    with site.start(*UPGRADE) as run:
        moment.wait(run)
        run.end(signal.SIGINT)
    assert " -tt " in site.last_log()
    wait_for_rollback(site.hosts[0])


def test_4_the_corrected_inventory_gets_past_the_control_plane(site):
    host = site.hosts[0]
    remote.output(
        host, f"grep etcd:3.6 /etc/kubernetes/manifests/etcd.yaml && sed -i 's/, .failed.: true//' {CHECKPOINT}"
    )
    set_flags(site)  # the checkpoint now lacks the field failed
    kill_at(Moment(host, f"[ ! -e {CHECKPOINT} ]", every=0.5, timeout=15 * MINUTE), site, *UPGRADE)
    assert "kube-apiserver --runtime-config" in site.last_log()
    assert "runtime-config" not in remote.output(host, f"grep -q v{NEW} {API_SERVER} && cat {API_SERVER}")


def test_5_a_kubelet_setting_is_corrected_in_the_same_way(site):
    edit_stored(site, "kubelet-config", "kubelet", lambda text: f"{text}maxPods: -1\n")
    fails(site, "E2566")
    site.succeed(*UPGRADE, minutes=20)
    nodes = site.api.items("/api/v1/nodes")
    assert {(one["status"]["nodeInfo"]["kubeletVersion"], one["spec"].get("unschedulable")) for one in nodes} == {
        (f"v{NEW}", None)
    }
    assert site.succeed("cluster.yml", UPGRADE[1]).changed == {}
