# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""/etc/default/kubelet is read as systemd and the kubelet read it."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import kubelet_environment


@pytest.mark.parametrize(
    ("text", "flags"),
    [
        ("", []),
        ("KUBELET_EXTRA_ARGS=\nOTHER=--v=2\n", []),
        ("# KUBELET_EXTRA_ARGS=--v=2\n", []),
        ("KUBELET_EXTRA_ARGS=--v=2\nKUBELET_EXTRA_ARGS=--v=4\n", [("v", "4")]),
        ('KUBELET_EXTRA_ARGS="--max_pods 50\n --runonce"\n', [("max-pods", "50"), ("runonce", "true")]),
        ("KUBELET_EXTRA_ARGS=--v=2 \\\n  --node-labels='a=b'\n", [("v", "2"), ("node-labels", "a=b")]),
        ("KUBELET_EXTRA_ARGS=--oom-score-adj -999 --v 2\n", [("oom-score-adj", "-999"), ("v", "2")]),
        (
            "KUBELET_EXTRA_ARGS=--manifest-url-header='Authorization: Bearer hunter2' --v=2",
            [("manifest-url-header", ""), ("v", "2")],
        ),
    ],
)
def test_flags(text: str, flags: list[tuple[str, str]]) -> None:
    words = kubelet_environment.extra_args(text)
    assert "hunter2" not in str(words)
    assert kubelet_environment.flags(tuple(words)) == flags
