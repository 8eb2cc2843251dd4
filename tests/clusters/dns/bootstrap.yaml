# Objects precede their namespace and their CRD on purpose. The Job stands in for a cloud-controller-manager.
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: first, namespace: cloud}
spec: {revision: one}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: adopted, namespace: cloud}
data: {revision: one, template: "{{ not_for_ansible }}"}
---
apiVersion: batch/v1
kind: Job
metadata: {name: controller, namespace: cloud}
spec:
  template:
    spec:
      hostNetwork: true
      restartPolicy: OnFailure
      tolerations: [{operator: Exists}]
      containers:
        - name: controller
          image: registry.k8s.io/e2e-test-images/agnhost:2.59
          command: [/kubectl, taint, nodes, --all, node.cloudprovider.kubernetes.io/uninitialized-]
          envFrom: [{secretRef: {name: credentials}}]
          volumeMounts: [{name: kubectl, mountPath: /kubectl}]
      volumes: [{name: kubectl, hostPath: {path: /usr/bin/kubectl}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: cloud-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:controller:node-controller"}
subjects: [{kind: ServiceAccount, name: default, namespace: cloud}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: v1
kind: Namespace
metadata: {name: cloud}
