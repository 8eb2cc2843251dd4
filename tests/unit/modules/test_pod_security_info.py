# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import pod_security_info as module
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

WARNINGS = (
    'Warning: existing pods in namespace "shop" violate the new PodSecurity enforce level\nWarning: web: privileged\n'
)


def run(fail, check_mode):
    namespaces = [{"metadata": {"name": name}} for name in ("default", "kube-system", "shop")]
    runner = FakeRunner().on("get namespaces", Result(0, json.dumps({"items": namespaces})))
    runner.on("label default --dry-run=server").on("label shop --dry-run=server", Result(0, "", WARNINGS))
    return module.run({"level": "baseline", "exempt": ["kube-system"], "fail": fail}, check_mode, kubectl_of(runner))


@pytest.mark.parametrize("check_mode", [False, True])
def test_violations_are_listed_if_they_are_allowed_and_in_check_mode(check_mode):
    result = run(check_mode, check_mode)
    assert result["violations"] == {"shop": ["web: privileged"]}
    assert ("E2594" in str(result["warnings"])) is check_mode


def test_violations_stop_a_real_run():
    with pytest.raises(QuorumError, match=r"E2594 .*shop"):
        run(True, False)


POLICY = "Warning: Validation failed for ValidatingAdmissionPolicy 'owner' with binding 'owner': no owner\n"
INCOMPLETE = "new PodSecurity enforce level only checked against the first 5 of 9 existing pods"
GROUP = "db-0 (and 2 other pods): runAsNonRoot != true"


@pytest.mark.parametrize(
    ("stderr", "expected"),
    [
        (f"{POLICY}Warning: owner: missing\n", []),
        (f"Warning: owner: missing\n{WARNINGS}Warning: {GROUP}\n{POLICY}", ["web: privileged", GROUP]),
        (f"Warning: {INCOMPLETE}\n{POLICY}", [INCOMPLETE]),
    ],
)
def test_only_warnings_of_pod_security_count(stderr, expected):
    kubectl = kubectl_of(FakeRunner().on("label", Result(0, "", stderr)))
    assert module.violations_in(kubectl, "shop", "baseline") == expected
