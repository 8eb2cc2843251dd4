# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Only the configuration that the load_balancer role wrote is parsed."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._network import balancer_files
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

BEFORE = {"binds": ["*:7443"], "addresses": ["10.0.0.9/24 dev eth0"]}


def test_managed_configuration_is_parsed(tmp_path: Path) -> None:
    given: dict[str, Any] = {
        "load_balancer_backends": [{"name": "cp1", "address": "fd00::1", "port": 6443}],
        "load_balancer_vip": "10.0.0.10",
        "load_balancer_vip_prefix": 24,
        "load_balancer_vip_interface": "eth0",
        "load_balancer_before": BEFORE,
        "load_balancer_address": "10.0.0.5",
        "load_balancer_peers": ["10.0.0.6", "10.0.0.7"],
    }
    host = Host(tmp_path)
    for file in render("load_balancer", "__load_balancer_files", **given):
        host.write(file["path"], file["content"])
    assert balancer_files.read(host.disk) == {
        "binds": ["[::]:6443", "*:7443"],
        "addresses": ["10.0.0.9/24 dev eth0", "10.0.0.10/24 dev eth0"],
        "router_id": 51,
        "interface": "eth0",
        "source": "10.0.0.5",
        "peers": ["10.0.0.6", "10.0.0.7"],
    }


def test_unmanaged_configuration_is_ignored(tmp_path: Path) -> None:
    host = Host(tmp_path).write(balancer_files.HAPROXY, "frontend web\n    bind *:443\n")
    host.write(balancer_files.KEEPALIVED, "vrrp_instance web {\n    virtual_ipaddress {\n        10.0.0.9\n    }\n}\n")
    assert balancer_files.read(host.disk) == {"binds": [], "addresses": []}
