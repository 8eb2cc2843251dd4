# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which names count as typos of Ansible's connection variables."""

from __future__ import annotations

import pytest
from ansible import constants
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import connection_variables


def test_upper_case_is_a_typo() -> None:
    names = ["Ansible_Host", "ANSIBLE_USER", "Ansible_SSH_Host", "ANSIBLE_OWN_THING", "Admin", "ansible_ssh_host"]
    assert connection_variables.misspelt(names) == {name: name.lower() for name in names[:3]}


def test_nothing_is_a_typo_if_ansible_does_not_list_its_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(constants, "MAGIC_VARIABLE_MAPPING")
    connection_variables._known.cache_clear()
    assert connection_variables.misspelt(["ansible_hosts"]) == {}
