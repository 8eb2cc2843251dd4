"""check.yml end to end, with all hosts unreachable."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT, ensure_link

INVENTORY = """\
[all:vars]
ansible_ssh_executable={ssh}
kube_version=1.37.1

[kube_control_plane]
cp1 ansible_host=192.0.2.11
cp2 ansible_host=192.0.2.12
cp3 ansible_host=192.0.2.13

[kube_node]
w1 ansible_host=192.0.2.21

[load_balancer]
lb1 ansible_host=192.0.2.5
"""
# A fake ssh that never connects.
SSH = "#!/bin/sh\necho 'ssh: connect to host 192.0.2.5 port 22: No route to host' >&2\nexit 255\n"


def check(folder: Path, *options: str) -> subprocess.CompletedProcess[str]:
    """Run the playbook on unreachable hosts."""
    ensure_link()
    ssh = folder / "ssh"
    ssh.write_text(SSH, encoding="utf-8")
    ssh.chmod(0o755)
    folder.joinpath("inventory.ini").write_text(INVENTORY.format(ssh=ssh), encoding="utf-8")
    environment = {
        **os.environ,
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "HOME": str(folder),
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "true",
    }
    argv = ["ansible-playbook", "-i", str(folder / "inventory.ini"), str(ROOT / "playbooks/check.yml"), *options]
    return subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300, check=False)


def test_unreachable_hosts_are_a_finding_and_not_an_ansible_failure(tmp_path: Path) -> None:
    report, page = tmp_path / "report.json", tmp_path / "page.html"
    done = check(tmp_path, "-e", f"kube_check_json={report}", "-e", f"kube_check_page={page}")
    assert done.returncode == 2, done.stdout + done.stderr
    first, _why, fix = done.stdout.splitlines()[:3]
    # etcd's state is unknown: it may be healthy behind a broken network.
    assert first == "error    HostsAnswer  cp1, cp2, cp3, w1, lb1: unreachable: No route to host."
    assert "SSH user" in fix
    assert json.loads(report.read_text())["troubles"][0]["condition"] == "HostsAnswer"
    assert "kubernetes: 1 error" in page.read_text()


@pytest.mark.parametrize(
    ("option", "error"),
    [
        ("kube_check_accept=SwapIsOff,Foo", "E2700 unknown condition Foo"),
        (
            "kube_check_page=/no/such/folder/page.html",
            "E2701 the report cannot be written to /no/such/",
        ),
    ],
)
def test_a_wrong_option_is_named(tmp_path: Path, option: str, error: str) -> None:
    done = check(tmp_path, "-e", option)
    assert (done.returncode, error in done.stdout) == (2, True), done.stdout + done.stderr


@pytest.mark.parametrize(
    ("host", "asked", "speaker"),
    [
        ("cp1", ["cp1", "cp2"], ""),  # also if it has another address inside
        ("cp2", ["cp1", "cp2"], "203.0.113.1"),
        ("cp2", ["cp2", "w1"], ""),  # with --limit
        ("w1", ["w1"], ""),
    ],
)
def test_one_selected_control_plane_gathers_the_cluster_wide_facts(host: str, asked: list[str], speaker: str) -> None:
    hosts = {"cp1": {"ansible_host": "203.0.113.1"}, "cp2": {}}
    given = {"check_control_planes": ["cp1", "cp2"], "hostvars": hosts, "ansible_play_hosts": asked}
    assert render("check", "__check_delegate", inventory_hostname=host, **given) == speaker
