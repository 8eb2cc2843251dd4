---
__network_flannel_version: "{{ quorum_plan.versions.flannel | default(kube_flannel_version) }}"
__network_flannel_interface: "{{ quorum_plan.flannel_interface | default(kube_flannel_interface) | default('', true) }}"
__network_flannel_cni_plugin_image: "{{ quorum_plan.versions.flannel_cni_plugin_image | default(kube_flannel_cni_plugin_image) }}"
__network_calico_version: "{{ quorum_plan.versions.calico | default(kube_calico_version) }}"
__network_calico_ip_autodetection: >-
  {{ quorum_plan.calico_autodetection | default(kube_calico_ip_autodetection or 'kubernetes-internal-ip') }}
__network_cilium_version: "{{ quorum_plan.versions.cilium | default(kube_cilium_version) }}"
