---
argument_specs:
  main:
    short_description: Report the problems of a cluster and their root causes (internal)
    options:
      check_version:
        type: str
        description: The desired Kubernetes version.
      check_service:
        type: str
        description: A Service to diagnose, as NAMESPACE/NAME. The role reports the first fault on the path to its pods.
      check_backup_directory:
        type: path
        description: The directory on control planes in which backup.yml stores backups.
      check_cluster:
        type: str
        description: Name of the cluster, by which its backups are found in C(kube_backup_repository).
      check_control_planes:
        type: list
        elements: str
        default: []
        description: All control planes. The first one in the play runs the cluster-wide queries.
      check_accept:
        type: raw
        description: Names of conditions to ignore, as a list or separated by commas.
      check_strict:
        type: bool
        description: Whether the role fails on warnings too.
      check_timeout:
        type: int
        description: Seconds in which each host must return its facts.
      check_json:
        type: str
        description: File on the controller to which the result is written as JSON.
      check_page:
        type: str
        description: File on the controller to which the result is written as an HTML page.
      check_metrics:
        type: str
        description: File on the controller to which the conditions are written in Prometheus' text format.
      check_support_bundle:
        type: str
        description: File on the controller to which an archive for a bug report is written.
