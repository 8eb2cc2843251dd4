# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One container without a network, which serves its repositories on loopback. By default it stands in for Red Hat."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path

import ansible
import pytest

from lab import nodeimage, nodes, system
from lab.debian import SYSTEMS
from lab.podman import command, podman
from lab.topology import Node
from tests.support.waiting import wait_until
from tools.collection_link import ROOT


class Host:
    def __init__(self, name: str, served: Path) -> None:
        self.name, self.served = name, served

    def run(self, script: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
        argv = command("exec", "--interactive", self.name, "sh", "-ec", script)
        return subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False, timeout=600)

    def sh(self, script: str) -> str:
        done = self.run(script)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout.strip()

    def module(self, name: str, /, check: bool = False, **options: object) -> dict:
        python = "PYTHONPATH=/opt/python PYTHONPYCACHEPREFIX=/tmp/pycache python3"
        arguments = json.dumps({"ANSIBLE_MODULE_ARGS": {**options, "_ansible_check_mode": check}})
        done = self.run(f"{python} -m ansible_collections.quorum.kubernetes.plugins.modules.{name}", arguments)
        assert done.stdout, done.stderr
        return json.loads(done.stdout)


@pytest.fixture(scope="module", params=SYSTEMS["redhat"], ids=lambda one: f"el{one.redhat}")
def host(request, tmp_path_factory):
    system.ensure()
    cluster, node, served = f"dnf-{os.getpid()}", Node("w1", ()), tmp_path_factory.mktemp("served")
    image = nodeimage.ensure(request.param)
    verb, *arguments = nodes.start_arguments(cluster, node, [], "none", image, request.param, sudo_password=False)
    mounts = {
        served: "/srv",
        ansible.__path__[0]: "/opt/python/ansible",
        ROOT / "plugins": "/opt/python/ansible_collections/quorum/kubernetes/plugins",
    }
    started = Host(nodes.container_name(cluster, node.name), served)
    try:
        podman(verb, *(f"--volume={source}:{target}:ro" for source, target in mounts.items()), *arguments)
        wait_until(lambda: started.run("systemctl start multi-user.target").stderr, timeout=120, what="systemd")
        started.sh("systemd-run python3 -m http.server --bind 127.0.0.1 --directory /srv 80")
        started.sh("curl --silent --retry 8 --retry-connrefused --noproxy '*' http://127.0.0.1/")
        yield started
    finally:
        nodes.remove(cluster, [node])
