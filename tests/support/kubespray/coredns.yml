# Unlike kubeadm's, this CoreDNS has no Service kube-dns, and uses the third address of the Service CIDR.
---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ServiceAccount
    metadata: {name: coredns}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: "system:coredns"}
    rules:
      - {apiGroups: [""], resources: [endpoints, services, pods, namespaces], verbs: [list, watch]}
      - {apiGroups: [""], resources: [nodes], verbs: [get]}
      - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: "system:coredns"}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:coredns"}
    subjects: [{kind: ServiceAccount, name: coredns, namespace: kube-system}]
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: coredns, labels: {addonmanager.kubernetes.io/mode: EnsureExists}}
    data:
      Corefile: |
        .:53 {
            cache 30
            errors {
            }
            forward . @upstreams@ {
                max_concurrent 1000
                prefer_udp
            }
            health {
                lameduck 5s
            }
            kubernetes cluster.local in-addr.arpa ip6.arpa {
                fallthrough in-addr.arpa ip6.arpa
                pods insecure
            }
            loadbalance
            loop
            prometheus :9153
            ready
            reload
        }
  - apiVersion: v1
    kind: Service
    metadata:
      name: coredns
      annotations: {createdby: kubespray}
      labels: &labels {addonmanager.kubernetes.io/mode: Reconcile, k8s-app: kube-dns, kubernetes.io/name: coredns}
    spec:
      clusterIP: "@address@"
      ports: [{name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53}, {name: metrics, port: 9153}]
      selector: &pods {k8s-app: kube-dns}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: coredns, labels: *labels}
    spec:
      replicas: 2
      selector: {matchLabels: *pods}
      strategy: {rollingUpdate: {maxSurge: 10%, maxUnavailable: 1}}
      template:
        metadata: {annotations: {createdby: kubespray}, labels: *pods}
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm: {labelSelector: {matchLabels: *pods}, topologyKey: kubernetes.io/hostname}
          containers:
            - name: coredns
              args: [-conf, /etc/coredns/Corefile]
              image: registry.k8s.io/coredns/coredns:v@version@
              livenessProbe: {httpGet: {path: /health, port: 8080}, failureThreshold: 10, timeoutSeconds: 5}
              ports:
                - {name: dns, containerPort: 53, protocol: UDP}
                - {name: dns-tcp, containerPort: 53}
                - {name: metrics, containerPort: 9153}
              readinessProbe: {httpGet: {path: /ready, port: 8181}, failureThreshold: 10, timeoutSeconds: 5}
              resources: {limits: {memory: 300Mi}, requests: {cpu: 100m, memory: 70Mi}}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {add: [NET_BIND_SERVICE], drop: [all]}
                readOnlyRootFilesystem: true
              volumeMounts: [{name: config-volume, mountPath: /etc/coredns}]
          dnsPolicy: Default
          nodeSelector: {kubernetes.io/os: linux}
          priorityClassName: system-cluster-critical
          securityContext: {seccompProfile: {type: RuntimeDefault}}
          serviceAccountName: coredns
          tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
          volumes: [{name: config-volume, configMap: {name: coredns, items: [{key: Corefile, path: Corefile}]}}]
