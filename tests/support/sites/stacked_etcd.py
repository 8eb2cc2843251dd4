# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Change and observe the version of stacked etcd."""

from __future__ import annotations

import re

from tests.support.clients.etcd import views
from tests.support.hosts import remote
from tests.support.sites.site import Site

_STORED = "kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system get configmap kubeadm-config -o yaml"


def running_versions(site: Site) -> set[str]:
    return {view.version for view in views(site.inventory).values()}


def stored_tags(site: Site) -> list[str]:
    """The image tags in kubeadm-config."""
    return re.findall(r"imageTag: ([\w.-]+)", remote.output(site.inventory.control_planes[0], _STORED))


def assert_patch_release_is_rolled_out(site: Site, version: str) -> float:
    """Select another patch release, and return the seconds of the upgrade."""
    setting = f"--extra-vars=kube_stacked_etcd_version={version}"
    assert version not in running_versions(site)
    outcome = site.succeed("upgrade.yml", setting)
    assert (running_versions(site), stored_tags(site)) == ({version}, [f"{version}-0"])
    assert site.succeed("upgrade.yml", setting).changed == {}
    return outcome.seconds
