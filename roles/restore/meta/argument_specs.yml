---
argument_specs:
  main:
    short_description: Unpack a backup on this host and verify it before anything is changed (internal)
    options:
      restore_can_keep_etcd:
        type: bool
        default: false
        description: Whether the cluster uses external etcd and all control planes are lost.
      restore_ca_cert_hash:
        type: str
        default: ""
        description: Hash of the running cluster's CA. A backup with a different CA is rejected. If empty, the CA is not compared.
      restore_related_ca_hashes:
        type: list
        elements: str
        description: Hashes of the CAs that the cluster has used before. A backup with one of them is accepted.
      restore_signer:
        type: str
        description: Control plane that signs the workers' certificates if the backup has an earlier CA.
      restore_silent_hosts:
        type: list
        elements: str
        default: []
        description: Control planes and etcd hosts that are unreachable or excluded by C(--limit). If there are any, the restore is refused.
      restore_secrets:
        type: list
        elements: str
        default: []
        description: Files and directories that are restored from the encrypted part of the backup.
      restore_members:
        type: list
        elements: dict
        default: []
        description: All members of the restored etcd, each with C(name) and C(peer_url).
      restore_name:
        type: str
        description: Name of this host's member, or of a worker's node.
      restore_data_directory:
        type: str
        default: /var/lib/etcd
        description: Data directory of this host's member.
      restore_owner:
        type: str
        default: root
        description: User that the etcd member runs as.
      restore_timeout:
        type: int
        default: 600
        description: Seconds to wait until the restored cluster is ready.
