# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What differs on hosts with old versions of Kubernetes, etcd and containerd."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption.containerd import route
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.config_reload import has_read_since
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import parse
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_sources import without_old_kubernetes
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.reconfiguration import with_running_etcd


@pytest.mark.parametrize(
    ("current", "pattern", "expected"),
    [
        ("1.6.20", "2.3.*", "1.7.* 2.3.*"),
        ("1.7.24", "2.4.3*", "2.3.* 2.4.3*"),
        ("1.7.24", "2.1.*", "2.0.* 2.1.*"),
        ("2.0.5", "2.3.*", "2.1.* 2.2.* 2.3.*"),
        ("2.3.1", "2.3.*", "2.3.*"),
        ("2.4.1", "2.3.*", "2.4.*"),
    ],
)
def test_containerd_takes_only_supported_steps(current, pattern, expected):
    assert route(parse(current), pattern) == expected.split()


@pytest.mark.parametrize(
    ("minor", "started", "reloaded", "now", "expected"),
    [
        (31, 900, 950, 1010, False),
        (31, 1005, 0, 1010, True),
        (33, 900, 1005, 1010, True),
        (31, 900, 950, 1080, True),
        (34, 900, 1005, 1080, False),
    ],
)
def test_an_old_api_server_has_read_a_file(minor, started, reloaded, now, expected):
    metrics = f"""kubernetes_build_info{{git_version="v1.{minor}.4"}} 1
process_start_time_seconds {started:e}
apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds{{status="success"}} {reloaded}"""
    assert has_read_since(metrics, "encryption-provider-config", 1000, now) == expected


@pytest.mark.parametrize(
    ("entry", "is_old"),
    [
        ("[signed-by=/k.gpg] https://pkgs.k8s.io/core:/stable:/v1.28/deb/ /", True),
        ("https://apt.kubernetes.io/ kubernetes-xenial main", True),
        ("https://pkgs.k8s.io/addons:/cri-o:/stable:/v1.31/deb/ /", True),
        ("https://pkgs.k8s.io/addons:/cri-o:/prerelease:/main/deb/ /", True),
        ("https://download.opensuse.org/repositories/isv:/cri-o:/stable:/v1.33/deb/ /", False),
    ],
)
def test_only_old_kubernetes_repositories_are_skipped(entry, is_old):
    assert (without_old_kubernetes("/etc/apt/sources.list", f"deb {entry}\n") == "") == is_old


def test_a_regenerated_member_keeps_its_version():
    desired = with_running_etcd(Configuration(), "    image: mirror.example.com:5000/etcd:3.5.26-0\n")
    assert desired.cluster == {"etcd": {"local": {"imageTag": "3.5.26-0"}}}
