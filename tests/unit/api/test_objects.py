# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Objects are recognised however a manifest names them, also before their kind is served."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import objects
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.objects import Reference
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

POOL = Reference("example.com/v1", "Pool", "net", "a")


@pytest.mark.parametrize(
    ("change", "same"),
    [
        ({"namespace": ""}, True),
        ({"version": "example.com/v2"}, True),
        ({"namespace": "other"}, False),
        ({"version": "example.org/v1"}, False),
        ({"name": "b"}, False),
    ],
)
def test_the_same_object(change: dict[str, str], same: bool) -> None:
    assert (objects.find(POOL._replace(**change).bare, [POOL.bare]) is not None) is same


def test_an_object_of_a_kind_that_is_not_served_does_not_exist() -> None:
    settings = Reference("v1", "ConfigMap", "net", "a")
    unserved = Result(1, "", 'no matches for kind "Pool" in version "example.com/v1"')
    runner = FakeRunner().on("get", unserved, Result(0, json.dumps(settings.bare)))
    assert objects.existing(kubectl_of(runner), [POOL, settings]) == [settings.bare]


def test_a_failed_query_does_not_mean_that_nothing_exists() -> None:
    with pytest.raises(QuorumError, match="E2012"):
        objects.existing(kubectl_of(FakeRunner().on("get", Result(1, "", "Forbidden"))), [POOL])
