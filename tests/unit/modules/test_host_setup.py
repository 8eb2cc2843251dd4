# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test host_setup: the order of steps, and reported changes after a failure."""

import json
import os
import syslog

import pytest
from ansible.module_utils.testing import patch_module_args
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import LongCommand
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_manager
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.modules import containerd_swap, host_setup
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_configuration import GROUP, OWNER


@pytest.fixture(autouse=True)
def nobody_holds_apt(monkeypatch, tmp_path):
    monkeypatch.setattr(apt_manager, "wait_for_locks", lambda _seconds: None)
    monkeypatch.setattr(apt_manager, "JOURNAL", str(tmp_path / "none"))


def writes(path, content="x", **more):
    return {"files": [{"path": str(path), "content": content, "owner": OWNER, "group": GROUP, **more}]}


def long_command(folder):
    return LongCommand(FakeRunner(), str(folder / "run"))


def set_up(folder, runner, check_mode=False, **other):
    params = {
        "packages": {"packages": [{"name": "haproxy"}]},
        "configurations": [writes(folder / "a"), writes(folder / "b", validate=["haproxy", "%s"])],
        "images": {"images": ["pause:1"]},
        "proxy": {},
    }
    return host_setup.set_up(params | other, check_mode, runner, KernelView(str(folder)), long_command(folder))


def working_host():
    return FakeRunner().on("apt-get").on("haproxy").on("crictl pull").on("crictl images", Result(0, '{"images": []}'))


def test_order_is_packages_then_configuration_then_images(tmp_path):
    runner = working_host()
    result = set_up(tmp_path, runner)
    assert result["changes"] == ["install haproxy", f"write {tmp_path}/a", f"write {tmp_path}/b", "pull pause:1"]
    programs = [call.argv[0] for call in runner.calls if not call.line.startswith("dpkg")]
    assert programs == ["apt-get", "apt-get", "haproxy", "crictl", "crictl"]
    assert (result["changed"], len(result["diff"])) == (True, 3)


def test_check_mode_predicts_the_changes_on_a_fresh_host(tmp_path):
    predicted = set_up(tmp_path, FakeRunner(), check_mode=True)
    assert list(tmp_path.iterdir()) == []
    assert predicted == set_up(tmp_path, working_host())


def test_first_failure_stops_and_reports_earlier_changes(tmp_path):
    runner = FakeRunner().on("apt-get install").on("apt-get update").on("haproxy", Result(1, "", "no such keyword"))
    result = set_up(tmp_path, runner)
    assert (result["failed"], result["code"]) == (True, "E2404")
    assert result["changes"] == ["install haproxy", f"write {tmp_path}/a"]
    assert result["msg"].endswith(f": install haproxy; write {tmp_path}/a.")
    assert [line for line in runner.lines() if "crictl" in line] == []


@pytest.mark.parametrize(
    ("invalid", "output"),
    [
        ({"images": {"parallel": "many"}}, "parallel"),
        ({"configurations": [{"files": [{"path": "/x"}]}]}, "content"),
        ({"configurations": [{"service": []}]}, "configurations.service"),
    ],
)
def test_invalid_option_of_a_later_step_changes_nothing(tmp_path, invalid, output):
    runner = working_host()
    result = set_up(tmp_path, runner, **invalid)
    assert (result["failed"], runner.calls) == (True, [])
    assert output in result["msg"]


def test_omitted_steps_run_no_commands(tmp_path):
    runner = FakeRunner()
    result = set_up(tmp_path, runner, packages={}, configurations=[], images={})
    assert (result["changed"], result.get("failed"), runner.calls) == (False, None, [])


def test_old_and_new_proxy_passwords_are_masked(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(os, "environ", {})
    (tmp_path / "a").write_text("https_proxy=http://me:hunter1@proxy.example.com")
    url = "http://me:hunter2@proxy.example.com"
    overrides = {"configurations": [writes(tmp_path / "a", f"https_proxy={url}")], "proxy": {"https_proxy": url}}
    with patch_module_args(overrides), pytest.raises(SystemExit):
        host_setup.main()
    result = json.loads(capsys.readouterr().out)
    assert result.pop("_ansible_new_secrets", [url]) == [url]  # since 2.22, this tells the controller what to mask
    assert result["changed"]
    assert "hunter" not in str(result)


@pytest.mark.parametrize("url", ["http://me:hunter2@proxy:3128", "http://hunter2@proxy:3128"])
def test_syslog_has_no_proxy_credentials(url, tmp_path, monkeypatch):
    logged = []
    monkeypatch.setattr(os, "environ", {})
    monkeypatch.setattr(syslog, "syslog", lambda _level, line: logged.append(line))
    files = writes(tmp_path / "a", f"http_proxy={url}\nhttps_proxy={url}")
    overrides = {"configurations": [files], "proxy": {"http_proxy": url, "https_proxy": url}}
    with patch_module_args(overrides), pytest.raises(SystemExit):
        host_setup.main()
    assert str(tmp_path) in logged[0]
    assert "hunter" not in logged[0]


def test_syslog_has_no_token_from_the_setup_of_a_containerd_swap(monkeypatch):
    logged = []
    monkeypatch.setattr(syslog, "syslog", lambda _level, line: logged.append(line))
    setup = {"unknown": ["https://hunter2@mirror.example"] * 2}  # is logged, and then refused
    with patch_module_args({"step": "prepare", "version": "2.3.*", "setup": setup}), pytest.raises(SystemExit):
        containerd_swap.main()
    assert "mirror.example" in logged[0]
    assert "hunter" not in logged[0]


def test_next_run_waits_for_the_module_of_a_killed_run(tmp_path):
    def meanwhile(*_call):
        with pytest.raises(QuorumError, match="E2102"):
            long_command(tmp_path).wait_for_running(0)
        return Result(0)

    assert "install haproxy" in set_up(tmp_path, working_host().on("apt-get install", meanwhile))["changes"]
    assert not long_command(tmp_path).wait_for_running(0)


@pytest.mark.parametrize(("check_mode", "marked"), [(False, ["quorum-installed-ipset"]), (True, [])])
def test_a_tool_that_is_installed_is_marked_for_the_reset(tmp_path, check_mode, marked):
    set_up(tmp_path, working_host(), check_mode, packages={"packages": [{"name": "ipset"}, {"name": "nftables"}]})
    assert [path.name for path in tmp_path.glob("var/lib/misc/*")] == marked
