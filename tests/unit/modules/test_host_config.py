# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test host_config: applying a configuration, reported changes and idempotence."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import NO_SWAP, KernelView
from ansible_collections.quorum.kubernetes.plugins.modules import host_config
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_configuration import GROUP, OWNER
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT


def _file(path: Path, content: str, **more: Any) -> dict[str, Any]:
    return {
        "path": str(path),
        "content": content,
        "mode": "0640",
        "owner": OWNER,
        "group": GROUP,
        "validate": [],
    } | more


def _service(name: str, **more: Any) -> dict[str, Any]:
    return {"name": name, "state": "started", "enabled": True, "restart_on": [], "reload_on": []} | more


def _run(tmp_path: Path, runner: FakeRunner, check_mode: bool = False, **parameters: Any) -> host_config.HostConfig:
    lists: dict[str, Any] = {
        name: [] for name in ("files", "absent", "purge", "unmanaged_patterns", "kernel_modules", "services")
    }
    lists["selinux_booleans"] = []
    defaults = {**lists, "sysctls": {}, "swap_off": None}
    host = host_config.HostConfig(runner, KernelView(str(tmp_path)), check_mode)
    host_config.configure(host, defaults | parameters)
    return host


def test_purge_removes_only_managed_files(tmp_path: Path) -> None:
    for name, text in {"kept": "# ours\nx\n", "left": "# ours\n", "other": "# theirs\n# ours\n", "empty": ""}.items():
        Host(tmp_path).write(f"/certs.d/{name}/hosts.toml", text)
    kept, left = (tmp_path / "certs.d" / name / "hosts.toml" for name in ("kept", "left"))
    parameters: dict[str, Any] = {
        "files": [_file(kept, "# ours\nx\n", mode="0644")],
        "purge": [{"pattern": str(tmp_path / "certs.d/*/hosts.toml"), "first_line": "# ours"}],
    }
    kept.chmod(0o644)
    assert _run(tmp_path, FakeRunner(), check_mode=True, **parameters).changes == [f"remove {left}"]
    assert left.exists()
    assert _run(tmp_path, FakeRunner(), **parameters).changes == [f"remove {left}"]
    assert sorted(path.parent.name for path in tmp_path.glob("certs.d/*/hosts.toml")) == ["empty", "kept", "other"]
    assert _run(tmp_path, FakeRunner(), **parameters).changes == []


def test_unmanaged_configuration_is_left_unchanged(tmp_path: Path) -> None:
    """The patterns for unmanaged configuration match neither the roles' files nor Debian's default file."""
    target = tmp_path / "x.cfg"
    for role in ("load_balancer", "reset"):
        known = load(ROOT / f"roles/{role}/vars/main.yml")
        (haproxy,), (keepalived,) = (
            known[f"__{role}_{program}_unmanaged_patterns"] for program in ("haproxy", "keepalived")
        )
        managed = (ROOT / "roles/load_balancer/templates/haproxy.cfg.j2").read_text()
        for pattern, text, unmanaged in (
            (haproxy, "global\n    log /dev/log local0\ndefaults\n    mode http\n", False),
            (haproxy, managed, False),
            (haproxy, f"{managed}\nbackend shop\n", True),
            (keepalived, (ROOT / "roles/load_balancer/templates/keepalived.conf.j2").read_text(), False),
            (keepalived, "vrrp_instance VI_1 {\n", True),
        ):
            target.write_text(text)
            overrides = {"unmanaged_patterns": [{**pattern, "path": str(target)}]}
            assert _run(tmp_path, FakeRunner(), True, absent=[str(target)], **overrides).changes == (
                [] if unmanaged else [f"remove {target}"]
            )
    target.write_text("vrrp_instance VI_1 {\n")
    with pytest.raises(QuorumError, match=r"E2420 .*/x\.cfg "):
        _run(tmp_path, FakeRunner(), files=[_file(target, "a\n")], **overrides)
    assert target.read_text() == "vrrp_instance VI_1 {\n"


def test_check_mode_predicts_the_changes(tmp_path: Path) -> None:
    old, fstab, sysctl = (tmp_path / name for name in ("old", "etc/fstab", "proc/sys/net/ipv4/ip_forward"))
    Host(tmp_path).write("/old").write("/proc/sys/net/ipv4/ip_forward", "0\n")
    Host(tmp_path).write("/etc/fstab", "/dev/dm-1 none swap sw 0 0\n").write(
        "/proc/swaps", "Filename Type\n/dev/dm-1 x\n"
    )
    runner = FakeRunner().on("systemctl show", Result(0, "LoadState=not-found\n"))
    host = _run(
        tmp_path,
        runner,
        check_mode=True,
        files=[_file(tmp_path / "new", "b", validate=["not-installed-yet", "%s"])],
        absent=[str(old)],
        kernel_modules=["br_netfilter"],
        sysctls={"net.ipv4.ip_forward": 1},
        swap_off=True,
        services=[_service("containerd")],
    )
    assert host.changes == [
        "load the kernel module br_netfilter",
        f"write {tmp_path / 'new'}",
        f"remove {old}",
        "set net.ipv4.ip_forward to 1",
        f"write {fstab}",
        f"write {tmp_path}{NO_SWAP}",
        "turn off swap on /dev/dm-1",
        "enable containerd",
        "start containerd",
    ]
    assert (old.exists(), (tmp_path / "new").exists(), sysctl.read_text()) == (True, False, "0\n")
    assert fstab.read_text() == "/dev/dm-1 none swap sw 0 0\n"
    assert [line for line in runner.lines() if not line.startswith(("systemctl show", "not-installed"))] == []


def test_allowing_swap_stops_turning_it_off_at_kubelet_start(tmp_path: Path) -> None:
    Host(tmp_path).write(NO_SWAP)
    assert _run(tmp_path, FakeRunner()).changes == []
    assert _run(tmp_path, FakeRunner(), swap_off=False).changes == [f"remove {tmp_path}{NO_SWAP}"]


def test_a_mode_that_is_not_octal_is_refused(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match=r"mode '0999'.*is not octal"):
        _run(tmp_path, FakeRunner(), files=[_file(tmp_path / "x", "a", mode="0999")])
