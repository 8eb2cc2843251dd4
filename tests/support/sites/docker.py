# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes with Docker Engine: their variables, a manual installation, and proof that kubectl's streams work."""

from __future__ import annotations

import json
import shlex
from typing import Any
from urllib.parse import urljoin

from lab import docker
from tests.support.clients import pods
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

KUBECTL = f"kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace={pods.NAMESPACE}"


def variables(inventory: Inventory) -> dict[str, Any]:
    """Publish Docker on this inventory's mirror, and return the variables that use it."""
    return docker.publish(urljoin(inventory.variable("kube_package_key_url"), "/").rstrip("/"))


def configure(inventory: Inventory, host: str, runtime: str, **more: object) -> None:
    """Write the host's variables."""
    directory = inventory.path.parent / "host_vars"
    directory.mkdir(exist_ok=True)
    path = directory / f"{host}.json"
    path.touch(0o600)
    path.write_text(json.dumps({**variables(inventory), "kube_container_runtime": runtime, **more}), encoding="utf-8")


def install_engine(inventory: Inventory) -> str:
    """A script that installs Docker as an administrator would, without live restore."""
    found, mirror = variables(inventory), inventory.variable("kube_registry_mirrors")["registry.k8s.io"][0]
    store = {"features": {"containerd-snapshotter": True}}
    settings = json.dumps({**docker.SETTINGS, **store, "exec-opts": ["native.cgroupdriver=systemd"]})
    return f"""set -e
mkdir -p /etc/docker/certs.d/_default
echo {shlex.quote(settings)} >/etc/docker/daemon.json
echo '[host."{mirror}"]' >/etc/docker/certs.d/_default/hosts.toml
curl -fsS {found["kube_containerd_key_url"]} -o /etc/apt/keyrings/engine.asc
echo 'deb [signed-by=/etc/apt/keyrings/engine.asc] {found["kube_containerd_repository"]["url"]} /' \\
  >/etc/apt/sources.list.d/engine.list
apt-get -q update
DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install docker-ce={docker.OLD}
"""


def install_adapter(inventory: Inventory, sandbox_image: str) -> str:
    """A script that installs cri-dockerd with socket activation, as upstream's packages do."""
    return f"""set -e
curl -fsS {variables(inventory)["kube_cri_dockerd_archive_url"]} | tar -xz -C /usr/bin --strip-components=1
cd /usr/lib/systemd/system
printf '%s\\n' '[Unit]' PartOf=cri-docker.service '[Socket]' ListenStream=/run/cri-dockerd.sock SocketMode=0600 \\
  '[Install]' WantedBy=sockets.target >cri-docker.socket
printf '%s\\n' '[Unit]' Requires=cri-docker.socket '[Service]' Type=notify Restart=always \\
  'ExecStart=/usr/bin/cri-dockerd --container-runtime-endpoint fd:// --pod-infra-container-image={sandbox_image}' \\
  '[Install]' WantedBy=multi-user.target >cri-docker.service
systemctl daemon-reload
systemctl enable --now cri-docker.socket
"""


def runtimes(site: Site) -> dict[str, str]:
    """The runtime that each kubelet reports."""
    return {
        node["metadata"]["name"]: node["status"]["nodeInfo"]["containerRuntimeVersion"].partition(":")[0]
        for node in site.api.items("/api/v1/nodes")
    }


def assert_pods_work(site: Site) -> None:
    """On every node: traffic to other pods and to a Service by name, and kubectl exec, logs and port-forward."""
    first = site.inventory.control_planes[0]
    remote.output(first, f"{KUBECTL} delete namespace {pods.NAMESPACE} --ignore-not-found")
    with pods.NetworkPods(site.api, len(site.inventory.kubernetes_hosts)) as network:
        targets = [(pods.SERVICE_NAME, network.service_port), *((pod.address, network.port) for pod in network.pods)]
        wait_until(
            lambda: "".join(network.dial(pod, *target) for pod in network.pods for target in targets),
            timeout=90,
            what="traffic between pods",
        )
        for port, pod in enumerate(network.pods, 18080):
            assert remote.output(first, f"{KUBECTL} exec {pod.name} -c agnhost -- hostname").strip() == pod.name
            assert "GET /hostname" in remote.output(first, f"{KUBECTL} logs {pod.name} -c agnhost")
            forward = f"{KUBECTL} port-forward {pod.name} {port}:{network.port} >&2 & trap 'kill $!' EXIT"
            get = f"curl -fsS --retry 20 --retry-delay 1 --retry-connrefused http://127.0.0.1:{port}/hostname"
            assert remote.output(first, f"{forward}; {get}").strip() == pod.name
