---
# metrics-server (https://github.com/kubernetes-sigs/metrics-server, manifests/base).
__addons_metrics_server:
  kubernetes: "1.34"  # the minimum Kubernetes version
  images:
    - &image registry.k8s.io/metrics-server/metrics-server:v0.9.2
  # metrics-server trusts a kubelet only if the cluster's CA has signed its certificate.
  checks_kubelets: true
  # `signs` lists the objects that reveal an installation by another tool.
  signs: [apiservices/v1beta1.metrics.k8s.io]
  measures: /apis/metrics.k8s.io/v1beta1/nodes  # must list every Ready node before the add-on counts as ready
  objects:
    - apiVersion: v1
      kind: ServiceAccount
      metadata: &metadata
        name: metrics-server
        namespace: kube-system
        labels: &labels
          k8s-app: metrics-server
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: system:aggregated-metrics-reader
        labels:
          k8s-app: metrics-server
          rbac.authorization.k8s.io/aggregate-to-admin: "true"
          rbac.authorization.k8s.io/aggregate-to-edit: "true"
          rbac.authorization.k8s.io/aggregate-to-view: "true"
      rules:
        - apiGroups: [metrics.k8s.io]
          resources: [pods, nodes]
          verbs: [get, list, watch]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: &role
        name: system:metrics-server
        labels: *labels
      rules:
        - apiGroups: [""]
          resources: [nodes/metrics]
          verbs: [get]
        - apiGroups: [""]
          resources: [pods, nodes]
          verbs: [get, list, watch]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: *role
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: system:metrics-server
      subjects: &account
        - kind: ServiceAccount
          name: metrics-server
          namespace: kube-system
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata:
        name: metrics-server:system:auth-delegator
        labels: *labels
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: system:auth-delegator
      subjects: *account
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: metrics-server-auth-reader
        namespace: kube-system
        labels: *labels
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: extension-apiserver-authentication-reader
      subjects: *account
    - apiVersion: v1
      kind: Service
      metadata: *metadata
      spec:
        selector: *labels
        ports:
          - name: https
            port: 443
            protocol: TCP
            targetPort: https
            appProtocol: https
    - apiVersion: apps/v1
      kind: Deployment
      metadata: *metadata
      spec:
        selector:
          matchLabels: *labels
        strategy:
          rollingUpdate:
            maxUnavailable: 0
        template:
          metadata:
            labels: *labels
          spec:
            serviceAccountName: metrics-server
            priorityClassName: system-cluster-critical
            nodeSelector:
              kubernetes.io/os: linux
            containers:
              - name: metrics-server
                image: *image
                args:
                  - --cert-dir=/tmp
                  - --secure-port=10250
                  - --kubelet-preferred-address-types=InternalIP
                  - --kubelet-use-node-status-port
                  - --metric-resolution=15s
                ports:
                  - name: https
                    containerPort: 10250
                    protocol: TCP
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: https
                    scheme: HTTPS
                livenessProbe:
                  httpGet:
                    path: /livez
                    port: https
                    scheme: HTTPS
                resources:
                  requests:
                    cpu: 100m
                    memory: 200Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  runAsNonRoot: true
                  runAsUser: 1000
                  capabilities:
                    drop: [ALL]
                  seccompProfile:
                    type: RuntimeDefault
                volumeMounts:
                  - name: tmp
                    mountPath: /tmp
            volumes:
              - name: tmp
                emptyDir: {}
    - apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata:
        name: v1beta1.metrics.k8s.io
        labels: *labels
      spec:
        group: metrics.k8s.io
        version: v1beta1
        groupPriorityMinimum: 100
        versionPriority: 100
        # metrics-server generates a self-signed certificate at each start.
        insecureSkipTLSVerify: true
        service:
          name: metrics-server
          namespace: kube-system
