# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The cluster records its add-ons' objects, and they are deleted in dependency order."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import addons
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import objects
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources.addons import known
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

KNOWN: dict[str, Any] = known()


@pytest.mark.parametrize("name", KNOWN)
def test_the_record_round_trips(name: str) -> None:
    noted = [objects.reference(item) for item in KNOWN[name]["objects"]]
    assert addons.read(addons.record_of({name: noted, "nothing": []})) == {name: noted, "nothing": []}
    assert addons.read(None) == {}


def test_the_last_object_goes_first() -> None:
    runner = FakeRunner().on("delete")
    account, api = (
        objects.reference(KNOWN["metrics-server"]["objects"][0]),
        objects.Reference("v1", "APIService", "", "x"),
    )
    objects.delete(kubectl_of(runner), [account, api])
    (call,) = runner.calls
    assert "--ignore-not-found" in call.argv
    assert json.loads(call.stdin or "")["items"] == [
        {"apiVersion": "v1", "kind": "APIService", "metadata": {"name": "x"}},
        {
            "apiVersion": "v1",
            "kind": "ServiceAccount",
            "metadata": {"name": "metrics-server", "namespace": "kube-system"},
        },
    ]


@pytest.mark.parametrize("name", KNOWN)
def test_a_selected_image_replaces_every_use_of_the_default(name: str) -> None:
    addon = KNOWN[name]
    given = [*addon["objects"], *addon.get("patches", ()), {"images": addon["images"]}]
    assert addons.with_images(given, addon, {}) == given
    for image in addon["images"]:
        selected = f"registry.example.com:5000/fixed@sha256:{'a' * 64}"
        replaced = addons.with_images(given, addon, {image.rpartition(":")[0]: selected})
        assert json.dumps(replaced) == json.dumps(given).replace(image, selected)


def test_a_manifest_gets_the_tags_of_the_definition_and_keeps_similar_names() -> None:
    given = [{"args": ["--image=a.io/b:v1", "x.a.io/b:v1", "a.io/b-c:v1", "first\nimage: a.io/b:v1\n"]}]
    [replaced] = addons.with_images(given, {"images": ["a.io/b:v2"]}, {"a.io/b-c": "other:1"})
    assert replaced["args"] == ["--image=a.io/b:v2", "x.a.io/b:v1", "a.io/b-c:v1", "first\nimage: a.io/b:v2\n"]
