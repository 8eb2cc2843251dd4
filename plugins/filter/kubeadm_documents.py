# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: kubeadm_documents
short_description: Build the kubeadm configuration from settings (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Turns the settings of a cluster and of one node into the documents of C(kubeadm init) (InitConfiguration,
    ClusterConfiguration, KubeletConfiguration, KubeProxyConfiguration) or of C(kubeadm join) (JoinConfiguration), all
    C(v1beta4).
  - The user's dicts C(kubelet_config), C(proxy_config) and C(cluster_configuration) are merged last, key by key; lists
    are replaced. C(certSANs), C(evictionHard) and list flags such as C(enable-admission-plugins) keep their defaults.
  - The result contains no secrets. M(quorum.kubernetes.kubeadm_join) adds the token and certificate key on the host.
options:
  _input:
    description:
      - "Settings: C(version) and C(node) (C(name), C(ip), C(control_plane), C(taints), C(cri_socket)) are required."
      - "Others: C(cluster_name), C(endpoint), C(pod_subnet), C(service_subnet), C(node_cidr_mask),
        C(node_cidr_mask_ipv6), C(dns_domain), C(image_repository), C(api_port), C(api_server_sans),
        C(apiserver_extra_args), C(controller_manager_extra_args), C(scheduler_extra_args), C(leader_election),
        C(kubelet_extra_args), C(kubelet_config), C(proxy_mode), C(proxy_config), C(cluster_configuration),
        C(external_etcd) (C(endpoints), C(ca_file), C(cert_file), C(key_file)), C(timeouts)."
    type: dict
    required: true
  kind:
    description: The kubeadm command that the configuration is for.
    type: str
    choices: [init, join]
    required: true
"""

# Returns the documents, one dict each.

from collections.abc import Callable

from ansible.errors import AnsibleFilterError

from ..module_utils._core.errors import QuorumError
from ..module_utils._kubeadm import documents


def kubeadm_documents(settings: object, kind: str) -> list[documents.Document]:
    if not isinstance(settings, dict):
        raise AnsibleFilterError(
            f"quorum.kubernetes.kubeadm_documents expects a dict of settings, got {type(settings).__name__}"
        )
    try:
        return documents.kubeadm_documents(settings, kind)
    except (QuorumError, ValueError, KeyError, AttributeError) as error:
        raise AnsibleFilterError(f"quorum.kubernetes.kubeadm_documents: {error}") from error


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"kubeadm_documents": kubeadm_documents}
