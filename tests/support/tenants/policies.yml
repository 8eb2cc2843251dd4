# Namespaces, quotas and admission. $CERTIFICATE and $KEY belong to the webhook.
---
- {apiVersion: v1, kind: Namespace, metadata: {name: policy}}
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Namespace, metadata: {name: data}}

- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: objects, namespace: kube-system}
  spec:
    hard: {pods: "40", secrets: "20", configmaps: "40", count/jobs.batch: "10"}

- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: compute, namespace: shop}
  spec:
    hard: {requests.cpu: "1", limits.memory: 4Gi}

# It is always full, so the replacement of the database is admitted only after the old pod is gone.
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: one-pod, namespace: data}
  spec:
    hard: {pods: "1"}

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: pinned-images}
  spec:
    matchConstraints:
      resourceRules: &new_pods
        - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    validations:
      - expression: object.spec.containers.all(c, c.image.contains(':') && !c.image.endsWith(':latest'))
        message: images must have a version

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: pinned-images}
  spec: {policyName: pinned-images, validationActions: [Deny]}

# It warns about what kubeadm and the collection write.
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: team-label}
  spec:
    matchConstraints:
      resourceRules:
        - apiGroups: ["", apps, batch]
          apiVersions: [v1]
          resources: [pods, configmaps, deployments, daemonsets, jobs]
          operations: [CREATE, UPDATE]
    validations:
      - expression: has(object.metadata.labels) && 'team' in object.metadata.labels
        message: the label team is missing

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: team-label}
  spec:
    policyName: team-label
    validationActions: [Warn]
    matchResources:
      namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: kube-system}

- apiVersion: v1
  kind: Secret
  metadata: {name: webhook, namespace: policy}
  type: kubernetes.io/tls
  data: {tls.crt: $CERTIFICATE, tls.key: $KEY}

- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: policy}
  webhooks:
    - name: pods.policy.example.com
      failurePolicy: Fail
      sideEffects: None
      admissionReviewVersions: [v1]
      timeoutSeconds: 5
      rules: *new_pods
      clientConfig:
        caBundle: $CERTIFICATE
        service: {namespace: policy, name: webhook, path: /pods}
      # The webhook cannot start without the pods of these namespaces.
      namespaceSelector:
        matchExpressions:
          - {key: kubernetes.io/metadata.name, operator: NotIn, values: [policy, kube-system, kube-flannel]}
