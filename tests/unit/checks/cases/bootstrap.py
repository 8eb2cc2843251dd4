# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of checks/bootstrap.py."""

from ansible_collections.quorum.kubernetes.plugins.module_utils.inventory.model import Source
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

MANIFESTS, CLOUD = "kube_manifests", "kube_cloud_provider"


def helm_values(site):
    site.set(MANIFESTS, ["/site/values.yaml"])
    site.raw.sources["/site/values.yaml"] = Source(problem="has no apiVersion in document 1")


WRONG = [
    Case("E1150", helm_values, MANIFESTS, "/site/values.yaml", fix=unset(MANIFESTS)),
    Case("W1151", value(CLOUD, "external"), "cp1", "providerID", deployed, unset(CLOUD)),
]

RIGHT = {"a cloud provider for a new cluster": lambda: changed(world, value(CLOUD, "external"))}
