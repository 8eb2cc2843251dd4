# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which nodes may renew their client certificate during and after a rotation of the CA."""

from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal
from ansible_collections.quorum.kubernetes.plugins.modules import kube_rotation_cluster, restore_nodes


class Api:
    def __init__(self, group="system:nodes"):
        self.subjects = [{"apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": group}]
        self.annotations, self.deleted, self.rejects = {}, [], False

    def get(self, *_binding):
        return {"metadata": {"annotations": self.annotations}, "subjects": self.subjects}

    def patch(self, _resource, _name, patch, **_options):
        if self.rejects:
            raise QuorumError("E2015", "rejected")
        self.subjects = patch["subjects"]
        self.annotations = {key: value for key, value in patch["metadata"]["annotations"].items() if value}

    def each(self, path, **_options):
        users = ("system:node:w1", "system:node:gone", "system:bootstrap:abcdef") if "signing" in path else ()
        return [{"metadata": {"name": user}, "spec": {"username": user}, "status": {}} for user in users]

    def raw(self, _path):
        return SimpleNamespace(ok=True, stdout="")

    def checked(self, arguments):
        self.deleted.append(arguments[-1])

    def list(self, _resource, **_options):
        return []

    def delete(self, _resource, names):
        assert not names

    def before(self, stage, nodes=("w1",), key="ca", abandoned=False):
        store = SimpleNamespace(journal=Journal("1", [key], abandoned=abandoned))
        kube_rotation_cluster.run({"before": stage, "nodes": nodes}, False, self, store)
        return [subject["name"] for subject in self.subjects]

    def restore(self):
        restore_nodes.run({"nodes": {}, "restarted": [], "bridges": {}, "timeout": 0}, self, False)


@pytest.fixture(autouse=True)
def _no_config_maps(monkeypatch):
    monkeypatch.setattr(kube_rotation_cluster, "update_objects", lambda *_arguments: [])


@pytest.mark.parametrize(
    "end",
    [lambda api: api.before("verify"), lambda api: api.before("verify", abandoned=True), Api.restore],
    ids=["finished", "abandoned", "restored"],
)
def test_only_the_inventory_renews_until_the_rotation_ends(end):
    api = Api()
    assert api.before("switch") == ["system:node:w1"]
    assert api.before("distrust", ["w1", "w2"]) == ["system:node:w1", "system:node:w2"]
    end(api)
    assert (api.get(), api.deleted) == (Api().get(), ["system:node:gone"])


@pytest.mark.parametrize(("group", "key"), [("trusted-nodes", "ca"), ("system:nodes", "etcd-ca")])
def test_a_custom_binding_and_other_rotations_are_left_alone(group, key):
    api = Api(group)
    assert api.before("switch", key=key) == api.before("verify", key=key) == [group]


def test_a_rejection_stops_only_the_end_of_the_rotation(monkeypatch):
    api, warnings = Api(), []
    for module in (kube_rotation_cluster, restore_nodes):
        monkeypatch.setattr(module, "warn", warnings.append)
    api.before("switch")
    api.rejects = True
    api.before("distrust", ["w2"])
    api.restore()
    assert [warning[:5] for warning in warnings] == ["W2923"] * 2
    with pytest.raises(QuorumError, match="E2015"):
        api.before("verify")
