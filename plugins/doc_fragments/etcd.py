# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options that all etcd modules share."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  ca_cert:
    description: The etcd CA certificate.
    type: path
    default: /etc/kubernetes/pki/etcd/ca.crt
  client_cert:
    description: Client certificate.
    type: path
    default: /etc/kubernetes/pki/etcd/healthcheck-client.crt
  client_key:
    description: Private key of the client certificate.
    type: path
    default: /etc/kubernetes/pki/etcd/healthcheck-client.key
  request_timeout:
    description: Timeout of one request in seconds.
    type: float
    default: 5
  control_planes:
    description:
      - The control planes and their health. A step that would leave no healthy control plane is refused.
      - If omitted, only the health of etcd is considered.
    type: list
    elements: dict
    suboptions:
      name:
        description: Node name. With stacked etcd, this is also the etcd member name.
        type: str
        required: true
      healthy:
        description: Whether its API server, etcd member and node are all healthy.
        type: bool
        required: true
requirements:
  - etcd's gRPC gateway, which is enabled unless C(--enable-grpc-gateway=false) is set.
"""

    ENDPOINTS = r"""
options:
  endpoints:
    description: Client URLs of etcd members. The member list is read from the first one that responds.
    type: list
    elements: str
    default: ["https://127.0.0.1:2379"]
"""
