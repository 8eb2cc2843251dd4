---
bugfixes:
  - >-
    Upgrade - an etcd 3.5 member writes a Raft snapshot first. Without one, etcd 3.6 could lose a voter after two restarts, and
    serve no reads.
minor_changes:
  - >-
    Disaster recovery - ``cluster.yml -e kube_confirm_rejoin=HOST`` replaces an etcd member that stays unusable for any reason.
    ``check.yml`` prints that command, and quotes the member's log.
