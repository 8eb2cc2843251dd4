# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A reset removes Kubernetes' leftovers in a resumable order, and preserves unmanaged files."""

from __future__ import annotations

import fcntl
import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD, DOCKER
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import cleanup
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.long_command import FakeLongCommand
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.network.test_firewall_leftovers import SAVED

LINKS = json.dumps(
    [
        {"ifname": "lo"},
        {"ifname": "eth0"},
        {"ifname": "cni0"},
        {"ifname": "flannel.1"},
        {"ifname": "veth1", "master": "cni0"},
        {"ifname": "veth9", "master": "docker0"},
    ]
)


def mounted(host: Host, points: list[str]) -> None:
    """Set the host's mount points."""
    host.write("/proc/self/mounts", "".join(f"t {point} t rw 0 0\n".replace("b c", "b\\040c") for point in points))


def used_host(root: Path) -> Host:
    """A worker with Kubernetes files and unmanaged files."""
    host = Host(root).worker()
    for path in (
        "/etc/cni/net.d/10-flannel.conflist",
        "/etc/cni/net.d/87-podman.conflist",
        "/var/lib/cni/results/a",
    ):
        host.write(path)
    host.write("/etc/kubernetes/audit-policy.yaml")
    return host


def programs() -> FakeRunner:
    """A runner that fakes the host's commands."""
    runner = FakeRunner().on("kubeadm version").on("ip link delete").on("iptables-restore").on("nft delete")
    runner.on("ip -json link", Result(0, LINKS)).on("iptables-save", Result(0, SAVED)).on("ip6tables-save")
    return runner.on("nft list tables", Result(0, "table ip kube-proxy\ntable inet mine\n"))


def clean(runner: FakeRunner, disk: Disk, command: FakeLongCommand | None = None) -> list[str]:
    """Remove the leftovers, and return their description."""
    found = cleanup.find(runner, disk)
    cleanup.reset(runner, disk, command or FakeLongCommand(), found, 60)
    return found.describe()


def test_a_reset_keeps_unmanaged_files(tmp_path: Path) -> None:
    host, runner, command = used_host(tmp_path), programs(), FakeLongCommand()
    assert clean(runner, host.disk, command)
    assert command.started == [cleanup.command(CONTAINERD)]
    assert host.files() == {"/etc/cni/net.d/87-podman.conflist", "/etc/kubernetes/audit-policy.yaml"}
    lines = runner.lines()
    assert "iptables-restore --noflush" in lines
    assert "ip link delete cni0" in lines and "nft delete table ip kube-proxy" in lines
    assert not [line for line in lines if "veth9" in line or "mine" in line or "etcd" in line]


def test_kubeadm_contacts_neither_the_cluster_nor_etcd() -> None:
    assert "--skip-phases=remove-etcd-member" in cleanup.command(CONTAINERD)
    assert "--kubeconfig=/nonexistent" in cleanup.command(CONTAINERD)


def test_it_works_without_kubeadm(tmp_path: Path) -> None:
    host, runner, command = used_host(tmp_path), FakeRunner(), FakeLongCommand()
    clean(runner, host.disk, command)
    assert not command.started
    assert "systemctl stop kubelet.service" in runner.lines()
    assert any(line.endswith("rmp --all --force") for line in runner.lines())


def test_mounts_are_removed_before_their_directories_and_deepest_first(tmp_path: Path) -> None:
    host = used_host(tmp_path)
    points = ["/x", "/var/lib/kubelet/a", "/var/lib/kubelet/a/b c"]

    def unmount(argv: list[str], _stdin: str | None) -> Result:
        points.remove(argv[-1])
        mounted(host, points)
        return Result(0)

    mounted(host, points)
    runner = FakeRunner().on("umount", unmount)
    clean(runner, host.disk)
    mounts = [call.argv[-1] for call in runner.calls if call.argv[0] == "umount"]
    assert mounts == ["/var/lib/kubelet/a/b c", "/var/lib/kubelet/a"]


def test_a_volume_is_unmounted_while_the_pods_that_serve_it_still_run(tmp_path: Path) -> None:
    host = used_host(tmp_path)
    mounted(host, ["/var/lib/kubelet/pods/uid/volumes/kubernetes.io~csi/pv/mount"])
    runner = programs().on("umount", lambda *_call: mounted(host, []) or Result(0)).on("pods --quiet", Result(0, "osd"))
    clean(runner.on("inspectp", Result(0, '{"network": "POD"}')), host.disk)
    steps = [word for call in runner.calls for word in call.argv if word in ("umount", "rmp")]
    assert steps[:2] == ["umount", "rmp"]


