---
argument_specs:
  main:
    short_description: Upgrade one worker (internal)
    options: &options
      upgrade_node_name:
        type: str
        description: Kubernetes node name.
      upgrade_speaker:
        type: str
        description: Control plane on which kubectl runs.
      upgrade_hosts:
        type: dict
        default: {}
        description: Node names by inventory name, in upgrade order.
      upgrade_images:
        type: list
        elements: str
        default: []
        description: Images that the host needs. C(plan) needs the control plane images to determine the etcd version.
      upgrade_sandbox_image:
        type: str
        default: ""
        description: Pause image of the new version.
      upgrade_load_balancers:
        type: list
        elements: str
        default: []
        description: Hosts that run haproxy in front of the API servers.
      upgrade_local_etcd:
        type: bool
        default: true
        description: Whether the cluster uses stacked etcd.
      upgrade_cluster:
        type: str
        description: Name of the cluster.
      upgrade_version:
        type: str
        description: Version to which the cluster is upgraded.
      upgrade_os:
        type: dict
        default: {}
        description: The host's distribution as C(id) and C(codename).
      upgrade_drain_policy:
        type: str
        choices: [stop, continue]
        description: What to do if draining a worker times out. C(stop) ends the run; C(continue) skips that worker.
      upgrade_drain_timeout:
        type: int
        description: Timeout for draining a node, in seconds.
      upgrade_empty_dir:
        type: bool
        description: Whether pods with emptyDir volumes are evicted too. Their data is lost.
      upgrade_batch:
        type: str
        description: How many workers upgrade.yml upgrades at once, as a number or a percentage. Used for the time estimate.
      upgrade_allow_downtime:
        type: bool
        description: Whether to only warn about rejected replacement pods and about workloads that do not recover.
      upgrade_unmanaged:
        type: bool
        description: Whether to evict pods that no controller manages. They are not recreated.
      upgrade_ignore_preflight_errors:
        type: list
        elements: str
        description: Names of kubeadm preflight checks whose errors are ignored.
      upgrade_timeouts:
        type: dict
        description: The C(timeouts) of the kubeadm configuration.
      upgrade_timeout:
        type: int
        default: 1800
        description: Timeout for C(kubeadm upgrade), in seconds.
      upgrade_gate_timeout:
        type: int
        default: 300
        description: Timeout for each health check, in seconds.
      upgrade_snapshot:
        type: bool
        description: Whether an etcd snapshot is saved and verified before anything is changed.
      upgrade_snapshot_directory:
        type: path
        description: Directory on the control plane for pre-upgrade snapshots. Scheduled snapshots use a different one.
      upgrade_snapshot_keep:
        type: int
        description: Number of pre-upgrade snapshots to keep. With 0, no snapshot is deleted.
      upgrade_etcd_version:
        type: str
        description: Version of etcdutl, which verifies the snapshot.
      upgrade_etcd_archive_url:
        type: str
        description: URL of etcd's release archive. C({version}) and C({arch}) are substituted.
      upgrade_etcd_archive_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX). The collection includes the checksums of some releases.
  plan:
    short_description: Show the remaining upgrade steps of each host (internal)
    options: *options
  control_plane:
    short_description: Upgrade one control plane (internal)
    options: *options
  workloads:
    short_description: Wait until the evicted workloads are ready (internal)
    options: *options
  fetch:
    short_description: Download packages and images in advance (internal)
    options: *options
  recover:
    short_description: Verify a control plane whose upgrade was interrupted, or roll it back (internal)
    options: *options
  corrections:
    short_description: Store the settings that were corrected after a failed upgrade (internal)
    options: *options
  etcd_fetch:
    short_description: Pull the images for an upgrade of stacked etcd (internal)
    options: *options
  etcd_member:
    short_description: Upgrade one stacked etcd member (internal)
    options: *options
  etcd_store:
    short_description: Store etcd's image tag in kubeadm-config (internal)
    options: *options
  snapshot:
    short_description: Take and verify an etcd snapshot (internal)
    options: *options
  group:
    short_description: Group the hosts by their remaining upgrade step (internal)
    options: *options
  trial_plan:
    short_description: Show what a trial, its rollback or its commit will do (internal)
    options: *options
  trial_fetch:
    short_description: Pull the images of a trial or its rollback (internal)
    options: *options
  trial:
    short_description: Start or roll back the trial on one control plane (internal)
    options: *options
  trial_result:
    short_description: Show the result of a trial or its rollback (internal)
    options: *options
  trial_commit:
    short_description: Record the commit of a trial on all control planes (internal)
    options: *options
  trial_finish:
    short_description: Remove the record of a committed trial (internal)
    options: *options
  route_sources:
    short_description: Try the downloads of a route (internal)
    options: *options
  route_gate:
    short_description: Verify a step of a route (internal)
    options: *options
  route_pause:
    short_description: Report that a route ends early (internal)
    options: *options
