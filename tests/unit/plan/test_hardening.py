# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import cis
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, line
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import lacking, without, world


def hardened():
    return world().set("kube_hardening", "cis")


def settings(site, component="kube-apiserver"):
    return drift.component_settings(site.plan()["configuration"][0], component)


def test_skipping_an_item_also_turns_its_default_off():
    plain = without("kube_audit", "kube_encrypt_secrets", "kube_verify_kubelets", made=world())
    assert hardened().set("kube_hardening_skip", list(cis.ITEMS)).plan() == plain.plan()


@pytest.mark.parametrize("item", sorted(cis.ITEMS.keys() - {cis.LOOPBACK_METRICS}))  # that one only controls W1123
def test_each_item_can_be_skipped(item):
    assert hardened().set("kube_hardening_skip", [item]).plan() != hardened().plan()


def test_the_users_settings_take_precedence():
    site = hardened().set(API, line("profiling=true")).set("kube_audit", False)
    assert [flag for flag in settings(site) if "profiling" in flag or "audit" in flag] == ["--profiling=true"]
    assert site.set("kube_kubelet_config", {"podPidsLimit": 9}).plan()["configuration"][1]["podPidsLimit"] == 9


def test_admission_plugins_are_merged():
    flags = line("enable-admission-plugins=AlwaysPullImages disable-admission-plugins=EventRateLimit")
    for site in (
        hardened().set(API, flags),
        hardened().set("kube_cluster_configuration", {"apiServer": {"extraArgs": flags}}),
    ):
        plugins = drift.flag_value(settings(site), "enable-admission-plugins")
        assert plugins == "NodeRestriction,AlwaysPullImages,DenyServiceExternalIPs"


def test_all_kubelets_change_before_api_servers_verify_them():
    site = lacking("kube_verify_kubelets").set("kube_hardening", "cis")
    assert site.plan()["kubelet_canary"] == ["w1", "cp1", "cp2", "cp3", "w2"]
    assert site.set("kube_hardening_skip", ["kubelet-certificates"]).plan()["kubelet_canary"] == ["w1"]


def test_kubelets_still_change_first_after_an_interruption():
    site = lacking("kube_verify_kubelets").set("kube_hardening", "cis")
    site.facts["cp2"]["configuration"]["unverified"] = ["kubelet"]
    site.facts["cp3"]["cluster"]["api_ready"] = False
    assert site.plan()["kubelet_canary"] == ["cp2", "w1", "cp1", "w2"]