def test_volumes_are_unmounted_too_where_the_directory_is_a_link(tmp_path: Path) -> None:
    host = used_host(tmp_path)
    (tmp_path / "var/lib/kubelet").rename(tmp_path / "disk")
    (tmp_path / "var/lib/kubelet").symlink_to(tmp_path / "disk")
    mounted(host, [f"{tmp_path}/disk/pods/a/volume"])
    with pytest.raises(QuorumError, match="E2116 umount failed: target is busy"):
        clean(FakeRunner().on("umount", Result(1, "", "target is busy")), host.disk)


def test_other_mounts_in_a_directory_are_not_emptied(tmp_path: Path) -> None:
    host = used_host(tmp_path).write("/var/log/pods/archive/2026.log")
    mounted(host, ["/var/log/pods/archive"])
    with pytest.raises(QuorumError, match=r"E2117 .* /var/log/pods/archive is a mount point"):
        clean(programs(), host.disk)
    assert "/var/log/pods/archive/2026.log" in host.files()


def test_pod_cgroups_are_removed_from_every_hierarchy(tmp_path: Path) -> None:
    groups = tmp_path / "sys/fs/cgroup"
    for path in ("kubepods.slice/a.slice", "memory/kubepods.slice/a.slice/b.scope", "memory/system.slice"):
        (groups / path).mkdir(parents=True)
    runner = programs()
    removed = clean(runner, Host(tmp_path).disk)
    assert "control group /sys/fs/cgroup/memory/kubepods.slice" in removed
    assert "systemctl stop kubepods.slice" in runner.lines()
    assert sorted(str(path.relative_to(groups)) for path in groups.rglob("*")) == ["memory", "memory/system.slice"]


def test_pod_logs_are_removed(tmp_path: Path) -> None:
    host = used_host(tmp_path).write("/var/log/pods/kube-system_etcd/etcd/0.log")
    clean(programs(), host.disk)
    assert "/var/log/pods/kube-system_etcd/etcd/0.log" not in host.files()


def test_a_failed_kubeadm_reset_stops_before_anything_else_is_removed(tmp_path: Path) -> None:
    host = used_host(tmp_path)
    before = host.files()
    with pytest.raises(QuorumError, match="E2115 kubeadm reset failed: boom"):
        clean(programs(), host.disk, FakeLongCommand("exit-code", "error: boom\n"))
    assert host.files() == before


def test_etcd_data_is_removed_before_the_files_that_identify_its_owner(tmp_path: Path) -> None:
    host = used_host(tmp_path).write(f"{paths.ETCD_DATA}/member/wal/0.wal")
    runner = programs().on("crictl pods --label component=etcd", Result(0, "abc\n"))
    with pytest.raises(QuorumError, match="E2115"):
        clean(runner, host.disk, FakeLongCommand("exit-code", "error: killed\n"))
    assert paths.CA_CERTIFICATE in host.files() and f"{paths.ETCD_DATA}/member/wal/0.wal" not in host.files()
    stops = [line for line in runner.lines() if "stop" in line or "rmp" in line]
    assert stops[0] == "systemctl stop kubelet.service" and stops[1].endswith("rmp --force abc")


def test_data_of_an_etcd_service_stays(tmp_path: Path) -> None:
    host = used_host(tmp_path).write(f"{paths.ETCD_DATA}/member/wal/0.wal").write("/etc/systemd/system/etcd.service")
    clean(programs(), host.disk)
    assert f"{paths.ETCD_DATA}/member/wal/0.wal" in host.files()


def test_unmanaged_files_next_to_etcd_data_and_kubeconfigs_stay(tmp_path: Path) -> None:
    unowned = {f"{paths.ETCD_DATA}/lost+found/x", f"{paths.ETCD_DATA}/notes", f"{paths.KUBERNETES}/cloud.conf"}
    host = used_host(tmp_path).write(f"{paths.ETCD_DATA}/member/wal/0.wal").write(paths.ADMIN_CONF)
    for path in unowned:
        host.write(path)
    assert f"{paths.ETCD_DATA}/member" in clean(programs(), host.disk)
    assert {path for path in host.files() if "podman" not in path and "audit" not in path} == unowned


