# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A whole site is restored onto machines with other IP addresses. Only the endpoint's DNS name stays the same."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from pathlib import Path

import pytest

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.restoring import RestoreSite, passphrase

NAME = "api.site.test"
Layout = Mapping[str, Sequence[str]]
LAYOUTS: dict[str, Layout] = {
    "stacked": {"load_balancer": ["alpha"], "kube_node": ["alpha"], "kube_control_plane": ["beta", "gamma"]},
    "external": {"load_balancer": ["alpha"], "etcd": ["alpha"], "kube_control_plane": ["beta"], "kube_node": ["beta"]},
}
RESOURCES = ("/api/v1/nodes", "/api/v1/configmaps", "/api/v1/pods", "/apis/discovery.k8s.io/v1/endpointslices")
FILES_AND_CERTIFICATES = """
grep -rIhs . /etc/kubernetes /etc/etcd /etc/haproxy /var/lib/kubelet/kubeadm-flags.env --exclude='*.key' | grep -F .
find /etc/kubernetes /etc/etcd -name '*.crt' -exec openssl x509 -noout -ext subjectAltName -in {} ';' || true
"""


def site_on(machines: Mapping[str, Host], layout: Layout, path: Path, logs: Path) -> RestoreSite:
    """Write the inventory of a site, and let its machines resolve the endpoint to its load balancer."""
    balancer = machines["alpha"].address
    remote.on_all(list(machines.values()), f"echo '{balancer} {NAME}' >>/etc/hosts")
    endpoint = {"kube_api_endpoint": f"{NAME}:6443", "kube_kubeconfig_endpoint": f"{balancer}:6443", "kube_api_vip": ""}
    shared = {**endpoint, "kube_kubeconfig_path": str(path.with_suffix(".kubeconfig"))}
    hosts = {name: {"ansible_host": machine.address, **shared} for name, machine in machines.items()}
    groups = {group: {"hosts": {name: hosts[name] for name in names}} for group, names in layout.items()}
    path.write_text(json.dumps(groups), encoding="utf-8")
    return RestoreSite(path.stem, read_inventory(path), logs)


@pytest.mark.parametrize("etcd", LAYOUTS)
def test_nothing_refers_to_the_old_site(
    etcd: str, inventory: Inventory, lab: Lab, scenario_directory: Path, figure: Figure
) -> None:
    for host in inventory.hosts.values():
        remote.forget(host)
    lab.renew()
    layout, spare = LAYOUTS[etcd], iter(read_inventory(inventory.path).hosts.values())
    names = sorted({name for members in layout.values() for name in members})
    lost, fresh = ({name: next(spare) for name in names} for _site in range(2))
    old = site_on(lost, layout, inventory.path.with_name(f"old-{etcd}.yml"), scenario_directory)
    new = site_on(fresh, layout, inventory.path.with_name(f"new-{etcd}.yml"), scenario_directory)
    with passphrase():
        old.succeed("cluster.yml")
        backup = old.back_up()
        for machine in lost.values():
            lab.node("kill", machine.name)
        new.saved = old.saved
        outcome = new.restore(backup)
    figure(f"{etcd} etcd: restored onto other addresses in {outcome.seconds:.0f} s")

    texts = remote.on_all(list(fresh.values()), FILES_AND_CERTIFICATES)
    texts |= {f"{path}/{one['metadata']['name']}": json.dumps(one) for path in RESOURCES for one in new.api.items(path)}
    old_address = re.compile("|".join(rf"{re.escape(machine.address)}\b" for machine in lost.values()))
    stale = [name for name, text in texts.items() if old_address.search(text)]
    assert stale == []
    assert new.succeed("cluster.yml").changed == {}
