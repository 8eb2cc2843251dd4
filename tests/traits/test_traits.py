# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Each compatible pair of the lab's traits occurs in one of these clusters. KEEP=1 keeps the last one.

Logs are in build/traits.
"""

import os
import shutil

import pytest

from lab import traits
from lab.sources import DEFAULT_KUBERNETES
from tests.support.hosts import remote
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.ordinary import OrdinarySite
from tests.support.sites.restoring import passphrase

SETS = {f"set{number}": ",".join(one.name for one in chosen) for number, chosen in enumerate(traits.covering_sets(), 1)}
LEFTOVERS = """
find /etc/kubernetes /var/lib/etcd /var/lib/kubelet /etc/systemd/system/quorum* -type f ! -name .kubelet-keep
ip -brief link | grep -E '^(cni|flannel|kube-)'; true
"""


@pytest.fixture(params=SETS)
def site(request):
    logs, lab = ROOT / "build" / "traits" / request.param, Lab("small", "traits", traits=SETS[request.param])
    shutil.rmtree(logs, ignore_errors=True)  # absent on the first run
    logs.mkdir(parents=True)
    print(f"{request.param}: {lab.traits}")
    lab.renew()
    yield OrdinarySite(lab, logs)
    if not os.environ.get("KEEP"):
        lab.down()


def test_the_life_of_a_cluster(site):
    site.succeed("cluster.yml")
    site.assert_node_ips()
    site.assert_unchanged()

    site.reboot(site.lab)
    site.assert_pods_communicate()
    site.assert_no_problems()
    with passphrase():
        site.back_up()

    line, _dot, patch = DEFAULT_KUBERNETES.rpartition(".")
    newer = f"{line}.{int(patch) + 1}"  # a plan downloads nothing, so the mirror need not have it
    assert site.succeed("upgrade.yml", "--tags=plan", f"--extra-vars=kube_version={newer}").changed == {}
    assert f"kubelet {DEFAULT_KUBERNETES} -> {newer}" in site.last_log()

    assert site.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes")[1] == ""
    assert set(remote.on_all(site.inventory.kubernetes_hosts, LEFTOVERS).values()) == {""}
