# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster with the security features, and what must hold for it after every operation."""

from __future__ import annotations

import base64
import contextlib
import http.client
import json
import re
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.support.clients.kube_api import KubeApi
from tests.support.clients.watch import Watch
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import Host, Inventory, node_ip, node_name
from tests.support.hosts.nodes import Lab
from tests.support.runs import budget
from tests.support.runs.playbook import changed_tasks
from tests.support.servers.oidc import Issuer
from tests.support.sites import users
from tests.support.sites.site import MINUTE, Site
from tests.support.waiting import wait_until

SECRET = "/api/v1/namespaces/default/secrets/canary"
CANARY = "a-value-that-only-the-api-may-return"
KEY_FILE = "/etc/kubernetes/quorum/encryption.yaml"
AUDIT_LOG = "/var/log/kubernetes/audit/audit.log"
USER_FILE = {"path": "/etc/kubernetes/site/password", "content": "the-content-of-a-secret-file\n"}
INTERVAL = 0.25  # seconds between the requests of each client

_COUNT_IN_SNAPSHOT = """python3 - <<'PYTHON'
import base64, json, ssl, urllib.request
pki = "/etc/kubernetes/pki/etcd/"
context = ssl.create_default_context(cafile=pki + "ca.crt")
context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
context.load_cert_chain(pki + "healthcheck-client.crt", pki + "healthcheck-client.key")
lines = urllib.request.urlopen("https://127.0.0.1:2379/v3/maintenance/snapshot", b"{{}}", context=context)
print(b"".join(base64.b64decode(json.loads(line)["result"]["blob"]) for line in lines).count(b"{text}"))
PYTHON
"""
_FLAGS = {
    "kube-apiserver": """
        profiling=false service-account-extend-token-expiration=false audit-log-maxage=30 audit-log-maxbackup=10
        audit-log-maxsize=100 kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt tls-cipher-suites=TLS_ECDHE
        enable-admission-plugins=NodeRestriction,EventRateLimit,DenyServiceExternalIPs
    """,
    "kube-controller-manager": "profiling=false terminated-pod-gc-threshold=1000",
    "kube-scheduler": "profiling=false",
}


def count_in_snapshots(inventory: Inventory, text: str) -> dict[str, int]:
    """How often a new snapshot of each stacked etcd member contains a text."""
    counts = remote.on_all(inventory.etcd_hosts, _COUNT_IN_SNAPSHOT.format(text=text))
    return {name: int(count) for name, count in counts.items()}


