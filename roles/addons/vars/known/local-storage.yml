---
# local-path-provisioner (https://github.com/rancher/local-path-provisioner, deploy/local-path-storage.yaml).
__addons_local_storage:
  kubernetes: "1.12"  # the minimum Kubernetes version
  images:
    - &image docker.io/rancher/local-path-provisioner:v0.0.37
    # The helper pod's image, which creates and deletes volume directories.
    - docker.io/library/busybox:1.37.0
  # `signs` lists the objects that reveal an installation by another tool.
  signs: [storageclasses/local-path]
  objects:
    - apiVersion: v1
      kind: ServiceAccount
      metadata: &metadata
        name: local-path-provisioner
        namespace: kube-system
        labels: &labels
          app: local-path-provisioner
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: *metadata
      rules:
        - apiGroups: [""]
          resources: [pods]
          verbs: [get, list, watch, create, patch, update, delete]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: *metadata
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: local-path-provisioner
      subjects: &account
        - kind: ServiceAccount
          name: local-path-provisioner
          namespace: kube-system
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: &role
        name: local-path-provisioner
        labels: *labels
      rules:
        - apiGroups: [""]
          resources: [nodes, persistentvolumeclaims, configmaps, pods, pods/log]
          verbs: [get, list, watch]
        - apiGroups: [""]
          resources: [persistentvolumes]
          verbs: [get, list, watch, create, patch, update, delete]
        - apiGroups: [""]
          resources: [events]
          verbs: [create, patch]
        - apiGroups: [storage.k8s.io]
          resources: [storageclasses]
          verbs: [get, list, watch]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: *role
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: local-path-provisioner
      subjects: *account
    - apiVersion: v1
      kind: ConfigMap
      metadata:
        name: local-path-config
        namespace: kube-system
        labels: *labels
      data:
        config.json: |
          {"nodePathMap": [{"node": "DEFAULT_PATH_FOR_NON_LISTED_NODES", "paths": ["/opt/local-path-provisioner"]}]}
        setup: |
          #!/bin/sh
          set -eu
          mkdir -m 0777 -p "$VOL_DIR"
          chmod 0700 "$VOL_DIR/.."
        teardown: |
          #!/bin/sh
          set -eu
          rm -rf "$VOL_DIR"
        helperPod.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: helper-pod
          spec:
            priorityClassName: system-node-critical
            tolerations:
              - key: node.kubernetes.io/disk-pressure
                operator: Exists
                effect: NoSchedule
            containers:
              - name: helper-pod
                image: docker.io/library/busybox:1.37.0
                imagePullPolicy: IfNotPresent
    - apiVersion: apps/v1
      kind: Deployment
      metadata: *metadata
      spec:
        selector:
          matchLabels: *labels
        template:
          metadata:
            labels: *labels
          spec:
            serviceAccountName: local-path-provisioner
            containers:
              - name: local-path-provisioner
                image: *image
                command: [local-path-provisioner, start, --config, /etc/config/config.json]
                env:
                  - name: POD_NAMESPACE
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.namespace
                  # The provisioner runs its helper pods with this ServiceAccount.
                  - name: SERVICE_ACCOUNT_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: spec.serviceAccountName
                  - name: CONFIG_MOUNT_PATH
                    value: /etc/config/
                  - name: HEALTH_PORT
                    value: "8080"
                ports:
                  - name: health
                    containerPort: 8080
                    protocol: TCP
                readinessProbe:
                  httpGet:
                    path: /ready
                    port: health
                livenessProbe:
                  httpGet:
                    path: /health
                    port: health
                  initialDelaySeconds: 10
                resources:
                  requests:
                    cpu: 10m
                    memory: 32Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  runAsNonRoot: true
                  runAsUser: 65534
                  capabilities:
                    drop: [ALL]
                  seccompProfile:
                    type: RuntimeDefault
                volumeMounts:
                  - name: config
                    mountPath: /etc/config/
            volumes:
              - name: config
                configMap:
                  name: local-path-config
    - apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: local-path
        labels: *labels
        annotations:
          # This annotation is omitted if the cluster has another default class.
          storageclass.kubernetes.io/is-default-class: "true"
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      reclaimPolicy: Delete
