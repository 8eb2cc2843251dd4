# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The adopted cluster has kubespray's settings in this collection's layout."""

from __future__ import annotations

import pytest

from tests.support.clients import etcd
from tests.support.kubespray.settings import READERS
from tests.support.kubespray.site import KubespraySite

BINARIES = ("kubeadm", "kubelet", "kubectl", "containerd", "containerd-shim-runc-v2", "ctr", "crictl", "runc", "etcd")


@pytest.mark.parametrize("reader", READERS)
def test_settings_are_preserved(site: KubespraySite, reader: str) -> None:
    assert site.lost(reader) == {}


def test_secrets_stay_readable_and_encrypted(site: KubespraySite) -> None:
    site.assert_secrets_are_encrypted()


def test_etcd_is_a_static_pod_and_no_version_changed(site: KubespraySite) -> None:
    assert site.versions() == site.expected_versions()
    assert [member.name for member in etcd.views(site.inventory)["cp1"].members] == ["cp1", "cp2", "cp3"]


def test_packages_replace_the_binaries_and_units(site: KubespraySite) -> None:
    for host, names in site.on_all("find /usr/local/bin -type f -printf '%f '").items():
        assert set(names.split()) & set(BINARIES) == set(), host
    # Containers from before the adoption still use these paths.
    site.on_all("cd /usr/local/bin && dpkg --search $(realpath -e runc) && ./containerd-shim-runc-v2 -v")
    for unit, package in (("kubelet", "kubelet"), ("containerd", "containerd.io")):
        show = f"systemctl show {unit} --value --property"
        script = f"dpkg --search $(realpath /proc/$({show} MainPID)/exe $({show} FragmentPath)) | cut -d: -f1"
        assert set(site.on_all(script).values()) == {f"{package}\n{package}"}


@pytest.mark.parametrize("unit", ["etcd.service", "k8s-certs-renew.timer"])
def test_kubesprays_units_are_off(site: KubespraySite, unit: str) -> None:
    for host, states in site.on_all(f"systemctl is-active {unit}; systemctl is-enabled {unit}; true").items():
        assert not {"active", "activating", "enabled"} & set(states.split()), host


def test_the_local_load_balancer_replaces_nginx_proxy(site: KubespraySite) -> None:
    assert set(site.on_all("pidof nginx; find /etc/kubernetes/manifests -name 'nginx*'").values()) == {""}
    site.assert_api_on_localhost("w1")
    assert site.on_all("grep server: /etc/kubernetes/kubelet.conf")["w1"].endswith(":8443")
    assert ":8443" in site.api.get("/api/v1/namespaces/kube-public/configmaps/cluster-info")["data"]["kubeconfig"]
    assert ":8443" in site.api.get("/api/v1/namespaces/kube-system/configmaps/kube-proxy")["data"]["kubeconfig.conf"]


def test_pod_traffic_and_dns_work(site: KubespraySite) -> None:
    site.assert_pod_traffic()
