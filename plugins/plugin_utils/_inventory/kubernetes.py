# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings that each Kubernetes release accepts. Written by `make release`; do not edit.

Each section lists configuration fields, flags, feature gates or admission plugins, separated by whitespace:

    name             a string (the default type), or just the name of a feature gate or admission plugin
    name:type        a scalar type from VALUE_TYPES in accepted.py, or another section for a nested object
    name:[]type      a list of that type; `[]` alone is a list of strings
    name:{}type      a map with values of that type; `{}` alone is a map of strings
    name:=a|b        one of the listed values
    name:duration?   a duration that may also be null
    Name:true        a feature gate that is locked to this value (true or false)
    -name            an entry that this release removed

The oldest release is listed in full. Each later release lists only its changes from the previous one.
"""

CHANGES: dict[str, dict[str, str]] = {
    "1.31": {
        "APIServer": "certSANs:[] extraArgs:[]Arg extraEnvs:[]EnvVar extraVolumes:[]HostPathMount",
        "Arg": "name value",
        "ClientConnectionConfiguration": "acceptContentTypes burst:int contentType kubeconfig qps:float",
        "ClusterConfiguration": """
apiServer:APIServer apiVersion:=kubeadm.k8s.io/v1beta4 caCertificateValidityPeriod:duration?
certificateValidityPeriod:duration? certificatesDir clusterName controlPlaneEndpoint
controllerManager:ControlPlaneComponent dns:DNS encryptionAlgorithm:=ECDSA-P256|RSA-2048|RSA-3072|RSA-4096 etcd:Etcd
featureGates:{}bool imageRepository kind:=ClusterConfiguration kubernetesVersion networking:Networking proxy:Proxy
scheduler:ControlPlaneComponent""",
        "ConfigMapKeySelector": "key name optional:bool",
        "ControlPlaneComponent": "extraArgs:[]Arg extraEnvs:[]EnvVar extraVolumes:[]HostPathMount",
        "DNS": "disabled:bool imageRepository imageTag",
        "DetectLocalConfiguration": "bridgeInterface interfaceNamePrefix",
        "EnvVar": "name value valueFrom:EnvVarSource",
        "EnvVarSource": """
configMapKeyRef:ConfigMapKeySelector fieldRef:ObjectFieldSelector resourceFieldRef:ResourceFieldSelector
secretKeyRef:SecretKeySelector""",
        "Etcd": "external:ExternalEtcd local:LocalEtcd",
        "ExternalEtcd": "caFile certFile endpoints:[] keyFile",
        "FormatOptions": "json:JSONOptions text:TextOptions",
        "HostPathMount": """
hostPath mountPath name pathType:=BlockDevice|CharDevice|Directory|DirectoryOrCreate|File|FileOrCreate|Socket
readOnly:bool""",
        "JSONOptions": "infoBufferSize:quantity splitStream:bool",
        "KubeProxyConfiguration": """
apiVersion:=kubeproxy.config.k8s.io/v1alpha1 bindAddress bindAddressHardFail:bool
clientConnection:ClientConnectionConfiguration clusterCIDR configSyncPeriod:duration
conntrack:KubeProxyConntrackConfiguration detectLocal:DetectLocalConfiguration
detectLocalMode:=BridgeInterface|ClusterCIDR|InterfaceNamePrefix|NodeCIDR enableProfiling:bool featureGates:{}bool
healthzBindAddress hostnameOverride iptables:KubeProxyIPTablesConfiguration ipvs:KubeProxyIPVSConfiguration
kind:=KubeProxyConfiguration logging:LoggingConfiguration metricsBindAddress mode
nftables:KubeProxyNFTablesConfiguration nodePortAddresses:[] oomScoreAdj:int portRange showHiddenMetricsForVersion
windowsRunAsService:bool winkernel:KubeProxyWinkernelConfiguration""",
        "KubeProxyConntrackConfiguration": """
maxPerCore:int min:int tcpBeLiberal:bool tcpCloseWaitTimeout:duration? tcpEstablishedTimeout:duration?
udpStreamTimeout:duration udpTimeout:duration""",
        "KubeProxyIPTablesConfiguration": """
localhostNodePorts:bool masqueradeAll:bool masqueradeBit:int minSyncPeriod:duration syncPeriod:duration""",
        "KubeProxyIPVSConfiguration": """
excludeCIDRs:[] minSyncPeriod:duration scheduler strictARP:bool syncPeriod:duration tcpFinTimeout:duration
tcpTimeout:duration udpTimeout:duration""",
        "KubeProxyNFTablesConfiguration": """
masqueradeAll:bool masqueradeBit:int minSyncPeriod:duration syncPeriod:duration""",
        "KubeProxyWinkernelConfiguration": """
enableDSR:bool forwardHealthCheckVip:bool networkName rootHnsEndpointName sourceVip""",
        "KubeletAnonymousAuthentication": "enabled:bool",
        "KubeletAuthentication": """
anonymous:KubeletAnonymousAuthentication webhook:KubeletWebhookAuthentication x509:KubeletX509Authentication""",
        "KubeletAuthorization": "mode:=AlwaysAllow|Webhook webhook:KubeletWebhookAuthorization",
        "KubeletConfiguration": """
address allowedUnsafeSysctls:[] apiVersion:=kubelet.config.k8s.io/v1beta1 authentication:KubeletAuthentication
authorization:KubeletAuthorization cgroupDriver cgroupRoot cgroupsPerQOS:bool clusterDNS:[] clusterDomain
configMapAndSecretChangeDetectionStrategy:=Cache|Get|Watch containerLogMaxFiles:int containerLogMaxSize:size
containerLogMaxWorkers:int containerLogMonitorInterval:duration? containerRuntimeEndpoint contentType
cpuCFSQuota:bool cpuCFSQuotaPeriod:duration? cpuManagerPolicy:=none|static cpuManagerPolicyOptions:{}
cpuManagerReconcilePeriod:duration enableContentionProfiling:bool enableControllerAttachDetach:bool
enableDebugFlagsHandler:bool enableDebuggingHandlers:bool enableProfilingHandler:bool enableServer:bool
enableSystemLogHandler:bool enableSystemLogQuery:bool
enforceNodeAllocatable:[]=kube-reserved|none|pods|system-reserved eventBurst:int eventRecordQPS:int
evictionHard:{}threshold evictionMaxPodGracePeriod:int evictionMinimumReclaim:{}threshold
evictionPressureTransitionPeriod:duration evictionSoft:{}threshold evictionSoftGracePeriod:{}duration
failCgroupV1:bool failSwapOn:bool featureGates:{}bool fileCheckFrequency:duration
hairpinMode:=hairpin-veth|none|promiscuous-bridge healthzBindAddress healthzPort:int httpCheckFrequency:duration
imageGCHighThresholdPercent:int imageGCLowThresholdPercent:int imageMaximumGCAge:duration imageMinimumGCAge:duration
imageServiceEndpoint iptablesDropBit:int iptablesMasqueradeBit:int kernelMemcgNotification:bool
kind:=KubeletConfiguration kubeAPIBurst:int kubeAPIQPS:int kubeReserved:{}size kubeReservedCgroup kubeletCgroups
localStorageCapacityIsolation:bool logging:LoggingConfiguration makeIPTablesUtilChains:bool maxOpenFiles:int
maxParallelImagePulls:int maxPods:int memoryManagerPolicy:=None|Static memorySwap:MemorySwapConfiguration
memoryThrottlingFactor:float nodeLeaseDurationSeconds:int nodeStatusMaxImages:int nodeStatusReportFrequency:duration
nodeStatusUpdateFrequency:duration oomScoreAdj:int podCIDR podLogsDir podPidsLimit:int podsPerCore:int port:int
protectKernelDefaults:bool providerID qosReserved:{} readOnlyPort:int registerNode:bool registerWithTaints:[]Taint
registryBurst:int registryPullQPS:int reservedMemory:[]MemoryReservation reservedSystemCPUs resolvConf
rotateCertificates:bool runOnce:bool runtimeRequestTimeout:duration seccompDefault:bool serializeImagePulls:bool
serverTLSBootstrap:bool showHiddenMetricsForVersion shutdownGracePeriod:duration
shutdownGracePeriodByPodPriority:[]ShutdownGracePeriodByPodPriority shutdownGracePeriodCriticalPods:duration
staticPodPath staticPodURL staticPodURLHeader:{}[] streamingConnectionIdleTimeout:duration syncFrequency:duration
systemCgroups systemReserved:{}size systemReservedCgroup tlsCertFile tlsCipherSuites:[] tlsMinVersion
tlsPrivateKeyFile topologyManagerPolicy:=best-effort|none|restricted|single-numa-node
topologyManagerPolicyOptions:{} topologyManagerScope:=container|pod tracing:TracingConfiguration volumePluginDir
volumeStatsAggPeriod:duration""",
        "KubeletWebhookAuthentication": "cacheTTL:duration enabled:bool",
        "KubeletWebhookAuthorization": "cacheAuthorizedTTL:duration cacheUnauthorizedTTL:duration",
        "KubeletX509Authentication": "clientCAFile",
        "LocalEtcd": """
