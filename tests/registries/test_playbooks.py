# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The roles and downloads.yml with vault-encrypted credentials, which must not appear in any log."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.registry_access import parse
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions.registries import digests

from tests.registries.node import RELEASE, files
from tests.support.hosts.inventory import tool
from tests.support.servers.registries import AUTH, KINDS, Registries, secrets
from tests.support.servers.registry_pki import issue
from tools.collection_link import ROOT

# Modules prefer the journal to syslog if they can import it. This one writes to a file.
JOURNAL = """
class daemon:
    booted = lambda: True
class journal:
    def send(**fields):
        with open(__file__ + ".log", "a") as file:
            print(fields, file=file)
    sendv = send
"""
# The services started after their files were written.
SYSTEMCTL = """printf "%s\\n" LoadState=loaded ActiveState=active UnitFileState=enabled
echo ExecMainStartTimestampMonotonic=999999999999999"""


class VaultDumper(yaml.SafeDumper):
    """Writes bytes as encrypted strings."""


VaultDumper.add_representer(
    bytes,
    lambda dumper, value: dumper.represent_scalar(
        "!vault", VaultLib().encrypt(value, VaultSecret(b"key")).decode(), "|"
    ),
)


def play(root: Path, playbook: Path, settings: dict[str, dict[str, str]], *options: str, **variables: object) -> str:
    """Run a playbook with these kube_registries, and return its most verbose output."""
    variables["kube_registries"] = {
        name: {key: text.encode() if key in ("password", "client_key") else text for key, text in entry.items()}
        for name, entry in settings.items()
    }
    variables |= {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    variables |= {"kube_version": RELEASE.kubernetes, "kube_node_ip": "192.0.2.11"}
    inventory = {"kube_control_plane": {"hosts": {"cp1": variables}}, "kube_node": {"hosts": {"cp1": {}}}}
    (root / "inventory.yml").write_text(yaml.dump(inventory, Dumper=VaultDumper))
    (root / "key").write_text("key")
    command = [tool("ansible-playbook"), "-i", f"{root}/inventory.yml", f"--vault-password-file={root}/key"]
    environment = {**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_STDOUT_CALLBACK": "default"}
    done = subprocess.run(
        [*command, "-vvvv", "--diff", *options, str(playbook)],
        env=environment,
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    return done.stdout + done.stderr


def playbook_below(root: Path, name: str, tasks: list[object]) -> Path:
    """A playbook that uses ROOT/etc instead of /etc, and stand-ins for systemd and containerd."""
    role = shutil.copytree(ROOT / "roles/container_runtime", root / "roles/container_runtime", dirs_exist_ok=True)
    for program, script in (("systemctl", SYSTEMCTL), ("containerd", "")):
        (root / program).write_text(f"#!/bin/sh\n{script}\n")
        (root / program).chmod(0o755)
    (root / "systemd.py").write_text(JOURNAL)
    environment = {"PATH": f"{root}:{os.environ['PATH']}", "PYTHONPATH": str(root)}
    playbook = root / name
    playbook.write_text(
        yaml.safe_dump([{"hosts": "all", "gather_facts": False, "environment": environment, "tasks": tasks}])
    )
    for path in (playbook, role / "vars/main.yml"):
        path.write_text(path.read_text().replace("/etc/", f"{root}/etc/"))
    return playbook


def test_add_change_remove_and_reset(served: Registries, tmp_path: Path) -> None:
    role = playbook_below(tmp_path, "role.yml", [{"import_role": {"name": "container_runtime"}}])
    tasks = yaml.safe_load((ROOT / "roles/reset/tasks/main.yml").read_text())
    reset = playbook_below(tmp_path, "reset.yml", [task for task in tasks if "quorum.kubernetes.host_config" in task])
    etc, (basic, token, certificate) = tmp_path / "etc/containerd", (served.names[kind] for kind in KINDS)
    mirrors = {"private.example": [f"https://{basic}"], "public.example": ["https://mirror.example"]}

    log = play(tmp_path, role, served.settings, "--check", kube_registry_mirrors=mirrors)
    assert not etc.exists()
    log += play(tmp_path, role, served.settings, kube_registry_mirrors=mirrors)
    assert "E2425" not in log
    assert {path.parent.name for path, text in files(etc).items() if AUTH in text} == {basic, token, "private.example"}
    assert [path.parent.name for path in files(etc) if path.stat().st_mode & 0o077] == ["public.example"]
    assert "changed=0" in play(tmp_path, role, served.settings, kube_registry_mirrors=mirrors)

    # The module is not told the previous secrets, but must hide them too.
    other = issue("other")
    changed = {
        basic: served.settings[basic] | {"password": "another"},
        certificate: served.settings[certificate] | {"client_cert": other.certificate_pem, "client_key": other.key_pem},
    }
    log += play(tmp_path, role, changed, kube_registry_mirrors=mirrors)
    assert {path.name for path in etc.glob("certs.d/*")} == {basic, certificate, *mirrors}

    manual = etc / "certs.d" / basic / "ca.crt"
    manual.write_text("unmanaged")
    log += play(tmp_path, reset, {}, reset_node=True)
    assert set(files(etc)) == {manual, etc / "certs.d/public.example/hosts.toml"}

    for text in (log, (tmp_path / "systemd.py.log").read_text()):
        assert "quorum-client.pem" in text
        assert [secret for secret in secrets({"kube_registries": served.settings}) if secret in text] == []


@pytest.mark.parametrize("kind", KINDS)
def test_digests_come_from_a_private_registry(served: Registries, kind: str) -> None:
    urls = [[f"https://{served.names[kind]}/v2/pause/manifests/{RELEASE.pause}"]]
    assert digests(urls) == [""]
    assert digests(urls, parse(served.settings)) == [served.digest]


def test_downloads_uses_private_mirrors_and_names_one_that_rejects(served: Registries, tmp_path: Path) -> None:
    basic, token = served.names["basic"], served.names["token"]
    settings = {**served.settings, basic: served.settings[basic] | {"username": "nobody"}}
    mirrors = {"_default": [f"https://{basic}", f"https://{token}"]}
    log = play(tmp_path, ROOT / "playbooks/downloads.yml", settings, kube_registry_mirrors=mirrors)
    lines = log.splitlines()
    assert [f"registry.k8s.io/pause:{RELEASE.pause}", served.digest] in map(str.split, lines)
    assert [basic in line for line in lines if "HTTP 401" in line] == [True]
    assert [secret for secret in secrets({"kube_registries": settings}) if secret in log] == []