def test_containerd_is_started_first_since_kubeadm_only_warns_of_what_it_cannot_stop(tmp_path: Path) -> None:
    runner = programs()
    clean(runner, used_host(tmp_path).disk)
    lines = runner.lines()
    order = (
        "systemctl start containerd.service",
        "kubeadm version --output=short",
        "systemctl stop kubepods.slice",
    )
    assert [line for line in lines if line in order] == list(order)


def test_data_that_etcd_still_uses_are_not_touched(tmp_path: Path) -> None:
    """etcd keeps running, with a lock on its database, if containerd cannot be started."""
    host = used_host(tmp_path).write(f"{paths.ETCD_DATA}/member/snap/db")
    before, runner = host.files(), programs().on("crictl", Result(1, "", "connection refused"))
    with (tmp_path / f"{paths.ETCD_DATA}/member/snap/db".lstrip("/")).open() as held:
        fcntl.flock(held, fcntl.LOCK_EX)
        with pytest.raises(QuorumError, match="E2318 "):
            clean(runner, host.disk)
    assert "systemctl stop kubepods.slice" in runner.lines()
    assert host.files() == before


def test_a_host_on_which_pods_still_listen_is_not_called_clean(tmp_path: Path) -> None:
    host = used_host(tmp_path).write("/proc/7/cgroup", "0::/kubepods.slice/kubepods-pod1.slice/cri-1.scope\n")
    host.write("/proc/8/cgroup", "0::/system.slice/haproxy.service\n")
    server = 'LISTEN 0 4096 *:6443 *:* users:(("kube-apiserver",pid=7,fd=3))\n'
    runner = programs().on("ss", Result(0, server + 'LISTEN 0 9 *:8443 *:* users:(("haproxy",pid=8,fd=3))\n'))
    with pytest.raises(QuorumError, match=r"E2120 .* reset: kube-apiserver on port 6443\. Fix"):
        clean(runner, host.disk)
    assert paths.KUBELET_CONF in host.files()


def test_a_pod_with_a_leaked_containerd_task_is_removed(tmp_path):
    left = {"task", "pod"}

    def remove(name):
        if name == "pod" and "task" in left:
            return Result(1, "", "cannot delete running task 4f3b: failed precondition")
        left.discard(name)
        return Result(0)

    runner = programs().on("ctr --namespace=k8s.io tasks list", Result(0, "4f3b\n"))
    runner.on("ctr --namespace=k8s.io tasks delete 4f3b", lambda *_: remove("task"))
    runner.on("crictl rmp --all --force", lambda *_: remove("pod"))
    clean(runner, used_host(tmp_path).disk)
    assert left == set()


def test_a_frozen_container_is_thawed_before_the_pods_are_killed(tmp_path):
    pod, foreign = (
        f"/sys/fs/cgroup/freezer/{name}.slice/cri-1.scope/freezer.state" for name in ("kubepods", "machine")
    )
    host, states = used_host(tmp_path).write(pod, "FROZEN\n").write(foreign, "FROZEN\n"), []
    runner = programs().on("systemctl stop kubepods.slice", lambda *_: states.append(host.disk.read(pod)) or Result(0))
    clean(runner, host.disk)
    assert (states[-1], host.disk.read(foreign)) == ("THAWED\n", "FROZEN\n")


def test_containers_of_other_networks_keep_their_addresses(tmp_path: Path) -> None:
    host = used_host(tmp_path).write("/etc/cni/net.d/87-podman.conflist", '{"cniVersion": "1.0.0", "name": "podman"}')
    foreign = {"/var/lib/cni/networks/podman/10.88.0.2", "/var/lib/cni/results/podman-abc-eth0"}
    for path in (*foreign, "/var/lib/cni/networks/cbr0/10.244.0.2", "/var/lib/cni/results/cbr0-abc-eth0"):
        host.write(path)
    clean(programs(), host.disk)
    assert {path for path in host.files() if path.startswith("/var/lib/cni")} == foreign
    assert cleanup.find(FakeRunner(), host.disk).describe() == []


def test_pods_stop_before_host_network_pods(tmp_path: Path) -> None:
    modes = {"agent": "NODE", "web": "POD"}
    runner = programs().on("crictl pods --quiet", Result(0, "agent\nweb\n")).on("crictl rmp")
    for pod, mode in modes.items():
        runner.on(f"inspectp {pod}", Result(0, json.dumps({"linux": {"options": {"network": mode, "pid": "POD"}}})))
    clean(runner, used_host(tmp_path).disk)
    lines = [line for line in runner.lines() if "rmp" in line or line.startswith(("systemctl stop", "kubeadm"))]
    assert lines[0] == "systemctl stop kubelet.service" and lines[1].endswith("rmp --force web")
    assert lines[2].startswith("kubeadm version")


