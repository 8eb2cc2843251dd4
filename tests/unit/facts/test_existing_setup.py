# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Existing configuration is read without its passwords."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import existing_setup
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import to_json
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import balancer_files
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

HAPROXY = """\
global
    stats socket /run/haproxy/admin.sock
defaults
    mode tcp
frontend k8s # the API
    bind *:6443
    default_backend masters
backend masters
    server cp1 10.0.0.11:6443 check
    server cp2 10.0.0.12:6443 check
userlist people
    user admin insecure-password secret
listen stats
    bind *:9000
    stats enable
    stats auth admin:secret
listen web
bind *:80
server a 10.0.0.50:80
"""
KEEPALIVED = """\
global_defs {
    router_id lb1
}
vrrp_instance VI_1 {
    authentication {
        auth_pass secret
    }
    virtual_ipaddress {
        10.0.0.100/24 dev eth0  # the API
        ! 10.0.0.101
    }
}
vrrp_instance web { virtual_ipaddress {
        fd00::5/64
    }
}
virtual_server 10.0.0.100 443 {
}
"""


def test_nothing_is_found_on_a_new_host(tmp_path: Path) -> None:
    empty = {"managed": False, "distribution": "", "networks": [], "haproxy": {}, "keepalived": {}, "containerd": []}
    empty |= {"network_managers": [], "cloud_init_names": [], "containerd_directories": {}}
    empty |= {f"containerd_{name}": False for name in ("managed", "repository", "swapping")}
    empty |= {"containerd_snapshotter": "", "containerd_cgroupfs": True}
    assert to_json(existing_setup.read(Host(tmp_path).disk)) == {**empty, "containerd_edits": {}}


def test_proxies_instances_and_networks_are_listed(tmp_path: Path) -> None:
    host = Host(tmp_path).write(balancer_files.HAPROXY, HAPROXY).write(balancer_files.KEEPALIVED, KEEPALIVED)
    host.write("/etc/cni/net.d/05-cilium.conflist.bak").write("/etc/cni/net.d/10-calico.conflist").write(
        apt.sources_path("kubernetes"), f"{apt.HEADER}\n"
    )
    host.write(CONTAINERD.config, "[plugins.'io.containerd.cri'.containerd.runtimes.nvidia]\n")
    host.write("/etc/containerd/conf.d/99-kept.toml", "[plugins.'io.containerd.cri'.containerd.runtimes.kata]\n")
    found = to_json(existing_setup.read(host.disk))
    assert found["containerd"] == ["runtimes.nvidia"]
    assert found["haproxy"] == {
        "frontend k8s": {"servers": [], "uses": ["masters"], "stats": False},
        "backend masters": {"servers": ["10.0.0.11:6443", "10.0.0.12:6443"], "uses": [], "stats": False},
        "listen stats": {"servers": [], "uses": [], "stats": True},
        "listen web": {"servers": ["10.0.0.50:80"], "uses": [], "stats": False},
    }
    assert found["keepalived"] == {
        "vrrp_instance VI_1": ["10.0.0.100"],
        "vrrp_instance web": ["fd00::5"],
        "virtual_server 10.0.0.100": [],
    }
    assert (found["managed"], found["networks"]) == (True, ["10-calico.conflist"])
    assert "secret" not in str(found)


def test_runtimes_and_registries_of_containerd_are_listed_without_their_logins() -> None:
    text = """\
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.nvidia.options]
  [plugins."io.containerd.grpc.v1.cri".registry.configs."r.example.com:5000".auth]
    password = "secret"
"""
    assert existing_setup.parse_containerd(text) == ["runtimes.nvidia", "configs.r.example.com:5000"]


@pytest.mark.parametrize(
    ("unit", "name"),
    [
        ("/etc/systemd/system/k3s-agent.service", "k3s"),
        ("/usr/local/lib/systemd/system/rke2-server.service", "RKE2"),
        ("/etc/systemd/system/snap.microk8s.daemon-kubelite.service", "MicroK8s"),
        ("/etc/systemd/system/kubelet.service", ""),
    ],
)
def test_other_distributions_are_detected_by_their_units(tmp_path: Path, unit: str, name: str) -> None:
    assert existing_setup.distribution(Host(tmp_path).write(unit).disk) == name


def test_names_that_cloud_init_removes_at_the_next_boot(tmp_path: Path) -> None:
    entries = "127.0.1.1 w1\n10.0.0.100 API.example.com # not.a.name\n10.0.0.9 kept.example.com\n"
    host = Host(tmp_path).write("/etc/hosts", entries)
    host.write("/etc/cloud/templates/hosts.debian.tmpl", "127.0.1.1 {{hostname}}\n10.0.0.9 kept.example.com\n")
    assert list(existing_setup.read(host.disk).cloud_init_names) == []
    host.write("/etc/hosts", f"# Your system has configured 'manage_etc_hosts' as True.\n{entries}")
    assert list(existing_setup.read(host.disk).cloud_init_names) == ["api.example.com", "w1"]


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("/run/NetworkManager/resolv.conf", ["NetworkManager"]),
        ("/run/systemd/netif/state", ["systemd-networkd"]),
        ("/etc/NetworkManager/NetworkManager.conf", []),
    ],
)
def test_network_managers_that_have_run_since_boot(tmp_path: Path, path: str, expected: list[str]) -> None:
    assert list(existing_setup.read(Host(tmp_path).write(path, "x").disk).network_managers) == expected
