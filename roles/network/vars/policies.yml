---
# What flannel's pods need to enforce NetworkPolicies, with the firewall of kube-router (https://www.kube-router.io).
# kube-router is a sidecar, so that after a reboot flanneld gives no pod a network before the rules exist.
__network_policy_rollouts: "{{ quorum_plan.network_policies | default([kube_network_policies | bool]) }}"
__network_was_enforcing: "{{ __network_info.host.cluster.flannel.policies | default(false) is true }}"
__network_policy_rules: "sh /etc/kube-flannel/policy-rules.sh ACTION {{ __network_cidrs | join(' ') }}"
__network_policy_container: &container
  securityContext:
    capabilities:
      add: [NET_ADMIN, NET_RAW]
  volumeMounts:
    - name: flannel-cfg
      mountPath: /etc/kube-flannel/
    - name: xtables-lock
      mountPath: /run/xtables.lock
# It has no resource requests: on a full node, they would make this critical pod preempt another one.
__network_policy_enforcer:
  <<: *container
  name: kube-router
  image: "{{ kube_network_policies_image }}"
  restartPolicy: Always
  command: [sh, -c, "{{ __network_policy_rules | replace('ACTION', 'prepare') }} && exec \"$0\" \"$@\"", /usr/local/bin/kube-router]
  args:
    - --run-firewall
    - --run-router=false
    - --run-service-proxy=false
    - --enable-cni=false
    - --netpol-default-deny
    - --enable-ipv4={{ 'true' if __network_ipv4 else 'false' }}
    - --enable-ipv6={{ 'true' if __network_ipv6 else 'false' }}
    - --service-cluster-ip-range={{ kube_service_subnet | replace(' ', '') }}
    - --health-addr=127.0.0.1
  env:
    - name: NODE_NAME
      valueFrom:
        fieldRef:
          fieldPath: spec.nodeName
  lifecycle:
    postStart:
      exec:
        command: "{{ __network_policy_rules | replace('ACTION', 'hold') | split }}"
  livenessProbe:
    exec:
      command: "{{ __network_policy_rules | replace('ACTION', 'check') | split }}"
    timeoutSeconds: 10
    failureThreshold: 2
__network_policy_remover:
  <<: *container
  name: remove-policy-rules
  image: "{{ __network_flannel_image }}"
  command: "{{ __network_policy_rules | replace('ACTION', 'remove') | split }}"
__network_policy_permissions:
  - apiGroups: [""]
    resources: [namespaces, pods, services]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list, watch]
