# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""adopt.yml converts three control planes and a worker, and their clients hardly notice."""

from __future__ import annotations

import json
import time

from tests.support.clients.watch import STEADY
from tests.support.clients.workload import NAMESPACE, Workload
from tests.support.figures import Figure
from tests.support.kubespray.site import KubespraySite
from tests.support.runs.killing import kill_at
from tests.support.runs.resume import Moment
from tests.support.sites.patching import ServiceClient

# systemd keeps this link while the unit runs. Polling systemctl would cost too much CPU time.
ETCD_HAS_STOPPED = "[ ! -L /run/systemd/units/invocation:etcd.service ]"
KUBESPRAY_STATE = """
set -e
for name in kubelet containerd; do realpath /proc/$(pidof $name)/exe; cat /etc/systemd/system/$name.service; done
cat /proc/$(pidof kubelet)/cmdline /etc/kubernetes/kubelet-config.yaml /etc/containerd/config.toml
ls -AF /usr/local/bin
"""
ETCD_TASK = "Replace the etcd service with a static pod"


def containers(site: KubespraySite) -> set[str]:
    """The IDs of the workload's containers."""
    pods = site.api.items(f"/api/v1/namespaces/{NAMESPACE}/pods")
    return {status["containerID"] for pod in pods for status in pod["status"]["containerStatuses"]}


def test_a_node_that_fails_gets_its_files_back(site: KubespraySite) -> None:
    flags = [{"name": name, "value": "/nonexistent"} for name in ("tls-cert-file", "tls-private-key-file")]
    wrong, before = f"--extra-vars={json.dumps({'kube_kubelet_extra_args': flags})}", site.on_all(KUBESPRAY_STATE)
    site.run_read_only("adopt.yml", wrong)
    assert "E1324" in site.last_log()
    errors = site.run("adopt.yml", wrong, '--extra-vars={"adopt_allow_changes": ["kube_kubelet_extra_args"]}')[1]
    assert "E2970" in errors
    assert site.on_all(KUBESPRAY_STATE) == before


def test_the_cluster_is_adopted_under_load_although_the_run_is_killed(site: KubespraySite, figure: Figure) -> None:
    port, victim = Workload(site.api).serve(), site.host("cp2")
    before = containers(site)
    with site.watch() as watch, ServiceClient(site, port) as client:
        client.wait_stable(STEADY, timeout=60)
        begin = time.monotonic()
        killed = kill_at(
            Moment(victim, ETCD_HAS_STOPPED, every=0.2, timeout=1500), site, "adopt.yml", modules_on=victim
        )
        last_task = site.last_log().rpartition("\nTASK [")[2].partition("\n")[0]
        errors = site.run("adopt.yml", minutes=25)[1]
        seconds, service, api = time.monotonic() - begin, client.report(begin), watch.seen()
    figure(f"adoption took {seconds:.0f} s, and was killed after {killed:.0f} s. API: {api}. Service: {service}")
    assert errors == ""
    assert ETCD_TASK in last_task
    assert containers(site) == before
    assert api.lost == ()
    failed = api.refused + sum(report.failed for report in api.reports.values())
    assert failed * 1000 <= api.acknowledged + api.refused + sum(report.sent for report in api.reports.values())
    assert service.failed * 1000 <= service.sent
    assert not any(site.leaks().values())
    assert list(site.new_directory.glob("backups/*.tar"))
