---
apiVersion: v1
kind: ServiceAccount
metadata: {name: ci, namespace: shop}
---
apiVersion: v1
kind: Secret
metadata: {name: ci, namespace: shop, annotations: {kubernetes.io/service-account.name: ci}}
type: kubernetes.io/service-account-token
---
# Argo CD has taken this one over.
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: shop}
data: {source: inventory}
