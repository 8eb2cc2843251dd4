---
argument_specs:
  main:
    short_description: Unpack a backup on this host and verify it before anything is changed (internal)
    options:
      restore_backup:
        type: str
        description: Backup on the controller from which the cluster is restored.
      restore_from_repository:
        type: str
        description: Backup in C(kube_backup_repository) that is restored instead of a file, as C(latest) or an ID.
      restore_snapshot:
        type: str
        description: >-
          Snapshot to restore: C(latest), the name of one on the hosts, or a file on the controller. The keys are those of the
          backup if there is one, or else those on the hosts.
      restore_keep_etcd:
        type: bool
        description: Whether external etcd keeps its data. If true, only keys and certificates are restored.
      restore_can_keep_etcd:
        type: bool
        default: false
        description: Whether the cluster uses external etcd and all control planes are lost.
      restore_confirm:
        type: str
        description: The cluster name, to confirm the restore.
      restore_cluster:
        type: str
        description: Name of the cluster.
      restore_passphrase:
        type: str
        no_log: true
        description: Passphrase of the backup.
      restore_directory:
        type: str
        description: Directory on the host in which the backup is unpacked.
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
      restore_etcd_version:
        type: str
        description: Version of etcdutl, which restores the snapshot.
      restore_etcd_archive_url:
        type: str
        description: URL of etcd's release archive. C({version}) and C({arch}) are substituted.
      restore_etcd_archive_checksum:
        type: str
        description: Checksum of that archive as C(sha256:HEX). Optional for the default etcd versions.
      restore_network_plugin:
        type: str
        description: The cluster's CNI plugin. With C(none), the role waits for nodes only if the restored cluster has one.
      restore_timeout:
        type: int
        default: 600
        description: Seconds to wait until the restored cluster is ready.
