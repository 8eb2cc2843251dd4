# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._open_backup import objects, volumes
from ansible_collections.quorum.kubernetes.plugins.module_utils._open_backup.resources import Resource, Saved

RELEASED = {"namespace": "shop", "name": "data", "uid": "old"}


def saved(kind, name="data", owners=(), **fields):
    references = [{"kind": one, "uid": one, "controller": one != "Pod"} for one in owners]
    metadata = {"name": name, "namespace": "shop", "uid": name, "ownerReferences": references}
    return Saved(Resource("", "v1", "", kind), {"metadata": metadata, "spec": {}, "status": {}, **fields})


def volume(policy="Retain", holder=RELEASED, **metadata):
    spec = {"persistentVolumeReclaimPolicy": policy, **({"claimRef": holder} if holder else {})}
    return {"metadata": {"name": "disk", **metadata}, "spec": spec}


@pytest.mark.parametrize(
    ("live", "loss"),
    [
        ([volume()], ""),
        ([volume(holder=None)], ""),
        ([volume("Delete", {"namespace": "shop", "name": "data"})], ""),
        ([], "was deleted"),
        ([volume("Delete")], "policy Delete"),
        ([volume("Delete", None)], "policy Delete"),
        ([volume("Recycle", None)], "policy Recycle"),
        ([volume(deletionTimestamp="now")], "being deleted"),
        ([volume(holder=RELEASED | {"namespace": "other"})], "belongs to other/data"),
    ],
)
def test_only_a_retained_volume_that_nobody_else_has_taken_has_the_data(live, loss):
    (data,) = volumes.locate([saved(objects.CLAIM, spec={"volumeName": "disk"})], live).values()
    assert (data.volume, loss in data.loss, bool(data.loss)) == (None if loss else live[0], True, bool(loss))


def test_a_claim_that_was_pending_in_the_snapshot_gets_the_volume_that_it_was_bound_to_later():
    later = volume(holder=RELEASED | {"uid": "data"})
    assert volumes.locate([saved(objects.CLAIM)], [later]) == {"shop/data": volumes.Data(later)}
    assert volumes.locate([saved(objects.CLAIM)], [volume()]) == {"shop/data": volumes.Data()}


def test_what_a_controller_would_recreate_without_its_content_is_restored():
    found = [
        saved(objects.CLAIM, "of-operator", ["Cluster"]),
        saved("Secret", "password", ["Cluster"]),
        saved(objects.CLAIM, "ephemeral", ["Job"]),
        saved("Pod", "Pod", ["ReplicaSet"]),
        saved("CiliumEndpoint", "of-pod", ["Pod"]),
        saved("Pod", "done", status={"phase": "Succeeded"}),
        saved("Secret", "join", type="bootstrap.kubernetes.io/token"),
        saved("Endpoints", "manual"),
    ]
    assert set(objects.omissions(found)) == {"ephemeral", "Pod", "of-pod", "done", "join"}