class HardenedSite(Site):
    """`access` says for each personal kubeconfig whether it must work."""

    def __init__(self, inventory: Inventory, lab: Lab, folder: Path, issuer: Issuer) -> None:
        super().__init__("hardened", inventory, folder)
        self.lab, self.issuer = lab, issuer
        self.variables: dict[str, Any] = {}
        self.access: dict[KubeApi, bool] = {}

    def configure(self, **variables: object) -> None:
        """Change the inventory. The file is read after the lab's own."""
        self.variables |= variables
        path = self.inventory.path.parent / "group_vars" / "all" / "security.json"
        path.touch(0o600)
        path.write_text(json.dumps(self.variables))

    def create_secret(self) -> None:
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "canary"}}
        self.api.apply(SECRET, {**secret, "stringData": {"value": CANARY}})

    def members_with_plaintext(self) -> list[str]:
        """The etcd members of which a new snapshot contains the Secret's value."""
        return [name for name, count in count_in_snapshots(self.inventory, CANARY).items() if count]

    @contextlib.contextmanager
    def under_load(self, operation: str, figure: Figure) -> Iterator[None]:
        """Clients read and write during the block. At most 1 request in 1,000 may fail, and no write may be lost."""
        with prioritize_servers(self.lab.containers()), Watch(self.config, INTERVAL) as watch:
            yield
            seen = watch.seen()
        figure(f"{operation}: {seen}")
        failed = seen.refused + sum(report.failed for report in seen.reports.values())
        sent = seen.refused + seen.acknowledged + sum(report.sent for report in seen.reports.values())
        assert seen.lost == ()
        assert failed * 1000 <= sent

    def request(self, host: Host, path: str, token: str | None = None, body: object = None) -> tuple[int, str]:
        """Status and text from one API server: as the administrator, with a token, or anonymously if that is ""."""
        context = self.config.login() if token is None else self.config.trust()
        headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {token}"} if token else {})}
        with contextlib.closing(http.client.HTTPSConnection(node_ip(host), 6443, context=context, timeout=30)) as api:
            api.request("POST" if body else "GET", path, json.dumps(body) if body else None, headers)
            response = api.getresponse()
            return response.status, response.read().decode()

    def whoami(self, host: Host, token: str) -> list[str]:
        """The username and groups of a token; empty if it is rejected."""
        review = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
        status, text = self.request(host, "/apis/authentication.k8s.io/v1/selfsubjectreviews", token, review)
        if status == http.client.UNAUTHORIZED:
            return []
        user = json.loads(text)["status"]["userInfo"]
        return [user["username"], *user["groups"]]

    def assert_hardened(self) -> None:
        assert self.members_with_plaintext() == []
        for host in self.inventory.control_planes:
            self.assert_secret_is_readable(host)
            self._assert_authentication(host)
            self._assert_audit_log_grows(host)
            self._assert_control_plane_settings(host)
        for host in self.inventory.kubernetes_hosts:
            self._assert_kubelet_settings(host)
        assert set(self.access.values()) == {True, False}
        for user, allowed in self.access.items():
            users.assert_access(user, allowed=allowed)

    def assert_secret_is_readable(self, host: Host) -> None:
        assert base64.b64decode(json.loads(self.request(host, SECRET)[1])["data"]["value"]).decode() == CANARY

    def assert_unchanged(self, figure: Figure) -> None:
        counts = self.folder / "cost.json"
        environment = {"ANSIBLE_CALLBACKS_ENABLED": "quorum.kubernetes.cost", "QUORUM_COST_FILE": str(counts)}
        with self.start("cluster.yml", more=environment) as run:
            assert run.wait(10 * MINUTE).rc == 0, run.tail()
        round_trips = max(json.loads(counts.read_text())["round_trips"].values())
        figure(f"unchanged run of a hardened cluster: {round_trips} round trips on the busiest host")
        assert changed_tasks(self.last_log()) == []
        assert round_trips <= budget.UNCHANGED

    def assert_no_leaks(self, *more: str) -> None:
        """No secret is in the -vvvv logs so far, or in the journal or the audit log of a control plane."""
        hosts = self.inventory.control_planes
        (key,) = re.findall(r"secret: (\S+)", remote.output(hosts[0], f"cat {KEY_FILE}"))
        secrets = (key, USER_FILE["content"].strip(), base64.b64encode(CANARY.encode()).decode(), *more)
        texts = self.log_texts() | remote.on_all(hosts, f"journalctl --all --output=cat; cat {AUDIT_LOG}")
        assert [(name, secret) for name, text in texts.items() for secret in secrets if secret in text] == []

    def _assert_authentication(self, host: Host) -> None:
        token = self.issuer.token(groups=["developers"])
        # An API server first contacts an issuer some seconds after its start.
        wait_until(lambda: "" if self.whoami(host, token) else "it is rejected", timeout=30, what="an OIDC token")
        assert self.whoami(host, token) == ["oidc:carol", "oidc:developers", "system:authenticated"]
        assert [self.request(host, path, "")[0] for path in ("/livez", "/version")] == [200, 401]

    def _assert_audit_log_grows(self, host: Host) -> None:
        name = f"audited-{uuid.uuid4()}"
        self.request(host, f"/api/v1/namespaces/default/secrets/{name}", self.issuer.token())
        event = json.loads(remote.output(host, f"sleep 0.5; grep {name} {AUDIT_LOG}"))
        assert (event["user"]["username"], event["level"], event["responseStatus"]["code"]) == (
            "oidc:carol",
            "Metadata",
            403,
        )

    def _assert_control_plane_settings(self, host: Host) -> None:
        processes = remote.output(host, "cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\\0' ' '")
        for component, flags in _FLAGS.items():
            (running,) = re.findall(rf"\b{component}((?: --\S+)+)", processes)
            assert [flag for flag in flags.split() if f" --{flag}" not in running] == []
        modes = remote.output(host, f"stat -c '%U:%G %a' /var/lib/etcd {KEY_FILE} {AUDIT_LOG} {USER_FILE['path']}")
        assert modes.splitlines() == ["etcd:etcd 700", *["root:root 600"] * 3]
        pod = {"metadata": {"name": "root"}, "spec": {"containers": [{"name": "root", "image": "none"}]}}
        status, text = self.request(host, "/api/v1/namespaces/default/pods?dryRun=All", body=pod)
        assert (status, "restricted:latest" in text) == (403, True)

    def _assert_kubelet_settings(self, host: Host) -> None:
        """The request goes through an API server, which verifies the kubelet's certificate."""
        config = self.api.get(f"/api/v1/nodes/{node_name(host)}/proxy/configz")["kubeletconfig"]
        assert (config["seccompDefault"], config["podPidsLimit"], len(config["tlsCipherSuites"])) == (True, 16384, 4)
        modes = remote.output(host, "stat -c %a /var/lib/kubelet/config.yaml /lib/systemd/system/kubelet.service")
        assert modes.split() == ["600", "600"]
