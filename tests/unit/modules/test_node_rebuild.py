# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A rebuild moves all derived state aside, and nothing else."""

import contextlib
import subprocess
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import services
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import node_state
from ansible_collections.quorum.kubernetes.plugins.modules import node_rebuild
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

STATE = {
    "var/lib/containerd/io.containerd.metadata.v1.bolt/meta.db",
    "var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/metadata.db",
    "var/lib/kubelet/cpu_manager_state",
    "var/lib/kubelet/actuated_pods_state",
    "var/lib/kubelet/device-plugins/kubelet_internal_checkpoint",
    "var/lib/cni/networks/cbr0/10.244.1.2",
    "var/lib/cni/results/cbr0-1f-eth0",
}
KEPT = {
    "var/lib/etcd/member/snap/db",
    "var/lib/containerd/local-path/pvc-1/rows",
    "var/lib/kubelet/config.yaml",
    "var/lib/kubelet/kubeadm-flags.env",
    "var/lib/kubelet/pods/1f/volumes/kubernetes.io~empty-dir/cache/game_state",
    "var/lib/kubelet/plugins/kubernetes.io/csi/driver/1f/vol_data.json",
    "var/lib/kubelet/seccomp/profile.json",
    "var/lib/cni/networks/podman/10.88.0.2",
}
PARAMS = {"images": {"images": ["registry.example.com/pause:1"]}, "rollout": {}}
NODE = {"name": "w1", "kubeletExtraArgs": [{"name": "node-ip", "value": "192.0.2.7"}]}
PARAMS["documents"] = [{"kind": "InitConfiguration", "nodeRegistration": NODE}]
ROTATING = ("etc/kubernetes/kubelet.conf", "    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem\n")
NODE_SUBJECT = "/O=system:nodes/CN=system:node:w1"


@pytest.fixture
def host(tmp_path, monkeypatch):
    def write(name, text="x\n"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)

    def files():
        return {str(path.relative_to(tmp_path)) for path in tmp_path.glob("var/**/*") if path.is_file()}

    for name in STATE | KEPT:
        write(name)
    write("etc/cni/net.d/87-podman.conflist", '{"name": "podman"}')
    write("etc/kubernetes/kubelet.conf", "client-certificate-data: eA==")
    runner = FakeRunner().on("systemctl")
    lock = SimpleNamespace(sequence=lambda _seconds: contextlib.nullcontext())
    monkeypatch.setattr(node_rebuild, "LongCommand", lambda _runner: lock)
    monkeypatch.setattr(node_rebuild, "pull_missing", lambda *_arguments, **_options: runner.run(["pull"]))
    monkeypatch.setattr("os.sync", lambda: None)

    def rebuild(check_mode=False):
        return node_rebuild.rebuild(runner, Disk(str(tmp_path)), PARAMS, check_mode)

    return SimpleNamespace(write=write, files=files, runner=runner, rebuild=rebuild)


def test_the_state_is_moved_and_nothing_is_deleted(host):
    directories = host.rebuild()["directories"]
    assert directories == [f"/var/lib/{name}/quorum-damaged" for name in ("cni", "containerd", "kubelet")]
    moved = {name for name in host.files() if "/quorum-damaged/" in name}
    assert (host.files() - moved, len(moved)) == (KEPT, len(STATE))
    assert host.runner.lines()[-3:] == [
        "systemctl restart containerd.service",
        "pull",
        "systemctl start kubelet.service",
    ]


def test_a_second_rebuild_keeps_what_the_first_has_moved(host):
    host.rebuild()
    before = host.files()
    host.write("var/lib/containerd/io.containerd.new/db")
    host.rebuild()
    assert before < host.files()


def test_a_relocated_root_is_rebuilt(host):
    host.write("etc/containerd/config.toml", 'root = "/var/data/containerd"')
    host.write("var/data/containerd/io.containerd.metadata.v1.bolt/meta.db")
    assert "/var/data/containerd/quorum-damaged" in host.rebuild()["directories"]


