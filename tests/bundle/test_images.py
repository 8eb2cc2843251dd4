# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Images keep their digests, and come from where the nodes would pull them."""

import json
import subprocess
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import registry_access
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.images import parse_reference
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import images
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.manifest import blob_path

from lab import oci
from lab.debian import architecture
from tests.bundle.upstream import LIST, layer_of
from tests.support.servers import registries


def pull(workspace, upstream, name, architectures=("amd64",)):
    mirrors = {"_default": [f"http://{upstream.host}/v2/empty", f"http://{upstream.host}/v2/cache"]}
    reference = parse_reference(f"{upstream.host}/{name}")
    return images.add(workspace, [reference], architectures, images.Registries(mirrors, []))[0]


@pytest.mark.parametrize("name", ["app:1", "app:other@{}"])
def test_an_index_keeps_its_bytes_and_only_the_desired_layers(workspace, upstream, name):
    index = upstream.image("cache/app", "1")
    image = pull(workspace, upstream, name.format(oci.digest(index)), ["amd64", "arm64"])
    blobs = {f"sha256:{path.name}": path.read_bytes() for path in workspace.root.glob("images/blobs/sha256/*")}
    assert (blobs[image.digest], image.media_type) == (index, LIST)
    assert list(blobs) == list(map(oci.digest, blobs.values()))
    assert set(blobs) == {*image.blobs["amd64"], *image.blobs["arm64"]}
    assert (len(image.blobs["arm64"]), blobs[image.blobs["arm64"][-1]]) == (4, layer_of("arm64"))


def test_an_image_needs_one_of_the_architectures(workspace, upstream, warnings):
    manifest = json.loads(upstream.image("cache/app", "1", ["amd64"]))["manifests"][0]["digest"]
    assert list(pull(workspace, upstream, "app:1", ["amd64", "arm64"]).blobs) == ["amd64"]
    assert "arm64" in warnings[0]
    for name in ("app:1", f"app@{manifest}"):
        with pytest.raises(QuorumError, match="does not have it for arm64"):
            pull(workspace, upstream, name, ["arm64"])


def test_an_optional_image_is_skipped_if_the_mirror_lacks_it(workspace, upstream, warnings):
    upstream.image("app", "1")
    optional = [parse_reference(f"{upstream.host}/app:{tag}") for tag in "21"]
    mirror = images.Registries({"_default": [f"http://{upstream.host}"]}, [])
    assert [image.name for image in images.add(workspace, [], ["amd64"], mirror, optional)] == [str(optional[1])]
    assert "app:2" in warnings[0]


def test_an_uncertain_image_is_skipped_if_no_source_has_it(workspace, upstream, warnings):
    upstream.image("app", "1")
    uncertain = [parse_reference(f"{upstream.host}/app:{tag}") for tag in "21"]
    mirror = images.Registries({"_default": [f"http://{upstream.host}"]}, [])
    added = images.add(workspace, [], ["amd64"], mirror, uncertain=uncertain)
    assert [image.name for image in added] == [str(uncertain[1])]
    assert [(warning[:5], "app:2" in warning) for warning in warnings] == [("W2467", True)]


def test_a_rate_limit_has_other_advice_than_a_wrong_name(workspace, upstream):
    upstream.image("app", "1")
    fixes = []
    for name in ("limited/app:1", "app:429"):
        mirror = images.Registries({"_default": [f"http://{upstream.host}"]}, [])
        with pytest.raises(QuorumError, match="E2449") as caught:
            images.add(workspace, [parse_reference(f"{upstream.host}/{name}")], ["amd64"], mirror)
        fixes.append(caught.value.fix)
    assert ["rate limit" in fix for fix in fixes] == [True, False]


def test_a_changed_layer_or_index_is_refused(workspace, upstream):
    index = upstream.image("cache/app", "1")
    upstream.put(f"v2/cache/app/manifests/{oci.digest(index)}", index + b" ")
    with pytest.raises(QuorumError, match="with the digest"):
        pull(workspace, upstream, f"app@{oci.digest(index)}")
    upstream.put(f"v2/cache/app/blobs/{oci.digest(layer_of('amd64'))}", layer_of("arm64"))
    with pytest.raises(QuorumError, match="Digest did not match"):
        pull(workspace, upstream, "app:1")


def test_private_registries_get_credentials_that_no_command_line_has(workspace, monkeypatch):
    commands, run = [], images.run
    monkeypatch.setattr(images, "run", lambda argv: commands.append(argv) or run(argv))
    with registries.serve("127.0.0.1", Path(__file__)) as served:
        references = [parse_reference(f"{name}/{registries.IMAGE}") for name in served.settings]
        with pytest.raises(QuorumError, match="x509"):
            images.add(workspace, references, [architecture()], images.Registries({}, []))
        private = images.Registries({}, registry_access.parse(served.settings))
        added = images.add(workspace, references, [architecture()], private)
    assert [image.digest for image in added] == [served.digest] * 3
    assert not any(secret in str(commands) for secret in registries.secrets({"kube_registries": served.settings}))
    inspected = subprocess.check_output(["skopeo", "inspect", "--raw", f"oci:{workspace.root}/images:{references[0]}"])
    assert inspected == (workspace.root / blob_path(served.digest)).read_bytes()
