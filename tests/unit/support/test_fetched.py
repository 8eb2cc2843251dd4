# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""One cluster's downloads are extracted from the mirror's shared log and from its hosts."""

from __future__ import annotations

from datetime import datetime

from tests.support.inspection import fetched

LOG = """\
10.7.0.21 - - [24/Dec/2026 06:00:00] "GET /earlier.tar.gz HTTP/1.1" 200 -
10.7.0.21 - - [24/Dec/2026 06:30:01] "GET /deb/Release.key HTTP/1.1" 200 -
10.7.0.21 - - [24/Dec/2026 06:30:01] "GET /deb/InRelease HTTP/1.1" 200 -
10.7.0.21 - - [24/Dec/2026 06:30:01] "GET /deb/Packages.gz HTTP/1.1" 200 -
10.7.0.21 - - [24/Dec/2026 06:30:01] "GET /deb/amd64/cri-tools_1.36.0-1.1_amd64.deb HTTP/1.1" 200 -
10.7.0.21 - - [24/Dec/2026 06:30:01] "GET /missing HTTP/1.1" 404 -
10.7.0.99 - - [24/Dec/2026 06:30:01] "GET /of-another-cluster HTTP/1.1" 200 -
"""
HISTORY = """\
Start-Date: 2026-12-24  06:30:01
Install: haproxy:amd64 (2.6.12-1), liblua5.3-0:amd64 (5.3.6-2, automatic), kubelet:amd64 (1.37.1-1.1)
End-Date: 2026-12-24  06:30:09
"""


def test_paths_are_those_of_the_cluster() -> None:
    since = datetime(2026, 12, 24, 6, 30).timestamp()
    found = fetched.paths(LOG, {"10.7.0.21"}, since)
    assert found == {"/deb/Release.key", "/deb/amd64/cri-tools_1.36.0-1.1_amd64.deb"}
    assert {fetched.package(path) for path in found} == {"", "cri-tools"}


def test_packages_installed_as_dependencies_do_not_count() -> None:
    assert fetched.asked_for(HISTORY) == {"haproxy", "kubelet"}


def test_an_image_without_a_tag_has_its_digest() -> None:
    answer = '{"images": [{"repoTags": ["a/b:1"], "repoDigests": ["a/b@x"]}, {"repoTags": [], "repoDigests": ["c@y"]}]}'
    assert fetched.images(answer) == {"a/b:1", "c@y"}
