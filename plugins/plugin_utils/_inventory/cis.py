# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The controls of `kube_hardening: cis`. The numbers refer to the CIS Kubernetes Benchmark 1.12."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from ...module_utils._core import paths

API_SERVER, CONTROLLER_MANAGER, SCHEDULER = paths.COMPONENTS

# For TLS 1.2, with RSA and ECDSA certificates. HTTP/2 requires an AES-128 suite.
_CIPHERS = [
    f"TLS_ECDHE_{key}_WITH_AES_{cipher}" for cipher in ("128_GCM_SHA256", "256_GCM_SHA384") for key in ("ECDSA", "RSA")
]


@dataclass(frozen=True)
class Item:
    """One hardening control: the component flags, KubeletConfiguration fields and admission plugin that it sets."""

    flags: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    kubelet: Mapping[str, object] = field(default_factory=dict)
    admission_plugin: str = ""


# These items also need files. See _plan/api_server_files.py, _plan/encryption.py and the node role.
ANONYMOUS, AUDIT, ENCRYPTION = "anonymous-auth", "audit", "encryption"
KUBELET_CERTIFICATES = "kubelet-certificates"
EVENT_RATE_LIMIT, FILE_PERMISSIONS, POD_SECURITY = "event-rate-limit", "file-permissions", "pod-security"
# kubeadm's default. Skipping it accepts that kube_metrics overrides it.
LOOPBACK_METRICS = "loopback-metrics"

ITEMS = {
    ANONYMOUS: Item(),  # 1.2.1
    AUDIT: Item(),  # 1.2.16 to 1.2.19, 3.2.1
    ENCRYPTION: Item(),  # 1.2.27, 1.2.28
    EVENT_RATE_LIMIT: Item(admission_plugin="EventRateLimit"),  # 1.2.9
    "external-ips": Item(admission_plugin="DenyServiceExternalIPs"),  # 1.2.3
    FILE_PERMISSIONS: Item(),  # 1.1.12, 4.1.1, 4.1.9
    KUBELET_CERTIFICATES: Item(  # 1.2.5
        {API_SERVER: {"kubelet-certificate-authority": paths.CA_CERTIFICATE}}, {"serverTLSBootstrap": True}
    ),
    LOOPBACK_METRICS: Item(),  # 1.3.7, 1.4.2, 4.3.1
    "pod-gc": Item({CONTROLLER_MANAGER: {"terminated-pod-gc-threshold": "1000"}}),  # 1.3.1
    "pod-pids": Item(kubelet={"podPidsLimit": 16384}),  # 4.2.13
    POD_SECURITY: Item(),  # 5.2
    "profiling": Item({name: {"profiling": "false"} for name in paths.COMPONENTS}),  # 1.2.15, 1.3.2, 1.4.1
    "seccomp": Item(kubelet={"seccompDefault": True}),  # 4.2.14
    "tls-ciphers": Item(  # 1.2.29, 4.2.12
        {API_SERVER: {"tls-cipher-suites": ",".join(_CIPHERS)}}, {"tlsCipherSuites": _CIPHERS}
    ),
    "token-expiration": Item({API_SERVER: {"service-account-extend-token-expiration": "false"}}),  # 1.2.30
}
