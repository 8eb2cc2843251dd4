"""Health facts survive a JSON round trip, and unknown stays distinct from empty."""

from __future__ import annotations

import json

from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import (
    ApiObjects,
    ClusterHealth,
    FailingObject,
    HealthFacts,
    PodProbe,
    Unit,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import NOT_REPORTED, Unknown


def transferred(facts: HealthFacts) -> HealthFacts:
    """The facts as the controller reads them."""
    return HealthFacts.from_json(json.loads(json.dumps(facts.to_json())))


def test_facts_survive_json() -> None:
    objects = ApiObjects(created=5.0, stuck_namespaces=(FailingObject("shop", "finalizers"),))
    cluster = ClusterHealth(api_error="", etcd=None, objects=objects, blocking_webhook=None, unmanaged_cni=None)
    facts = HealthFacts(services={"kubelet": Unit(False, True, 3.0, "panic")}, pod=PodProbe("no IP"), cluster=cluster)
    assert transferred(facts) == facts


def test_a_failed_probe_is_null_and_keeps_its_reason() -> None:
    cluster = ClusterHealth(blocking_webhook=Unknown("forbidden"))
    facts = HealthFacts(
        failed={"blocking_webhook": "forbidden", "dns": "OSError"}, dns_error=Unknown("OSError"), cluster=cluster
    )
    assert (facts.to_json()["dns"], facts.to_json()["cluster"]) == (None, {"blocking_webhook": None})
    assert transferred(facts) == facts


def test_a_probe_that_does_not_apply_has_no_key() -> None:
    assert {"cluster", "dns", "sent"}.isdisjoint(HealthFacts().to_json())
    assert transferred(HealthFacts()).cluster is NOT_REPORTED
