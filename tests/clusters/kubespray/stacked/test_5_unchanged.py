# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The adoption leaves nothing to do."""

from __future__ import annotations

import pytest

from tests.support.kubespray.site import KubespraySite
from tests.support.runs.playbook import changed_tasks
from tests.support.waiting import wait_until


@pytest.mark.parametrize("playbook", ["cluster.yml", "check.yml", "adopt.yml"])
def test_a_further_run_changes_nothing(site: KubespraySite, playbook: str) -> None:
    # After the adoption's reload, haproxy's previous worker process exits by itself within a minute.
    third = "pidof haproxy | awk '{print $3}'"
    wait_until(lambda: "".join(site.on_all(third).values()), timeout=90, what="haproxy's reload", interval=2)
    outcome, errors = site.run_read_only(playbook)
    assert errors == ""
    assert outcome.changed == {}, changed_tasks(site.last_log())
