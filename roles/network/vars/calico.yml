---
# What differs from Calico's own manifest (https://github.com/projectcalico/calico, manifests/calico-vxlan.yaml).
# Calico makes its pool of addresses from these when it starts for the first time.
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
      # With 0 Calico finds it.
      veth_mtu: "{{ network_mtu | int | string }}"
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: calico-node
      namespace: kube-system
    spec:
      # So that a change takes no longer in a large cluster.
      updateStrategy:
        rollingUpdate:
          maxUnavailable: 10%
      template:
        metadata:
          annotations:
            # A pod sees a changed ConfigMap only when it starts anew.
            quorum.kubernetes/mtu: "{{ network_mtu | int | string }}"
        spec:
          containers:
            - name: calico-node
              env: "{{ __network_calico_pool + (__network_calico_address if network_calico_ip_autodetection else []) }}"
