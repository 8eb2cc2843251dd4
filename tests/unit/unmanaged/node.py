# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A control plane node with the user's static pods, and a runtime that restarts their containers."""

import json
import os

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, read_yaml

VIP = "10.0.0.100"
KUBE_VIP = f"{paths.MANIFESTS}/kube-vip.yaml"
POLICY = "/etc/kubernetes/audit-policy.yaml"


def pod(name, *mounts, **container):
    """A mount is a host path, or a tuple of it, the path in the container, and whether it is read-only."""
    mounts = [(one, one, False) if isinstance(one, str) else one for one in mounts]
    container["volumeMounts"] = [
        {"name": f"v{index}", "mountPath": path, "readOnly": read_only}
        for index, (_source, path, read_only) in enumerate(mounts)
    ]
    volumes = [{"name": f"v{index}", "hostPath": {"path": one[0]}} for index, one in enumerate(mounts)]
    spec = {"containers": [container], "volumes": volumes}
    return yaml.safe_dump({"kind": "Pod", "metadata": {"name": name}, "spec": spec})


def kube_vip(kubeconfig=paths.ADMIN_CONF, **variables):
    variables = {"vip_interface": "eth0", "address": VIP, **variables}
    return pod(
        "kube-vip",
        (kubeconfig, paths.ADMIN_CONF, False),
        env=[{"name": name, "value": value} for name, value in variables.items()],
        securityContext={"capabilities": {"add": ["NET_ADMIN"]}},
    )


class Node(Host):
    """`created` is when kube-vip's container started. It is None while there is none."""

    def __init__(self, root):
        super().__init__(root)
        self.control_plane().write(paths.KUBELET_CONF, FIRST_KUBELET_CONF).api_server()
        self.write(paths.ADMIN_CONF, f"    server: https://{VIP}:6443\n").write(KUBE_VIP, kube_vip())
        for name in self.files():
            os.utime(self.disk.path(name), (100, 100))
        self.clock, self.created, self.addresses, self.stops = FakeClock(), 500, ["10.0.0.11"], 0
        self.on_stop = self.start
        self.runner = FakeRunner().on("patch --local", self._parse).on("crictl ps", self._containers)
        self.runner.on("crictl stop", self._stop).on("ip address show", self._addresses)

    def api_server(self, *mounts, flags=()):
        command = ["kube-apiserver", "--advertise-address=10.0.0.11", *flags]
        shared = [(path, path, True) for path in (paths.PKI, "/etc/ssl/certs", "/usr/share/ca-certificates")]
        return self.write(paths.API_SERVER_MANIFEST, pod("kube-apiserver", *shared, *mounts, command=command))

    def start(self):
        self.created = self.clock.now

    @staticmethod
    def _parse(argv, stdin):
        return read_yaml(argv, stdin) if "kind: Pod" in stdin and "broken" not in stdin else Result(1, "", "invalid")

    def _containers(self, _argv, _stdin):
        labels = {"io.kubernetes.pod.name": "kube-vip-cp1", "io.kubernetes.pod.uid": "abc"}
        container = {"id": f"c{self.created}", "createdAt": str(int((self.created or 0) * 1e9)), "labels": labels}
        container["metadata"] = {"name": "kube-vip"}
        return Result(0, json.dumps({"containers": [container] if self.created else []}))

    def _stop(self, _argv, _stdin):
        self.created, self.stops = None, self.stops + 1
        self.on_stop()
        return Result(0)

    def _addresses(self, _argv, _stdin):
        assigned = [{"local": one, "prefixlen": 32} for one in self.addresses]
        return Result(0, json.dumps([{"ifname": "eth0", "addr_info": assigned}]))
