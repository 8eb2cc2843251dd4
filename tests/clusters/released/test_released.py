# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The current playbooks take over a cluster, a backup and a bundle of the last release.

The tests run in order on one cluster.
"""

import json
from dataclasses import replace
from functools import partial

import pytest

from lab import images, mirror, sources, system
from lab.debian import architecture
from lab.oci import Registry
from tests.support.clients.kube_api import is_ready
from tests.support.clients.watch import Watch
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.sites import stacked_etcd
from tests.support.sites.released import ReleasedSite
from tests.support.sites.restoring import RestoreSite, passphrase

COMMIT = "85662e7b"
RELEASE = sources.release_of(sources.DEFAULT_KUBERNETES)
#: The default tags of that commit. The mirror serves today's binaries under them.
FLANNEL_TAGS = {"flannel-io/flannel": "v0.28.10", "flannel-io/flannel-cni-plugin": "v1.9.1-flannel3"}
#: These features install the collection's own code on the hosts.
FEATURES = {"kube_hardening": "cis", "kube_etcd_snapshot_schedule": "daily", "kube_renew_schedule": "weekly"}
INSTANCES = """
if command -v crictl >/dev/null; then crictl ps | awk 'NR > 1 && !/{ignored}/ {{print $1}}' | sort; fi
systemctl show --value --property=InvocationID kubelet containerd haproxy keepalived
"""


def instances(site, ignored="nothing"):
    """The IDs of each host's running containers and services. A restart changes them."""
    printed = remote.on_all(list(site.inventory.hosts.values()), INSTANCES.format(ignored=ignored))
    assert all(len(printed[host.name].split()) > 3 for host in site.inventory.control_planes)
    return {name: text.split() for name, text in printed.items()}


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


def test_with_its_bundle_no_container_and_no_service_restarts(site, figure):
    before = instances(site)
    first = site.succeed("cluster.yml")
    assert "W2469 " in site.last_log()
    assert site.succeed("cluster.yml").changed == {}
    assert (instances(site), flannel_tags(site)) == (before, {FLANNEL_TAGS["flannel-io/flannel"]})
    figure(f"none of {sum(map(len, before.values()))} containers and services restarted; changed: {first.changed}")


def test_the_reinstalled_timers_work(site):
    assert site.snapshot_member().stat().st_size > 0
    remote.output(site.inventory.control_planes[0], "systemctl start quorum-renew-certs.service")


def test_its_backup_is_restored(site, old_backup, figure):
    later = site.write_since()
    outcome = site.restore(old_backup)
    figure(f"backup restored in {outcome.seconds:.0f} s, {later} later writes are gone")


def test_a_blank_worker_joins_from_its_bundle(site, lab):
    worker = site.inventory.group("kube_node")[-1]
    remote.forget(worker)
    lab.node("replace", worker.name)
    site.api.delete(f"/api/v1/nodes/{worker.name}")
    site.succeed("cluster.yml")
    assert "quorum-bundle" in remote.output(worker, "ls /var/lib").split()


def test_a_new_bundle_brings_the_new_defaults_and_restarts_only_flannel(site, lab, figure):
    assert site.run("bundle.yml")[1] == ""
    before = instances(site, ignored="kube-flannel")
    with prioritize_servers(lab.containers(), partial(is_ready, site.config)), Watch(site.config) as watch:
        outcome = site.succeed("cluster.yml")
        seen = watch.seen()
    figure(f"the new defaults took {outcome.seconds:.0f} s: {seen}")
    assert "W246" not in site.last_log()
    assert (seen.lost, seen.failed) == ((), 0)
    assert (instances(site, ignored="kube-flannel"), flannel_tags(site)) == (before, {f"v{sources.FLANNEL}"})
    remote.on_all(site.inventory.kubernetes_hosts, "iptables --version")
    assert site.succeed("cluster.yml").changed == {}


def test_the_advice_of_the_warning_installs_the_default_etcd(site, figure):
    assert stacked_etcd.running_versions(site) == {RELEASE.kubeadm_etcd}
    assert f"kube_stacked_etcd_version to {RELEASE.etcd}" in site.last_log().replace("'", "")
    figure(f"etcd {RELEASE.etcd} took {stacked_etcd.assert_patch_release_is_rolled_out(site, RELEASE.etcd):.0f} s")
