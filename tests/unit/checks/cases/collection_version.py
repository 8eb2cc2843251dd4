# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/collection_version.py."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._api.collection_version import CURRENT, LABEL
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed


def managed_by(version):
    def change(made):
        for cluster in clusters(made):
            node = cluster["nodes"][0]
            node["roles"] = ["control-plane"]
            node["labels"] = {**node["labels"], LABEL: str(version)}

    return change


WRONG = [Case("E1342", managed_by("9.1.0"), "cluster", "9.1.0", deployed, managed_by(CURRENT))]

RIGHT = {"a later patch release of the collection": lambda: changed(deployed, managed_by(CURRENT._replace(patch=99)))}
