# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""containerd's files for mirrors, as a filter."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter import containerd_hosts_files


def test_containerd_hosts_files() -> None:
    answer = containerd_hosts_files.FilterModule().filters()["containerd_hosts_files"](
        {"ghcr.io": ["http://mirror:5000"]}
    )
    assert [file["path"] for file in answer] == ["/etc/containerd/certs.d/ghcr.io/hosts.toml"]
    assert '[host."http://mirror:5000"]' in answer[0]["content"]


@pytest.mark.parametrize("value", [None, ["ghcr.io"], {"ghcr.io": "http://mirror:5000"}])
def test_containerd_hosts_files_names_itself_in_errors(value: object) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum.kubernetes.containerd_hosts_files"):
        containerd_hosts_files.containerd_hosts_files(value)
