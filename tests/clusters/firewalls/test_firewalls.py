# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster behind firewalld and ufw, from installation to reset. Each test builds on the one before."""

from __future__ import annotations

import json
import re
import socket
from pathlib import Path

import pytest

from tests.support.clients.pods import NAMESPACE, SERVICE_NAME, NetworkPods
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, part
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.runs.playbook import changed_tasks
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

FIREWALLS = {"cp1": "firewalld", "w1": "ufw", "w2": "firewalld"}
INSTALL = "apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends iptables"
# Each firewall gets an unrelated rule, and one that the cluster needs too.
ENABLE = {
    "firewalld": """set -e
        systemctl reload dbus
        systemctl enable --now firewalld
        firewall-cmd --permanent --add-port=8000/tcp
        firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={} port port=8472 protocol=udp accept'
        firewall-cmd --reload""",
    "ufw": """set -e
        ufw allow 22/tcp
        ufw allow from {} to any port 8472 proto udp comment administrator
        ufw logging off
        ufw --force enable
        systemctl enable ufw""",
}
LIST = {
    "firewalld": "firewall-cmd --list-all-zones && firewall-cmd --permanent --list-all-zones",
    "ufw": "ufw status && iptables -S ufw-user-input && iptables -S ufw-user-forward",
}
RELOAD = {"firewalld": "firewall-cmd --reload", "ufw": "ufw reload"}
PUBLIC = "11.0.0.21"  # only w1 has it, on a bridge without ports


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("firewalls", inventory, scenario_directory)


def configure(site: Site, **variables: object) -> None:
    text = json.dumps({"kube_firewall": "open", "kube_tools": ["etcdctl"], **variables})
    (site.inventory.path.parent / "group_vars" / "all" / "firewalls.json").write_text(text, encoding="utf-8")


def on(site: Site, host: str, script: str) -> str:
    """Run a script over a new connection, which proves that SSH is still open."""
    result = remote.run(site.inventory.hosts[host], script, timeout=300, shared=False)
    assert result.rc == 0, f"{host}: {script}: {result.stderr}"
    return result.stdout


def rules(site: Site) -> dict[str, list[str]]:
    return {host: sorted(on(site, host, LIST[name]).splitlines()) for host, name in FIREWALLS.items()}


def controller_reaches(site: Site, host: str, port: int) -> bool:
    with socket.socket() as client:
        client.settimeout(2)
        return client.connect_ex((site.inventory.hosts[host].address, port)) == 0


def assert_only_the_table_is_open(site: Site) -> None:
    ports = [("cp1", 6443), ("cp1", 2379), *((host, 10250) for host in FIREWALLS)]
    assert [one for one in ports if controller_reaches(site, *one)] == [("cp1", 6443)]
    for client, server, port, is_open in (
        ("cp1", "w1", 10250, True),
        ("cp1", "w2", 10250, True),
        ("w2", "w1", 10250, False),
        ("w1", "cp1", 2379, False),
    ):
        connect = f"timeout 3 bash -c ': </dev/tcp/{site.inventory.hosts[server].address}/{port}'"
        assert (remote.run(site.inventory.hosts[client], connect).rc == 0) == is_open, (client, server, port)


def assert_pod_traffic(site: Site) -> None:
    def terminating() -> str:
        names = [one["metadata"]["name"] for one in site.api.items("/api/v1/namespaces")]
        return "it still exists" if NAMESPACE in names else ""

    wait_until(terminating, timeout=180, what="the removal of the previous namespace")
    with NetworkPods(site.api, len(FIREWALLS)) as pods:
        targets = [(pod.address, pods.port) for pod in pods.pods]
        targets.append((f"{SERVICE_NAME}.svc.cluster.local", pods.service_port))

        def first_failure() -> str:
            results = ((pod.node, target, pods.dial(pod, *target, tries=1)) for pod in pods.pods for target in targets)
            return next((str(result) for result in results if result[2]), "")

        wait_until(first_failure, timeout=120, what="traffic between pods")


