# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import hashlib

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import config_reload
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of


def metrics(content, failed_at=0.0, kind="encryption"):
    prefix, server = f"apiserver_{kind}_config_controller", 'apiserver_id_hash="sha256:00"'
    return Result(
        0,
        f'{prefix}_automatic_reload_last_timestamp_seconds{{{server},status="failure"}} {failed_at:e}\n'
        f'{prefix}_last_config_info{{{server},hash="sha256:{hashlib.sha256(content.encode()).hexdigest()}"}} 1\n',
    )


def wait(clock, *responses):
    kubectl = kubectl_of(FakeRunner().on("/metrics", *responses))
    config_reload.wait(kubectl, "encryption-provider-config", "new", 100.0, 60, clock, clock.sleep)


def test_it_waits_through_errors_old_failures_and_other_files():
    clock = FakeClock()
    wait(clock, Result(1), metrics("old", 99), metrics("new", kind="authentication"), metrics("new"))
    assert len(clock.slept) == 3


@pytest.mark.parametrize(("response", "seconds"), [(metrics("old", 101), 0), (Result(0, ""), 60)])
def test_a_failed_reload_and_a_missing_metric_are_errors(response, seconds):
    clock = FakeClock()
    with pytest.raises(QuorumError, match="E2581"):
        wait(clock, response)
    assert sum(clock.slept) == seconds
