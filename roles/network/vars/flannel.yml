---
# The flannel manifests (https://github.com/flannel-io/flannel, Documentation/kube-flannel.yml).
__network_flannel_image: "{{ kube_flannel_image | replace('{version}', __network_flannel_version) }}"
__network_cidrs: "{{ kube_pod_subnet | split(',') | map('trim') }}"
__network_ipv4: "{{ __network_cidrs | reject('search', ':') | first | default('') }}"
__network_ipv6: "{{ __network_cidrs | select('search', ':') | first | default('') }}"
# flannel expects the MTU of the node's interface, and subtracts 50 bytes with both IP families.
# A flannel without the annotation pod-mtu lacks them. Its MTU is kept, because a larger one may not fit the network.
__network_flannel_legacy_mtu: "{{ __network_info.host.cluster.flannel.legacy_mtu | default(quorum_plan.flannel_legacy_mtu) | default(0) }}"
__network_flannel_adds_headers: "{{ kube_network_mtu | int not in [0, __network_flannel_legacy_mtu] }}"
# The default port is written too. Without a port, flannel would keep an interface that has another one.
__network_flannel_backend: >-
  {{ {'Type': 'vxlan', 'Port': kube_network_port | int or 8472}
     | combine({'MTU': kube_network_mtu | int + (50 if __network_flannel_adds_headers else 0)} if kube_network_mtu | int > 0 else {}) }}
__network_flannel_config: >-
  {{ {'Backend': __network_flannel_backend}
     | combine({'Network': __network_ipv4} if __network_ipv4 else {'EnableIPv4': false},
               {'EnableIPv6': true, 'IPv6Network': __network_ipv6} if __network_ipv6 else {}) }}
__network_flannel_cni:
  name: cbr0
  cniVersion: 0.3.1
  plugins:
    - type: flannel
      delegate:
        hairpinMode: true
        isDefaultGateway: true
    - type: portmap
      capabilities:
        portMappings: true
# flannel exits if its health port is in use, and upstream's 8081 often is. Use the VXLAN port number, over TCP, instead.
__network_flannel_health_port: 8472
# Since 0.28.9, /readyz reports whether the routes are set up. An image that is pinned to another version than
# __network_flannel_version is probed at /healthz, which all versions serve.
__network_flannel_has_readyz: >-
  {{ __network_flannel_version is version('0.28.9', '>=')
     and __network_flannel_image is search(':v?' ~ (__network_flannel_version | regex_escape)) }}
__network_flannel_arguments: >-
  {{ ['--ip-masq', '--kube-subnet-mgr', '--healthz-ip=127.0.0.1', '--healthz-port=' ~ __network_flannel_health_port]
     + (['--iface=' ~ __network_flannel_interface] if __network_flannel_interface else []) }}
__network_flannel_environment:
  - name: POD_NAME
    valueFrom:
      fieldRef:
        fieldPath: metadata.name
  - name: POD_NAMESPACE
    valueFrom:
      fieldRef:
        fieldPath: metadata.namespace
  - name: EVENT_QUEUE_DEPTH
    value: "5000"
  - name: CONT_WHEN_CACHE_NOT_READY
    value: "false"
# NODE_IP is set only if the interface refers to $(NODE_IP). Always setting it would restart the pods of existing clusters.
__network_flannel_address:
  - name: NODE_IP
    valueFrom:
      fieldRef:
        fieldPath: status.hostIP
# Keep the selector of an existing DaemonSet: selectors are immutable and differ between releases of the upstream manifest.
__network_flannel_selector: "{{ quorum_plan.flannel_selector | default({}) or {'app': 'flannel', 'k8s-app': 'flannel'} }}"
__network_flannel_labels: "{{ {'app': 'flannel', 'k8s-app': 'flannel', 'tier': 'node'} | combine(__network_flannel_selector) }}"
__network_flannel_meta:
  name: flannel
  labels:
    k8s-app: flannel
__network_flannel_permissions:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [nodes/status]
    verbs: [patch]

