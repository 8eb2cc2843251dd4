# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan that cluster_plan returns. Roles read `Plan` as `quorum_plan`, and their `HostPlan` as `quorum_host`.

The comment after each field is its documentation.
"""

from typing import TypedDict


class EtcdMember(TypedDict):
    """A member of external etcd."""

    host: str  # Inventory hostname.
    name: str  # Member name.
    address: str  # IP address, empty if unknown.
    client_url: str  # Client URL.
    peer_url: str  # Peer URL.


class Etcd(TypedDict):
    """The etcd cluster."""

    external: bool  # Whether etcd is external rather than stacked.
    version: str  # Version of external etcd and of the etcd tools.
    members: list[EtcdMember]  # The hosts in the group `etcd`.
    endpoints: list[str]  # Client URLs of external etcd.
    quota_bytes: int  # The storage quota that the inventory specifies.
    expose_metrics: bool  # Whether members serve metrics on all addresses.
    snapshot_hosts: list[str]  # Hosts that need or have a snapshot timer.


class EtcdUpgrade(TypedDict):
    """What C(upgrade.yml) does to stacked etcd before it runs kubeadm."""

    intermediate_tag: str  # Image tag of the patch release that etcd requires first, empty for none.
    intermediate_hosts: list[str]  # Control planes that lack that release.
    tag: str  # Image tag after the upgrade.
    hosts: list[str]  # Control planes that get it without kubeadm.
    store: bool  # Whether the tag in the stored ClusterConfiguration changes.
    stored_tag: str  # Its new value, empty for none.
    lines: list[str]  # These steps as text.


class Backend(TypedDict):
    """An API server behind haproxy."""

    name: str  # Node name.
    address: str  # Node IP, empty if unknown.
    port: int  # API server port.


class VipHost(TypedDict):
    """The keepalived settings of one load balancer."""

    vip_interface: str  # Interface that gets the virtual IP.
    vip_prefix: int  # Prefix length of the virtual IP.
    priority: int  # VRRP priority.
    address: str  # Source address of VRRP packets.
    peers: list[str]  # Addresses of the other load balancers.


class Listeners(TypedDict):
    """The ports and virtual IPs of one load balancer."""

    binds: list[str]  # haproxy's bind addresses.
    addresses: list[str]  # keepalived's virtual IPs.


class LoadBalancer(TypedDict):
    """The haproxy and keepalived settings."""

    hosts: list[str]  # Hosts that run haproxy.
    drained_on: list[str]  # Those on which an API server is drained before it restarts.
    backends: list[Backend]  # The API servers.
    bind_address: str  # Address that haproxy listens on. If empty, it listens on all addresses.
    bind_port: int  # Port that haproxy listens on.
    vip: str  # Virtual IP, empty if there is none.
    vip_router_id: int  # VRRP router ID.
    vip_hosts: dict[str, VipHost]  # keepalived settings, by host.
    before: dict[str, Listeners]  # Old listeners that stay until the endpoint has moved, by host.
    unneeded: dict[str, list[str]]  # Services that only an old endpoint needed, by host.


class Versions(TypedDict):
    """Component versions. Those that kubeadm chooses are empty for an unknown Kubernetes release."""

    kubernetes: str  # Kubernetes version, without the `v`.
    minor: str  # Kubernetes minor version, such as `1.37`.
    flannel: str  # flannel version.
    flannel_cni_plugin_image: str  # Image of flannel's CNI plugin.
    calico: str  # Calico version.
    cilium: str  # Cilium version.
    helm: str  # Helm version.
    kustomize: str  # Kustomize version.
    addon_images: dict[str, object]  # The add-on images that replace the defaults, by repository.
    etcd: str  # Image tag of stacked etcd.
    coredns: str  # Image tag of CoreDNS.
    pause: str  # Image tag of pause.
    sandbox_image: str  # Full name of the pause image.


class Images(TypedDict):
    """The images that nodes pull before kubeadm runs."""

    control_plane: list[str]  # Images for control planes.
    worker: list[str]  # Images for workers.


class Node(TypedDict, total=False):
    """The desired state of a Node object, as input for the kube_node module."""

    name: str  # Node name.
    labels: dict[str, str | None]  # Labels from the inventory. Null removes the label of a runtime.
    taints: list[dict[str, object]]  # Taints from the inventory.
    control_plane_taint: bool  # Whether a control plane is tainted. Not set for workers.


class Renewal(TypedDict):
    schedule: str  # Empty if there is no timer.
    days: int  # Certificates with fewer days left are renewed.
    validity: str  # The certificateValidityPeriod of the inventory, or else of the cluster.
    algorithm: str  # The encryptionAlgorithm, likewise.


class Handover(TypedDict, total=False):
    """The final steps that a run needs."""

    nodes: list[Node]  # Nodes whose labels or taints differ from the inventory.
    tokens: bool  # Whether there may be bootstrap tokens to delete.
    admin: str  # Fingerprint of the admin kubeconfig, used to skip the fetch if the local copy is up to date.
    changed: list[str]  # Nodes that this run reconfigures, which must then send a new heartbeat.


class Kubespray(TypedDict, total=False):
    """What a backup needs to know about a cluster that kubespray manages."""

    cluster_name: str  # The name in the inventory, or else in the cluster.
    etcdutl_version: str  # The version to install if the host has no usable etcdutl.


class Repair(TypedDict):
    """Options of kubeadm_repair."""

    unmanaged_network: bool  # Whether the user manages the CNI, which may replace kube-proxy.
    joins: bool  # Whether a node joins in this run.
    version: str  # The version to store if `kubeadm-config` is out of date, as after a restore; otherwise empty.
    upgrade_addons: bool  # Whether CoreDNS and kube-proxy are upgraded to that version.


class Upgrade(TypedDict):
    """What upgrade.yml does, and the cluster's upgrade trial."""

    action: str  # `upgrade`, or only in upgrade.yml `trial`, `rollback`, `commit` or `downgrade`.
    current: str  # The cluster's version, or its version before the trial. Empty if it is unknown.
    trial: dict[str, object]  # The record of the trial, empty if there is none.
    refuses_removed_apis: bool  # Whether the run starts a minor upgrade without `kube_allow_removed_apis`.
    hosts: list[str]  # The control planes that a trial or a rollback has yet to change, broken ones first.
    interrupted: list[str]  # The control planes on which the upgrade to this version has begun, and is not verified.


