# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster whose keys are rotated, and clients that depend on these keys."""

from __future__ import annotations

import base64
import contextlib
import http.client
import itertools
import json
import re
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from tests.support.clients.kube_api import KubeApi, KubeConfig, read_kubeconfig
from tests.support.clients.pods import IMAGE, baseline_namespace
from tests.support.clients.probe import ApiProbe, Request
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, kubeconfig_path, node_ip
from tests.support.hosts.nodes import Lab
from tests.support.inspection import leaks
from tests.support.sites.hardened import CANARY, KEY_FILE, SECRET
from tests.support.sites.life import INTERVAL, Life
from tests.support.waiting import wait_until

ALL, CONFIRM = "-ekube_rotate=all", "-ekube_confirm_rotate=kubernetes"
RESTART, ABANDON = "-ekube_rotate_restart_workloads=true", "-ekube_rotate_abandon=true"
NAMESPACE = "/api/v1/namespaces/rotation"
DEPLOYMENT = "/apis/apps/v1/namespaces/rotation/deployments/client"
JOURNAL = "/etc/kubernetes/pki/rotation/journal.json"
_KEY_FILES = f"""
sha256sum /etc/kubernetes/pki/*.key /etc/kubernetes/pki/*ca.crt /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/etcd/* \
  /etc/etcd/pki/* /etc/kubernetes/*.conf /var/lib/kubelet/pki/*-current.pem {KEY_FILE} 2>/dev/null; true
"""


