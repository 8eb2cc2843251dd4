# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Two of three etcd members are lost, and the cluster is recovered from the third without an earlier backup."""

from __future__ import annotations

import json
import re
import time
from datetime import datetime

from tests.support.clients import etcd
from tests.support.clients.workload import NAMESPACE, Workload
from tests.support.failures.losing import CONTAINERS
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.nodes import Lab
from tests.support.sites.restoring import RestoreSite
from tests.support.sites.site import wait_acknowledged

SECRET = f"/api/v1/namespaces/{NAMESPACE}/secrets/survivor"
DATA = {"key": "c3Vydml2b3I="}
STORED_SECRET = etcd.script(f"""
import base64
key = base64.b64encode(b"/registry/secrets/{NAMESPACE}/survivor").decode()
print(base64.b64decode(ask("kv/range", dict(key=key))["kvs"][0]["value"])[:8])
""")


def test_the_advice_of_check_recovers_every_write(restore_site: RestoreSite, lab: Lab, figure: Figure) -> None:
    site, inventory = restore_site, restore_site.inventory
    survivor, *lost = reversed(inventory.etcd_hosts)
    workers = [one for one in inventory.kubernetes_hosts if one not in inventory.control_planes]
    Workload(site.api).start(may_miss=1)
    site.api.apply(SECRET, {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "survivor"}, "data": DATA})
    assert "k8s:enc:" in remote.output(survivor, STORED_SECRET)
    pods = remote.on_all(workers, CONTAINERS)
    assert any(pods.values())
    with site.writer("survivor") as writer:
        wait_acknowledged(writer, 50)
        for host in lost:
            lab.node("kill", host.name)
        outage = time.time()
    lab.node("kill", survivor.name)
    lab.node("start", survivor.name)

    report = site.folder / "survivor.json"
    site.run("check.yml", f"--extra-vars=kube_check_json={report} kube_check_timeout=60")
    back_up, restore = re.findall(
        r"run (\w+\.yml.*?)(?:, then|$)", json.loads(report.read_text())["troubles"][0]["fix"]
    )
    saved, errors = site.run(*back_up.split())
    assert errors == ""
    ((file, renewal),) = re.findall(r"Backup: (\S+\.tar).*?renewal (\S+Z)", site.last_log(), re.DOTALL)
    assert 0 <= outage - datetime.fromisoformat(renewal).timestamp() < 60
    restored, errors = site.run(*restore.replace("FILE", file).split())
    assert errors == ""

    # A stacked member returns with its old data. An external one would be refused until it is reinstalled.
    lab.node("replace" if inventory.group("etcd") else "start", lost[0].name)
    lab.node("replace", lost[1].name)
    joined = site.succeed("cluster.yml")
    figure(
        f"{len(writer.acknowledged)} writes; backup from the survivor {saved.seconds:.0f} s, "
        f"restore {restored.seconds:.0f} s, back to three members {joined.seconds:.0f} s"
    )
    assert writer.lost() == []
    assert site.api.get(SECRET)["data"] == DATA
    assert remote.on_all(workers, CONTAINERS) == pods
    assert site.leaks() == {}
