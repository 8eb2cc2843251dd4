# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kubeadm 1.31 prints an add-on's objects only in a dry run."""

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import addon_manifests

DRY_RUN = """\
[dryrun] Attached object:
\tdata:
\t  Corefile: |
\t    a
\t
\t    b
[dryrun] Would perform action CREATE on resource "services" in API group "core/v1"
[dryrun] Attached object:
\tkind: Service
[addons] Applied essential addon: CoreDNS
"""


def test_the_objects_of_a_dry_run_are_read():
    assert addon_manifests.option(Configuration({"kubernetesVersion": "v1.31.14"})) == "--dry-run"
    objects = list(map(yaml.safe_load, addon_manifests.parse(DRY_RUN)))
    assert objects == [{"data": {"Corefile": "a\n\nb\n"}}, {"kind": "Service"}]