__network_flannel_objects:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-flannel
      labels:
        k8s-app: flannel
        pod-security.kubernetes.io/enforce: privileged
  - apiVersion: v1
    kind: ServiceAccount
    metadata: "{{ __network_flannel_meta | combine({'namespace': 'kube-flannel'}) }}"
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: "{{ __network_flannel_meta }}"
    rules: "{{ __network_flannel_permissions + (__network_policy_permissions if __network_enforces else []) }}"
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: "{{ __network_flannel_meta }}"
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: flannel
    subjects:
      - kind: ServiceAccount
        name: flannel
        namespace: kube-flannel
  - apiVersion: v1
    kind: ConfigMap
    metadata: >-
      {{ {'name': 'kube-flannel-cfg', 'namespace': 'kube-flannel', 'labels': __network_flannel_labels}
         | combine({'annotations': {'quorum.kubernetes/pod-mtu': kube_network_mtu | int | string}}
                   if __network_flannel_adds_headers else {}) }}
    data:
      cni-conf.json: "{{ __network_flannel_cni | to_json(sort_keys=true) }}"
      net-conf.json: "{{ __network_flannel_config | to_json(sort_keys=true) }}"
      policy-rules.sh: "{{ lookup('ansible.builtin.file', 'policy-rules.sh') }}"
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: kube-flannel-ds
      namespace: kube-flannel
      labels: "{{ __network_flannel_labels }}"
    spec:
      # A percentage keeps the duration of a rollout independent of the cluster's size.
      updateStrategy:
        type: RollingUpdate
        rollingUpdate:
          maxUnavailable: 10%
      selector:
        matchLabels: "{{ __network_flannel_selector }}"
      template:
        metadata:
          labels: "{{ __network_flannel_labels }}"
          annotations:
            # Restarts the pods when the ConfigMap changes.
            quorum.kubernetes/config: "{{ [__network_flannel_cni, __network_flannel_config] | to_json(sort_keys=true) | hash('sha256') }}"
        spec:
          hostNetwork: true
          priorityClassName: system-node-critical
          serviceAccountName: flannel
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - key: kubernetes.io/os
                        operator: In
                        values: [linux]
          tolerations:
            - operator: Exists  # tolerate every taint, like kube-proxy, because all nodes need the pod network
          initContainers:
            - name: install-cni-plugin
              image: "{{ __network_flannel_cni_plugin_image }}"
              command: [cp]
              args: [-f, /flannel, /opt/cni/bin/flannel]
              volumeMounts:
                - name: cni-plugin
                  mountPath: /opt/cni/bin
            - name: install-cni
              image: "{{ __network_flannel_image }}"
              command: [cp]
              args: [-f, /etc/kube-flannel/cni-conf.json, /etc/cni/net.d/10-flannel.conflist]
              volumeMounts:
                - name: cni
                  mountPath: /etc/cni/net.d
                - name: flannel-cfg
                  mountPath: /etc/kube-flannel/
            - "{{ __network_policy_enforcer if __network_enforces else __network_policy_remover }}"
          containers:
            - name: kube-flannel
              image: "{{ __network_flannel_image }}"
              command: [/opt/bin/flanneld]
              args: "{{ __network_flannel_arguments }}"
              # The readinessProbe paces rolling updates. There is no livenessProbe: the port opens only after the API server has responded,
              # and flannel must not be restarted while the API server is down.
              readinessProbe:
                httpGet:
                  host: 127.0.0.1
                  path: "{{ '/readyz' if __network_flannel_has_readyz else '/healthz' }}"
                  port: "{{ __network_flannel_health_port }}"
                # flannel starts in about a second, so probe often. A startupProbe would not shorten the wait for the next probe.
                periodSeconds: 1
                failureThreshold: 30
              resources:
                requests:
                  cpu: 100m
                  memory: 50Mi
              securityContext:
                privileged: false
                capabilities:
                  add: [NET_ADMIN, NET_RAW]
              env: "{{ __network_flannel_environment + (__network_flannel_address if 'NODE_IP' in __network_flannel_interface else []) }}"
              volumeMounts:
                - name: run
                  mountPath: /run/flannel
                - name: flannel-cfg
                  mountPath: /etc/kube-flannel/
                - name: xtables-lock
                  mountPath: /run/xtables.lock
          volumes:
            - name: run
              hostPath:
                path: /run/flannel
            - name: cni-plugin
              hostPath:
                path: /opt/cni/bin
            - name: cni
              hostPath:
                path: /etc/cni/net.d
            - name: flannel-cfg
              configMap:
                name: kube-flannel-cfg
            - name: xtables-lock
              hostPath:
                path: /run/xtables.lock
                type: FileOrCreate
