# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reading static pod manifests."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import pod_manifest

TEXT = """\
spec:
  containers:
  - command:
    - kube-apiserver
    # - --advertise-address=10.0.0.1
    - "--advertise-address=fd00::11"
    - --feature-gates=A=true,B=false
    - --secure-port=8443
    image: registry.k8s.io/kube-apiserver:v1.33.1
  - image: "sidecar:1"
    args: ["--secure-port=9443"]
"""


def test_flags_are_read_without_quotes_and_comments() -> None:
    assert pod_manifest.flags(TEXT) == {
        "advertise-address": "fd00::11",
        "feature-gates": "A=true,B=false",
        "secure-port": "9443",
    }


def test_images_are_in_order() -> None:
    assert pod_manifest.images(TEXT) == ["registry.k8s.io/kube-apiserver:v1.33.1", "sidecar:1"]


def test_api_address_is_that_of_the_first_container() -> None:
    assert pod_manifest.api_address(TEXT) == ("fd00::11", "8443")
    assert pod_manifest.api_address("- --advertise-address=10.0.0.1") == ("10.0.0.1", "6443")
    assert pod_manifest.api_address("") is None
