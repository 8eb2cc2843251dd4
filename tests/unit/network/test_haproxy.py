"""Backend servers are drained and re-enabled without a reload. The last one is never drained."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import haproxy
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock

HEADER = "1\n# be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state srv_uweight\n"


class FakeHaproxy:
    """Three servers; one that is made ready is found up by its checks `delay` seconds later."""

    def __init__(self, *down: str, delay: float = 1.0) -> None:
        self.clock = FakeClock()
        self.commands: list[str] = []
        self._admin = {"cp1": 0, "cp2": 0, "cp3": 0}
        self._up_at = {name: 1e12 if name in down else 0.0 for name in self._admin}
        self._delay = delay

    def __call__(self, command: str) -> str:
        if command == "show servers state kube_api":
            rows = [
                f"3 kube_api {number} {name} 10.0.0.{number} {2 if self._up_at[name] <= self.clock() else 0} {admin} 1"
                for number, (name, admin) in enumerate(self._admin.items(), 1)
            ]
            return HEADER + "\n".join(rows)
        self.commands.append(command)
        name = command.split("kube_api/")[1].split()[0]
        if command.endswith("state drain"):
            self._admin[name] = 8
        elif command.endswith("state ready"):
            self._admin[name] = 0
            self._up_at[name] = max(self._up_at[name], self.clock() + self._delay)
        return ""

    def server(self, name: str = "cp1") -> haproxy.Server:
        """Return one of its servers."""
        return haproxy.Server(self, "kube_api", name, self.clock, self.clock.sleep)


def test_server_is_drained_and_re_enabled() -> None:
    balancer = FakeHaproxy()
    assert balancer.server().drain(3.0) is True
    assert balancer.commands == [
        "set server kube_api/cp1 state drain",
        "shutdown sessions server kube_api/cp1",
    ]
    assert balancer.clock.slept == [3.0]
    assert balancer.server().states()[0].serves is False
    assert balancer.server().ready(10) is True
    assert balancer.server().states()[0].serves is True


def test_drain_can_keep_open_connections() -> None:
    balancer = FakeHaproxy()
    assert balancer.server().drain(3.0, close_connections=False) is True
    assert balancer.commands == ["set server kube_api/cp1 state drain"]
    assert balancer.clock.slept == []


def test_drain_stops_old_workers() -> None:
    processes = "#<PID> <type>\n532 master\n# workers\n732 worker\n# old workers\n559 worker [was: 1]\n# programs\n\n"
    ended: list[int] = []
    server = replace(
        FakeHaproxy().server(), stop_old_workers=lambda: ended.extend(haproxy.old_workers(lambda _: processes))
    )
    server.drain(0)
    assert ended == [559]


def test_last_server_is_not_drained() -> None:
    balancer = FakeHaproxy("cp2", "cp3")
    assert balancer.server().drain(0) is False
    assert balancer.commands == []


def test_server_that_stays_down_is_an_error() -> None:
    balancer = FakeHaproxy("cp1")
    with pytest.raises(QuorumError, match=r"E2532 .* cp1 .* 5 s"):
        balancer.server().ready(5)


def test_zero_timeout_does_not_wait_for_the_server() -> None:
    balancer = FakeHaproxy("cp1")
    assert balancer.server().ready(0) is False
    assert balancer.clock.slept == []


def test_unknown_server_is_an_error() -> None:
    with pytest.raises(QuorumError, match="E2531 haproxy has no server cp9"):
        FakeHaproxy().server("cp9").drain(0)


def test_rejected_command_is_an_error() -> None:
    balancer = FakeHaproxy()
    server = balancer.server()
    server.send = lambda command: balancer(command) if command.startswith("show") else "Permission denied"
    with pytest.raises(QuorumError, match=r"E2533 .*Permission denied"):
        server.drain(0)


def test_unreachable_socket_is_an_error() -> None:
    with pytest.raises(QuorumError, match="E2530"):
        haproxy.connect("/nonexistent/admin.sock")("show servers state")


@pytest.mark.parametrize(("current", "old"), [(12, [11]), (11, []), (20, []), (99, [])])
def test_old_workers_are_found_without_a_master_socket(tmp_path, current: int, old: list[int]) -> None:
    for pid, parent in {5: 1, 6: 5, 10: 1, 11: 10, 12: 10, 13: 10, 20: 1}.items():
        (tmp_path / f"proc/{pid}").mkdir(parents=True)
        (tmp_path / f"proc/{pid}/stat").write_text(f"{pid} (haproxy) S {parent}{' 0' * 17} {pid}")
    assert haproxy.older_siblings(lambda _command: f"Name: HAProxy\nPid: {current}\n", Disk(str(tmp_path))) == old


@pytest.mark.parametrize(
    ("before", "marked"),
    [({"cp1": 2, "cp2": 0}, ["cp2", "cp3"]), ({"cp1": 0}, []), ({"removed": 2}, [])],
)
def test_new_and_failed_servers_stay_down_after_a_reload_if_another_is_healthy(before, marked):
    new, pids = FakeHaproxy(), [1, 1, 2]

    def send(command):
        if command == "show info":
            return f"Pid: {pids.pop(0)}"
        old = HEADER + "\n".join(f"3 kube_api 1 {name} 10.0.0.1 {state} 0 1" for name, state in before.items())
        return old if pids else new(command)

    with haproxy.keeping_health(send, new.clock.sleep):
        pass
    assert new.commands == [f"set server kube_api/{name} health down" for name in marked]
