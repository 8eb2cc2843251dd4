---
minor_changes:
  - >-
    Networks without a gateway or without a name server work. A node without a default route gets a route to the Service
    CIDR, and CoreDNS forwards nothing if no node has a name server.
  - >-
    A new host needs no ``kube_node_ip`` if it has several interfaces, or is reached through NAT or an SSH tunnel. It never
    gets a VIP, or the address of a pod network, Docker or libvirt.
bugfixes:
  - >-
    A joined node, etcd member or load balancer keeps its address when ``ansible_host`` changes. With host names in the
    inventory, the second run is no longer refused (E0210), and no longer moves haproxy's backends into the pod network.
  - An external etcd member keeps its data directory when ``kube_etcd_data_directory`` changes (W1043).
