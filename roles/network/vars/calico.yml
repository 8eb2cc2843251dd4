---
# Patches for the upstream manifest (https://github.com/projectcalico/calico, manifests/calico-vxlan.yaml).
__network_calico_cidrs: "{{ kube_pod_subnet | split(',') | map('trim') }}"
# Calico creates its IPPool from these on its first start.
__network_calico_pool:
  - name: CALICO_IPV4POOL_CIDR
    value: "{{ __network_calico_cidrs | reject('search', ':') | first }}"
  - name: CALICO_IPV4POOL_VXLAN
    value: "{{ kube_calico_vxlan }}"
__network_calico_address:
  - name: IP_AUTODETECTION_METHOD
    value: "{{ __network_calico_ip_autodetection }}"
__network_calico_port:
  - name: FELIX_VXLANPORT
    value: "{{ kube_network_port | int | string }}"
__network_calico_ipv6:
  - name: CALICO_IPV6POOL_CIDR
    value: "{{ __network_calico_cidrs | select('search', ':') | first | default('') }}"
  - name: CALICO_IPV6POOL_VXLAN
    value: "{{ kube_calico_vxlan }}"
  - name: CALICO_IPV6POOL_NAT_OUTGOING
    value: "true"
  - name: FELIX_IPV6SUPPORT
    value: "true"
  - name: IP6
    value: autodetect
  # A method that names an IPv4 address or CIDR cannot find an IPv6 address.
  - name: IP6_AUTODETECTION_METHOD
    value: "{{ __network_calico_ip_autodetection | regex_replace('^(cidr|can-reach)=.*', 'kubernetes-internal-ip') or 'first-found' }}"
__network_calico_environment: >-
  {{ __network_calico_pool + (__network_calico_address if __network_calico_ip_autodetection else [])
     + (__network_calico_port if kube_network_port | int else []) + (__network_calico_ipv6 if ':' in kube_pod_subnet else []) }}
# The manifest's CNI configuration assigns only IPv4 addresses. It is a string, so a patch has to replace all of it.
# The container install-cni substitutes the __NAMES__.
__network_calico_dual_stack_cni:
  name: k8s-pod-network
  cniVersion: "{{ '1.0.0' if __network_calico_version is version('3.32.2', '>=') else '0.3.1' }}"
  plugins:
    - type: calico
      datastore_type: kubernetes
      kubernetes: {kubeconfig: __KUBECONFIG_FILEPATH__}
      nodename: __KUBERNETES_NODE_NAME__
      ipam: {type: calico-ipam, assign_ipv4: "true", assign_ipv6: "true"}
      mtu: "{{ kube_network_mtu | int }}"
      policy: {type: k8s}
      log_level: info
      log_file_path: /var/log/calico/cni/cni.log
    - type: portmap
      capabilities: {portMappings: true}
      snat: true
__network_calico_patches:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: calico-config
      namespace: kube-system
    # With 0 Calico detects the MTU.
    data: >-
      {{ {'veth_mtu': kube_network_mtu | int | string}
         | combine({'cni_network_config': __network_calico_dual_stack_cni | to_json} if ':' in kube_pod_subnet else {}) }}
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
            quorum.kubernetes/mtu: "{{ kube_network_mtu | int | string }}"
        spec:
          containers:
            - name: calico-node
              env: "{{ __network_calico_environment }}"
