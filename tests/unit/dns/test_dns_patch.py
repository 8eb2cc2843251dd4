# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The temporary CoreDNS patch. The tests of kubeadm_upgrade cover its use."""

import json

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._dns import dns_patch
from ansible_collections.quorum.kubernetes.plugins.module_utils._dns.coredns import DEFAULT_RESOURCES
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def test_the_patch_of_a_failed_upgrade_does_not_outlive_its_setting(tmp_path):
    disk = Disk(str(tmp_path))
    for resources, exists in (({}, True), (DEFAULT_RESOURCES, False)):
        template = {"spec": {"containers": [{"name": "coredns", "resources": resources}]}}
        runner = FakeRunner().on("get deployment", Result(0, json.dumps({"spec": {"template": template}})))
        dns_patch.write(kubectl_of(runner), disk)
        assert disk.exists(dns_patch.PATH) is exists
