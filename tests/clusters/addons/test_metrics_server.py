# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""metrics-server measures nodes and pods, through kubelets whose certificates the cluster's CA has signed."""

from __future__ import annotations

from tests.support.clients.kube_api import KubeApi, KubeConfig
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_name
from tests.support.sites.addons import certificate_of
from tests.support.waiting import wait_until

KEY = "/var/lib/kubelet/pki/kubelet-server-current.pem"


def test_every_node_has_metrics(inventory: Inventory, api: KubeApi) -> None:
    """As in `kubectl top nodes`. A node that an earlier test restarted needs two scrapes, 15 s apart."""

    def mismatch() -> str:
        found = {one["metadata"]["name"] for one in api.items("/apis/metrics.k8s.io/v1beta1/nodes")}
        return ", ".join(found ^ {node_name(host) for host in inventory.kubernetes_hosts})

    wait_until(mismatch, timeout=45, what="metrics for exactly the inventory's nodes")


def test_a_kubelet_renews_a_certificate_that_the_ca_has_signed(
    inventory: Inventory, kubeconfig: KubeConfig, figure: Figure
) -> None:
    host = inventory.kubernetes_hosts[-1]
    before = certificate_of(host, kubeconfig)
    remote.output(host, f"rm {KEY} && systemctl restart kubelet")

    def missing() -> str:
        return "" if certificate_of(host, kubeconfig) != before else "it has the old one"

    seconds = wait_until(missing, timeout=60, what="a new certificate")
    figure(f"a kubelet has a new certificate {seconds:.1f} s after its restart")
