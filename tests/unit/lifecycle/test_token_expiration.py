# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The warning about clients that never reread their token."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import MagicMock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.token_expiration import FLAG
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_config
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import API_SERVER, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


@pytest.mark.parametrize(
    ("running", "desired", "stale", "codes"),
    [
        ("true", "false", "1.2e+06", ["W2812"]),
        ("true", "false", "0", []),
        ("false", "false", "3", []),
        ("true", "true", "3", []),
    ],
)
def test_stale_tokens_are_reported_only_before_the_change(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, running: str, desired: str, stale: str, codes: list[str]
) -> None:
    host = Host(tmp_path).write(paths.API_SERVER_MANIFEST, f"{API_SERVER}\n    - --{FLAG}={running}\n")
    runner = FakeRunner().on("kubectl /metrics", Result(0, f"up 1\nserviceaccount_stale_tokens_total {stale}\n"))
    documents = [{"kind": "ClusterConfiguration", "apiServer": {"extraArgs": [{"name": FLAG, "value": desired}]}}]
    module = MagicMock(params={"part": "host", "documents": documents, "files": [], "timeout": 0}, check_mode=True)
    fakes = {
        "Module": module,
        "SubprocessRunner": runner,
        "Disk": host.disk,
        "LongCommand": MagicMock(),
        "run": {},
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(kubeadm_config, name, MagicMock(return_value=fake))
    kubeadm_config.main()
    assert [call.args[0].split()[0] for call in module.warn.call_args_list] == codes
    assert bool(runner.calls) == (running != desired)