CILIUM_AND_CALICO = """*filter
:INPUT ACCEPT [0:0]
:CILIUM_INPUT - [0:0]
:cali-INPUT - [0:0]
-A INPUT -m comment --comment "cilium-feeder: CILIUM_INPUT" -j CILIUM_INPUT
-A INPUT -m comment --comment "cali:Cz_u1IQiXIMmKD4c" -j cali-INPUT
-A INPUT -m comment --comment "cali:S93hcgKJrXEqnTfs" -m mark --mark 0x10000/0x10000 -j ACCEPT
-A INPUT -m comment --comment "calibre server" -j ACCEPT
COMMIT
"""


def test_leftovers_of_other_cnis_are_removed_and_unrelated_state_stays(tmp_path: Path) -> None:
    host = Host(tmp_path)
    foreign = {"/etc/cni/net.d/87-podman.conflist", "/opt/cni/bin/bridge", "/sys/fs/bpf/tc/globals/mine", "/run/mine"}
    for path in (*foreign, "/run/cilium/state/a", "/sys/fs/bpf/cilium/x", "/sys/fs/bpf/tc/globals/cilium_ct4_global"):
        host.write(path)
    for path in ("/opt/cni/bin/calico", "/var/lib/calico/mtu", "/etc/cni/net.d/05-cilium.conflist"):
        host.write(path)
    unowned = ("eth0", "lxcbr0", "calibre0")
    names = (*unowned, "lxc0123456789ab", "cilium_host", "cali0123456789a", "vxlan.calico")
    runner = FakeRunner().on("ip -json link", Result(0, json.dumps([{"ifname": name} for name in names])))
    runner.on("iptables-save", Result(0, CILIUM_AND_CALICO)).on("ip link delete").on("ip -4 route flush proto 80")
    runner.on("iptables-restore").on("ipset destroy cali40masq-ipam-pools").on("tc filter delete")
    runner.on("ipset list", Result(0, "cali40masq-ipam-pools\nmine\n"))
    runner.on("ip -4 route show proto 80", Result(0, "blackhole 10.244.1.0/26\n"))
    runner.on("tc qdisc show", Result(0, "qdisc clsact ffff: dev eth0 parent ffff:fff1\n"))
    program = "filter protocol all pref 1 bpf chain 0 handle 0x1 {}-eth0 direct-action not_in_hw id 5\n"
    runner.on("tc filter show dev eth0 ingress", Result(0, program.format("cil_from_netdev") + program.format("mine")))
    clean(runner, host.disk)
    assert host.files() == foreign
    deleted = [call.argv[-1] for call in runner.calls if call.argv[:3] == ["ip", "link", "delete"]]
    assert deleted == [name for name in names if name not in unowned]
    script = next(call.stdin or "" for call in runner.calls if call.argv[0] == "iptables-restore")
    assert [line.split('"')[1][:12] for line in script.splitlines() if line.startswith("-D")] == [
        "cilium-feede",
        "cali:Cz_u1IQ",
        "cali:S93hcgK",
    ]
    assert "tc filter delete dev eth0 ingress protocol all pref 1" in runner.lines()


@pytest.mark.parametrize(
    ("path", "key"),
    [(paths.KUBELET_INSTANCE_CONFIG, "containerRuntimeEndpoint"), ("/etc/crictl.yaml", "runtime-endpoint")],
)
def test_pods_are_removed_through_the_runtime_that_has_them(tmp_path: Path, path: str, key: str) -> None:
    host, runner, command = used_host(tmp_path), programs(), FakeLongCommand()
    host.write("/etc/crictl.yaml", f"runtime-endpoint: {CONTAINERD.cri_socket}\n")
    host.write(path, f"{key}: unix:///run/cri-dockerd.sock\n")
    clean(runner, host.disk, command)
    assert f"--cri-socket={DOCKER.cri_socket}" in command.started[0]
    assert {call.argv[2] for call in runner.calls if call.argv[0] == "crictl"} == {DOCKER.cri_socket}
    assert "systemctl start cri-docker.service" in runner.lines()
