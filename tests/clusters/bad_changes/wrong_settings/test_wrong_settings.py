# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Wrong changes of different kinds: each fails the run, costs one host at most, and leaves the cluster as it was."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from tests.support.failures.bad_changes import (
    CRI,
    MISSING_RUNTIME,
    UNCHECKED_CONTAINERD_CONFIG,
    BadChange,
    apply,
    arguments,
)
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_ip
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site

NOT_A_POLICY = "/etc/kubernetes/pki/ca.crt"
API_SERVER = BadChange(
    "api-server-cannot-parse-a-file",
    "E2574",
    {"kube_apiserver_extra_args": [{"name": "audit-policy-file", "value": NOT_A_POLICY}]},
    control_plane=True,
)
NO_RUNC = {"containerd": {"runtimes": {"runc": {"options": {"BinaryName": "/opt/no-such-runc"}}}}}
NO_CIPHER = [{"name": "cipher-suites", "value": "TLS_NO_SUCH_CIPHER"}]
CHANGES = (
    MISSING_RUNTIME,
    BadChange("containerd-cannot-parse-its-file", "E2404", {UNCHECKED_CONTAINERD_CONFIG: {"oom_score": "high"}}),
    BadChange("runc-does-not-exist", "E2440", {"kube_containerd_config": {"plugins": {CRI: NO_RUNC}}}),
    BadChange("sandbox-image-cannot-be-pulled", "E2440", {"container_runtime_sandbox_image": "localhost:9/pause:1"}),
    BadChange("kernel-refuses-a-sysctl", "E2405", {"node_sysctls": {"net.ipv4.tcp_keepalive_time": "never"}}),
    BadChange(
        "kernel-module-does-not-exist", "E2403", {"node_kernel_modules": ["overlay", "br_netfilter", "no_such_module"]}
    ),
    BadChange("haproxy-cannot-parse-its-file", "E2404", {"load_balancer_stats_port": 70000}),
    API_SERVER,
    BadChange(
        "etcd-has-no-such-cipher",
        "E2574",
        {"kube_cluster_configuration": {"etcd": {"local": {"extraArgs": NO_CIPHER}}}},
        control_plane=True,
    ),
    BadChange("kubelet-reserves-more-than-exists", "E2574", {"kube_kubelet_config": {"kubeReserved": {"cpu": "1000"}}}),
    BadChange("kube-proxy-cannot-start", "E2761", {"kube_proxy_config": {"conntrack": {"maxPerCore": 1000000}}}),
    BadChange(
        "flannel-has-the-wrong-image", "E2763", {"kube_flannel_image": "registry.k8s.io/e2e-test-images/agnhost:2.59"}
    ),
    replace(MISSING_RUNTIME, name="killed-containerd", kill=("w1", "grep -q nvidia /etc/containerd/config.toml")),
    replace(
        API_SERVER,
        name="killed-api-server",
        kill=("cp1", f"grep -rq policy-file={NOT_A_POLICY} /etc/kubernetes/manifests"),
    ),
)


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("bad-changes", inventory, scenario_directory)


@pytest.mark.parametrize("change", CHANGES, ids=lambda change: change.name)
def test_at_most_one_host_is_affected(change: BadChange, site: Site, lab: Lab, figure: Figure) -> None:
    damage = apply(site, lab, change)
    figure(f"{change.name}: {damage}")
    damage.assert_contained(change.code)
    damage.assert_clients_unaffected()
    assert change.control_plane or not {host.name for host in site.inventory.control_planes}.intersection(damage.hosts)


def test_wrong_backends_only_reach_the_standby_load_balancer(site: Site, lab: Lab, figure: Figure) -> None:
    backends: list[dict[str, Any]] = [
        {"name": host.name, "address": node_ip(host), "port": 9} for host in site.inventory.control_planes
    ]
    damage = apply(site, lab, BadChange("haproxy-has-wrong-backends", "E2440", {"load_balancer_backends": backends}))
    figure(f"haproxy-has-wrong-backends: {damage}")
    damage.assert_contained("E2440")
    damage.assert_clients_unaffected()
    assert len(damage.hosts) == 1


def test_a_sysctl_that_cuts_pods_off_is_rolled_back(site: Site, lab: Lab, figure: Figure) -> None:
    """The canary is not drained, so requests to its pods fail until the rollback."""
    damage = apply(site, lab, BadChange("no-forwarding", "E2440", {"node_sysctls": {"net.ipv4.ip_forward": 0}}))
    figure(f"no-forwarding: {damage}")
    damage.assert_contained("E2440")


def test_a_cni_whose_pod_is_ready_on_the_wrong_interface_is_rolled_back(site: Site, lab: Lab, figure: Figure) -> None:
    """As above, the canary's pods are cut off. The other nodes drop packets to that interface's address."""
    nodes = site.inventory.kubernetes_hosts
    for number, host in enumerate(nodes, start=1):
        interface = f"ip link add unplugged up type bridge && ip address add 198.18.0.{number}/32 dev unplugged"
        remote.output(host, f"ip route add blackhole 198.18.0.0/24 && {interface}")
    try:
        damage = apply(site, lab, BadChange("wrong-interface", "E2763", {"__network_flannel_interface": "unplugged"}))
    finally:
        remote.on_all(nodes, "ip link delete unplugged; ip route delete 198.18.0.0/24")
    figure(f"flannel-has-the-wrong-interface: {damage}")
    damage.assert_contained("network_verify_traffic")
    assert damage.hosts in (("w1",), ("w2",))
    assert site.run("check.yml")[1] == ""


def test_valid_changes_pass_the_canaries(site: Site) -> None:
    change = {
        "kube_kubelet_config": {"maxPods": 100},
        "kube_proxy_config": {"iptables": {"minSyncPeriod": "2s"}},
        "__network_flannel_interface": "eth0",
    }
    site.succeed("cluster.yml", *arguments(site, change))
    assert site.succeed("cluster.yml", *arguments(site, change)).changed == {}
    site.succeed("cluster.yml")


def test_a_run_with_valid_settings_then_changes_nothing(site: Site) -> None:
    assert site.succeed("cluster.yml").changed == {}
