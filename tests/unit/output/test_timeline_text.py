"""The timeline's formatting."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output import timeline_text as text


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [(0, "0:00"), (59.9, "0:59"), (61, "1:01"), (3599, "59:59"), (3600, "1:00:00"), (7325, "2:02:05")],
)
def test_clock(seconds: float, expected: str) -> None:
    assert text.clock(seconds) == expected


@pytest.mark.parametrize(
    ("seconds", "expected"), [(0.04, "0.0 s"), (59.94, "59.9 s"), (60, "1 min 00 s"), (151, "2 min 31 s")]
)
def test_duration(seconds: float, expected: str) -> None:
    assert text.duration(seconds) == expected


def test_hosts_are_in_natural_order() -> None:
    assert text.host_list({"cp10", "cp2", "lb1"}) == "cp2 cp10 lb1"


def test_many_hosts_are_shortened() -> None:
    assert text.host_list(f"w{n}" for n in range(1, 13)) == "w1 w2 w3 w4 w5 w6 ... w12 (12 hosts)"


def test_a_task_is_named_without_the_namespace() -> None:
    assert text.task_title("quorum.kubernetes.node : Load the modules ") == "node : Load the modules"


def test_a_failure_is_its_message() -> None:
    result = {"msg": "E2101 no swap allowed\n\nturn it off", "invocation": {"module_args": {"token": "abc"}}}
    assert text.failure_lines(result) == ["E2101 no swap allowed", "turn it off"]


def test_a_commands_last_log_lines_are_shown_once() -> None:
    result = {"msg": "non-zero return code", "rc": 1, "stderr": "E1\nE2\nE3\nE4\nE5\nE6\n"}
    assert text.failure_lines(result) == ["non-zero return code", "  E2", "  E3", "  E4", "  E5", "  E6"]
    assert text.failure_lines({"msg": "it said f", "stderr": "f\n"}) == ["it said f"]


@pytest.mark.parametrize(
    "seen",
    [
        "Task failed: Timeout (12s) waiting for privilege escalation prompt:",
        "Task failed: Timed out waiting for become success or become password prompt.",
    ],
)
def test_an_incompatible_sudo_is_reported_with_its_fix(seen: str) -> None:
    assert text.failure_lines({"msg": seen, "unreachable": True}) == [seen.removeprefix("Task failed: "), text.SUDO_FIX]


@pytest.mark.parametrize(
    "result", [{"censored": "the output has been hidden"}, {"_ansible_no_log": True, "msg": "s3cret"}]
)
def test_what_no_log_hides_stays_hidden(result: dict[str, object]) -> None:
    assert text.failure_lines(result) == [text.CENSORED]


def test_a_failure_without_a_message_says_so() -> None:
    assert [text.failure_lines({"msg": msg}) for msg in (None, "", " \n")] == [
        ["the task returned no error message"]
    ] * 3


def test_a_very_long_failure_is_truncated() -> None:
    lines = text.failure_lines({"msg": "\n".join(f"line {n}" for n in range(100))})
    assert len(lines) == text.FAILURE_LINES + 1
    assert lines[-1].startswith("... and 60 more")


def test_the_summary_shows_the_cluster_its_nodes_and_what_to_do() -> None:
    lines = text.cluster_summary(
        {
            "cluster": "prod",
            "endpoint": "10.0.0.10:6443",
            "nodes": [
                {
                    "name": "cp1",
                    "roles": ["control-plane"],
                    "version": "v1.37.1",
                    "ready": True,
                    "internal_ip": "10.0.0.1",
                },
                {"name": "w1", "ready": False},
            ],
            "next": ["kubectl get nodes"],
        }
    )
    assert lines == [
        "  cluster     prod",
        "  endpoint    10.0.0.10:6443",
        "",
        "  NODE  STATUS    ROLES          VERSION  INTERNAL-IP",
        "  cp1   Ready     control-plane  v1.37.1  10.0.0.1",
        "  w1    NotReady  -              -        -",
        "",
        "Next steps",
        "  kubectl get nodes",
    ]


def test_an_empty_summary_prints_nothing() -> None:
    assert text.cluster_summary({}) == []


def test_the_recap_has_the_standard_format() -> None:
    totals = {"ok": 3, "changed": 0, "unreachable": 0, "failures": 1, "skipped": 2, "rescued": 0, "ignored": 0}
    line = text.recap_line("cp1", 4, totals)
    assert line == "cp1  : ok=3    changed=0    unreachable=0    failed=1    skipped=2    rescued=0    ignored=0"


def test_a_connection_error_gets_a_code():
    assert text.failure_lines({"msg": "No route to host", "unreachable": True})[-1].startswith("E2981 ")


def test_only_a_run_that_may_restore_gets_advice_about_it() -> None:
    advice = {name: text.failure_lines({"unreachable": True}, name)[-1] for name in ("upgrade", "restore", "")}
    assert [name for name, line in advice.items() if "restore" in line] == ["restore", ""]


def test_the_summary_of_a_large_cluster_starts_with_unready_nodes() -> None:
    lines = text.cluster_summary({"nodes": [{"name": f"w{n}", "ready": n != 499} for n in range(500)]})
    assert lines[2].split()[:2] == ["w499", "NotReady"]
    assert (len(lines), lines[-1].split()[1]) == (23, "480")


def test_the_summary_shows_a_cordon_as_kubectl_does() -> None:
    nodes = [{"name": f"w{n}", "ready": n != 30, "unschedulable": n >= 29} for n in range(31)]
    statuses = [line.split()[1] for line in text.cluster_summary({"nodes": nodes})[2:5]]
    assert statuses == ["NotReady,SchedulingDisabled", "Ready,SchedulingDisabled", "Ready"]
