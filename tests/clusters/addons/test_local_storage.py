# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The data in a local-storage volume outlives its pod."""

from __future__ import annotations

from tests.support.clients.kube_api import KubeApi
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.addons import run_pod

VOLUMES = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]


def test_a_file_outlives_its_pod(api: KubeApi, folder: str, figure: Figure) -> None:
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Mi"}}},
    }
    api.apply(f"{folder}/persistentvolumeclaims/data", claim)  # uses the default StorageClass
    seconds = run_pod(api, "writer", "echo kept > /data/file", volumes=VOLUMES)
    run_pod(api, "reader", 'test "$(cat /data/file)" = kept', volumes=VOLUMES)
    figure(f"a pod with a new claim ran {seconds:.1f} s after the request")


def test_only_root_reaches_the_volumes_on_the_node(inventory: Inventory) -> None:
    command = "stat -c %a /opt/local-path-provisioner 2>/dev/null || true"  # only nodes with a volume have it
    assert {mode for host in inventory.kubernetes_hosts for mode in remote.output(host, command).split()} == {"700"}
