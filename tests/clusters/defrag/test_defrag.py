# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Monitor a hardened cluster, fill its etcd and recover it. The tests run in order, with stacked or external etcd."""

from __future__ import annotations

import json
import re
import socket
from pathlib import Path

import pytest

from tests.support.clients import etcd
from tests.support.clients.kube_api import ApiError
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, node_ip
from tests.support.runs.playbook import parse_changes, parse_codes
from tests.support.servers.prometheus import Prometheus
from tests.support.sites import renewal
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

MIB = 1 << 20
QUOTA = 32 * MIB
CONFIG = {"snapshot-count": 20000}

_PUT = """
import base64
def encode(text):
    return base64.b64encode(text.encode()).decode()
def put(key, value):
    try:
        return ask("kv/put", {"key": encode(key), "value": encode(value)})
    except urllib.error.HTTPError as error:
        assert b"database space exceeded" in error.read()
"""
FILL_WITH_HISTORY = "while put('history', 'x' * 2**20): pass"
# Unused space raises the alarm early, so this repeats until the defragmented database is full too.
FILL_WITH_DATA = """
import contextlib, uuid
for attempt in range(30):
    while put(f"data-{uuid.uuid4()}", "x" * 2**19): pass
    revision = ask("maintenance/status", {})["header"]["revision"]
    with contextlib.suppress(urllib.error.HTTPError):  # already compacted
        ask("kv/compaction", {"revision": revision, "physical": True})
    ask("maintenance/defragment", {})
    status = ask("maintenance/status", {})
    if int(status["dbSize"]) > 0.98 * int(status["dbSizeQuota"]):
        break
    for alarm in ask("maintenance/alarm", {"action": "GET"}).get("alarms", []):
        ask("maintenance/alarm", {**alarm, "action": "DEACTIVATE"})
"""
DELETE_PLAIN_SECRET = """
put("/registry/secrets/default/old", json.dumps({
    "apiVersion": "v1", "kind": "Secret", "type": "purged-canary", "metadata": {"name": "old", "namespace": "default"}
}))
ask("kv/deleterange", {"key": encode("/registry/secrets/default/old")})
"""


def configure(site: Site, **variables: object) -> None:
    path = site.inventory.path.parent / "group_vars" / "all" / "test.json"
    path.write_text(json.dumps((json.loads(path.read_text()) if path.exists() else {}) | variables))


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("defrag", inventory, scenario_directory)


@pytest.fixture(scope="module")
def prometheus(tmp_path_factory: pytest.TempPathFactory) -> Prometheus:
    return Prometheus(tmp_path_factory.mktemp("prometheus"))


def write(site: Site, code: str) -> None:
    remote.output(site.inventory.etcd_hosts[0], etcd.script(_PUT + code))


def status(site: Site, field: str) -> set[int]:
    return {
        int(json.loads(one)["status"][field]) for one in remote.on_all(site.inventory.etcd_hosts, etcd.ASK).values()
    }


def accepts_writes(site: Site) -> bool:
    config_map = {"metadata": {"generateName": "probe-"}}
    try:
        site.api.request("POST", "/api/v1/namespaces/default/configmaps", config_map, retry_for=0)
    except ApiError as error:
        if "database space exceeded" not in str(error):
            raise
        return False
    return True


def defragmented(site: Site) -> list[str]:
    return re.findall(r"^\+ defragment the etcd member (\S+)$", site.last_log(), re.MULTILINE)


def metrics_ports(inventory: Inventory) -> dict[int, list[Host]]:
    servers = inventory.control_planes
    return {2381: inventory.etcd_hosts, 10249: inventory.kubernetes_hosts, 10257: servers, 10259: servers}


def test_a_new_cluster_gets_the_etcd_settings(site: Site) -> None:
    # With the renewal timer, the cluster lock includes a Lease, which a full etcd cannot store.
    configure(site, kube_metrics=True, kube_hardening="cis", **renewal.VARIABLES)
    configure(site, kube_etcd_config={**CONFIG, "quota-backend-bytes": QUOTA})
    site.succeed("cluster.yml")
    assert "W1123" in parse_codes(site.last_log())
    assert status(site, "dbSizeQuota") == {QUOTA}


