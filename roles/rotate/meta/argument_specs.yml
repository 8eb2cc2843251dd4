---
argument_specs:
  main:
    short_description: Perform the current stage of a key rotation on a host (internal)
    options:
      rotate_keys:
        type: str
        description: Comma-separated keys to rotate, or V(all).
      rotate_cluster_name:
        type: str
        description: Name of the cluster.
      rotate_confirm:
        type: str
        description: The name of the cluster, to continue after the pause.
      rotate_abandon:
        type: bool
        description: Whether to return to the old keys.
      rotate_restart_workloads:
        type: bool
        description: Whether to restart the pods that may depend on the old keys.
      rotate_empty_dir:
        type: bool
        description: Whether this includes pods with emptyDir volumes.
      rotate_jwks_pause:
        type: str
        choices: [auto, always, never]
        description: Whether to pause before the new service account key signs tokens.
      rotate_allow_downtime:
        type: bool
        description: Whether a workload whose new pods are rejected or not ready is skipped instead of stopping the run.
      rotate_pod_timeout:
        type: int
        description: Seconds to wait for progress in restarting pods.
      rotate_kubeconfig_path:
        type: str
        description: The admin kubeconfig on the controller.
      rotate_timeout:
        type: int
        default: 300
        description: Seconds to wait for each restarted component.
