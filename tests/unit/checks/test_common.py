# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The forms of names and URLs that rules share."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import common


@pytest.mark.parametrize(
    ("text", "is_name"),
    [
        ("a", True),
        ("1.rack-2.example.com", True),
        ("a" * 63, True),
        (".".join(["a" * 63] * 3 + ["a" * 61]), True),
        ("a" * 64, False),
        (".".join(["a" * 63] * 3 + ["a" * 62]), False),
        ("a.", False),
        ("-a", False),
        ("a_b", False),
        ("A", False),
        ("", False),
    ],
)
def test_a_dns_name_has_labels_of_63_characters_and_253_in_all(text: str, is_name: bool) -> None:
    assert common.is_dns_name(text) is is_name


@pytest.mark.parametrize(
    ("text", "is_url", "has_password"),
    [
        ("https://mirror.example.com:5000/v2/k8s", True, False),
        ("http://[fd00::1]:5000", True, False),
        ("https://me@example.com", True, False),
        ("https://me:secret@example.com/x", True, True),
        ("ftp://example.com", False, False),
        ("https://", False, False),
        ("https://a b", False, False),
    ],
)
def test_a_url_has_a_host_and_may_contain_a_password(text: str, is_url: bool, has_password: bool) -> None:
    assert (common.is_url(text), common.has_password(text)) == (is_url, has_password)


def test_a_socket_is_one_file_under_both_of_its_names() -> None:
    names = ("unix:///run/x.sock", "unix:///var/run/x.sock", "/var/run/x.sock")
    assert {common.socket_path(name) for name in names} == {"/run/x.sock"}


def test_wrongly_nested_values_are_skipped() -> None:
    assert common.nested({"etcd": "local"}, "etcd", "local", "dataDir") is None
    assert list(common.flags([{"name": "v", "value": 4}, {"name": "x"}, "v=4", {"name": 1}])) == [("v", "4"), ("x", "")]
    assert list(common.flags({"v": "4"})) == []
