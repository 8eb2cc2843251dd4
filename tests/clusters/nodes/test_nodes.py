# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Node settings through installation, change, upgrade, restore and reset. Each test builds on the one before."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from lab.sources import DEFAULT_KUBERNETES
from tests.support.clients import pods
from tests.support.hosts import remote
from tests.support.hosts.nodes import Lab
from tests.support.sites.restoring import RestoreSite
from tests.support.sites.site import Site, lose_control_planes
from tests.support.waiting import wait_until

CLASSES = "/apis/node.k8s.io/v1/runtimeclasses"
LABEL = "runtime.quorum.kubernetes/"
POD = "/api/v1/namespaces/default/pods/crun"
PATCHES = "/etc/kubernetes/patches"
FILES = f"cat /etc/containerd/config.toml /var/lib/kubelet/config.yaml {PATCHES}/kubelet*"
LOGIND = "org.freedesktop.login1"
DELAY = f"busctl get-property {LOGIND} /org/freedesktop/login1 {LOGIND}.Manager InhibitDelayMaxUSec"
SHUTDOWN = {"shutdownGracePeriod": "90s", "shutdownGracePeriodCriticalPods": "5s"}
CHANGED = {**SHUTDOWN, "maxPods": 70}


@pytest.fixture
def site(restore_site: RestoreSite) -> RestoreSite:
    return restore_site


def configure(site: Site, host: str, kubelet: object, runtimes: object) -> None:
    packages = ["crun", "unattended-upgrades"]
    variables = {"kube_host_packages": packages, "kube_node_kubelet_config": kubelet, "kube_runtimes": runtimes}
    directory = site.inventory.path.parent / "host_vars"
    directory.mkdir(exist_ok=True)
    (directory / f"{host}.json").write_text(json.dumps(variables), encoding="utf-8")


def on(site: Site, host: str, script: str) -> str:
    return remote.output(site.inventory.hosts[host], script).strip()


def in_effect(site: Site, field: str) -> list[object]:
    """The value that the kubelets of cp1 and w1 run with."""
    return [site.api.get(f"/api/v1/nodes/{node}/proxy/configz")["kubeletconfig"].get(field) for node in ("cp1", "w1")]


def runtimes(site: Site) -> dict[str, list[str]]:
    """The nodes that each RuntimeClass selects. Fails if a node has the label of another runtime."""
    labels = {node["metadata"]["name"]: node["metadata"]["labels"] for node in site.api.items("/api/v1/nodes")}
    selectors = {one["handler"]: one["scheduling"]["nodeSelector"] for one in site.api.items(CLASSES)}
    assert {key.removeprefix(LABEL) for keys in labels.values() for key in keys if LABEL in key} == set(selectors)
    return {name: [node for node in labels if one.items() <= labels[node].items()] for name, one in selectors.items()}


def assert_delays_shutdown(site: Site, host: str) -> None:
    assert on(site, host, "grep -h ^Inhibit /usr/lib/systemd/logind.conf.d/*") == "InhibitDelayMaxSec=30"
    assert on(site, host, DELAY) == "t 90000000"
    assert "kubelet" in on(site, host, "systemd-inhibit --list")


def assert_changed_settings(site: Site) -> None:
    assert in_effect(site, "maxPods") == [80, 70]
    assert [int(one["memory"].removesuffix("Mi")) > 300 for one in in_effect(site, "systemReserved")] == [True, True]
    assert "maxPods" not in site.api.get("/api/v1/namespaces/kube-system/configmaps/kubelet-config")["data"]["kubelet"]
    assert runtimes(site) == {"crun": ["w1"]}
    for host in ("cp1", "w1"):
        assert_delays_shutdown(site, host)


