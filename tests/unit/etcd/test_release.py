# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The default etcd version, archive checksums, and version parsing."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import release
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


@pytest.mark.parametrize(
    ("output", "version"),
    [
        ("etcd Version: 3.7.0\nGit SHA: Not provided\n", "3.7.0"),
        ("etcdutl version: 3.6.14\nAPI version: 3.6\n", "3.6.14"),
        ("etcdctl version: 3.5.33\n", "3.5.33"),
        ("", ""),
        ("not found", ""),
    ],
)
def test_version_is_parsed_from_the_output(output: str, version: str) -> None:
    assert release.installed_version(FakeRunner().on("version", Result(0, output)), "etcdutl") == version


def test_the_digest_is_the_given_one_or_a_known_one() -> None:
    given = "sha256:" + "A" * 64
    assert release.expected_digest(given, "9.9.9", "amd64") == "a" * 64
    assert release.expected_digest("", "3.7.1", "amd64") == release.KNOWN_DIGESTS["3.7.1", "amd64"]
    with pytest.raises(QuorumError, match=r"E2311 .* 3\.7\.0 .* amd64"):
        release.expected_digest("", "3.7.0", "amd64")
    with pytest.raises(QuorumError, match="E2311 the etcd archive checksum 'md5:1' is not"):
        release.expected_digest("md5:1", "3.7.1", "amd64")


def test_machine_type_is_mapped_to_the_release_architecture() -> None:
    assert (release.architecture("x86_64"), release.architecture("aarch64")) == ("amd64", "arm64")
    with pytest.raises(QuorumError, match="E2310 etcd has no release for the architecture i686"):
        release.architecture("i686")


def test_the_digest_of_each_default_is_known() -> None:
    defaults = [str(one) for line in versions.ETCD_LINES for one in versions.ETCD_DEFAULTS[line]]
    assert set(release.KNOWN_DIGESTS) == {(one, arch) for one in defaults for arch in ("amd64", "arm64")}
