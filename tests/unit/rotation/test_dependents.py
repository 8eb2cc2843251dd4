# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which pods and token Secrets depend on a key, and how they are replaced."""

import base64
import json
from functools import partial
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import progress
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import key_ids
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.layout import Pair
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal
from ansible_collections.quorum.kubernetes.plugins.modules import kube_rotation_cluster as module
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import leader_lease

SWITCH = 1_000_000_000  # in 2001
TOKEN = {"name": "token", "projected": {"sources": [{"serviceAccountToken": {}}]}}
ROOT_CA = {"configMap": {"name": "kube-root-ca.crt"}}
KEY = "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----\n"
(KEY_ID,) = key_ids.of_public_keys(KEY)
DOWN = 'Error from server (InternalError): Internal error occurred: failed calling webhook "policy.example": refused'
SECRET_USES = [
    {"volumes": [{"secret": {"secretName": "old"}}]},
    {"volumes": [{"projected": {"sources": [{"secret": {"name": "old"}}]}}]},
    {"volumes": [], "containers": [{"env": [{"valueFrom": {"secretKeyRef": {"name": "old"}}}]}]},
    {"volumes": [], "initContainers": [{"envFrom": [{"secretRef": {"name": "old"}}]}]},
]


def pod(name, kind="StatefulSet", year=2000, namespace="shop", ready=True, **spec):
    app, version = name.partition("-")[0], "apps/v1" if kind == "StatefulSet" else "example.com/v1"
    owners = [{"apiVersion": version, "kind": kind, "name": app, "controller": True}] if kind else []
    metadata = {"name": name, "namespace": namespace, "ownerReferences": owners, "labels": {"app": app, "pod": name}}
    return {
        "metadata": {**metadata, "creationTimestamp": f"{year}-01-01T00:00:00Z"},
        "spec": {"volumes": [TOKEN], "nodeName": "w1", "containers": [], **spec},
        "status": {"conditions": [{"type": "Ready", "status": str(ready)}]},
    }


def token_secret(name, key_id, namespace="shop", **fields):
    token = key_ids.base64url(json.dumps({"kid": key_id}).encode()) + ".claims.signature"
    metadata = {"name": name, "namespace": namespace, "creationTimestamp": "1999-01-01T00:00:00Z"}
    return {"metadata": metadata, "data": {"token": base64.b64encode(token.encode()).decode()}, **fields}


class Api:
    """An evicted pod is replaced after `delay` seconds. A budget blocks the eviction of the pod db-0."""

    def __init__(self, *pods, delay=5, secrets=()):
        self.running, self.delay, self.secrets = list(pods), delay, list(secrets)
        self.now = self.listed = 0
        self.evicted, self.patched, self.warnings, self.webhooks = {}, [], [], []
        self.lease = self.on_sleep = lambda: None
        self.rejection = lambda: ""

    def each(self, path, selector="", **_options):
        *scope, resource = path.split("/")
        if resource == "poddisruptionbudgets":
            spec = {"selector": {"matchLabels": {"pod": "db-0"}}}
            return [
                {"metadata": {"name": "primary", "namespace": one}, "spec": spec} for one in ("shop", "kube-system")
            ]
        if resource != "pods":
            return {"secrets": self.secrets, "validatingwebhookconfigurations": self.webhooks}.get(resource, [])
        selected = self._of(selector.removeprefix("app=")) if selector else self.running
        found = [self._current(one) for one in selected if scope[-1] in ("v1", one["metadata"]["namespace"])]
        self.listed += len(found)
        return filter(None, found)

    def _of(self, app):
        return [one for one in self.running if one["metadata"]["labels"]["app"] == app]

    def _current(self, old):
        evicted_at = self.evicted.get(old["metadata"]["name"])
        if evicted_at is None:
            return old
        new = {**old, "metadata": {**old["metadata"], "creationTimestamp": "2999-01-01T00:00:00Z"}}
        return new if self.now >= evicted_at + self.delay else None

    def get(self, resource, name, _namespace=""):
        if resource == "lease":
            return self.lease()
        if resource == "service":
            return {"spec": {"selector": {"app": name}}}
        spec = {"replicas": len(self._of(name)), "selector": {"matchLabels": {"app": name}}, "template": pod(name)}
        return {"metadata": {}, "spec": spec} if self._of(name) else None

    def run(self, arguments, _stdin):
        assert "dryRun=All" in arguments[2]
        return Result(len(self.rejection()), stderr=self.rejection())

    def run_once(self, _arguments, stdin):
        name = json.loads(stdin)["metadata"]["name"]
        if name == "db-0":
            return Result(1, stderr="disruption budget")
        self.evicted[name] = self.now
        return Result(0)

    def patch(self, _resource, name, patch, _namespace):
        assert patch["data"] == {"token": None}
        (secret,) = (one for one in self.secrets if one["metadata"]["name"] == name)
        secret["metadata"].update(patch.get("metadata", {}))
        secret["data"] = token_secret(name, KEY_ID)["data"]
        self.patched.append(name)

    def sleep(self, seconds):
        self.now += seconds
        self.on_sleep()

    def confirm(self, key="service-account-key", **options):
        params = {"before": "serve", "restart_workloads": True, "empty_dir": False, "timeout": 10}
        journal = Journal("1", [key], "switch", switched_at=SWITCH)
        store = SimpleNamespace(journal=journal, kept={key: Pair(KEY)}, record=lambda _journal: None)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(module, "Restarter", partial(module.Restarter, clock=lambda: self.now, sleep=self.sleep))
            patch.setattr(module, "warn", self.warnings.append)
            return module.run({**params, "allow_downtime": False, "nodes": [], **options}, False, self, store)

    def pause(self, key="service-account-key"):
        return self.confirm(key, before="pause", restart_workloads=False)["dependents"]


