# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A scenario installs the default version of each component: the quick start, whose inventory selects none."""

from __future__ import annotations

from fnmatch import fnmatch

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

from lab import sources
from tools.collection_link import ROOT
from tools.gate_list import GATES

EXAMPLE = ROOT / "inventory/examples/three-nodes/group_vars/all/cluster.yml"


def test_the_quick_start_is_a_test_stage_and_selects_no_component() -> None:
    assert "molecule-public" in [gate.name for gate in GATES]
    settings = yaml.safe_load(EXAMPLE.read_bytes())
    selected = {name: value for name, value in settings.items() if name.endswith("_version")}
    assert selected == {"kube_version": versions.DEFAULT}


def test_the_lab_serves_it_the_default_versions() -> None:
    made = world().set("kube_version", versions.DEFAULT)
    release, images = sources.release_of(versions.DEFAULT), made.plan()["images"]["control_plane"]
    assert release.module == versions.DEFAULT, "a release candidate stands in for the default"
    assert fnmatch(sources.CONTAINERD, made.inventory.text("kube_containerd_version"))
    assert made.inventory.text("kube_flannel_version") == sources.FLANNEL
    assert f"registry.k8s.io/etcd:{release.etcd_image_tag}" in images
    assert (sources.MODULES / f"etcd-{release.etcd}").is_dir()
