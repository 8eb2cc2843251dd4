# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Exercise the certificate renewal timer on all control planes of a cluster."""

from __future__ import annotations

import json
from itertools import pairwise

from tests.support.hosts import remote
from tests.support.sites.site import Site

#: The timer rarely fires by itself; `renew_in_turns` starts its service.
VARIABLES = {"kube_renew_schedule": "yearly"}

UNIT = "quorum-renew-certs"
START = f"systemctl start {UNIT}.service || {{ journalctl -u {UNIT} -n 20 -o cat >&2; exit 1; }}"
MAKE_DUE = """
set -e
cat > /run/due.yaml <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
certificateValidityPeriod: 720h
YAML
kubeadm certs renew all --config /run/due.yaml
rm /run/due.yaml
"""
SERVERS = "crictl ps -q --name '^(kube-apiserver|etcd)$' | sort"
CLIENTS = "crictl ps -q --name '^(kube-scheduler|kube-controller-manager)$' | sort"
FILES = "sha256sum /etc/kubernetes/pki/*.crt /etc/kubernetes/*.conf"
# Each server presents the certificate on disk, which is valid for 300 more days.
SERVED = """
set -e
cd /etc/kubernetes
served() {
  openssl x509 -in $2.crt -noout -checkend 25920000
  openssl s_client -connect $1 -cert $2.crt -key $2.key </dev/null 2>/dev/null | openssl x509 | cmp - $2.crt
}
served "$(sed -n 's/.*advertise-address.endpoint: //p' manifests/kube-apiserver.yaml | tr -d "'")" pki/apiserver
if [ -e manifests/etcd.yaml ]; then served 127.0.0.1:2379 pki/etcd/server; fi
"""
# From the first renewed file to the last restarted container. All machines of the lab share one clock.
TURN = f"""
set -e
stat -c %.3Y /etc/kubernetes/admin.conf
for id in $({CLIENTS}); do
  date +%s.%N -d "$(crictl inspect -o go-template --template '{{{{.status.createdAt}}}}' $id)"
done
"""


def renew_in_turns(site: Site) -> None:
    """Make all certificates due and start all services at once: first while the cluster lock is held, then without.

    admin.conf changes, so the next cluster.yml fetches it and reports that as a change.
    """
    hosts = site.inventory.control_planes
    remote.on_all(hosts, f"systemctl is-active {UNIT}.timer && systemctl is-enabled {UNIT}.timer")
    remote.on_all(hosts, MAKE_DUE)
    before = {script: remote.on_all(hosts, script) for script in (SERVERS, CLIENTS, FILES)}
    assert all(before[SERVERS].values())

    _lock(site, "present")
    try:
        remote.on_all(hosts, START)
        assert {script: remote.on_all(hosts, script) for script in before} == before
    finally:
        _lock(site, "absent")

    remote.on_all(hosts, START, timeout=300 * len(hosts))
    remote.on_all(hosts, SERVED)
    assert remote.on_all(hosts, SERVERS) == before[SERVERS]
    for name, containers in remote.on_all(hosts, CLIENTS).items():
        assert containers
        assert set(containers.split()).isdisjoint(before[CLIENTS][name].split()), name
    turns = sorted(sorted(map(float, times.split())) for times in remote.on_all(hosts, TURN).values())
    assert all(first[-1] < second[0] for first, second in pairwise(turns)), turns

    renewed = remote.on_all(hosts, f"{FILES}; {CLIENTS}")
    assert remote.on_all(hosts, f"{START}; {FILES}; {CLIENTS}") == renewed


def _lock(site: Site, state: str) -> None:
    """Acquire or release the lock on the first control plane, as the playbooks do."""
    task = {"quorum.kubernetes.kube_lock": {"state": state, "run_id": "renewal-test"}}
    play = {"hosts": site.inventory.control_planes[0].name, "gather_facts": False, "become": True, "tasks": [task]}
    playbook = (site.folder / f"lock-{state}.yml").resolve()
    playbook.write_text(json.dumps([play]))
    outcome, errors = site.run(str(playbook), minutes=3)
    assert outcome.rc == 0, errors