def test_prometheus_has_all_targets_up(site: Site, prometheus: Prometheus, figure: Figure) -> None:
    inventory = site.inventory
    create_token = """set -e; export KUBECONFIG=/etc/kubernetes/admin.conf
    kubectl create serviceaccount prometheus >&2
    kubectl create clusterrolebinding prometheus --clusterrole=system:monitoring --serviceaccount=default:prometheus >&2
    kubectl create token prometheus"""
    token = remote.output(inventory.control_planes[0], create_token).strip()
    https = {"scheme": "https", "authorization": {"credentials": token}, "tls_config": {"insecure_skip_verify": True}}
    ports = {**metrics_ports(inventory), 6443: inventory.control_planes, 10250: inventory.kubernetes_hosts}
    jobs = [
        {
            "job_name": str(port),
            "static_configs": [{"targets": [f"{node_ip(host)}:{port}" for host in hosts]}],
            **({} if port in (2381, 10249) else https),
        }
        for port, hosts in ports.items()
    ]
    count = sum(map(len, ports.values()))
    with prometheus.scraping(jobs):
        wait_until(lambda: prometheus.missing(count), timeout=30, what="all targets")
    figure(f"Prometheus has {count} targets up")


def test_a_full_etcd_is_reported_and_recovered(site: Site, prometheus: Prometheus, figure: Figure) -> None:
    write(site, FILL_WITH_HISTORY)
    assert not accepts_writes(site)
    path = site.folder / "check.prom"
    assert site.run("check.yml", "-e", f"kube_check_metrics={path}", "--skip-tags=probe")[0].rc == 2
    assert 'condition="EtcdMembersWork",state="error"} 1\n' in path.read_text()
    assert (prometheus.accepts(path.read_text()), prometheus.accepts("no metrics\n")) == (True, False)

    (leader,) = (name for name, view in etcd.views(site.inventory).items() if view.member == view.leader)
    outcome = site.succeed("defrag.yml", "--diff")
    assert defragmented(site) == [*(host.name for host in site.inventory.etcd_hosts if host.name != leader), leader]
    assert accepts_writes(site)
    assert max(status(site, "dbSize")) < QUOTA / 4
    figure(f"defrag.yml recovered a full etcd in {outcome.seconds:.0f} s")


def test_a_second_run_changes_nothing(site: Site) -> None:
    assert site.succeed("defrag.yml").changed == {}


def test_current_data_that_fills_the_quota_is_reported(site: Site) -> None:
    write(site, FILL_WITH_DATA)
    assert "E2840" in site.run("defrag.yml")[1]
    assert not accepts_writes(site)


def test_the_quota_of_a_full_etcd_is_raised(site: Site, figure: Figure) -> None:
    write(site, FILL_WITH_DATA)
    configure(site, kube_etcd_config=CONFIG, kube_etcd_quota_mib=3072)
    outcome = site.succeed("defrag.yml", "--diff")
    assert status(site, "dbSizeQuota") == {3072 * MIB}
    assert accepts_writes(site)
    figure(f"defrag.yml raised the quota in {outcome.seconds:.0f} s")


def test_encryption_purges_etcd_behind_drained_api_servers(site: Site, figure: Figure) -> None:
    """This is the state after an interrupted encryption. The run must also find the raised quota fully applied."""
    hosts = site.inventory.etcd_hosts
    write(site, DELETE_PLAIN_SECRET)
    site.api.delete("/api/v1/namespaces/kube-system/configmaps/quorum-encryption")
    with site.writer("purge") as writer:
        site.succeed("cluster.yml", "--diff")
    figure(f"purge: {writer.failed} failed and {len(writer.acknowledged)} acknowledged writes")
    assert (writer.failed, writer.lost()) == (0, [])
    assert sorted(defragmented(site)) == [host.name for host in hosts]
    remote.on_all(hosts, "grep -q purged-canary /var/lib/etcd/member/snap/db; test $? = 1")
    roles = {task.split()[0] for _host, task in parse_changes(site.last_log())}
    assert roles == {"quorum.kubernetes.security", "quorum.kubernetes.defrag"}
    is_drained = '"serves": false' in site.last_log()
    assert is_drained == (not site.inventory.group("etcd"))


def test_a_quota_below_the_database_size_is_refused(site: Site) -> None:
    outcome = site.run("cluster.yml", "-e", json.dumps({"kube_etcd_config": {"quota-backend-bytes": QUOTA // 2}}))[0]
    assert (outcome.rc, outcome.changed, "E1120" in parse_codes(site.last_log())) == (2, {}, True)


def test_a_running_cluster_returns_to_the_defaults(site: Site) -> None:
    configure(site, kube_metrics=False, kube_etcd_config={}, kube_etcd_quota_mib=2048)
    site.succeed("cluster.yml")
    assert status(site, "dbSizeQuota") == {2048 * MIB}
    for port, hosts in metrics_ports(site.inventory).items():
        for host in hosts:
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection((node_ip(host), port), 5).close()
