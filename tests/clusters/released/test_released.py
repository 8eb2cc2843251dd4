# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The current playbooks take over a cluster, a backup and a bundle of the last release.

The tests run in order on one cluster.
"""

import itertools
import json
import time
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

import pytest

from lab import images, mirror, sources, system
from lab.debian import architecture
from lab.oci import Registry
from tests.support.clients.kube_api import is_ready
from tests.support.clients.probe import ApiProbe, Request
from tests.support.clients.watch import MAY_FAIL, STEADY, Watch
from tests.support.clients.workload import Workload
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import node_ip
from tests.support.sites import stacked_etcd
from tests.support.sites.released import ReleasedSite
from tests.support.sites.restoring import RestoreSite, passphrase

COMMIT = "85662e7b"
RELEASE = sources.release_of(sources.DEFAULT_KUBERNETES)
#: The default tags of that commit. The mirror serves today's binaries under them.
FLANNEL_TAGS = {"flannel-io/flannel": "v0.28.10", "flannel-io/flannel-cni-plugin": "v1.9.1-flannel3"}
#: These features install the collection's own code on the hosts.
FEATURES = {"kube_etcd_snapshot_schedule": "daily", "kube_renew_schedule": "weekly"}
POLICY = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "never-held"},
    "spec": {"podSelector": {}, "policyTypes": ["Egress"]},
}
INSTANCES = """
if command -v crictl >/dev/null; then crictl ps | awk 'NR > 1 && !/{ignored}/ {{print $1}}' | sort; fi
systemctl show --value --property=InvocationID kubelet containerd haproxy keepalived
"""


def instances(site, ignored="nothing"):
    """The IDs of each host's running containers and services. A restart changes them."""
    printed = remote.on_all(list(site.inventory.hosts.values()), INSTANCES.format(ignored=ignored))
    assert all(len(printed[host.name].split()) > 3 for host in site.inventory.control_planes)
    return {name: text.split() for name, text in printed.items()}


@contextmanager
def under_load(site, lab, figure):
    """No request to an application may fail in the `with` block, and the API may lose no write."""
    service = node_ip(site.inventory.control_planes[0]), Workload(site.api).serve()
    with (
        prioritize_servers(lab.containers(), partial(is_ready, site.config)),
        ApiProbe(service, None, itertools.repeat(Request("/hostname"))) as client,
        Watch(site.config) as watch,
    ):
        client.wait_stable(STEADY, timeout=60)
        begin = time.monotonic()
        yield
        served, seen = client.report(begin), watch.seen()
    figure(f"{time.monotonic() - begin:.0f} s; the application: {served}; the API: {seen}")
    assert (served.failed, seen.lost) == (0, ())
    assert seen.failed_of_4000 <= MAY_FAIL


def flannel_tags(site):
    pods = site.api.items("/api/v1/namespaces/kube-flannel/pods")
    return {pod["spec"]["containers"][0]["image"].rpartition(":")[2] for pod in pods}


@pytest.fixture(scope="module")
def released(inventory, scenario_directory):
    """The cluster, installed by that release from its own bundle."""
    system.ensure({"skopeo": "skopeo"})
    recipes = [one for one in images.recipes(RELEASE) if one.repository in FLANNEL_TAGS]
    registry = Registry("127.0.0.1", mirror.ensure(RELEASE).registry_port)
    images.publish([replace(one, tag=FLANNEL_TAGS[one.repository]) for one in recipes], registry, architecture())
    bundle = {
        "kube_bundle": str(inventory.path.parent / "bundle.tar"),
        "kube_bundle_systems": [f"debian-12-{architecture()}"],
    }
    (inventory.path.parent / "group_vars/all/features.json").write_text(json.dumps(FEATURES | bundle))
    site = ReleasedSite(COMMIT, inventory, scenario_directory)
    assert site.run("bundle.yml")[1] == ""
    with passphrase():
        site.succeed("cluster.yml")
        yield site


