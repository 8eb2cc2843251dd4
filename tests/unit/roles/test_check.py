"""check.yml end to end, with a fake ssh."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources.inventory_reader import SECRET_VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tests.support.inspection import bundles
from tests.support.runs.forkserver import ENVIRONMENT, ansible_playbook
from tools.collection_link import ROOT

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
# On cp1, check_info returns no facts, and support_info returns the file next to this script.
SSH_WITH_LOGS = """#!/bin/sh
case "$*" in *192.0.2.11*) ;;
  *) cat >/dev/null; echo 'ssh: connect to host port 22: No route to host' >&2; exit 255;; esac
if grep -a modules.support_info >/dev/null; then cat "$0.json"; else echo '{"host": {}}'; fi
"""
SLOW_PAYLOAD = """import time
from ansible.plugins import action
from ansible.plugins.callback import CallbackBase as CallbackModule
build = action.modify_module
action.modify_module = lambda *args, **options: time.sleep(5) or build(*args, **options)
"""


def prepare(folder: Path, script: str) -> list[str]:
    """Write an inventory whose ssh is this script, and return the arguments of ansible-playbook."""
    ssh = folder / "ssh"
    ssh.write_text(script, encoding="utf-8")
    ssh.chmod(0o755)
    folder.joinpath("inventory.ini").write_text(INVENTORY.format(ssh=ssh), encoding="utf-8")
    return ["-i", str(folder / "inventory.ini"), str(ROOT / "playbooks/check.yml")]


def check(folder: Path, *options: str, script: str = SSH) -> subprocess.CompletedProcess[str]:
    """Run the playbook on unreachable hosts."""
    return ansible_playbook(folder, *prepare(folder, script), *options, ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"))


def test_unreachable_hosts_are_a_finding_and_not_an_ansible_failure(tmp_path: Path) -> None:
    report, page = tmp_path / "report.json", tmp_path / "page.html"
    done = check(tmp_path, "-e", f"kube_check_json={report}", "-e", f"kube_check_page={page}")
    assert done.returncode == 2, done.stdout + done.stderr
    first, _why, fix = done.stdout.splitlines()[:3]
    # etcd's state is unknown: it may be healthy behind a broken network.
    assert first == "error    HostsAnswer  cp1, cp2, cp3, w1, lb1: unreachable: No route to host."
    assert "ansible_host" in fix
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


def test_a_support_bundle_is_written_despite_errors_and_has_no_secret_of_the_inventory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings, planted = bundles.secret_settings(tmp_path)
    names = [name for name in SECRET_VARIABLES if name not in settings]
    for path in ROOT.glob("roles/*/meta/argument_specs.yml"):
        options = yaml.safe_load(path.read_text())["argument_specs"]["main"].get("options") or {}
        names += [name for name, option in options.items() if option.get("no_log")]
    planted += map(bundles.canary, [*names, "vault", "environment", "prompt"])
    monkeypatch.setenv("KUBE_BACKUP_PASSPHRASE", bundles.canary("environment"))
    monkeypatch.setenv("ANSIBLE_LOCAL_TEMP", str(tmp_path / "spool"))
    settings.update(kube_no_proxy="{{ in_vault }}", ansible_become=False, ansible_python_interpreter="python3")
    files = {
        "group_vars/all/settings.yml": json.dumps(settings),
        "group_vars/all/vault.yml": VaultLib()
        .encrypt(f"in_vault: {bundles.canary('vault')}", VaultSecret(b"x"))
        .decode(),
        "host_vars/w1.yml": json.dumps({name: f"{{{{ '{bundles.canary(name)}' }}}}" for name in names}),
        "vault-password": "x",
        "become-password": bundles.canary("prompt"),
        "ssh.json": json.dumps({"files": {"kubelet.log": "".join(f"saw {one} here\n" for one in planted)}}),
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o600)
    passwords = [f"--{name}-file={tmp_path / name}" for name in ("vault-password", "become-password")]
    options = ("-vvv", "--limit=cp1,cp2", f"-ekube_support_bundle={tmp_path}/bundle", *passwords)
    # Not a fork, because Ansible removes its temporary directory only when the interpreter exits.
    argv = ["ansible-playbook", *prepare(tmp_path, SSH_WITH_LOGS), *options]
    environment = {**os.environ, **ENVIRONMENT, "HOME": str(tmp_path), "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")}
    done = subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300, check=False)
    assert (done.returncode, (tmp_path / "bundle").exists()) == (2, True), done.stdout[-3000:] + done.stderr
    content = bundles.read(tmp_path / "bundle")
    assert content["hosts/cp1/kubelet.log"] == "saw (hidden) here\n" * len(planted)
    assert content["hosts/cp2/error.txt"] == "No route to host\n"
    assert json.loads(content["report.json"])["state"] == "error"
    assert [one for one in planted if one in f"{content}{done.stdout}{done.stderr}"] == []
    assert list((tmp_path / "spool").iterdir()) == []


def test_the_path_of_a_support_bundle_is_checked_before_any_connection(tmp_path: Path) -> None:
    done = check(
        tmp_path, f"-ekube_support_bundle={tmp_path}/missing/a", script='#!/bin/sh\ntouch "$0.ran"\nexit 255\n'
    )
    assert (done.returncode, done.stdout.count("E2701")) == (2, 1), done.stdout + done.stderr
    assert not (tmp_path / "ssh.ran").exists()


def test_the_time_of_a_busy_controller_is_not_the_hosts(tmp_path: Path) -> None:
    (tmp_path / "callback_plugins").mkdir()
    (tmp_path / "callback_plugins/slow.py").write_text(SLOW_PAYLOAD)
    task = {"quorum.kubernetes.check_info": {"timeout": 4}, "register": "info", "failed_when": "'host' not in info"}
    play = {"hosts": "cp1", "gather_facts": False, "vars": {"ansible_python_interpreter": "python3"}, "tasks": [task]}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    done = ansible_playbook(tmp_path, *prepare(tmp_path, SSH_WITH_LOGS)[:2], "play.yml", ANSIBLE_PIPELINING="true")
    assert done.returncode == 0, done.stdout + done.stderr
