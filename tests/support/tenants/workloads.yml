# Workloads, by the step that creates them. All pods meet the Pod Security level restricted.
---
defaults:
  container: &container
    name: main
    image: $IMAGE
    args: [serve-hostname]  # it keeps serving after SIGTERM, for the grace period
    readinessProbe: {tcpSocket: {port: 9376}, periodSeconds: 2, timeoutSeconds: 5}
    resources: {requests: {cpu: 50m, memory: 16Mi}, limits: {memory: 128Mi}}
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  pod: &pod
    containers: [*container]
    terminationGracePeriodSeconds: 1
    securityContext: {runAsNonRoot: true, runAsUser: 65534, seccompProfile: {type: RuntimeDefault}}
  # These pods can move when the only worker is drained or dies. They outlive their endpoints.
  replica: &replica
    <<: *pod
    terminationGracePeriodSeconds: 10
    tolerations:
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
  spread: &spread {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}

webhook:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: webhook, namespace: policy}
    spec:
      replicas: 2
      selector: &webhook {matchLabels: {app: webhook}}
      template:
        metadata: {labels: {app: webhook}}
        spec:
          <<: *replica
          topologySpreadConstraints: [{<<: *spread, labelSelector: *webhook}]
          volumes: [{name: tls, secret: {secretName: webhook}}]
          containers:
            - <<: *container
              args: [webhook, --port=9376, --tls-cert-file=/tls/tls.crt, --tls-private-key-file=/tls/tls.key]
              volumeMounts: [{name: tls, mountPath: /tls}]
              lifecycle: {preStop: {sleep: {seconds: 8}}}

  - apiVersion: v1
    kind: Service
    metadata: {name: webhook, namespace: policy}
    spec: {selector: {app: webhook}, ports: [{port: 443, targetPort: 9376}]}

  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: webhook, namespace: policy}
    spec: {selector: *webhook, minAvailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow}

applications:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      selector: &web {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          <<: *replica
          topologySpreadConstraints: [{<<: *spread, labelSelector: *web}]

  # Without a metrics API, it only enforces its bounds.
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: web, namespace: shop}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 4}

  - apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {type: NodePort, selector: {app: web}, ports: [{port: 9376, nodePort: $NODE_PORT}]}

  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web, namespace: shop}
    spec: {selector: *web, maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow}

  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: db}
    spec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Mi}
      storageClassName: local
      local: {path: /srv}  # it also exists on a reinstalled host
      nodeAffinity:
        required:
          nodeSelectorTerms:
            - &worker {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$WORKER]}]}

  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db, namespace: data}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          <<: *pod
          containers: [{<<: *container, volumeMounts: [{name: data, mountPath: /data}]}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: 1Mi}}}

  # It never completes.
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: report, namespace: shop}
    spec:
      backoffLimit: 100
      template:
        metadata: {labels: {app: report}}
        spec: {<<: *pod, restartPolicy: Never}

  # It is in CrashLoopBackOff.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: broken, namespace: shop}
    spec:
      selector: {matchLabels: {app: broken}}
      template:
        metadata: {labels: {app: broken}}
        spec: {<<: *pod, containers: [{<<: *container, args: [no-such-command]}]}

  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
      namespace: shop
      annotations: {argocd.argoproj.io/tracking-id: "shop:/ConfigMap:shop/settings"}
    data: {source: git}

# It is deleted, and nothing removes its finalizer.
stuck:
  - apiVersion: v1
    kind: Pod
    metadata: {name: stuck, namespace: shop, finalizers: [example.com/uninstalled-operator]}
    spec: {<<: *pod, nodeName: $WORKER}

# Only for dry runs. The webhook denies this label.
forbidden:
  - apiVersion: v1
    kind: Pod
    metadata: {name: forbidden, namespace: shop, labels: {webhook-e2e-test: webhook-disallow}}
    spec: *pod

# A fault. Once the ConfigMap is deleted, the pod keeps running, and its replacement is admitted but cannot start.
fragile:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: fragile, namespace: shop}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: fragile, namespace: shop}
    spec:
      selector: {matchLabels: {app: fragile}}
      template:
        metadata: {labels: {app: fragile}}
        spec:
          <<: *pod
          containers: [{<<: *container, envFrom: [{configMapRef: {name: fragile}}]}]
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: *worker}]

# Two members of one application, each on its own worker. They need 20 s to be ready, also after a kubelet's restart.
pinned:
  - &nodes
    apiVersion: v1
    kind: Namespace
    metadata: {name: nodes, labels: {pod-security.kubernetes.io/enforce: privileged}}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: member, namespace: nodes}
    spec: {selector: &member {matchLabels: {app: member}}, minAvailable: 1}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: member, namespace: nodes}
    spec:
      replicas: 2
      podManagementPolicy: Parallel
      selector: *member
      template:
        metadata: {labels: {app: member}}
        spec:
          <<: *pod
          containers: [{<<: *container, readinessProbe: {tcpSocket: {port: 9376}, periodSeconds: 2, successThreshold: 10}}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: *member, topologyKey: kubernetes.io/hostname}]

# Its replacement returns to the cordoned node, and it takes 25 s to stop.
bound:
  - *nodes
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: usb, namespace: nodes}
    spec:
      selector: {matchLabels: {app: usb}}
      template:
        metadata: {labels: {app: usb}}
        spec:
          <<: *pod
          nodeName: $WORKER
          terminationGracePeriodSeconds: 600
          containers: [{name: main, image: $IMAGE, lifecycle: {preStop: {sleep: {seconds: 25}}}}]

# A fault. A reboot removes its directory.
driver:
  - *nodes
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: driver, namespace: nodes}
    spec:
      selector: {matchLabels: {app: driver}}
      template:
        metadata: {labels: {app: driver}}
        spec:
          <<: *pod
          containers: [{<<: *container, volumeMounts: [{name: device, mountPath: /device}]}]
          volumes: [{name: device, hostPath: {path: /run/driver, type: Directory}}]

# A fault. kubeadm's preflight Job has no limits.
strict:
  - apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata: {name: batch-limits}
    spec:
      matchConstraints:
        resourceRules:
          - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
      validations:
        - expression: object.spec.restartPolicy == 'Always' || object.spec.containers.all(c, has(c.resources.limits))
          message: batch pods must have limits
  - apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata: {name: batch-limits}
    spec: {policyName: batch-limits, validationActions: [Deny]}
