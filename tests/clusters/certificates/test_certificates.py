# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Certificates are reported, and renewed even after all of them have expired and the API is down.

The tests run in order on one cluster.
"""

from __future__ import annotations

import ssl
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ec import EllipticCurvePrivateKey
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, load_pem_private_key

from tests.support.clients.kube_api import ApiError, KubeApi, nodes_missing, read_kubeconfig
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, kubeconfig_path, node_name
from tests.support.runs.playbook import Outcome, PlaybookRun
from tests.support.sites import renewal
from tests.support.waiting import wait_until

KUBELET_CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem"
MINUTES = 60.0
YEAR = 360  # minimum validity of a renewed certificate, in days

# kubeadm issues certificates that expire within seconds, and all components restart with them.
EXPIRE_ALL = """
set -e
cat > /run/short.yaml <<'YAML'
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v{version}
certificateValidityPeriod: 5s
YAML
kubeadm certs renew all --config /run/short.yaml
rm /run/short.yaml
sleep 6
crictl stop --timeout 2 $(crictl ps -q --name '^(kube-apiserver|etcd|kube-controller-manager|kube-scheduler)$')
"""


def expire(host: Host, path: str, signer: Host, pki: str, days_left: int = -1) -> None:
    """Replace a certificate by an aged copy from the CA in `pki`. A key in the same file is kept."""
    old = x509.load_pem_x509_certificate(remote.output(host, f"openssl x509 -in {path}").encode())
    key = load_pem_private_key(remote.output(signer, f"cat {pki}/ca.key").encode(), None)
    assert isinstance(key, RSAPrivateKey | EllipticCurvePrivateKey)
    start, end = (datetime.now(UTC) + timedelta(days=days) for days in (days_left - 365, days_left))
    copy = x509.CertificateBuilder(old.issuer, old.subject, old.public_key(), 1, extensions=list(old.extensions))
    pem = copy.not_valid_before(start).not_valid_after(end).sign(key, SHA256()).public_bytes(Encoding.PEM).decode()
    remote.output(host, f"key=$(sed -n '/BEGIN.*KEY/,$p' {path}); cat >{path} <<PEM\n{pem.strip()}\n$key\nPEM")


class Site:
    """The cluster under test, and its runs of renew_certs.yml."""

    def __init__(self, inventory: Inventory, inventory_file: Path, folder: Path) -> None:
        self.inventory = inventory
        self._inventory_file, self._folder = inventory_file, folder
        self._runs = 0

    def renew(self, *arguments: str, playbook: str = "renew_certs.yml") -> tuple[Outcome, str]:
        """Run the playbook, which must succeed, and return its outcome and output."""
        log = self._folder / f"certificates-{self._runs}.log"
        self._runs += 1
        with PlaybookRun(self._inventory_file, playbook, log, *arguments) as run:
            outcome = run.wait(6 * MINUTES)
            assert outcome.rc == 0, run.tail()
            return outcome, run.text()

    def days_served(self) -> int:
        """Days until the API server's serving certificate expires."""
        config = read_kubeconfig(kubeconfig_path(self.inventory))
        pem = ssl.get_server_certificate(config.endpoint, timeout=10)
        found = remote.output(
            self.inventory.control_planes[0],
            f"openssl x509 -noout -enddate <<'PEM' | cut -d= -f2 | xargs -I@ date -d @ +%s; date +%s\n{pem}\nPEM\n",
        )
        end, now = found.split()
        return (int(end) - int(now)) // 86400

    def missing(self) -> str:
        """The nodes that are not Ready, queried with the latest kubeconfig."""
        api = KubeApi(read_kubeconfig(kubeconfig_path(self.inventory)))
        wanted = [node_name(host) for host in self.inventory.kubernetes_hosts]
        return nodes_missing(api.items("/api/v1/nodes", retry_for=0), wanted)


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path, request: pytest.FixtureRequest) -> Site:
    return Site(inventory, Path(str(request.config.getoption("ansible_inventory"))), scenario_directory)


def test_a_new_cluster_has_nothing_to_renew(site: Site) -> None:
    outcome, text = site.renew()
    assert outcome.changed == {}
    assert "/etc/kubernetes/pki/apiserver.crt" in text


