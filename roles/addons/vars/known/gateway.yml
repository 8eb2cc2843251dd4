---
# Traefik (https://github.com/traefik/traefik), and the Gateway API CRDs that it supports.
__addons_gateway:
  kubernetes: "1.32"  # the minimum Kubernetes version
  images:
    - &image docker.io/library/traefik:v3.7.23
  # `signs` lists the objects that reveal an installation by another tool.
  # Also detect ingress-nginx, which would serve the same Ingresses on the same ports.
  signs: [ingressclasses/traefik, ingressclasses/nginx]
  manifest: github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml
  checksum: sha256:24d931f22abd8e40c973264319ead7cfa09d0fb7716b7ab1ee2ff174cb063a73
  # Cilium, Istio and others also install these CRDs.
  shared: true
  objects:
    - apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata:
        name: nginx
        annotations:
          # This annotation is omitted if the cluster has another default class.
          ingressclass.kubernetes.io/is-default-class: "true"
      spec:
        # The controller name of ingress-nginx, whose annotations Traefik reads.
        controller: k8s.io/ingress-nginx
    - apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata:
        name: traefik
      spec:
        controllerName: traefik.io/gateway-controller
    - apiVersion: v1
      kind: ServiceAccount
      metadata: &metadata
        name: traefik
        namespace: kube-system
        labels: &labels
          app: traefik
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: &role
        name: traefik
        labels: *labels
      rules:
        - apiGroups: [""]
          resources: [namespaces, services, secrets, configmaps]
          verbs: [get, list, watch]
        - apiGroups: [discovery.k8s.io]
          resources: [endpointslices]
          verbs: [get, list, watch]
        - apiGroups: [networking.k8s.io]
          resources: [ingresses, ingressclasses]
          verbs: [get, list, watch]
        - apiGroups: [networking.k8s.io]
          resources: [ingresses/status]
          verbs: [update]
        - apiGroups: [gateway.networking.k8s.io]
          resources: ["*"]
          verbs: [get, list, watch]
        - apiGroups: [gateway.networking.k8s.io]
          resources: ["*/status"]
          verbs: [update]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: *role
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: traefik
      subjects:
        - kind: ServiceAccount
          name: traefik
          namespace: kube-system
    - apiVersion: v1
      kind: Service
      metadata: *metadata
      spec:
        type: LoadBalancer
        ipFamilyPolicy: PreferDualStack
        # Preserves client source IPs. This is safe because Traefik runs as a DaemonSet.
        externalTrafficPolicy: Local
        selector: *labels
        ports:
          - name: http
            port: 80
            protocol: TCP
            targetPort: http
          - name: https
            port: 443
            protocol: TCP
            targetPort: https
    # A drain does not evict DaemonSet pods, so a node serves traffic as long as it is up.
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: *metadata
      spec:
        selector:
          matchLabels: *labels
        updateStrategy:
          # Start the new pod first, unless host ports prevent it.
          rollingUpdate: "{{ {'maxSurge': 1, 'maxUnavailable': 0} if 'load-balancer' in __addons_names else {} }}"
        template:
          metadata:
            labels: *labels
          spec:
            serviceAccountName: traefik
            priorityClassName: system-cluster-critical
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              # Gateway listeners refer to Traefik's container ports, so it must bind to 80 and 443.
              sysctls:
                - name: net.ipv4.ip_unprivileged_port_start
                  value: "0"
            containers:
              - name: traefik
                image: *image
                args:
                  - --global.checknewversion=false
                  - --ping=true
                  - --entrypoints.http.address=:80
                  - --entrypoints.https.address=:443
                  # Allow long uploads. The default read timeout is one minute.
                  - --entrypoints.http.transport.respondingtimeouts.readtimeout=1h
                  - --entrypoints.https.transport.respondingtimeouts.readtimeout=1h
                  # On shutdown, accept requests until all nodes have removed the endpoint.
                  - --entrypoints.http.transport.lifecycle.requestacceptgracetimeout=5s
                  - --entrypoints.https.transport.lifecycle.requestacceptgracetimeout=5s
                  - --providers.kubernetesingressnginx.httpentrypoint=http
                  - --providers.kubernetesingressnginx.httpsentrypoint=https
                  - --providers.kubernetesingressnginx.publishservice=kube-system/traefik
                  - --providers.kubernetesgateway.statusaddress.service.namespace=kube-system
                  - --providers.kubernetesgateway.statusaddress.service.name=traefik
                # Use host ports unless the load-balancer add-on is installed.
                ports:
                  - "{{ {'name': 'http', 'containerPort': 80, 'protocol': 'TCP'}
                    | combine({} if 'load-balancer' in __addons_names else {'hostPort': 80}) }}"
                  - "{{ {'name': 'https', 'containerPort': 443, 'protocol': 'TCP'}
                    | combine({} if 'load-balancer' in __addons_names else {'hostPort': 443}) }}"
                  - name: health
                    containerPort: 8080
                    protocol: TCP
                readinessProbe: &health
                  httpGet:
                    path: /ping
                    port: health
                  # /ping responds before Traefik has loaded its configuration.
                  initialDelaySeconds: 5
                livenessProbe: *health
                resources:
                  requests:
                    cpu: 50m
                    memory: 64Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  runAsNonRoot: true
                  runAsUser: 65532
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
