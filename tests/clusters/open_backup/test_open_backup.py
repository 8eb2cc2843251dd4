# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A backup is opened beside the running cluster, and check.yml reports those runs. The tests run in order."""

import json
import signal

from tests.support.hosts import remote
from tests.support.sites.restoring import BEFORE, SAVE
from tests.support.waiting import wait_until

ONLY = f"--extra-vars=kube_restore_namespaces={BEFORE}"


def test_the_newest_snapshot_that_has_the_namespace_is_used(restore_site, figure):
    site, hosts = restore_site, restore_site.inventory.etcd_hosts
    site.write_more()
    name = remote.output(hosts[-1], SAVE).strip()
    site.delete_namespace(BEFORE)
    remote.output(hosts[0], SAVE)
    assert site.run("restore.yml", ONLY, "--check")[1] == ""
    assert f"From {name}" in site.last_log()
    assert f"ConfigMap {BEFORE}/{min(site.saved)}: would be created" in site.last_log()
    assert site.written(BEFORE) == set()
    figure(f"a namespace was restored in {site.restore_namespace().seconds:.0f} s")


def test_the_newest_backup_is_rehearsed_and_a_damaged_one_fails(restore_site, backup, tmp_path, figure):
    outcome = restore_site.succeed("restore.yml", "--tags=rehearse")
    assert (f"Rehearsed {backup.name}" in restore_site.last_log(), outcome.changed) == (True, {})
    figure(f"rehearsed in {outcome.seconds:.0f} s")
    content = bytearray(backup.read_bytes())
    content[len(content) // 2] ^= 1
    (damaged := tmp_path / backup.name).write_bytes(content)
    outcome, _errors = restore_site.run("restore.yml", "--tags=rehearse", f"--extra-vars=kube_restore_backup={damaged}")
    assert (outcome.rc, "E2342" in restore_site.last_log(), restore_site.open_backups()) == (2, True, "")


def test_nothing_remains_of_a_killed_run(restore_site):
    site = restore_site
    with site.start("restore.yml", "--tags=rehearse") as run:
        wait_until(lambda: "" if "--secure-port" in site.open_backups() else "no server", timeout=300, what="the start")
        run.end(signal.SIGKILL)
    wait_until(site.open_backups, timeout=120, what="the removal")


def test_check_reports_these_runs(restore_site, tmp_path):
    report = tmp_path / "report.json"
    assert restore_site.run("check.yml", f"--extra-vars=kube_check_json={report}")[1] == ""
    status = json.loads(report.read_text())["status"]
    killed, *others = [(run["playbook"], run["result"]) for run in status["runs"][:5]]
    assert killed[1] in ("interrupted", "running")  # until its lock expires
    rehearsal = "restore.yml --tags rehearse"
    assert others == [
        (rehearsal, "failed"),
        (rehearsal, "succeeded"),
        ("backup.yml", "succeeded"),
        ("restore.yml", "succeeded"),
    ]
    assert [name for name, at in status["last"].items() if at] == ["snapshot", "backup", "rehearsal"]
    assert (status["risks"], list(status["versions"])) == ([], ["Kubernetes", "etcd", "containerd"])
    assert restore_site.leaks() == {}