dataDir extraArgs:[]Arg extraEnvs:[]EnvVar imageRepository imageTag peerCertSANs:[] serverCertSANs:[]""",
        "LoggingConfiguration": """
flushFrequency:duration|int format:=json|text options:FormatOptions verbosity:int vmodule:[]VModuleItem""",
        "MemoryReservation": "limits:{}quantity numaNode:int",
        "MemorySwapConfiguration": "swapBehavior:=LimitedSwap|NoSwap",
        "Networking": "dnsDomain podSubnet serviceSubnet",
        "ObjectFieldSelector": "apiVersion fieldPath",
        "Proxy": "disabled:bool",
        "ResourceFieldSelector": "containerName divisor:quantity resource",
        "SecretKeySelector": "key name optional:bool",
        "ShutdownGracePeriodByPodPriority": "priority:int shutdownGracePeriodSeconds:int",
        "Taint": "effect:=NoExecute|NoSchedule|PreferNoSchedule key timeAdded value",
        "TextOptions": "infoBufferSize:quantity splitStream:bool",
        "Timeouts": """
controlPlaneComponentHealthCheck:duration? discovery:duration? etcdAPICall:duration? kubeletHealthCheck:duration?
kubernetesAPICall:duration? tlsBootstrap:duration? upgradeManifests:duration?""",
        "TracingConfiguration": "endpoint samplingRatePerMillion:int",
        "VModuleItem": "filePattern verbosity:int",
        "admission plugins": """
AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning CertificateSubjectRestriction
ClusterTrustBundleAttest DefaultIngressClass DefaultStorageClass DefaultTolerationSeconds DenyServiceExternalIPs
EventRateLimit ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology LimitRanger
MutatingAdmissionWebhook NamespaceAutoProvision NamespaceExists NamespaceLifecycle NodeRestriction
OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize PodNodeSelector PodSecurity
PodTolerationRestriction Priority ResourceQuota RuntimeClass ServiceAccount StorageObjectInUseProtection
TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook""",
        "feature gates": """
APIListChunking:true APIResponseCompression APIServerIdentity APIServerTracing APIServingWithRoutine
AdmissionWebhookMatchConditions:true AggregatedDiscoveryEndpoint:true AllAlpha AllBeta AllowDNSOnlyNodeCSR
AllowInsecureKubeletCertificateSigningRequests AllowServiceLBStatusOnNonLB AnonymousAuthConfigurableEndpoints
AnyVolumeDataSource AppArmor:true AppArmorFields:true AuthorizeNodeWithSelectors AuthorizeWithSelectors
CPUManager:true CPUManagerPolicyAlphaOptions CPUManagerPolicyBetaOptions CPUManagerPolicyOptions
CRDValidationRatcheting CSIMigrationPortworx CSIVolumeHealth CloudControllerManagerWebhook
CloudDualStackNodeIPs:true ClusterTrustBundle ClusterTrustBundleProjection ComponentSLIs ConcurrentWatchObjectDecode
ConsistentListFromCache ContainerCheckpoint ContextualLogging CoordinatedLeaderElection CronJobsScheduledAnnotation
CrossNamespaceVolumeDataSource CustomCPUCFSQuotaPeriod CustomResourceFieldSelectors DRAControlPlaneController
DevicePluginCDIDevices:true DisableAllocatorDualWrite DisableCloudProviders:true
DisableKubeletCloudCredentialProviders:true DisableNodeKubeProxyVersion DynamicResourceAllocation
EfficientWatchResumption:true ElasticIndexedJob:true EventedPLEG ExecProbeTimeout GracefulNodeShutdown
GracefulNodeShutdownBasedOnPodPriority HPAContainerMetrics:true HPAScaleToZero HonorPVReclaimPolicy
ImageMaximumGCAge ImageVolume InPlacePodVerticalScaling InTreePluginPortworxUnregister InformerResourceVersion
JobBackoffLimitPerIndex JobManagedBy JobPodFailurePolicy:true JobPodReplacementPolicy JobSuccessPolicy KMSv1
KMSv2:true KMSv2KDF:true KubeProxyDrainingTerminatingNodes:true KubeletCgroupDriverFromCRI KubeletInUserNamespace
KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletSeparateDiskGC KubeletTracing
LegacyServiceAccountTokenCleanUp:true LoadBalancerIPMode LocalStorageCapacityIsolationFSQuotaMonitoring
LogarithmicScaleDown:true LoggingAlphaOptions LoggingBetaOptions MatchLabelKeysInPodAffinity
MatchLabelKeysInPodTopologySpread MaxUnavailableStatefulSet MemoryManager MemoryQoS
MinDomainsInPodTopologySpread:true MultiCIDRServiceAllocator MutatingAdmissionPolicy NFTablesProxyMode
NewVolumeManagerReconstruction:true NodeInclusionPolicyInPodTopologySpread NodeLogQuery
NodeOutOfServiceVolumeDetach:true NodeSwap OpenAPIEnums OrderedNamespaceDeletion PDBUnhealthyPodEvictionPolicy:true
PersistentVolumeLastPhaseTransitionTime:true PodAndContainerStatsFromCRI PodDeletionCost
PodDisruptionConditions:true PodHostIPs:true PodIndexLabel PodLifecycleSleepAction
PodReadyToStartContainersCondition PodSchedulingReadiness:true PortForwardWebsockets ProcMountType QOSReserved
RecoverVolumeExpansionFailure RecursiveReadOnlyMounts RelaxedEnvironmentVariableValidation
ReloadKubeletServerCertificateFile RemainingItemCount:true ResilientWatchCacheInitialization ResourceHealthStatus
RetryGenerateName RotateKubeletServerCertificate RuntimeClassInImageCriApi SELinuxMount SELinuxMountReadWriteOncePod
SchedulerQueueingHints SeparateCacheWatchRPC SeparateTaintEvictionController ServerSideApply:true
ServerSideFieldValidation:true ServiceAccountTokenJTI ServiceAccountTokenNodeBinding
ServiceAccountTokenNodeBindingValidation ServiceAccountTokenPodNodeInfo ServiceTrafficDistribution SidecarContainers
SizeMemoryBackedVolumes StableLoadBalancerNodeSet:true StatefulSetAutoDeletePVC StatefulSetStartOrdinal:true
StorageNamespaceIndex StorageVersionAPI StorageVersionHash StorageVersionMigrator StrictCostEnforcementForVAP
StrictCostEnforcementForWebhooks StructuredAuthenticationConfiguration StructuredAuthorizationConfiguration
SupplementalGroupsPolicy TopologyAwareHints TopologyManagerPolicyAlphaOptions TopologyManagerPolicyBetaOptions
TopologyManagerPolicyOptions TranslateStreamCloseWebsocketRequests UnauthenticatedHTTP2DOSMitigation
UnknownVersionInteroperabilityProxy UserNamespacesPodSecurityStandards UserNamespacesSupport
ValidatingAdmissionPolicy:true VolumeAttributesClass VolumeCapacityPriority WatchBookmark:true
WatchCacheInitializationPostStartHook WatchFromStorageWithoutResourceVersion WatchList WatchListClient WinDSR
WinOverlay WindowsHostNetwork ZeroLimitedNominalConcurrencyShares:true""",
        "flags of kube-apiserver": """