class Corrections(TypedDict):
    """The settings that upgrade.yml takes from the inventory, after it has failed on a node."""

    documents: list[dict[str, object]]  # The configuration to store in the cluster, empty if it stays.
    kubelets: dict[str, dict[str, object]]  # The `flags` and the `patch` of each kubelet whose own settings change.
    names: list[str]  # The settings that change.


class OperatingSystem(TypedDict, total=False):
    """Fields of /etc/os-release."""

    id: str  # Distribution, such as `debian`.
    codename: str  # Release codename, or the major version on the Red Hat family.
    family: str  # `debian` or `redhat`.


class Package(TypedDict):
    """An operating system package."""

    name: str  # Package name.


class HostFiles(TypedDict):
    """Files that the host role manages."""

    files: list[dict[str, str]]  # Files to write, as for host_config.
    absent: list[str]  # Paths to remove.


class Probes(TypedDict, total=False):
    """The health checks of a host during a rollout."""

    load_balancer: bool  # Whether the host runs haproxy.
    node_name: str  # The node that must be Ready.
    services: list[str]  # Cluster IPs and ports that the node must reach.
    api_server: str  # The host's API server, as `host:port`.
    api_server_peers: list[str]  # The other API servers.
    load_balancer_peers: list[str]  # The other load balancers.


class HostRollout(TypedDict):
    """How changed host settings are rolled out to one host."""

    step: str  # `none`, `stage` or `apply`.
    tier: str  # `worker` or `server`, empty if the host is not yet a running node or load balancer.
    probes: Probes  # Health checks of the host.
    keeps_runtime: bool  # Whether containerd's configuration is left unchanged.
    vip_peers: list[str]  # `host:port` of the other load balancers, except those known not to run keepalived.


class Encryption(TypedDict):
    """The remaining steps of the encryption of Secrets."""

    encrypt: bool  # Whether Secrets are to be stored encrypted with the generated key.
    source: str  # The control plane that has or generates the key, empty if the cluster needs none.
    generate: bool  # Whether the key must be generated.
    copy_to: list[str]  # Control planes that need a copy of the key.
    finish: str  # The last step of kube_encryption, `rewrite` or `record`. Empty if none is needed.


class PodSecurity(TypedDict):
    """The default Pod Security level."""

    level: str  # The level, if this run starts to enforce it in a running cluster.
    exempt: list[str]  # Namespaces to which it does not apply.


class Dns(TypedDict):
    """The settings of CoreDNS."""

    corefile: str  # The Corefile, empty if it is unmanaged.
    replicas: int  # Number of pods, 0 if it is unmanaged.
    resources: dict[str, dict[str, str]]  # Requests and limits, empty if they are unmanaged.
    budget: bool  # Whether CoreDNS is to have a PodDisruptionBudget.


class TrialJoin(TypedDict, total=False):
    """The upgrade trial that a control plane joins."""

    record: dict[str, object]  # The record that the other control planes have.
    images: dict[str, str]  # The image of each component.


