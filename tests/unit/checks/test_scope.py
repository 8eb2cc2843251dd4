# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""An error stops the playbooks that it concerns, and no others."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, scope
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.common import Rule
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.findings import Finding
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import settings as settings_condition
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import codes
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Orphan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import CASES
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import configured, fact, moved_group, reset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_properties import VALUES
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import OTHER_CA, Change, World, deployed, world
from hypothesis import given, settings
from hypothesis import strategies as st

EMERGENCY = ("backup", "restore", "check", "reset")
OPERATIONS = (*EMERGENCY, "maintenance", "remove_node", "renew_certs")
WRONG_FLAG = value("kube_kubelet_extra_args", [{"name": "no-such-flag", "value": "1"}])


def run(made: World, operation: str) -> report.Report:
    """The report that ends the checks of a playbook. check.yml and reset.yml do not check the hosts."""
    made.raw.deferred = {}
    found = report.check_inventory(made.raw, made.today, operation)
    if found.errors:
        return found
    made.raw.deferred, made.purpose = found.deferred, scope.SCOPES[operation].purpose
    return found if operation in ("check", "reset") else report.check_hosts(made.context)


def errors(made: World, operation: str) -> list[str]:
    return sorted({one.code for one in run(made, operation).errors})


def plan(made: World) -> Any:
    context = made.context
    return cluster.make(scope.plannable(context), context.facts, False)


def stopped(change: Change) -> set[str]:
    made = deployed()
    change(made)
    return {operation for operation in ("build", *OPERATIONS) if errors(made, operation)}


@pytest.mark.parametrize(
    ("change", "others"),
    [
        (WRONG_FLAG, ""),
        (value("kube_pod_subnet", "ten"), ""),
        (value("kube_version", "1.99.0"), ""),
        (value("kube_addons", ["dashboard"]), ""),
        (value("kube_pod_subent", "10.1.0.0/16"), ""),
        (value("kube_etcd_data_directory", "etcd"), ""),  # there is no external etcd
        (value("kube_api_port", 7443), "renew_certs"),
        (fact("cp2", "kubeadm", "cri_socket", "unix:///run/crio/crio.sock"), ""),
        (value("kube_api_endpoint", "https://api"), "remove_node renew_certs"),
        (value("kube_drain_timeout", "5m"), "maintenance remove_node"),
        (value("kube_kubeconfig_path", "relative"), "reset renew_certs"),
        (value("kube_backup_directory", "/var/lib/kubelet/backups"), "backup restore reset"),
        (value("kube_cluster_name", "test", "cp3"), "backup restore reset remove_node renew_certs"),
        (value("kube_node_ip", "10.0.0.256", "w1"), "remove_node renew_certs"),
        (value("kube_node_ip", "10.0.0.256", "cp2"), "restore remove_node renew_certs"),
        (fact("cp2", "kubeadm", "ca_sha256", OTHER_CA), "backup restore maintenance remove_node renew_certs"),
        (moved_group("kube_control_plane", "masters"), " ".join(OPERATIONS)),
    ],
)
def test_playbooks_that_are_blocked_besides_cluster_yml(change: Change, others: str) -> None:
    assert stopped(change) == {"build", *others.split()}


def test_a_new_check_stops_no_playbook_that_applies_no_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    rule: Rule[Any] = Rule(
        "E0000", lambda _subject: [Finding("E0000", "kube_containerd_config", "", "is wrong", "fix")]
    )
    for kind in ("INVENTORY_RULES", "HOST_RULES"):
        with monkeypatch.context() as patch:
            patch.setattr(report, kind, (rule,))
            assert stopped(lambda _made: None) == {"build"}


def test_the_scopes_name_only_existing_items() -> None:
    for one in scope.SCOPES.values():
        assert {codes.severity(code) for code in one.codes or ()} <= {codes.ERROR}
        assert one.used_variables | one.templated_variables <= VARIABLES.keys()


def can_go_on(made: World) -> None:
    """A backup gets its plan, and check.yml its comparison."""
    if not errors(made, "backup"):
        plan(made)
    if not errors(made, "check") and "cp1" in made.facts:
        stored = made.context.facts["cp1"].stored_config
        drift.stored_changes(stored, settings_condition.desired_config(made.inventory, stored))


def test_no_wrong_inventory_breaks_the_plan() -> None:
    for case in CASES:
        made = case.right()
        case.wrong(made)
        can_go_on(made)


@settings(max_examples=200)
@given(st.dictionaries(st.sampled_from(sorted(VARIABLES)), VALUES, min_size=1, max_size=4))
def test_no_value_breaks_the_plan(values: dict[str, object]) -> None:
    made = deployed()
    for name, one in values.items():
        made.set(name, one)
    can_go_on(made)


def test_an_invalid_value_of_one_host_does_not_affect_the_others() -> None:
    made = deployed().set("kube_node_ip", "10.0.0.256", "w1").set("kube_node_ip", "10.0.0.11", "cp1")
    made.set("ansible_host", "192.0.2.11", "cp1")
    assert errors(made, "restore") == []
    assert plan(made)["hosts"]["cp1"]["node_ip"] == "10.0.0.11"


