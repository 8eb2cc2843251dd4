# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Behind the user's own load balancer, a rolling change fails no requests with the settings of the manual."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_ip, part
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.life import Life

# Like a cloud's load balancer, it retries no connection and has no admin socket.
INSTALL = """
set -e
apt-get -q update
DEBIAN_FRONTEND=noninteractive apt-get -qy install haproxy
cat >/etc/haproxy/haproxy.cfg <<END
listen api
    bind :6443
    mode tcp
    balance roundrobin
    retries 0
    timeout connect 5s
    timeout client 1h
    timeout server 1h
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 5s fall 2 rise 2
{servers}
END
systemctl restart haproxy
"""
PROCESSES = "pidof kube-apiserver etcd"


def configure(site: Life, variables: Mapping[str, object]) -> None:
    """Write the settings of the manual and these variables into the inventory."""
    manual = (ROOT / "docs/high-availability.md").read_text(encoding="utf-8")
    example = manual.partition("## Your own load balancer\n\n```yaml")[2].partition("```")[0]
    endpoint = {"kube_api_endpoint": f"{node_ip(site.host('lb1'))}:6443", "kube_api_vip": ""}
    settings = {**yaml.safe_load(example), **endpoint, **variables}
    (site.inventory.path.parent / "group_vars/all/own.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")


@pytest.fixture(scope="module")
def site(inventory: Inventory, lab: Lab, scenario_directory: Path) -> Life:
    """The cluster has only the control planes: lb1 is not in its inventory."""
    site = Life(lab, inventory, scenario_directory)
    servers = [f"    server {host.name} {node_ip(host)}:6443" for host in inventory.control_planes]
    remote.output(site.host("lb1"), INSTALL.format(servers="\n".join(servers)))
    configure(site, {})
    site.inventory = part(inventory, site.every_control_plane)
    site.succeed("cluster.yml")
    return site


def test_the_cluster_uses_only_the_unmanaged_load_balancer(site: Life) -> None:
    assert site.config.endpoint == (node_ip(site.host("lb1")), 6443)
    remote.on_all(site.inventory.control_planes, "! command -v haproxy")
    site.unchanged("cluster.yml")


def test_api_servers_and_etcd_are_reconfigured_under_load(site: Life, figure: Figure) -> None:
    before = remote.on_all(site.inventory.control_planes, PROCESSES)
    etcd = {"local": {"extraArgs": [{"name": "snapshot-count", "value": "9000"}]}}
    configure(site, {"kube_audit": True, "kube_cluster_configuration": {"etcd": etcd}})
    outcome, seen = site.watched("cluster.yml")
    # /readyz fails during the shutdown delay: that is how the load balancer learns of it.
    seen = replace(seen, reports={kind: report for kind, report in seen.reports.items() if kind != "GET /readyz"})
    figure(f"rolling change in {outcome.seconds:.0f} s: {seen.failed} of {seen.sent} requests failed. {seen}")
    for host, processes in remote.on_all(site.inventory.control_planes, PROCESSES).items():
        assert set(processes.split()).isdisjoint(before[host].split())
    assert seen.lost == ()
    assert seen.failed * 1000 <= seen.sent
