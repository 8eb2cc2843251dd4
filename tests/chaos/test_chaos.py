# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A random sequence of events happens to a real cluster. Then an administrator follows the printed advice.

Five events of tests/dead_ends are drawn, and runs are killed at random tasks. After the recovery, all hosts lose power,
which damages the state of one node. The cluster has the applications of tests/support/tenants, without their
PodDisruptionBudgets if it has two nodes. The test checks that:

- no acknowledged Secret is lost, except those written after a restored backup began
- there is one etcd cluster after every run
- exit status 0 of cluster.yml, upgrade.yml and restore.yml means Ready nodes and healthy members
- every failure has an error code, and the model predicted it
- in the end, the application responds on every node, the webhook works, and so does the StatefulSet if its node is
  schedulable

A seed repeats its sequence until the model changes. SEED=upgrade replaces a control plane during an upgrade, and then
restores a backup from before it. SEED=rotation replaces one in the middle of a rotation stage.
"""

import os
import random
import shutil

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import Run

from tests.support.hosts.nodes import ROOT, Lab
from tests.support.recovery import sequences
from tests.support.recovery.administrator import recover
from tests.support.recovery.lab_site import LabSite
from tests.support.recovery.model import SINGLE
from tests.support.sites.restoring import passphrase
from tests.support.tenants.tenants import Tenants
from tests.support.waiting import wait_until

SEED = os.environ.get("SEED", "1")
LAYOUT, EVENTS = sequences.of(SEED)


@pytest.fixture
def site():
    logs, lab = ROOT / "build" / "chaos" / SEED, Lab(LAYOUT, "chaos")
    shutil.rmtree(logs, ignore_errors=True)  # absent on a seed's first run
    logs.mkdir(parents=True)
    print(f"Seed {SEED} on {LAYOUT}, with logs in {logs}: {'; '.join(event.name for event, _kill in EVENTS)}")
    lab.down()
    with passphrase():
        yield LabSite(lab, logs, lambda line: print(line, flush=True))
    if not os.environ.get("KEEP"):
        lab.down()


def test_advice_leads_to_a_healthy_cluster(site):
    assert not site.do(Run("cluster")).errors
    Tenants(site.api).install()
    if LAYOUT == SINGLE:  # when one of its two nodes is out, a budget would rightly block the drain of the other
        Tenants(site.api).remove_budgets()
    with site.ledger.writing():
        wait_until(lambda: "" if site.ledger.acknowledged else "no write yet", timeout=30, what="a write")
        assert not site.do(Run("backup")).errors
        for event, kill in EVENTS:
            site.happen(event, kill)
        print("recovery:")
        recover(site)
        site.lose_power(random.Random(SEED))
    print(f"{len(site.ledger.acknowledged)} writes, of which restores rolled back {len(site.ledger.rolled_back)}")
    assert site.ledger.lost(site.api) == set()
    print(f"the applications work after {Tenants(site.api).wait_working():.0f} s")
    assert site.unpredicted == []
