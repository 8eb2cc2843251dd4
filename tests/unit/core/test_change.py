"""The flow that all rollbacks share."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.change import Change, Failure
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError

REJECTED, UNHEALTHY = QuorumError("E0001", "rejected."), QuorumError("E0002", "unhealthy")
FULL = OSError(28, "No space left on device")


def run(steps, failures, **options):
    def step(name):
        steps.append(name)
        if name in failures:
            raise failures[name]

    with Change(
        lambda: step("restore"),
        Failure("E0003", "repair"),
        lambda _cause: step("recheck"),
        discard=lambda: step("discard"),
        **options,
    ):
        step("apply")
        step("verify")


def test_a_verified_change_is_kept():
    steps = []
    run(steps, {})
    assert steps == ["apply", "verify", "discard"]


@pytest.mark.parametrize(
    ("failures", "options", "expected", "code"),
    [
        ({"apply": REJECTED}, {}, "apply restore recheck discard", "E0001"),
        ({"apply": FULL}, {}, "apply restore recheck discard", "E2440"),
        ({"verify": UNHEALTHY}, {}, "apply verify restore recheck discard", "E0002"),
        ({"apply": FULL}, {"rolled_back": lambda _: Failure("E0004", "x")}, "apply restore recheck discard", "E0004"),
        ({"verify": UNHEALTHY, "restore": REJECTED}, {}, "apply verify restore", "E0003"),
        ({"verify": UNHEALTHY, "restore": FULL}, {}, "apply verify restore", "E0003"),
        ({"apply": FULL, "recheck": UNHEALTHY}, {}, "apply restore recheck", "E0003"),
        (
            {"apply": FULL, "recheck": UNHEALTHY},
            {"not_recovered": Failure("E0005", "x")},
            "apply restore recheck",
            "E0005",
        ),
    ],
)
def test_a_failure_is_rolled_back_and_reported_with_all_causes(failures, options, expected, code):
    steps = []
    with pytest.raises(QuorumError) as raised:
        run(steps, failures, **options)
    assert (steps, raised.value.code) == (expected.split(), code)
    assert raised.value.fix
    assert ("was rolled back" in raised.value.problem) is (len(failures) == 1)
    for error in failures.values():
        assert getattr(error, "problem", str(error)) in raised.value.problem


def test_an_interruption_leaves_the_saved_state_for_the_next_run():
    steps = []
    with pytest.raises(SystemExit):
        run(steps, {"apply": SystemExit()})
    assert steps == ["apply"]
