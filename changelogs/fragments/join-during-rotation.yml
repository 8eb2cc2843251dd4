---
minor_changes:
  - cluster.yml - control planes, external etcd hosts and workers can join in every stage of a key rotation.
bugfixes:
  - rotate.yml - a blank replacement, a lost load balancer and an etcd with two members are reported before a stage starts (E2918).
  - rotate.yml - a host that missed a restore is named (E2910, and E1223 in cluster.yml). The advice used to be to remove all other hosts.
