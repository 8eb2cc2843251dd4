---
apiVersion: v1
kind: Pod
metadata:
  labels:
    addonmanager.kubernetes.io/mode: Reconcile
    k8s-app: kube-nginx
  name: nginx-proxy
  namespace: kube-system
spec:
  containers:
    - name: nginx-proxy
      image: "@image@"
      livenessProbe: {httpGet: {path: /healthz, port: 8081}}
      readinessProbe: {httpGet: {path: /healthz, port: 8081}}
      resources: {requests: {cpu: 25m, memory: 32M}}
      volumeMounts: [{name: etc-nginx, mountPath: /etc/nginx, readOnly: true}]
  dnsPolicy: ClusterFirstWithHostNet
  hostNetwork: true
  nodeSelector: {kubernetes.io/os: linux}
  priorityClassName: system-node-critical
  volumes: [{name: etc-nginx, hostPath: {path: /etc/nginx}}]