class HostPlan(TypedDict):
    """The plan for one host."""

    node_name: str  # Name of the Node object.
    node_ip: str  # First node IP, empty if unknown.
    node_ips: list[str]  # Node IPs, one for each IP family.
    roles: list[str]  # One or more of `control_plane`, `worker`, `load_balancer` and `etcd`.
    is_node: bool  # Whether the host is a control plane or a worker.
    sets_up_node: bool  # Whether the run manages packages, kernel and container runtime. A repair skips intact nodes.
    localhost_port: int  # haproxy's additional port on 127.0.0.1, or 0.
    has_load_balancer: bool  # Whether the host runs haproxy.
    state: str  # Progress of kubeadm, `none`, `partial`, `complete` or `unknown`.
    action: str  # `init`, `join_control_plane`, `join_worker`, `change_control_plane`, `change_worker`, `none`.
    groups: list[str]  # Marks from which `_plan/steps.py` fills the groups of the plays.
    clean: bool  # Whether to clean up an incomplete init or join first.
    must_rejoin: bool  # Whether the inventory asks for another role or node name than the host has joined with.
    forget_member: bool  # Whether to remove a stale etcd member of this name first.
    schedulable: bool  # Whether workloads can be scheduled on the host.
    version: str  # Kubelet version if it is older than the cluster's, otherwise empty.
    kubeadm_version: str  # Version of the installed kubeadm, empty if unknown.
    os: OperatingSystem  # Operating system, empty for an unreachable host.
    router_interfaces: list[str]  # Interfaces that rely on IPv6 router advertisements.
    cni_modules: list[str]  # Kernel modules that a new node loads for the CNI plugin.
    network_managers: list[str]  # Services that must leave the pod network alone.
    packages: list[Package]  # Additional packages to install.
    containerd_version: str  # Version pattern that overrides the default of kube_containerd_version, or empty.
    allow_downgrade: bool  # Whether packages may be downgraded.
    sysctls: dict[str, int]  # Additional kernel parameters.
    baseline: list[str]  # The steps of host_baseline that the host needs.
    firewall: dict[str, object]  # Options of host_firewall: the tunnel filter and any ports to open.
    runtimes: dict[str, dict[str, object]]  # containerd's tables of additional runtimes, by name.
    unmanaged_runtime: bool  # Whether the package and configuration of the container runtime are left as they are.
    adopts_runtime: bool  # Whether that runtime is replaced when the node is drained.
    moves_endpoint: bool  # Whether the user's static pods can move the endpoint's address away from this host.
    keeps_node: bool  # Whether only the node's etcd member has to be replaced.
    unusable_member: bool  # Whether its etcd member serves no reads, and may be replaced.
    rebuild: dict[str, object]  # To rebuild a joined node, its `documents`, and whether the cluster `has_api`.
    containerd_snapshotter: str  # containerd's current snapshotter, unless it is the default or in the inventory.
    containerd_directories: dict[str, str]  # containerd's current `root` and `state`, unless they are the defaults.
    mount_guards: list[dict[str, str]]  # Drop-ins that require the data disks, as files for host_config.
    kubelet_patch: dict[str, object]  # Kubelet settings that override those of the cluster.
    files: HostFiles  # The patch of a new node, and the drop-ins for graceful shutdown and automatic updates.
    etcd_directory: str  # Where the host's external etcd member has its data, empty if it has none.
    service_route: str  # The systemd unit that routes the Service CIDR, empty if the node has a default route.
    images: list[str]  # Images that the host needs.
    missing_images: list[str]  # Images that the host still has to pull.
    trial: TrialJoin  # Empty unless this control plane joins an upgrade trial.
    rollout: HostRollout  # How changed host settings are rolled out.
    documents: list[dict[str, object]]  # kubeadm configuration for the action.
    added_kubelet_args: list[dict[str, object]]  # Kubelet flags in addition to kube_kubelet_extra_args.
    file_permissions: bool  # Whether the hardening profile restricts the permissions of files.
    no_proxy: str  # Value of `no_proxy`, empty without an HTTP proxy.


