# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gets the objects of CoreDNS and kube-proxy from `kubeadm init phase addon`, without applying them."""

from __future__ import annotations

import re

from .._core import versions
from .._kubeadm.drift import Configuration

_DRY_RUN_OBJECT = re.compile(r"^\[dryrun] Attached object:\n((?:\t.*\n)+)", re.MULTILINE)


def option(configuration: Configuration) -> str:
    """kubeadm 1.31 rejects --print-manifest together with --config."""
    is_old = versions.is_before(str(configuration.cluster.get("kubernetesVersion")), "1.32")
    return "--dry-run" if is_old else "--print-manifest"


def parse(output: str) -> list[str]:
    """The YAML documents in the output of either option."""
    if objects := _DRY_RUN_OBJECT.findall(output):
        return [re.sub(r"(?m)^\t", "", text) for text in objects]
    # kubeadm's log precedes the first separator, and no line break follows the one before the kube-proxy DaemonSet.
    return [text for text in re.split(r"(?m)^---", output)[1:] if text.strip()]