@pytest.fixture(autouse=True)
def _lists_in_tmp_path(tmp_path, monkeypatch):
    monkeypatch.setattr(progress, "DIRECTORY", str(tmp_path))


@pytest.mark.parametrize(("key", "expected"), [("service-account-key", "shop/token: 2 pods"), ("ca", "shop/ca: 1 pod")])
def test_only_older_pods_that_mount_the_key_are_listed(key, expected):
    api = Api(
        pod("token-0"), pod("token-1"), pod("new", year=2002), pod("ca", volumes=[ROOT_CA]), pod("no", volumes=[])
    )
    assert api.pause(key) == [expected]


def test_a_workload_loses_one_pod_at_a_time():
    api = Api(pod("web-0"), pod("web-1"), pod("web-2"), pod("api-0"))
    api.confirm()
    assert (api.evicted, api.now) == ({"web-0": 0, "api-0": 0, "web-1": 6, "web-2": 12}, 18)


def test_evictions_wait_for_the_controller_manager():
    api = Api(pod("web-0"))
    api.lease = lambda: leader_lease(election=15, now=api.now)
    api.confirm(timeout=30)
    assert api.evicted == {"web-0": 25}


def test_pods_that_would_lose_work_or_data_stay():
    step = pod("step", kind="Workflow", restartPolicy="Never")
    api = Api(pod("bare", kind=""), pod("job", kind="Job"), pod("cache", volumes=[TOKEN, {"emptyDir": {}}]), step)
    assert (len(api.confirm()["dependents"]), api.evicted) == (4, {})


def test_a_failing_replacement_stops_the_restart():
    api = Api(pod("web-0"), pod("web-1"), delay=1000)
    with pytest.raises(QuorumError, match=r"E2921.*shop/web: 1 of 2"):
        api.confirm()
    assert list(api.evicted) == ["web-0"]


def test_a_second_run_waits_for_the_failing_replacement_too():
    api = Api(pod("web-0", year=2002, ready=False), pod("web-1"))
    with pytest.raises(QuorumError, match="E2921"):
        api.confirm()
    assert api.evicted == {}


def test_a_workload_that_was_broken_keeps_its_ready_pods_and_does_not_block():
    api = Api(pod("web-0"), pod("web-1", ready=False), pod("down-0", ready=False), delay=0)
    (line,) = api.confirm()["dependents"]
    assert (list(api.evicted), line.partition(":")[0]) == (["web-1", "down-0"], "shop/web")


def test_a_blocked_primary_is_listed_and_its_replicas_restart():
    api = Api(*(pod(f"db-{index}", kind="Cluster") for index in range(3)))
    (line,) = api.confirm(timeout=300)["dependents"]
    assert "PodDisruptionBudget shop/primary" in line
    assert (list(api.evicted), api.warnings[0][:5]) == (["db-1", "db-2"], "W2924")
    assert api.now < 60


def test_a_blocked_system_pod_is_reported_at_the_pause_and_stops_before_tokens_change():
    api = Api(pod("db-0", namespace="kube-system"), pod("a", kind=""), secrets=[token_secret("old", "x")])
    assert "PodDisruptionBudget kube-system/primary" in api.pause()[0]
    with pytest.raises(QuorumError, match=r"E2921.*kube-system/db: disruption budget"):
        api.confirm()
    assert api.patched == []


def test_no_pod_is_evicted_once_its_replacement_would_be_rejected():
    api = Api(pod("web-0"), pod("web-1"))
    api.rejection = lambda: DOWN if api.evicted else ""
    with pytest.raises(QuorumError, match=r"E2507.*policy\.example"):
        api.confirm()
    assert list(api.evicted) == ["web-0"]