class Plan(TypedDict):
    """The plan for the cluster."""

    first_control_plane: str  # The control plane from which the playbooks query and change the cluster.
    initialized: bool  # Whether a cluster exists.
    is_new: bool  # Whether all control planes are without cluster state, including restored data.
    can_check_cluster: bool  # Whether check mode can query the cluster.
    repair_only: bool  # Whether cluster.yml only repairs hosts, and postpones all changes.
    rotation: dict[str, object]  # For joins during a key rotation, the `journal` and the `sources` of the keys.
    restore_only: bool  # Whether restore.yml skips cluster.yml because a setting is invalid.
    restore_keep_etcd: bool  # `kube_restore_keep_etcd`, for play keywords, which cannot read a host's settings.
    unreachable: list[str]  # Hosts that were queried, but reported no facts. No task is delegated to them.
    upgrade: Upgrade  # The kind of upgrade, and the state of a trial.
    corrections: Corrections  # Settings that a failed upgrade takes from the inventory.
    stop: dict[str, object]  # The `epoch` and the local `time` of `kube_stop_after`, empty without it.
    upgrade_batch: str  # `kube_upgrade_batch`, for play keywords.
    zones: dict[str, str]  # The zone of each host whose Node has one.
    repair: Repair  # Options for restoring deleted kubeadm objects.
    endpoint: str  # API endpoint, as `host:port`.
    endpoint_kind: str  # `user`, `vip`, `load_balancer`, `local` or `direct`.
    former_endpoints: list[str]  # Old API endpoints that the cluster still refers to.
    renewal: Renewal  # Settings of the certificate renewal timer.
    admin_endpoint: str  # API endpoint in the admin kubeconfig.
    kubeconfig_hints: list[str]  # Advice for the summary, if clients may be unable to reach that endpoint.
    admin_host: str  # The control plane from which the admin kubeconfig is fetched.
    api_server_sans: list[str]  # Additional SANs of the API server certificates.
    configuration: list[dict[str, object]]  # kubeadm configuration that all nodes share.
    ca_cert_hash: str | None  # SHA-256 of the cluster CA's public key, null without a cluster.
    related_ca_hashes: list[str]  # Hashes of the cluster CA and of all CAs that rotations have replaced.
    images: Images  # Images that are pulled before kubeadm runs.
    load_balancer: LoadBalancer  # haproxy and keepalived settings.
    firewall_sources: dict[str, list[str]]  # The addresses that firewalls allow, by host group.
    flannel_interface: str  # flannel's `--iface`, empty for the interface of the default route.
    network_policies: list[bool]  # Whether each rollout of flannel enforces them. Empty to keep what the cluster has.
    flannel_selector: dict[str, str]  # Selector of the existing flannel DaemonSet.
    flannel_legacy_mtu: int | None  # flannel's MTU, if it is not derived from the MTU of pods. Null if unknown.
    calico_autodetection: str  # Calico's `IP_AUTODETECTION_METHOD`.
    has_pod_network: bool  # Whether a CNI plugin runs as a DaemonSet.
    cni_daemon_set: str  # Its namespace/name, whoever installed it.
    backup_name: str  # The cluster's own name, if backup.yml runs without `kube_cluster_name`.
    backup_member: str  # The host whose etcd data backup.yml saves after a loss of quorum, empty for none.
    backup_deleted_with: str  # What the only copy of backup.yml's backup outside the cluster does not outlive.
    kubespray: Kubespray  # Empty unless kubespray manages the first control plane.
    dns: Dns  # CoreDNS settings.
    manifests: list[str]  # Paths of the user's manifests on the controller.
    cloud_provider: bool  # Whether a cloud-controller-manager must initialize the nodes.
    etcd: Etcd  # etcd topology, version and members.
    etcd_upgrade: EtcdUpgrade  # The upgrade of stacked etcd.
    versions: Versions  # Component versions.
    nodes: list[Node]  # Labels and taints of the nodes that this run reached.
    runtime_classes: list[str] | None  # Names of all RuntimeClasses, null if none has to change.
    left_to_hand_over: Handover  # Final steps that are needed. Empty unless the purpose is `build`.
    kubelets: dict[str, list[str]]  # IPs allowed in kubelet serving certificates, by node name.
    control_planes_take_pods: bool  # Whether workloads can be scheduled on any control plane.
    hosts: dict[str, HostPlan]  # The plan for each host, by inventory hostname.
    rollout_order: list[str]  # Running nodes and load balancers, in the order in which host settings are applied.
    changes: dict[str, list[str]]  # Components whose configuration differs from the inventory, by host.
    change_order: list[str]  # Control planes, in the order in which they are reconfigured.
    restart_order: list[str]  # All control planes. One that holds the address of the user's endpoint is last.
    file_sources: list[str]  # The control planes whose unmanaged static pods and files are backed up and copied.
    kubelet_canary: list[str]  # Nodes that get new kubelet settings before any static pod changes, in order.
    files: list[dict[str, object]]  # Generated control plane files. The user's are not listed, as they may be secret.
    encryption: Encryption  # Remaining steps of the encryption of Secrets.
    pod_security: PodSecurity  # Default Pod Security level.
    postponed: list[str]  # Hosts not changed because a control plane is being replaced or `--limit` has none.