admission-control admission-control-config-file advertise-address aggregator-reject-forwarding-redirect:bool
allow-metric-labels allow-metric-labels-manifest allow-privileged:bool anonymous-auth:bool api-audiences
apiserver-count:int audit-log-batch-buffer-size:int audit-log-batch-max-size:int audit-log-batch-max-wait:duration
audit-log-batch-throttle-burst:int audit-log-batch-throttle-enable:bool audit-log-batch-throttle-qps:float
audit-log-compress:bool audit-log-format audit-log-maxage:int audit-log-maxbackup:int audit-log-maxsize:int
audit-log-mode audit-log-path audit-log-truncate-enabled:bool audit-log-truncate-max-batch-size:int
audit-log-truncate-max-event-size:int audit-log-version audit-policy-file audit-webhook-batch-buffer-size:int
audit-webhook-batch-initial-backoff:duration audit-webhook-batch-max-size:int audit-webhook-batch-max-wait:duration
audit-webhook-batch-throttle-burst:int audit-webhook-batch-throttle-enable:bool
audit-webhook-batch-throttle-qps:float audit-webhook-config-file audit-webhook-initial-backoff:duration
audit-webhook-mode audit-webhook-truncate-enabled:bool audit-webhook-truncate-max-batch-size:int
audit-webhook-truncate-max-event-size:int audit-webhook-version authentication-config
authentication-token-webhook-cache-ttl:duration authentication-token-webhook-config-file
authentication-token-webhook-version authorization-config authorization-mode authorization-policy-file
authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration
authorization-webhook-config-file authorization-webhook-version bind-address cert-dir client-ca-file cloud-config
cloud-provider contention-profiling:bool cors-allowed-origins debug-socket-path
default-not-ready-toleration-seconds:int default-unreachable-toleration-seconds:int default-watch-cache-size:int
delete-collection-workers:int disable-admission-plugins disable-http2-serving:bool disabled-metrics
egress-selector-config-file emulated-version enable-admission-plugins enable-aggregator-routing:bool
enable-bootstrap-token-auth:bool enable-garbage-collector:bool enable-logs-handler:bool
enable-priority-and-fairness:bool encryption-provider-config encryption-provider-config-automatic-reload:bool
endpoint-reconciler-type etcd-cafile etcd-certfile etcd-compaction-interval:duration
etcd-count-metric-poll-period:duration etcd-db-metric-poll-interval:duration etcd-healthcheck-timeout:duration
etcd-keyfile etcd-prefix etcd-readycheck-timeout:duration etcd-servers etcd-servers-overrides event-ttl:duration
external-hostname feature-gates goaway-chance:float help:bool http2-max-streams-per-connection:int
kubelet-certificate-authority kubelet-client-certificate kubelet-client-key kubelet-port
kubelet-preferred-address-types kubelet-read-only-port kubelet-timeout:duration kubernetes-service-node-port:int
lease-reuse-duration-seconds:int livez-grace-period:duration log-flush-frequency:duration log-text-info-buffer-size
log-text-split-stream:bool logging-format max-connection-bytes-per-sec:int max-mutating-requests-inflight:int
max-requests-inflight:int min-request-timeout:int oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix
oidc-issuer-url oidc-required-claim oidc-signing-algs oidc-username-claim oidc-username-prefix peer-advertise-ip
peer-advertise-port peer-ca-file permit-address-sharing:bool permit-port-sharing:bool profiling:bool
proxy-client-cert-file proxy-client-key-file request-timeout:duration requestheader-allowed-names
requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
requestheader-username-headers runtime-config secure-port:int service-account-extend-token-expiration:bool
service-account-issuer service-account-jwks-uri service-account-key-file service-account-lookup:bool
service-account-max-token-expiration:duration service-account-signing-key-file service-cluster-ip-range
service-node-port-range show-hidden-metrics-for-version shutdown-delay-duration:duration
shutdown-send-retry-after:bool shutdown-watch-termination-grace-period:duration storage-backend
storage-initialization-timeout:duration storage-media-type strict-transport-security-directives tls-cert-file
tls-cipher-suites tls-min-version tls-private-key-file tls-sni-cert-key token-auth-file tracing-config-file v
version vmodule watch-cache:bool watch-cache-sizes""",
        "flags of kube-controller-manager": """
