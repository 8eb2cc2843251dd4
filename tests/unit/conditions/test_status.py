# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Versions, due dates, risks and the last runs."""

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import prometheus, report, risks, status
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Inventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output import check_page
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import CONTROL_PLANES, DAY, NOW, World

FLAGS = ["--encryption-provider-config=k", "--audit-log-path=a", "--kubelet-certificate-authority=c"]


def protected():
    world = World()
    for host in CONTROL_PLANES:
        saved = {"last": NOW - 7200, "error": ""}
        world.facts[host] |= {"renews": True, "snapshots": saved, "backup": saved | {"path": "b.tar"}}
        world.facts[host]["cluster"]["static_pods"] = {"kube-apiserver": {"error": "", "settings": list(FLAGS)}}
        for member in world.facts[host]["cluster"]["etcd"]["members"]:
            member["version"] = "3.7.5"
    return world


def everywhere(world, **facts):
    for host in CONTROL_PLANES:
        world.facts[host] |= facts


def view(world):
    return world.facts["cp1"]["cluster"]


def run(name, result, started, playbook="cluster.yml"):
    fields = {"who": "ann@a", "options": "", "collection": "2.0.0", "commit": "4f2a9c1"}
    return {"id": name, "result": result, "started": started, "playbook": playbook, **fields}


def texts(world, label):
    return [text for _state, name, text in status.rows(status.of(world.cluster, ()), NOW) if name == label]


CAUSES = {
    "BackupIsOffSite": lambda world: everywhere(world, backup={}),
    "SnapshotsAreScheduled": lambda world: everywhere(world, snapshots={}),
    "RenewalIsScheduled": lambda world: world.facts["cp2"].update(renews=False),
    "KubernetesIsMaintained": lambda world: view(world)["objects"]["nodes"][-1].update(version="v1.34.3"),
    "EtcdIsPatched": lambda world: view(world)["etcd"]["members"][1].update(version="3.7.0"),
    "IngressIsMaintained": lambda world: view(world).update(ingress_nginx=["web/controller"]),
    "SecretsAreEncrypted": lambda world: view(world)["static_pods"]["kube-apiserver"]["settings"].pop(0),
    "ApiIsAudited": lambda world: view(world)["static_pods"]["kube-apiserver"]["settings"].pop(1),
    "KubeletsAreVerified": lambda world: view(world)["static_pods"]["kube-apiserver"]["settings"].pop(2),
}
SETTINGS = {"PoliciesAreOn": ("kube_network_policies", False), "HostsAreProtected": ("kube_host_protections", [])}


@pytest.mark.parametrize("name", risks.NAMES)
def test_each_risk_is_found_alone_and_can_be_accepted(name):
    world = protected()
    assert risks.find(world.cluster, ()) == []
    if name in CAUSES:
        CAUSES[name](world)
    cluster = world.cluster
    if name in SETTINGS:
        cluster = replace(
            cluster, inventory=Inventory({"kube_control_plane": cluster.nodes}, {}).with_value(*SETTINGS[name])
        )
    assert [one["name"] for one in risks.find(cluster, ())] == [name]
    assert risks.find(cluster, [name]) == []


def test_an_unknown_fact_is_no_risk():
    world = protected()
    everywhere(world, backup={}, snapshots={})
    world.facts["cp3"] = {"failed": dict.fromkeys(("backup", "snapshots"), "timed out")}
    assert risks.find(world.cluster, ()) == []


def test_what_falls_due_within_90_days_is_listed_by_date_with_its_command():
    world = protected()
    expiries = {"apiserver": 80, "ca": 20, "kubelet-client": 50, "front-proxy-client": 91}
    everywhere(world, certificates=[{"name": name, "not_after": NOW + days * DAY} for name, days in expiries.items()])
    grants = {"ann:1": 3, "ann:2": 5, "old:1": -2, "$(id):1": 6}
    view(world)["users"] = [
        {
            "username": f"quorum-user:{name}",
            "role": "view",
            "namespace": "",
            "lifetime": 1,
            "expires": int(NOW + days * DAY),
        }
        for name, days in grants.items()
    ]
    view(world)["objects"]["nodes"][-1]["version"] = "v1.35.2"
    due = status.of(world.cluster, ())["due"]
    assert [one["date"] for one in due] == ["2027-01-20", "2027-01-21", "2027-02-04", "2027-02-28", "2027-04-05"]
    commands = (
        "-e kube_user=ann -e kube_user_role=view",
        "'kube_user=$(id)'",
        "rotate.yml",
        "upgrade.yml",
        "renew_certs.yml",
    )
    assert all(command in one["fix"] for command, one in zip(commands, due, strict=True))
    assert texts(world, "versions") == ["Kubernetes 1.37.1 (w2: 1.35.2), etcd 3.7.5"]


def test_a_run_has_the_result_that_any_control_plane_has_recorded():
    world = protected()
    rehearsal = "restore.yml --tags rehearse"
    world.facts["cp1"]["runs"] = [
        run("a", "succeeded", NOW - 3 * DAY, rehearsal),
        run("b", "failed", NOW - DAY, rehearsal),
    ]
    world.facts["cp2"]["runs"] = [run("a", "interrupted", NOW - 3 * DAY, rehearsal), run("c", "interrupted", NOW - 60)]
    found = status.of(world.cluster, ())
    assert [(one["id"], one["result"]) for one in found["runs"]] == [
        ("c", "interrupted"),
        ("b", "failed"),
        ("a", "succeeded"),
    ]
    assert texts(world, "last") == ["snapshot 2 hours ago, backup 2 hours ago, upload none, rehearsal 3 days ago"]
    assert texts(world, "run")[0] == "2027-01-15 07:59 UTC cluster.yml interrupted (ann@a, 2.0.0, git 4f2a9c1)"


def test_text_from_the_hosts_stays_text_in_the_terminal_the_page_and_the_metrics():
    world = protected()
    world.facts["cp1"]["runs"] = [run("a", "failed", NOW, '<b>"\x1b[2J\n')]
    assert texts(world, "run")[0].isprintable()
    assert "&lt;b&gt;&quot;" in check_page.render(world.cluster, [], (), "shop")
    metrics = prometheus.render(report.document(world.cluster, [], ()), "shop", NOW)
    assert all(line.startswith(("# ", "quorum_check_")) for line in metrics.rstrip().split("\n"))
