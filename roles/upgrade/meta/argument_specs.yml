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
      upgrade_os:
        type: dict
        default: {}
        description: The host's distribution as C(id) and C(codename).
      upgrade_timeout:
        type: int
        default: 1800
        description: Timeout for C(kubeadm upgrade), in seconds.
      upgrade_gate_timeout:
        type: int
        default: 300
        description: Timeout for each health check, in seconds.
      upgrade_snapshot_directory:
        type: path
        description: Directory on the control plane for pre-upgrade snapshots. Scheduled snapshots use a different one.
  plan:
    short_description: Show the remaining upgrade steps of each host (internal)
    options: *options
  control_plane:
    short_description: Upgrade one control plane (internal)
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
