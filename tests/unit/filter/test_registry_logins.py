# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter registry_logins."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter.registry_logins import registry_logins


def test_credentials_are_encoded() -> None:
    logins = registry_logins({"ghcr.io": {"username": "a", "password": "b"}})
    assert logins == [{"name": "ghcr.io", "auth": "YTpi", "ca": "", "client": ""}]


@pytest.mark.parametrize("value", ["hunter2", {"ghcr.io": "hunter2"}])
def test_a_wrong_type_is_refused_without_its_value(value: object) -> None:
    with pytest.raises(AnsibleFilterError) as raised:
        registry_logins(value)
    assert "hunter2" not in str(raised.value)
