# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Wrong credentials never replace working ones."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.registries.node import configure, files
from tests.support.servers.registries import Registries
from tests.support.servers.registry_pki import issue

OTHER = issue("other")


@pytest.mark.parametrize(
    ("kind", "mistake"),
    [
        ("basic", {"password": "wrong"}),
        ("token", {"password": "wrong"}),
        ("basic", {"ca": OTHER.certificate_pem}),
        ("token", {"ca": ""}),
        ("certificate", {"client_cert": OTHER.certificate_pem, "client_key": OTHER.key_pem}),
        ("certificate", {"client_cert": "", "client_key": ""}),
    ],
)
def test_a_node_refuses_and_a_new_host_warns(
    served: Registries, tmp_path: Path, kind: str, mistake: dict[str, str]
) -> None:
    result = configure(tmp_path, served.settings)
    assert (result["changed"], result["warnings"]) == (True, [])
    name, before = served.names[kind], files(tmp_path)
    wrong = {**served.settings, name: served.settings[name] | mistake}

    result = configure(tmp_path, wrong)
    assert (result.get("code"), result["changed"]) == ("E2425", False), result["warnings"]
    assert name in result["msg"]
    assert files(tmp_path) == before

    result = configure(tmp_path, wrong, step="none")
    assert (result["changed"], [warning[:5] for warning in result["warnings"]]) == (True, ["E2425"])
    result = configure(tmp_path, wrong, step="none")
    assert (result["changed"], result["warnings"]) == (False, [])


@pytest.mark.parametrize("kind", ["basic", "token"])
def test_a_ca_alone_is_enough_for_pods_with_pull_secrets(served: Registries, tmp_path: Path, kind: str) -> None:
    name = served.names[kind]
    result = configure(tmp_path, {name: {"ca": served.settings[name]["ca"]}})
    assert (result["changed"], result["warnings"]) == (True, [])
