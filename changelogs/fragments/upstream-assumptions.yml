---
bugfixes:
  - >-
    Install - Debian and Ubuntu nodes get ``iptables``, which the kubelet package now only recommends. Without it, pods with a
    ``hostPort`` may not start, and ``reset.yml`` leaves firewall rules behind. Run ``cluster.yml`` to install it where it is missing;
    nothing restarts. If a bundle of 1.2.0 lacks it, the run warns (W2461) until you build a new bundle.
    ``kube_reset_packages`` no longer removes it.
  - >-
    Install - On version 10 of the RHEL family, a kernel that waits for a reboot gets ``kernel-modules-extra`` too. Without it, the node
    loses its pod network at that reboot. Run ``cluster.yml`` before you reboot such nodes.
