# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Each rule notices the run that it exists for."""

from dataclasses import replace

import pytest

from tests.support.faults.operations import OPERATIONS
from tests.support.faults.rules import DIES, FAILS, HANGS, Call, Run, violations


def call(action, host, step, **more):
    return Call(action, host, host, "task", "main.yml", step, 1, {}, False, False, True, **more)


GOAL = call("cluster_backup", "cp1", 3)
DOWN = call("kubeadm_info", "w1", 1, fault=DIES)
LOST = call("kube_health", "w1", 2, fault=DIES)


@pytest.mark.parametrize(
    ("calls", "fields", "expected"),
    [
        ([GOAL], {}, ""),
        ([DOWN, GOAL], {"status": 4}, ""),
        ([LOST, call("kube_drain.schedulable", "cp1", 3)], {"status": 2}, ""),
        ([replace(LOST, fault=FAILS), call("host_setup", "w2", 3)], {"status": 2}, ""),
        ([LOST, call("host_setup", "w2", 3)], {"status": 2}, "change after a fault"),
        ([LOST], {"status": 4}, "status 4 after a fault"),
        ([LOST], {"status": 2, "output": ""}, "lost host not named"),
        ([replace(LOST, fault=HANGS, has_deadline=False)], {}, "no deadline"),
        ([], {}, "status 0 although not done"),
        ([DOWN, GOAL], {}, "status 0 without a host"),
        ([GOAL], {"status": 2}, "refused after a change"),
        ([GOAL], {"output": "Nothing was changed"}, 'untrue "nothing was changed"'),
        ([], {"status": 2, "output": "Next steps"}, "next steps after a failure"),
        ([GOAL], {"locks": {"cp1"}}, "lock not released"),
        (
            [GOAL, replace(call("kube_drain.admitted", "cp1", 4), arguments={"pending": ["w2"]})],
            {},
            "taints remain after kube_drain.admitted on cp1 (task)",
        ),
        ([replace(GOAL, is_locked=False)], {}, "change without the lock"),
    ],
)
def test_a_run_violates_only_the_expected_rule(calls, fields, expected):
    run = Run("case", calls, **{"output": "E2981 w1 is unreachable", **fields})
    found = violations(OPERATIONS["backup"], Run(calls=[GOAL]), run)
    assert ", ".join(one.partition(":")[0] for one in found) == expected