def test_check_mode_runs_nothing(host):
    assert host.rebuild(check_mode=True)["changed"]
    assert (host.files(), host.runner.calls) == (STATE | KEPT, [])


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("proc/77/cgroup", "0::/kubepods/burstable/pod1f/2e"),
        ("run/containerd/io.containerd.runtime.v2.task/moby/2e/init.pid", "77"),
    ],
)
def test_nothing_is_moved_under_a_running_container(host, name, text):
    host.write(name, text)
    with pytest.raises(QuorumError) as raised:
        host.rebuild()
    assert (raised.value.code, host.files()) == ("E2120", STATE | KEPT)


@pytest.mark.parametrize(("error", "is_guarded"), [("", True), ("timed out", False)])
def test_only_a_serving_etcd_member_waits_for_the_quorum_rule(host, monkeypatch, error, is_guarded):
    def refuse(_flags, _timeout):
        raise QuorumError("E2305", "no quorum", "")

    flags = (
        "spec:\n  containers:\n  - command:\n    - --name=cp1\n    - --advertise-client-urls=https://10.0.0.1:2379\n"
    )
    host.write("etc/kubernetes/manifests/etcd.yaml", flags)
    members = [{"name": "cp1", "error": error}, {"name": "cp2", "error": ""}]
    monkeypatch.setattr(node_rebuild.client, "describe", lambda *_arguments: {"members": members})
    monkeypatch.setattr(node_rebuild.membership, "prepare_pod_stop", refuse)
    with pytest.raises(QuorumError) if is_guarded else contextlib.nullcontext():
        host.rebuild()
    assert (host.runner.calls == []) == is_guarded


def test_a_panic_is_quoted_despite_its_stack_trace():
    frames = "go.etcd.io/bbolt.(*Tx).page(0xc0, {0x1})\n\t/go/bbolt/tx.go:534 +0x79\n" * 300
    log = f"panic: invalid page type\n\ngoroutine 1 [running]:\n{frames}created by main.run in goroutine 1\n"
    assert services.log_tail(FakeRunner().on("journalctl", Result(0, log)), "containerd") == "panic: invalid page type"


def test_a_truncated_certificate_gives_way_to_its_predecessor(host, tmp_path):
    pki = tmp_path / "var/lib/kubelet/pki"
    host.write(*ROTATING)
    argv = ["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", NODE_SUBJECT, "-keyout", "/dev/stdout"]
    pair = subprocess.run(argv, capture_output=True, text=True, check=True).stdout
    for name, text in (("2025", pair), ("2026", pair), ("2027", pair[:-99])):
        host.write(f"{pki}/kubelet-client-{name}.pem", text)
    (pki / "kubelet-client-current.pem").symlink_to("kubelet-client-2027.pem")
    assert host.rebuild()["unsigned_certificate"] == ""
    assert (pki / "kubelet-client-current.pem").readlink().name == "kubelet-client-2026.pem"
    assert not (pki / "kubelet-client-2027.pem").exists()


def test_a_new_key_stays_unsigned_until_a_control_plane_has_signed_it(host, tmp_path):
    host.write(*ROTATING)
    first, second = (node_state.restore_client_certificate(SubprocessRunner(), Disk(str(tmp_path))) for _ in range(2))
    assert (first, "BEGIN CERTIFICATE" in first, "KEY" in first) == (second, True, False)
    assert (tmp_path / "var/lib/kubelet/pki/kubelet-client-current.pem").stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize("text", ["", 'A="--node-ip=192.0', "\0\0\0\n"])
def test_damaged_kubelet_files_are_generated_again(host, tmp_path, monkeypatch, text):
    monkeypatch.setattr(node_rebuild.reconfiguration.Host, "kubelet_file", lambda *_arguments: "kind: new\n")
    expected = {
        "config.yaml": "kind: new\n",
        "kubeadm-flags.env": 'KUBELET_KUBEADM_ARGS="--hostname-override=w1 --node-ip=192.0.2.7"\n',
    }
    for name in expected:
        host.write(f"var/lib/kubelet/{name}", text)
    host.rebuild()
    kubelet = tmp_path / "var/lib/kubelet"
    assert {name: (kubelet / name).read_text() for name in expected} == expected
    assert [path.read_text() for path in kubelet.glob("quorum-damaged/*/config.yaml")] == [text]
