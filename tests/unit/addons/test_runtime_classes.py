# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Only this collection's RuntimeClasses are corrected and deleted."""

import json

from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.runtime_classes import changes, manifest, states
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def cluster():
    items = [manifest("crun"), {**manifest("edited"), "scheduling": {}}, {"metadata": {"name": "nvidia"}}]
    return FakeRunner().on("get runtimeclasses", Result(0, json.dumps({"items": items})))


def test_an_unmanaged_class_is_left_alone():
    current = states(kubectl_of(cluster()))
    assert changes(current, ["crun", "edited", "nvidia", "new"]) == (["edited", "new"], [])
    assert changes(current, []) == ([], ["crun", "edited"])
