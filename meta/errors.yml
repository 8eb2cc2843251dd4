# Every error and warning code of the collection. `make docs` generates docs/errors.md from this file.
#
# A code never changes its meaning, and a retired code is never reused. E stops the run and W warns.
# Codes below 2000 come from the checks before a run. If a message would reveal a secret, the title replaces it.
# The variables that override a check are in plugins/plugin_utils/_inventory/codes.py.
---
Groups and hosts:
  E0101:
    title: The group kube_control_plane is missing or empty
    explanation: A cluster needs at least one control plane node. Use three or five for high availability.
  W0102:
    title: Even number of control plane nodes
    explanation: etcd needs a majority of its members, so an even number tolerates no more failures than one node fewer.
  E0103:
    title: More than seven control plane nodes
    explanation: Each one runs an etcd member. Every member slows down writes, and etcd recommends at most seven.
  W0104:
    title: The group kube_node is empty
    explanation: Control plane nodes are tainted unless they are also in `kube_node`, so ordinary pods stay Pending.
  E0110:
    title: haproxy and the API server use the same port
    explanation: A host that is both a load balancer and a control plane node needs a separate port for each.
  E0111:
    title: The local load balancer port is already taken
    explanation: Without load balancer hosts, haproxy runs on every node, so its port must differ from the other ports in use there.
  E0112:
    title: Several load balancers need a virtual IP
    explanation: Clients connect to a single address, which keepalived moves between the load balancer hosts.
  E0113:
    title: A host is localhost or has a loopback address
    explanation: Other nodes cannot reach it by this name or address.
  E0116:
    title: A group name looks misspelled
    explanation: The name is close to one that this collection uses. Its hosts would be left out of the cluster.
  E0117:
    title: Two inventory hosts are the same machine
    explanation: The run would configure the machine twice, as two different nodes.
  E0118:
    title: Part of the inventory cannot be parsed
    explanation: Ansible only warns about this, and would continue without the hosts in that part.
  E0119:
    title: The inventory is missing or empty
    explanation: Check the path that is given with `-i` or in ansible.cfg.
  E0120:
    title: An inventory script or plugin failed
    explanation: Ansible would continue without its hosts. Run `ansible-inventory --list` to see the error.
  W0123:
    title: A host is in no cluster group
    explanation: The playbooks only manage hosts in `kube_control_plane`, `kube_node`, `load_balancer` and `etcd`.
  E0124:
    title: A group name is listed as a host
    explanation: Ansible would try to connect to a machine of that name. Nested groups belong under `children`.
  W0125:
    title: The API endpoint is the only control plane node's address
    explanation: >-
      The cluster works, but the endpoint has to move to a load balancer before another node can take over. With a DNS name as the
      endpoint, only the DNS record has to change.
  W0126:
    title: A child group in a YAML inventory has no hosts
    explanation: The entry may be a host that was written under `children` instead of `hosts`.
  W0127:
    title: An inventory source has no hosts
    explanation: The other sources have hosts, so the run continues. Check that this is the file you meant.
  E0128:
    title: A group or host has a reserved name
    explanation: >-
      The playbooks select the hosts of each step with groups that begin with `quorum_`. A group of the same name would lose its
      hosts, and so would its parent groups. A host of the same name would be selected instead of the group.

Names and addresses:
  E0201:
    title: A node name is not lowercase
    explanation: Kubernetes requires RFC 1123 names. The node name is the inventory name unless `kube_node_name` is set.
  E0202:
    title: A node name contains invalid characters
    explanation: RFC 1123 allows only a-z, digits, `-` and `.`.
  E0203:
    title: A node name has an invalid DNS label
    explanation: >-
      Each label between dots has 1 to 63 characters, and starts and ends with a letter or digit. The whole name has at most 253.
  E0204:
    title: Two hosts have the same node name
    explanation: Their kubelets would compete for one Node object.
  E0206:
    title: Invalid cluster name
    explanation: The name appears in file names and kubeconfig contexts, so it may contain only letters, digits, `.`, `_` and `-`.
  E0207:
    title: The node IP is not on any interface of the host
    explanation: The kubelet and the control plane components can only use an address that the host has.
  E0208:
    title: The node IP is not reachable from other nodes
    explanation: An address such as a loopback address cannot be used for traffic between nodes.
  E0209:
    title: Invalid IP address
    explanation: This variable takes an IPv4 or IPv6 address.
  E0210:
    title: The node IP cannot be determined
    explanation: The host has no suitable address, or several. Choose one with `kube_node_ip`.
  E0211:
    title: Two hosts have the same node IP
    explanation: Every node needs its own address.
  E0212:
    title: Invalid cluster DNS domain
    explanation: The domain is the suffix of every Service name, so it must be a lowercase DNS name.
  E0213:
    title: Invalid node label
    explanation: The key or value breaks the Kubernetes label syntax, or the key has a prefix that a node may not set.
  E0214:
    title: Invalid node taint
    explanation: A taint needs a valid key and effect. Its key and value follow the label syntax.
  E0215:
    title: A node has two IPs of the same family
    explanation: A node can have one IPv4 and one IPv6 address.
  W0216:
    title: Two machines have the same host name
    explanation: Logs and metrics cannot tell them apart.
  W0217:
    title: Two machines have the same machine ID
    explanation: This is typical of cloned virtual machines. DHCP and some CNI plugins confuse them.

Pod and service CIDRs:
  E0301:
    title: Invalid CIDR
    explanation: Write the network address and the prefix length, such as `10.244.0.0/16`.
  E0302:
    title: Wrong number of CIDRs
    explanation: Give one CIDR, or two for dual-stack.
  E0303:
    title: The pod CIDR and the service CIDR overlap
    explanation: A pod and a Service could get the same IP address.
  E0304:
    title: A host address is inside the pod or service CIDR
    explanation: Traffic for that host would be routed to a pod or Service. A running cluster only gets a warning.
  E0306:
    title: A host's DNS server is inside the pod or service CIDR
    explanation: Its queries would be routed into the cluster, and name resolution on the host would fail.
  E0307:
    title: The service CIDR is too small or too large
    explanation: Kubernetes limits its size. For IPv4 the prefix length must be /12 to /28.
  E0308:
    title: Invalid node CIDR mask
    explanation: Each node gets a subnet of the pod CIDR. Its prefix must be longer than that of the pod CIDR, by at most 16 bits.
  E0309:
    title: The pod CIDR is too small for all nodes
    explanation: Each node needs its own subnet. A node without one cannot run pods.
  E0310:
    title: maxPods exceeds the size of a node's pod subnet
    explanation: The kubelet would accept pods that cannot get an IP address.
  E0311:
    title: Two CIDRs of the same IP family
    explanation: Dual-stack takes one IPv4 and one IPv6 CIDR.
  E0312:
    title: The pod and service CIDRs have different IP families
    explanation: Both must be IPv4, both IPv6, or both dual-stack.
  E0313:
    title: A node has no address in the pod CIDR's IP family
    explanation: Every node needs an address in each family that pods use.
  E0314:
    title: Invalid cluster DNS address
    explanation: >-
      It must be a link-local address, or an address in the service CIDR other than the first, which belongs to the `kubernetes`
      Service.
  E0315:
    title: The CIDR overlaps a reserved range
    explanation: Loopback, multicast and link-local addresses cannot be used for pods or Services.
  E0316:
    title: A host interface is inside the pod or service CIDR
    explanation: The interface's route would conflict with the routes of the cluster.
  W0317:
    title: A node's pod subnet has fewer addresses than its pod limit
    explanation: The kubelet allows 110 pods by default. Pods beyond the size of the subnet get no IP address.
  W0318:
    title: clusterDNS is outside the service CIDR
    explanation: This IPv6 unique local address works only if NodeLocal DNSCache serves it on every node.

API endpoint and load balancer:
  E0401:
    title: Invalid API endpoint
    explanation: Write it as `host:port`.
  E0402:
    title: A virtual IP needs hosts in the group load_balancer
    explanation: >-
      keepalived holds the address on those hosts, which may be the control planes. For a load balancer of your own, set
      `kube_api_endpoint` instead.
  E0403:
    title: Invalid port
    explanation: A port is a number from 1 to 65535.
  E0404:
    title: Invalid virtual IP
    explanation: It must be an IP address that can be assigned to an interface.
  E0405:
    title: A host cannot resolve the API endpoint
    explanation: Every node connects to the API server by this name.
  E0406:
    title: The API endpoint resolves differently on different hosts
    explanation: Some nodes would connect to the wrong address. Check DNS and /etc/hosts.
  E0407:
    title: The API endpoint is a single control plane node
    explanation: If that node fails, clients lose access to the cluster although the other API servers are running.
  E0408:
    title: The virtual IP is a host's own address, or a reserved one
    explanation: keepalived moves the virtual IP between hosts, so it must be an unused address.
  E0409:
    title: The virtual IP is outside the subnets of its interface
    explanation: Other hosts could not reach it without an extra route.
  E0410:
    title: Invalid VRRP router ID
    explanation: The ID is a number from 1 to 255, and must be unique in the network.
  E0411:
    title: The API endpoint is a loopback address
    explanation: Each host would connect to itself. Leave the endpoint unset to get a local load balancer on every node.
  E0412:
    title: Moving the API endpoint needs confirmation
    explanation: >-
      Certificates and kubeconfigs contain the endpoint. Confirm the move on the command line with `-e kube_confirm_endpoint`.
  E0413:
    title: Invalid SAN for the API server certificate
    explanation: Each entry must be an IP address or a DNS name, without a scheme or port.
  W0414:
    title: The API endpoint differs from the virtual IP
    explanation: Clients use the endpoint, so nothing would use the virtual IP.
  E0415:
    title: The port belongs to a Kubernetes component
    explanation: A component such as the kubelet already listens on it on every node.
  E0416:
    title: Invalid interface for the virtual IP
    explanation: The name is not a valid interface name, or the load balancer host has no such interface.
  W0417:
    title: The port is in the NodePort range
    explanation: Kubernetes may assign the same port to a Service.
  W0418:
    title: A registry, repository or proxy has an in-cluster address
    explanation: Hosts can reach it only while the cluster is running, and they need it to set up the cluster.
  E0440:
    title: Moving the API endpoint needs all nodes
    explanation: A node that misses the move would keep connecting to the old endpoint.
  W0441:
    title: The API endpoint points to an address or port that left the inventory
    explanation: The load balancers keep serving it until DNS or `kube_api_endpoint` points to the new one.
  W0442:
    title: The previous API endpoint is still served
    explanation: Nodes that this run did not reach may still use it. A run that includes all nodes removes it.
  E0443:
    title: The virtual IP and its interface have different IP families
    explanation: keepalived cannot mix IPv4 and IPv6 in one VRRP instance.

CNI plugins and add-ons:
  E0450:
    title: Calico needs an IPv4 pod CIDR
    explanation: This collection does not configure Calico for IPv6-only clusters.
  E0451:
    title: Calico is already installed in another way
    explanation: >-
      The run would install a second copy. Set `kube_network_plugin: none` to keep the existing one.
  E0452:
    title: Calico's IP pool has a different encapsulation
    explanation: The run does not change an existing IP pool. Match the inventory to the pool, or patch the pool.
  E0453:
    title: The Cilium chart rejects a value
    explanation: Helm would fail to render the chart with this entry of `kube_cilium_values`.
  E0454:
    title: The Cilium values would break pod or Service networking
    explanation: The chart accepts them, but they do not work with the rest of the cluster's configuration.
  W0455:
    title: The Cilium values contradict the inventory
    explanation: They override or do not match the pod CIDR or the API endpoint that the role would set.
  E0456:
    title: Unknown Calico IP autodetection method
    explanation: Calico takes a method such as `interface=eth1`, not a bare interface name.
  E0460:
    title: Unknown add-on
    explanation: >-
      `kube_addons` takes only the add-ons that this collection ships.
  E0461:
    title: An add-on does not support this Kubernetes version
    explanation: Leave the add-on out until the cluster runs a version that it supports.
  E0462:
    title: metrics-server needs signed kubelet certificates
    explanation: It verifies each kubelet's serving certificate, so `serverTLSBootstrap` must stay on.
  E0463:
    title: An add-on needs a variable that is not set
    explanation: The variable depends on your site and has no default.
  E0464:
    title: Invalid load balancer address pool
    explanation: Write each entry as a CIDR, or as the first and last address with a hyphen.
  E0465:
    title: The load balancer address pool overlaps addresses in use
    explanation: A Service could be given an address that a host or the cluster already uses.
  E0466:
    title: kube-proxy in ipvs mode needs strictARP
    explanation: Without it, every node answers ARP requests for the addresses of LoadBalancer Services.
  E0467:
    title: An upgrade cannot add this add-on
    explanation: >-
      The add-on verifies kubelet certificates, and only cluster.yml prepares the kubelets for that. Add it before or after the
      upgrade.
  E0468:
    title: An add-on needs a pod network
    explanation: A new cluster without a CNI plugin cannot start the add-on's pods. Add it once your pod network works.
  E0469:
    title: Two controllers would assign LoadBalancer addresses
    explanation: The load-balancer add-on and Cilium would compete for the same Services.
  E0470:
    title: An API port conflicts with an add-on
    explanation: The add-on listens on the same host port.
  E0471:
    title: An add-on needs hostPort support
    explanation: With these settings the CNI plugin does not forward host ports to pods.
  W0475:
    title: An add-on is not tested upstream with this Kubernetes version
    explanation: It may work. Try it on a test cluster, or look for a newer release of this collection.
  E0476:
    title: Another machine responds at the virtual IP
    explanation: >-
      keepalived would take the address away from it, for example from the cluster whose inventory you copied.
      Override the check only if your network responds for unused addresses too, as with proxy ARP.
  W0477:
    title: cloud-init will remove the API endpoint from /etc/hosts
    explanation: >-
      With `manage_etc_hosts`, cloud-init rewrites the file at each boot, and the node may lose the API server. If you have
      turned that off, delete cloud-init's comment from the file.
  E0478:
    title: A load balancer would not know its new peer
    explanation: keepalived exchanges VRRP advertisements only with the peers that it lists. Two hosts could hold the virtual IP.

