# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A cluster that nobody looks after keeps working, and returns after its certificates have expired.

The tests run in order on one cluster. They keep the first admin kubeconfig, which is valid for a year.
"""

from __future__ import annotations

import json
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import pytest

from tests.support.clients.kube_api import KubeApi, read_kubeconfig
from tests.support.clients.watch import Watch
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, kubeconfig_path, node_name
from tests.support.hosts.nodes import Lab
from tests.support.sites.renewal import UNIT
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

# Kubernetes backdates certificates by five minutes, and a kubelet rotates at 70 to 90% of the total. With four
# minutes, it has at least 54 s left then. Three control planes have two minutes to take their turns.
LIFETIME = 240
SIGNING = {"kube_controller_manager_extra_args": [{"name": "cluster-signing-duration", "value": f"{LIFETIME}s"}]}
VALIDITY = {"kube_cluster_configuration": {"certificateValidityPeriod": f"{LIFETIME // 60}m0s"}}
SHORT = f"--extra-vars={json.dumps(SIGNING | VALIDITY)}"

# The first kubelet's certificate comes from kubeadm init, so it is replaced like the others. The timer then restarts
# the scheduler and the controller manager.
SHORTEN = "kubeadm certs renew all"
SHORTEN_KUBELET = """
set -e
cd /var/lib/kubelet/pki
cat >/run/user.yaml <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
YAML
kubeadm kubeconfig user --config=/run/user.yaml --client-name=system:node:{node} --org=system:nodes \\
  --validity-period={seconds}s >/run/user.conf
for part in certificate key; do sed -n "s/.*client-$part-data: //p" /run/user.conf | base64 -d; done >short.pem
ln -sf $PWD/short.pem kubelet-client-current.pem
rm /run/user.conf /run/user.yaml
systemctl restart kubelet
"""
EXPIRY = """
set -e
end() { date +%s -d "$(openssl x509 -noout -enddate | cut -d= -f2)"; }
for file in /var/lib/kubelet/pki/kubelet-client-current.pem /var/lib/kubelet/pki/kubelet-server-current.pem; do
  end <$file
done
[ -e /etc/kubernetes/admin.conf ] || exit 0
for file in $(find /etc/kubernetes/pki -name '*.crt' ! -name '*ca.crt'); do end <$file; done
for name in admin scheduler controller-manager; do
  sed -n 's/.*client-certificate-data: //p' /etc/kubernetes/$name.conf | base64 -d | end
