# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which pods depend on a key, and how they are restarted."""

import base64
import json
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import Policy
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import key_ids
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.dependents import Dependents, move_tokens
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import leader_lease

SWITCH = 1_000_000_000  # in 2001
TOKEN = {"projected": {"sources": [{"serviceAccountToken": {}}]}}
ROOT_CA = {"configMap": {"name": "kube-root-ca.crt"}}


def pod(name, kind="StatefulSet", year=2000, volumes=(TOKEN,)):
    owners = [{"kind": kind, "name": name.partition("-")[0], "controller": True}] if kind else []
    metadata = {"name": name, "namespace": "shop", "ownerReferences": owners}
    return {
        "metadata": {**metadata, "creationTimestamp": f"{year}-01-01T00:00:00Z"},
        "spec": {"volumes": volumes},
        "status": {"conditions": [{"type": "Ready", "status": "True"}]},
    }


class Api:
    """An evicted pod is replaced after `delay` seconds. A budget blocks the eviction of the workload db."""

    def __init__(self, *pods, delay=5):
        self.running, self.delay, self.now, self.evicted = pods, delay, 0, {}

    def pods(self, fields):
        assert fields
        replacements = [pod(name, year=2002) for name, at in self.evicted.items() if self.now >= at + self.delay]
        return [one for one in self.running if one["metadata"]["name"] not in self.evicted] + replacements

    def get(self, *_lease):
        return None

    def run_once(self, _arguments, stdin):
        name = json.loads(stdin)["metadata"]["name"]
        if name.startswith("db"):
            return Result(1, stderr="disruption budget")
        self.evicted[name] = self.now
        return Result(0)

    def sleep(self, seconds):
        self.now += seconds

    def dependents(self, key="service-account-key"):
        return Dependents(self, [key], SWITCH, Policy(empty_dir=False), lambda: self.now, self.sleep)


@pytest.mark.parametrize(("key", "expected"), [("service-account-key", "shop/token: 2 pods"), ("ca", "shop/ca: 1 pod")])
def test_only_older_pods_that_mount_the_key_are_listed(key, expected):
    api = Api(
        pod("token-0"), pod("token-1"), pod("new", year=2002), pod("ca", volumes=[ROOT_CA]), pod("no", volumes=[])
    )
    assert api.dependents(key).lines() == [expected]


def test_a_workload_loses_one_pod_at_a_time():
    api = Api(pod("web-0"), pod("web-1"), pod("web-2"), pod("api-0"))
    api.dependents().restart(bool, timeout=10)
    assert (api.evicted, api.now) == ({"web-0": 0, "api-0": 0, "web-1": 6, "web-2": 12}, 18)


def test_evictions_wait_for_the_controller_manager():
    api = Api(pod("web-0"))
    api.get = lambda *_: leader_lease(election=15, now=api.now)
    api.dependents().restart(bool, timeout=30)
    assert api.evicted == {"web-0": 25}


def test_pods_that_would_lose_work_or_data_stay():
    api = Api(pod("bare", kind=""), pod("job", kind="Job"), pod("cache", volumes=[TOKEN, {"emptyDir": {}}]))
    assert (api.dependents().restart(bool, timeout=10), len(api.dependents().lines())) == ([], 3)


def test_a_budget_or_a_failing_replacement_stops_the_restart():
    api = Api(pod("db-0"), pod("web-0"), pod("web-1"), delay=1000)
    with pytest.raises(QuorumError, match=r"E2921.*shop/db: disruption budget; shop/web: 1 of 2"):
        api.dependents().restart(bool, timeout=10)
    assert list(api.evicted) == ["web-0"]


def test_a_second_run_waits_for_the_failing_replacement_too():
    api = Api({**pod("web-0", year=2002), "spec": {"nodeName": "w1"}, "status": {}}, pod("web-1"))
    with pytest.raises(QuorumError, match="E2921"):
        api.dependents().restart(bool, timeout=10)
    assert api.evicted == {}


def token_secret(name, key_id, **fields):
    token = key_ids.base64url(json.dumps({"kid": key_id}).encode()) + ".claims.signature"
    data = {"token": base64.b64encode(token.encode()).decode()}
    return {"metadata": {"name": name, "namespace": "shop"}, "data": data, **fields}


@pytest.mark.parametrize(
    ("reissue", "patched", "listed"), [(False, [], ["shop/old:", "shop/fixed:"]), (True, ["old"], ["shop/fixed:"])]
)
def test_old_tokens_are_reissued_unless_their_secret_is_immutable(reissue, patched, listed):
    key = "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----\n"
    (key_id,) = key_ids.of_public_keys(key)
    secrets = [token_secret("new", key_id), token_secret("old", "x"), token_secret("fixed", "x", immutable=True)]
    names = []
    kubectl = SimpleNamespace(list=lambda *_args, **_options: secrets, patch=lambda *args: names.append(args[1]))
    steps, lines = move_tokens(kubectl, key, reissue)
    assert (names, len(steps), [line.split()[1] for line in lines]) == (patched, len(patched), listed)
