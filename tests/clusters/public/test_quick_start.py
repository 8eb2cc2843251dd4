# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The README's quick start on three new hosts, with the default URLs, an expired key and an empty known_hosts.

Each test continues from the previous one.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from lab import build, sources, yaml
from lab.cache import write_file
from lab.inventory import container_overrides
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.runs.tutorial import Workstation
from tests.support.servers import stand_in

RELEASE = sources.release_of(sources.DEFAULT_KUBERNETES)
PLAYBOOK, WRAPPER = "quorum.kubernetes.cluster", "site.yml"
KEY_FILE = "/etc/apt/keyrings/kubernetes.asc"
FILES = "find /etc /var/lib/apt /var/lib/dpkg -type f -printf '%p %T@\\n' | sort"
STRICT_UPDATE = "apt-get update --error-on=any"


def quick_start(language: str) -> str:
    """The first code block in that language."""
    section = (ROOT / "README.md").read_text(encoding="utf-8").partition("\n## Quick start\n")[2]
    return section.partition(f"```{language}\n")[2].partition("```")[0]


*SETUP, INSTALL, GET_NODES = quick_start("sh").splitlines()


def write_edits(inventory: Inventory, directory: Path, known_hosts: Path) -> None:
    """What the reader does in the editor: the example for three nodes, with the lab's addresses and settings."""
    addresses = [inventory.variable("kube_api_vip"), *(host.address for host in inventory.control_planes)]
    for name in ("inventory.ini", "group_vars/all/cluster.yml"):
        text = (ROOT / "inventory/examples/three-nodes" / name).read_text(encoding="utf-8")
        write_file(directory / name, re.sub(r"192\.0\.2\.1(\d)", lambda match: addresses[int(match[1])], text))
    inherited = ("ansible_ssh_private_key_file", "kube_containerd_key_fingerprint", "kube_package_key_fingerprint")
    settings = {
        **{name: inventory.variable(name) for name in inherited},
        **container_overrides(),
        # ssh ignores $HOME.
        "ansible_ssh_common_args": f"-F /dev/null -o UserKnownHostsFile={known_hosts}",
    }
    write_file(directory / "group_vars/all/lab.yml", yaml.dump(settings))
    write_file(directory / WRAPPER, f"- import_playbook: {PLAYBOOK}\n")


@dataclass(frozen=True)
class Reader:
    """The shell of someone who has followed the quick start up to the playbook."""

    workstation: Workstation
    served: Path

    def run(self, command: str) -> str:
        return self.workstation.run(". ~/shell", 'cd "$PWD"', command)


@pytest.fixture(scope="module")
def reader(inventory: Inventory, lab: Lab) -> Iterator[Reader]:
    directory = inventory.path.resolve().parent
    for host in inventory.control_planes:
        lab.node("replace", host.name)
        remote.forget(host)
    home = directory / "home"
    shutil.rmtree(home, ignore_errors=True)  # it exists only in a rerun
    write_edits(inventory, home / "edits", home / "known_hosts")
    # Git installs the last commit, without uncommitted changes.
    write_file(home / "requirements.yml", re.sub(r"https://\S+", ROOT.as_uri(), quick_start("yaml")))
    write_file(home / "bin/edit", "#!/bin/sh\ncp -r ~/edits/. .\n", 0o755)
    (home / "bin/python3").symlink_to(Path(sys.executable).resolve())
    workstation = Workstation(inventory, home, [home / "bin", build.programs(sources.kubernetes(RELEASE))])
    pip = [f"{name}={value}" for name, value in os.environ.items() if re.match(r"(?i)pip_|\w+_proxy$", name)]
    workstation.run(shlex.join(["export", "EDITOR=edit", *pip]), *SETUP, "declare -p PATH PWD >~/shell")
    first, *others = inventory.control_planes
    with stand_in.serving(first, directory, *others):
        yield Reader(workstation, directory)


