# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The renewal timer's job and the cluster lock, with real kubeadm, etcd and Kubernetes components."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace

from ansible_collections.quorum.kubernetes.plugins.module_utils._api import cluster_lock
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.run_lock import Lock, LockFile
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import renewal, renewal_job
from ansible_collections.quorum.kubernetes.plugins.modules import kube_lock

from tests.control_plane.processes import ControlPlane
from tests.support.waiting import wait_until


def lease(plane: ControlPlane) -> cluster_lock.LockLease:
    return cluster_lock.LockLease(cluster_lock.client(plane))


def playbook_lock(plane: ControlPlane, directory: Path, state: str) -> None:
    """Run kube_lock on another control plane, whose lock file is in `directory`."""
    params = {"state": state, "run_id": "run", "who": "ann", "lease": 600, "dead_run": "", "shared": False}
    params |= {"keep_alive": False, "wait": True, "break_lock": ""}
    module = SimpleNamespace(params=params, check_mode=False)
    assert not {"failed", "warnings"} & set(kube_lock.run(module, LockFile(str(directory)), lease(plane), True))


def run_job(plane: ControlPlane) -> set[str]:
    """The components that the job restarted."""
    before = plane.running()
    renewal_job.Job(plane, plane.disk).run(90, {"encryptionAlgorithm": "ECDSA-P256"})
    return {name for name, pid in plane.running().items() if before.get(name) != pid}


def due(plane: ControlPlane) -> list[str]:
    return renewal.Certs(plane, plane.disk).status(90).renew


def test_one_of_several_timers_gets_the_lease(plane: ControlPlane) -> None:
    locks = [Lock(f"timer/{name}", name, time.time(), time.time() + 600) for name in "abcd"]
    for _round in ("create", "update"):
        with ThreadPoolExecutor() as pool:
            holders = list(pool.map(lease(plane).take, locks))
        assert holders.count(None) == 1
        winner = locks[holders.index(None)]
        lease(plane).release("timer/other")
        assert lease(plane).take(Lock("run", "ann", 0, 1)).run_id == winner.run_id
        lease(plane).release(winner.run_id)


def test_stale_entries_do_not_block_a_playbook(plane: ControlPlane) -> None:
    now = time.time()
    for lock in (Lock("timer/x", "x", 0, 900), Lock("killed", "x", now, now + 600), Lock("run", "x", now, now + 600)):
        assert lease(plane).take(lock) is None
    lease(plane).release("run")


def test_playbook_and_timer_on_different_hosts_exclude_each_other(plane: ControlPlane, tmp_path: Path) -> None:
    plane.kubeadm("certs renew all", "720h")
    playbook_lock(plane, tmp_path, "present")
    assert run_job(plane) == set()
    assert due(plane)
    playbook_lock(plane, tmp_path, "absent")

    timer_lock = LockFile(plane.disk.path("/run/quorum"))
    with ThreadPoolExecutor() as pool:
        job = pool.submit(run_job, plane)
        wait_until(lambda: "" if timer_lock.held() else "no lock", timeout=60, what="the timer's turn", interval=0.05)
        playbook_lock(plane, tmp_path, "present")
        assert (timer_lock.held(), due(plane)) == (None, [])
        playbook_lock(plane, tmp_path, "absent")
        assert job.result() == {"kube-scheduler", "kube-controller-manager"}


def test_running_servers_recover_from_expiry_without_a_restart(plane: ControlPlane) -> None:
    plane.kubeadm("certs renew all", "60s")
    expiry = time.time() + 61
    plane.stop()
    plane.start_all()
    time.sleep(max(0, expiry - time.time()))
    assert not cluster_lock.client(plane).raw("/readyz").ok
    assert run_job(plane) == {"kube-scheduler", "kube-controller-manager"}
    # The API server can reconnect only if it has reloaded its etcd client certificate too.
    plane.stop("etcd")
    plane.start_all()
    assert plane.api.request("POST", "/api/v1/namespaces", {"metadata": {"name": "renewed"}})


def test_crashed_components_recover_from_expiry(plane: ControlPlane) -> None:
    plane.stop("kube-apiserver", "kube-controller-manager")
    plane.kubeadm("certs renew all", "1s")
    time.sleep(2)
    assert run_job(plane) == {"kube-apiserver", "kube-scheduler", "kube-controller-manager"}
    assert due(plane) == []


def test_the_configured_lifetime_applies_and_external_etcd_is_left_alone(plane: ControlPlane) -> None:
    certs, manifest = renewal.Certs(plane, plane.disk), plane.directory / "manifests/kube-apiserver.yaml"
    stacked, before = manifest.read_text(), {one.name: one.not_after for one in certs.status(0).certificates}
    manifest.write_text(stacked.replace(plane.etcd_url, "https://192.0.2.41:2379"))
    etcd = manifest.with_name("etcd.yaml").rename(plane.root / "etcd.yaml")
    try:
        certs.renew({"certificateValidityPeriod": "4800h", "encryptionAlgorithm": "ECDSA-P256"})
    finally:
        manifest.write_text(stacked)
        etcd.rename(manifest.with_name(etcd.name))
    after = certs.status(0)
    renewed = {one.name: one.days_left(after.now) for one in after.certificates if one.not_after != before[one.name]}
    assert set(renewed.values()) == {199}
    assert "apiserver" in renewed
    assert not any("etcd" in name for name in renewed)
