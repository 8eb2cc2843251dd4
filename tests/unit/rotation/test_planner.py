# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The order of stages under interruptions, and the reasons to refuse a rotation."""

import random
from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import stages
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.host import Inspection
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.planner import (
    Cluster,
    Order,
    describe,
    next_step,
    warnings,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import KEYS, Journal

COMPONENTS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet")
SERVER = Inspection(None, COMPONENTS, dict.fromkeys(KEYS, "old"), KEYS)
WORKER = Inspection(None, ["kubelet"], {"ca": "old"})
ALL = Order(["all"])


def cluster(servers=3, server=SERVER, **others):
    hosts = {f"cp{number + 1}": server for number in range(servers)}
    reports = {**hosts, "w1": WORKER, "w2": WORKER, **others}
    return Cluster(list(hosts), [], ["w1", "w2"], {host: report for host, report in reports.items() if report})


def after(stage, **journals):
    site = cluster()
    for host, report in site.hosts.items():
        site.hosts[host] = replace(report, journal=journals.get(host, Journal("1", KEYS, stage)))
    return site


@pytest.mark.parametrize("seed", range(150))
def test_hosts_accept_each_other_whenever_a_run_is_killed_or_abandoned(seed):
    chance, site = random.Random(seed), cluster()
    names = chance.choice([["all"], ["ca"], ["etcd-ca"]])
    hosts = site.participants(KEYS if names == ["all"] else names)
    state = {host: {"trusts": {"old"}, "client": "old", "server": "old"} for host in hosts}
    for run in range(500):
        asked = [] if any(one.journal and one.journal.abandoned for one in site.hosts.values()) else names
        try:
            plan = next_step(site, Order(asked, confirmed=chance.random() < 0.5, abandon=chance.random() < 0.06))
        except QuorumError as error:
            if error.code not in ("E2916", "E2917"):
                raise
            continue
        kept = "old" if plan.abandoned else "new"
        effect = {
            "trust": {"trusts": {"old", "new"}},
            "switch": {"trusts": {"old", "new"}, "client": kept} | ({"server": kept} if names == ["etcd-ca"] else {}),
            "serve": {"server": kept},
            "distrust": {"trusts": {kept}},
        }.get(plan.stage)
        for host in plan.hosts:
            journal, is_killed = site.hosts[host].journal, chance.random() < 0.3
            if plan.stage in ("prepare", "cleanup"):
                journal = Journal(str(run), plan.names) if plan.stage == "prepare" else None
            elif plan.stage == "abandon":
                journal = replace(journal, abandoned=True, finished=plan.resume_after)
            elif effect and is_killed:
                journal = replace(journal, interrupted=True)
            else:
                journal = replace(journal, finished=plan.stage, interrupted=False)
            if effect and not (is_killed and chance.random() < 0.5):
                state[host].update(effect)
            site.hosts[host] = replace(site.hosts[host], journal=journal)
            in_use = {one[role] for one in state.values() for role in ("client", "server")}
            assert all(in_use <= one["trusts"] for one in state.values())
            if is_killed:
                break
        if plan.stage == "cleanup" and not any(report.journal for report in site.hosts.values()):
            break
    assert plan.stage == "cleanup"
    assert list(state.values()) == [{"trusts": {kept}, "client": kept, "server": kept}] * len(hosts)


@pytest.mark.parametrize(
    ("code", "site", "order"),
    [
        ("E2917", cluster(), Order()),
        ("E2917", cluster(), Order(["ca"], abandon=True)),
        ("E2918", cluster(w2=None), Order(["encryption-key"])),
        ("E2918", replace(cluster(), unlisted_nodes=["w9"]), ALL),
        ("E2918", replace(cluster(), unhealthy={"w1": "is NotReady"}), ALL),
        ("E2919", cluster(2), ALL),
        ("E2919", cluster(server=replace(SERVER, has_private=[])), Order(["ca"])),
        ("E2919", cluster(server=replace(SERVER, components=COMPONENTS[1:])), Order(["etcd-ca"])),
        ("E2919", cluster(w1=replace(WORKER, fingerprints={"ca": "other"})), ALL),
        ("E2919", cluster(cp2=replace(SERVER, obstacles={"ca": "a flag"})), ALL),
        ("E2919", cluster(), Order(["ca"], authorities={"ca": "old"})),
        ("E2915", after("trust"), Order(["ca"])),
        ("E2910", after("trust", w2=None), ALL),
        ("E2916", after("serve", cp1=Journal("1", KEYS, "serve", True)), Order(abandon=True)),
    ],
)
def test_refusal(code, site, order):
    with pytest.raises(QuorumError, match=code):
        next_step(site, order)


def test_all_skips_keys_that_the_cluster_lacks():
    server = replace(SERVER, components=COMPONENTS[1:], fingerprints=dict.fromkeys(KEYS[1:], "old"))
    assert next_step(cluster(server=server), ALL).names == ["service-account-key", "ca", "front-proxy-ca"]


def test_a_host_that_has_not_joined_is_left_out():
    assert next_step(cluster(w2=Inspection()), ALL).hosts == ["cp1", "cp2", "cp3", "w1"]


def test_the_pause_lasts_until_a_confirmation():
    assert next_step(after("switch"), ALL).stage == "pause"
    assert next_step(after("switch"), Order(confirmed=True)).stage == "serve"
    assert next_step(after("switch", cp1=Journal("1", KEYS, "switch", True)), Order()).stage == "serve"


def test_an_interrupted_host_goes_first():
    plan = next_step(after("prepare", cp3=Journal("1", KEYS, "prepare", True)), ALL)
    assert (plan.hosts, plan.one_by_one, plan.started) == (["cp3", "cp1", "cp2", "w1", "w2"], 4, True)


@pytest.mark.parametrize(("servers", "key", "outages"), [(1, "ca", 3), (1, "encryption-key", 0), (3, "all", 0)])
def test_outages_are_announced(servers, key, outages):
    site, order = cluster(servers), Order([key])
    assert "".join(describe(site, order, next_step(site, order))).count("unavailable") == outages


def test_etcd_restarts_only_when_its_trust_changes():
    assert [stage for stage in stages.STAGES if "etcd" in stages.restarts(KEYS, stage, COMPONENTS)] == [
        "trust",
        "distrust",
    ]


@pytest.mark.parametrize("journal", [Journal("1", ["ca"], "switch"), Journal("1", KEYS, "switch", abandoned=True)])
def test_all_does_not_finish_a_rotation_that_keeps_old_keys(journal):
    site = after("switch", **dict.fromkeys(cluster().hosts, journal))
    with pytest.raises(QuorumError, match="E2915"):
        next_step(site, Order(["all"], confirmed=True))
    assert next_step(site, Order(confirmed=True)).stage == "serve"


def with_issuer(site):
    site.hosts["cp2"] = replace(site.hosts["cp2"], external_issuer="https://oidc.example.com")
    return site


@pytest.mark.parametrize(
    ("site", "order", "stage", "warns"),
    [
        (with_issuer(after("trust")), ALL, "jwks", False),
        (after("trust"), Order(jwks_pause="always"), "jwks", False),
        (after("trust"), ALL, "switch", False),
        (with_issuer(after("trust")), Order(jwks_pause="never"), "switch", False),
        (with_issuer(after("trust")), Order(confirmed=True), "switch", True),
        (with_issuer(cluster()), Order(["all"], confirmed=True), "prepare", True),
        (with_issuer(cluster()), Order(["ca"], confirmed=True), "prepare", False),
        (with_issuer(after("trust")), Order(abandon=True), "abandon", False),
        (with_issuer(after("trust", cp1=Journal("1", KEYS, "trust", True))), ALL, "switch", False),
    ],
)
def test_a_new_service_account_key_is_published_before_it_signs(site, order, stage, warns):
    plan = next_step(site, order)
    assert (plan.stage, bool(warnings(site, order, plan))) == (stage, warns)
    assert describe(site, order, plan)[1].startswith("pause:") == (stage == "jwks")


def test_the_plan_names_the_repository_that_gets_the_new_keys():
    order = Order(["all"], repository="rest:https://user:secret@backup.example.com/k8s")
    assert "rest:https://backup.example.com/k8s" in "".join(describe(cluster(), order, next_step(cluster(), order)))


def test_one_pending_control_plane_scans_etcd():
    sites = cluster(), after("serve"), after("distrust", cp1=Journal("1", KEYS, "verify"))
    assert [next_step(site, ALL).scanner for site in sites] == ["cp1", "cp1", "cp2"]
