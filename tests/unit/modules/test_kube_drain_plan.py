# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from ansible_collections.quorum.kubernetes.plugins.modules.kube_drain_plan import plan
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster


def test_the_nodes_are_out_of_service_together() -> None:
    kubectl = Cluster().deploy("web", "w1", "w2").kubectl
    assert plan(["w1"], kubectl)["lines"] == []
    assert "Deployment default/web" in plan(["w1", "w2"], kubectl)["lines"][0]
