# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Takes a control plane through the stages, without its components."""

from datetime import datetime, timezone

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import stages
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions import new_keys

NAMES = ["encryption-key", "ca"]
MANIFEST = paths.manifest("kube-controller-manager")
ROLLOUT = ("trust", "switch", "serve", "distrust")


class FakeComponents:
    failures = 0

    def restart(self, _names):
        if self.failures:
            self.failures -= 1
            raise QuorumError("E2913", "unhealthy")

    def wait_until_reloaded(self, _keys):
        pass


def pems(identity):
    return identity.certificate_pem, identity.key_pem


def advance(host, *steps):
    applicant = new_keys.Applicant(host.request(NAMES), True, node_name="cp1")
    host.prepare(stages.Journal("1", NAMES), new_keys.issue({"cp1": applicant}, {}, datetime.now(timezone.utc))["cp1"])
    for stage in steps:
        host.apply(stage)
    return applicant
