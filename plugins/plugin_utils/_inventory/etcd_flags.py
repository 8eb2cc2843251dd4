# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The flags of etcd 3.5 to 3.7 and their value types, from embed/config.go and etcdmain/config.go.

Each entry is `name:type`, with a type from VALUE_TYPES in accepted.py. A flag without a type takes a string.
"""

_FLAG_SPECS = """
advertise-client-urls auth-token auth-token-ttl:int auto-compaction-mode auto-compaction-retention auto-tls:bool
backend-batch-interval:duration backend-batch-limit:int backend-bbolt-freelist-type bcrypt-cost:int
bootstrap-defrag-threshold-megabytes:int cert-file cipher-suites client-cert-allowed-hostname client-cert-auth:bool
client-cert-file client-crl-file client-key-file cluster-active-size cluster-remove-delay cluster-sync-interval
compact-hash-check-time:duration compaction-batch-limit:int compaction-sleep-interval:duration config config-file
corrupt-check-time:duration cors data-dir discovery discovery-cacert discovery-cert discovery-dial-timeout:duration
discovery-endpoints discovery-fallback discovery-insecure-skip-tls-verify:bool discovery-insecure-transport:bool
discovery-keepalive-time:duration discovery-keepalive-timeout:duration discovery-key discovery-password
discovery-proxy discovery-request-timeout:duration discovery-srv discovery-srv-name discovery-token discovery-user
distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate:int
distributed-tracing-service-name downgrade-check-time:duration election-timeout:int enable-distributed-tracing:bool
enable-grpc-gateway:bool enable-log-rotation:bool enable-pprof:bool enable-v2:bool
experimental-bootstrap-defrag-threshold-megabytes:int experimental-compact-hash-check-enabled:bool
experimental-compact-hash-check-time:duration experimental-compaction-batch-limit:int
experimental-compaction-sleep-interval:duration experimental-corrupt-check-time:duration
experimental-distributed-tracing-address experimental-distributed-tracing-instance-id
experimental-distributed-tracing-sampling-rate:int experimental-distributed-tracing-service-name
experimental-downgrade-check-time:duration experimental-enable-distributed-tracing:bool
experimental-enable-lease-checkpoint:bool experimental-enable-lease-checkpoint-persist:bool experimental-enable-v2v3
experimental-initial-corrupt-check:bool experimental-memory-mlock:bool
experimental-peer-skip-client-san-verification:bool experimental-snapshot-catchup-entries:int
experimental-stop-grpc-service-on-defrag:bool experimental-txn-mode-write-with-shared-buffer:bool
experimental-warning-apply-duration:duration experimental-warning-unary-request-duration:duration
experimental-watch-progress-notify-interval:duration feature-gates force force-new-cluster:bool
grpc-keepalive-interval:duration grpc-keepalive-min-time:duration grpc-keepalive-timeout:duration
heartbeat-interval:int host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state
initial-cluster-token initial-election-tick-advance:bool key-file listen-client-http-urls listen-client-urls
listen-metrics-urls listen-peer-urls log-format log-level log-outputs log-rotation-config-json logger
max-concurrent-streams max-learners:int max-request-bytes:int max-result-buffer max-retry-attempts max-snapshots:int
max-txn-ops:int max-wals:int memory-mlock:bool metrics name peer-auto-tls:bool peer-cert-allowed-cn
peer-cert-allowed-hostname peer-cert-file peer-client-cert-auth:bool peer-client-cert-file peer-client-key-file
peer-crl-file peer-election-timeout peer-heartbeat-interval peer-key-file peer-skip-client-san-verification:bool
peer-trusted-ca-file pre-vote:bool proxy proxy-dial-timeout:int proxy-failure-wait:int proxy-read-timeout:int
proxy-refresh-interval:int proxy-write-timeout:int quota-backend-bytes:int raft-read-timeout:duration
raft-write-timeout:duration retry-interval self-signed-cert-validity:int snapshot snapshot-catchup-entries:int
snapshot-count:int socket-reuse-address:bool socket-reuse-port:bool strict-reconfig-check:bool tls-max-version
tls-min-version trusted-ca-file unsafe-no-fsync:bool v v2-deprecation version:bool vv wal-dir
warning-apply-duration:duration warning-unary-request-duration:duration watch-progress-notify-interval:duration
"""

FLAGS = dict(spec.partition(":")[::2] for spec in _FLAG_SPECS.split())
"""The value type of each flag, as defined in accepted.py. Removed flags are listed in _checks/etcd.py."""