def test_closed_firewalls_are_reported_by_default(site: Site) -> None:
    for host, name in FIREWALLS.items():
        on(site, host, f"{INSTALL} {name}")
        on(site, host, ENABLE[name].format(site.inventory.hosts["cp1"].address))
    (site.folder / "rules.json").write_text(json.dumps(rules(site)), encoding="utf-8")
    configure(site, kube_firewall="check")
    outcome, errors = site.run("cluster.yml")
    assert (outcome.rc != 0, outcome.changed, "E0850" in site.last_log()) == (True, {}, True), errors


def assert_the_tunnel_port_is_filtered(site: Site) -> None:
    """w1 sends a packet to its own public address, which the tunnel does not use."""
    send = f"iptables -t mangle -Z QUORUM-TUNNEL && echo >/dev/udp/{PUBLIC}/8472"
    assert "-j DROP" in on(site, "w1", "ip6tables -t mangle -S QUORUM-TUNNEL")
    assert re.search(r"-c 1 \d+ -j DROP", on(site, "w1", f"bash -c '{send}' && iptables -t mangle -vS QUORUM-TUNNEL"))


def add_public_address(site: Site) -> None:
    on(site, "w1", f"ip link add public0 up type bridge; ip address replace {PUBLIC}/32 dev public0")


def test_a_cluster_is_built_behind_both_firewalls(site: Site, figure: Figure) -> None:
    add_public_address(site)
    configure(site, kube_firewall_api_clients=["0.0.0.0/0", "192.0.2.0/24"])
    smaller = Site("firewalls-first", part(site.inventory, ["cp1", "w1"]), site.folder)
    figure(f"two nodes behind firewalld and ufw: {smaller.succeed('cluster.yml').seconds:.0f} s")
    assert "W2953" not in smaller.last_log()
    assert "192.0.2.0/24" in on(site, "cp1", LIST["firewalld"])


def test_a_node_is_added_and_an_obsolete_rule_is_removed(site: Site) -> None:
    configure(site)
    site.succeed("cluster.yml")
    assert "192.0.2.0/24" not in on(site, "cp1", LIST["firewalld"])
    assert_only_the_table_is_open(site)


def test_pods_reach_each_other_and_a_service(site: Site) -> None:
    assert_pod_traffic(site)
    assert_the_tunnel_port_is_filtered(site)
    assert on(site, "w2", "find /etc -name 'quorum-tunnel*'") == ""


def test_a_second_run_changes_nothing(site: Site, figure: Figure) -> None:
    outcome = site.succeed("cluster.yml")
    assert outcome.changed == {}, changed_tasks(site.last_log())
    assert not re.search(r"^TASK \[.*Firewall \|", site.last_log(), re.MULTILINE)
    figure(f"second run: {outcome.seconds:.0f} s")


def test_the_etcdctl_commands_of_the_manual_work(site: Site) -> None:
    commands = re.findall(r"^etcdctl .*", (ROOT / "docs" / "etcd.md").read_text(encoding="utf-8"), re.MULTILINE)
    assert "etcdctl member list" in commands  # the advice of E2308
    for command in commands:
        assert f"https://{site.inventory.hosts['cp1'].address}:2379" in on(site, "cp1", command)


def test_the_rules_survive_a_reload_and_a_reboot(site: Site, lab: Lab) -> None:
    before = rules(site)
    for host, name in FIREWALLS.items():
        on(site, host, RELOAD[name])
    assert rules(site) == before
    for host in ("w1", "w2"):
        remote.forget(site.inventory.hosts[host])
        lab.node("restart", host)
    for connection in site.inventory.path.parent.glob("ssh/*"):  # Ansible must connect again too
        connection.unlink(missing_ok=True)
    assert rules(site) == before
    assert_pod_traffic(site)
    assert_only_the_table_is_open(site)
    add_public_address(site)
    assert_the_tunnel_port_is_filtered(site)


def test_reset_leaves_the_rules_of_the_administrator(site: Site) -> None:
    assert site.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes")[1] == ""
    assert rules(site) == json.loads((site.folder / "rules.json").read_text(encoding="utf-8"))
    assert "QUORUM" not in on(site, "w1", "iptables-save; ip6tables-save")
    assert on(site, "w1", "find /etc -name 'quorum-tunnel*'") == ""
    for host in FIREWALLS:
        assert on(site, host, "find /usr/local /var/lib -maxdepth 2 -name etcdctl -o -name 'quorum-firewall*'") == ""
