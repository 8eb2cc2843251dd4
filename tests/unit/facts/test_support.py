"""What a host contributes to a support bundle."""

from __future__ import annotations

import base64
import json
import threading
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backup_keys, snapshot_timer
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import kubespray
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import secret_encryption
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import support
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import runtime
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import docker
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from hypothesis import given
from hypothesis import strategies as st

from tests.support.inspection.bundles import canary

SECRET = canary("host")
PEM = f"-----BEGIN PRIVATE KEY-----\n{SECRET}\n-----END PRIVATE KEY-----\n"
LOGIN = base64.b64encode(f"robot:{SECRET}".encode()).decode()
KEY_FILES = {
    **{path: PEM for path in paths.ALL_FILES if path.endswith((".key", ".pem"))},
    **{f"{directory}/ca.key": PEM for directory in (paths.EXTERNAL_ETCD_PKI, paths.ROTATION, kubespray.ETCD_PKI)},
    **dict.fromkeys(paths.KUBECONFIGS, f"client-key-data: {base64.b64encode(PEM.encode()).decode()}\n"),
    **dict.fromkeys((secret_encryption.PATH, "/srv/encryption.yaml"), f"- name: key1\n  secret: {SECRET}\n"),
    **dict.fromkeys((backup_keys.KUBELET_SERVING, f"{docker.REGISTRIES}/ghcr.io/client.key"), PEM),
    paths.BOOTSTRAP_CONF: f"token: {SECRET}\n",
    snapshot_timer.PATHS.settings: json.dumps({"ssh_key": PEM}),
    runtime.CONTAINERD.config: f'password = "{SECRET}"\n',
    runtime.DOCKER.credentials: json.dumps({"auths": {"ghcr.io": {"auth": LOGIN}}}),
    docker.PROXY: f'HTTPS_PROXY="http://robot:{SECRET}@proxy"\n',
    "/etc/containerd/certs.d/ghcr.io/hosts.toml": f'Authorization = "Basic {LOGIN}"\n',
    "/srv/tokens.csv": f"{SECRET},robot,1\n",
}
MANIFEST = """
- --advertise-address=192.0.2.11
- --secure-port=6443
- --encryption-provider-config=/srv/encryption.yaml
- --token-auth-file=/srv/tokens.csv
"""
ETCD_LOG = "/var/log/pods/kube-system_etcd-cp1_1/etcd/0.log"


def collect(root: Path, runner: FakeRunner, files: dict[str, str], timeout: int = 60) -> dict[str, str]:
    for name, text in {paths.API_SERVER_MANIFEST: MANIFEST, **files}.items():
        (root / name[1:]).parent.mkdir(parents=True, exist_ok=True)
        (root / name[1:]).write_text(text)
    return support.collect(runner, Disk(str(root)), support.HOST_BYTES, timeout)


def events(message: str, position: str = "") -> Result:
    page = {"metadata": {"continue": position}, "items": [{"involvedObject": {}, "message": message}]}
    return Result(0, json.dumps(page))


@pytest.mark.parametrize("path", KEY_FILES)
def test_the_secret_in_a_key_file_does_not_leave_the_host(tmp_path: Path, path: str) -> None:
    line = f"saw {SECRET} here\n"
    runner = FakeRunner().on("journalctl", Result(0, line)).on("kubectl get --raw", events(line))
    logs = {ETCD_LOG: f"T stderr P {line[:12]}\nT stderr F {line[12:]}", support.FILES["kubeadm.log"]: line}
    items = collect(tmp_path, runner, {path: KEY_FILES[path], **logs})
    assert SECRET not in str(items)
    for name in ("journal/kubelet.log", "containers/etcd.1.log", "api/events-nodes.txt", "kubeadm.log"):
        assert "saw (hidden) here" in items[name]


def test_other_logs_and_configuration_files_are_left_out(tmp_path: Path) -> None:
    others = [ETCD_LOG.replace("kube-system", "shop"), ETCD_LOG.replace("etcd", "vault"), *KEY_FILES]
    assert "private" not in str(collect(tmp_path, FakeRunner(), dict.fromkeys(others, "private\n")))


def test_a_failed_or_hanging_command_costs_only_its_item(tmp_path: Path) -> None:
    finished = threading.Event()
    runner = FakeRunner().on("kubectl", Result(1, "", "refused")).on("df", lambda *_: Result(finished.wait()))
    items = collect(tmp_path, runner, {ETCD_LOG: "T stderr F no leader\n"}, timeout=2)
    finished.set()
    assert items["api/nodes.txt"] == items["api/events-nodes.txt"] == "refused"
    assert "timed out" in items["disks.txt"]
    assert items["containers/etcd.1.log"] == "T no leader\n"


def test_endless_events_and_long_logs_are_limited(tmp_path: Path) -> None:
    runner = FakeRunner().on("kubectl get --raw", events("again", "next"))
    items = collect(tmp_path, runner, {ETCD_LOG: "T stderr F old\n" * 100_000 + "T stderr F new\n"})
    assert items["api/events-nodes.txt"].endswith("again\n(further events omitted)\n")
    log = items["containers/etcd.1.log"]
    assert len(log) <= support.ITEM_BYTES
    assert list(dict.fromkeys(log.splitlines(keepends=True))) == [support.TRUNCATED, "T old\n", "T new\n"]


@given(st.dictionaries(st.text("ab"), st.text("aé\n", min_size=20)), st.integers(0, 200))
def test_items_fit_by_losing_whole_lines_from_their_start(items: dict[str, str], limit: int) -> None:
    fitted = support.fit(items, limit)
    assert len("".join(fitted.values()).encode()) <= limit
    for name, text in items.items():
        rest = fitted[name].removeprefix(support.TRUNCATED)
        assert not rest or f"\n{text}".endswith(f"\n{rest}")
