# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""New clusters and upgrades get the recommended etcd. Running clusters keep what they have."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import system
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.release import KNOWN_DIGESTS
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import needs
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster, downloads, state
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_stacked_etcd import findings, plan, pulled, stored
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, clusters, deployed
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

URL = ("kube_etcd_archive_url", "https://mirror.example.com/etcd-{version}-{arch}.tar.gz")
CHECKSUM = ("kube_etcd_archive_checksum", f"sha256:{KNOWN_DIGESTS['3.7.1', 'amd64']}")


def external(running=""):
    return (deployed(external_etcd(), etcd=running) if running else external_etcd()).unset("kube_etcd_version")


def version(made):
    return made.plan()["etcd"]["version"]


def test_a_stacked_member_joins_with_the_version_that_the_others_run():
    made = stored(deployed(etcd="3.7.1"), imageTag="3.7.1-0")
    made.facts["cp3"] = behind_a_vip().facts["cp3"]
    for found in clusters(made):
        found["etcd"]["members"] = found["etcd"]["members"][:2]
        found["nodes"] = [node for node in found["nodes"] if node["name"] != "cp3"]
    assert (plan(made)["changes"], pulled(made), version(made), findings(made)) == ({}, ["3.7.1-0"], "3.7.1", ())
    assert "3.7.3" not in str(plan(made)["hosts"]["cp3"])


@pytest.mark.parametrize(
    ("running", "expected"), [("", "3.7.5"), ("3.6.14", "3.7.5"), ("3.7.1", "3.7.1"), ("3.7.3", "3.7.3")]
)
def test_external_etcd_keeps_a_default_that_it_runs(running, expected):
    assert version(external(running)) == expected


def test_external_etcd_follows_a_kubeadm_that_has_overtaken_it():
    assert version(external("3.7.1").set("kube_version", "1.38.0")) == "3.7.5"


@pytest.mark.parametrize("installed", ["3.7.1", "3.7.3"])
def test_a_new_external_member_gets_the_version_of_the_others_while_no_control_plane_knows_it(installed):
    made = external()
    for host in ("etcd1", "etcd2"):
        made.facts[host]["etcd_member"] = {"address": made.address(host), "directory": "/var/lib/etcd"}
        made.facts[host]["versions"] = {"etcd": installed}
    made.facts["etcd3"]["versions"] = {"etcd": "3.7.9"}  # left over, without data
    assert version(made) == installed
    made = deployed(made, etcd="")
    assert state.for_repair(made.inventory, made.context.facts).text("kube_etcd_version") == installed


def test_the_facts_have_the_version_of_an_installed_etcd(monkeypatch):
    runner = FakeRunner().on("version", Result(127)).on("etcd --version", Result(0, "etcd Version: 3.7.1\nGo: 1.26.0"))
    monkeypatch.setattr(Disk, "exists", lambda _self, path: path == "/usr/local/bin/etcd")
    assert system.versions(runner)["etcd"] == "3.7.1"


def test_a_checksum_selects_its_release_but_never_downgrades():
    assert version(external().set(*CHECKSUM)) == version(external("3.6.14").set(*CHECKSUM)) == "3.7.1"
    assert version(external("3.7.3").set(*CHECKSUM)) == "3.7.3"


@pytest.mark.parametrize(
    ("kubernetes", "running", "expected"),
    [
        ("1.37.3", "", "3.7.5"),
        ("1.37.3", "3.7.0-0", "3.7.1"),
        ("1.37.3", "3.7.3-0", "3.7.1"),
        ("1.37.3", "3.7.5-0", "3.7.5"),
        ("1.37.3", "3.7.9-0", "3.7.5"),
        ("1.37.3", "3.6.8-0", "3.6.14"),
        ("1.36.3", "", "3.6.18"),
        ("1.29.0", "", "3.5.37"),
        ("9.9.9", "", ""),
    ],
)
def test_a_backup_of_stacked_etcd_needs_no_newer_archive_than_its_members(kubernetes, running, expected):
    assert cluster.etcd_version(behind_a_vip().inventory.with_value("kube_version", kubernetes), running) == expected


@pytest.mark.parametrize(("tag", "expected"), [("3.7.0-0", "3.7.1"), ("3.7.5-0", "3.7.5"), ("3.8.0-0", "3.7.1")])
def test_without_the_api_the_images_on_the_hosts_select_the_archive(tag, expected):
    made = deployed().unset("kube_etcd_version")
    for host in made.inventory.control_planes:
        made.facts[host] |= {"cluster": None, "images": [f"registry.k8s.io/etcd:{tag}"]}
    assert version(made) == expected


@pytest.mark.parametrize(
    ("bundled", "running", "expected"),
    [(["3.7.1"], "", "3.7.1"), (["3.7.1", "3.7.3"], "", "3.7.3"), (["3.7.1", "3.7.5"], "3.7.1", "3.7.1")],
)
def test_a_bundle_installs_the_newest_default_that_it_has(bundled, running, expected):
    context = external(running).context
    inventory = context.inventory.with_bundled(KNOWN_DIGESTS[one, "amd64"] for one in bundled)
    planned = cluster.make(inventory, context.facts, True)
    demand = needs.Demand(inventory, context.facts, planned, "cluster", ())
    assert (planned["etcd"]["version"], list(demand._files("etcd1", "all"))) == (
        expected,
        [KNOWN_DIGESTS[expected, "amd64"]],
    )


def test_a_patch_upgrade_from_a_bundle_delivers_the_tools_of_both_etcd_versions():
    made = upgrading("1.37.3", "1.37.1", "3.7.0")
    demand = needs.Demand(made.inventory, made.context.facts, plan(made), "upgrade", ())
    assert set(demand._files("cp1", "all")) == {KNOWN_DIGESTS[one, "amd64"] for one in ("3.7.1", "3.7.5")}


def test_a_new_bundle_or_mirror_also_serves_a_running_cluster():
    archives = downloads.etcd_archives(external().set(*URL).inventory, ["amd64"])
    assert {file.sha256 for file in archives} == {KNOWN_DIGESTS[one, "amd64"] for one in ("3.7.1", "3.7.3", "3.7.5")}
