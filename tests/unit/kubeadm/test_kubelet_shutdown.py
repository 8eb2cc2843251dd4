# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The grace period is computed as the kubelet does."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.kubelet_shutdown import grace_period


def test_the_periods_of_all_priorities_add_up():
    stages = [{"priority": priority, "shutdownGracePeriodSeconds": 20} for priority in (0, 1000)]
    configs = [{}, {"shutdownGracePeriod": "1m30s"}, {"shutdownGracePeriodByPodPriority": stages}]
    assert list(map(grace_period, configs)) == [0, 90, 40]
