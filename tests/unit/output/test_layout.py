"""Messages on a terminal: wrapped, with alternatives and commands on lines of their own."""

from __future__ import annotations

import shlex

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import HostAction, Route, Run, advise
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output.layout import Layout

OPTIONS = {"inventory": ("hosts",), "tags": ("all",)}
COMMAND = "ansible-playbook -i hosts quorum.kubernetes."


def lines(message: str, width: int = 60, **options: object) -> list[str]:
    return Layout(width, "upgrade", OPTIONS | options).format(message).splitlines()


def test_the_problem_comes_first_and_then_each_alternative() -> None:
    fix = advise(HostAction.START.of(), Route(Run("reset", limit="!w1"), Run("cluster"), when="if it is lost"))
    message = f"E1015 w1: is down. Fix: {fix}, or set kube_allow_it: true."
    assert lines(message) == [
        "E1015 w1: is down.",
        "  Fix: make the host reachable",
        "   or: if it is lost, run",
        f"         {COMMAND}reset --limit '!w1'",
        "       then run",
        f"         {COMMAND}cluster",
        "   or: set kube_allow_it: true.",
    ]
    assert lines(message, width=0) == [message]


@pytest.mark.parametrize(
    "command",
    [
        "kubectl -n kube-system get pods -l k8s-app=kube-dns",
        "kubectl get --raw /metrics | grep apiserver_resource_objects",
        "{{ inventory_dir }}/a.kubeconfig",
        "{requests: {cpu: 200m}, limits: {memory: 300Mi}}",
        "journalctl -u kubelet",
        "-e kube_confirm_reset=prod",
        "maintenance.yml -e kube_maintenance_hosts=w1 --tags end",
        "`ansible-inventory --list -i cloud.yml`",
        "kube_kubelet_config: {maxPods: 90, a: [b, c]}",
    ],
)
def test_only_a_command_exceeds_the_width(command: str) -> None:
    message = f"E2000 the host's kubelet is down. Fix: try {command} on the host that's named in the message above."
    for width in range(30, 90):
        wrapped = lines(message, width)
        assert " ".join(wrapped).split() == message.split()
        assert any(command in line for line in wrapped)
        assert all(len(line) <= width or line.strip() == command for line in wrapped)


@pytest.mark.parametrize("value", ["1.37.3", "w1,w2", "my backups/a, b; or c.tar", "it's"])
def test_a_command_keeps_its_values_and_loses_the_full_stop(value: str) -> None:
    command = lines(f"E2000 no. Fix: {Run('restore', {'name': value})}.")[-1]
    assert shlex.split(command) == [*f"{COMMAND}restore".split(), "-e", f"name={value}"]


def test_a_command_repeats_how_to_reach_the_hosts_but_no_secret() -> None:
    options = {"remote_user": "ann", "become_ask_pass": True, "extra_vars": ("@site.yml", "password=s3cret")}
    command = lines("Fix: run check.yml", subset="w1", **options)[-1]
    assert command.strip() == "ansible-playbook -i hosts -u ann -K -e @site.yml quorum.kubernetes.check"


@pytest.mark.parametrize(
    "options", [{"subset": "w1"}, {"check": True}, {"tags": ("plan",)}, {"extra_vars": ("kube_upgrade_trial=true",)}]
)
def test_no_command_repeats_the_run_without_its_restrictions(options: dict[str, object]) -> None:
    assert lines("Fix: run upgrade.yml again")[-1].strip() == f"{COMMAND}upgrade"
    assert lines("Fix: run upgrade.yml again", **options) == ["Fix: run upgrade.yml again"]


@pytest.mark.parametrize("rest", [" with kube_version 1.36.3", ", first with --check --diff"])
def test_a_qualified_command_stays_in_its_sentence(rest: str) -> None:
    assert lines(f"E2000 no. Fix: run cluster.yml{rest}")[1:] == [f"  Fix: run cluster.yml{rest}"]


def test_a_row_continues_under_its_second_column() -> None:
    assert lines("  2.0 s  Install the packages: changed cp1", 32) == [
        "  2.0 s  Install the packages:",
        "         changed cp1",
    ]
