# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A wrong change to a running workload costs one node and is rolled back, also after a kill."""

from __future__ import annotations

import copy
import fcntl
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.transaction import Transaction
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import apply
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.change import exclusive
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import DENIED
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import (
    Cluster,
    Json,
    KilledError,
    config_map,
    daemon_set,
)

JOURNAL = ("secret", "quorum-rollback-net")


def release(image: str) -> list[Json]:
    """Objects whose own strategy would replace half of the pods at once."""
    return [config_map(version=image), daemon_set(image, unavailable="50%")]


def reconcile(cluster: Cluster, items: list[Json], check: bool = False, **options: Any) -> Json:
    transaction = Transaction(cluster.kubectl, "net", clock=cluster.clock, sleep=cluster.sleep, **options)
    return transaction.reconcile(apply.stream(items, []), check)


def content(cluster: Cluster) -> dict[tuple[str, str], object]:
    return {key: copy.deepcopy((item.get("spec"), item.get("data"))) for key, item in cluster.objects.items()}


def test_a_good_change_reaches_every_node_and_leaves_the_objects_as_given() -> None:
    cluster = Cluster(*release("v1"))
    assert len(reconcile(cluster, release("v2"))["applied"]) == 2
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v2")
    assert content(cluster) == content(Cluster(*release("v2")))
    assert not reconcile(cluster, release("v2"))["changed"]


@pytest.mark.parametrize("down", [{}, {"n3": "Unknown"}], ids=["all up", "one down"])
@pytest.mark.parametrize(
    ("image", "reason"),
    [
        ("missing", "ImagePullBackOff"),
        ("crashes", "Failed to find interface eth9"),
        ("late-crash", "CrashLoopBackOff"),
        ("unmountable", "FailedMount"),
        ("unready", "Unhealthy"),
    ],
)
def test_a_wrong_change_affects_one_node_and_is_rolled_back(image: str, reason: str, down: dict[str, str]) -> None:
    cluster = Cluster(*release("v1"))
    cluster.nodes.update(down)
    before = content(cluster)
    with pytest.raises(QuorumError, match=f"E2763 .*{reason}"):
        reconcile(cluster, [*release(image), config_map("added")], timeout=60)
    assert len(cluster.disrupted) == 1
    assert content(cluster) == before
    assert cluster.images() == {node: "v1" for node in cluster.nodes if node not in down}


def test_a_failed_takeover_leaves_the_objects_to_their_previous_manager() -> None:
    cluster = Cluster(*release("v1"), manager="helm")
    with pytest.raises(QuorumError, match="E2763"):
        reconcile(cluster, release("missing"))
    assert [item["metadata"]["managedFields"] for item in cluster.objects.values()] == [[{"manager": "helm"}]] * 2


def test_two_wrong_daemon_sets_affect_one_pod() -> None:
    cluster = Cluster(daemon_set("v1"), daemon_set("v1", "proxy"))
    untouched = [pod for pod in cluster.pods if pod["metadata"]["labels"]["app"] == "proxy"]
    with pytest.raises(QuorumError, match="E2763"):
        reconcile(cluster, [daemon_set("missing"), daemon_set("missing", "proxy")])
    assert all(pod in cluster.pods for pod in untouched)


@pytest.mark.parametrize("seconds", [1, 3, 6])
@pytest.mark.parametrize(("first", "second"), [("crashes", "crashes"), ("crashes", "missing"), ("v2", "missing")])
def test_after_a_kill_the_next_run_rolls_back_to_the_verified_state(first: str, second: str, seconds: int) -> None:
    cluster = Cluster(*release("v1"))
    before, cluster.kill_at = content(cluster), cluster.now + seconds
    with pytest.raises(KilledError):
        reconcile(cluster, release(first))
    with pytest.raises(QuorumError, match="E2763"):
        reconcile(cluster, release(second))
    assert content(cluster) == before
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v1")
    assert len(cluster.disrupted) == 1


@pytest.mark.parametrize("seconds", [1, 6, 10])
@pytest.mark.parametrize(("first", "second"), [("v2", "v2"), ("unready", "v1")])
def test_after_a_kill_the_next_run_finishes(first: str, second: str, seconds: int) -> None:
    cluster = Cluster(*release("v1"))
    cluster.kill_at = cluster.now + seconds
    with pytest.raises(KilledError):
        reconcile(cluster, release(first))
    assert reconcile(cluster, release(second), check=True)["changed"]
    assert JOURNAL in cluster.objects
    assert reconcile(cluster, release(second))["changed"]
    assert content(cluster) == content(Cluster(*release(second)))
    assert cluster.images() == dict.fromkeys(cluster.nodes, second)


