# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The bundled kubeadm names its images."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, Repository
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import debs, kubeadm, rpms, systems
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.manifest import System
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

from lab import rpms as lab_rpms
from lab.debian import architecture
from tests.bundle.upstream import KEY

WORKING, FAILING, FOREIGN = "#!/bin/sh\necho a.io/etcd:9\n", "#!/bin/sh\nexit 1\n", "\x7fELF of another architecture"


def deb(workspace, upstream, program):
    repository = upstream.debs("deb", "kubeadm 1 all", kubeadm=program)
    return debs.add(workspace, systems.Target(System("debian", "13", "arm64"), [Package("kubeadm")], [repository]))


def rpm(workspace, upstream, program):
    lab_rpms.publish(upstream.root / "rpm", [lab_rpms.Rpm("kubeadm", "1-1", files={"usr/bin/kubeadm": program})], KEY)
    key_url = upstream.url(f"rpm/{lab_rpms.KEY_FILE}")
    repository = Repository("a", [upstream.url("rpm/")], [], [], key_url, KEY.fingerprint())
    return rpms.add(workspace, systems.Target(System("rhel", "9", architecture()), [Package("kubeadm")], [repository]))


@pytest.mark.parametrize("package", [deb, rpm])
def test_the_first_kubeadm_that_runs_is_asked(workspace, upstream, warnings, package):
    added = [deb(workspace, upstream, FOREIGN), package(workspace, upstream, WORKING)]
    found = kubeadm.images(workspace, world().set("kube_version", "1.37.99").inventory, added)
    assert (list(map(str, found)), warnings) == (["a.io/etcd:9"], [])


@pytest.mark.parametrize("program", [FOREIGN, FAILING], ids=["foreign", "failing"])
@pytest.mark.parametrize(("version", "codes"), [("1.37.1", []), ("1.37.99", ["W2468"])])
def test_without_an_answer_only_an_unknown_release_gets_a_warning(
    workspace, upstream, warnings, program, version, codes
):
    added = [deb(workspace, upstream, program)]
    assert kubeadm.images(workspace, world().set("kube_version", version).inventory, added) == []
    assert [warning[:5] for warning in warnings] == codes
