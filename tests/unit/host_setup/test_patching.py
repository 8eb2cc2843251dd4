# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One host's updates, reboot decision and verification."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_manager
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_manager import Apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import patch_progress
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup.patching import Patch
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup.probes import HAPROXY, Probe
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup.rollout import Rollout
from ansible_collections.quorum.kubernetes.tests.unit.distro.test_updates import node
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host_setup.test_patch_progress import boot

UPDATES = "Inst kubelet [1.37.1-1.1] (1.37.3-1.1 x [amd64])\nInst linux-image-amd64 [1] (2 x [amd64])\n"


def outdated() -> FakeRunner:
    return node().on("apt-get").on("apt-mark").on("apt-get --simulate", Result(0, UPDATES))


def patch_of(root: Path, runner: FakeRunner | None = None, **options: str) -> Patch:
    return Patch(Apt(runner or outdated(), False, 0, 0), boot(root, "first"), "2.3.*", **options)


def rollout(failing: str = "", peer: str = "") -> Rollout:
    probes = [
        Probe(name, lambda _since, name=name: "down" * (name == failing), name == HAPROXY) for name in (HAPROXY, "DNS")
    ]
    clock = FakeClock()
    return Rollout(probes, {HAPROXY: [lambda: peer]}, 5, clock, clock, clock.sleep)


def test_the_plan_downloads_and_predicts_the_reboot_for_a_kernel(tmp_path: Path) -> None:
    runner = outdated()
    pending = patch_of(tmp_path, runner).plan()
    assert pending["updates"] == ["containerd.io 2.3.7-1 -> 2.3.9-1", "linux-image-amd64 1 -> 2"]
    assert pending["reboot"]
    assert sum("--download-only" in line for line in runner.lines()) == 2


def test_a_released_hold_is_restored_before_any_update(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(apt_manager, "wait_for_locks", lambda _timeout: None)
    runner = outdated()
    assert patch_of(tmp_path, runner).update(lambda version: [version])[-1] == "2.3.9-1"
    assert next(line for line in runner.lines() if line.startswith(("apt-mark", "apt-get"))) == "apt-mark hold kubelet"


@pytest.mark.parametrize(
    ("policy", "controller", "refused"), [("never", "", True), ("always", "first", True), ("needed", "x", False)]
)
def test_the_policy_or_a_local_controller_prevents_the_reboot(
    tmp_path: Path, policy: str, controller: str, refused: bool
) -> None:
    assert bool(patch_of(tmp_path, policy=policy, controller_boot_id=controller).no_reboot_reason()) == refused


def test_a_resumed_run_forces_a_second_reboot_only_for_new_updates(tmp_path: Path) -> None:
    patch = patch_of(tmp_path, policy="always")
    patch.begin(rollout())
    assert patch.reboot_reason(has_updates=False)
    boot(tmp_path, "second")
    patch.begin(rollout())
    assert not patch.reboot_reason(has_updates=False)
    assert patch.reboot_reason(has_updates=True)


def test_a_probe_that_the_update_broke_is_still_required_in_the_next_run(tmp_path: Path) -> None:
    patch = patch_of(tmp_path)
    patch.begin(rollout("DNS"))
    patch.verify(rollout("DNS"))
    patch.begin(rollout())
    patch.begin(rollout("DNS"))
    with pytest.raises(QuorumError, match="E2804"):
        patch.verify(rollout("DNS"))


def test_the_last_healthy_load_balancer_is_not_patched(tmp_path: Path) -> None:
    patch = patch_of(tmp_path)
    with pytest.raises(QuorumError, match="E2441"):
        patch.begin(rollout(peer="refused"))
    assert patch_progress.load(patch.disk) is None


def test_an_update_beyond_a_pinned_version_is_refused(tmp_path: Path) -> None:
    runner, name = outdated(), "linux-image-amd64"
    with pytest.raises(QuorumError, match=f"E2808 .*{name}"):
        patch_of(tmp_path, runner).plan({name: "1*"})
    assert not any("--download-only" in line for line in runner.lines())
    for pins in ({name: "2*"}, {name: ""}, {"haproxy": "1*"}):
        assert len(patch_of(tmp_path).plan(pins)["updates"]) == 2


@pytest.mark.parametrize(("package", "codes"), [("linux-image-amd64", ["W2811"]), ("kubectl", [])])
def test_the_plan_warns_of_a_kernel_that_is_kept_back(tmp_path: Path, package: str, codes: list[str]) -> None:
    output = f"The following packages have been kept back:\n  kubeadm\n  kubelet {package}\n"
    output += "The following packages will be upgraded:\n  linux-image-rt-amd64\n"
    patch = patch_of(tmp_path, node().on("apt-get").on("apt-get --simulate", Result(0, output)))
    patch.plan()
    assert [warning.split()[0] for warning in patch.manager.warnings] == codes


def test_pins_are_checked_again_before_the_installation(tmp_path: Path) -> None:
    runner = outdated()
    with pytest.raises(QuorumError, match="E2808"):
        patch_of(tmp_path, runner).update(lambda version: [version], {"linux-image-amd64": "1"})
    assert all("--simulate" in line for line in runner.lines() if line.startswith("apt-get"))
