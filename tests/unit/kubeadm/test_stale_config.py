import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift, stale_config


def flags(*lines):
    return {"apiServer": {"extraArgs": [dict(zip(("name", "value"), one.split("="))) for one in lines]}}


def running(cluster, **fields):
    return drift.Running({"kube-apiserver": drift.component_settings(cluster, "kube-apiserver")}, **fields)


@pytest.mark.parametrize(
    ("stored", "desired", "in_effect", "expected"),
    [
        pytest.param([], ["v=2"], ["v=2"], ["v=2"], id="added since the backup"),
        pytest.param(["v=1"], ["v=2"], ["v=2"], ["v=2"], id="changed since the backup"),
        pytest.param(["v=1"], [], [], [], id="removed since the backup"),
        pytest.param(["v=1"], ["v=2"], ["v=1"], ["v=1"], id="pending change"),
        pytest.param(["v=1"], ["v=1"], ["v=3"], ["v=1"], id="edited manually"),
    ],
)
def test_only_settings_in_effect_are_stored(stored, desired, in_effect, expected):
    assert stale_config.refreshed(flags(*stored), flags(*desired), running(flags(*in_effect))) == flags(*expected)


def test_volumes_and_sans_are_stored():
    desired = {"apiServer": {"extraVolumes": [{"name": "a", "hostPath": "/a", "mountPath": "/a"}], "certSANs": ["api"]}}
    assert stale_config.refreshed({"apiServer": {}}, desired, running(desired, sans=["api"])) == desired


def test_unverified_change_is_not_stored():
    host = running(flags("v=2"), unverified=["kube-apiserver"])
    assert stale_config.refreshed(flags("v=1"), flags("v=2"), host) == flags("v=1")
