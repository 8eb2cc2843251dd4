# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The filter for kubeadm's configuration."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter import kubeadm_documents


def test_kubeadm_documents() -> None:
    answer = kubeadm_documents.FilterModule().filters()["kubeadm_documents"](
        {"version": "1.37.1", "node": {"name": "w1", "ip": "10.0.0.21"}}, kind="join"
    )
    assert [document["kind"] for document in answer] == ["JoinConfiguration"]


@pytest.mark.parametrize(
    ("settings", "kind"),
    [
        ("1.37.1", "init"),
        ({}, "init"),
        ({"version": "1.37.1", "node": {"ip": "10.0.0.1"}}, "init"),
        (
            {"version": "1.37.1", "node": {"name": "a", "ip": "10.0.0.1"}, "pod_subnet": "x", "node_cidr_mask": 24},
            "init",
        ),
        ({"version": "1.37.1", "node": {"name": "a"}}, "upgrade"),
    ],
)
def test_kubeadm_documents_names_itself_in_errors(settings: object, kind: str) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum.kubernetes.kubeadm_documents"):
        kubeadm_documents.kubeadm_documents(settings, kind)
