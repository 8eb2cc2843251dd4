# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which kubeconfigs name another endpoint, and how they get a new one."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import KUBELET_CONF

OLD, NEW = "https://10.0.0.100:6443", "https://[fd00::1]:6443"
WANTED = {"controlPlaneEndpoint": "[fd00::1]:6443"}


def test_nothing_but_the_server_of_a_kubeconfig_changes() -> None:
    changed = kubeconfigs.with_server(KUBELET_CONF, NEW)
    assert kubeconfigs.server(KUBELET_CONF) == OLD
    assert changed == KUBELET_CONF.replace(OLD, NEW) != KUBELET_CONF
    assert kubeconfigs.server("clusters: []\n") == ""


def test_those_that_name_another_server_are_listed() -> None:
    found = kubeconfigs.differences({"admin.conf": OLD, "kubelet.conf": NEW, "kubeadm-config": ""}, WANTED)
    assert found == {"admin.conf": [f"- server: {OLD}", f"+ server: {NEW}"], "kubeadm-config": [f"+ server: {NEW}"]}
    assert all(map(kubeconfigs.changes_server, found.values()))


def test_without_an_endpoint_nothing_moves() -> None:
    assert kubeconfigs.differences({"admin.conf": OLD}, {}) == {}
    assert not kubeconfigs.changes_server(["+ --profiling=false"])
