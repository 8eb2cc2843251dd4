# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A harmless fault does not hide a real one, and the printed advice ends with a healthy cluster."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from lab import reboots
from tests.clusters.certificates.test_certificates import KUBELET_CERTIFICATE, expire
from tests.support.failures.faults import FAULTS, LATE
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, tool
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

PKI = "/etc/kubernetes/pki"
PATCH = ("patch.yml", "--limit=w1,w2", "-ekube_reboot=always", "-ekube_upgrade_batch=auto")


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("causes", inventory, scenario_directory)


def troubles(site: Site, *arguments: str) -> dict[str, Any]:
    """The worst root cause of each condition, in the report's order."""
    report = site.folder / "causes.json"
    report.unlink(missing_ok=True)
    site.run("check.yml", f"-ekube_check_json={report}", *arguments)
    found: dict[str, Any] = {}
    for one in json.loads(report.read_bytes())["troubles"]:
        found.setdefault(one["condition"], one)
    return found


def wait_without_findings(site: Site) -> None:
    wait_until(lambda: ", ".join(troubles(site)), timeout=300, what="a report without findings")


def late_python(site: Site, *hosts: str) -> str:
    path = site.folder / "late.ini"
    path.write_text("".join(f"{host} ansible_python_interpreter=/opt/late/python\n" for host in hosts))
    return f"-i{path}"


def test_an_absent_usb_disk_is_no_error_and_no_cause(site: Site) -> None:
    host = site.inventory.hosts["w1"]
    remote.output(host, "echo 'LABEL=usb /media/usb ext4 defaults,nofail 0 0' >>/etc/fstab")
    assert site.run("check.yml")[1] == ""
    remote.output(host, "systemctl stop kubelet")
    found = troubles(site)
    assert (next(iter(found)), found["DisksMounted"]["effects"]) == ("KubeletRuns", [])
    assert "noauto" in found["DisksMounted"]["fix"]
    remote.output(host, re.findall(r"systemctl \w*start kubelet", found["KubeletRuns"]["fix"])[0])
    remote.output(host, "sed -i '/^LABEL=usb/s/nofail/noauto/' /etc/fstab")
    wait_without_findings(site)


def test_a_timeout_does_not_explain_failing_dns(site: Site) -> None:
    slow, no_dns = FAULTS["a host is too busy to answer"], FAULTS["CoreDNS is scaled to nothing"]
    hosts = site.inventory.hosts
    try:
        remote.output(hosts["w2"], slow.causes)
        remote.output(hosts["cp1"], no_dns.causes)
        found = troubles(site, late_python(site, "w2"))
    finally:
        remote.output(hosts["w2"], slow.heals)
        remote.output(hosts["cp1"], no_dns.heals)
    assert (next(iter(found)), found["HostsAnswer"]["effects"]) == ("PodsStart", [])
    wait_without_findings(site)


def test_no_certificate_is_issued_while_all_clocks_are_ahead(site: Site) -> None:
    hosts, late = list(site.inventory.hosts.values()), late_python(site, *site.inventory.hosts)
    remote.on_all(hosts, LATE)
    try:
        assert "the controller" in troubles(site, late)["ClocksAgree"]["seen"]
        for playbook in ("cluster.yml", "renew_certs.yml"):
            outcome, _errors = site.run(playbook, late, "--check", "-ekube_renew_days=400")
            assert (outcome.rc != 0, "E0818 the controller" in site.last_log()) == (True, True)
    finally:
        remote.on_all(hosts, "rm -r /opt/late")
    wait_without_findings(site)


def test_certificates_that_are_not_yet_valid_are_renewed(site: Site) -> None:
    hosts = site.inventory.hosts
    expire(hosts["cp2"], f"{PKI}/apiserver.crt", hosts["cp1"], PKI, days_left=366)
    expire(hosts["w1"], KUBELET_CERTIFICATE, hosts["cp1"], PKI, days_left=366)
    remote.output(hosts["w1"], "systemctl restart kubelet")
    cause = troubles(site)["CertificatesAreValid"]
    assert (cause["state"], "not yet valid" in cause["seen"]) == ("error", True)
    site.succeed(re.findall(r"run (\w+\.yml)", cause["fix"])[0])
    wait_without_findings(site)


@pytest.fixture
def rebooting_workers(lab: Lab) -> Iterator[None]:
    with reboots.enabled(lab.name, ["w1", "w2"]):
        yield


@pytest.mark.usefixtures("rebooting_workers")
def test_a_killed_patch_run_is_named_and_resumed(site: Site) -> None:
    def cordoned() -> list[str]:
        return [one["metadata"]["name"] for one in site.api.items("/api/v1/nodes") if one["spec"].get("unschedulable")]

    with site.start(*PATCH) as run:
        wait_until(lambda: "" if cordoned() or not run.running else "none", timeout=600, what="a cordon", interval=0.2)
        assert run.running, run.tail()
        run.end(signal.SIGKILL)
    (node,) = cordoned()
    assert "patch.yml" in troubles(site)["NodesTakePods"]["fix"]
    argv = [tool("ansible-playbook"), "-i", str(site.inventory.path), str(ROOT / "playbooks/cluster.yml")]
    timeline = {"ANSIBLE_STDOUT_CALLBACK": "quorum.kubernetes.timeline", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")}
    done = subprocess.run(
        argv, cwd=ROOT, env=os.environ | timeline, capture_output=True, text=True, timeout=900, check=False
    )
    assert re.search(rf"{node} +Ready,SchedulingDisabled", done.stdout), done.stdout[-3000:]
    site.succeed(*PATCH)
    assert "no other available node" not in site.last_log()
    wait_without_findings(site)
