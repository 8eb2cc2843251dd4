# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Rejections and warnings of admission control are reported at once, with their source."""

from unittest.mock import Mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import admission, connection
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.module import finish
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner


@pytest.mark.parametrize(
    ("message", "kind", "name"),
    [
        ('failed calling webhook "a.b.c": failed to call webhook: connection refused', admission.WEBHOOK, "a.b.c"),
        ('admission webhook "a.b.c" denied the request: \n\nverify:\n  i/o timeout\n', admission.WEBHOOK, "a.b.c"),
        ("ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no", admission.POLICY, "p"),
        ("exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1", admission.QUOTA, "q"),
        ("failed quota: q: must specify limits.memory for: a", admission.QUOTA, "q"),
        ('violates PodSecurity "baseline:latest": host namespaces', admission.POD_SECURITY, "baseline:latest"),
        ("maximum cpu usage per Container is 1, but limit is 2", admission.LIMIT_RANGE, ""),
    ],
)
def test_a_rejection_is_named_and_not_retried(message, kind, name):
    runner, clock = FakeRunner().on("patch", Result(1, "", f'pods "a" is forbidden: {message}')), FakeClock()
    with pytest.raises(admission.RejectedError, match="E2015") as raised:
        Kubectl(runner, clock=clock, sleep=clock.sleep).patch("pod", "a", {})
    assert (*raised.value.cause[:2], len(runner.calls)) == (kind, name, 1)
    assert message.split()[-1] in raised.value.problem


@pytest.mark.parametrize("message", ["connection refused", 'User "a" cannot patch', "Warning: failed quota: q: a\nEOF"])
def test_other_errors_are_not_rejections(message):
    assert admission.rejection(Result(1, "", message)) is None


@pytest.mark.parametrize("status", [0, 1])
@pytest.mark.parametrize(("command", "count"), [("apply", 1), ("apply --dry-run=server", 0), ("get", 0)])
def test_the_warning_about_a_write_is_reported_once_even_after_a_failure(status, command, count):
    output = "Warning: no owner label\n" * 2 + "Warning: Immediate deletion does not wait\n"
    kubectl, module = Kubectl(FakeRunner().on("kubectl", Result(status, "", output))), Mock()
    finish(module, lambda: {"changed": kubectl.checked(command.split()).ok})
    assert [call.args[0].endswith("no owner label") for call in module.warn.call_args_list] == [True] * count


def test_a_write_that_times_out_is_repeated_with_time_for_a_hanging_webhook(monkeypatch):
    monkeypatch.setattr(connection.Connection, "read", lambda *_unused: ["ok"])
    runner, clock = FakeRunner().on("patch", Result(1, "", "context deadline exceeded")), FakeClock()
    runner.on("patch --request-timeout=35s", Result(1, "", 'failed calling webhook "a.b.c": context deadline exceeded'))
    with pytest.raises(admission.RejectedError):
        Kubectl(runner, clock=clock, sleep=clock.sleep).patch("pod", "a", {})