Versions:
  E0502:
    title: Invalid Kubernetes version
    explanation: Give the major, minor and patch version, such as `1.37.3`.
  E0503:
    title: Untested Kubernetes version
    explanation: This collection has no release data for this minor version, or cannot upgrade from or to it.
  E0504:
    title: The upgrade skips a minor version
    explanation: >-
      kubeadm upgrades one minor version at a time. With `kube_confirm_upgrade`, upgrade.yml takes all steps in one run.
  E0505:
    title: kube_version is older than the cluster
    explanation: >-
      A cluster cannot return to an older minor version. For an older patch release, run upgrade.yml with `kube_confirm_upgrade`.
  W0506:
    title: This Kubernetes version is end of life
    explanation: It no longer gets security fixes. Plan an upgrade.
  E0507:
    title: An earlier upgrade is unfinished
    explanation: The control plane nodes run different versions. Finish that upgrade before you start another.
  E0508:
    title: Incompatible etcd version
    explanation: This etcd version does not work with the Kubernetes version, or it needs an intermediate upgrade first.
  W0509:
    title: kubeadm's etcd upgrade skips a recommended patch
    explanation: >-
      etcd's upgrade guide asks for a later patch release first. `upgrade.yml` installs that release if all control planes can
      pull its image. Otherwise it continues without it, so have a backup ready. That happens if `--limit` excludes a control
      plane, or if one attempt of 60 s to pull the image fails.
  E0510:
    title: A node would join with a different version than the cluster
    explanation: Set `kube_version` to the cluster's version, and upgrade after the node has joined.
  E0511:
    title: cluster.yml does not upgrade Kubernetes
    explanation: >-
      `kube_version` is newer than the cluster. Use upgrade.yml, which drains and upgrades the nodes in order.
  E0512:
    title: The container runtime is too old for this Kubernetes version
    explanation: Each Kubernetes version is supported only with certain containerd releases.
  E0513:
    title: Unsupported kubelet version skew
    explanation: A kubelet must not be newer than the API server, and may be at most three minor versions older.
  W0514:
    title: This containerd version is end of life
    explanation: It no longer gets security fixes.
  E0515:
    title: Invalid version
    explanation: The value is not a version, or a version pattern, in the format that this variable takes.
  W0516:
    title: This kubeadm version cannot roll back a failed etcd upgrade
    explanation: It restores the etcd data to the wrong directory. This is fixed in 1.36.7 and 1.37.3.
  E0517:
    title: A node has a newer package than the run would install
    explanation: >-
      Only a confirmed upgrade.yml downgrades packages on existing nodes.
      Upgrade the cluster to that version, or downgrade the package yourself.
  W0518:
    title: The package repository is for another minor version
    explanation: Each Kubernetes minor version has its own repository. Use `{minor}` in the URL to follow `kube_version`.
  E0519:
    title: An upgrade trial is in progress
    explanation: >-
      A [trial](upgrade.md) ends with a rollback or a commit. The commit cannot be undone, so it needs `kube_confirm_upgrade`.
      Until then, other upgrades and key rotations [wait](safety.md#unfinished-operations).
  E0520:
    title: A committed trial cannot be rolled back
    explanation: Without emulation, API servers store objects that the old version may be unable to read. Finish the upgrade.
  E0521:
    title: A trial cannot start
    explanation: A trial is the first step of an upgrade to the next minor version. Patch releases cannot be emulated.
  E0522:
    title: A setting does not work with version emulation
    explanation: >-
      In a trial, the control plane's flags and feature gates must be valid in both versions, and alpha features must be off.
      An `emulated-version` that you set must be at most three minor versions old, and not older than any kubelet.
  W0523:
    title: The emulated version is older than the kubelets
    explanation: The version skew policy applies to the emulated version. Newer kubelets may need APIs that it turns off.
  W0528:
    title: Stacked etcd is pinned to an unsuitable version
    explanation: >-
      `etcd.local.imageTag` overrides kubeadm's version, also in upgrades. `kube_stacked_etcd_version` applies only until
      kubeadm has a later version.
  E0530:
    title: The Cilium upgrade skips a minor version
    explanation: Cilium supports upgrades only between consecutive minor versions.
  W0531:
    title: The CNI plugin is not tested upstream with this Kubernetes version
    explanation: It may work. Look for a newer version of the plugin, or try it on a test cluster.
  W0532:
    title: Calico is built against an older Kubernetes
    explanation: Its Kubernetes libraries are more than one minor version behind the cluster.
  E0533:
    title: A feature needs a newer Kubernetes version
    explanation: Turn it on after the upgrade.
  E0534:
    title: A static pod refers to an API object
    explanation: >-
      From 1.34 on, the kubelet rejects a static pod that names a ServiceAccount, Secret, ConfigMap or PersistentVolumeClaim. Mount a
      file from the host instead.
  E0535:
    title: The upgrade cannot reach kube_version
    explanation: >-
      An upgrade across several minor versions does not start while a later step would fail. If only the CNI plugin or the container
      runtime is too old for a step, it stops before that one, with all nodes at the same version. Upgrade them, and run again.
  E0536:
    title: The time in kube_stop_after has passed
    explanation: The run has finished the hosts that it had started, and returned them to service. Repeat it in the next window.

etcd settings:
  E0601:
    title: More than seven etcd members
    explanation: Every member slows down writes, and etcd recommends at most seven.
  W0602:
    title: Even number of etcd members
    explanation: etcd needs a majority of its members, so an even number tolerates no more failures than one member fewer.
  E0603:
    title: External etcd needs dedicated hosts
    explanation: A host in the group `etcd` cannot also be a Kubernetes node. Without that group, etcd runs on the control plane nodes.
  E0604:
    title: Invalid etcd storage quota
    explanation: The quota must be 2 to 8 GiB, and the disk needs free space for twice as much.
  E0605:
    title: The cluster must be adopted first, or its etcd topology differs
    explanation: >-
      An existing cluster cannot switch between stacked and external etcd. A cluster that kubespray manages must be adopted
      before it is reconfigured: start with `adopt.yml --check`. `check.yml` and `backup.yml` work without that.
  E0607:
    title: Invalid etcd election timeout
    explanation: It must be at least five times the heartbeat interval, and at most 50 seconds.
  E0610:
    title: The flag was removed from this etcd version
    explanation: etcd would not start. An experimental flag may have a successor without the `experimental-` prefix.
  W0611:
    title: This etcd version has a known defect
    explanation: A later patch release fixes it.
  E0612:
    title: Invalid etcd compaction retention
    explanation: Give a duration, such as `8h`, or a number of hours.
  E0613:
    title: Invalid etcd snapshot schedule
    explanation: The schedule is a systemd calendar event (systemd.time(7)). Test it with `systemd-analyze calendar`.
  E0614:
    title: External etcd needs a dedicated data directory
    explanation: The directory will be owned by the etcd user and be inaccessible to all other users.
  E0615:
    title: reset.yml would delete the backup directory
    explanation: It is inside a directory that a reset empties.
  W0616:
    title: Backups are on the same disk as the etcd data
    explanation: One disk failure would destroy both.
  W0617:
    title: Unknown flag for external etcd
    explanation: etcd ignores it. Check the spelling.

Secrets and certificates:
  W0707:
    title: A secret is in a world-readable file
    explanation: The value is stored in plain text. Encrypt it with ansible-vault, or restrict the file's mode.
  E0708:
    title: Invalid signing key fingerprint
    explanation: An OpenPGP fingerprint has 40 hexadecimal digits.
  E0709:
    title: Unknown key algorithm
    explanation: kubeadm accepts only certain values for `encryptionAlgorithm`, and they are case-sensitive.
  E0710:
    title: Invalid certificate validity period
    explanation: It must be a duration, and must not be longer than that of the CA.
  W0711:
    title: A URL contains a password
    explanation: The password is stored in plain text wherever the URL is.
  E0712:
    title: Invalid checksum
    explanation: Write `sha256:` followed by 64 hexadecimal digits.
  E0713:
    title: Invalid backup passphrase
    explanation: It needs at least 12 characters and no line break. backup.yml would fail with it.
  E0714:
    title: The host's OpenSSL does not support this key algorithm
    explanation: Use another algorithm, or an operating system with a newer OpenSSL.
  E0720:
    title: Invalid registry name
    explanation: A key of `kube_registries` is the host and optional port, as in an image name or a mirror URL.
  E0721:
    title: A registry has an unknown, empty or missing key
    explanation: An entry takes `username` with `password`, `ca`, and `client_cert` with `client_key`. All are strings.
  E0722:
    title: Invalid registry username or password
    explanation: Basic authentication allows no colon in the username. An encrypted password needs the YAML tag `!vault`.
  E0723:
    title: Invalid certificate or key for a registry or the trust store
    explanation: They must be PEM text. The key must match the client certificate and have no passphrase.
  W0724:
    title: A private registry is a mirror with an http URL
    explanation: Credentials are sent only over https, so pulls from this mirror are anonymous.
  E0730:
    title: Invalid setting of the backup repository
    explanation: A repository needs a URL for S3, sftp or REST, and a password. sftp also needs an SSH key and the server's host key.
  E0731:
    title: kube_restore_from_repository does not apply
    explanation: It needs `kube_backup_repository`, and replaces `kube_restore_backup`.
  E0740:
    title: The user name is missing or invalid
    explanation: >-
      It starts with a letter or digit, and has at most 40 letters, digits and `. _ @ -`.
  E0741:
    title: The user's role or namespace is not a valid name
    explanation: >-
      A personal kubeconfig has one ClusterRole, and at most one namespace.
  E0742:
    title: The lifetime of a personal kubeconfig is invalid
    explanation: >-
      Use a whole number with `m`, `h` or `d`, from `10m` to `365d`.
  E0745:
    title: The renewal schedule is invalid
    explanation: >-
      Use the `OnCalendar` syntax of systemd.time(7).
  E0746:
    title: The renewal timer would let certificates expire
    explanation: >-
      `kube_renew_days` must be longer than the interval of the schedule.

Control plane files, OIDC, audit and hardening:
  E0750:
    title: Invalid entry in kube_control_plane_files
    explanation: >-
      Each entry needs a `path` in or below /etc/kubernetes, and either `content` or `src`, with at most 1 MiB of text.
      See [control plane files](control-plane-files.md).
  E0751:
    title: Invalid OIDC issuer
    explanation: >-
      The API server would reject this entry of `kube_oidc`. See [single sign-on](users.md#single-sign-on-with-oidc) for its keys.
  E0752:
    title: Invalid audit policy
    explanation: >-
      The API server would not start with this policy, or would ignore a field and apply the rule to other requests than intended.
  E0753:
    title: A setting conflicts with a security feature
    explanation: >-
      The API server reads one file each for authentication, admission and auditing. Use either the generated one or your own.
  W0754:
    title: A setting belongs to a feature that is off
    explanation: >-
      Turn the feature on, or remove the setting.
  W0755:
    title: Two OIDC issuers share a prefix
    explanation: >-
      RBAC sees only user and group names, so a user of one issuer gets the roles of a namesake at the other.
  W0756:
    title: The groups_prefix of an OIDC issuer is probably a mistake
    explanation: >-
      Role bindings for the issuer's groups would not match. See [single sign-on](users.md#single-sign-on-with-oidc).
  W0757:
    title: An audit rule matches other requests than it appears to
    explanation: >-
      The first matching rule applies, an empty list matches everything, and only `resources` and `nonResourceURLs` have wildcards.
  W0758:
    title: A control plane file denies access that probes or nodes need
    explanation: >-
      Probes request /livez and /readyz anonymously, and joining nodes `cluster-info`. Nodes also need the Node and RBAC authorizers.
  E0759:
    title: A new OIDC issuer would share the default prefix
    explanation: RBAC sees only user and group names, so a user of one issuer would get the roles of a namesake at the other.

Networking, components and operating system:
  E0801:
    title: No CNI manifests are listed
    explanation: >-
      With `kube_network_plugin: manifests`, `kube_network_manifests` must name the files to apply.
  W0802:
    title: CNI manifests are listed but not used
    explanation: >-
      `kube_network_manifests` applies only with `kube_network_plugin: manifests`.
  E0803:
    title: kube-proxy is disabled and nothing replaces it
    explanation: The CNI plugin does not implement Services, so they would not work.
  E0804:
    title: Invalid MTU
    explanation: Give 576 to 65535, or 0 to let the CNI plugin detect it.
  E0805:
    title: The pod MTU is too large for a host interface
    explanation: The tunnel headers must also fit into the interface's MTU. With IPv6, pods need an MTU of at least 1280.
  E0806:
    title: This flannel version does not support the pod CIDR
    explanation: The IP families of the pod CIDR need a newer flannel.
  W0807:
    title: The ipvs mode of kube-proxy is deprecated
    explanation: Use the nftables or iptables mode.
  E0808:
    title: The kubelet and containerd use different cgroup drivers
    explanation: They must use the same one. This collection sets up both with systemd.
  E0809:
    title: Untested operating system or architecture
    explanation: The host is not in the list of supported platforms, or its CPU is too old for Calico.
  E0810:
    title: A control plane node has too little memory
    explanation: kubeadm's preflight check requires 1700 MiB.
  E0811:
    title: Invalid image or image repository
    explanation: An image reference is lowercase and has no scheme or trailing slash.
  E0812:
    title: A control plane node has too few CPUs
    explanation: kubeadm's preflight check requires two.
  E0813:
    title: The kubelet would reserve more memory than the host has
    explanation: >-
      `kubeReserved` and `systemReserved` together must leave memory for pods.
  E0814:
    title: Swap is on
    explanation: The kubelet does not start with swap on, unless `failSwapOn` is false.
  E0815:
    title: The flag is managed by this collection or by kubeadm
    explanation: Another value would conflict with the rest of the cluster's configuration.
  E0816:
    title: Unknown flag or admission plugin
    explanation: This Kubernetes version does not have it, so the component would not start.
  E0817:
    title: The host uses cgroup v1
    explanation: By default, the kubelet of this Kubernetes version starts only with cgroup v2.
  E0818:
    title: Clock skew is too large
    explanation: Certificate validation and leases would fail. Synchronize the hosts and the controller with NTP.
  W0819:
    title: Clock skew
    explanation: The difference is still small. Check that an NTP client runs on every host and on the controller.
  E0820:
    title: A required port is in use
    explanation: Another process listens on a port that a cluster component needs.
  E0821:
    title: A file system has too little free space
    explanation: Packages, container images, the kubelet or etcd would fill it, or the kubelet would evict pods.
  W0823:
    title: A host has static pods that kubeadm did not create
    explanation: The kubelet runs every manifest in /etc/kubernetes/manifests. The playbooks leave these alone.
  E0825:
    title: Invalid registry mirrors
    explanation: Each registry needs a list of mirror URLs.
  E0826:
    title: Invalid repository URL
    explanation: It must be an http or https URL.
  E0827:
    title: A kubelet or kube-proxy setting contradicts a variable
    explanation: Other components follow the variable, so set the value only there.
  E0828:
    title: Invalid kubeadm timeout
    explanation: The name is not one of kubeadm's timeouts, or the value is not a duration.
  W0829:
    title: All kubeadm preflight checks are ignored
    explanation: This also hides real problems. List only the checks that do not apply.
  E0830:
    title: Unknown or locked feature gate
    explanation: The gate does not exist in this version, or can no longer be changed, so the component would not start.
  E0831:
    title: A kubeadm setting contradicts a variable or a fixed path
    explanation: Other parts of the cluster follow the variable or expect the default directory.
  E0832:
    title: The kernel is too old for kube-proxy's nftables mode
    explanation: That mode needs Linux 5.13 or later.
  E0833:
    title: Invalid leader election settings
    explanation: >-
      A name is unknown, a value is not a duration, or the durations contradict each other. `leaseDuration` must exceed
      `renewDeadline`, and `renewDeadline` must exceed 1.2 times `retryPeriod`.
  E0834:
    title: A node lacks the interface for the pod network
    explanation: The interface must exist and have an address on every node.
  E0835:
    title: With this flag, API servers would fail their health checks
    explanation: The kubelet and haproxy probe the API server without credentials.
  E0836:
    title: A flag refers to a file outside the component's container
    explanation: The component would not start. Mount the file with `extraVolumes`, and put it on every control plane node.
  E0837:
    title: Unusable kubelet setting
    explanation: The kubelet would not start, or would not work as a kubeadm node requires.
  W0838:
    title: The kubelet setting requires reserved resources
    explanation: The kubelet starts with it only if resources such as CPUs are reserved for the system.
  E0839:
    title: Unknown configuration field
    explanation: This Kubernetes version does not have the field, so it would have no effect.
  E0840:
    title: A configuration field has the wrong type
    explanation: kubeadm or the component could not parse its configuration, or would misread it.
  E0841:
    title: A configuration field has an unsupported value
    explanation: The field takes one of a fixed set of values.
  E0842:
    title: A flag value has the wrong type
    explanation: The component could not parse the flag and would not start.
  E0847:
    title: Nodes share an address on the pod network interface
    explanation: This is typical of a NAT interface. Pods on these nodes could not reach each other.
  E0848:
    title: Pods would get no usable DNS server from the host
    explanation: A resolver on the host's loopback address is unreachable from pods. CoreDNS would forward queries to itself and crash.
  E0849:
    title: Invalid proxy URL
    explanation: It must be an http or https URL.
  E0850:
    title: The firewall of a new host blocks cluster traffic
    explanation: >-
      Its rules drop packets from other nodes or from pods. With `kube_firewall: open` the playbooks open firewalld and ufw. For
      other firewalls, run the commands in the message.
  W0851:
    title: A list omits defaults that the cluster needs
    explanation: The defaults are kept in addition to your entries. Add them to the list to silence the warning.
  W0852:
    title: A setting removes defaults that the cluster needs
    explanation: Your value replaces the defaults instead of extending them.
  E0853:
    title: A component rejects this value
    explanation: The component validates it at startup and would exit.
  E0854:
    title: Conflicting or incomplete settings
    explanation: The setting excludes or requires another one, so the component would not start.
  W0855:
    title: Incomplete kubelet setting
    explanation: The kubelet would not start, unless /etc/default/kubelet or a drop-in supplies the missing part.
  E0856:
    title: A shared setting contains one host's address
    explanation: The other hosts cannot bind to that address.
  W0857:
    title: An audit or hardening flag needs another setting
    explanation: The component starts, but the flag does not have the intended effect.
  W0858:
    title: The kubelet root directory is not /var/lib/kubelet
    explanation: This collection cleans up only there. Mount the disk at /var/lib/kubelet instead.
  W0859:
    title: A file URL ends with a slash
    explanation: Most servers treat it as a directory and do not return the file.
  E0860:
    title: Unusable containerd setting
    explanation: containerd would not start, or would not serve the CRI to the kubelet.
  W0861:
    title: Ineffective or inconsistent containerd setting
    explanation: containerd ignores it, or it disagrees with the rest of the node's configuration.
  E0862:
    title: A cgroup controller is missing
    explanation: >-
      kubeadm requires cpu, cpuset, memory and pids. Raspberry Pi OS disables memory by default.
  W0863:
    title: A sysctl file turns forwarding off
    explanation: >-
      The last file wins, and `sysctl --system` reads /etc/sysctl.conf last. CIS hardening roles write such lines.
  W0890:
    title: The run disables an AppArmor restriction
    explanation: >-
      With the restriction on, older containerd versions deny signals between the processes of a container. To restore it, upgrade
      containerd, reboot to load its new profile, and set `node_sysctls: {kernel.apparmor_restrict_unprivileged_unconfined: 1}`.
  W0891:
    title: The nodes have different MTUs
    explanation: Large packets from pods on a node with a larger MTU may be dropped on their way to the other nodes.
  E0892:
    title: A container is not prepared to be a node
    explanation: The kubelet reads OOM kills from `/dev/kmsg`, and exits without it. LXC containers lack it by default.
  W0894:
    title: A node runs without its data disk
    explanation: >-
      fstab or a mount unit lists the disk, but the node's services use the directory below the mount point. Mounting the disk
      hides those files, so drain the node and stop the services first.
  W0895:
    title: A download may fill a file system
    explanation: The sizes are estimates. The run continues, because it may be a repair, or may download less.
  W0896:
    title: kube-proxy may exit in a container
    explanation: The conntrack limit belongs to the container's host, and kube-proxy exits if it has to raise it.

Variables and their values:
  E0901:
    title: A kube_* variable looks misspelled
    explanation: It does not exist, but a variable with a similar name does. List variables of your own in `kube_own_variables`.
  E0902:
    title: Unsupported value
    explanation: The variable takes one of a fixed set of values.
  E0903:
    title: A value has the wrong type
    explanation: The [variable reference](variables.md) lists the type of each variable.
  E0904:
    title: A value cannot be evaluated
    explanation: >-
      Its Jinja expression fails, for example because it uses an undefined variable, or it exceeds a
      [size limit](requirements.md#size-limits).
  E0905:
    title: A required variable is empty
    explanation: It has no default, so the inventory must set it.
  E0906:
    title: A variable is null
    explanation: >-
      This happens when a YAML key has no value. Remove the line to get the default. A string that is empty by default may be null.
  E0907:
    title: A setting is given under another name
    explanation: >-
      The name is that of another collection, of an older version or of a role. Each setting has one name, and this collection
      would ignore the other.
  W0908:
    title: Unknown kube_* variable
    explanation: It has no effect. List variables of your own in `kube_own_variables`.
  E0909:
    title: A cluster-wide value differs between hosts
    explanation: It must be the same on all hosts. Set it once, in group_vars/all.
  E0910:
    title: Invalid path
    explanation: The path must be absolute and must not contain `..`, or a character that its systemd unit cannot hold.
  E0911:
    title: A file named in the inventory does not exist
    explanation: The path is looked up on the Ansible controller.
  E0912:
    title: A number is out of range
    explanation: The message gives the values that the variable accepts.
  E0913:
    title: Invalid flag name
    explanation: Write the name without leading dashes, and give the value separately.
  E0914:
    title: The admin kubeconfig would overwrite something else
    explanation: >-
      reset.yml would later delete that path too. Use a file that is only for this cluster. If the file belongs to another
      cluster, `cluster.yml` and `rotate.yml` stop before their first change. Other playbooks warn, and leave the admin kubeconfig
      as it is. If inventories share a directory, give each its own `kube_cluster_name` or `kube_kubeconfig_path`.
  E0915:
    title: A confirmation is stored in a file
    explanation: There it would confirm every run. Pass it on the command line with `-e`.
  E0916:
    title: Ansible ignores a variables file
    explanation: Because of its name or location the file is not loaded, so its settings have no effect.
  E0917:
    title: A kubeconfig cannot be written on the controller
    explanation: The run would fail at its end. Missing directories are created, if their parent is writable.
  W0918:
    title: A path on the controller cannot be written
    explanation: The run continues, but may not save the kubeconfig, the backup or the bundle's checksum.
  E0919:
    title: A value is not parsed as it is written
    explanation: YAML and INI convert some unquoted values. For example, 06443 is read as the octal number 3363.
  E0920:
    title: Invalid connection address
    explanation: Ansible cannot connect to the host, because the value is neither an IP address nor a host name.
  W0921:
    title: A kubeconfig or a fetched backup will not be kept
    explanation: AWX, CI systems and execution environments delete a job's files when it finishes.
  E0922:
    title: Python or ansible-core is too old
    explanation: Most distributions ship older versions. Install supported ones on the controller, in a virtual environment.
  E0923:
    title: An option of ansible-playbook is not supported here
    explanation: >-
      It would skip a safeguard, or let the run succeed without doing its work.
      See [the supported options](safety.md#options-of-ansible-playbook).
  E0924:
    title: git tracks a kubeconfig
    explanation: >-
      The file has a private key, which stays in the history of the repository. Only [rotating the CA](rotation.md) revokes the
      admin kubeconfig. If git tracks that one, `cluster.yml` and `rotate.yml` stop before their first change. Other playbooks
      warn, and leave it as it is.
  W0925:
    title: A setting has its name from another tool
    explanation: It has no effect here. The message names the equivalent variable.
  E0926:
    title: Essential settings are in the group_vars of a missing group
    explanation: >-
      No host gets them, so the cluster would be built without a security or backup setting, or with defaults
      that cannot be changed later.
  W0927:
    title: A group_vars or host_vars file matches no group or host
    explanation: Ansible never loads it.
  W0940:
    title: A setting has no effect
    explanation: It configures something that this cluster does not have.
  E0941:
    title: An Ansible connection variable looks misspelled
    explanation: Ansible would ignore it and connect with its defaults.
  W0942:
    title: Another container runtime is requested
    explanation: Only `kube_container_runtime` selects the runtime, containerd or Docker Engine. Both run the same images.
  W0943:
    title: A variable is set twice in one file
    explanation: Only the last value is used.
  W0944:
    title: Unsupported entry in kube_no_proxy
    explanation: Clients ignore the entry and send those requests through the proxy.
  W0945:
    title: The backup directory is temporary
    explanation: Its content is deleted at reboot.
  W0946:
    title: >-
      A # in an INI inventory changes a value
    explanation: A comment becomes part of the value, or the `#` truncates the value.
  E0948:
    title: One of your own variables has the name of a setting
    explanation: The collection would apply its value. `kube_own_variables` cannot turn a setting off.
  E0999:
    title: A check crashed
    explanation: This is a bug in the collection. The other checks still ran. Please report it with your inventory, without its secrets.

The existing cluster:
  E1001:
    title: The host to remove is not a node in the inventory
    explanation: Correct the name. The message lists the nodes that can be removed.
  E1002:
    title: The removal would leave no healthy control plane node
    explanation: Repair or add a control plane node first. To remove the whole cluster, use reset.yml.
  E1003:
    title: The node cannot be removed safely
    explanation: The message gives the reason. The other etcd members must be healthy before one is removed.
  E1007:
    title: The host belongs to another cluster
    explanation: >-
      Its CA differs from this cluster's, or it works for running API servers that are not in the inventory. Check its
      address first. To reuse the host, name it in the confirmation of reset.yml.
  E1008:
    title: The host is already in the cluster with another role
    explanation: A node cannot switch between worker and control plane in place. remove_node.yml removes it, and cluster.yml adds it again.
  E1010:
    title: A node is NotReady
    explanation: Changing the other nodes now would reduce the cluster's capacity further. Repair or remove the node first.
  W1011:
    title: A host is unreachable or excluded by --limit
    explanation: >-
      The run continues and leaves this host unchanged. If the message names a
      [problem with SSH, sudo or Python](troubleshooting.md#ssh-sudo-or-python-fails), the host is not lost.
  E1012:
    title: A control plane node is unreachable, so a cluster may already exist
    explanation: >-
      The run does not initialize a new cluster until it has seen every control plane node. For a
      [problem with SSH, sudo or Python](troubleshooting.md#ssh-sudo-or-python-fails), the message lists all hosts that have it.
  E1013:
    title: No API server of the existing cluster responds
    explanation: Check the kubelet and the control plane containers on those hosts, or restore the cluster with restore.yml.
  E1014:
    title: No control plane node is complete
    explanation: >-
      Several hosts have parts of a cluster, and its data may still be there. Repair one of them, restore a backup, or reset the
      cluster.
  E1015:
    title: A control plane, load balancer or etcd host is unreachable
    explanation: >-
      If the host is down, the cluster's fault tolerance is already reduced. Bring it back, correct its
      [problem with SSH, sudo or Python](troubleshooting.md#ssh-sudo-or-python-fails), or exclude it with `--limit`.
  W1016:
    title: Cluster-wide settings are not applied
    explanation: They are applied from a control plane node, and `--limit` excludes all of them.
  E1020:
    title: The pod CIDR of an existing cluster cannot be changed
    explanation: Restore the previous value, or build a new cluster and migrate the workloads.
  E1021:
    title: The service CIDR of an existing cluster cannot be changed
    explanation: Restore the previous value, or build a new cluster and migrate the workloads.
  E1022:
    title: The DNS domain of an existing cluster cannot be changed
    explanation: Restore the previous value, or build a new cluster and migrate the workloads.
  E1023:
    title: The name of an existing cluster cannot be changed
    explanation: >-
      Either the inventory lists the hosts of another cluster, or `kube_cluster_name` was edited. Check the hosts first:
      with their name, the playbook would act on them.
  E1024:
    title: A node cannot be renamed
    explanation: Its Node object and its kubelet certificate contain the name. remove_node.yml removes it, and cluster.yml adds it again.
  W1025:
    title: The cluster differs from the inventory in a setting that is not applied
    explanation: >-
      cluster.yml does not change this setting on an existing cluster. A flannel that has `kube_network_mtu` as its `Backend.MTU`
      keeps it, so its pods have 50 bytes less. Before you raise the variable, lower it by 50 and run cluster.yml, which restarts
      nothing.
  E1026:
    title: The API server port of an existing cluster cannot be changed
    explanation: Restore the port that the cluster was created with.
  W1027:
    title: The cluster has nodes that are not in the inventory
    explanation: The playbooks leave them unchanged.
  E1028:
    title: The container runtime of an existing node cannot be changed
    explanation: The node's CRI socket does not match `kube_container_runtime`. Correct the variable, or remove the node and add it again.
  E1029:
    title: The node CIDR mask of an existing cluster cannot be changed
    explanation: Existing nodes keep the pod subnets that they were assigned.
  E1030:
    title: A host in the inventory has not joined the cluster
    explanation: >-
      upgrade.yml does not join nodes. Join the host with cluster.yml at the current version, or remove it from the inventory.
  E1031:
    title: The control plane nodes belong to different clusters
    explanation: One of them may have lost its data and started an empty cluster. Find out which data you need before you reset a host.
  E1032:
    title: A data disk is not mounted
    explanation: fstab or a mount unit lists it. Without it, etcd, the kubelet or containerd would start with an empty data directory.
  W1033:
    title: An etcd member has lost its data or is unusable, and rejoins
    explanation: The run removes the member and adds it again, provided that the other members have quorum.
  W1034:
    title: Changed settings are deferred to the next run
    explanation: >-
      This run replaces a control plane node first, or [another operation is unfinished](safety.md#unfinished-operations).
      Run cluster.yml again afterwards.
  E1035:
    title: A node no longer has its original IP address
    explanation: The cluster still refers to that address. Give it back to the host, or remove the node and add it again.
  W1036:
    title: The inventory gives a node a different IP address
    explanation: The node keeps its original address. To change it, remove the node and add it again.
  W1037:
    title: A control plane node is reset and rejoins
    explanation: Its etcd data is renamed, not deleted. Remove the copy when you no longer need it.
  E1038:
    title: A minority of control plane nodes would replace the etcd data of the others
    explanation: >-
      The majority may have the newer data. Confirm with `-e kube_confirm_rejoin` only if the minority has the data that you need.
  W1039:
    title: A host has old copies of the etcd data
    explanation: A restore or rejoin left them. They use space on the etcd disk until you delete them.
  W1040:
    title: The control plane nodes run separate etcd clusters
    explanation: The playbook may use either one. Decide which has the data that you need, and stop etcd on the other hosts.
  E1041:
    title: A join would remove a healthy etcd member
    explanation: A member of the same name is running on another machine. Check `ansible_host`, or remove the old machine first.
  E1042:
    title: A trial and its commit need all control planes
    explanation: Each control plane records them, so that any one of them can tell whether a rollback is safe.
  W1043:
    title: The inventory gives an etcd member a different data directory
    explanation: A member with data keeps its directory. The variable applies to new members, and to those whose data you have moved.
  E1050:
    title: An adopted cluster has settings that the inventory lacks
    explanation: The run would drop them. Add them to the inventory first.
  W1051:
    title: The only control plane node restarts its API server or etcd
    explanation: The API is unavailable for up to a minute. Running pods are not affected.
  E1052:
    title: haproxy or keepalived also serves other applications
    explanation: The run would overwrite their configuration. Remove the hosts from `load_balancer` and set `kube_api_endpoint` instead.
  E1053:
    title: The cluster runs a different CNI plugin than the inventory
    explanation: >-
      The playbooks do not migrate between CNI plugins. Set `kube_network_plugin: none` to keep the existing one.
  E1054:
    title: A new node's container runtime cannot be used
    explanation: >-
      The collection does not change [a runtime that it did not install](containerd.md#unmanaged-runtimes). Removing the
      distribution's containerd or runc also removes its Docker (docker.io); replace that with docker-ce if the host needs it.
  E1055:
    title: The host runs a Kubernetes distribution that does not use kubeadm
    explanation: Such a cluster cannot be adopted. Build a new cluster on other hosts and migrate the workloads.
  W1056:
    title: The cluster uses unmanaged external etcd
    explanation: This collection did not set it up. No playbook backs it up, upgrades it or renews its certificates.
  W1057:
    title: A kubelet or kube-proxy does not have the cluster's version
    explanation: cluster.yml leaves it at that version. Run upgrade.yml.
  W1058:
    title: Settings do not reach an unmanaged container runtime
    explanation: They apply to new nodes, and to this one once its [containerd is handed over](containerd.md#hand-containerd-over).
  W1060:
    title: NetworkPolicies are not enforced
    explanation: flannel ignores them while `kube_network_policies` is off, so pods accept traffic that the policies deny.
  E1061:
    title: The run would change a CNI plugin that was installed with Helm or manually
    explanation: Add the current settings to the inventory to keep them.
  W1062:
    title: cluster.yml takes over a CNI plugin that was installed with Helm or manually
    explanation: >-
      Stop managing it with Helm afterwards, or set `kube_network_plugin: none`.
  E1063:
    title: A default would harm the running applications
    explanation: >-
      The cluster has NetworkPolicies that were never enforced, or a node whose pods need the memory that would be reserved.
      Set the variable that the message names, to either value. See [new defaults](configuration.md#defaults-on-a-running-cluster).
  W1064:
    title: A default is not applied yet
    explanation: >-
      The cluster keeps its current setting, because the default would delay a repair or cannot work yet.
      See [new defaults](configuration.md#defaults-on-a-running-cluster).
  E1070:
    title: The run would discard manual changes to a static pod manifest
    explanation: kubeadm regenerates the manifest. Add the changes to the inventory to keep them.
  W1071:
    title: A static pod manifest has manual changes
    explanation: They will block the next upgrade and the next change to that component. Add them to the inventory.
  E1072:
    title: The run would start etcd with the wrong data directory
    explanation: >-
      etcd.yaml was edited to use another directory, and kubeadm would undo that. Repeat the edit in a kubeadm patch, or move the
      data back.
  W1073:
    title: The etcd data directory was changed manually in the manifest
    explanation: The next upgrade or etcd change would undo that. Repeat the edit in a kubeadm patch, or move the data back.
  W1074:
    title: kubeadm's etcd data directory is not /var/lib/etcd
    explanation: reset.yml and remove_node.yml do not delete the data there.
  W1075:
    title: systemd-logind cuts the kubelet's graceful shutdown short
    explanation: >-
      `InhibitDelayMaxSec` is lower than `shutdownGracePeriod`, so the kubelet does not delay a shutdown.
  E1080:
    title: The cluster's nodes or stored configuration cannot be read
    explanation: An API server is ready, but the queries failed. The run cannot plan safely without them.
  E1081:
    title: Objects that an upgrade needs are missing or out of date
    explanation: >-
      kubeadm needs its ConfigMaps and the administrator's ClusterRoleBinding. Run cluster.yml at the current version to restore
      them.
  W1082:
    title: A fact could not be gathered
    explanation: The checks and changes that depend on it are skipped in this run.
  W1083:
    title: Objects that kubeadm installed are missing
    explanation: cluster.yml restores them.
  E1090:
    title: The run would discard manual changes to containerd's configuration
    explanation: Move them to /etc/containerd/conf.d or to `kube_containerd_config` to keep them.
  E1091:
    title: The run would overwrite a control plane file that was edited manually
    explanation: >-
      The file on the host is neither what this collection last wrote nor what the inventory specifies. Copy its content into the
      inventory to keep it.
  E1092:
    title: A file that a component needs does not exist
    explanation: >-
      A flag names the file, and this run would start the component without it. `kube_control_plane_files` puts a file on every
      control plane.
  W1093:
    title: A mounted file is missing or differs between control planes
    explanation: >-
      A component without its file fails at its next restart. With different files, the result of a request depends on the API
      server that gets it.
  E1094:
    title: The run would replace the keys that Secrets are encrypted with
    explanation: >-
      To change between your own EncryptionConfiguration and the generated one, decrypt all Secrets first. See [encryption at
      rest](encryption.md).
  E1095:
    title: The encryption key is missing, was edited, or differs between control planes
    explanation: >-
      Secrets can be read only with the key that encrypted them, so no new key is generated. Every backup contains the key.
  E1096:
    title: Encryption cannot be changed without all control planes
    explanation: >-
      An API server that is left out could not read the Secrets that the others write.
  E1098:
    title: The host is a clone of a joined node
    explanation: >-
      Its kubelet acts as the original's. reset.yml with `--limit` cleans only the clone, whereas remove_node.yml would remove the
      original from the cluster.

Hooks and hosts to patch:
  E1100:
    title: Unknown hook point
    explanation: >-
      The hook would never run. The points are before_drain, after_drain, before_uncordon and after_join.
  E1101:
    title: A hook is not a task file
    explanation: >-
      Each hook is the absolute path of a YAML file on the controller that contains a list of tasks.
  E1102:
    title: A host to patch does not belong to a cluster
    explanation: >-
      patch.yml drains and verifies nodes through the API, and joins none.

etcd's quota, and metrics:
  E1120:
    title: The new etcd quota is too small for the database
    explanation: The first member to restart with it would raise the NOSPACE alarm, which stops all writes in the cluster.
  W1121:
    title: etcd is full
    explanation: Changes and backups fail until you [recover it](etcd.md#recover-a-full-etcd).
  W1122:
    title: A flag overrides kube_etcd_quota_mib
    explanation: Set the quota in one place.
  W1123:
    title: kube_metrics overrides the hardening profile
    explanation: See [what it exposes](monitoring.md#what-it-exposes).

DNS settings, manifests and cloud provider:
  E1140:
    title: A name server for CoreDNS is invalid
    explanation: >-
      CoreDNS needs IP addresses that pods can reach. Write an IPv6 address with a port as `[fd00::53]:5353`.
  E1141:
    title: A stub zone or a static host is invalid
    explanation: >-
      The keys are DNS names without wildcards. A stub zone must not contain the cluster domain.
  E1142:
    title: The resources of CoreDNS are invalid
    explanation: >-
      They are merged into kubeadm's, which request 100m CPU and 70Mi of memory, and limit memory to 170Mi.
  E1143:
    title: DNS settings exclude each other
    explanation: >-
      `kube_dns_corefile` replaces the generated Corefile, and `dns.disabled` leaves CoreDNS to you.
  W1144:
    title: A CoreDNS setting was changed manually
    explanation: >-
      The value in the cluster is neither kubeadm's default nor what the collection last applied. It is kept.
  W1145:
    title: Another tool manages CoreDNS
    explanation: >-
      Helm, Argo CD or Flux manages it, or its Deployment has the label `app.kubernetes.io/managed-by` or lacks kubeadm's layout.
  W1147:
    title: The Corefile lacks a plugin that the cluster needs
    explanation: >-
      The probes of kubeadm's CoreDNS Deployment need `health` and `ready`, and Service names need `kubernetes`.
  W1148:
    title: A stub zone hides records of the cluster
    explanation: >-
      CoreDNS sends a query only to the most specific zone. Instead of `10.in-addr.arpa`, list narrower zones such as `8.10.in-addr.arpa`.
  E1150:
    title: A file in kube_manifests cannot be used
    explanation: >-
      Each object needs `apiVersion`, `kind` and `metadata.name`. Render Helm charts and kustomizations to a file first.
  W1151:
    title: A node joined without the cloud provider
    explanation: >-
      The node gets the kubelet flag, but no provider ID. A cloud-controller-manager may delete a NotReady Node whose instance
      it cannot find.
  W1152:
    title: A file is used without being rendered or decrypted
    explanation: >-
      Manifests and `src` files are not templated. They are decrypted only if ansible-vault encrypted the whole file.

Packages, runtimes and kubelet settings of nodes:
  E1170:
    title: Invalid entry in kube_host_packages
    explanation: Each entry is one package name without a version. Kubernetes and containerd have their own variables.
  E1171:
    title: Invalid runtime in kube_runtimes
    explanation: The name is a DNS label other than `runc`. The keys `binary`, `type` and `options` are optional.
  E1172:
    title: A kubelet setting cannot differ between nodes
    explanation: kubeadm or the playbooks rely on one value for the whole cluster. Set it in `kube_kubelet_config`.
  W1173:
    title: A hook uses a module that is not installed
    explanation: >-
      Ansible cannot load the task file on this controller, so a run that reaches the hook fails.
  E1174:
    title: The rollout would fail in a hook
    explanation: >-
      patch.yml and upgrade.yml stop before the first drain if one of their hooks uses a module that is not installed.
  E1175:
    title: Invalid kernel modules or sysctls
    explanation: "`node_kernel_modules` is a list of names. `node_sysctls` is a dict with one value for each full name."
  W1176:
    title: A sysctl conflicts with the cluster
    explanation: Pods need forwarding, and IPv6 if they have such addresses. kube-proxy sets the conntrack limit when it starts.
  W1177:
    title: A kubelet size is below 1 MiB
    explanation: A size without a unit is in bytes, so it reserves almost nothing, or in effect turns an eviction threshold off.

Certificate authorities:
  E1200:
    title: A certificate authority in the inventory is malformed
    explanation: >-
      The entries are `ca`, `etcd-ca` and `front-proxy-ca`. Each has `certificate` and `key` as PEM text, not as a path.
  E1201:
    title: The certificate cannot sign the cluster's certificates
    explanation: >-
      It must be a CA that may issue both server and client certificates.
  E1202:
    title: The CA certificate has expired or is not valid yet
    explanation: >-
      The validity period is compared with the controller's clock.
  E1203:
    title: The CA key does not match the certificate
    explanation: >-
      `openssl pkey -pubout -in KEY` and `openssl x509 -pubkey -noout -in CERTIFICATE` must print the same public key.
  E1204:
    title: The CA key is encrypted or has an unsupported type
    explanation: >-
      kubeadm reads unencrypted RSA and ECDSA keys.
  E1205:
    title: The CA certificate is a chain
    explanation: >-
      Every certificate in `ca.crt` is a trust anchor. With the root CA in it, any client certificate of the company could
      authenticate. CRLF line endings and text around the one PEM block are accepted.
  E1206:
    title: Two certificate authorities have the same key
    explanation: >-
      A kubelet's certificate could then read etcd, for example. Omit an entry to have that CA generated.
  W1207:
    title: The inventory's CA differs from the cluster's
    explanation: >-
      Only rotate.yml replaces the CA of an existing cluster.
  E1208:
    title: A certificate must be signed, but the CA has no key
    explanation: >-
      The cluster uses kubeadm's external CA mode, or the key was deleted. Nothing was changed.
  W1209:
    title: The CA has no key
    explanation: >-
      The playbook continues, but the work that needs the key is left to your PKI.

Before a key rotation:
  E1220:
    title: Unknown key in kube_rotate
    explanation: >-
      The keys are `encryption-key`, `service-account-key`, `ca`, `etcd-ca` and `front-proxy-ca`. `all` selects those that the
      cluster has.
  E1221:
    title: The confirmation names another cluster
    explanation: >-
      `kube_confirm_rotate` and `kube_confirm_upgrade` must equal `kube_cluster_name`, so that they cannot affect the wrong cluster.
  E1222:
    title: A key rotation is in progress
    explanation: >-
      kubeadm would cut the CA bundles down to one certificate, so [changes wait](safety.md#unfinished-operations) until the
      rotation is finished or abandoned. cluster.yml still replaces hosts.
  E1223:
    title: A host has the keys of another rotation or stage
    explanation: >-
      The host was down or not in the inventory during a restore or a part of a key rotation. It has to join again. First reset it
      if it is a worker, or otherwise reinstall it.

Settings of Docker nodes:
  E1230:
    title: Additional runtimes require containerd
    explanation: On a Docker node, set `runtimes` in `kube_docker_config`, and create the RuntimeClass with `kube_manifests`.
  E1231:
    title: The checksum of cri-dockerd is unknown
    explanation: Upstream publishes no checksums. Download the archive once, and set its SHA-256 in the inventory.
  W1232:
    title: The kubelet cannot read the logs of this logging driver
    explanation: Use json-file, and forward the logs with an agent.
  W1233:
    title: Docker's default bridge overlaps the pod or service CIDR
    explanation: The node would route these addresses to docker0.
  W1234:
    title: Docker nodes need cluster.yml after this upgrade
    explanation: The new kubelet has a feature gate that cri-dockerd does not support. cluster.yml turns it off.

The Red Hat family:
  W1250:
    title: This operating system was tested only on stand-ins
    explanation: >-
      The tests for RHEL, Rocky Linux and AlmaLinux use real dnf and rpm on Debian. They have never run with Red Hat's kernel,
      SELinux policy or packages.

Firewall settings:
  E1270:
    title: Invalid API client address
    explanation: Each entry of `kube_firewall_api_clients` is an IP address, or a CIDR such as `192.0.2.0/24`.
  E1271:
    title: A firewall outside the limit would block a new node
    explanation: Firewalls and the tunnel filter allow each host's address, so a new node needs rules on the existing hosts.
  W1272:
    title: The firewall of a skipped host is not updated
    explanation: Pods on the new node may be unable to reach pods on this host until cluster.yml has run on it.

Changes of the Service and pod network:
  W1290:
    title: The change from ipvs to iptables leaves IPVS rules behind
    explanation: kube-proxy removes them only when it starts in nftables mode. A reboot removes them too.
  W1291:
    title: A node has IPVS state from an earlier kube-proxy mode
    explanation: Nothing updates these rules, so they can send connections to the IP addresses of deleted pods.

Before an adoption:
  E1320:
    title: The inventory does not have exactly the hosts of the cluster to adopt
    explanation: adopt.yml changes every node and etcd member, so all must be listed and reachable. Add new hosts afterwards.
  E1321:
    title: The cluster to adopt is unhealthy
    explanation: The adoption restarts every component once. That is safe only while all others work and run the same version.
  E1322:
    title: A version or an option cannot be adopted
    explanation: The collection has no equivalent for it. Most such options can be changed before the adoption.
  E1323:
    title: Control planes or etcd members have different settings
    explanation: After the adoption they share one configuration. Decide which is right, so that no setting is lost unnoticed.
  E1324:
    title: The inventory does not describe the cluster to adopt
    explanation: >-
      An adoption keeps all settings. Either the cluster has changed since adopt.yml --check wrote the inventory, or another
      file overrides a variable. Change settings afterwards, with cluster.yml.
  E1325:
    title: The API on localhost needs the node-local load balancer
    explanation: With load balancer hosts or your own endpoint, workers run no haproxy that could serve that port.

The cluster's endpoint and collection version:
  E1340:
    title: The API endpoint depends on the hosts to remove
    explanation: Move the endpoint first, or add another load balancer behind its virtual IP or DNS name.
  W1341:
    title: The inventory's API endpoint is not the cluster's
    explanation: Only cluster.yml moves the endpoint. Other playbooks write the current one into the admin kubeconfig.
  E1342:
    title: A newer version of the collection manages the cluster
    explanation: >-
      An older version would remove the settings that it does not know. [Update this controller](support.md#update-from-an-earlier-version).

Lost quorum and corrupt etcd data:
  E1345:
    title: No backup can be made from this member
    explanation: It is only for lost quorum, and needs a member with its data and a control plane node with its keys.
  E1346:
    title: Unreachable hosts may still be running
    explanation: Behind a network partition they may have quorum and newer data. Power them off, and name them in `kube_confirm_lost`.
  E1347:
    title: etcd has a CORRUPT alarm and no healthy majority
    explanation: etcd rejects all writes. If it cannot tell which member is corrupt, the alarm applies to all of them.
  E1348:
    title: A control plane that is cut off from etcd's quorum cannot be reconfigured
    explanation: Its API server cannot become ready, so no change can be verified. The other members have quorum and all data.
  W1349:
    title: An etcd member is cut off from the quorum
    explanation: >-
      It is running, but has no leader or is unreachable from all control planes. Fault tolerance is reduced, and steps that need
      every member will fail. It catches up by itself once it is reconnected.

Before and after a restore:
  E1350:
    title: A running control plane or etcd member is not in the inventory
    explanation: >-
      A restore would leave it running with its data, and split the cluster in two. Use the current inventory, even for an old
      backup. If the host is no longer needed, shut it down.
  E1351:
    title: kube_confirm_lost does not match the state of the hosts
    explanation: >-
      A lost host must be in the inventory, and respond neither to Ansible nor to the other hosts.
  W1352:
    title: The restore leaves out a control plane or etcd member
    explanation: The host keeps the old data and valid certificates. Reinstall it before it returns to the network.
  E1353:
    title: An external etcd host has data, but is not a member
    explanation: It missed a restore, or was removed from etcd. It can only join without that data.
  E1360:
    title: A restore is unfinished
    explanation: >-
      The control planes may be stopped, or have different data. Run restore.yml again with the same options. It also
      replaces hosts that were lost meanwhile.
  E1361:
    title: An etcd member that is not in the inventory is unhealthy
    explanation: The run would wait in vain for a healthy etcd. Playbooks replace or remove only hosts of the inventory.
  E1362:
    title: The data of external etcd cannot be kept
    explanation: "`kube_restore_keep_etcd` needs a running majority of the members, with the CA that the backup has."
  W1380:
    title: A defragmentation may outlast etcd's liveness probe
    explanation: On slow disks, [relax the probes](etcd.md#large-databases) first.
  W1381:
    title: The scheduled snapshots do not fit on their file system
    explanation: The timer deletes the oldest ones early. See [disk space](backup.md#disk-space).

Running nodes and their kubelets:
  E1390:
    title: A Ready node would be reset
    explanation: >-
      Its kubeadm files look like those of an interrupted join, but it is in service, and a reset would kill its pods.
      See [Repair a running node](nodes.md#repair-a-running-node).
  W1391:
    title: The host name of a node has changed
    explanation: >-
      Without `--hostname-override`, the kubelet takes the host name as its node name, which its certificate does not allow. The
      node gets the flag with its next upgrade, change of kubelet settings, or reboot by `patch.yml`.
  E1392:
    title: A CPU or memory manager policy would change on a running node
    explanation: >-
      The kubelet would not start. See [Change the CPU or memory manager policy](nodes.md#change-the-cpu-or-memory-manager-policy).
  W1393:
    title: A cloud provider can leave kubelet serving certificates pending
    explanation: >-
      A kubelet requests all addresses and DNS names of its Node. One that is not in the inventory leaves the whole request pending.

The API server and kubectl:
  E2011:
    title: The API server is unreachable
    explanation: kubectl got no response. Check the kube-apiserver container on that host with `crictl ps -a`, then run again.
  E2012:
    title: A kubectl command failed
    explanation: The message ends with kubectl's error. Correct its cause and run again.
  E2013:
    title: The output of kubectl cannot be parsed
    explanation: It is not the JSON or YAML that was expected. Run the same command on that host to see what it prints.
  E2014:
    title: A module is missing required arguments
    explanation: The chosen state or action needs them. Add them to the task.
  E2015:
    title: Admission control rejected a request
    explanation: >-
      The message names the admission webhook, admission policy, ResourceQuota, LimitRange or Pod Security level. Restore a
      webhook that is unavailable, or exempt the object, then run again.
  W2016:
    title: The API server returned a warning
    explanation: >-
      Admission webhooks, admission policies and Pod Security can warn about a request without rejecting it.
      A task shows at most ten such warnings.

kubeadm on a host:
  E2101:
    title: systemd could not start a long-running command
    explanation: >-
      Such commands run as transient units, so that they survive a lost connection. Check `systemctl status` and `journalctl` on
      that host.
  E2102:
    title: An earlier kubeadm command is still running
    explanation: Find out what it is waiting for with `journalctl -u kubelet` and `crictl ps -a`. Run again to keep waiting.
  E2103:
    title: The kubeadm state of the host cannot be determined
    explanation: The run stops rather than treat the host as new. Check its disk and systemd, then run again.
  E2110:
    title: kubeadm was interrupted on this host
    explanation: An init or join left files behind. Run cluster.yml, which cleans them up and starts over.
  E2111:
    title: kubeadm init or kubeadm join failed
    explanation: The message has kubeadm's error and the path of its full output on the host. Correct the cause and run again.
  E2112:
    title: etcd data exists, but its PKI is incomplete
    explanation: >-
      /var/lib/etcd holds a cluster whose files in /etc/kubernetes/pki are missing. Restore them, or move the data away if you do
      not need it.
  E2113:
    title: The host is a voting member of a larger etcd cluster
    explanation: Resetting it could cost the other members their quorum. Use remove_node.yml, which removes the member first.
  E2114:
    title: >-
      /var/lib/etcd already contains etcd data
    explanation: It may belong to another cluster. Save it if you need it, empty the directory and run again.
  E2115:
    title: kubeadm reset failed
    explanation: The message has kubeadm's error and the path of its full output on the host. Correct the cause and run again.
  E2116:
    title: A kubelet directory cannot be unmounted
    explanation: A process is probably still using it. Find it with `fuser -vm PATH`.
  E2117:
    title: A directory cannot be emptied, moved or removed
    explanation: >-
      The deletion failed, or was not attempted because a file system is mounted inside. Unmount it or correct the reported error,
      then run again.
  E2118:
    title: kube-proxy or CNI rules cannot be removed
    explanation: iptables, nft, ipvsadm or a related command failed. Run again, or reboot the host, which also clears the rules.
  E2119:
    title: A CNI network interface cannot be removed
    explanation: Run again, or reboot the host, which also removes it.
  E2120:
    title: Containers are still running on a node that is reset or rebuilt
    explanation: Check `systemctl status containerd` and `crictl pods`, stop the remaining pods, and run again.
  E2121:
    title: A control plane node has lost its etcd data
    explanation: Starting etcd again would create an empty cluster. Mount the disk, or recover the data with restore.yml.
  E2122:
    title: >-
      /var/lib/etcd contains unrelated files
    explanation: The directory is reserved for etcd. Move or delete those files.
  E2123:
    title: A host became unreachable while it was joining
    explanation: Run again when it is reachable.
  E2124:
    title: The run stopped because a host became unavailable
    explanation: The run stops, because the change itself may have cut the host off. Find the cause, and run again when it is reachable.
  E2125:
    title: An earlier control plane node did not finish joining
    explanation: >-
      Control plane nodes join one at a time, and the previous etcd member did not become a voter in time. Correct the error of
      that node and run again.
  E2126:
    title: The etcd data directory cannot be renamed
    explanation: >-
      The old data is kept under another name before a rejoin. Free space on that file system or move the data yourself, then run
      again.
  E2127:
    title: The virtual IP of a static pod cannot be removed
    explanation: The host would keep answering for the API endpoint. Delete the address with `ip address delete`, and run again.

Certificates and join tokens:
  E2150:
    title: A certificate cannot be parsed
    explanation: The file is not a valid PEM-encoded X.509 certificate. Restore it from a backup.
  E2151:
    title: Incomplete kubeadm configuration
    explanation: >-
      The `kubeadm_documents` filter or a kubeadm module did not get all of its input. Pass the module what the filter returns.
  E2152:
    title: A join needs the CA certificate hash
    explanation: Set `ca_cert_hashes` to the `ca_cert_hash` that `kubeadm_token` returns.
  E2153:
    title: Invalid token TTL
    explanation: Give seconds or minutes, from `1s` to `30m`.
  E2154:
    title: The cluster CA certificate is missing
    explanation: >-
      /etc/kubernetes/pki/ca.crt does not exist. Run the task on a control plane node.
  E2155:
    title: The kubeadm-config ConfigMap is missing
    explanation: Nodes need it to join. Check that the cluster was created with kubeadm.
  E2156:
    title: The control plane certificates could not be uploaded
    explanation: A joining control plane node downloads them from the cluster. Correct the error that kubeadm reports and run again.

Nodes, objects and cluster health:
  E2201:
    title: kubectl diff failed
    explanation: Correct the manifest that kubectl names, and run again.
  E2202:
    title: kubectl apply failed
    explanation: Correct the objects that kubectl names, and run again.
  E2210:
    title: The host has no API server
    explanation: Run the task on a control plane node.
  E2211:
    title: The cluster or a node did not become healthy in time
    explanation: The message lists what is not ready. Inspect it with `kubectl describe`, and read `journalctl -u kubelet` on that host.
  E2212:
    title: The CoreDNS Deployment is missing
    explanation: Run cluster.yml to restore it. If you run your own DNS, set `dns.disabled` in `kube_cluster_configuration`.
  E2213:
    title: The API server rejects admin.conf
    explanation: >-
      Its ClusterRoleBinding could not be restored. Use super-admin.conf to bind the ClusterRole `cluster-admin` to the group
      `kubeadm:cluster-admins`.
  E2214:
    title: kubeadm could not restore missing objects
    explanation: Correct the error that kubeadm reports, and run again.
  E2215:
    title: Restored objects are missing again
    explanation: Something deletes them, for example a GitOps controller. Stop it from doing so and run again.
  E2221:
    title: Invalid taint
    explanation: Each taint needs a key and an effect.
  E2222:
    title: The node does not exist
    explanation: Join the node before you set its labels or taints.

The cluster lock:
  E2251:
    title: Another run holds the cluster lock
    explanation: >-
      Only one run may change a cluster at a time. Wait for it to finish. If it was killed, pass the `-e kube_break_lock=ID` from the
      message, or wait until the lock expires. See [the cluster lock](safety.md#cluster-lock).
  E2252:
    title: This run has lost the cluster lock
    explanation: >-
      Another run took the lock over, or no control plane could renew it for three minutes. The run stopped before its next change.
      Run the playbook again when the control planes are reachable and no other run is active.

etcd members:
  E2301:
    title: etcd is unreachable
    explanation: Read the etcd log on the hosts of its members.
  E2302:
    title: etcd rejected or aborted a request
    explanation: Read the log of that member, and run again.
  E2303:
    title: The etcd client certificate cannot be loaded
    explanation: Give the PEM files of a client certificate and key that the etcd CA signed.
  E2304:
    title: Invalid etcd endpoint
    explanation: Write it as `https://ADDRESS:2379`.
  E2305:
    title: etcd did not become ready in time
    explanation: >-
      A member did not start or stop, or it lags behind the others. Read its log.
      If it cannot be repaired, [replace it](disaster-recovery.md#a-member-or-a-host-is-lost).
  E2306:
    title: No other healthy etcd voting member
    explanation: No member could take over from this one. Repair the other members first.
  E2307:
    title: The step would endanger etcd's quorum
    explanation: Other members are unhealthy, or an earlier membership change is unfinished. Repair them first.
  E2308:
    title: The etcd member does not exist
    explanation: Compare the name with the member list.

etcd binaries, data and certificates:
  E2310:
    title: etcd has no release for this architecture
    explanation: Run etcd on amd64, arm64, ppc64le or s390x.
  E2311:
    title: The checksum of the etcd archive is unknown or invalid
    explanation: Set `kube_etcd_archive_checksum` to `sha256:HEX`, from a source that you trust.
  E2312:
    title: Unsupported etcd upgrade
    explanation: >-
      etcd cannot go to this version directly. Set `kube_etcd_version` to the version that the message names, and continue from
      there.
  E2313:
    title: The etcd archive does not contain the etcd binaries
    explanation: >-
      `kube_etcd_archive_url` must point to an etcd release archive.
  E2314:
    title: The etcd archive cannot be downloaded
    explanation: Check `kube_etcd_archive_url` and the host's proxy settings.
  E2315:
    title: The etcd archive has the wrong checksum
    explanation: It is corrupt, is another version, or was tampered with. Do not use it until you know why.
  E2316:
    title: The etcd user cannot be created
    explanation: Correct the error that useradd reports, or create the user yourself, and run again.
  E2317:
    title: The data directory of external etcd contains unrelated files
    explanation: Move them away, or set `kube_etcd_data_directory` to a dedicated directory such as /data/etcd.
  E2318:
    title: An etcd process is still using the data directory
    explanation: Find it with `fuser -v`, stop it, and run again.
  E2320:
    title: openssl cannot read or create an etcd certificate
    explanation: Install openssl on the host, or check the file that the message names.
  E2321:
    title: The etcd certificates cannot be issued
    explanation: >-
      The message gives the reason. If the CA key is lost, [restore it](disaster-recovery.md#the-etcd-ca-key-is-lost).
  E2330:
    title: An etcd member is incompletely specified
    explanation: Each member needs a name, and either `peer_url` or `address`.
  E2331:
    title: The etcd members that have data are unreachable
    explanation: This member has no data and can only join them. Start them first. If all data is lost, use restore.yml.
  E2332:
    title: Duplicate etcd member name
    explanation: Another member already has this name. Choose a different one.
  E2333:
    title: etcd cannot be started or restarted
    explanation: systemctl failed. Check that systemd is running, and read `journalctl -u etcd`.
  E2334:
    title: The host is not in the list of etcd members
    explanation: Add it to the `members` option.
  E2335:
    title: External etcd already contains a Kubernetes cluster
    explanation: >-
      If its control plane nodes are lost, run restore.yml with `kube_restore_keep_etcd`. If you no longer need that cluster, run
      reset.yml.
  E2336:
    title: etcd cannot be stopped
    explanation: systemctl failed. Check `systemctl status` for the unit that the message names.
  E2337:
    title: The host is still a member of a larger etcd cluster
    explanation: >-
      [Remove the member](etcd.md#remove-an-external-member) first, or reset the whole cluster.
  E2338:
    title: All etcd members have lost their data
    explanation: The control plane nodes still exist, so an empty etcd is not started. Mount any missing disks, or use restore.yml.

Snapshots, backups and restores:
  E2340:
    title: No etcd member is healthy enough for a snapshot
    explanation: >-
      A snapshot of an unhealthy member or a learner may be incomplete. [Repair the members](disaster-recovery.md) first.
  E2341:
    title: The snapshot is truncated or is not a snapshot
    explanation: Use another snapshot or backup.
  E2342:
    title: The snapshot is corrupt
    explanation: Its content does not match its checksum. Use another snapshot or backup.
  E2343:
    title: The snapshot is from an incompatible etcd version
    explanation: Restore it with the etcd version that it was taken from.
  E2344:
    title: etcdutl failed
    explanation: Correct the error that etcdutl reports. If the snapshot is corrupt, use another one.
  E2345:
    title: The snapshot failed its verification
    explanation: It is unreadable, or differs from its restored copy or from the member. Do not use it; take a new one.
  E2346:
    title: Not enough disk space for a snapshot or backup
    explanation: >-
      Free some space, or choose another directory. The timer first deletes the oldest snapshots until the new one, its
      verification and its upload fit. Unless all snapshots take less than 1%, it also leaves space for the kubelet's eviction
      threshold and a defragmentation. It deletes nothing while the member is unhealthy, or if that would not free enough.
  E2347:
    title: The snapshot does not exist
    explanation: Correct the path.
  E2348:
    title: The snapshot does not match its manifest
    explanation: Use the snapshot that belongs to this backup, or use another backup.
  E2349:
    title: The restore target already contains etcd data
    explanation: Set `replace` to true. The old data is kept under another name.
  E2350:
    title: The backup passphrase is missing or invalid
    explanation: >-
      It needs at least 12 characters and no line break. Set `kube_backup_passphrase` with ansible-vault, or
      `KUBE_BACKUP_PASSPHRASE` in the environment.
  E2351:
    title: The encrypted part of the backup cannot be read or written
    explanation: >-
      It holds the private keys. Give the passphrase that the backup was made with. If that is correct, the file is corrupt; use
      another backup.
  E2352:
    title: The backup contains an unsafe archive entry
    explanation: It has a link, a device or a path with `..`, so it was modified. Use another backup.
  E2353:
    title: The backup's manifest or configuration is invalid
    explanation: >-
      It is corrupt, was modified, or has an unknown format. Use another backup, or the version of this collection that created
      it.
  E2354:
    title: The backup belongs to another cluster
    explanation: >-
      Its cluster name differs, or no host knows its CA as a current or retired one. Use a backup of this cluster. For a backup
      from before a CA rotation whose hosts have all been replaced, run `reset.yml -e kube_reset_keep_snapshots=true` first.
  E2355:
    title: The file is not a backup, or is truncated
    explanation: A plain etcd snapshot is not a backup. Pass it as `kube_restore_snapshot`.
  E2356:
    title: A systemd timer cannot be stopped
    explanation: Check `systemctl status` for the unit that the message names, and run again.
  E2357:
    title: The backup lacks the etcd CA
    explanation: Use a backup that was taken while the etcd host with the CA key was reachable.
  E2358:
    title: A disk is mounted inside the etcd data directory
    explanation: >-
      After a reboot it would hide the restored data. Unmount it and remove it from /etc/fstab. The data directory itself may be a
      mount point.
  E2359:
    title: The etcd CA key is on none of the hosts in this run
    explanation: >-
      Without it, the backup could not restore etcd after the loss of all its hosts. Include the host that has the key, or restore
      the key from an earlier backup.
  E2360:
    title: The kubelet cannot be stopped or started
    explanation: systemctl failed. Read `journalctl -u kubelet`.
  E2361:
    title: Containers cannot be stopped for the restore
    explanation: Read the container runtime's log with `journalctl -u containerd`.
  E2362:
    title: The restore needs confirmation
    explanation: Everything written since the backup will be lost. To proceed, run again with `-e kube_confirm_restore=CLUSTER`.
  E2363:
    title: No backup file was given, or it does not exist
    explanation: Pass `-e kube_restore_backup=FILE`, or a snapshot that `--tags list` shows as `kube_restore_snapshot`.
  E2364:
    title: A host with etcd data is unreachable or excluded by --limit
    explanation: It would keep the old data. Make it reachable, or confirm its loss with `-e kube_confirm_lost=HOST`.
  E2365:
    title: kube_restore_keep_etcd does not apply
    explanation: >-
      It keeps the data of external etcd, and is only for the loss of all control plane nodes. Omit it to restore from a backup or
      snapshot. If such a restore was interrupted after all control planes had joined, run `cluster.yml` to finish it.
  E2366:
    title: The encryption configuration cannot be backed up
    explanation: >-
      The API server uses `--encryption-provider-config`, and restored Secrets would be unreadable without that file. Copy it from
      another control plane node, or correct the flag or its volume.
  E2367:
    title: The backup repository cannot be opened or read
    explanation: >-
      The message has restic's error. Check the URL, the password, the credentials, and the connection from this host. backup.yml
      creates a missing repository. A failed upload is not repeated. An upload waits up to five minutes for an active restic lock,
      and leaves retention to the next one. A lost host's lock is removed after 30 minutes. Restores ignore locks.
  E2368:
    title: The upload to the backup repository failed
    explanation: The local file is kept. Check the server's free space and permissions, and run backup.yml.
  E2369:
    title: Old backups could not be deleted from the repository
    explanation: >-
      The upload succeeded. For an append-only server, set `kube_backup_repository_keep: {}` and delete old backups on the server.
      `backup.yml` only warns of this, and the timer fails.
  E2370:
    title: The repository has no such backup
    explanation: List this cluster's backups with `restore.yml --tags list`. They are found by `kube_cluster_name` and the CA.
  E2371:
    title: The settings of the backup repository are invalid
    explanation: Correct the variable that the message names. `cluster.yml --tags inventory` reports all invalid settings.
  E2372:
    title: Nothing would serve the API endpoint after the restore
    explanation: >-
      kubeadm needs the endpoint to initialize the first control plane. No machine has its address, and neither that host nor the
      backup has a static pod that would assign it. See [your own static
      pods](control-plane-files.md#your-own-static-pods-and-files). A backup without `unmanaged` in its manifest has no static
      pods. If connections time out, the restore cannot tell a missing endpoint from a load balancer without backends.
  W2373:
    title: A static pod or one of its files was not copied, or was adapted
    explanation: >-
      A new control plane node gets them only if all of its peers agree, and if it has the interface and the other files that the
      pod needs. A restore also skips a pod that serves a former API endpoint. With a single peer, review the lines in which a
      name or an address was replaced. See [your own static pods](control-plane-files.md#your-own-static-pods-and-files). A single
      peer cannot show which words mean the host, so images, and names after a slash in paths and labels, stay as they are. A
      restore also warns of a file that lists former node addresses.
  W2374:
    title: No etcd snapshot could be taken
    explanation: >-
      The run continues without it. The timer tries again at its next time, and a removed host keeps its own snapshots.
  E2380:
    title: The private etcd or API server does not start
    explanation: >-
      `restore.yml` serves a backup with them to [restore a namespace or to rehearse](restore.md#restore-a-namespace). The cluster
      is not affected.
  E2381:
    title: Objects in the backup cannot be read
    explanation: They are corrupt, or encrypted with a key that has since been rotated. Nothing was changed.
  E2382:
    title: Not enough memory to open the backup
    explanation: The private etcd and API server must leave enough for the cluster's own.
  E2383:
    title: The snapshot or backup does not have the namespace
    explanation: Check the name. The snapshot may be from before the namespace was created, or from after its deletion.
  E2384:
    title: The namespace or a claim is still terminating
    explanation: A finalizer keeps it. Nothing was changed.
  E2385:
    title: A claim would lack its data
    explanation: >-
      A snapshot has no volume data, so the application would start on an empty volume. Nothing was changed. See
      [volumes](restore.md#volumes).
  E2386:
    title: Some objects were not restored
    explanation: The report has the cause for each. The other objects stay, and the next run creates only what is still missing.
  E2398:
    title: The fetched backup will not be kept
    explanation: >-
      The backup is on a control plane, but would be lost with the cluster. See
      [AWX and CI](controller.md#keep-backups-and-kubeconfigs-in-awx-and-ci).

Files, kernel and services:
  E2401:
    title: A path is not a regular file
    explanation: A directory or special file is where a managed file belongs. Move it away and run again.
  E2402:
    title: The owner or group of a file does not exist
    explanation: Create it, or install the package that provides it.
  E2403:
    title: A kernel module cannot be loaded
    explanation: Install the kernel modules package, or a kernel that includes the module.
  E2404:
    title: A new configuration file failed validation
    explanation: The existing file was not changed. Correct the setting that the message names.
  E2405:
    title: The kernel rejected a sysctl
    explanation: The name does not exist in this kernel, or the value is invalid. Correct or remove the setting.
  E2406:
    title: Swap cannot be turned off
    explanation: swapoff needs enough free memory for the swapped pages. Free some memory and run again.
  E2407:
    title: A service cannot be started, stopped or reloaded
    explanation: systemctl failed. Read the service's log with `journalctl -u`, and check that systemd is running.
  E2408:
    title: Invalid file mode
    explanation: Write the mode as an octal string, such as `'0644'`.

Packages and images:
  E2411:
    title: A repository's signing key cannot be parsed
    explanation: The key URL must return an OpenPGP public key. A proxy or mirror may have returned an error page instead.
  E2412:
    title: A repository's signing key has the wrong fingerprint
    explanation: >-
      The key's URL is wrong, or the repository has a new key. Verify it, then set `kube_package_key_fingerprint`,
      `kube_containerd_key_fingerprint`, or the fingerprint in `bundle_repositories`. See [signing keys](offline.md#signing-keys).
      kubernetes.io publishes no fingerprint, so compare a new one with a copy from pkgs.k8s.io that you download over another
      network.
  E2413:
    title: A repository's signing key cannot be downloaded
    explanation: >-
      Check the URL, the network and the proxy. For a TLS error, install ca-certificates, add the CA of your mirror or proxy, and
      check the host's clock.
  E2415:
    title: The package database is locked
    explanation: Another process, such as unattended-upgrades, held the lock until the timeout. Wait for it to finish and run again.
  E2416:
    title: The package manager failed
    explanation: The message has the error lines, and a fix for known causes. Run the same command on the host to see its full output.
  E2417:
    title: Other packages depend on the packages to be removed
    explanation: Nothing was removed. Remove the dependent packages first if they are unused, or keep all packages.
  E2418:
    title: A directory to be removed is still mounted
    explanation: A container may still be running. Stop it (see `ctr namespaces list`) or unmount the directory, then run again.
  E2419:
    title: A service did not stop before its package was removed
    explanation: Check `systemctl status` for the unit that the message names.
  E2420:
    title: haproxy, keepalived or etcd also serves other applications
    explanation: The run would overwrite its configuration. Use another host, or remove that configuration if it is unused.
  E2421:
    title: The container runtime does not respond
    explanation: >-
      crictl could not list the images. Read `journalctl -u containerd`. If its data is damaged, run cluster.yml with
      `kube_rebuild_hosts`. On a new host without `crictl`, an unmanaged runtime is tested only after the run has installed
      `cri-tools`.
  E2422:
    title: Images cannot be pulled
    explanation: Check `kube_image_repository`, `kube_registry_mirrors`, `kube_registries` and the host's network.
  E2423:
    title: The output of crictl images cannot be parsed
    explanation: Run `crictl images --output json` on the host, and read `journalctl -u containerd`.
  E2424:
    title: An apt sources entry combines a managed repository with others
    explanation: apt rejects two entries with different keys, and this one cannot be disabled as a whole. Split the entry, or remove it.
  E2425:
    title: The login to a registry failed
    explanation: The password, CA or client certificate in `kube_registries` does not work. A running node keeps its previous settings.
  E2426:
    title: A registry in kube_registries is also configured manually
    explanation: Move the settings from `/etc/containerd/certs.d` to the inventory, and delete the file or directory that the message names.
  E2427:
    title: A registry's token service does not use https
    explanation: containerd would send the password to it in plain text. Correct the registry's external URL or token realm.
  E2428:
    title: A repository's signing key has expired
    explanation: >-
      apt rejects the key, and no extended copy was found. The host's repositories, or an existing bundle, were not changed. See
      [signing keys](offline.md#signing-keys).
  W2429:
    title: The Kubernetes repository was skipped
    explanation: Its packages are held, so other updates do not need it. Repair it before you add a node or upgrade Kubernetes.

Resetting a cluster:
  E2430:
    title: The reset needs confirmation
    explanation: Nothing was changed. To delete the cluster, run again with `-e kube_confirm_reset=NAME`.

Rollouts of host settings:
  E2431:
    title: The trust store cannot be updated
    explanation: The certificates in `kube_trusted_cas` need the package ca-certificates on the host.
  E2440:
    title: A host change failed verification
    explanation: >-
      A probe that passed before the change failed after it, or a file could not be written, so the host is rolled back. Correct
      the cause. On a slow host, raise `host_rollout_timeout`.
  E2441:
    title: The host has the last healthy API server or load balancer
    explanation: >-
      It was not changed, because a failure would make the API unavailable. Bring another one back, or remove the others from the
      inventory.
  E2442:
    title: A host change and its rollback both failed
    explanation: Repair the host. The next run starts by repeating the rollback.
  E2444:
    title: The host checkpoint is corrupt
    explanation: Delete the file that the message names. The next run then applies the inventory without a rollback.
  E2445:
    title: The bundle cannot be read
    explanation: >-
      `kube_bundle` must name the uncompressed file that `bundle.yml` wrote. Join the parts of a split file first. A relative
      path starts at the current directory.
  E2446:
    title: The bundle is damaged
    explanation: >-
      It is truncated, differs from its manifest, or has a member that is not a regular file inside its directory. Copy it
      again. Do not unpack and repack it.
  E2447:
    title: The bundle has a newer format
    explanation: Verify the bundle's checksum, and install the collection that it contains.
  E2448:
    title: The bundle cannot be built with these settings or on this machine
    explanation: The message names the setting, the missing program or the path. An existing bundle is left unchanged.
  E2449:
    title: An item of the bundle cannot be downloaded or verified
    explanation: The message names the item and quotes the cause. An existing bundle is left unchanged.
  E2455:
    title: The bundle was not built for these hosts
    explanation: >-
      Its Kubernetes version, operating systems or architectures differ, or a node uses Docker Engine. Build it with the same
      `kube_version`, and list every host's system in `kube_bundle_systems`.
  E2456:
    title: The bundle lacks something that a host needs
    explanation: >-
      Build it again with the current inventory. If a library in the bundle is newer than an installed package allows, add that
      package to `kube_host_packages`, so that the bundle has its update.
  E2457:
    title: Not enough disk space for the bundle
    explanation: A host keeps its part of the bundle, and also installs it. The estimate for unpacking is four times the compressed size.
  E2458:
    title: The bundle could not be transferred or imported
    explanation: Correct the cause, and run again with `kube_bundle`. Files that have arrived intact are not sent again.
  E2459:
    title: A host has not received a package or image from a bundle
    explanation: >-
      A host that has `/var/lib/quorum-bundle/catalog.json` installs from that directory. Run again with `kube_bundle`, or
      delete the file to return to package repositories.
  W2460:
    title: Only the bundle's packages are updated
    explanation: The host installs from a bundle, which has no kernel, and its own apt sources could not be refreshed.
  W2461:
    title: The run continues without all or part of the bundle
    explanation: >-
      A bad bundle does not stop a backup, restore, repair or rollback, because the hosts keep what they have received.
      The bundle may also lack iptables, which pods with a `hostPort` and `reset.yml` need.
  W2462:
    title: Some pods always pull their image
    explanation: With `imagePullPolicy` set to `Always`, the kubelet contacts the registry even if the image was imported from a bundle.
  E2463:
    title: The bundle is not the expected one
    explanation: >-
      Its SHA-256 differs from `kube_bundle_checksum` or from those in `bundle-checksums.txt`, or the file was replaced during
      the run. Take the checksum only from the output of `bundle.yml`, never from the file that arrived. Each build has a new one.
  W2467:
    title: An image that a manifest names outside a pod spec is unavailable
    explanation: >-
      In a custom resource or a ConfigMap, the key `image` need not name a container image, so the run continues without it.
      An image in `kube_bundle_images` is required.
  W2468:
    title: The bundle's images were not compared with kubeadm's
    explanation: >-
      `bundle.yml` runs the bundled kubeadm to list its images. That needs a system of the build machine's architecture in
      `kube_bundle_systems`, and a `TMPDIR` without `noexec`. Without it, the bundle has the etcd, CoreDNS and pause images of
      the newest patch release that the collection knows.
  W2469:
    title: The bundle has other versions than the collection's defaults
    explanation: >-
      An earlier collection built it. Its versions apply where the inventory selects none, and may lack security fixes. Pass it as
      `kube_bundle` to every `cluster.yml`.
  E2472:
    title: A file system is full
    explanation: A module could not write a file. Any other error on a host also names the file systems that are full.

Drains and maintenance:
  E2501:
    title: The node has pods that block a drain
    explanation: >-
      Evicting them would lose data or pods that no controller recreates. Move or delete them, or set the variable that the
      message names.
  E2502:
    title: The drain timed out, or cannot finish
    explanation: >-
      A PodDisruptionBudget usually blocks the eviction. If it requires all replicas, add one, or
      [accept the downtime](databases.md#a-single-instance). Otherwise repair the application, or raise `kube_drain_timeout`.
      If evicted pods are not replaced, run `check.yml`: the controller manager or the scheduler may be down.
  E2503:
    title: The node to drain does not exist
    explanation: Compare the name with `kubectl get nodes`.
  E2504:
    title: Another control plane node is in maintenance
    explanation: >-
      Only one may be out of service at a time. End its maintenance first:
      run `maintenance.yml -e kube_maintenance_hosts=HOST --tags end`.
  E2505:
    title: The drain was interrupted by someone else
    explanation: Another drain took over, or the node was uncordoned. Find out who else is working on the cluster, then run again.
  W2506:
    title: A node was drained without an active controller manager
    explanation: >-
      While the drain waited, nothing renewed the Lease `kube-system/kube-controller-manager`, or no leader kept it for 10
      seconds, as in a crash loop. Without a leader, evicted pods stay in their Services' endpoints and are not replaced.
      `check.yml` shows the cause. If you have disabled leader election, delete that Lease.
  E2507:
    title: Replacement pods would be rejected, or would not start
    explanation: >-
      A webhook, policy or quota would reject the pod that replaces a running one, or a ConfigMap, Secret or claim that it
      requires was deleted. So the pod was not removed. Resolve the cause, or set `kube_allow_workload_downtime`.
  E2508:
    title: A node does not provide what it did before
    explanation: >-
      A workload, DaemonSet, driver, budget or replicated volume [has not recovered](databases.md#what-a-run-waits-for), or waits
      for a node in maintenance. No other node is disturbed, even by a later run, until it recovers, is scaled down or is
      deleted. `kube_allow_workload_downtime` overrides this.
  W2509:
    title: The run continues although a workload loses pods
    explanation: >-
      Either `kube_allow_workload_downtime` is set, or the pods cannot be scheduled while their node is cordoned.
      It also reports that admission rejects a mirror pod: the static pod then runs, but the API does not show it.
  E2510:
    title: No hosts were given for maintenance
    explanation: Name them with `-e kube_maintenance_hosts=HOST`.
  E2511:
    title: The maintenance host is not a node
    explanation: Name hosts from `kube_control_plane` or `kube_node`.
  E2512:
    title: Several control plane nodes were given for maintenance
    explanation: Only one may be out of service at a time. Take them one after another.
  W2514:
    title: Volumes are still attached to a drained node
    explanation: Their pods may be unable to start on another node. Check the VolumeAttachments and the CSI driver.
  W2515:
    title: kured may reboot nodes during the run
    explanation: kured does not respect the cluster lock, so two control planes could be down at once. Pause it during the run.
  E2516:
    title: A node that is down still holds pods or volumes
    explanation: >-
      Kubernetes replaces a StatefulSet's pod, and detaches a volume, only when it knows that the pod has stopped. Start the
      host, or confirm with `kube_confirm_powered_off` that it is off.
  E2517:
    title: A host that was confirmed as powered off responds
    explanation: Its pods may still write to their volumes, so they were not released.

Removing nodes:
  E2520:
    title: The host has no API server
    explanation: Run the task on a control plane node.
  E2521:
    title: No hosts were given for removal
    explanation: Name them with `-e kube_remove_hosts=HOST`.
  E2522:
    title: A removal would strand a workload's data
    explanation: >-
      The node has a bound local volume, which may be the only copy of its data. Nothing was changed.
      [Move the data](databases.md#remove-a-node-with-local-volumes), or pass `-e kube_confirm_stranded_data=HOST`.

haproxy:
  E2530:
    title: haproxy does not respond on its socket
    explanation: Check that it is running, and read `journalctl -u haproxy`.
  E2531:
    title: The API server is not in the haproxy backend
    explanation: Run cluster.yml to update the haproxy configuration.
  E2532:
    title: haproxy still reports the API server as down
    explanation: Its health check did not pass in time. Check kube-apiserver on that host with `crictl ps -a`, and read the haproxy log.
  E2533:
    title: haproxy rejected a command
    explanation: The message has its response. Read `journalctl -u haproxy`.

Renewing certificates:
  E2540:
    title: A control plane certificate cannot be read
    explanation: Restore it from a backup, or regenerate it with kubeadm.
  E2541:
    title: The running containers cannot be inspected
    explanation: crictl failed, or its output cannot be parsed. Read `journalctl -u containerd`.
  E2542:
    title: kubeadm did not renew the certificates
    explanation: Run the command on the host to see why. With an external CA, renew them where the CA key is.
  E2543:
    title: A component did not restart with its new certificate in time
    explanation: Check `journalctl -u kubelet` and `crictl ps -a` on that host, then run again.
  E2544:
    title: A scheduled renewal did not release the cluster lock in time
    explanation: >-
      Read `journalctl -u quorum-renew-certs` on the host in the message.
  E2545:
    title: A scheduled renewal could not be verified
    explanation: >-
      The files are renewed. Run `check.yml`. `renew_certs.yml` restarts a server that has not reloaded them.
  E2546:
    title: A scheduled renewal is not safe now
    explanation: >-
      Nothing was changed. Repair the component in the message; the timer retries at its next run.
  E2547:
    title: A kubelet's expired client certificate cannot be renewed
    explanation: >-
      `renew_certs.yml` renews only a certificate that the cluster's current CA has signed, and needs that CA's key on the
      control plane. The node was not changed. A worker that fails does not stop the renewal of other nodes.

Upgrades:
  E2550:
    title: The cluster has no kubeadm ClusterConfiguration
    explanation: Only clusters that were created with kubeadm can be upgraded.
  E2551:
    title: Nodes have pods that block a drain
    explanation: The upgrade has to drain these nodes. Move or delete the pods, or set the variable that the message names.
  E2560:
    title: The installed kubeadm is not the target version
    explanation: Install the kubeadm package of that version first.
  E2561:
    title: kubeadm upgrade failed
    explanation: >-
      The message names the static pod that did not become ready, or has kubeadm's error and the path of its full output on the
      host. If a flag is the cause, correct it in the inventory: the next run of `upgrade.yml` applies it.
  E2562:
    title: This control plane cannot run the new binaries
    explanation: The new binaries must accept its flags. A trial also needs the next minor version, and kubeadm's image names and commands.
  E2563:
    title: The upgrade trial is no longer reversible
    explanation: Without emulation, the new version can store data that the old one cannot read. Finish the upgrade.
  E2564:
    title: The upgrade trial failed on a control plane
    explanation: This host was rolled back. Those before it are still in the trial. The message has the component's error.
  E2565:
    title: The upgrade trial has not been committed
    explanation: Running kubeadm upgrade would end the emulation, which cannot be undone. Confirm that with `kube_confirm_upgrade`.
  E2566:
    title: The new kubelet did not become healthy, and was rolled back
    explanation: >-
      The node has its previous kubelet again, and the upgrade stopped. Correct the cause and run `upgrade.yml` again, or go back
      to an earlier patch release.
  E2567:
    title: The rollback of a kubelet failed
    explanation: >-
      A drained node stays cordoned. Check that the previous kubelet package is still in its repository, and read
      `journalctl -u kubelet`. The next run tries the new kubelet again, and then the rollback.
  W2568:
    title: Clients use an API that the new version removes
    explanation: >-
      These clients will fail after the upgrade. In the audit log, their requests have the annotation `k8s.io/removed-release`.
      An API server remembers a request until it restarts, so the warning can outlast the client.
  E2569:
    title: The upgrade would remove an API that clients use
    explanation: >-
      A minor upgrade cannot be undone, so it was not started. Find the clients as described for W2568, and migrate them. Then
      pass `-e kube_allow_removed_apis=true`, because an API server remembers a request until it restarts. A trial and a resumed
      upgrade only warn. An upgrade across several minor versions checks before each step, for the APIs that any remaining step
      removes.
  E2570:
    title: The upgrade stopped because a worker failed
    explanation: The rolling upgrade stops at the first failure. Correct the error of that host and run again.

Changing settings:
  E2571:
    title: kubeadm cannot apply the changed settings
    explanation: The message has kubeadm's error and the path of its full output on the host. Correct the cause and run again.
  E2572:
    title: A component did not become healthy with its new settings
    explanation: The message has the failed check or the component's last log lines. Correct the setting and run again.
  E2573:
    title: The kubelet cannot be restarted with its new settings
    explanation: systemctl failed. Read `journalctl -u kubelet`.
  E2574:
    title: A component crashed with its new settings
    explanation: >-
      The kubelet or external etcd exited, or a container is in CrashLoopBackOff. Correct the setting that its log names, and run
      again.
  E2575:
    title: The new API endpoint is unreachable or belongs to another cluster
    explanation: The old endpoint still works. Point the new one at the API servers, or correct it, and run again.
  E2576:
    title: The new etcd manifest would use another data directory
    explanation: Keep the current volume with a kubeadm patch in /etc/kubernetes/patches, or move the data.
  E2577:
    title: Manual changes to static pod manifests would be discarded
    explanation: Add them to the inventory, or run with `-e kube_overwrite_manual_changes=true`.
  E2578:
    title: A file cannot be written
    explanation: Make the file system writable or free some space, and run again.
  E2579:
    title: A change and its rollback both failed
    explanation: >-
      Read the component's log on that host with `crictl logs` or `journalctl -u kubelet -u etcd`. Running cluster.yml again
      repeats the rollback.
  E2580:
    title: The last ready API server is not restarted
    explanation: No other API server became ready in time. Repair another control plane node first; check.yml shows what is wrong.
  E2581:
    title: The API server did not load a changed file
    explanation: >-
      It keeps its previous configuration. The file is invalid, or an OIDC issuer in it is unreachable from the control plane or
      has an untrusted certificate.
  E2582:
    title: A kubelet has no serving certificate from the cluster CA
    explanation: >-
      If the API server verified kubelet certificates now, `kubectl logs` and `kubectl exec` would fail for that node. The log of
      the service quorum-kubelet-certificates on a control plane says why a request is not approved.

Encryption at rest and Pod Security:
  E2590:
    title: A changed EncryptionConfiguration lacks a key that is in use
    explanation: The objects that are stored with that key would become unreadable. Rewrite them before you remove or change the key.
  E2591:
    title: The EncryptionConfiguration is missing or was edited
    explanation: >-
      Only a file that this collection generated is copied or changed.
  E2592:
    title: Secrets could not be rewritten
    explanation: >-
      They remain readable in their old form. Usually an admission webhook or policy rejects the update. The next run continues
      with these Secrets.
  E2593:
    title: etcd still contains unencrypted Secrets
    explanation: >-
      An API server that does not encrypt may still be writing to this etcd cluster.
  E2594:
    title: Running pods violate the new Pod Security level
    explanation: >-
      They would keep running, but their replacements would be rejected, for example after a drain. See
      [hardening](hardening.md#pod-security).
  E2595:
    title: etcd has too little space to rewrite Secrets
    explanation: >-
      Every rewritten Secret needs space until its old value is compacted. All Secrets remain readable, and the next run
      continues. See [large clusters](encryption.md#large-clusters). The run stops below 2% of the quota, or if the next Secret
      does not fit. Run `defrag.yml`, or raise `kube_etcd_quota_mib`. etcd 3.5 does not report its quota, so the next multiple of
      2 GiB is assumed.

Personal kubeconfigs:
  E2650:
    title: No control plane is available
    explanation: >-
      One control plane must be reachable. For personal kubeconfigs, it must have `admin.conf`. Run `check.yml`.
  E2651:
    title: An option of user_kubeconfig is invalid
    explanation: >-
      Correct the user name or the lifetime.
  E2652:
    title: The user's ClusterRole or namespace does not exist
    explanation: >-
      Create it, or correct its name. Nothing was changed.
  E2653:
    title: The user's certificate was not signed
    explanation: >-
      kube-controller-manager must run and have the CA key. A previous kubeconfig stays valid.
  E2654:
    title: The personal kubeconfig cannot be written
    explanation: >-
      Its directory on the controller must be writable. An unrelated file is never overwritten.

Checking a cluster:
  E2700:
    title: Unknown condition
    explanation: Use one of the condition names that the message lists.
  E2701:
    title: The report cannot be written
    explanation: Choose a path that is writable on the controller.
  E2710:
    title: A probe of check.yml failed
    explanation: The condition ProbesSucceed reports the reason. Correct it and run check.yml again.

Helm charts and tools:
  E2750:
    title: Invalid checksum for a tool or a chart
    explanation: Set it in the inventory as `sha256:HEX`, from a source that you trust.
  E2751:
    title: A tool or a chart cannot be downloaded
    explanation: Check its URL in the inventory and the host's proxy settings.
  E2752:
    title: A tool or a chart has the wrong checksum
    explanation: The archive is corrupt, is another version, or was tampered with. Do not use it until you know why.
  E2753:
    title: The archive does not contain the tool
    explanation: >-
      Its URL, such as `kube_helm_archive_url`, must point to a release archive of that tool.
  E2754:
    title: helm template failed
    explanation: Correct the chart's values in the inventory, or the mount options that the message names.

Rollouts of DaemonSets and Deployments:
  E2760:
    title: The workload does not exist
    explanation: It was not found while the run waited for its rollout. Run cluster.yml again.
  E2761:
    title: The rollout failed
    explanation: Inspect the workload's pods with `kubectl describe pods` in its namespace.
  E2762:
    title: The rollout made no progress
    explanation: Its new pods did not become ready in time. Inspect them with `kubectl describe pods` in its namespace.
  E2763:
    title: The change failed and was rolled back
    explanation: The previous objects are in place again. Correct the setting that caused the failure, and run again.
  E2764:
    title: The change and its rollback both failed
    explanation: The message has both errors. Correct the change and run again.
  E2765:
    title: The API server rejected the change
    explanation: Nothing was applied. Correct the objects and run again.
  E2766:
    title: The run would change an unmanaged installation
    explanation: Add chart values that keep the listed settings to the inventory, or run with `-e kube_overwrite_manual_changes=true`.
  E2767:
    title: The workload is still unhealthy after the rollback
    explanation: The previous objects were restored. Run check.yml, and repair the pod or node at the end of the message.
  E2768:
    title: The change would delete DaemonSet pods on several nodes at once
    explanation: >-
      The new nodeSelector or node affinity excludes those nodes, so nothing was changed. Correct it, or label the nodes first. If
      it is intended, patch the DaemonSet with kubectl.
  E2769:
    title: Pod traffic does not reach a node
    explanation: >-
      A test pod on the node got no IP address, or was unreachable from the control plane. If the node is the canary of a
      DaemonSet, the change is rolled back (E2763). Correct the CNI setting and run again. At the end of `cluster.yml`, see [Only
      ping passes between nodes](troubleshooting.md#only-ping-passes-between-nodes). That final test uses the address of each
      node's tunnel. If that does not respond, a temporary pod in `kube-system` decides, on at most 10 nodes. It needs no image.
      With a plugin other than flannel, Calico or Cilium, only new and changed nodes are tested, with such pods.
  E2770:
    title: Another tool manages kube-proxy, which must switch to the new API endpoint
    explanation: Change the server in its ConfigMap with that tool, restart its pods, and run again. The old endpoint still works.

Patching and hooks:
  E2800:
    title: A node is NotReady before patching
    explanation: >-
      Draining another node would reduce capacity further. Repair the node, or exclude it with --limit.
  E2801:
    title: A control plane is in maintenance
    explanation: >-
      It may be powered off at any moment, so no other control plane is patched. End the maintenance first.
  E2802:
    title: No containerd version matches
    explanation: >-
      kube_containerd_version must match the installed version, or a newer one in the host's repository. patch.yml never
      downgrades.
  E2803:
    title: A host did not come back from its reboot
    explanation: >-
      No further host is patched, and the node stays cordoned. Check its console. If it only boots slowly, raise
      kube_reboot_timeout. The next run starts with this host.
  E2804:
    title: A host is unhealthy after patching
    explanation: >-
      No further host is patched, and the node stays cordoned. Operating system updates are not rolled back. Repair the host, or
      raise patch_gate_timeout if it is only slow. The next run starts with this host.
  E2805:
    title: The virtual IP could not be handed over
    explanation: >-
      Stopping its holder would take the API down. Check keepalived and haproxy on all load balancers.
  E2806:
    title: Another host of the batch failed
    explanation: >-
      The remaining hosts of that batch were finished, and later batches were not started.
  E2807:
    title: The progress file of patch.yml is corrupt
    explanation: >-
      It lists the health checks that passed before the host was updated. Without it, the next run records them again.
  E2808:
    title: An update does not match a pinned version
    explanation: >-
      No host was patched. After the update, cluster.yml would fail, because it does not downgrade the package.
  W2809:
    title: The virtual IP of a static pod did not move
    explanation: >-
      The run stopped the pod, such as kube-vip, before a restart of the API server, but no other host took the address over. The
      run continues, and the API may be unavailable during that restart.
  E2810:
    title: A hook failed
    explanation: >-
      The run stops, and a drained node stays cordoned. The error of the hook's task is printed before this one.
  W2811:
    title: apt keeps back a kernel update
    explanation: >-
      The package is held, or its update would remove another package. `patch.yml` installs the other updates.
  W2812:
    title: Clients rely on the extended lifetime of service account tokens
    explanation: >-
      They fail an hour after their pod next starts. The audit annotation `authentication.k8s.io/stale-token` identifies them.

Defragmenting etcd:
  E2840:
    title: etcd is still full after defragmentation
    explanation: >-
      Its current data needs more than 95% of the quota. [Raise the quota or delete objects](etcd.md#recover-a-full-etcd).
      The quota is only raised on reachable hosts, and only if etcd keeps its quorum while a member restarts.
  E2841:
    title: Some etcd members were not defragmented
    explanation: The alarm is cleared. A member that returns with a full database raises it again.
  E2842:
    title: The quota cannot be set in etcd's manifest
    explanation: The manifest was reformatted manually. Edit it on one control plane at a time.
  W2843:
    title: An unmanaged etcd may still contain unencrypted Secrets
    explanation: Compaction affects all clients of an etcd cluster, so it is left to you.

Applying DNS settings and manifests:
  E2860:
    title: The new DNS settings failed in a canary pod
    explanation: >-
      CoreDNS was not changed. The pod did not start, did not resolve a Service name, or got no answer from a new name server.
  E2861:
    title: The rollout of CoreDNS failed and was rolled back
    explanation: >-
      The previous settings are in effect. Correct the variable and run again.
  E2862:
    title: The rollback of CoreDNS failed
    explanation: >-
      The next run restores the previous settings first. Run check.yml to find out why the pods do not start.
  E2865:
    title: A file in kube_manifests could not be applied
    explanation: >-
      Objects that were applied stay, and the next run applies the file again. To see a hidden error, pass the file to
      `kubectl apply --server-side --dry-run=server`.
  E2866:
    title: A manifest conflicts with a change in the cluster
    explanation: >-
      Another field manager has set a different value. That object was not changed.
  W2867:
    title: Objects that Helm, Argo CD or Flux manages were skipped
    explanation: >-
      That tool would revert the change, so make it in the release or the Git repository.
  E2870:
    title: No cloud-controller-manager has initialized the nodes
    explanation: >-
      Ordinary pods, including CoreDNS, cannot run on these nodes. The admin kubeconfig has already been saved.

Runtimes, time synchronization and inotify limits:
  E2880:
    title: An additional container runtime does not work
    explanation: >-
      Its binary is missing, or it cannot start a pod sandbox. A running node is rolled back, and a new host does not join. Install
      the runtime, or correct `kube_runtimes`.
  W2881:
    title: Time synchronization or the inotify limits could not be set up
    explanation: >-
      The run continues, and the next one tries again. On an air-gapped site, add chrony to the mirror, or set
      `kube_time_sync` to false.

Restores across a key rotation:
  W2900:
    title: The restore brings back old keys
    explanation: >-
      The data in the backup depends on them. `check.yml` reports an error until you rotate them again. If all control planes are
      lost, this warning covers only the CAs on surviving hosts.
  E2901:
    title: The backup or the hosts lack keys that the restore needs
    explanation: >-
      A snapshot, or the data of a running etcd, needs the keys that it was written with. Nothing was changed. A snapshot alone is
      refused if all control planes are lost, if no external etcd host has etcd's CA key, if the cluster CA, the service account
      key or the generated encryption key has changed since, during a rotation, or if it is older than `sa.pub` on every control
      plane, as it is after all of them were replaced.
  E2902:
    title: A certificate could not be reissued
    explanation: >-
      Resolve the reported cause, then run `restore.yml` or `renew_certs.yml` again.

Rotating keys:
  E2910:
    title: A host lacks the files of the current rotation
    explanation: >-
      Each host keeps its old and new keys in /etc/kubernetes/pki/rotation. Without them it cannot follow the other hosts. The
      directory was damaged, the host missed a restore or a stage, or it joined without cluster.yml.
  E2911:
    title: The keys cannot be written
    explanation: >-
      The file system is full or read-only. All files of a stage are written before any is replaced, so the host keeps its
      previous keys.
  E2912:
    title: openssl failed
    explanation: >-
      Each host generates the private keys of its certificates with openssl.
  E2913:
    title: A host is unhealthy with the keys of a stage
    explanation: >-
      The host gets the files of the previous stage back, and the run stops before the next host. The next run starts with this
      host.
  E2914:
    title: A retired key is still in use
    explanation: >-
      Each server must refuse the retired key and accept the current one, and etcd must store every Secret with the current key. A
      server may trust other files than kubeadm's, or may be down.
  E2915:
    title: Another rotation or stage must finish first
    explanation: >-
      A cluster has one rotation at a time, its stages have a fixed order, and only cluster.yml can join a node during it.
  E2916:
    title: It is too late to abandon the rotation
    explanation: >-
      The stage `distrust` has started. Finish the rotation. Only a restore of the backup from its start brings the old keys back.
  E2917:
    title: No rotation is in progress
    explanation: >-
      There is nothing to continue, confirm or abandon. `kube_rotate` starts a rotation.
  E2918:
    title: A rotation needs all nodes
    explanation: >-
      A node that misses a stage is locked out of the cluster. So all nodes and etcd hosts must be in the inventory and reachable,
      and healthy at the start.
  E2919:
    title: A key cannot be rotated
    explanation: >-
      A CA or key pair must be at kubeadm's default path, be the same on all hosts, and include its private key.
      The message names what differs.
  E2920:
    title: The cluster did not publish its CAs or tokens
    explanation: >-
      The controller manager copies the CA into the ConfigMap kube-root-ca.crt of every namespace, and the API servers copy it
      into extension-apiserver-authentication. The next stage would break pods that lack it. The controller manager also
      reissues token Secrets.
  E2921:
    title: Pods could not be restarted
    explanation: >-
      System pods cannot be evicted, or replacement pods do not become ready. The cluster still accepts the old keys. The wait
      ends after `kube_drain_timeout`. Delete a blocked pod yourself, or skip such workloads with
      `kube_allow_workload_downtime=true`.
  W2922:
    title: The new service account key signs before it is published
    explanation: >-
      The confirmation skips all pauses. External verifiers reject new tokens until their copy of the JWKS has the new key.
  W2923:
    title: The permission to renew node certificates could not be changed
    explanation: >-
      While the CA is rotated, only the nodes in the inventory may renew their client certificate. A restore lifts that
      restriction. An admission webhook or policy can prevent either change to the ClusterRoleBinding.
  W2924:
    title: Pods must be restarted manually
    explanation: >-
      The rotation skipped them. If they read the CA or their token only at startup, they lose access to the API when the rotation
      is confirmed. It skips pods without an owner or `restartPolicy: Always`, those with the strategy `OnDelete`, those that a
      PodDisruptionBudget blocks, and workloads that were not ready and do not recover.

Docker Engine and cri-dockerd:
  E2930:
    title: The archive of cri-dockerd cannot be verified or extracted
    explanation: It is corrupt, is for another version or architecture, or was tampered with. Nothing was installed.
  E2931:
    title: Restarting Docker would stop containers
    explanation: A change of `kube_docker_config` or of the proxy requires live restore, both before and after the change.
  E2932:
    title: Docker's configuration is not valid JSON
    explanation: Docker would not start with this file. It is not overwritten, because it may have manual settings.
  E2933:
    title: cri-dockerd is installed under another unit name
    explanation: Two services would compete for one socket. Pods keep running while you rename the unit.
  W2934:
    title: Docker ignores the registry settings of the inventory
    explanation: >-
      Only the containerd image store of Docker 28 or later reads hosts.toml. An existing installation keeps its store,
      because a change would hide its images and containers.
  E2935:
    title: Docker does not respond
    explanation: Its service is active, but it is unknown whether it has running containers.

dnf and SELinux:
  W2940:
    title: An unmanaged repository offers held packages
    explanation: >-
      `patch.yml` leaves them alone, but a manual `dnf upgrade` or dnf-automatic could upgrade them without a drain. Exclude
      them in that repository, or disable it.
  E2941:
    title: No repository has the modules of an installed kernel
    explanation: >-
      A kernel module is missing, and kernel-modules-extra is not available for the running kernel, or for a newer one that waits
      for a reboot. Check the names in `node_kernel_modules`, or update the kernel and reboot.
  E2942:
    title: An SELinux boolean could not be set
    explanation: haproxy needs `haproxy_connect_any` to reach the API servers. Run `setsebool` on the host to see its full output.

Firewall rules:
  E2950:
    title: Invalid firewall rule
    explanation: An option of host_firewall has an invalid address or port, or names a source that is not defined.
  E2951:
    title: firewalld, ufw or iptables failed
    explanation: Correct the error that it reports. The next run continues where this one stopped.
  E2952:
    title: The list of added firewall rules is corrupt
    explanation: Without it, the collection cannot tell its rules from yours. If you delete it, all existing rules stay.
  W2953:
    title: Other firewall rules block cluster traffic
    explanation: Your own deny rules, and other nftables tables, take precedence over the rules that the collection adds.

Adoption of a kubespray cluster:
  E2970:
    title: A step of the adoption failed
    explanation: If the step had changed the host, it was rolled back. The cluster works in this state, and the next run continues.
  E2971:
    title: A step of the adoption could not be rolled back
    explanation: kubespray's files are still on the host, as hidden files that end in .kubespray. The next run restores them again.
  E2972:
    title: The new inventory cannot be written
    explanation: adopt.yml --check never overwrites a file, because you may have edited it.
  E2973:
    title: The backup is from before the adoption
    explanation: It would bring back kubespray's etcd settings and API endpoint, with which no control plane could join or be upgraded.

Unavailable hosts:
  W2980:
    title: A load balancer was skipped
    explanation: >-
      If its haproxy still runs, only health checks keep clients away from an API server that restarts, and a server that
      was drained before may stay drained there. cluster.yml repairs the load balancer and re-enables all servers.
  E2981:
    title: A host is unreachable
    explanation: >-
      Its connection failed, it cannot run a module, or a call made no progress. See [lost hosts](safety.md#lost-hosts).
  W2982:
    title: The pods of an unreachable node stay in Terminating
    explanation: Only the kubelet can confirm that a pod has stopped, so maintenance.yml does not wait for these pods.

Corrupt and surviving etcd members:
  E2983:
    title: A CORRUPT alarm may name the wrong member
    explanation: The members that would remain have different data, so none was removed. Compare them with `etcdctl endpoint hashkv`.
  E2984:
    title: The data of the surviving member cannot be backed up
    explanation: The member's own data was not modified. Use another member or an earlier backup if the cause cannot be removed.

Transfers of backups:
  E2985:
    title: A backup could not be copied to or from a host
    explanation: sftp failed, and so did the transfer through the shell that replaces it. The backup itself is unchanged.

Restores of a cluster that has changed since the backup:
  E2987:
    title: The backup is from a newer Kubernetes minor version
    explanation: An older API server may be unable to read its objects. Restore it on hosts with at least that minor version.
  E2988:
    title: The pod network of a node could not be reset
    explanation: The restore gave the node another pod CIDR, and its bridge still has the former one. A reboot also removes it.