allocate-node-cidrs:bool allow-metric-labels allow-metric-labels-manifest allow-untagged-cloud:bool
attach-detach-reconcile-sync-period:duration authentication-kubeconfig authentication-skip-lookup:bool
authentication-token-webhook-cache-ttl:duration authentication-tolerate-lookup-failure:bool
authorization-always-allow-paths authorization-kubeconfig authorization-webhook-cache-authorized-ttl:duration
authorization-webhook-cache-unauthorized-ttl:duration bind-address cert-dir cidr-allocator-type client-ca-file
cloud-config cloud-provider cluster-cidr cluster-name cluster-signing-cert-file cluster-signing-duration:duration
cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file
cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
cluster-signing-legacy-unknown-key-file concurrent-cron-job-syncs:int concurrent-deployment-syncs:int
concurrent-endpoint-syncs:int concurrent-ephemeralvolume-syncs:int concurrent-gc-syncs:int
concurrent-horizontal-pod-autoscaler-syncs:int concurrent-job-syncs:int concurrent-namespace-syncs:int
concurrent-rc-syncs:int concurrent-replicaset-syncs:int concurrent-resource-quota-syncs:int
concurrent-service-endpoint-syncs:int concurrent-service-syncs:int concurrent-serviceaccount-token-syncs:int
concurrent-statefulset-syncs:int concurrent-ttl-after-finished-syncs:int
concurrent-validating-admission-policy-status-syncs:int configure-cloud-routes:bool contention-profiling:bool
controller-start-interval:duration controllers disable-attach-detach-reconcile-sync:bool
disable-force-detach-on-timeout:bool disable-http2-serving:bool disabled-metrics emulated-version
enable-dynamic-provisioning:bool enable-garbage-collector:bool enable-hostpath-provisioner:bool
enable-leader-migration:bool endpoint-updates-batch-period:duration endpointslice-updates-batch-period:duration
external-cloud-volume-plugin feature-gates flex-volume-plugin-dir help:bool
horizontal-pod-autoscaler-cpu-initialization-period:duration
horizontal-pod-autoscaler-downscale-stabilization:duration
horizontal-pod-autoscaler-initial-readiness-delay:duration horizontal-pod-autoscaler-sync-period:duration
horizontal-pod-autoscaler-tolerance:float http2-max-streams-per-connection:int kube-api-burst:int
kube-api-content-type kube-api-qps:float kubeconfig large-cluster-size-threshold:int leader-elect:bool
leader-elect-lease-duration:duration leader-elect-renew-deadline:duration leader-elect-resource-lock
leader-elect-resource-name leader-elect-resource-namespace leader-elect-retry-period:duration
leader-migration-config legacy-service-account-token-clean-up-period:duration log-flush-frequency:duration
log-text-info-buffer-size log-text-split-stream:bool logging-format master max-endpoints-per-slice:int
min-resync-period:duration mirroring-concurrent-service-endpoint-syncs:int
mirroring-endpointslice-updates-batch-period:duration mirroring-max-endpoints-per-subset:int
namespace-sync-period:duration node-cidr-mask-size:int node-cidr-mask-size-ipv4:int node-cidr-mask-size-ipv6:int
node-eviction-rate:float node-monitor-grace-period:duration node-monitor-period:duration
node-startup-grace-period:duration node-sync-period:duration permit-address-sharing:bool permit-port-sharing:bool
profiling:bool pv-recycler-increment-timeout-nfs:int pv-recycler-minimum-timeout-hostpath:int
pv-recycler-minimum-timeout-nfs:int pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
pv-recycler-timeout-increment-hostpath:int pvclaimbinder-sync-period:duration requestheader-allowed-names
requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
requestheader-username-headers resource-quota-sync-period:duration root-ca-file route-reconciliation-period:duration
secondary-node-eviction-rate:float secure-port:int service-account-private-key-file service-cluster-ip-range
show-hidden-metrics-for-version terminated-pod-gc-threshold:int tls-cert-file tls-cipher-suites tls-min-version
tls-private-key-file tls-sni-cert-key unhealthy-zone-threshold:float use-service-account-credentials:bool v version
vmodule""",
        "flags of kube-scheduler": """
allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig authentication-skip-lookup:bool
authentication-token-webhook-cache-ttl:duration authentication-tolerate-lookup-failure:bool
authorization-always-allow-paths authorization-kubeconfig authorization-webhook-cache-authorized-ttl:duration
authorization-webhook-cache-unauthorized-ttl:duration bind-address cert-dir client-ca-file config
contention-profiling:bool disable-http2-serving:bool disabled-metrics emulated-version feature-gates help:bool
http2-max-streams-per-connection:int kube-api-burst:int kube-api-content-type kube-api-qps:float kubeconfig
leader-elect:bool leader-elect-lease-duration:duration leader-elect-renew-deadline:duration
leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace
leader-elect-retry-period:duration log-flush-frequency:duration log-text-info-buffer-size log-text-split-stream:bool
logging-format master permit-address-sharing:bool permit-port-sharing:bool
pod-max-in-unschedulable-pods-duration:duration profiling:bool requestheader-allowed-names
requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
requestheader-username-headers secure-port:int show-hidden-metrics-for-version tls-cert-file tls-cipher-suites
tls-min-version tls-private-key-file tls-sni-cert-key v version vmodule write-config-to""",
        "flags of kubelet": """
address allowed-unsafe-sysctls anonymous-auth:bool application-metrics-count-limit:int
authentication-token-webhook:bool authentication-token-webhook-cache-ttl:duration authorization-mode
authorization-webhook-cache-authorized-ttl:duration authorization-webhook-cache-unauthorized-ttl:duration
boot-id-file bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root cgroups-per-qos:bool client-ca-file
cloud-config cloud-provider cluster-dns cluster-domain config config-dir container-hints container-log-max-files:int
container-log-max-size container-runtime-endpoint containerd containerd-namespace contention-profiling:bool
cpu-cfs-quota:bool cpu-cfs-quota-period:duration cpu-manager-policy cpu-manager-policy-options
cpu-manager-reconcile-period:duration enable-controller-attach-detach:bool enable-debugging-handlers:bool
enable-load-reader:bool enable-server:bool enforce-node-allocatable event-burst:int event-qps:int
event-storage-age-limit event-storage-event-limit eviction-hard eviction-max-pod-grace-period:int
eviction-minimum-reclaim eviction-pressure-transition-period:duration eviction-soft eviction-soft-grace-period
exit-on-lock-contention:bool experimental-allocatable-ignore-eviction:bool experimental-mounter-path
fail-cgroupv1:bool fail-swap-on:bool feature-gates file-check-frequency:duration
global-housekeeping-interval:duration hairpin-mode healthz-bind-address healthz-port:int hostname-override
housekeeping-interval:duration http-check-frequency:duration image-credential-provider-bin-dir
image-credential-provider-config image-gc-high-threshold:int image-gc-low-threshold:int image-service-endpoint
kernel-memcg-notification:bool kube-api-burst:int kube-api-content-type kube-api-qps:int kube-reserved
kube-reserved-cgroup kubeconfig kubelet-cgroups local-storage-capacity-isolation:bool lock-file
log-cadvisor-usage:bool log-flush-frequency:duration log-text-info-buffer-size log-text-split-stream:bool
logging-format machine-id-file make-iptables-util-chains:bool manifest-url manifest-url-header max-open-files:int
max-pods:int maximum-dead-containers:int maximum-dead-containers-per-container:int memory-manager-policy
minimum-container-ttl-duration:duration minimum-image-ttl-duration:duration node-ip node-labels
node-status-max-images:int node-status-update-frequency:duration oom-score-adj:int pod-cidr
pod-infra-container-image pod-manifest-path pod-max-pids:int pods-per-core:int port:int protect-kernel-defaults:bool
provider-id qos-reserved read-only-port:int register-node:bool register-schedulable:bool register-with-taints
registry-burst:int registry-qps:int reserved-cpus reserved-memory resolv-conf root-dir rotate-certificates:bool
rotate-server-certificates:bool runonce:bool runtime-cgroups runtime-request-timeout:duration seccomp-default:bool
serialize-image-pulls:bool storage-driver-buffer-duration:duration storage-driver-db storage-driver-host
storage-driver-password storage-driver-secure:bool storage-driver-table storage-driver-user
streaming-connection-idle-timeout:duration sync-frequency:duration system-cgroups system-reserved
system-reserved-cgroup tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy
topology-manager-policy-options topology-manager-scope v version vmodule volume-plugin-dir
volume-stats-agg-period:duration""",
        "kubeadm's feature gates": """