done
"""
# After the next boot, the timer issues certificates of a year: no playbook run outlasts a real lifetime.
LAST_SHORT_RENEWAL = f"""
set -e
systemctl stop {UNIT}.timer
while [ "$(systemctl is-active {UNIT}.service)" = activating ]; do sleep 1; done
sed -i 's/--validity=[^ ]*/--validity=8760h/' /etc/systemd/system/{UNIT}.service
sync
"""


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    """The lifetime is shortened after the installation, which could outlast it on a slow machine."""
    site = Site("neglect", inventory, scenario_directory)
    site.succeed("cluster.yml", f"--extra-vars={json.dumps(SIGNING)}")
    site.succeed("cluster.yml", SHORT)
    first = inventory.control_planes[0]
    remote.output(first, SHORTEN_KUBELET.format(node=node_name(first), seconds=LIFETIME))
    remote.on_all(inventory.control_planes, SHORTEN)
    return site


def last_expiry(site: Site) -> int:
    """When all certificates but the CAs will have expired. All machines of the lab share one clock."""
    return max(
        int(end) for text in remote.on_all(site.inventory.kubernetes_hosts, EXPIRY).values() for end in text.split()
    )


def read_logs(site: Site) -> int:
    """Read a pod's log from each node through each API server, and return how many requests had to be repeated.

    When an API server first uses its renewed client certificate, it closes all its kubelet connections, even the one
    that it is opening (client-go, transport/cert_rotation.go). Any other failure raises an error.
    """
    pods = site.api.items("/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-proxy")
    assert len(pods) == len(site.inventory.kubernetes_hosts)
    # This kubeconfig's server is the local one.
    server = "$(sed -n 's/.*server: //p' /etc/kubernetes/scheduler.conf)"
    kubectl = f"kubectl --kubeconfig=/etc/kubernetes/admin.conf --server={server} -n kube-system"
    script = " && ".join(f"{kubectl} logs --tail=1 {pod['metadata']['name']}" for pod in pods)
    failed = [(host, one.stderr) for host in site.inventory.control_planes if (one := remote.run(host, script)).rc]
    for host, error in failed:
        if "use of closed network connection" not in error:
            raise remote.RemoteError(f"{host.name}: {error}")
        remote.output(host, script)
    return len(failed)


def stale_leaders(site: Site) -> str:
    """Which of scheduler and controller manager does not renew its Lease."""
    paths = [
        f"/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/{name}"
        for name in ("kube-scheduler", "kube-controller-manager")
    ]
    before = [site.api.get(path)["spec"] for path in paths]
    time.sleep(4)
    return " ".join(path for path, spec in zip(paths, before, strict=True) if site.api.get(path)["spec"] == spec)


def test_three_lifetimes_pass_without_a_playbook(site: Site, figure: Figure) -> None:
    servers = "crictl ps -q --name '^(kube-apiserver|etcd)$' | sort"
    before, start = remote.on_all(site.inventory.control_planes, servers), time.time()
    repeated = 0
    with Watch(site.config, interval=0.25) as watch:
        for lifetimes in (1, 2, 3):
            time.sleep(max(0, start + lifetimes * LIFETIME - time.time()))
            assert last_expiry(site) <= time.time() + LIFETIME
            # Once per lifetime, so on new connections. An API server takes up to five minutes to replace the client
            # certificate of a kubelet connection that is in constant use.
            repeated += read_logs(site)
            wait_until(partial(stale_leaders, site), timeout=45, what="active leaders")
        seen = watch.seen()
    figure(f"three lifetimes of {LIFETIME} s: {seen.failed} of {seen.sent} requests failed; {seen}")
    figure(f"kubectl logs: {repeated} of 9 series were repeated")
    assert seen.failed * 1000 < seen.sent
    assert seen.lost == ()
    assert remote.on_all(site.inventory.control_planes, servers) == before
    site.wait_healthy()


def test_the_control_plane_returns_by_itself_after_the_expiry(site: Site, lab: Lab, figure: Figure) -> None:
    hosts = site.inventory.hosts
    remote.on_all(site.inventory.control_planes, LAST_SHORT_RENEWAL, timeout=300)
    with ThreadPoolExecutor() as pool:
        list(pool.map(partial(lab.node, "kill"), hosts))
        for host in hosts.values():
            remote.forget(host)
        time.sleep(LIFETIME + 2)
        list(pool.map(partial(lab.node, "start"), hosts))
    start = time.monotonic()

    def unready() -> str:
        script = f"kubectl --kubeconfig=/etc/kubernetes/admin.conf get --raw /readyz && ! systemctl is-failed {UNIT}"
        script += f' && [ "$(systemctl is-active {UNIT})" = inactive ]'
        return " ".join(host.name for host in site.inventory.control_planes if remote.run(host, script).rc)

    wait_until(unready, timeout=480, what="the control plane", interval=5)
    wait_until(partial(stale_leaders, site), timeout=90, what="active leaders")
    figure(f"the control plane worked {time.monotonic() - start:.0f} s after the boot")


def test_the_printed_command_finishes_the_rest(site: Site, figure: Figure) -> None:
    report = site.folder / "neglect-report.json"
    outcome, _errors = site.run("check.yml", SHORT, f"--extra-vars=kube_check_json={report}")
    assert outcome.rc != 0
    troubles = json.loads(report.read_text())["troubles"]
    causes = [one for one in troubles if (one["condition"], one["state"]) == ("CertificatesAreValid", "error")]
    workers = {host.name for host in site.inventory.kubernetes_hosts if host not in site.inventory.control_planes}
    assert {host for one in causes for host in one["hosts"]} >= workers, troubles
    assert all("renew_certs.yml" in one["fix"] for one in causes if workers & set(one["hosts"])), causes

    outcome = site.succeed("renew_certs.yml", SHORT)
    wait_until(lambda: "cut off" if read_logs(site) else "", timeout=90, what="kubectl logs", interval=3)
    fetched = read_kubeconfig(kubeconfig_path(site.inventory))
    assert fetched != site.config
    assert KubeApi(fetched).items("/api/v1/nodes")
    figure(f"renew_certs.yml finished the rest in {outcome.seconds:.0f} s")
