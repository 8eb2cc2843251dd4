# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/new_defaults.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.pod_network import found
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, fact, repaired, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, lacking, node

POLICIES, PROTECTIONS, VERIFY = "kube_network_policies", "kube_host_protections", "kube_verify_kubelets"


def foreign_node(made):
    next(clusters(made))["nodes"].append(node("w9", "1.37.1"))


def without_ca_key(made):
    for host in made.inventory.control_planes:
        made.facts[host]["authorities"] = {"without_key": ["ca"]}


WRONG = [
    Case("E1063", found(unenforced="shop/deny-all"), POLICIES, "shop/deny-all", lacking, value(POLICIES, True)),
    Case(
        "E1063", fact("w1", "spare_memory_mib", 511), "w1", "only 511 MiB", lacking, (repaired, value(PROTECTIONS, []))
    ),
    Case("E1063", fact("w1", "spare_memory_mib", None), "w1", "unknown", lacking, repaired),
    Case("W1064", foreign_node, "cluster", "w9", lacking, (repaired, value(VERIFY, False))),
]

RIGHT = {"a cluster that lacks the defaults": lacking}