@pytest.fixture(scope="module")
def old_backup(released):
    return released.back_up()


@pytest.fixture(scope="module")
def site(released, old_backup, scenario_directory):
    """The same cluster, on which today's playbooks run after the backup."""
    found = RestoreSite("today", released.inventory, scenario_directory)
    found.saved = released.saved
    return found


def test_with_its_bundle_it_gets_all_defaults_but_network_policies(site, lab, figure):
    with under_load(site, lab, figure):
        site.succeed("cluster.yml")
    assert "W2469 " in site.last_log()
    assert "W1064 " in site.last_log()
    assert site.succeed("cluster.yml").changed == {}
    assert flannel_tags(site) == {FLANNEL_TAGS["flannel-io/flannel"]}
    for manifest in remote.on_all(site.inventory.control_planes, "cat /etc/kubernetes/manifests/kube-api*").values():
        flags = ("--audit-log-path", "--encryption-provider-config", "--kubelet-certificate-authority")
        assert [flag for flag in flags if flag not in manifest] == []
    for node in site.api.items("/api/v1/nodes"):
        config = site.api.get(f"/api/v1/nodes/{node['metadata']['name']}/proxy/configz")["kubeletconfig"]
        assert (config["shutdownGracePeriod"], list(config["systemReserved"])) == ("1m0s", ["memory"])


def test_the_reinstalled_timers_work(site):
    assert site.snapshot_member().stat().st_size > 0
    remote.output(site.inventory.control_planes[0], "systemctl start quorum-renew-certs.service")


def test_its_backup_is_restored(site, old_backup, figure):
    later = site.write_since()
    outcome = site.restore(old_backup)
    figure(f"backup restored in {outcome.seconds:.0f} s, {later} later writes are gone")


def test_a_namespace_comes_back_from_its_backup(site, old_backup):
    site.restore_namespace(f"--extra-vars=kube_restore_backup={old_backup}")


def test_a_blank_worker_joins_from_its_bundle(site, lab):
    worker = site.inventory.group("kube_node")[-1]
    remote.forget(worker)
    lab.node("replace", worker.name)
    site.api.delete(f"/api/v1/nodes/{worker.name}")
    site.succeed("cluster.yml")
    assert "quorum-bundle" in remote.output(worker, "ls /var/lib").split()


def test_a_policy_that_never_held_stops_the_run_before_its_first_change(site):
    assert site.run("bundle.yml")[1] == ""
    site.api.apply("/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/never-held", POLICY)
    outcome, errors = site.run("cluster.yml")
    assert (outcome.rc, outcome.changed, "E1063 " in site.last_log()) == (2, {}, True), errors
    site.succeed("backup.yml")


def test_a_new_bundle_and_one_line_enforce_it_and_restart_only_flannel(site, lab, figure):
    (site.inventory.path.parent / "group_vars/all/policies.yml").write_text("kube_network_policies: true\n")
    with under_load(site, lab, figure):
        before = instances(site, ignored="kube-flannel")
        site.succeed("cluster.yml")
    remote.on_all(site.inventory.kubernetes_hosts, "iptables -S KUBE-NEW-PODS | grep DROP")
    assert "W246" not in site.last_log()
    assert (instances(site, ignored="kube-flannel"), flannel_tags(site)) == (before, {f"v{sources.FLANNEL}"})
    assert site.succeed("cluster.yml").changed == {}


def test_the_advice_of_the_warning_installs_the_default_etcd(site, figure):
    assert stacked_etcd.running_versions(site) == {RELEASE.kubeadm_etcd}
    assert f"kube_stacked_etcd_version to {RELEASE.etcd}" in site.last_log().replace("'", "")
    figure(f"etcd {RELEASE.etcd} took {stacked_etcd.assert_patch_release_is_rolled_out(site, RELEASE.etcd):.0f} s")
