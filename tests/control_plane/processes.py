# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A real control plane on loopback, with kubeadm's files below a temporary root. kubeadm --rootfs requires root."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import documents
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs

from tests.etcd.cluster import free_port
from tests.support.clients.kube_api import KubeApi, read_kubeconfig
from tests.support.waiting import wait_until

# kubeadm rejects a loopback address. This one appears only in certificates.
ADVERTISED = "192.0.2.1"


class ControlPlane:
    """Also a Runner: kubectl and kubeadm are real, and crictl acts on the processes as the kubelet would."""

    def __init__(self, root: Path) -> None:
        self.root, self.disk, self.directory = root, Disk(str(root)), root / "etc/kubernetes"
        self.admin_conf = self.directory / "admin.conf"
        self.port, self.etcd_url = free_port(), f"https://127.0.0.1:{free_port()}"
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.started: dict[str, int] = {}
        self.flags = self._flags()

    def create(self) -> None:
        for directory in (self.root / "dev", self.directory / "manifests"):
            directory.mkdir(parents=True)
        self.kubeadm("init phase certs all")
        self.kubeadm("init phase kubeconfig all")
        for path in self.directory.glob("*.conf"):
            path.write_text(kubeconfigs.with_server(path.read_text(), f"https://127.0.0.1:{self.port}"))
        for name, flags in self.flags.items():
            (self.directory / f"manifests/{name}.yaml").write_text("".join(f"    - {flag}\n" for flag in flags))
        self.start_all()
        bind = [
            "create",
            "clusterrolebinding",
            "admins",
            "--clusterrole=cluster-admin",
            "--group=kubeadm:cluster-admins",
        ]
        assert self.run(["kubectl", "--kubeconfig", "/etc/kubernetes/super-admin.conf", *bind]).ok
        view = "/apis/rbac.authorization.k8s.io/v1/clusterroles/view"
        wait_until(lambda: "" if self.api.get(view)["rules"] else "no rules", timeout=90, what="role aggregation")

    @property
    def api(self) -> KubeApi:
        return KubeApi(read_kubeconfig(self.directory / "super-admin.conf"))

    def kubeadm(self, command: str, validity: str = "8760h") -> None:
        cluster = {
            "apiVersion": documents.API_VERSION,
            "kind": "ClusterConfiguration",
            "kubernetesVersion": self.run(["kubeadm", "version", "-o", "short"]).stdout.strip(),
            "controlPlaneEndpoint": f"localhost:{self.port}",
            "apiServer": {"certSANs": ["127.0.0.1"]},
            "certificateValidityPeriod": validity,
            "encryptionAlgorithm": "ECDSA-P256",
        }
        text = documents.to_text(
            [documents.node_init_configuration("cp1", ("127.0.0.1", str(self.port)), CONTAINERD), cluster]
        )
        result = self.run(["kubeadm", *command.split(), "--config=/dev/stdin"], text)
        assert result.ok, result.stderr

    def start(self, name: str) -> None:
        self.started[name] = time.time_ns()
        with (self.root / f"{name}.log").open("ab") as log:
            self.processes[name] = subprocess.Popen([name, *self.flags[name]], stdout=log, stderr=log)

    def start_all(self) -> None:
        for name in self.flags:
            if name not in self.running():
                self.start(name)
            if name == "kube-apiserver":
                wait_until(lambda: self.api.get("/readyz", retry_for=0).removeprefix("ok"), timeout=180, what=name)

    def stop(self, *names: str) -> None:
        for name in names or self.processes:
            self.processes[name].kill()
            self.processes[name].wait()

    def running(self) -> dict[str, int]:
        return {name: process.pid for name, process in self.processes.items() if process.poll() is None}

    def run(
        self,
        argv: Sequence[str],
        stdin: str | None = None,
        env: Mapping[str, str] | None = None,
        timeout: float | None = None,
    ) -> Result:
        if argv[0] == "kubeadm":
            (self.root / "dev/stdin").write_text((stdin or "").replace("127.0.0.1", ADVERTISED, 1))
            return SubprocessRunner().run([*argv, f"--rootfs={self.root}"], None, env, timeout)
        if argv[0] == "kubectl":
            rooted = [self.disk.path(word) if word.startswith("/etc/") else word for word in argv]
            return SubprocessRunner().run(rooted, stdin, env, timeout)
        if "stop" in argv:
            name = argv[-1].partition("@")[0]
            self.stop(name)
            self.start(name)
        elif "restart" in argv:
            self.start_all()
        labels = {"io.kubernetes.pod.namespace": "kube-system", "io.kubernetes.pod.uid": "static"}
        containers = [
            {"id": f"{name}@{pid}", "metadata": {"name": name}, "labels": labels, "createdAt": self.started[name]}
            for name, pid in self.running().items()
        ]
        return Result(0, json.dumps({"containers": containers}) if "ps" in argv else "")

    def _flags(self) -> dict[str, list[str]]:
        pki, peer = self.directory / "pki", f"http://127.0.0.1:{free_port()}"
        client = f"secure-port=0 leader-elect=false kubeconfig={self.directory}"
        flags = {
            "etcd": f"""data-dir={self.root}/etcd listen-client-urls={self.etcd_url} listen-peer-urls={peer}
                advertise-client-urls={self.etcd_url} initial-advertise-peer-urls={peer} initial-cluster=default={peer}
                cert-file={pki}/etcd/server.crt key-file={pki}/etcd/server.key trusted-ca-file={pki}/etcd/ca.crt
                client-cert-auth=true""",
            "kube-apiserver": f"""advertise-address=127.0.0.1 bind-address=127.0.0.1 secure-port={self.port}
                endpoint-reconciler-type=none authorization-mode=RBAC client-ca-file={pki}/ca.crt
                etcd-servers={self.etcd_url} etcd-cafile={pki}/etcd/ca.crt etcd-keyfile={pki}/apiserver-etcd-client.key
                etcd-certfile={pki}/apiserver-etcd-client.crt service-cluster-ip-range=10.96.0.0/24
                tls-cert-file={pki}/apiserver.crt tls-private-key-file={pki}/apiserver.key
                service-account-issuer=https://localhost service-account-key-file={pki}/sa.pub
                service-account-signing-key-file={pki}/sa.key""",
            "kube-controller-manager": f"""{client}/controller-manager.conf use-service-account-credentials=true
                controllers=csrsigning,clusterrole-aggregation cluster-signing-cert-file={pki}/ca.crt
                cluster-signing-key-file={pki}/ca.key""",
            "kube-scheduler": f"{client}/scheduler.conf",
        }
        return {name: [f"--{flag}" for flag in text.split()] for name, text in flags.items()}
