---
major_changes:
  - >-
    cluster.yml - installs chrony on new and running hosts that have no time daemon, which corrects their clocks at once.
    Set ``kube_time_sync`` to false to prevent that.
minor_changes:
  - "kube_host_packages - installs additional packages on nodes and load balancers."
  - "kube_runtimes - adds containerd runtimes, each with a RuntimeClass that selects its nodes."
  - "kube_node_kubelet_config - sets kubelet options for a host or group."
  - "cluster.yml - raises the inotify limits of new and running nodes, unless they are higher or set in a sysctl file."
bugfixes:
  - "kube_kubelet_config - a shutdownGracePeriod above 30 s now works where unattended-upgrades is installed."
