# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Wrong inventories, and right ones at the border: a file for each file of plugins/module_utils/checks."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import (
    addons,
    addresses,
    components,
    documents,
    endpoint_move,
    endpoints,
    etcd,
    firewalls,
    flags,
    groups,
    living_cluster,
    machines,
    name_servers,
    names,
    other_tools,
    ownership,
    pod_network,
    ranges,
    releases,
    secrets,
    sources,
    taken_over,
    unknown,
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
    releases,
    living_cluster,
    pod_network,
    endpoint_move,
    taken_over,
    unknown,
    flags,
    etcd,
    machines,
    secrets,
    components,
    documents,
    variables,
    other_tools,
    ownership,
    sources,
    addons,
)

BY_FILE = {module.__name__.rpartition(".")[2]: module for module in FILES}
"""The cases by the name of the file that they are about."""

CASES = [case for module in FILES for case in module.WRONG]
"""All wrong inventories."""
