# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Manifests are parsed as kubectl parses them."""

import json

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import RawInventory, Source
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import manifest_files
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

TYPE = "apiVersion: v1\nkind: ConfigMap\n"
OBJECT = TYPE + "metadata: {name: a}\n"
JSON = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"a": "\U0001f680"}})
VALID = {
    "a reused anchor": OBJECT + "data: {a: &x one, b: &x two, c: *x}",
    "a merge key": TYPE + "data: &m {name: a}\nmetadata: {<<: *m}",
    "a merged list": TYPE + "data: &m {name: a}\nmetadata: {<<: [*m, {name: ''}]}",
    "a null document": OBJECT + "---\n~\n",
    "a List without items": OBJECT + "---\napiVersion: v1\nkind: List\nitems:\n",
    "a surrogate pair": JSON,
    "a JSON stream": f"{JSON}\n{JSON}\n",
}


@pytest.mark.parametrize("name", VALID)
def test_what_kubectl_accepts_is_valid(name):
    assert manifest_files.problem(VALID[name]) == ""


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (f"{OBJECT}data: &x {{}}\n---\n{OBJECT}data: *x", "line 9"),
        (TYPE + "metadata:\n  name: {{ name }}", "template"),
        (f"{{% if on %}}\n{OBJECT}{{% endif %}}", "template"),
        ("apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nmetadata: {name: a}", "kubectl kustomize"),
        (JSON + '{"a": 1}', "document 2"),
    ],
)
def test_the_problem_is_named(text, problem):
    assert problem in manifest_files.problem(text)


def test_a_directory_is_named_and_network_manifests_are_read(tmp_path):
    cni = tmp_path / "cni.yaml"
    cni.write_text(OBJECT)
    raw = RawInventory(values={"cp1": {"kube_manifests": [str(tmp_path)], "kube_network_manifests": [str(cni)]}})
    sources = manifest_files.read(raw, DataLoader())
    assert "fileglob" in sources[str(tmp_path)].problem
    assert sources[str(cni)].text == OBJECT


def test_an_encrypted_network_manifest_is_searched_in_plain_text(tmp_path):
    cni = tmp_path / "cni.yaml"
    cni.write_text("$ANSIBLE_VAULT;1.1;AES256\n")
    made = world().set("kube_network_plugin", "manifests").set("kube_network_manifests", [str(cni)])
    made.raw.sources[str(cni)] = Source(OBJECT)
    assert manifest_files.contents(made.inventory) == [OBJECT]
