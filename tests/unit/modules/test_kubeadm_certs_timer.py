# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The installed timer runs without Ansible, satisfies the plan, and can be removed."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import RENEWAL_UNIT
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import timers
from ansible_collections.quorum.kubernetes.plugins.modules.kubeadm_certs_timer import run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed
from ansible_collections.quorum.kubernetes.tests.unit.host.test_timers import systemd
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_renewal import selected


def test_install_and_remove(tmp_path: Path, root_owns_files: None) -> None:
    disk, cluster = Disk(str(tmp_path)), deployed().set("kube_renew_schedule", "daily")
    params = cluster.plan()["renewal"]
    assert [run(params, check, systemd(), disk)["changed"] for check in (True, False, False)] == [True, True, False]
    cluster.facts["cp1"]["timers"] = timers.fingerprints(systemd(), disk)
    assert selected(cluster) == ["cp2", "cp3"]
    assert "cp1" in selected(cluster.set("kube_renew_days", 30))
    subprocess.run([sys.executable, "-IS", disk.path(timers.paths_of(RENEWAL_UNIT).program), "--help"], check=True)
    run({**params, "schedule": ""}, False, systemd(), disk)
    assert [path for path in tmp_path.rglob("*") if path.is_file()] == []
