# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The probes against a real kernel, between two network namespaces."""

from __future__ import annotations

import subprocess
import sys

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.network import Address
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import neighbors

from tools.collection_link import ensure_link

ISOLATED = ["unshare", "--map-root-user", "--net", "--mount", "sh", "-ec"]
MAC = "02:00:00:00:00:07"
# The neighbor is a router with proxy ARP, and ignores pings.
NETWORK = f"""
mount -t tmpfs none /run
ip netns add other
ip link add near type veth peer name far address {MAC} netns other
ip address add 192.0.2.5/24 dev near
ip address add 2001:db8::5/64 dev near nodad
ip link set near up
ip netns exec other sh -ec '
ip address add 192.0.2.100/24 dev far
ip address add 2001:db8::100/64 dev far nodad
ip link set far up
ip link set lo up
ip route add 192.0.2.101 dev lo
cd /proc/sys/net/ipv4
for name in ip_forward conf/far/proxy_arp icmp_echo_ignore_all; do echo 1 > $name; done'
# The kernel starts IPv6 on each end of the link separately, up to a second after it has a carrier.
until ip -6 address show near scope link -tentative | grep -q fe80; do sleep 0.1; done
until ip -n other -6 address show far scope link -tentative | grep -q fe80; do sleep 0.1; done
"""
PROBE = """
import sys
sys.path.insert(0, sys.argv[1])
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import network
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import neighbors
for address in sys.argv[2:]:
    print(neighbors.owner(address, network.addresses(SubprocessRunner())))
"""


def test_only_another_machines_address_has_an_owner() -> None:
    probe = "mount -t tmpfs none /run; ip link add type veth; ip netns add other; ip netns exec other true"
    if subprocess.run([*ISOLATED, probe], capture_output=True, check=False).returncode:
        pytest.skip("needs ip, and user namespaces that may mount /sys, which a container forbids")
    expected = {"192.0.2.100": MAC, "2001:db8::100": MAC}
    expected |= dict.fromkeys(("192.0.2.101", "2001:db8::101", "192.0.2.5", "2001:db8::5"), "")
    argv = [*ISOLATED, NETWORK + 'exec "$@"', "-", sys.executable, "-c", PROBE, str(ensure_link()), *expected]
    result = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=120)
    assert dict(zip(expected, result.stdout.splitlines())) == expected, result.stderr


@pytest.mark.parametrize("address", ["198.51.100.1", "2001:db8::1", "192.0.2.100/24"])
def test_an_invalid_address_or_one_outside_the_subnets_is_not_probed(address: str) -> None:
    assert neighbors.owner(address, [Address(interface="absent0", address="192.0.2.5", prefix=24, mtu=1500)]) == ""