ControlPlaneKubeletLocalMode EtcdLearnerMode PublicKeysECDSA RootlessControlPlane WaitForAllControlPlaneComponents""",
    },
    "1.32": {
        "CrashLoopBackOffConfig": "maxContainerRestartPeriod:duration?",
        "KubeletConfiguration": """
crashLoopBackOff:CrashLoopBackOffConfig
enforceNodeAllocatable:[]=kube-reserved|kube-reserved-compressible|none|pods|system-reserved|system-reserved-compressible
singleProcessOOMKill:bool""",
        "admission plugins": "MutatingAdmissionPolicy",
        "feature gates": """
-CloudDualStackNodeIPs -DRAControlPlaneController -HPAContainerMetrics -KMSv2 -KMSv2KDF
-LegacyServiceAccountTokenCleanUp -MinDomainsInPodTopologySpread -NewVolumeManagerReconstruction
-NodeOutOfServiceVolumeDetach -PodHostIPs -ServerSideApply -ServerSideFieldValidation -StableLoadBalancerNodeSet
-ValidatingAdmissionPolicy -ZeroLimitedNominalConcurrencyShares AllowOverwriteTerminationGracePeriodSeconds
AllowServiceLBStatusOnNonLB:false AllowUnsafeMalformedObjectDeletion BtreeWatchCache CBORServingAndStorage
ClientsAllowCBOR ClientsPreferCBOR ComponentFlagz ComponentSLIs:true ComponentStatusz
CronJobsScheduledAnnotation:true CustomResourceFieldSelectors:true DRAAdminAccess DRAResourceClaimDeviceStatus
ExternalServiceAccountTokenSigner InPlacePodVerticalScalingAllocatedStatus InPlacePodVerticalScalingExclusiveCPUs
KubeletCrashLoopBackOffMax KubeletFineGrainedAuthz KubeletRegistrationGetOnExistsOnly LoadBalancerIPMode:true
MemoryManager:true PodIndexLabel:true PodLevelResources PodLifecycleSleepActionAllowZero PodLogsQuerySplitStreams
RelaxedDNSSearchValidation RemoteRequestHeaderUID RetryGenerateName:true SELinuxChangePolicy
SchedulerAsyncPreemption ServiceAccountNodeAudienceRestriction ServiceAccountTokenJTI:true
ServiceAccountTokenNodeBindingValidation:true ServiceAccountTokenPodNodeInfo:true SizeMemoryBackedVolumes:true
StatefulSetAutoDeletePVC:true StrictCostEnforcementForVAP:true StrictCostEnforcementForWebhooks:true
StructuredAuthorizationConfiguration:true SystemdWatchdog WindowsCPUAndMemoryAffinity WindowsGracefulNodeShutdown""",
        "flags of kube-apiserver": "requestheader-uid-headers service-account-signing-endpoint",
        "flags of kube-controller-manager": "concurrent-daemonset-syncs:int requestheader-uid-headers",
        "flags of kube-scheduler": "requestheader-uid-headers",
        "kubeadm's feature gates": "NodeLocalCRISocket",
    },
    "1.33": {
        "KubeletConfiguration": """
imagePullCredentialsVerificationPolicy:=AlwaysVerify|NeverVerify|NeverVerifyAllowlistedImages|NeverVerifyPreloadedImages
mergeDefaultEvictionSettings:bool preloadedImagesVerificationAllowlist:[] userNamespaces:UserNamespaces""",
        "UserNamespaces": "idsPerPod:int",
        "admission plugins": "PodTopologyLabels",
        "alpha feature gates": """
APIServingWithRoutine AllowUnsafeMalformedObjectDeletion CBORServingAndStorage CPUCFSQuotaPeriod
CPUManagerPolicyAlphaOptions CSIVolumeHealth CloudControllerManagerWebhook ComponentFlagz ComponentStatusz
ContainerStopSignals CrossNamespaceVolumeDataSource DRAAdminAccess DRADeviceTaints DRAPartitionableDevices
DRAPrioritizedList DeploymentReplicaSetTerminatingReplicas EventedPLEG ExternalServiceAccountTokenSigner
HPAConfigurableTolerance HPAScaleToZero InPlacePodVerticalScalingExclusiveCPUs InTreePluginPortworxUnregister
KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages KubeletInUserNamespace KubeletPSI
KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletServiceAccountTokenForCredentialProviders
ListFromCacheSnapshot LoggingAlphaOptions MaxUnavailableStatefulSet MemoryQoS MutableCSINodeAllocatableCount
MutatingAdmissionPolicy PodAndContainerStatsFromCRI PodLevelResources PodLogsQuerySplitStreams
PodObservedGenerationTracking PodTopologyLabelsAdmission PreferSameTrafficDistribution QOSReserved
ReduceDefaultCrashLoopBackOffDecay ResourceHealthStatus RuntimeClassInImageCriAPI StorageCapacityScoring
StorageVersionAPI StorageVersionMigrator StrictIPCIDRValidation TopologyManagerPolicyAlphaOptions
UnknownVersionInteroperabilityProxy UserNamespacesPodSecurityStandards WindowsCPUAndMemoryAffinity
WindowsGracefulNodeShutdown""",
        "feature gates": """
-APIListChunking -AdmissionWebhookMatchConditions -AggregatedDiscoveryEndpoint -AppArmor -AppArmorFields -CPUManager
-DisableCloudProviders -DisableKubeletCloudCredentialProviders -EfficientWatchResumption -JobPodFailurePolicy
-KubeProxyDrainingTerminatingNodes -PDBUnhealthyPodEvictionPolicy -PersistentVolumeLastPhaseTransitionTime
-RemainingItemCount -VolumeCapacityPriority -WatchBookmark AggregatedDiscoveryRemoveBetaType
AllowParsingUserUIDFromCertAuth AnyVolumeDataSource:true BtreeWatchCache:true CPUManagerPolicyOptions:true
CRDValidationRatcheting:true CSIMigrationPortworx:true ContainerStopSignals DRADeviceTaints DRAPartitionableDevices
DRAPrioritizedList DeclarativeValidation DeclarativeValidationTakeover DeploymentReplicaSetTerminatingReplicas
DisableCPUQuotaWithExclusiveCPUs GitRepoVolumeDriver HPAConfigurableTolerance HonorPVReclaimPolicy:true
InOrderInformers JobBackoffLimitPerIndex:true JobSuccessPolicy:true KubeletEnsureSecretPulledImages KubeletPSI
KubeletServiceAccountTokenForCredentialProviders LegacySidecarContainers ListFromCacheSnapshot
MatchLabelKeysInPodAffinity:true MutableCSINodeAllocatableCount NFTablesProxyMode:true
NodeInclusionPolicyInPodTopologySpread:true PodObservedGenerationTracking PodTopologyLabelsAdmission
PreferSameTrafficDistribution RecursiveReadOnlyMounts:true ReduceDefaultCrashLoopBackOffDecay
SchedulerPopFromBackoffQ ServiceAccountTokenNodeBinding:true ServiceTrafficDistribution:true SidecarContainers:true
StorageCapacityScoring StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
StrictIPCIDRValidation TopologyAwareHints:true WatchFromStorageWithoutResourceVersion:false""",
        "flags of kube-apiserver": """