def test_init_and_join_apply_the_settings_of_each_node(site: Site) -> None:
    configure(site, "cp1", {"maxPods": 50}, {"other": {"binary": "/usr/bin/crun"}})
    configure(site, "w1", {**SHUTDOWN, "systemReserved": {"memory": "300Mi"}}, {})
    site.succeed("cluster.yml")
    assert in_effect(site, "maxPods") == [50, 110]
    assert in_effect(site, "systemReserved")[1] == {"memory": "300Mi"}
    assert runtimes(site) == {"other": ["cp1"]}
    assert_delays_shutdown(site, "w1")
    assert on(site, "cp1", DELAY) == "t 60000000"


def test_containers_get_no_time_daemon_and_no_inotify_limits(site: Site) -> None:
    assert on(site, "w1", "find /usr/sbin /etc/sysctl.d -name chronyd -o -name '*inotify*'") == ""


def test_running_nodes_are_changed(site: Site) -> None:
    configure(site, "cp1", {**CHANGED, "maxPods": 80}, {})
    configure(site, "w1", CHANGED, {"crun": {}})
    site.succeed("cluster.yml")
    assert_changed_settings(site)


@pytest.mark.parametrize(
    ("code", "kubelet", "runtime"),
    [("E2574", {"kubeReserved": {"cpu": "1000"}}, {}), ("E2880", CHANGED, {"binary": "/usr/bin/false"})],
)
def test_a_wrong_setting_is_rolled_back(site: Site, code: str, kubelet: dict[str, object], runtime: object) -> None:
    before = on(site, "w1", FILES)
    configure(site, "w1", {**SHUTDOWN, **kubelet}, {"crun": runtime})
    outcome, errors = site.run("cluster.yml", "--extra-vars=host_rollout_timeout=5")
    configure(site, "w1", CHANGED, {"crun": {}})
    assert (outcome.rc, code in errors, "E2442" in errors) == (2, True, False), errors
    assert on(site, "w1", FILES) == before


def test_an_upgrade_keeps_the_settings(site: Site, lab: Lab) -> None:
    lab.offer(DEFAULT_KUBERNETES, "debian13")
    site.succeed("upgrade.yml")
    assert_changed_settings(site)


def test_a_second_run_changes_nothing(site: Site) -> None:
    assert site.succeed("cluster.yml").changed == {}
    assert "modules/kube_runtime_classes.py" not in site.last_log()
    assert "W1075" not in site.last_log()


def test_a_pod_of_the_runtime_class_runs_in_crun(site: Site) -> None:
    container = {"name": "agnhost", "image": pods.IMAGE, "args": ["pause"]}
    spec = {"runtimeClassName": "crun", "containers": [container], "tolerations": [{"operator": "Exists"}]}
    site.api.apply(POD, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "crun"}, "spec": spec})
    wait_until(lambda: site.api.get(POD)["status"]["phase"].replace("Running", ""), timeout=40, what="the pod")
    container_id = site.api.get(POD)["status"]["containerStatuses"][0]["containerID"].partition("//")[2]
    # crun cannot read the state of a container that runc has started.
    state = on(site, "w1", f"crun --root /run/containerd/runc/k8s.io state {container_id}")
    assert json.loads(state)["status"] == "running"


def test_a_shutdown_terminates_pods_first(site: Site, lab: Lab) -> None:
    on(site, "w1", "systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl poweroff")
    wait_until(lambda: "" if len(lab.containers()) == 1 else "w1 is running", timeout=120, what="the shutdown")
    status = site.api.get(POD)["status"]
    remote.forget(site.inventory.hosts["w1"])
    lab.node("start", "w1")
    site.api.delete(POD)
    assert status.get("reason") == "Terminated", status


def test_a_restored_control_plane_has_its_settings(site: RestoreSite, backup: Path) -> None:
    lose_control_planes(site.inventory)
    site.restore(backup)
    assert_changed_settings(site)


def test_a_reset_removes_the_files(site: Site) -> None:
    find = "find /etc /usr/local -name 'kubeletconfiguration*' -o -path '*/logind.conf.d/*'"
    assert len(on(site, "w1", find).split()) == 3
    assert site.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes")[1] == ""
    assert [on(site, host, find) for host in ("cp1", "w1")] == ["", ""]
