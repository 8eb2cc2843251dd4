# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Parsing image references and the output of crictl."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import images as host_images
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

LISTING = json.dumps(
    {
        "images": [
            {"repoTags": ["registry.k8s.io/pause:3.10.2"], "repoDigests": ["registry.k8s.io/pause@sha256:ab"]},
            {"repoTags": [], "repoDigests": None},
        ]
    }
)


def test_missing_images_are_ordered_and_unique() -> None:
    assert host_images.missing_images(["c", "a", "b", "a", "c"], ["b"]) == ["c", "a"]


@pytest.mark.parametrize("text", ["", "[]", '{"images": [1]}', "not json"])
def test_malformed_output_is_an_error(text: str) -> None:
    with pytest.raises(QuorumError, match="E2423"):
        host_images.parse_images(text)


def test_empty_image_list_is_valid() -> None:
    assert host_images.parse_images('{"images": null}') == []


def test_tags_and_digests_count_as_present() -> None:
    present = host_images.present(FakeRunner().on("crictl images", Result(0, LISTING)), CONTAINERD.cri_socket)
    assert present == ["registry.k8s.io/pause:3.10.2", "registry.k8s.io/pause@sha256:ab"]


def test_unresponsive_runtime_gives_none() -> None:
    assert host_images.present(FakeRunner(), CONTAINERD.cri_socket) is None


@pytest.mark.parametrize(
    ("wanted", "listed"),
    [
        ("flannel/flannel:v1", "docker.io/flannel/flannel:v1"),
        ("busybox", "docker.io/library/busybox:latest"),
        ("docker.io/busybox:1", "docker.io/library/busybox:1"),
        ("index.docker.io/flannel/flannel:v1", "docker.io/flannel/flannel:v1"),
        ("quay.io/cilium/cilium:v1@sha256:ab", "quay.io/cilium/cilium@sha256:ab"),
        ("localhost:5000/pause", "localhost:5000/pause:latest"),
    ],
)
def test_references_are_normalized_as_in_containerd(wanted: str, listed: str) -> None:
    assert host_images.missing_images([wanted], [listed]) == []
    assert host_images.missing_images([wanted], [f"{listed}0"]) == [wanted]


def test_tag_does_not_satisfy_a_digest() -> None:
    assert host_images.missing_images(["a.io/b:1@sha256:ab"], ["a.io/b:1"]) == ["a.io/b:1@sha256:ab"]
