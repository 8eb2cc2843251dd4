# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reading the kubelet's configuration file."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.kubelet_config import KubeletConfig, parse

TEXT = """\
address: "10.0.0.11"
authentication:
  port: 1
clusterDNS:
- 10.96.0.10
- 10.96.0.11
clusterDomain: cluster.local
containerRuntimeEndpoint: unix:///run/crio.sock
evictionHard:
  memory.available: 100Mi
  nodefs.available: "5%"
evictionSoft:
  nodefs.available: 50%
failSwapOn: false
healthzBindAddress: ::1
healthzPort: 0
port: 10251
rotateCertificates: false
"""


def test_top_level_fields_are_read() -> None:
    thresholds = {"memory.available": "100Mi", "nodefs.available": "5%"}
    assert parse(TEXT) == KubeletConfig(
        "10.0.0.11", 10251, "::1", 0, "10.96.0.10", "cluster.local", "unix:///run/crio.sock", False, False, thresholds
    )


def test_missing_empty_and_malformed_fields_have_defaults() -> None:
    defaults = KubeletConfig("127.0.0.1", 10250, "127.0.0.1", 10248, "", "", "", True, True, None)
    assert parse("") == parse('containerRuntimeEndpoint: ""\nclusterDomain:\nport: many\n') == defaults