-cloud-config -cloud-provider emulation-forward-compatible:bool runtime-config-emulation-forward-compatible:bool""",
        "kubeadm's feature gates": "-EtcdLearnerMode",
    },
    "1.34": {
        "ClusterConfiguration": "encryptionAlgorithm:=ECDSA-P256|ECDSA-P384|RSA-2048|RSA-3072|RSA-4096",
        "EnvVarSource": "fileKeyRef:FileKeySelector",
        "FileKeySelector": "key optional:bool path volumeName",
        "alpha feature gates": """
-DRAAdminAccess -DRAPrioritizedList -ExternalServiceAccountTokenSigner -KubeletPSI
-KubeletPodResourcesDynamicResources -KubeletPodResourcesGet -KubeletServiceAccountTokenForCredentialProviders
-ListFromCacheSnapshot -MutableCSINodeAllocatableCount -MutatingAdmissionPolicy -PodLevelResources
-PodObservedGenerationTracking -PreferSameTrafficDistribution -WindowsGracefulNodeShutdown
ClearingNominatedNodeNameAfterBinding ContainerRestartRules DRAConsumableCapacity DRADeviceBindingConditions
DRAExtendedResource EnvFiles HostnameOverride InPlacePodVerticalScalingExclusiveMemory
NominatedNodeNameForExpectation PodCertificateRequest RelaxedServiceNameValidation""",
        "feature gates": """
-DevicePluginCDIDevices -ElasticIndexedJob -LegacySidecarContainers -PodDisruptionConditions
-StatefulSetStartOrdinal APIServerTracing:true AnonymousAuthConfigurableEndpoints:true
AuthorizeNodeWithSelectors:true AuthorizeWithSelectors:true ClearingNominatedNodeNameAfterBinding
ConsistentListFromCache:true ContainerRestartRules DRAConsumableCapacity DRADeviceBindingConditions
DRAExtendedResource DRASchedulerFilterTimeout DetectCacheInconsistency EnvFiles HostnameOverride
InPlacePodVerticalScalingExclusiveMemory JobPodReplacementPolicy:true KubeletCgroupDriverFromCRI:true
KubeletPodResourcesListUseActivePods KubeletTracing:true MatchLabelKeysInPodTopologySpreadSelectorMerge
MultiCIDRServiceAllocator:true NodeSwap:true NominatedNodeNameForExpectation OrderedNamespaceDeletion:true
PodCertificateRequest PodLifecycleSleepAction:true PodLifecycleSleepActionAllowZero:true
PreventStaticPodAPIReferences ProbeHostPodSecurityStandards:true RecoverVolumeExpansionFailure:true
RelaxedDNSSearchValidation:true RelaxedEnvironmentVariableValidation:true RelaxedServiceNameValidation
ResilientWatchCacheInitialization:true SchedulerAsyncAPICalls SchedulerQueueingHints:true
SeparateTaintEvictionController:true SizeBasedListCostEstimate StatefulSetSemanticRevisionComparison
StreamingCollectionEncodingToJSON:true StreamingCollectionEncodingToProtobuf:true
StructuredAuthenticationConfiguration:true StructuredAuthenticationConfigurationEgressSelector
TokenRequestServiceAccountUIDValidation WinDSR:true WinOverlay:true""",
        "flags of kube-apiserver": """
coordinated-leadership-lease-duration:duration coordinated-leadership-renew-deadline:duration
coordinated-leadership-retry-period:duration""",
        "flags of kubelet": "-cloud-config -register-schedulable",
    },
    "1.35": {
        "ExternalEtcd": "httpEndpoints:[]",
        "admission plugins": "NodeDeclaredFeatureValidator",
        "alpha feature gates": """
-CPUCFSQuotaPeriod -ClearingNominatedNodeNameAfterBinding -ContainerRestartRules
-DeploymentReplicaSetTerminatingReplicas -EnvFiles -HPAConfigurableTolerance -HostnameOverride
-KubeletCrashLoopBackOffMax -KubeletEnsureSecretPulledImages -MaxUnavailableStatefulSet
-NominatedNodeNameForExpectation -PodCertificateRequest -PodTopologyLabelsAdmission -RuntimeClassInImageCriAPI
-StorageVersionMigrator -UserNamespacesPodSecurityStandards CloudControllerManagerWatchBasedRoutesReconciliation
ConstrainedImpersonation CustomCPUCFSQuotaPeriod DRADeviceTaintRules GangScheduling GenericWorkload
InPlacePodLevelResourcesVerticalScaling MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs
MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures RestartAllContainersOnContainerExits
RuntimeClassInImageCriApi TaintTolerationComparisonOperators UserNamespacesHostNetworkSupport VolumeLimitScaling""",
        "feature gates": """
-AllowServiceLBStatusOnNonLB -ComponentSLIs -CronJobsScheduledAnnotation -LoadBalancerIPMode -PodIndexLabel
-ProbeHostPodSecurityStandards -SizeMemoryBackedVolumes -StatefulSetAutoDeletePVC -StrictCostEnforcementForVAP
-StrictCostEnforcementForWebhooks -UserNamespacesPodSecurityStandards AggregatedDiscoveryRemoveBetaType:true
AllowOverwriteTerminationGracePeriodSeconds:false AuthorizePodWebsocketUpgradeCreatePermission
CRDObservedGenerationTracking CSIServiceAccountTokenSecrets ChangeContainerStatusOnKubeletRestart
CloudControllerManagerWatchBasedRoutesReconciliation ConstrainedImpersonation DRADeviceTaintRules
DisableAllocatorDualWrite:true DynamicResourceAllocation:true ExecProbeTimeout:true GangScheduling GenericWorkload
ImageMaximumGCAge:true InOrderInformersBatchProcess InPlacePodLevelResourcesVerticalScaling
InPlacePodVerticalScaling:true JobManagedBy:true MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs
MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures OpportunisticBatching
PodObservedGenerationTracking:true PreferSameTrafficDistribution:true RestartAllContainersOnContainerExits
StructuredAuthenticationConfigurationJWKSMetrics SupplementalGroupsPolicy:true SystemdWatchdog:true
TaintTolerationComparisonOperators UserNamespacesHostNetworkSupport VolumeLimitScaling""",
        "flags of kube-apiserver": "min-compatibility-version",
        "flags of kube-controller-manager": """
concurrent-device-taint-eviction-syncs:int controller-shutdown-timeout:duration min-compatibility-version""",
        "flags of kube-scheduler": "min-compatibility-version",
        "flags of kubelet": "-pod-infra-container-image",
        "kubeadm's feature gates": "-WaitForAllControlPlaneComponents",
    },
    "1.36": {
        "KubeletConfiguration": "memoryReservationPolicy:=None|TieredReservation tlsCurvePreferences:[]int",
        "admission plugins": "JobValidation PodGroupProtection PodGroupWorkloadExists PodResizeValidator",
        "alpha feature gates": """
