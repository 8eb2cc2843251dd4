# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Validation and errors of the user's manifests. No message may quote a Secret."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules.cluster_manifests import converge
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import manifest_files
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import DENIED, MARKS, listing, owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of, read_yaml

TEXT = "{apiVersion: v1, kind: Secret, metadata: {name: cloud}, stringData: {pin: 424242}}"
PARAMS = {"manifests": [{"name": "a", "content": TEXT}], "overwrite": False, "timeout": 0, "kubeconfig": __file__}


def cluster(error):
    runner = FakeRunner().on("patch --local", read_yaml).on("get -f").on("get configmap", Result(0, "{}")).on("apply")
    return runner.on("apply --field-manager=quorum.kubernetes.manifests", Result(1, "", error))


@pytest.mark.parametrize(
    ("error", "code"),
    [
        (".stringData.pin: expected string, got 424242", "E2865"),
        ("failed calling webhook with 424242", "E2865"),
        ('error: Apply failed with 1 conflict: conflict with "kubectl-edit": .data.pin\nPlease review', "E2866"),
    ],
)
def test_a_failed_file_is_not_recorded_or_quoted(error, code):
    runner = cluster(error)
    with pytest.raises(QuorumError, match=code) as raised:
        converge(PARAMS, False, kubectl_of(runner))
    assert "424242" not in str([raised.value, runner.lines()])
    (record,) = (call.stdin for call in runner.calls if "quorum-manifests" in str(call.stdin))
    assert '"applied": ""' in record


def test_check_mode_only_lists_the_objects():
    runner = cluster("")
    assert converge(PARAMS, True, kubectl_of(runner))["steps"] == ["create v1 Secret /cloud"]
    assert [call for call in runner.calls if "apply" in call.argv] == []


@pytest.mark.parametrize("text", ["", "424242", TEXT[:-1], TEXT.replace("name:", "generateName:"), f"- {TEXT}"])
def test_invalid_files_are_reported(text):
    assert manifest_files.problem(text)
    assert "424242" not in manifest_files.problem(text)


@pytest.mark.parametrize(
    "text", [f"---\n# empty\n---\n{TEXT}", f"kind: List\nitems: [{TEXT}]", TEXT.replace("424242", "=")]
)
def test_valid_files_are_accepted(text):
    assert manifest_files.problem(text) == ""


def test_service_accounts_precede_the_secrets_of_all_files():
    runner = cluster("").on("apply --server-side -f -")
    account = {"name": "b", "content": "{apiVersion: v1, kind: ServiceAccount, metadata: {name: ci}}"}
    converge({**PARAMS, "manifests": [*PARAMS["manifests"], account]}, False, kubectl_of(runner))
    sent = "".join(call.stdin for call in runner.calls if "apply" in call.argv)
    assert sent.index("ServiceAccount") < sent.index("Secret")


@pytest.mark.parametrize("tool", MARKS)
def test_owned_objects_are_skipped(tool):
    live = owned({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "cloud"}}, tool)
    runner = cluster("").on("get -f -", listing(live))
    assert converge({**PARAMS, "overwrite": True}, False, kubectl_of(runner))["steps"] == ["skip v1 Secret /cloud"]


def test_the_webhook_that_rejects_a_secret_is_named_but_not_quoted():
    with pytest.raises(QuorumError, match=r"policy\.example\.com") as raised:
        converge(PARAMS, False, kubectl_of(cluster(f"{DENIED} 424242")))
    assert "424242" not in str(raised.value)