def test_check_mode_lists_what_it_would_renew(site: Site) -> None:
    before = site.days_served()
    outcome, text = site.renew("--extra-vars=kube_renew_days=400", "--check", "--diff")
    assert set(outcome.changed) == {host.name for host in site.inventory.control_planes}
    assert "+ renew apiserver-kubelet-client" in text
    assert ("+ renew apiserver-etcd-client" in text) == (not site.inventory.group("etcd"))
    assert site.days_served() == before


def test_cluster_yml_renews_what_is_due(site: Site) -> None:
    first = site.inventory.control_planes[0]
    remote.output(first, renewal.MAKE_DUE)
    assert "+ renew apiserver" in site.renew("--check", "--diff", playbook="cluster.yml")[1]
    site.renew(playbook="cluster.yml")
    remote.output(first, renewal.SERVED)
    assert site.renew(playbook="cluster.yml")[0].changed == {}


def test_the_timers_renew_external_etcd(site: Site) -> None:
    servers, members = site.inventory.control_planes, site.inventory.group("etcd")
    if not members:
        pytest.skip("etcd is stacked: its certificates are kubeadm's")
    for host in members + servers:
        for name in ("server", "peer", "client") if host in members else ("apiserver",):
            expire(host, f"/etc/etcd/pki/{name}.crt", members[0], "/etc/etcd/pki", days_left=30)
    for hosts in (servers, members, servers):
        remote.on_all(hosts, renewal.START)
    script = f"for file in /etc/etcd/pki/*.crt; do openssl x509 -checkend {YEAR * 86400} -in $file || exit 1; done"
    remote.on_all(members + servers, script)
    assert site.missing() == ""


def test_a_cluster_whose_certificates_have_all_expired_works_again(site: Site, figure: Figure) -> None:
    script = EXPIRE_ALL.replace("{version}", str(site.inventory.variable("kube_version")))
    remote.on_all(site.inventory.control_planes, script)
    with pytest.raises(ApiError):
        site.missing()
    outcome, text = site.renew()
    assert "expired" in text
    wait_until(site.missing, timeout=120, what="Ready nodes", interval=1)
    assert site.days_served() >= YEAR
    figure(f"all certificates had expired: renewed and working {outcome.seconds:.0f} s after renew_certs.yml began")


def test_a_cluster_that_was_off_for_a_year_works_again(site: Site, figure: Figure) -> None:
    """The kubelets' certificates have expired too, so no kubelet starts. So have those of external etcd."""
    servers, nodes = site.inventory.control_planes, site.inventory.kubernetes_hosts
    for host in nodes:
        remote.output(host, "systemctl stop kubelet")
        expire(host, KUBELET_CERTIFICATE, servers[0], "/etc/kubernetes/pki")
    members = site.inventory.group("etcd")
    for host in members + servers if members else ():
        for name in ("server", "peer", "client") if host in members else ("apiserver",):
            expire(host, f"/etc/etcd/pki/{name}.crt", members[0], "/etc/etcd/pki")
    remote.on_all(servers, EXPIRE_ALL.replace("{version}", str(site.inventory.variable("kube_version"))))
    remote.on_all(members, "systemctl restart --no-block etcd")
    script = "systemctl start kubelet; until journalctl -u kubelet --since=-1min | grep 'is expired'; do sleep 1; done"
    remote.on_all(nodes, script, timeout=30)
    assert set(site.renew("--check")[0].changed) == {host.name for host in nodes + members}
    outcome, text = site.renew()
    assert "PRIVATE KEY" not in text
    # A Node's status can be stale, so ask the kubelets themselves.
    checks = (
        f"openssl x509 -checkend {YEAR * 86400} -in {KUBELET_CERTIFICATE}",
        "timeout 30 sh -c 'until ss -Hlnt sport = :10250 | grep -q .; do sleep 1; done'",
        "kubectl --kubeconfig=/etc/kubernetes/kubelet.conf auth whoami",
    )
    identities = remote.on_all(nodes, " && ".join(checks))
    assert all(f"system:node:{node_name(host)}" in identities[host.name] for host in nodes), identities
    wait_until(site.missing, timeout=120, what="Ready nodes", interval=1)
    figure(f"the kubelets' certificates had expired too: renewed in {outcome.seconds:.0f} s")


def test_a_run_after_it_changes_nothing(site: Site) -> None:
    assert site.renew()[0].changed == {}
