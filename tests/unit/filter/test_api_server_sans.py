# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The filter for the SANs of the API server certificates."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter import api_server_sans


def test_api_server_sans() -> None:
    answer = api_server_sans.FilterModule().filters()["api_server_sans"](
        [{"name": "cp1", "address": "10.0.0.11"}], endpoint="api:6443"
    )
    assert answer == ["api", "cp1", "10.0.0.11", "localhost", "127.0.0.1"]


@pytest.mark.parametrize("value", ["cp1", ["cp1"], None])
def test_api_server_sans_names_itself_in_errors(value: object) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum.kubernetes.api_server_sans"):
        api_server_sans.api_server_sans(value)
