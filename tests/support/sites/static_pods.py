# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Three manually built control plane nodes with a static pod, an audit policy, and containerd on hold.

If LAB_ARTEFACTS has the binary `kube-vip`, that pod is kube-vip and serves the endpoint. Otherwise it is a pause
container that mounts admin.conf, and haproxy on another machine serves the endpoint.
"""

from __future__ import annotations

import secrets
import shlex
import subprocess

import yaml

from lab import images, mirror, sources, supplied
from lab.cache import locked, write_file
from lab.debian import architecture
from lab.oci import Registry
from lab.servers import REGISTRY
from tests.support.clients.kube_api import read_kubeconfig
from tests.support.hosts import remote
from tests.support.hosts.inventory import node_ip, part, read_inventory
from tests.support.sites import foreign
from tests.support.sites.adopted import AdoptedSite
from tests.support.sites.in_use import UsedSite

VERSION, NEXT = "1.33.4", "1.34.3"
MANIFEST, POLICY = "/etc/kubernetes/manifests/kube-vip.yaml", "/etc/kubernetes/audit-policy.yaml"
_POLICY = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "Metadata", "verbs": ["delete"]}]}
_API_SERVER = {
    "extraArgs": [
        {"name": "audit-policy-file", "value": POLICY},
        {"name": "audit-log-path", "value": "/var/log/audit/kubernetes.log"},
    ],
    "extraVolumes": [
        {"name": "policy", "hostPath": POLICY, "mountPath": POLICY, "readOnly": True, "pathType": "File"},
        {"name": "log", "hostPath": "/var/log/audit", "mountPath": "/var/log/audit", "pathType": "DirectoryOrCreate"},
    ],
}
_AGE = """
set -e
created=$(crictl inspect -o go-template --template '{{.status.createdAt}}' $(crictl ps -q --name '^kube-vip$'))
echo $(date +%s.%N -d "$created") $(stat -c %.9Y /etc/kubernetes/admin.conf)
"""


class StaticPodSite(AdoptedSite, UsedSite):
    """All state is in the lab cluster's directory, so tests can be rerun one by one."""

    def __init__(self, lab, whole, folder):
        directory = whole.path.parent
        self.kube_vip, kubeconfig = supplied.local("kube-vip"), directory / "admin.conf"
        if not kubeconfig.exists():
            lab.offer(VERSION)
        super().__init__(lab, read_inventory(whole.path), folder)
        self.inventory = part(self._whole, self.every_control_plane)
        self.address = whole.variable("kube_api_vip") if self.kube_vip else node_ip(self.host("lb1"))
        self.machines, self.new_directory = directory / "machines/hosts.ini", directory / "machines-quorum"
        if not kubeconfig.exists():
            self._build()
            self.list_machines(self.machines)
            write_file(kubeconfig, remote.output(self.host("cp1"), "cat /etc/kubernetes/admin.conf"), 0o600)
        fetched = self.new_directory / "kubernetes.kubeconfig"
        self.config = read_kubeconfig(fetched if fetched.exists() else kubeconfig)

    def holders(self):
        found = self.on_all(f"ip -o address show to {self.address}/32")
        return [host for host, text in found.items() if text]

    def stale_pods(self):
        """The hosts whose static pod is older than their admin.conf."""
        times = {host: text.split() for host, text in self.on_all(_AGE).items()}
        return [host for host, (created, written) in times.items() if float(created) < float(written)]

    def files(self):
        """Only the first node had super-admin.conf."""
        return self.on_all(f"cat {MANIFEST} {POLICY} | sed s/super-admin/admin/")

    def replace(self, *names):
        for name in names:
            remote.forget(self.host(name))
            self.lab.node("replace", name)

    def _build(self):
        for version in (sources.CONTAINERD_1, sources.CONTAINERD_BEFORE):
            mirror.add_containerd(version)
        script = foreign.settings(self.inventory) + foreign.SCRIPT.read_text(encoding="utf-8")
        first, *others = nodes = self.inventory.control_planes

        def run(host, command):
            return remote.output(host, script + command, timeout=2 * foreign.STEP)

        if not self.kube_vip:
            run(self.host("lb1"), f"load_balancer {' '.join(map(node_ip, nodes))}")
        documents = {POLICY: _POLICY, MANIFEST: self._pod()}
        files = "; ".join(f"echo {shlex.quote(yaml.safe_dump(one))} >{path}" for path, one in documents.items())
        remote.on_all(
            nodes, f"{script}prepare distribution; mkdir -p $(dirname {MANIFEST}); {files}", timeout=2 * foreign.STEP
        )
        run(first, rf"sed -i 's|path: /etc/kubernetes/admin|path: /etc/kubernetes/super-admin|' {MANIFEST}")
        cluster = {"controlPlaneEndpoint": f"{self.address}:6443", "apiServer": _API_SERVER}
        run(first, f"init {shlex.quote(foreign.documents(self.inventory, first, {'local': {}}, cluster))}")
        key = f"--certificate-key={secrets.token_hex()}"
        run(first, f"kubeadm init phase upload-certs --upload-certs {key}")
        join = run(first, "kubeadm token create --print-join-command").strip()
        for host in others:
            run(host, f"join {shlex.quote(f'{join} --control-plane {key}')}")
        run(first, "kubectl taint nodes --all node-role.kubernetes.io/control-plane-")
        run(first, "kubectl wait --for=condition=Ready nodes --all --timeout=3m")

    def _pod(self):
        if not self.kube_vip:
            image = f"registry.k8s.io/pause:{sources.release_of(VERSION).pause}"
            container = {"name": "kube-vip", "image": image, "volumeMounts": [{"name": "conf", "mountPath": "/conf"}]}
            volume = {"name": "conf", "hostPath": {"path": "/etc/kubernetes/admin.conf"}}
            spec = {"hostNetwork": True, "containers": [container], "volumes": [volume]}
            metadata = {"name": "kube-vip", "namespace": "kube-system"}
            return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
        options = ["--interface=eth0", f"--address={self.address}", "--controlplane", "--arp", "--leaderElection"]
        pod = yaml.safe_load(subprocess.check_output([self.kube_vip, "manifest", "pod", *options], timeout=60))
        repository, _, tag = pod["spec"]["containers"][0]["image"].partition("/")[2].partition(":")
        recipe = images.Recipe(repository, tag, {"kube-vip": self.kube_vip}, {"Entrypoint": ["/kube-vip"]})
        with locked("mirror"):
            images.publish([recipe], Registry("127.0.0.1", REGISTRY.ensure()), architecture())
        return pod
