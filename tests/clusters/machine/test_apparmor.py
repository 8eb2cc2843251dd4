# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""AppArmor confines the pods of a virtual machine, and denies nothing that the cluster needs."""

from tests.support.hosts import remote

LABEL = "cat /proc/$(pgrep --oldest --exact coredns)/attr/current"


def test_pods_run_with_the_profile_of_containerd(inventory):
    labels = remote.on_all(inventory.kubernetes_hosts, f"! pgrep --exact coredns >/dev/null || {LABEL}")
    assert set(filter(None, map(str.strip, labels.values()))) == {"cri-containerd.apparmor.d (enforce)"}


def test_nothing_was_denied_in_any_boot(machine):
    log = remote.output(machine, "journalctl --no-pager --output=cat _TRANSPORT=kernel + _TRANSPORT=audit")
    assert "profile_load" in log
    assert [line for line in log.splitlines() if "DENIED" in line] == []
