# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A support bundle has the logs and events of a real cluster, but none of the secrets that were planted in them.

The journal keeps the planted keys, so this is the last step of a scenario.
"""

from __future__ import annotations

import base64
import json
import re
import shlex
from pathlib import Path

import pytest

from tests.support.clients.kube_api import KubeApi
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.inspection import bundles, leaks
from tests.support.runs.playbook import PlaybookRun
from tests.support.waiting import PATIENCE

# Keys are found by their content, independently of the collection's list of files.
KEYS = "grep -rlE 'PRIVATE KEY|key-data|EncryptionConfiguration' /etc/kubernetes /var/lib/kubelet/pki | xargs cat"
TOKENS = """
set -e
kubeadm token generate
kubeadm certs certificate-key
kubectl --kubeconfig /etc/kubernetes/admin.conf create token default
"""
PLANT = """
set -e
printf %s {text} >/run/planted
while read -r line; do
  printf 'MESSAGE=%s\\nOBJECT_SYSTEMD_UNIT=kubelet.service\\n' "$line" | logger --journald
done </run/planted
log=$(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log | head -n 1)
sed 's/^/2027-01-01T00:00:00Z stderr F /' /run/planted >>"$log"
rm /run/planted
journalctl --sync
"""
LOGS = ("journal/kubelet.log", "containers/etcd.1.log")


@pytest.fixture(scope="module")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("bundle")


@pytest.fixture(scope="module")
def planted(inventory: Inventory, api: KubeApi, directory: Path) -> list[str]:
    host = inventory.control_planes[0]
    settings, secrets = bundles.secret_settings(directory)
    settings["kube_backup_repository"] = ""  # the planted credentials would not open it
    (directory / "settings.json").touch(0o600)
    (directory / "settings.json").write_text(json.dumps(settings), encoding="utf-8")
    files = remote.output(host, KEYS)
    files += "".join(base64.b64decode(one).decode() for one in re.findall(r"client-key-data: (\S+)", files))
    keys = [body.split() for body in re.findall(r"PRIVATE KEY-----\n([^-]+)-----END", files)]
    assert len(keys) > 10
    secrets += [line for key in keys for line in key[-2:] if len(line) > 8]  # no pattern matches a short last line
    secrets += re.findall(r'\bsecret"?: "?([\w+/=]+)', files) + remote.output(host, TOKENS).split()
    text = "".join(f"planted {one} here\n" for one in secrets)
    remote.output(host, PLANT.format(text=shlex.quote(text)))
    name = {"name": "planted", "namespace": "kube-system"}
    event = {"apiVersion": "v1", "kind": "Event", "metadata": name, "involvedObject": name, "message": text}
    api.apply("/api/v1/namespaces/kube-system/events/planted", event)
    return secrets


def bundle(inventory: Inventory, directory: Path, planted: list[str], figure: Figure) -> dict[str, str]:
    """Write a bundle, search it and the verbose output for secrets, and return the first control plane's files."""
    path = directory / "support.tar.gz"
    path.unlink(missing_ok=True)
    options = (f"-ekube_support_bundle={path}", f"-e@{directory}/settings.json")
    with PlaybookRun(inventory.path, "check.yml", directory / "check.log", *options) as run:
        outcome = run.wait(timeout=120 * PATIENCE)
        assert path.exists(), run.tail()
    figure(f"check.yml with a support bundle: {outcome.seconds:.0f} s, {path.stat().st_size >> 10} KiB")
    assert path.stat().st_mode & 0o777 == 0o600
    content = bundles.read(path)
    for name, text in {**content, "the output": run.text()}.items():
        assert [one[:10] for one in planted if one in text] + list(leaks.in_text(text)) == [], name
    files = {name.removeprefix(f"hosts/{inventory.control_planes[0].name}/"): text for name, text in content.items()}
    for name in LOGS:
        assert files[name].count("(hidden) here") >= len(planted), name
    return files


def test_it_has_versions_and_events(inventory: Inventory, directory: Path, planted: list[str], figure: Figure) -> None:
    files = bundle(inventory, directory, planted, figure)
    assert files["api/events-kube-system.txt"].count("(hidden) here") == len(planted)
    assert f"kubelet {inventory.variable('kube_version')}" in files["versions.txt"]
    assert " Ready " in files["api/nodes.txt"]
    assert "RegisteredNode" in files["api/events-nodes.txt"]


def test_it_has_logs_without_the_api(inventory: Inventory, directory: Path, planted: list[str], figure: Figure) -> None:
    stop = "systemctl stop kubelet && crictl ps --quiet --name kube-apiserver | xargs crictl stop"
    try:
        remote.on_all(inventory.control_planes, stop)
        files = bundle(inventory, directory, planted, figure)
    finally:
        remote.on_all(inventory.control_planes, "systemctl start kubelet")
    assert json.loads(files["report.json"])["state"] == "error"
    assert "refused" in files["api/nodes.txt"]
    assert files["containers/kube-apiserver.1.log"]
