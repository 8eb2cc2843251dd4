# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Images are found in every form of manifest, and only those of built-in workloads must exist."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import downloads
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

IMAGE = "a.io/b:1"
SPEC = {"containers": [{"name": "a", "image": IMAGE}]}
TEMPLATE = {"template": {"spec": SPEC}}
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n"
CONTAINER = POD + "  containers:\n  - name: a\n    "
CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: |\n    "
CUSTOM = "apiVersion: example.com/v1\nkind: App\nmetadata: {name: a}\nspec:\n  "


def resource(api_version, kind, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}, **fields}


def listed(*items, kind="List"):
    return {"apiVersion": "v1", "kind": kind, "items": items}


JSON_POD = resource("v1", "Pod", spec=SPEC)
WORKLOADS = {
    "an anchor": CONTAINER + f"image: &app {IMAGE}",
    "an alias": f"x: &app {IMAGE}\n{CONTAINER}image: *app",
    "a merge key": f"x: &base {{image: '{IMAGE}'}}\n{CONTAINER}<<: *base",
    "a tag": CONTAINER + f"image: !!str {IMAGE}",
    "a folded scalar": CONTAINER + f"image: >-\n      {IMAGE}",
    "the next line": CONTAINER + f"image:\n      {IMAGE}",
    "a quoted key": CONTAINER + f'"image": {IMAGE}',
    "a space before the colon": CONTAINER + f"image : {IMAGE}",
    "a tab after the colon": CONTAINER + f"image:\t{IMAGE}",
    "CR": (CONTAINER + f"image: {IMAGE}\n").replace("\n", "\r"),
    "CRLF": (CONTAINER + f"image: {IMAGE}\n").replace("\n", "\r\n"),
    "flow style": POD + f"  containers: [{{name: a, image: '{IMAGE}'}}]",
    "a later document": f"---\n---\n{CONFIG_MAP}b\n---\n{CONTAINER}image: {IMAGE}",
    "an init container": POD + f"  initContainers:\n  - image: {IMAGE}",
    "an ephemeral container": POD + f"  ephemeralContainers:\n  - image: {IMAGE}",
    "an image volume": POD + f"  volumes:\n  - name: a\n    image:\n      reference: {IMAGE}",
    "JSON": json.dumps(JSON_POD),
    "a JSON stream with a BOM": "\ufeff" + json.dumps(JSON_POD, indent="\t") * 2,
    "nested Lists": json.dumps(listed(listed(JSON_POD))),
    "a typed List": json.dumps(listed({"spec": SPEC}, kind="PodList")),
    "PodTemplate": json.dumps(resource("v1", "PodTemplate", **TEMPLATE)),
    "ReplicationController": json.dumps(resource("v1", "ReplicationController", spec=TEMPLATE)),
    "Job": json.dumps(resource("batch/v1", "Job", spec=TEMPLATE)),
    "CronJob": json.dumps(resource("batch/v1", "CronJob", spec={"jobTemplate": {"spec": TEMPLATE}})),
    **{
        kind: json.dumps(resource("apps/v1", kind, spec=TEMPLATE))
        for kind in ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet")
    },
}
ELSEWHERE = {
    "a custom resource": CUSTOM + f"image: {IMAGE}",
    "a custom resource with a built-in kind": json.dumps(resource("example.com/v1", "Job", spec=TEMPLATE)),
    "an image volume": CUSTOM + f"volumes: [{{image: {{reference: '{IMAGE}'}}}}]",
    "a pod in a ConfigMap": CONFIG_MAP + f"{CONTAINER}image: {IMAGE}".replace("\n", "\n    "),
    "JSON in a ConfigMap": CONFIG_MAP + json.dumps(SPEC),
    "a template in a ConfigMap": CONFIG_MAP + f"{{{{ if .On }}}}\n    - image: '{IMAGE}' # a\n    {{{{ end }}}}",
    "Helm values": CONFIG_MAP + "image: a.io/b\n    tag: 1",
    "Helm values in JSON": json.dumps(resource("example.com/v1", "App", spec={"image": "a.io/b", "tag": 1})),
    "a tag beside a complete name": CUSTOM + f"image: {IMAGE}\n  tag: 2",
    "invalid YAML": f"{CONTAINER}image: {IMAGE}\n]",
    "aliases that multiply": f"a0: &a0 {{image: '{IMAGE}'}}\n"
    + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(60)),
}
NO_IMAGES = {
    "a picture": CONFIG_MAP + "image: logo.png",
    "a URL": CUSTOM + "image: https://example.com/disk",
    "prose": CONFIG_MAP + "image: the name of the image",
    "null": CONTAINER + "image: null",
    "a switch": CUSTOM + "image: false",
    "Istio's placeholder": CONTAINER + "image: auto",
    "a variable": CONTAINER + "image: ${IMAGE}",
    "a schema": CUSTOM + "image: {type: string}",
    "a comment": CONTAINER + f"# image: {IMAGE}",
    "an earlier revision": json.dumps(
        {"metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(JSON_POD)}}}
    ),
    "wrong types": POD + "  containers: [a, {image: [b]}]\n  volumes: c\n---\n[d]\n---\n{kind: List, items: e}",
}


def added(text):
    inventory = world().inventory
    return [str(one) for one in downloads.images(inventory, [text]) if one not in downloads.images(inventory, [])]


def uncertain(*texts, made=None):
    return list(map(str, downloads.uncertain_images((made or world()).inventory, texts)))


@pytest.mark.parametrize("name", WORKLOADS)
def test_the_image_of_a_workload_is_required(name):
    assert added(WORKLOADS[name]) == [IMAGE]
    assert uncertain(WORKLOADS[name]) == []


@pytest.mark.parametrize("name", ELSEWHERE)
def test_an_image_elsewhere_is_found_but_need_not_exist(name):
    assert added(ELSEWHERE[name]) == [IMAGE]
    assert uncertain(ELSEWHERE[name]) == [IMAGE]


@pytest.mark.parametrize("name", NO_IMAGES)
def test_no_image_is_invented(name):
    assert added(NO_IMAGES[name]) == []


@pytest.mark.parametrize("name", ["busybox", "localhost:5000/a/b_c", "[::1]:5000/a:V1", f"a.io/b:1@sha256:{'0' * 64}"])
def test_every_form_of_reference_is_found_elsewhere(name):
    assert added(CUSTOM + f"image: '{name}'") == [str(downloads.parse_reference(name))]


def test_an_image_that_something_else_requires_is_certain():
    mention = ELSEWHERE["a custom resource"]
    assert uncertain(mention, WORKLOADS["JSON"]) == []
    assert uncertain(mention, made=world().set("kube_bundle_images", [IMAGE])) == []
