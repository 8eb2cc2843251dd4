# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Wrong inventories, and right ones at the border: a file for each file of plugins/module_utils/checks."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import (
    addons,
    addresses,
    backup_repository,
    components,
    constraints,
    containerd,
    containerd_edits,
    control_plane_files,
    documents,
    encryption,
    endpoint_move,
    endpoints,
    etcd,
    etcd_data,
    existing_cluster,
    firewalls,
    flags,
    groups,
    lists,
    machines,
    name_servers,
    names,
    network_settings,
    other_tools,
    ownership,
    packages,
    patching,
    pod_network,
    ranges,
    reachability,
    registries,
    releases,
    renewal,
    secrets,
    security,
    sources,
    takeover,
    unknown_facts,
    users,
    variables,
)

# docs/errors.md shows the first case of a code.
FILES = (
    groups,
    names,
    endpoints,
    addresses,
    name_servers,
    firewalls,
    ranges,
    reachability,
    releases,
    existing_cluster,
    etcd_data,
    pod_network,
    endpoint_move,
    takeover,
    unknown_facts,
    flags,
    etcd,
    backup_repository,
    machines,
    packages,
    patching,
    secrets,
    registries,
    components,
    containerd_edits,
    documents,
    constraints,
    containerd,
    lists,
    variables,
    other_tools,
    ownership,
    sources,
    users,
    renewal,
    addons,
    network_settings,
    control_plane_files,
    encryption,
    security,
)

BY_FILE = {module.__name__.rpartition(".")[2]: module for module in FILES}
"""The cases by the name of the file that they are about."""

CASES = [case for module in FILES for case in module.WRONG]
"""All wrong inventories."""
