---
# Patches for the upstream manifest (https://github.com/projectcalico/calico, manifests/calico-vxlan.yaml).
# Calico creates its IPPool from these on its first start.
__network_calico_pool:
  - name: CALICO_IPV4POOL_CIDR
    value: "{{ network_pod_subnet }}"
  - name: CALICO_IPV4POOL_VXLAN
    value: "{{ network_calico_vxlan }}"
__network_calico_address:
  - name: IP_AUTODETECTION_METHOD
    value: "{{ network_calico_ip_autodetection }}"
__network_calico_patches:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: calico-config
      namespace: kube-system
    data:
      # With 0 Calico detects the MTU.
      veth_mtu: "{{ network_mtu | int | string }}"
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: calico-node
      namespace: kube-system
    spec:
      # A percentage keeps the duration of a rollout independent of the cluster's size.
      updateStrategy:
        rollingUpdate:
          maxUnavailable: 10%
      template:
        metadata:
          annotations:
            # Restarts the pods when the ConfigMap changes.
            quorum.kubernetes/mtu: "{{ network_mtu | int | string }}"
        spec:
          containers:
            - name: calico-node
              env: "{{ __network_calico_pool + (__network_calico_address if network_calico_ip_autodetection else []) }}"
