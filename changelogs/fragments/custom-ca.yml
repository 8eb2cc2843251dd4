---
minor_changes:
  - "cluster.yml - a new cluster can use your own intermediate CAs from ``kube_certificate_authorities``."
  - "restore.yml - restores a backup from before a key rotation, and warns that it brings the old keys back."
  - "restore.yml - ``--check`` compares the backup's keys with the cluster's if the passphrase is set."
  - "every playbook - names the missing key if it needs a CA that has none."
bugfixes:
  - "every playbook - health checks accept a cluster CA or etcd CA that is an intermediate."
