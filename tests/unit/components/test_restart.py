"""The restart of static pods that reconfiguration, renewal and rotation share."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components.restart import Restart
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner

ALL = ["kube-scheduler", "kube-apiserver", "etcd"]
EARLIER_RESTARTS = 7


class Node:
    """A container starts every 10 s after the stop. The scheduler's first `exits` containers exit with `error`."""

    def __init__(self, root, exits=0, error="", down=()):
        self.exits, self.down, self.clock, self.graces = exits, down, FakeClock(), {}
        self.runner = FakeRunner().on("crictl ps", self._ps).on("crictl stop", self._stop)
        self.runner.on("crictl inspect", Result(0, json.dumps({"status": {"exitCode": 1, "message": error}})))
        self.restart = Restart(self.runner, Disk(str(root)), 300, self.clock.sleep, self.clock)

    def run(self, names, problems=list):
        self.restart.stop(names)
        self.restart.wait(names, problems)

    def _stop(self, argv, _stdin):
        self.graces[argv[-1].split()[0]] = int(argv[-2])
        return Result(0)

    def _ps(self, argv, _stdin):
        containers = [self._container(name) for name in ALL]
        listed = [one for one in containers if "--all" in argv or one["state"] == "CONTAINER_RUNNING"]
        return Result(0, json.dumps({"containers": listed}))

    def _container(self, name):
        exits = self.exits if name == "kube-scheduler" else 0
        starts = min(int(sum(self.clock.slept) / 10), exits + 1)
        has_exited = starts <= exits if starts else name in self.down
        return {
            "id": f"{name} {starts}",
            "metadata": {"name": name, "attempt": EARLIER_RESTARTS + starts},
            "labels": {"io.kubernetes.pod.namespace": "kube-system"},
            "state": "CONTAINER_EXITED" if has_exited else "CONTAINER_RUNNING",
        }


def test_components_stop_in_order_and_old_containers_do_not_count(tmp_path):
    node = Node(tmp_path)
    node.run(ALL)
    assert list(node.graces.items()) == [("kube-scheduler", 5), ("kube-apiserver", 5), ("etcd", 30)]
    assert sum(node.clock.slept) == 10


@pytest.mark.parametrize("down", [(), ("etcd",)])
def test_the_kubelet_restarts_only_to_end_a_backoff(tmp_path, down):
    node = Node(tmp_path, down=down)
    node.run(ALL)
    assert ("systemctl restart kubelet.service" in node.runner.lines()) is bool(down)


@pytest.mark.parametrize(
    ("names", "error", "tolerated"),
    [(ALL[:1], "invalid file", 0), (ALL, "invalid file", 1), (ALL[:1], "connection refused", 2)],
)
def test_a_crash_loop_fails_early_whatever_the_earlier_restart_count(tmp_path, names, error, tolerated):
    Node(tmp_path, tolerated, error).run(names)
    with pytest.raises(QuorumError, match=f"E2574 kube-scheduler .*{error}"):
        Node(tmp_path, tolerated + 1, error).run(names)


def test_the_readiness_test_must_pass(tmp_path):
    with pytest.raises(QuorumError, match=r"E2572 .*not ready.*bad key"):
        Node(tmp_path, error="bad key").run(["etcd"], lambda: ["not ready"])