def test_the_only_pod_of_a_webhook_that_covers_itself_stays():
    api, service = Api(pod("policy-0")), {"namespace": "shop", "name": "policy"}
    rule = {"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods"]}
    api.webhooks = [{"webhooks": [{"name": "policy.example", "clientConfig": {"service": service}, "rules": [rule]}]}]
    with pytest.raises(QuorumError, match=r"E2507.*policy\.example"):
        api.confirm()
    assert api.evicted == {}


def test_a_webhook_that_returns_only_delays_the_restart():
    api = Api(pod("web-0"))
    api.rejection = lambda: DOWN if api.now < 8 else ""
    assert (api.confirm()["dependents"], api.evicted) == ([], {"web-0": 8})


@pytest.mark.parametrize(("rejection", "evicted"), [(DOWN, []), ("", ["web-0"])], ids=["rejected", "not-ready"])
def test_allowing_downtime_skips_what_would_stop_the_run(rejection, evicted):
    api = Api(pod("db-0", namespace="kube-system"), pod("web-0"), pod("web-1"), delay=1000)
    api.rejection = lambda: rejection
    assert len(api.confirm(allow_downtime=True)["dependents"]) == 2
    assert (list(api.evicted), api.warnings[0][:5]) == (evicted, "W2924")


@pytest.mark.parametrize("replicas", [9, 0])
def test_a_workload_may_shrink_or_disappear(replicas):
    api = Api(*(pod(f"web-{index}") for index in range(10)))
    api.on_sleep = lambda: setattr(api, "running", api.running[:replicas])
    assert (api.confirm()["dependents"], api.warnings) == ([], [])


def test_ten_times_the_pods_take_ten_times_the_work():
    small, large = (Api(*(pod(f"app{index // 2}-{index}") for index in range(size))) for size in (20, 200))
    assert small.confirm()["dependents"] == large.confirm()["dependents"] == []
    assert (large.listed, large.now) == (10 * small.listed, 10 * small.now)


def test_a_long_list_is_summarized(tmp_path):
    result = Api(*(pod(f"app{index}") for index in range(100))).confirm(restart_workloads=False)
    assert (len(result["dependents"]), len(result["summary"])) == (100, module.MAX_LINES + 1)
    assert (tmp_path / "rotation-dependents.txt").read_text().splitlines() == result["dependents"]


@pytest.mark.parametrize(
    ("before", "patched", "listed"), [("pause", [], {"shop/old:", "shop/fixed:"}), ("serve", ["old"], {"shop/fixed:"})]
)
def test_old_tokens_are_reissued_unless_their_secret_is_immutable(before, patched, listed):
    api = Api(
        secrets=[token_secret("new", KEY_ID), token_secret("old", "x"), token_secret("fixed", "x", immutable=True)]
    )
    result = api.confirm(before=before)
    assert (api.patched, result["changed"]) == (patched, bool(patched))
    assert {line.split()[1] for line in result["dependents"]} == listed


@pytest.mark.parametrize("spec", SECRET_USES)
def test_a_pod_that_uses_a_token_secret_restarts_after_the_reissue(spec):
    api = Api(pod("ci-0", year=2002, **spec), secrets=[token_secret("old", "x")])
    assert (len(api.confirm(before="pause")["dependents"]), api.evicted) == (2, {})
    assert (api.confirm()["dependents"], list(api.evicted)) == ([], ["ci-0"])


def test_a_later_run_knows_which_pods_started_before_the_reissue():
    api = Api(pod("ci-0", year=2002, **SECRET_USES[0]), secrets=[token_secret("old", "x")])
    api.confirm(restart_workloads=False)
    assert (api.confirm()["dependents"], list(api.evicted), api.patched) == ([], ["ci-0"], ["old"])


def test_a_token_secret_also_holds_the_ca():
    assert Api(pod("ci-0", **SECRET_USES[0]), secrets=[token_secret("old", "x")]).pause("ca") == ["shop/ci: 1 pod"]


def test_a_workload_that_is_updated_on_delete_is_left_to_its_owner():
    api = Api(pod("vault-0"), pod("web-0"))
    vault = {"metadata": {"namespace": "shop", "name": "vault"}, "spec": {"updateStrategy": {"type": "OnDelete"}}}
    each = api.each
    api.each = lambda path, *more, **options: [vault] if path.endswith("statefulsets") else each(path, *more, **options)
    assert "shop/vault: 1 pod, to restart manually: its update strategy is OnDelete" in api.confirm()["dependents"]
    assert list(api.evicted) == ["web-0"]
