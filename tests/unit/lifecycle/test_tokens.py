# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Tokens have kubeadm's format, and this collection's tokens are recognized by their description."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import tokens


def test_tokens_are_random_and_in_kubeadms_format() -> None:
    made = {tokens.new_token() for _number in range(50)}
    assert len(made) == 50
    assert all(len(a) == 6 and len(b) == 16 and set(a + b) <= set(tokens.ALPHABET) for a, b in made)


@pytest.mark.parametrize(
    ("description", "is_ours"),
    [
        ("quorum.kubernetes init", True),
        (tokens.describe(""), True),
        (tokens.UPLOAD_CERTS_DESCRIPTION, True),
        ("quorum.kubernetes-2 init", False),
        ("of quorum.kubernetes", False),
        ("", False),
    ],
)
def test_a_token_is_identified_by_its_description(description: str, is_ours: bool) -> None:
    assert tokens.is_managed(description) is is_ours