class RotationSite(Life):
    """`prepare` remembers the original keys, kubeconfig and long-lived token."""

    def __init__(self, lab: Lab, inventory: Inventory, folder: Path) -> None:
        super().__init__(lab, inventory, folder)
        self.name = "rotate"
        self.secrets: set[str] = set()

    def configure(self, **variables: object) -> None:
        path = self.inventory.path.parent / "group_vars" / "all" / "rotation.json"
        path.touch(0o600)
        path.write_text(json.dumps(json.loads(path.read_text() or "{}") | variables))

    def prepare(self) -> None:
        """Create a Secret, a long-lived token, and two pods that call the API with their service account."""
        labels = {"app": "client"}
        container = {"name": "client", "image": IMAGE, "args": ["inclusterclient", "--poll-interval=1"]}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
        token = {"name": "token", "annotations": {"kubernetes.io/service-account.name": "default"}}
        self.api.apply(NAMESPACE, baseline_namespace("rotation"))
        spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": template}
        deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "client"}, "spec": spec}
        self.api.apply(DEPLOYMENT, deployment)
        wait_until(lambda: "" if self.ready_clients() == 2 else "not ready", timeout=180, what="the client pods")
        secret = {"apiVersion": "v1", "kind": "Secret"}
        self.api.apply(SECRET, {**secret, "metadata": {"name": "canary"}, "stringData": {"value": CANARY}})
        kind = "kubernetes.io/service-account-token"
        self.api.apply(f"{NAMESPACE}/secrets/token", {**secret, "metadata": token, "type": kind})
        wait_until(lambda: "" if self.token() else "not issued", timeout=60, what="the token")
        self.old_keys, self.old_config, self.old_token = self.keys(), self.config, self.token()

    def rotate(self, *arguments: str) -> float:
        """Run rotate.yml, which must succeed, and use the kubeconfig that it leaves. Returns the seconds."""
        outcome, errors = self.run("rotate.yml", "--diff", *arguments, minutes=40)
        assert errors == ""
        self.config = read_kubeconfig(kubeconfig_path(self.inventory))
        self.api = KubeApi(self.config)
        return outcome.seconds

    def keys(self) -> dict[str, str]:
        """A digest of each key file, by HOST:PATH. Also remembers the encryption key, to search the logs for it."""
        outputs = remote.on_all(list(self.inventory.hosts.values()), _KEY_FILES)
        config = remote.run(self.inventory.control_planes[0], f"cat {KEY_FILE}").stdout
        self.secrets.update(re.findall(r"secret: (\S+)", config))
        return {f"{host}:{line[66:]}": line[:64] for host, text in outputs.items() for line in text.splitlines()}

    def token(self) -> str:
        return base64.b64decode(self.api.get(f"{NAMESPACE}/secrets/token").get("data", {}).get("token", "")).decode()

    def ready_clients(self) -> int:
        return int(self.api.get(DEPLOYMENT)["status"].get("readyReplicas", 0))

    def statuses(self, config: KubeConfig, token: str = "") -> set[int]:
        """How the API servers respond to this kubeconfig's certificate, or else to the token."""
        config, found = replace(config, ca=self.config.ca), set()
        context, headers = (config.trust(), {"Authorization": f"Bearer {token}"}) if token else (config.login(), {})
        for host in self.inventory.control_planes:
            with contextlib.closing(
                http.client.HTTPSConnection(node_ip(host), 6443, context=context, timeout=30)
            ) as api:
                api.request("GET", "/api", headers=headers)
                found.add(api.getresponse().status)
        return found

    def pod_requests(self) -> tuple[int, int]:
        """Failed and sent requests of the current client pods. None may have failed because of a key."""
        pods = [pod["metadata"]["name"] for pod in self.api.items(f"{NAMESPACE}/pods")]
        logs = "".join(self.api.get(f"{NAMESPACE}/pods/{name}/log") for name in pods)
        assert re.findall(r".*(?:x509|Unauthorized|provide credentials).*", logs) == []
        assert "calling /healthz" in logs
        return logs.count("status=failed"), logs.count("calling /healthz")

    @contextlib.contextmanager
    def under_load(self, operation: str, figure: Figure) -> Iterator[None]:
        """At most 1 request in 1,000 may fail, no write may be lost, and all Secrets must stay readable."""
        reader = ApiProbe(self.config.endpoint, self.config.login(), itertools.repeat(Request(SECRET)), INTERVAL)
        with self.watch() as watch, reader:
            begin = time.monotonic()
            yield
            seconds, seen, secrets = time.monotonic() - begin, watch.seen(), reader.report(begin)
        reports, pods = (*seen.reports.values(), secrets), self.pod_requests()
        failed = seen.refused + sum(report.failed for report in reports) + pods[0]
        sent = seen.refused + seen.acknowledged + sum(report.sent for report in reports) + pods[1]
        figure(f"{operation}, {seconds:.0f} s: {failed} of {sent} failed; {seen}; Secret: {secrets}; pods: {pods}")
        assert (seen.lost, [error for error in secrets.errors if error.startswith("HTTP")]) == ((), [])
        assert failed * 1000 <= sent

    def renewing_nodes(self) -> set[str]:
        """The users and groups whose requests for a new kubelet client certificate are approved."""
        path = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/kubeadm:node-autoapprove-certificate-rotation"
        return {subject["name"] for subject in self.api.get(path)["subjects"]}

    def assert_all_replaced(self) -> None:
        keys = self.keys()
        assert [path for path, digest in self.old_keys.items() if keys[path] == digest] == []
        assert (self.statuses(self.old_config), self.statuses(self.config, self.old_token)) == ({401}, {401})
        self.assert_finished()

    def assert_finished(self) -> None:
        assert (self.statuses(self.config), self.statuses(self.config, self.token())) == ({200}, {200})
        assert base64.b64decode(self.api.get(SECRET)["data"]["value"]).decode() == CANARY
        published = self.api.get("/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication")["data"]
        assert published["client-ca-file"] == self.config.ca.decode()
        assert published["requestheader-client-ca-file"].count("BEGIN") == self.config.ca.count(b"BEGIN") == 1
        remote.on_all(list(self.inventory.hosts.values()), "test ! -e /etc/kubernetes/pki/rotation")
        assert self.renewing_nodes() == {"system:nodes"}
        self.pod_requests()
        for name, text in self.log_texts().items():
            assert (name, [*leaks.in_text(text), *(one for one in self.secrets if one in text)]) == (name, [])
