---
# MetalLB (https://github.com/metallb/metallb) in layer 2 mode: one node announces each IP, with failover.
__addons_load_balancer:
  kubernetes: "1.30"  # the minimum Kubernetes version
  images:
    - quay.io/metallb/controller:v0.16.2
    - quay.io/metallb/speaker:v0.16.2
  needs: kube_load_balancer_addresses  # the variable that must be set
  # `signs` lists the objects that reveal an installation by another tool.
  signs: [customresourcedefinitions/ipaddresspools.metallb.io]
  manifest: raw.githubusercontent.com/metallb/metallb/v0.16.2/config/manifests/metallb-native.yaml
  checksum: sha256:e5f7c268f114c446dc60aaad71b7cabf861f637743e033e354d7d48592807c6d
  patches:
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: speaker
        namespace: metallb-system
      spec:
        template:
          spec:
            # If this pod were evicted, the node could no longer announce IPs.
            priorityClassName: system-node-critical
            containers:
              - name: speaker
                resources: &resources
                  requests:
                    cpu: 10m
                    memory: 32Mi
                # Control planes have the label exclude-from-external-load-balancers even if they run workloads.
                args: >-
                  {{ ['--port=9120', '--log-level=info'] + ['--ignore-exclude-lb'] * (addons_control_planes_answer | bool) }}
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: controller
        namespace: metallb-system
      spec:
        template:
          spec:
            priorityClassName: system-cluster-critical
            containers:
              - name: controller
                resources: *resources
  objects:
    - apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: &metadata
        name: quorum
        namespace: metallb-system
      spec:
        addresses: "{{ __addons_addresses }}"
    - apiVersion: metallb.io/v1beta1
      kind: L2Advertisement
      metadata: *metadata
      spec:
        ipAddressPools: [quorum]
