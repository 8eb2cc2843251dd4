# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds clients that break when the API server no longer extends the lifetime of service account tokens."""

from __future__ import annotations

import re
from collections.abc import Sequence

from .._core import paths
from .._core.disk import Disk
from .._core.runner import Runner
from .._kubeadm import cluster_facts, drift, pod_manifest
from .._kubeadm.documents import Document

FLAG = "service-account-extend-token-expiration"
METRICS_SECONDS = 30
_STALE_TOKENS = re.compile(r"^serviceaccount_stale_tokens_total (\S+)", re.MULTILINE)


def warnings(runner: Runner, disk: Disk, documents: Sequence[Document]) -> list[str]:
    """Warn if the documents end the extension, and this host's API server has seen a token that relies on it."""
    manifest = disk.read(paths.API_SERVER_MANIFEST)
    api = pod_manifest.api_address(manifest)
    desired = drift.component_settings(drift.desired_configuration(documents).cluster, paths.API_SERVER)
    if api is None or drift.flag_value(desired, FLAG) != "false" or pod_manifest.flags(manifest).get(FLAG) == "false":
        return []
    counter = _STALE_TOKENS.search(cluster_facts.local_kubectl(runner, api, METRICS_SECONDS).raw("/metrics").stdout)
    if counter is None or not float(counter[1]):
        return []
    return [
        f"W2812 serviceaccount_stale_tokens_total is {counter[1]} on the API server at {api[0]}: some clients do not "
        f"reread their token, and will be rejected with --{FLAG}=false. If one is a CNI plugin such as Multus, no pod "
        "can start. Fix: update these clients, or keep the extension with token-expiration in kube_hardening_skip."
    ]
