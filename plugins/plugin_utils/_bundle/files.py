# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds archives, charts and manifests, and finds the images that only their content reveals."""

import json
import re
from collections.abc import Mapping
from urllib.parse import urlsplit

from ...module_utils._addons import charts
from ...module_utils._core.errors import QuorumError
from .._inventory.model import Inventory
from .._plan import downloads
from .manifest import File, file_path
from .workspace import Workspace, public_url, run, unavailable


def add(workspace: Workspace, file: downloads.File) -> File:
    source, path = public_url(file.url), urlsplit(file.url).path
    workspace.report(f"File: {source}")
    if not file.sha256:
        raise unavailable(source, "no checksum is known", "set its checksum in the inventory as sha256:HEX")
    member = workspace.move(workspace.download(file.url, file.sha256), file_path(file.sha256))
    versions = re.findall(r"\d+\.\d+\.\d+", path)
    return File(path.rpartition("/")[2], versions[-1] if versions else "", source, member)


def network_manifest(workspace: Workspace, inventory: Inventory, cilium_values: Mapping[str, object]) -> str:
    """The objects of Calico or Cilium, whose file must have been added; "" for other CNI plugins."""
    file = downloads.network_file(inventory)
    if file is None:
        return ""
    path = workspace.root / file_path(file.sha256)
    if inventory.text("kube_network_plugin") != "cilium":
        return path.read_text(encoding="utf-8", errors="replace")
    url = inventory.text("kube_helm_archive_url").replace("{version}", inventory.text("kube_helm_version"))
    try:  # this machine's architecture need not be one of the bundle's
        helm = charts.obtain(charts.helm(url, inventory.text("kube_helm_archive_checksum")), [str(workspace.scratch)])
    except QuorumError as error:
        raise unavailable("Cilium's images", error.problem, error.fix) from error
    options = ["--namespace=kube-system", "--no-hooks", f"--kube-version={inventory.text('kube_version')}"]
    options.append("--api-versions=monitoring.coreos.com/v1")  # the chart refuses ServiceMonitors without it
    result = run([helm, "template", "cilium", path, *options, "--values=-"], json.dumps(cilium_values, default=str))
    if not result.ok:
        raise unavailable("Cilium's images", result.stderr.partition("Use --debug")[0], "correct kube_cilium_values")
    return result.stdout