def test_a_backup_takes_the_clusters_version_in_place_of_an_invalid_one() -> None:
    made = deployed().set("kube_version", "1.99.0")
    assert errors(made, "backup") == []
    assert plan(made)["etcd"]["version"] == deployed().plan()["etcd"]["version"] != ""


@pytest.mark.parametrize("operation", ["upgrade", "patch"])
def test_a_misspelt_deadline_stops_the_playbooks_that_it_would_end(operation: str) -> None:
    assert errors(deployed().set("kube_stop_afer", "1h"), operation) == ["E0901"]


def test_a_restore_that_rebuilds_the_control_planes_needs_the_settings_that_it_applies() -> None:
    made = deployed().set("kube_drain_timeout", "5m").set("kube_stop_after", 1350).set("dns_domain", "example.com")
    reset("cp1", "cp2", "cp3")(made)
    for host in ("cp1", "cp2", "cp3"):
        made.facts[host]["addresses"] = made.facts[host]["addresses"][:1]
    assert errors(made, "restore") == []
    WRONG_FLAG(made)
    assert errors(made, "restore") == ["E0816"]


@pytest.mark.parametrize(
    ("change", "restore_only"),
    [
        (lambda _made: None, False),
        (value("kube_drain_timeout", "5m"), False),
        (value("dns_domain", "example.com"), False),
        (WRONG_FLAG, True),
        (configured("networking", "dnsDomain", "example.com"), True),
    ],
)
def test_a_restore_applies_no_wrong_setting(change: Change, restore_only: bool) -> None:
    made = deployed()
    change(made)
    found = run(made, scope.AFTER_RESTORE)
    assert (found.errors, found.restore_only) == ((), restore_only)


def test_a_restore_fails_if_a_wrong_setting_keeps_a_node_from_joining() -> None:
    made = deployed()
    WRONG_FLAG(made)
    reset("w2")(made)
    assert (errors(made, "restore"), errors(made, scope.AFTER_RESTORE)) == ([], ["E0816"])
    reset("cp3")(made)
    assert errors(made, "restore") == ["E0816"]


def test_check_yml_says_that_a_wrong_setting_would_stop_an_upgrade() -> None:
    made = deployed()
    WRONG_FLAG(made)
    assert errors(made, "check") == []
    assert [one.code for one in report.check_hosts(replace(made.context, purpose="upgrade")).errors] == ["E0816"]


@pytest.mark.parametrize(
    ("change", "code", "alone"),
    [
        (value("dns_domain", "example.com"), "E0907", False),
        (value("ip", "10.9.0.11", "cp1"), "E0907", False),
        (value("service_subnet", "10.9.0.0/16"), "E0907", False),
        (value("pod_network_cidr", "10.9.0.0/16"), "E0907", True),
        (value("kube_backup_passphrase", "short"), "E0713", True),
        (lambda made: made.raw.misspelt.update(w1={"ansible_users": "ansible_user"}), "E0941", True),
        (lambda made: made.group("kube_node").group("agents", "Other_1"), "E0116", False),
        (
            lambda made: setattr(made.raw, "orphans", [Orphan("group_vars/b", "b", ("kube_pod_subnet",))]),
            "E0926",
            False,
        ),
    ],
)
def test_what_a_cluster_already_runs_with_is_an_error_only_before_the_first_build(
    change: Change, code: str, alone: bool
) -> None:
    new, running = world(), deployed()
    change(new)
    change(running)
    assert errors(new, "build") == [code]
    assert errors(running, "build") == errors(running, "upgrade") == []
    assert set(running.inventory.hosts) <= set(deployed().inventory.hosts)
    assert bool(report.check_inventory(running.raw, running.today, scope.INVENTORY).errors) == alone


@pytest.mark.parametrize(
    ("change", "codes"),
    [
        (WRONG_FLAG, []),
        (value("kube_reboots", "never"), ["E0901"]),
        (value("kube_hooks", {"pre_drain": "/a.yml"}), ["E1100"]),
        (lambda made: (made.facts.pop("w2"), made.unreachable.add("w2")), ["E1015"]),
    ],
)
def test_what_stops_patching(change: Change, codes: list[str]) -> None:
    made = deployed()
    change(made)
    assert [finding.code for finding in run(made, "patch").errors] == codes


@pytest.mark.parametrize(("seconds", "found"), [(30, ""), (120, "W0819"), (7200, "E0818"), (-40 * 86400, "E0818")])
def test_clocks_that_all_differ_from_the_controller_stop_what_issues_certificates(seconds: int, found: str) -> None:
    def shift(made: World) -> None:
        for facts in made.facts.values():
            facts["epoch"] += seconds

    made = deployed()
    shift(made)
    assert " ".join(line.split()[0] for line in run(made, "build").lines if "the controller:" in line) == found
    assert stopped(shift) == ({"build", "renew_certs"} if found == "E0818" else set())
    assert errors(made, "rotate").count("E0818") == (found == "E0818")