-ComponentFlagz -ComponentStatusz -ConstrainedImpersonation -CustomCPUCFSQuotaPeriod -DRAConsumableCapacity
-DRADeviceBindingConditions -DRADeviceTaintRules -DRADeviceTaints -DRAExtendedResource -DRAPartitionableDevices
-InPlacePodLevelResourcesVerticalScaling -InTreePluginPortworxUnregister -MutablePodResourcesForSuspendedJobs
-MutableSchedulingDirectivesForSuspendedJobs -NodeDeclaredFeatures -RelaxedServiceNameValidation
-ResourceHealthStatus -RestartAllContainersOnContainerExits -StrictIPCIDRValidation
-UnknownVersionInteroperabilityProxy CRIListStreaming ControllerManagerReleaseLeaderElectionLockOnExit
DRAListTypeAttributes DRANodeAllocatableResources DRAResourcePoolStatus DRAWorkloadResourceClaims
ImageVolumeWithDigest ManifestBasedAdmissionControlConfig NativeHistograms PersistentVolumeClaimUnusedSinceTime
PodLevelResourceManagers PodsAPI ShardedListAndWatch TopologyAwareWorkloadScheduling WorkloadAwarePreemption
WorkloadWithJob""",
        "feature gates": """
-CSIMigrationPortworx -HonorPVReclaimPolicy -InPlacePodVerticalScalingAllocatedStatus
-InTreePluginPortworxUnregister -MemoryManager -ServiceTrafficDistribution -StructuredAuthorizationConfiguration
-TopologyAwareHints -WatchFromStorageWithoutResourceVersion AllowServiceExternalIPs AtomicFIFO CRIListStreaming
CSIServiceAccountTokenSecrets:true ClientsAllowCARotation ClientsAllowTLSCacheGC
ControllerManagerReleaseLeaderElectionLockOnExit DRAAdminAccess:true DRAListTypeAttributes
DRANodeAllocatableResources DRAResourceClaimGranularStatusAuthorization DRAResourcePoolStatus
DRAWorkloadResourceClaims DeclarativeValidation:true DeclarativeValidationBeta DisableNodeKubeProxyVersion:true
ExtendWebSocketsToKubelet ExternalServiceAccountTokenSigner:true GitRepoVolumeDriver:false ImageVolume:true
ImageVolumeWithDigest InOrderInformers:true InPlacePodVerticalScalingInitContainers KubeletFineGrainedAuthz:true
KubeletPSI:true KubeletPodResourcesDynamicResources:true KubeletPodResourcesGet:true
ManifestBasedAdmissionControlConfig MutableCSINodeAllocatableCount:true NativeHistograms NodeLogQuery:true
PLEGOnDemandRelist PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers PodsAPI ProcMountType:true
ReloadKubeletClientCAFile ResourceHealthStatusMessage SELinuxChangePolicy:true SELinuxMountReadWriteOncePod:true
SeparateCacheWatchRPC:false ServiceCIDRStatusFieldWiping ShardedListAndWatch StaleControllerConsistencyDaemonSet
StaleControllerConsistencyJob StaleControllerConsistencyReplicaSet StaleControllerConsistencyStatefulSet
TopologyAwareWorkloadScheduling TopologyManagerPolicyOptions:true UnlockWhileProcessingFIFO
UserNamespacesSupport:true VolumeAttributesClass:true WorkloadAwarePreemption WorkloadWithJob""",
        "flags of kube-apiserver": "tls-curve-preferences",
        "flags of kube-controller-manager": "concurrent-resourceclaim-syncs:int tls-curve-preferences",
        "flags of kube-scheduler": "tls-curve-preferences",
        "kubeadm's feature gates": "-ControlPlaneKubeletLocalMode",
    },
    "1.37": {
        "KubeletConfiguration": "defaultPodSysctls:{}",
        "admission plugins": "-JobValidation -PodGroupWorkloadExists",
        "alpha feature gates": """
-AllowUnsafeMalformedObjectDeletion -DRAWorkloadResourceClaims -GangScheduling -GenericWorkload -HPAScaleToZero
-KubeletInUserNamespace -ManifestBasedAdmissionControlConfig -MemoryQoS -NativeHistograms
-PersistentVolumeClaimUnusedSinceTime -PodAndContainerStatsFromCRI -PodLevelResourceManagers -PodsAPI
-StorageCapacityScoring -VolumeLimitScaling -WorkloadAwarePreemption APIServerWebhookAuthenticationToken
AtomicWriteVolumeUserFields CompositePodGroup ConsistentListFromCacheSkipTimeoutFallback DRADerivedAttributes
DRADeviceCompatibilityGroups DRAOptionalNodeOperations DRAPartitionableDevicesType DefaultPodSysctls
EmptyDirVolumeMode EvictionRequestAPI GRPCContainerProbeTLS H2CContainerProbe
InPlacePodVerticalScalingMemoryBackedVolumes InPlacePodVerticalScalingSchedulerPreemption
InterPodAffinityHostnameFastPath KubeProxyNFTablesLocalhostNodePorts KubeletAllocatedPodsEndpoint
NodeLifecycleConditions PodGroupPreemptionPolicy SchedulerPreQueueingHints StatefulSetRecreateStrategy
VolumeBindMountOptions""",
        "feature gates": """
-APIServerTracing -AnonymousAuthConfigurableEndpoints -AnyVolumeDataSource -AuthorizeNodeWithSelectors
-AuthorizeWithSelectors -BtreeWatchCache -ConsistentListFromCache -GangScheduling -JobBackoffLimitPerIndex
-JobPodReplacementPolicy -JobSuccessPolicy -LogarithmicScaleDown -OrderedNamespaceDeletion -PodLifecycleSleepAction
-PodLifecycleSleepActionAllowZero -PreventStaticPodAPIReferences -RelaxedDNSSearchValidation
-ResilientWatchCacheInitialization -RetryGenerateName -SchedulerQueueingHints -SidecarContainers
-StreamingCollectionEncodingToJSON -StreamingCollectionEncodingToProtobuf -StructuredAuthenticationConfiguration
-WorkloadAwarePreemption APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields CompositePodGroup
ConsistentListFromCacheSkipTimeoutFallback DRADerivedAttributes DRADeviceCompatibilityGroups
DRAExtendedResource:true DRAFractionalCapacityRange DRAOptionalNodeOperations DRAPartitionableDevicesType
DRAPrioritizedList:true DRAResourceClaimDeviceStatus:true DeclarativeValidationTakeover:false DefaultPodSysctls
DisableCPUQuotaWithExclusiveCPUs:true EmptyDirVolumeMode EtcdRangeStream EvictionRequestAPI
ExcludeAdmissionWebhookVirtualResources GRPCContainerProbeTLS H2CContainerProbe HPAConfigurableTolerance:true
HPAGeneration HPAOptimizedSelectorStore HostnameOverride:true HugepageAwareEviction
InPlacePodVerticalScalingInitContainers:true InPlacePodVerticalScalingMemoryBackedVolumes
InPlacePodVerticalScalingSchedulerPreemption InterPodAffinityHostnameFastPath KubeProxyIPVS
KubeProxyNFTablesLocalhostNodePorts KubeletAllocatedPodsEndpoint NFTablesNetlink NodeControllerLeaseCircuitBreaker
NodeDeclaredFeatures:true NodeLifecycleConditions PLEGOnDemandRelist:true PodGroupPreemptionPolicy
PodLevelResourcesFixDefaulting PodLevelResourcesFixKubeletQOSClass PodReadyToStartContainersCondition:true
RelaxedServiceNameValidation:true SchedulerPreQueueingHints StaleControllerConsistencyHPA
StatefulSetRecreateStrategy VolumeBindMountOptions WatchCacheInitializationPostStartHook:true WatchListCompression
WebhookRoundTripLoadBalancing""",
        "flags of kube-controller-manager": "-concurrent-service-syncs concurrent-disruption-syncs:int",
        "flags of kubelet": """
