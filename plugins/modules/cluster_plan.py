# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
short_description: Run preflight checks and plan the changes for each host
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Reads the inventory and each host's result of M(quorum.kubernetes.kubeadm_info), registered as
    C(__preflight_info).
  - Checks the hosts (operating system, memory, clocks, ports, addresses). If a cluster exists, checks that the
    inventory changes no immutable setting. Prints every error and warning as one line, as
    M(quorum.kubernetes.validate_inventory) does.
  - Returns the plan for the rest of the playbook. Does not connect to any host.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  purpose:
    description:
      - The playbook's operation, which selects the checks. V(build) adds hosts to the cluster, V(upgrade) changes
        its version, V(restore) restores a backup, V(maintain) does none of these.
    type: str
    choices: [build, upgrade, maintain, restore]
    default: build
"""

EXAMPLES = r"""
- name: Plan the changes for each host
  quorum.kubernetes.cluster_plan:
  run_once: true
  register: __preflight_plan
"""

RETURN = r"""
findings:
  description: The warnings, one line each. An error fails the task.
  returned: success
  type: list
  elements: str
allowed:
  description: Errors that a C(kube_allow_*) variable allows, one line each.
  returned: success
  type: list
  elements: str
bundle:
  description: What each host needs from the air-gap bundle, as input for M(quorum.kubernetes.host_bundle).
  returned: success, if C(kube_bundle) is set
  type: dict
restore:
  description: The hosts of each phase of C(restore.yml). Only that playbook may rely on its keys.
  returned: success, if O(purpose=restore)
  type: dict
