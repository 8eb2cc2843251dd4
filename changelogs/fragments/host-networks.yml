---
minor_changes:
  - >-
    A new ``kube_api_vip`` is refused if another machine has it, or if it is a name server or a broadcast address (E0408, E0476).
    The load balancers probe it with ARP or IPv6 neighbor discovery; ``kube_allow_vip_in_use`` overrides the probe's result.
    ``kube_load_balancer_addresses`` is compared with the same known addresses, but not probed.
  - >-
    NetworkManager is told to leave pod interfaces alone on every distribution, and systemd-networkd to keep the CNI plugin's
    routing policy rules. On running nodes that use them, ``cluster.yml`` writes one file for each and restarts nothing.
  - >-
    Preflight checks report nodes with different MTUs (W0891), an API endpoint that cloud-init will remove from ``/etc/hosts``
    (W0477), and a missing ``/dev/kmsg`` (E0892). A new node without the ``vxlan`` module fails before kubeadm runs.
bugfixes:
  - E0805 no longer advises an MTU that is too small for IPv6, and checks the interface in ``kube_flannel_interface``.
  - >-
    A virtual IP in another subnet than the node IPs finds its interface, and VRRP and the firewall rules use that interface's
    addresses. With strict ``rp_filter``, every load balancer held the address. A keepalived that works keeps its configuration.
