# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One test for each step of docs/tutorial.md, in order. build/tutorial gets the output that the page quotes."""

from __future__ import annotations

import re
import shlex
import shutil
import sys
from pathlib import Path

import pytest

from lab import build, sources
from lab.sources import DEFAULT_KUBERNETES, KUBERNETES_BEFORE
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import parse_codes
from tests.support.runs.tutorial import Workstation, shell_state
from tools import artefact

HOSTS = ("cp1", "cp2", "cp3")


@pytest.fixture(scope="module")
def workstation(inventory: Inventory) -> Workstation:
    """Its home directory is deleted with the lab cluster."""
    kubernetes = build.programs(sources.kubernetes(sources.release_of(KUBERNETES_BEFORE)))
    return Workstation(inventory, inventory.path.resolve().parent / "home", [Path(sys.executable).parent, kubernetes])


def ready_nodes(table: str) -> dict[str, str]:
    """Return the version of each Ready and uncordoned node in the output of `kubectl get nodes`."""
    return dict(re.findall(r"^(\S+) +Ready .* v(\S+)$", table, re.MULTILINE))


def changed_hosts(output: str) -> tuple[str, ...]:
    recap = dict(re.findall(r"^(\S+) +: ok=\d+ +changed=(\d+)", output, re.MULTILINE))
    return tuple(host for host in HOSTS if int(recap[host]))


def hosts_with(inventory: Inventory, path: str) -> list[str]:
    found = remote.on_all(inventory.control_planes, f"if [ -e {path} ]; then echo yes; fi")
    return [host for host, output in found.items() if output.strip()]


def test_1_the_installed_sample_is_copied(workstation: Workstation) -> None:
    shutil.rmtree(workstation.home, ignore_errors=True)  # it exists only in a rerun
    workstation.home.mkdir()
    workstation.run(f"ansible-galaxy collection install --offline {shlex.quote(str(artefact.build()))}")
    workstation.follow(1)
    workstation.add_lab_settings()
    assert (workstation.directory / "ansible.cfg").is_file()


def test_2_the_inventory_is_valid_and_the_dry_run_installs_nothing(workstation: Workstation) -> None:
    validation, dry_run = workstation.follow(2)
    assert parse_codes(validation) == set()
    assert changed_hosts(dry_run) == HOSTS
    assert hosts_with(workstation.inventory, "/usr/bin/kubeadm") == []


def test_3_the_cluster_is_installed_and_a_second_run_changes_nothing(workstation: Workstation) -> None:
    _installation, nodes, second_run = workstation.follow(3)
    assert ready_nodes(nodes) == dict.fromkeys(HOSTS, KUBERNETES_BEFORE)
    assert changed_hosts(second_run) == ()


def test_4_the_application_responds(workstation: Workstation) -> None:
    workstation.run(*shell_state(4), "kubectl delete deployment,pdb,service web --ignore-not-found")  # for a rerun
    assert workstation.follow(4)[-1].startswith("web-")


def test_5_the_cluster_is_healthy(workstation: Workstation) -> None:
    (report,) = workstation.follow(5)
    assert report.strip().startswith("Healthy:"), report


def test_6_a_backup_is_fetched(workstation: Workstation) -> None:
    earlier = set(workstation.directory.glob("backups/*.tar"))
    workstation.follow(6)
    assert len(set(workstation.directory.glob("backups/*.tar")) - earlier) == 1


def test_7_the_cluster_is_upgraded(workstation: Workstation, lab: Lab) -> None:
    lab.offer(DEFAULT_KUBERNETES)
    workstation.add_lab_settings()
    plan, _upgrade, nodes, response = workstation.follow(7)
    assert "ready to upgrade" in plan
    assert "No host was contacted" not in plan
    assert "Take an etcd snapshot" not in plan
    assert ready_nodes(nodes) == dict.fromkeys(HOSTS, DEFAULT_KUBERNETES)
    assert response.startswith("web-")


def test_8_the_cluster_is_deleted(request: pytest.FixtureRequest, workstation: Workstation) -> None:
    assert not request.session.testsfailed, "an earlier step failed, so the cluster is kept for diagnosis"
    workstation.follow(8)
    assert hosts_with(workstation.inventory, "/var/lib/etcd/member") == []
    assert not (workstation.directory / "kubernetes.kubeconfig").exists()
