# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes registry files below a temporary directory with the real filters and the real host_setup."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.filter.containerd_hosts_files import containerd_hosts_files
from ansible_collections.quorum.kubernetes.plugins.filter.registry_logins import registry_logins
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import LongCommand
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.registry_mirrors import PRIVATE_HEADER
from ansible_collections.quorum.kubernetes.plugins.modules import host_setup

from lab import sources

RELEASE = sources.release_of(str(sources.DEFAULT_KUBERNETES))


def configure(root: Path, settings: object, mirrors: object = None, step: str = "apply") -> dict[str, Any]:
    """Apply kube_registries and kube_registry_mirrors, and return the module's result."""
    logins, runner = registry_logins(settings), SubprocessRunner()
    configuration = {
        "files": containerd_hosts_files(mirrors or {}, f"{root}/certs.d", logins),
        "purge": [{"pattern": f"{root}/certs.d/*/*", "first_line": PRIVATE_HEADER}],
    }
    params = {"configurations": [configuration], "registries": logins, "rollout": {"step": step}, "proxy": {}}
    return host_setup.set_up(params, False, runner, KernelView(str(root)), LongCommand(runner, f"{root}/run"))


def files(root: Path) -> dict[Path, str]:
    """The content of each registry file."""
    return {path: path.read_text() for path in root.glob("certs.d/*/*")}
