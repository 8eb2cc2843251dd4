# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings of a virtual machine, which has its own kernel, persist across a reboot."""

from __future__ import annotations

import platform

import pytest
import testinfra.host

from tests.clusters.cluster.test_etcd import (  # noqa: F401 - what held before the restart is judged again
    test_every_member_follows_the_same_leader_without_alarms,
    test_every_member_knows_the_same_voters_and_no_learner,
)
from tests.clusters.cluster.test_external_etcd import (  # noqa: F401 - the same
    test_only_the_etcd_user_can_read_data_and_keys,
)
from tests.clusters.cluster.test_hosts import (  # noqa: F401 - the same
    test_kernel_has_overlay_and_bridge_netfilter,
    test_service_is_running_and_enabled,
    test_swap_is_off,
    test_sysctl_is_set_persistently,
    test_systemd_has_no_failed_unit,
)
from tests.clusters.cluster.test_load_balancer import (  # noqa: F401 - the same
    test_haproxy_runs_with_a_valid_configuration,
)
from tests.support.clients.kube_api import KubeApi, nodes_missing
from tests.support.figures import Figure
from tests.support.hosts.inventory import Host, Inventory, node_name
from tests.support.hosts.remote import on_all
from tests.support.waiting import wait_until

READY = 60.0  # seconds on a lab node for the kubelet to restart all pods


def test_machine_has_its_own_kernel(machine: Host, system: testinfra.host.Host) -> None:
    assert system.check_output("uname -r") != platform.release()
    assert system.check_output("systemd-detect-virt --vm") in ("qemu", "kvm", "oracle")


def test_kernel_modules_are_loaded(kubernetes_host: Host, system: testinfra.host.Host) -> None:
    for name in ("overlay", "br_netfilter"):
        assert system.file(f"/sys/module/{name}").is_directory


def test_inotify_limits_are_raised(kubernetes_host: Host, system: testinfra.host.Host) -> None:
    assert system.check_output("cat /proc/sys/fs/inotify/max_user_instances") == "8192"
    assert system.check_output("cat /proc/sys/fs/inotify/max_user_watches") == "1048576"


def test_time_daemon_is_installed_and_runs(machine: Host, system: testinfra.host.Host) -> None:
    assert system.service("chrony").is_enabled
    assert system.run("chronyc -n tracking").rc == 0


def test_external_etcd_is_running_and_enabled(
    inventory: Inventory, etcd_host: Host, system: testinfra.host.Host
) -> None:
    if not inventory.group("etcd"):
        pytest.skip("etcd is stacked")
    assert system.service("etcd").is_running
    assert system.service("etcd").is_enabled


def test_cgroups_are_version_2(kubernetes_host: Host, system: testinfra.host.Host) -> None:
    assert system.check_output("stat --file-system --format=%T /sys/fs/cgroup") == "cgroup2fs"
    assert system.run("grep -qx 'cgroupDriver: systemd' /var/lib/kubelet/config.yaml").rc == 0


def test_swap_partition_exists_and_is_disabled(kubernetes_host: Host, system: testinfra.host.Host) -> None:
    assert system.check_output("blkid -o value -s TYPE /dev/vda2") == "swap"
    assert system.check_output("awk '$3 == \"swap\" && $1 !~ /^#/' /etc/fstab") == ""
    assert system.check_output("cat /proc/swaps").splitlines()[1:] == []


def test_all_nodes_become_ready_again(inventory: Inventory, api: KubeApi, figure: Figure) -> None:
    wanted = {node_name(host): host.name for host in inventory.kubernetes_hosts}
    booted = on_all(inventory.kubernetes_hosts, "cat /proc/sys/kernel/random/boot_id")

    def missing() -> str:
        nodes = api.items("/api/v1/nodes")
        # A node's Ready status stays stale until the controller manager's grace period has passed.
        told = {node["metadata"]["name"]: node["status"]["nodeInfo"]["bootID"] for node in nodes}
        old = [name for name, host in wanted.items() if told.get(name) != booted[host].strip()]
        return nodes_missing(nodes, list(wanted)) or ", ".join(f"{name} is silent since its restart" for name in old)

    seconds = wait_until(missing, timeout=READY, what="all nodes Ready")
    infos = [node["status"]["nodeInfo"] for node in api.items("/api/v1/nodes")]
    kernels = ", ".join(sorted({info["kernelVersion"] for info in infos}))
    figure(f"{len(wanted)} nodes with Linux {kernels} Ready {seconds:.0f} s after their API server was")
