# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Without a drain, pods still stop gracefully, in parallel, and before what they depend on."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace

from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption.containerd import Swap
from ansible_collections.quorum.kubernetes.plugins.module_utils._components.static_pods import Containers
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.pod_shutdown import PodShutdown, unmount
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner

POD_MOUNT = "/var/lib/kubelet/pods/uid-db/volumes/kubernetes.io~csi/pv/mount"
SUB_PATH = "/var/lib/kubelet/pods/uid-db/volume-subpaths/pv/db/0"
GLOBAL_MOUNT = (
    "/var/lib/kubelet/plugins/kubernetes.io/csi/driver.longhorn.io/0123456789abcdef0123456789abcdef/globalmount"
)
TOKEN = "/var/lib/kubelet/pods/uid-web/volumes/kubernetes.io~projected/token"


class Node:
    def __init__(self, root, mounts=()):
        (root / "proc/self").mkdir(parents=True)
        (root / "proc/self/mounts").write_text("".join(f"device {path} ext4\n" for path in mounts))
        self.containers, self.sandboxes, self.clock, self.on_stop = {}, [], FakeClock(), lambda: None
        self.runner = FakeRunner().on("umount").on("exec", self._exec).on("stop", self._stop)
        self.runner.on("ps", lambda *_call: Result(0, json.dumps({"containers": list(self.containers.values())})))
        self.runner.on("pods", lambda *_call: Result(0, json.dumps({"items": self.sandboxes})))
        self.runner.on("inspectp", Result(0, '{"status": {"network": {"ip": "127.0.0.1"}}}'))
        self.shutdown = PodShutdown(self.runner, Disk(str(root)), ["crictl"], self.clock, self.clock.sleep)

    def add(self, name, uid="", hook=None, ports=(), **labels):
        labels["io.kubernetes.pod.uid"] = uid or f"uid-{name}"
        annotations = {
            "io.kubernetes.pod.terminationGracePeriod": "600",
            "io.kubernetes.container.ports": json.dumps(ports),
        }
        annotations.update({"io.kubernetes.container.preStopHandler": json.dumps(hook)} if hook else {})
        self.sandboxes.append({"id": f"pod-{name}", "labels": labels})
        container = {"id": name, "podSandboxId": f"pod-{name}", "metadata": {"name": name}}
        self.containers[name] = {**container, "labels": labels, "annotations": annotations}
        return self

    def steps(self):
        return [call.argv[-1] for call in self.runner.calls if call.argv[0] == "umount" or "stop" in call.argv]

    def _exec(self, _argv, _stdin):
        self.clock.sleep(50)
        return Result(1)

    def _stop(self, argv, _stdin):
        self.on_stop()
        del self.containers[argv[-1]]
        return Result(0)


def test_volumes_are_unmounted_after_their_users_and_before_their_servers(tmp_path):
    node = Node(tmp_path, [GLOBAL_MOUNT, TOKEN, POD_MOUNT, SUB_PATH])
    node.add("etcd", uid="hash").add("csi", **{"pod-template-generation": "1"}).add("storage").add("db")
    node.shutdown.stop_all_but_control_plane()
    assert node.steps() == ["db", SUB_PATH, POD_MOUNT, GLOBAL_MOUNT, "storage", "csi"]


def test_applications_stop_in_parallel_and_system_pods_keep_running(tmp_path):
    node = Node(tmp_path).add("kube-vip", uid="hash").add("coredns", **{"io.kubernetes.pod.namespace": "kube-system"})
    for index in range(20):
        node.add(f"app{index}")
    node.on_stop = threading.Barrier(20, timeout=20).wait
    node.shutdown.stop_applications()
    assert list(node.containers) == ["kube-vip", "coredns"]


def test_a_hook_counts_toward_the_grace_period_even_if_it_fails(tmp_path):
    node = Node(tmp_path).add("db", hook={"exec": {"command": ["pg_ctl", "-m", "fast"]}})
    node.shutdown.stop_applications()
    node.add("web", hook={"sleep": {"seconds": 900}}).shutdown.stop_applications()
    assert [line for line in node.runner.lines() if "--output" not in line] == [
        "crictl exec --sync --timeout=600 db pg_ctl -m fast",
        "crictl stop --timeout 550 db",
        "crictl stop --timeout 2 web",
    ]


def test_an_http_hook_is_sent_to_the_named_port(tmp_path):
    requests = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append((self.path, self.headers["X-Why"]))

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        hook = {"httpGet": {"path": "drain", "port": "admin", "httpHeaders": [{"name": "X-Why", "value": "stop"}]}}
        node = Node(tmp_path).add("web", hook=hook, ports=[{"name": "admin", "containerPort": server.server_port}])
        node.add("without-port", hook=hook).shutdown.stop_applications()
    assert (requests, node.containers) == ([("/drain", "stop")], {})


def test_only_a_remote_volume_is_unmounted_by_force():
    runner = FakeRunner().on("umount", Result(124, "", "umount timed out")).on("umount --force --lazy")
    assert (unmount(runner, POD_MOUNT), unmount(runner, TOKEN)) == ("", "umount timed out")


def test_a_containerd_swap_stops_the_api_server_and_etcd_last(tmp_path):
    node, system = Node(tmp_path), {"io.kubernetes.pod.namespace": "kube-system"}
    node.add("etcd", uid="a", **system).add("kube-apiserver", uid="b", **system).add("flannel", **system).add("db")
    swap = Swap.__new__(Swap)
    swap._runner, swap._disk = node.runner.on("pods --quiet").on("systemctl stop"), node.shutdown.disk
    swap._machine = SimpleNamespace(containers=Containers(node.runner), run=lambda *_argv: None)
    swap._stop()
    assert node.steps() == ["db", "flannel", "kube-apiserver", "etcd", "containerd"]
