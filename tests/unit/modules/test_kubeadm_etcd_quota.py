# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_etcd_quota as module

MANIFEST = "  - command:\n    - etcd\n    - --data-dir=/data\n{}    - --name=cp1  # manual\n{}    image: etcd\n"


@pytest.mark.parametrize("old", ["", "    - --quota-backend-bytes=1\n", '    - "--quota-backend-bytes=1"\n' * 2])
def test_only_the_quota_changes(old):
    assert module.with_quota(MANIFEST.format("", old), 5) == MANIFEST.format("    - --quota-backend-bytes=5\n", "")


@pytest.mark.parametrize(
    "text", ["command: [etcd, --data-dir=/a]\n", MANIFEST.format("", "    - --quota-backend-bytes\n")]
)
def test_a_reformatted_manifest_is_refused(text):
    with pytest.raises(QuorumError, match="E2842"):
        module.with_quota(text, 5)