def test_without_an_extended_key_no_host_is_changed(reader: Reader, inventory: Inventory) -> None:
    before, newest = remote.on_all(inventory.control_planes, FILES), stand_in.key_file(reader.served)
    extended = newest.read_bytes()
    shutil.copy(stand_in.key_file(reader.served, RELEASE.minor), newest)
    try:
        for options in ("--check", ""):
            output = reader.run(f"! {INSTALL.replace(PLAYBOOK, f'{PLAYBOOK} {options}')}")
            assert "E2428" in output, output
    finally:
        newest.write_bytes(extended)
    assert remote.on_all(inventory.control_planes, FILES) == before


def test_a_wrapper_playbook_builds_the_cluster(reader: Reader, inventory: Inventory) -> None:
    assert "expired" not in reader.run(INSTALL.replace(PLAYBOOK, WRAPPER))
    assert re.findall(r"^(\S+) +Ready ", reader.run(GET_NODES), re.MULTILINE) == ["cp1", "cp2", "cp3"]
    releases = remote.on_all(inventory.control_planes, "cut -d. -f1 /etc/debian_version")
    assert [release.strip() for release in releases.values()] == ["13", "12", "13"]
    for host in inventory.control_planes:
        reader.run(f"ssh-keygen -F {host.address} -f ~/known_hosts")


def test_the_cluster_runs_the_default_versions(reader: Reader) -> None:
    nodes = reader.run(f"{GET_NODES} -o wide")
    assert nodes.count(f"v{RELEASE.kubernetes} ") == nodes.count(f"containerd://{sources.CONTAINERD}") == 3, nodes
    pods = reader.run(GET_NODES.replace("nodes", "pods -A -o 'jsonpath={.items[*].spec.containers[*].image}'"))
    assert pods.count(f"/etcd:{RELEASE.etcd_image_tag}") == pods.count(f"/flannel:v{sources.FLANNEL}") == 3, pods


def test_a_second_run_changes_nothing_and_downloads_no_key(reader: Reader) -> None:
    log = reader.served / "stand-in.log"
    log.write_text("", encoding="utf-8")
    assert re.findall(r"^cp\d +: ok=\d+ +changed=(\d+)", reader.run(INSTALL), re.MULTILINE) == ["0", "0", "0"]
    assert "Release.key" not in log.read_text(encoding="utf-8")


def test_patching_renews_an_expired_key(reader: Reader, inventory: Inventory) -> None:
    debian_12 = inventory.hosts["cp2"]
    expired = stand_in.key_file(reader.served, RELEASE.minor).read_text(encoding="utf-8")
    remote.output(debian_12, f"printf %s {shlex.quote(expired)} >{KEY_FILE}")
    assert "EXPKEYSIG" in remote.run(debian_12, STRICT_UPDATE).stdout
    pins = {"kube_package_key_fingerprint": ["AB" * 20, inventory.variable("kube_package_key_fingerprint")]}
    output = reader.run(INSTALL.replace(PLAYBOOK, f"quorum.kubernetes.patch -e '{json.dumps(pins)}'"))
    assert "W2429" not in output
    remote.on_all(inventory.control_planes, STRICT_UPDATE)


def test_the_release_archive_builds_the_cluster_too(reader: Reader) -> None:
    reader.run(INSTALL.replace(PLAYBOOK, "quorum.kubernetes.reset -e kube_confirm_reset=kubernetes"))
    reader.run(f"cd {shlex.quote(str(ROOT))} && ansible-galaxy collection build --output-path ~")
    manual = (ROOT / "docs/controller.md").read_text(encoding="utf-8")
    [archive] = re.findall(r"`(\./quorum-kubernetes-.+?)`", manual)
    write_file(reader.workstation.home / "requirements.yml", re.sub(r"git\+\S+", archive, quick_start("yaml")))
    reader.run("cd && rm -r .ansible/collections mycluster")
    nodes = reader.workstation.run(". ~/shell", "export EDITOR=edit", "cd", *SETUP[2:], INSTALL, GET_NODES)
    assert re.findall(r"^(cp\d) +Ready .* v\d", nodes, re.MULTILINE)[-3:] == ["cp1", "cp2", "cp3"]