plan:
  description: The cluster-wide settings and the plan for each host. Roles read it as C(quorum_plan).
  returned: success
  type: dict
  contains:  # written by `make docs` from plugin_utils/_plan/model.py; do not edit
    first_control_plane: {type: str, description: "The control plane from which the playbooks query and change the
      cluster."}
    initialized: {type: bool, description: "Whether a cluster exists."}
    is_new: {type: bool, description: "Whether all control planes are without cluster state, including restored data."}
    can_check_cluster: {type: bool, description: "Whether check mode can query the cluster."}
    repair_only: {type: bool, description: "Whether cluster.yml only repairs hosts, and postpones all changes."}
    rotation: {type: dict, description: "For joins during a key rotation, the C(journal) and the C(sources) of the
      keys."}
    restore_only: {type: bool, description: "Whether restore.yml skips cluster.yml because a setting is invalid."}
    restore_keep_etcd: {type: bool, description: "C(kube_restore_keep_etcd), for play keywords, which cannot read a
      host's settings."}
    unreachable: {type: list, elements: str, description: "Hosts that were queried, but reported no facts. No task is
      delegated to them."}
    upgrade:
      type: dict
      description: "The kind of upgrade, and the state of a trial."
      contains:
        action: {type: str, description: "V(upgrade), or only in upgrade.yml V(trial), V(rollback), V(commit) or
          V(downgrade)."}
        current: {type: str, description: "The cluster's version, or its version before the trial. Empty if it is
          unknown."}
        trial: {type: dict, description: "The record of the trial, empty if there is none."}
        refuses_removed_apis: {type: bool, description: "Whether the run starts a minor upgrade without
          C(kube_allow_removed_apis)."}
        hosts: {type: list, elements: str, description: "The control planes that a trial or a rollback has yet to
          change, broken ones first."}
        interrupted: {type: list, elements: str, description: "The control planes on which the upgrade to this version
          has begun, and is not verified."}
    corrections:
      type: dict
      description: "Settings that a failed upgrade takes from the inventory."
      contains:
        documents: {type: list, elements: dict, description: "The configuration to store in the cluster, empty if it
          stays."}
        kubelets: {type: dict, description: "The C(flags) and the C(patch) of each kubelet whose own settings change."}
        names: {type: list, elements: str, description: "The settings that change."}
    stop: {type: dict, description: "The C(epoch) and the local C(time) of C(kube_stop_after), empty without it."}
    upgrade_batch: {type: str, description: "C(kube_upgrade_batch), for play keywords."}
    zones: {type: dict, description: "The zone of each host whose Node has one."}
    own_variables: {type: list, elements: str, description: "The names that C(kube_own_variables) lists on any host."}
    repair:
      type: dict
      description: "Options for restoring deleted kubeadm objects."
      contains:
        unmanaged_network: {type: bool, description: "Whether the user manages the CNI, which may replace kube-proxy."}
        joins: {type: bool, description: "Whether a node joins in this run."}
        version: {type: str, description: "The version to store if C(kubeadm-config) is out of date, as after a restore;
          otherwise empty."}
        upgrade_addons: {type: bool, description: "Whether CoreDNS and kube-proxy are upgraded to that version."}
    endpoint: {type: str, description: "API endpoint, as C(host:port)."}
    endpoint_kind: {type: str, description: "V(user), V(vip), V(load_balancer), V(local) or V(direct)."}
    former_endpoints: {type: list, elements: str, description: "Old API endpoints that the cluster still refers to."}
    renewal:
      type: dict
      description: "Settings of the certificate renewal timer."
      contains:
        schedule: {type: str, description: "Empty if there is no timer."}
        days: {type: int, description: "Certificates with fewer days left are renewed."}
        validity: {type: str, description: "The certificateValidityPeriod of the inventory, or else of the cluster."}
        algorithm: {type: str, description: "The encryptionAlgorithm, likewise."}
    admin_endpoint: {type: str, description: "API endpoint in the admin kubeconfig."}
    kubeconfig_hints: {type: list, elements: str, description: "Advice for the summary, if clients may be unable to
      reach that endpoint."}
    admin_host: {type: str, description: "The control plane from which the admin kubeconfig is fetched."}
    api_server_sans: {type: list, elements: str, description: "Additional SANs of the API server certificates."}
    configuration: {type: list, elements: dict, description: "kubeadm configuration that all nodes share."}
    ca_cert_hash: {type: str, description: "SHA-256 of the cluster CA's public key, null without a cluster."}
    related_ca_hashes: {type: list, elements: str, description: "Hashes of the cluster CA and of all CAs that rotations
      have replaced."}
    images:
      type: dict
      description: "Images that are pulled before kubeadm runs."
      contains:
        control_plane: {type: list, elements: str, description: "Images for control planes."}
        worker: {type: list, elements: str, description: "Images for workers."}
    load_balancer:
      type: dict
      description: "haproxy and keepalived settings."
      contains:
        hosts: {type: list, elements: str, description: "Hosts that run haproxy."}
        drained_on: {type: list, elements: str, description: "Those on which an API server is drained before it
          restarts."}
        backends:
          type: list
          elements: dict
          description: "The API servers."
          contains:
            name: {type: str, description: "Node name."}
            address: {type: str, description: "Node IP, empty if unknown."}
            port: {type: int, description: "API server port."}
        bind_address: {type: str, description: "Address that haproxy listens on. If empty, it listens on all
          addresses."}
        bind_port: {type: int, description: "Port that haproxy listens on."}
        vip: {type: str, description: "Virtual IP, empty if there is none."}
        vip_router_id: {type: int, description: "VRRP router ID."}
        vip_hosts:
          type: dict
          description: "keepalived settings, by host."
          contains:
            vip_interface: {type: str, description: "Interface that gets the virtual IP."}
            vip_prefix: {type: int, description: "Prefix length of the virtual IP."}
            priority: {type: int, description: "VRRP priority."}
            address: {type: str, description: "Source address of VRRP packets."}
            peers: {type: list, elements: str, description: "Addresses of the other load balancers."}
        before:
          type: dict
          description: "Old listeners that stay until the endpoint has moved, by host."
          contains:
            binds: {type: list, elements: str, description: "haproxy's bind addresses."}
            addresses: {type: list, elements: str, description: "keepalived's virtual IPs."}
        unneeded: {type: dict, description: "Services that only an old endpoint needed, by host."}
    firewall_sources: {type: dict, description: "The addresses that firewalls allow, by host group."}
    flannel_interface: {type: str, description: "flannel's C(--iface), empty for the interface of the default route."}
    network_policies: {type: list, elements: bool, description: "Whether each rollout of flannel enforces them. Empty to
      keep what the cluster has."}
    flannel_selector: {type: dict, description: "Selector of the existing flannel DaemonSet."}
    flannel_legacy_mtu: {type: int, description: "flannel's MTU, if it is not derived from the MTU of pods. Null if
      unknown."}
    calico_autodetection: {type: str, description: "Calico's C(IP_AUTODETECTION_METHOD)."}
    has_pod_network: {type: bool, description: "Whether a CNI plugin runs as a DaemonSet."}
    cni_daemon_set: {type: str, description: "Its namespace/name, whoever installed it."}
    backup_name: {type: str, description: "The cluster's own name, if backup.yml runs without C(kube_cluster_name)."}
    backup_deleted_with: {type: str, description: "What the only copy of backup.yml's backup outside the cluster does
      not outlive."}
    kubespray:
      type: dict
      description: "Empty unless kubespray manages the first control plane."
      contains:
        cluster_name: {type: str, description: "The name in the inventory, or else in the cluster."}
        etcdutl_version: {type: str, description: "The version to install if the host has no usable etcdutl."}
    dns:
      type: dict
      description: "CoreDNS settings."
      contains:
        corefile: {type: str, description: "The Corefile, empty if it is unmanaged."}
        replicas: {type: int, description: "Number of pods, 0 if it is unmanaged."}
        resources: {type: dict, description: "Requests and limits, empty if they are unmanaged."}
        budget: {type: bool, description: "Whether CoreDNS is to have a PodDisruptionBudget."}
    manifests: {type: list, elements: str, description: "Paths of the user's manifests on the controller."}
    cloud_provider: {type: bool, description: "Whether a cloud-controller-manager must initialize the nodes."}
    etcd:
      type: dict
      description: "etcd topology, version and members."
      contains:
        external: {type: bool, description: "Whether etcd is external rather than stacked."}
        version: {type: str, description: "Version of external etcd and of the etcd tools."}
        members:
          type: list
          elements: dict
          description: "The hosts in the group C(etcd)."
          contains:
            host: {type: str, description: "Inventory hostname."}
            name: {type: str, description: "Member name."}
            address: {type: str, description: "IP address, empty if unknown."}
            client_url: {type: str, description: "Client URL."}
            peer_url: {type: str, description: "Peer URL."}
        endpoints: {type: list, elements: str, description: "Client URLs of external etcd."}
        quota_bytes: {type: int, description: "The storage quota that the inventory specifies."}
        expose_metrics: {type: bool, description: "Whether members serve metrics on all addresses."}
        snapshot_hosts: {type: list, elements: str, description: "Hosts that need or have a snapshot timer."}
    etcd_upgrade:
      type: dict
      description: "The upgrade of stacked etcd."
      contains:
        intermediate_tag: {type: str, description: "Image tag of the patch release that etcd requires first, empty for
          none."}
        intermediate_hosts: {type: list, elements: str, description: "Control planes that lack that release."}
        tag: {type: str, description: "Image tag after the upgrade."}
        hosts: {type: list, elements: str, description: "Control planes that get it without kubeadm."}
        store: {type: bool, description: "Whether the tag in the stored ClusterConfiguration changes."}
        stored_tag: {type: str, description: "Its new value, empty for none."}
        lines: {type: list, elements: str, description: "These steps as text."}
    versions:
      type: dict
      description: "Component versions."
      contains:
        kubernetes: {type: str, description: "Kubernetes version, without the C(v)."}
        minor: {type: str, description: "Kubernetes minor version, such as C(1.37)."}
        flannel: {type: str, description: "flannel version."}
        flannel_cni_plugin_image: {type: str, description: "Image of flannel's CNI plugin."}
        calico: {type: str, description: "Calico version."}
        cilium: {type: str, description: "Cilium version."}
        helm: {type: str, description: "Helm version."}
        kustomize: {type: str, description: "Kustomize version."}
        addon_images: {type: dict, description: "The add-on images that replace the defaults, by repository."}
        etcd: {type: str, description: "Image tag of stacked etcd."}
        coredns: {type: str, description: "Image tag of CoreDNS."}
        pause: {type: str, description: "Image tag of pause."}
        sandbox_image: {type: str, description: "Full name of the pause image."}
    nodes:
      type: list
      elements: dict
      description: "Labels and taints of the nodes that this run reached."
      contains:
        name: {type: str, description: "Node name."}
        labels: {type: dict, description: "Labels from the inventory. Null removes the label of a runtime."}
        taints: {type: list, elements: dict, description: "Taints from the inventory."}
        control_plane_taint: {type: bool, description: "Whether a control plane is tainted. Not set for workers."}
    runtime_classes: {type: list, description: "Names of all RuntimeClasses, null if none has to change."}
    left_to_hand_over:
      type: dict
      description: "Final steps that are needed. Empty unless the purpose is V(build)."
      contains:
        nodes:
          type: list
          elements: dict
          description: "Nodes whose labels or taints differ from the inventory."
          contains:
            name: {type: str, description: "Node name."}
            labels: {type: dict, description: "Labels from the inventory. Null removes the label of a runtime."}
            taints: {type: list, elements: dict, description: "Taints from the inventory."}
            control_plane_taint: {type: bool, description: "Whether a control plane is tainted. Not set for workers."}
        tokens: {type: bool, description: "Whether there may be bootstrap tokens to delete."}
        admin: {type: str, description: "Fingerprint of the admin kubeconfig, used to skip the fetch if the local copy
          is up to date."}
        changed: {type: list, elements: str, description: "Nodes that this run reconfigures, which must then send a new
          heartbeat."}
    kubelets: {type: dict, description: "IPs allowed in kubelet serving certificates, by node name."}
    control_planes_take_pods: {type: bool, description: "Whether workloads can be scheduled on any control plane."}
    hosts:
      type: dict
      description: "The plan for each host, by inventory hostname."
      contains:
        node_name: {type: str, description: "Name of the Node object."}
        node_ip: {type: str, description: "First node IP, empty if unknown."}
        node_ips: {type: list, elements: str, description: "Node IPs, one for each IP family."}
        roles: {type: list, elements: str, description: "One or more of V(control_plane), V(worker), V(load_balancer)
          and V(etcd)."}
        is_node: {type: bool, description: "Whether the host is a control plane or a worker."}
        sets_up_node: {type: bool, description: "Whether the run manages packages, kernel and container runtime. A
          repair skips intact nodes."}
        localhost_port: {type: int, description: "haproxy's additional port on 127.0.0.1, or 0."}
        has_load_balancer: {type: bool, description: "Whether the host runs haproxy."}
        state: {type: str, description: "Progress of kubeadm, V(none), V(partial), V(complete) or V(unknown)."}
        action: {type: str, description: "V(init), V(join_control_plane), V(join_worker), V(change_control_plane),
          V(change_worker), V(none)."}
        groups: {type: list, elements: str, description: "The C(quorum_*) groups by which later plays select the host."}
        clean: {type: bool, description: "Whether to clean up an incomplete init or join first."}
        must_rejoin: {type: bool, description: "Whether the inventory asks for another role or node name than the host
          has joined with."}
        forget_member: {type: bool, description: "Whether to remove a stale etcd member of this name first."}
        schedulable: {type: bool, description: "Whether workloads can be scheduled on the host."}
        version: {type: str, description: "Kubelet version if it is older than the cluster's, otherwise empty."}
        kubeadm_version: {type: str, description: "Version of the installed kubeadm, empty if unknown."}
        os:
          type: dict
          description: "Operating system, empty for an unreachable host."
          contains:
            id: {type: str, description: "Distribution, such as C(debian)."}
            codename: {type: str, description: "Release codename, or the major version on the Red Hat family."}
            family: {type: str, description: "C(debian) or C(redhat)."}
        router_interfaces: {type: list, elements: str, description: "Interfaces that rely on IPv6 router
          advertisements."}
        cni_modules: {type: list, elements: str, description: "Kernel modules that a new node loads for the CNI
          plugin."}
        network_managers: {type: list, elements: str, description: "Services that must leave the pod network alone."}
        packages:
          type: list
          elements: dict
          description: "Additional packages to install."
          contains:
            name: {type: str, description: "Package name."}
        containerd_version: {type: str, description: "Version pattern that overrides the default of
          kube_containerd_version, or empty."}
        allow_downgrade: {type: bool, description: "Whether packages may be downgraded."}
        sysctls: {type: dict, description: "Additional kernel parameters."}
        baseline: {type: list, elements: str, description: "The steps of host_baseline that the host needs."}
        firewall: {type: dict, description: "Options of host_firewall: the tunnel filter and any ports to open."}
        runtimes: {type: dict, description: "containerd's tables of additional runtimes, by name."}
        unmanaged_runtime: {type: bool, description: "Whether the package and configuration of the container runtime are
          left as they are."}
        adopts_runtime: {type: bool, description: "Whether that runtime is replaced when the node is drained."}
        moves_endpoint: {type: bool, description: "Whether the user's static pods can move the endpoint's address away
          from this host."}
        keeps_node: {type: bool, description: "Whether only the node's etcd member has to be replaced."}
        unusable_member: {type: bool, description: "Whether its etcd member serves no reads, and may be replaced."}
        rebuild: {type: dict, description: "To rebuild a joined node, its C(documents), and whether the cluster
          C(has_api)."}
        containerd_snapshotter: {type: str, description: "containerd's current snapshotter, unless it is the default or
          in the inventory."}
        containerd_directories: {type: dict, description: "containerd's current C(root) and C(state), unless they are
          the defaults."}
        mount_guards: {type: list, elements: dict, description: "Drop-ins that require the data disks, as files for
          host_config."}
        kubelet_patch: {type: dict, description: "Kubelet settings that override those of the cluster."}
        files:
          type: dict
          description: "The patch of a new node, and the drop-ins for graceful shutdown and automatic updates."
          contains:
            files: {type: list, elements: dict, description: "Files to write, as for host_config."}
            absent: {type: list, elements: str, description: "Paths to remove."}
        etcd_directory: {type: str, description: "Where the host's external etcd member has its data, empty if it has
          none."}
        service_route: {type: str, description: "The systemd unit that routes the Service CIDR, empty if the node has a
          default route."}
        images: {type: list, elements: str, description: "Images that the host needs."}
        missing_images: {type: list, elements: str, description: "Images that the host still has to pull."}
        trial:
          type: dict
          description: "Empty unless this control plane joins an upgrade trial."
          contains:
            record: {type: dict, description: "The record that the other control planes have."}
            images: {type: dict, description: "The image of each component."}
        rollout:
          type: dict
          description: "How changed host settings are rolled out."
          contains:
            step: {type: str, description: "V(none), V(stage) or V(apply)."}
            tier: {type: str, description: "V(worker) or V(server), empty if the host is not yet a running node or load
              balancer."}
            probes:
              type: dict
              description: "Health checks of the host."
              contains:
                load_balancer: {type: bool, description: "Whether the host runs haproxy."}
                node_name: {type: str, description: "The node that must be Ready."}
                services: {type: list, elements: str, description: "Cluster IPs and ports that the node must reach."}
                api_server: {type: str, description: "The host's API server, as C(host:port)."}
                api_server_peers: {type: list, elements: str, description: "The other API servers."}
                load_balancer_peers: {type: list, elements: str, description: "The other load balancers."}
            keeps_runtime: {type: bool, description: "Whether containerd's configuration is left unchanged."}
            vip_peers: {type: list, elements: str, description: "C(host:port) of the other load balancers, except those
              known not to run keepalived."}
        documents: {type: list, elements: dict, description: "kubeadm configuration for the action."}
        added_kubelet_args: {type: list, elements: dict, description: "Kubelet flags in addition to
          kube_kubelet_extra_args."}
        file_permissions: {type: bool, description: "Whether the hardening profile restricts the permissions of files."}
        no_proxy: {type: str, description: "Value of C(no_proxy), empty without an HTTP proxy."}
    rollout_order: {type: list, elements: str, description: "Running nodes and load balancers, in the order in which
      host settings are applied."}
    changes: {type: dict, description: "Components whose configuration differs from the inventory, by host."}
    change_order: {type: list, elements: str, description: "Control planes, in the order in which they are
      reconfigured."}
    restart_order: {type: list, elements: str, description: "All control planes. One that holds the address of the
      user's endpoint is last."}
    file_sources: {type: list, elements: str, description: "The control planes whose unmanaged static pods and files are
      backed up and copied."}
    kubelet_canary: {type: list, elements: str, description: "Nodes that get new kubelet settings before any static pod
      changes, in order."}
    files: {type: list, elements: dict, description: "Generated control plane files. The user's are not listed, as they
      may be secret."}
    encryption:
      type: dict
      description: "Remaining steps of the encryption of Secrets."
      contains:
        encrypt: {type: bool, description: "Whether Secrets are to be stored encrypted with the generated key."}
        source: {type: str, description: "The control plane that has or generates the key, empty if the cluster needs
          none."}
        generate: {type: bool, description: "Whether the key must be generated."}
        copy_to: {type: list, elements: str, description: "Control planes that need a copy of the key."}
        finish: {type: str, description: "The last step of kube_encryption, V(rewrite) or V(record). Empty if none is
          needed."}
    pod_security:
      type: dict
      description: "Default Pod Security level."
      contains:
        level: {type: str, description: "The level, if this run starts to enforce it in a running cluster."}
        exempt: {type: list, elements: str, description: "Namespaces to which it does not apply."}
    postponed: {type: list, elements: str, description: "Hosts not changed because a control plane is being replaced or
      C(--limit) has none."}
"""