-application-metrics-count-limit -boot-id-file -container-hints -containerd -containerd-namespace
-enable-load-reader -event-storage-age-limit -event-storage-event-limit -global-housekeeping-interval
-log-cadvisor-usage -machine-id-file -storage-driver-buffer-duration -storage-driver-db -storage-driver-host
-storage-driver-password -storage-driver-secure -storage-driver-table -storage-driver-user""",
        "kubeadm's feature gates": "-NodeLocalCRISocket -PublicKeysECDSA",
    },
    "1.38": {
        "ClusterConfiguration": """
encryptionAlgorithm:=ECDSA-P256|ECDSA-P384|ML-DSA-44|ML-DSA-65|ML-DSA-87|RSA-2048|RSA-3072|RSA-4096""",
        "KubeletConfiguration": """
clientCertificateKeyAlgorithm:=ECDSA-P256|ECDSA-P384|ML-DSA-44|ML-DSA-65|ML-DSA-87|RSA-2048|RSA-3072|RSA-4096
memoryReservationPolicy:=Hard|None|Soft|TieredReservation
serverCertificateKeyAlgorithm:=ECDSA-P256|ECDSA-P384|ML-DSA-44|ML-DSA-65|ML-DSA-87|RSA-2048|RSA-3072|RSA-4096""",
        "MemorySwapConfiguration": "swapBehavior:=LimitedSwap|NoSwap|WorkloadControlledSwap",
        "admission plugins": "AuthorizationConditionsEnforcer",
        "alpha feature gates": """
-AtomicWriteVolumeUserFields -CRIListStreaming -CloudControllerManagerWatchBasedRoutesReconciliation
-CompositePodGroup -ContainerStopSignals -DRAListTypeAttributes -DRANodeAllocatableResources
-DRAOptionalNodeOperations -DefaultPodSysctls -EmptyDirVolumeMode -GRPCContainerProbeTLS -H2CContainerProbe
-InPlacePodVerticalScalingMemoryBackedVolumes -InPlacePodVerticalScalingSchedulerPreemption
-KubeProxyNFTablesLocalhostNodePorts -PodGroupPreemptionPolicy -SchedulerPreQueueingHints -ShardedListAndWatch
-StatefulSetRecreateStrategy -TopologyAwareWorkloadScheduling -WindowsCPUAndMemoryAffinity -WorkloadWithJob
CSIControllerGetNodeInfo CSIGlobalMountReconstruction CgroupNamespacesSupport CgroupOptions
CloudNodeAdditionalLabelsReconciliation ConditionalAuthorization ContainerScopedProbes DRAExtendedResourceCapacity
DRAPreemption DRASharedConsumableCapacity DynamicContainers DynamicNodeLocalEphemeralVolumes
InPlaceNodeResourceResize KubeAPIServerWorkloadsTrust KubeServingCertificatesSigner LeaderElectionRecovery
ManagedFieldsOptOut NetworkIsolatedPods NodeMemoryReservationPolicy PerPodPIDLimit PodFailurePolicyName
RequestCostAggregation SecurityProfileOCI WorkloadControlledSwap WorkloadWithDeployment""",
        "feature gates": """
-AggregatedDiscoveryRemoveBetaType -AllowOverwriteTerminationGracePeriodSeconds -CRDValidationRatcheting
-CustomResourceFieldSelectors -DisableAllocatorDualWrite -DynamicResourceAllocation -ExecProbeTimeout
-InPlacePodVerticalScaling -JobManagedBy -KubeletTracing -MatchLabelKeysInPodAffinity -MultiCIDRServiceAllocator
-NFTablesProxyMode -NodeSwap -PodGroupPreemptionPolicy -PodSchedulingReadiness -PreferSameTrafficDistribution
-RecoverVolumeExpansionFailure -RecursiveReadOnlyMounts -RelaxedEnvironmentVariableValidation
-SeparateTaintEvictionController -ServiceAccountTokenJTI -ServiceAccountTokenNodeBinding
-ServiceAccountTokenNodeBindingValidation -ServiceAccountTokenPodNodeInfo -SupplementalGroupsPolicy -SystemdWatchdog
-WinDSR -WinOverlay -WindowsHostNetwork AllocatorPoolBufferCap AuthorizePodWebsocketUpgradeCreatePermission:true
CSIControllerGetNodeInfo CSIGlobalMountReconstruction CertificateSigningRequestMLDSA CgroupNamespacesSupport
CgroupOptions ClientsAllowConnectionPool ClientsAllowConnectionPoolFailureAvoidance
CloudNodeAdditionalLabelsReconciliation ConditionalAuthorization ConsistentGetFromCache ContainerScopedProbes
DRADeviceBindingConditions:true DRADeviceTaintRules:true DRADeviceTaints:true DRAExtendedResourceCapacity
DRAPartitionableDevices:true DRAPreemption DRASharedConsumableCapacity DynamicContainers
DynamicNodeLocalEphemeralVolumes ExtendWebSocketsToKubelet:true HPAGeneration:true InPlaceNodeResourceResize
InPlacePodLevelResourcesVerticalScaling:true KubeAPIServerWorkloadsTrust KubeServingCertificatesSigner
LeaderElectionRecovery ManagedFieldsOptOut ManagedFieldsOptOutClient NetworkIsolatedPods NodeMemoryReservationPolicy
OpenAPIV2LazyBuild PerPodPIDLimit PodCertificateMLDSA PodCertificateRequest:true PodFailurePolicyName
PodLevelResources:true PodLevelResourcesFixDefaulting:true PodLevelResourcesFixInitContainerLimits
PodLevelResourcesFixKubeletQOSClass:true PortForwardWebsockets:true RequestCostAggregation SecurityProfileOCI
ServiceAccountTokenMLDSA StrictIPCIDRValidation:true TranslateStreamCloseWebsocketRequests:true
WatchCacheStallResume WatchFromStorageWithoutPrevKV WatchList:true WatchListClient:true
WatchListClientConcurrentDecoding WorkloadControlledSwap WorkloadWithDeployment""",
        "flags of kube-apiserver": """
disable-pod-subresources enable-endpoint-load-metrics:bool storage-compression-config watch-cache-max-events:int""",
        "flags of kube-controller-manager": """
cluster-domain concurrent-eviction-request-syncs:int concurrent-imperative-eviction-responder-syncs:int
leader-elect-recovery-deadline:duration service-serving-signer-cert service-serving-signer-key
service-serving-trust-bundle""",
    },
}
"""Release line -> section -> names."""
