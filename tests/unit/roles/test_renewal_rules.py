# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The order of certificate renewals."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import operation_steps
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_steps import run_of
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

#: A host's report: its expired certificates, and what must be renewed or restarted.
DUE = {"expired": [], "renew": ["apiserver"], "restart": ["kube-apiserver"]}
EXPIRED = {**DUE, "expired": ["apiserver"]}
KUBELETS_OWN = {**DUE, "expired": ["kubelet-client"]}
INTERRUPTED = {"expired": [], "renew": [], "restart": ["kube-apiserver"]}
FRESH = {"expired": [], "renew": [], "restart": []}
OTHERS = {"expired_kubelet_certificate": "", "certificates": []}


@pytest.mark.parametrize(
    ("reports", "order"),
    [
        ({"cp1": DUE, "cp2": DUE, "cp3": DUE}, ["cp1", "cp2", "cp3"]),
        ({"cp1": EXPIRED, "cp2": EXPIRED, "cp3": EXPIRED}, ["cp1", "cp2", "cp3"]),
        # A control plane with newer certificates waits for etcd, which recovers only after the others' renewal.
        ({"cp1": DUE, "cp2": EXPIRED, "cp3": EXPIRED}, ["cp2", "cp3", "cp1"]),
        ({"cp1": INTERRUPTED, "cp2": EXPIRED, "cp3": EXPIRED}, ["cp2", "cp3", "cp1"]),
        ({"cp1": FRESH, "cp2": EXPIRED, "cp3": FRESH}, ["cp2"]),
        # Its etcd member is healthy, so it waits like any other.
        ({"cp1": DUE, "cp2": KUBELETS_OWN, "cp3": DUE}, ["cp1", "cp2", "cp3"]),
    ],
    ids=["due", "all have ended", "some have ended", "interrupted", "one has ended", "a kubelet's has ended"],
)
def test_hosts_with_expired_certificates_are_renewed_first(reports, order):
    results = {host: {"__renew_certs_report": report | OTHERS} for host, report in reports.items()}
    assert operation_steps.renewal(run_of(deployed(), list(reports), results))["quorum_renew_control_plane"] == order


def test_cluster_yml_renews_the_planned_hosts_with_the_planned_lifetime(tmp_path: Path) -> None:
    plays = load(ROOT / "playbooks/steps/cluster_configure.yml")
    [play] = [one for one in plays if one.get("hosts") == "quorum_renew_planned"]
    play["vars_files"] = [str(ROOT / f"roles/renew_certs/{name}/main.yml") for name in ("defaults", "vars")]
    message = "renewed {{ inventory_hostname }} {{ renew_certs_documents[0].certificateValidityPeriod }}"
    play |= {"become": False, "tasks": [{"ansible.builtin.debug": {"msg": message}}]}
    plan = {"renewal": {"validity": "48h", "algorithm": "RSA-2048"}}
    hosts = {name: {"quorum_plan": plan} for name in ("cp3", "cp1")}
    done = run_plays([play], {"quorum_renew_planned": {"hosts": hosts}}, tmp_path)
    assert re.findall(r"renewed (\w+) 48h", done.stdout) == ["cp3", "cp1"], done.stdout + done.stderr
