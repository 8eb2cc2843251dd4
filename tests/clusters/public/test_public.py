# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""`make lab` with an empty cache and no Go, on a node for which the mirror has the public repositories' names.

The mirror cannot sign with upstream's keys, so the two fingerprints are the only source settings in the inventory.
"""

from __future__ import annotations

import fnmatch
import os
import shutil
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from lab import networks, yaml
from lab.cache import SSH_KEY, write_file
from lab.process import attempt, run
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT
from tests.support.runs.playbook import parse_recap
from tests.support.servers import stand_in

INHERITED = ("kube_package_key_fingerprint", "kube_containerd_key_fingerprint", "ansible_control_path_dir")


@dataclass(frozen=True)
class Newcomer:
    """A second lab cache that knows nothing of the scenario's node, but finds it by its name."""

    name: str
    cache: Path
    requests: Path

    def run(self, *argv: str) -> str:
        path = os.pathsep.join([str(self.cache / "path"), str(Path(sys.executable).parent), *os.get_exec_path()])
        env = {
            "QUORUM_LAB_CACHE": str(self.cache),
            "PATH": path,
            "GOPROXY": "off",
            "ANSIBLE_STDOUT_CALLBACK": "default",
        }
        result = attempt(argv, cwd=ROOT, env=env, timeout=600)
        assert result.returncode == 0, result.stdout[-5000:] + result.stderr[-3000:]
        return result.stdout

    def make_lab(self) -> str:
        own_python = ("--old-file=venv", f"LAB={sys.executable} -m lab")
        return self.run("make", *own_python, "lab", "TOPOLOGY=single", f"CLUSTER={self.name}")


@pytest.fixture(scope="module")
def newcomer(inventory: Inventory) -> Iterator[Newcomer]:
    directory = inventory.path.resolve().parent
    cache = directory / "cache"
    write_file(cache / "path/go", "#!/bin/sh\nexit 1\n", 0o755)
    settings = yaml.dump({name: inventory.variable(name) for name in INHERITED})
    write_file(cache / "clusters" / directory.name / "group_vars/all/stand_in.yml", settings)
    (cache / "keys").mkdir(mode=0o700, exist_ok=True)
    for key in (SSH_KEY, SSH_KEY.with_suffix(".pub")):
        shutil.copy(key, cache / "keys")
    with stand_in.serving(inventory.control_planes[0], directory) as requests:
        yield Newcomer(directory.name, cache, requests)


def test_make_lab_succeeds(newcomer: Newcomer, figure: Figure) -> None:
    started = time.monotonic()
    newcomer.make_lab()
    figure(f"make lab with the default URLs: {time.monotonic() - started:.0f} s")


@pytest.mark.parametrize(
    "url",
    [
        "https://pkgs.k8s.io/*/kubeadm_*.deb",
        "https://download.docker.com/linux/debian/*/containerd.io_*.deb",
        "https://registry.k8s.io/v2/kube-apiserver/blobs/*",
        "https://ghcr.io/v2/flannel-io/flannel/blobs/*",
        "https://registry-1.docker.io/v2/cloudnativelabs/kube-router/blobs/*",
    ],
)
def test_the_node_downloaded_from_the_default_urls(newcomer: Newcomer, url: str) -> None:
    assert fnmatch.filter(newcomer.requests.read_text(encoding="utf-8").splitlines(), url)


def test_kubectl_shows_a_ready_node(newcomer: Newcomer) -> None:
    kubectl = (sys.executable, "-m", "lab", "kubectl", "--name", newcomer.name, "--")
    assert newcomer.run(*kubectl, "get", "nodes", "--no-headers").split()[:2] == ["cp1", "Ready"]


def test_a_second_run_changes_nothing(newcomer: Newcomer) -> None:
    recap = parse_recap(newcomer.make_lab())
    assert recap["cp1"]["ok"]
    assert [host for host, counts in recap.items() if counts["changed"]] == []


def test_the_lab_would_forward_https(newcomer: Newcomer) -> None:
    rules = run(["ip", "rule", "show", "iif", networks.bridge(newcomer.name)]).splitlines()
    assert fnmatch.filter(rules, "* to 128.0.0.0/1 * dport 443 goto *")
    assert fnmatch.filter(rules, "* prohibit*")


def test_nothing_was_built(newcomer: Newcomer) -> None:
    assert (newcomer.cache / "clusters" / newcomer.name / "inventory.ini").is_file()
    assert {path.name for path in newcomer.cache.iterdir()} == {"clusters", "keys", "locks", "path"}
