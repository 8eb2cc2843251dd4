# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which files count as templates. cases/bootstrap.py has the messages."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import unrendered


@pytest.mark.parametrize(
    ("path", "text", "is_template"),
    [
        ("a.j2", "kind: Namespace", False),
        ("a.j2", "{% include 'b.yaml' %}", True),
        ("a.yaml", "kind: EncryptionConfiguration\nsecret: '{{ key }}'", True),
        ("a.yaml", "kind: ConfigMap\ndata: {cidr: '{{ kube_pod_subnet }}'}", True),
        ("a.yaml", "kind: ServiceMonitor\nlegend: '{{ pod }}'", False),
        ("a.yaml", "kind: Deployment\nagent: '{{ with secret \"db\" }}{{ .Data }}{{- end }}'", False),
    ],
)
def test_only_jinja_is_reported(path, text, is_template):
    assert bool(unrendered.problem(path, text, "render it")) == is_template
