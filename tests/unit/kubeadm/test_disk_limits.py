from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import disk_limits

KUBELET, CONTAINERD = "/var/lib/kubelet", "/var/lib/containerd"
WRITTEN = """\
enableServer: true
evictionHard:
  imagefs.available: 1Gi
  memory.available: 100Mi
  nodefs.available: "5%"
evictionSoft:
  nodefs.available: 50%
"""


def test_limits_of_the_kubelets_file_are_read_and_no_others():
    assert disk_limits.configured_thresholds(WRITTEN) == {"imagefs.available": "1Gi", "nodefs.available": "5%"}


def test_without_limits_the_kubelet_uses_its_defaults():
    assert disk_limits.configured_thresholds("enableServer: true\n") == disk_limits.DEFAULTS


def test_a_host_without_a_kubelet_has_none():
    assert disk_limits.configured_thresholds("") == {}


def test_setting_one_limit_drops_the_other_defaults():
    limits = disk_limits.configured_thresholds("evictionHard:\n  memory.available: 100Mi\n")
    assert disk_limits.threshold_mib(limits, KUBELET, 10000) == 0


def test_limits_are_percentages_or_quantities():
    limits = disk_limits.configured_thresholds(WRITTEN)
    assert disk_limits.threshold_mib(limits, KUBELET, 10000) == 500
    assert disk_limits.threshold_mib(limits, CONTAINERD, 10000) == 1024
    assert disk_limits.threshold_mib(limits, "/var/lib/etcd", 10000) == 0
