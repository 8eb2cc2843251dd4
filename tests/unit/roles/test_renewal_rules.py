# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The order of certificate renewals, as Ansible evaluates it."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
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
def test_hosts_with_expired_certificates_are_renewed_first(
    reports: dict[str, dict[str, list[str]]], order: list[str], tmp_path: Path
) -> None:
    grouping = [
        task for task in load(ROOT / "roles/renew_certs/tasks/report.yml") if "ansible.builtin.group_by" in task
    ]
    (renewal,) = [play for play in load(ROOT / "playbooks/renew_certs.yml") if play["name"] == "Renew the certificates"]
    plays = [
        {
            "hosts": "all",
            "gather_facts": False,
            "vars": load(ROOT / "roles/renew_certs/vars/main.yml"),
            "tasks": grouping,
        },
        {
            "hosts": renewal["hosts"],
            "gather_facts": False,
            "serial": renewal["serial"],
            "vars": renewal["vars"],
            "tasks": [{"ansible.builtin.debug": {"msg": "renewed {{ inventory_hostname }}"}}],
        },
    ]
    plan = {"restart_order": list(reports)}
    hosts = {name: {"__renew_certs_report": report | OTHERS, "quorum_plan": plan} for name, report in reports.items()}
    done = run_plays(plays, {"quorum_planned": {"hosts": hosts}}, tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr
    assert re.findall(r"renewed (\w+)", done.stdout) == order


def test_cluster_yml_renews_the_planned_hosts_with_the_planned_lifetime(tmp_path: Path) -> None:
    play = load(ROOT / "playbooks/steps/renewal.yml")[-1]
    play["vars_files"] = [str(ROOT / f"roles/renew_certs/{name}/main.yml") for name in ("defaults", "vars")]
    message = "renewed {{ inventory_hostname }} {{ renew_certs_documents[0].certificateValidityPeriod }}"
    play |= {"become": False, "tasks": [{"ansible.builtin.debug": {"msg": message}}]}
    plan = {"restart_order": ["cp3", "cp2", "cp1"], "renewal": {"validity": "48h", "algorithm": "RSA-2048"}}
    hosts = {name: {"quorum_plan": plan} for name in ("cp1", "cp3")}
    first = {"hosts": "localhost", "gather_facts": False}  # the first play cannot select hosts with hostvars
    done = run_plays([first, play], {"quorum_renew_planned": {"hosts": hosts}}, tmp_path)
    assert re.findall(r"renewed (\w+) 48h", done.stdout) == ["cp3", "cp1"], done.stdout + done.stderr