def test_what_the_api_server_rejects_changes_nothing() -> None:
    cluster = Cluster(*release("v1"))
    before, wrong = content(cluster), release("v2")
    wrong[1]["spec"]["selector"] = {"matchLabels": {"app": "other"}}
    with pytest.raises(QuorumError, match=r"E2765 .*immutable"):
        reconcile(cluster, wrong)
    assert content(cluster) == before


def test_a_failed_verification_rolls_all_nodes_back() -> None:
    def verify(workloads: Sequence[Any]) -> None:
        raise QuorumError("E2211", f"{workloads[0].name} serves no metrics")

    cluster = Cluster(*release("v1"))
    with pytest.raises(QuorumError, match="E2763 agent serves no metrics"):
        reconcile(cluster, release("v2"), verify=verify)
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v1")


def test_a_failed_rollback_is_reported() -> None:
    cluster = Cluster(*release("v1"))
    cluster.unpullable = {"v1"}
    with pytest.raises(QuorumError, match=r"E2767 .*CrashLoopBackOff.*ImagePullBackOff"):
        reconcile(cluster, release("crashes"))


@pytest.mark.parametrize(
    ("before", "after", "options"),
    [
        ([], release("v1"), {}),
        (release("crashes"), release("v2"), {}),
        (release("v1"), [config_map(other="value"), release("v1")[1]], {}),
        (release("v1"), release("v2"), {"timeout": 0}),
    ],
    ids=["first installation", "broken before", "no pod is replaced", "no waiting"],
)
def test_with_nothing_to_lose_it_is_one_apply(before: list[Json], after: list[Json], options: Json) -> None:
    cluster = Cluster(*before)
    assert reconcile(cluster, after, **options)["changed"]
    assert cluster.elapsed == 0
    assert len([call for call in cluster.calls if call[0] == "apply" and "--dry-run=server" not in call]) == 1
    assert content(cluster) == content(Cluster(*after))


def test_one_module_at_a_time_uses_a_kubeconfig(tmp_path: Path) -> None:
    kubeconfig = tmp_path / "admin.conf"
    with exclusive(str(kubeconfig)):
        kubeconfig.touch()
    with kubeconfig.open() as other:
        with exclusive(str(kubeconfig)), pytest.raises(BlockingIOError):
            fcntl.flock(other, fcntl.LOCK_EX | fcntl.LOCK_NB)
        fcntl.flock(other, fcntl.LOCK_EX | fcntl.LOCK_NB)


def requires(**expression: object) -> Json:
    terms = {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}
    return {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}}


@pytest.mark.parametrize(
    ("placement", "refused"),
    [
        ({"nodeSelector": {"network": "cilium"}}, True),
        (requires(key="network", operator="Exists"), True),
        (requires(key="network", operator="In", values=["cilium"]), True),
        (requires(key="network", operator="NotIn", values=["none"]), False),
        (requires(key="network", operator="DoesNotExist"), False),
    ],
)
def test_a_daemon_set_is_not_taken_off_several_nodes_at_once(placement: Json, refused: bool) -> None:
    cluster, changed = Cluster(daemon_set("v1")), daemon_set("v2")
    changed["spec"]["template"]["spec"].update(placement)
    if refused:
        with pytest.raises(QuorumError, match=r"E2768 .*n1, n2, n3"):
            reconcile(cluster, [changed])
    else:
        reconcile(cluster, [changed])
    assert (content(cluster) == content(Cluster(daemon_set("v1")))) is refused


@pytest.mark.parametrize(
    ("rejection", "code"), [(DENIED, "E2507"), ('pods "a" is forbidden: serviceaccount "new" not found', "E2763")]
)
def test_no_pod_is_deleted_if_the_new_one_would_be_rejected(rejection: str, code: str) -> None:
    api = Cluster(daemon_set("v1"), config_map(a="old"))
    api.rejection, pods = rejection, [pod["metadata"]["name"] for pod in api.pods]
    change = Transaction(api.kubectl, "net", verify_traffic=False, clock=api.clock, sleep=api.sleep)
    with pytest.raises(QuorumError, match=f"{code} .*DaemonSet net/agent would be rejected"):
        change.reconcile(apply.stream([daemon_set("v2"), config_map(a="new")], []), False)
    assert [pod["metadata"]["name"] for pod in api.pods] == pods
    assert api.objects["configmap", "settings"]["data"] == {"a": "old"}
