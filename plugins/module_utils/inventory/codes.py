# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Every code of the checks: how severe it is, what it means, and which variable allows it.

Codes are stable: a retired code is never used again. docs/errors.md is made from this table.
"""

from __future__ import annotations

from typing import NamedTuple

ERROR = "E"
WARNING = "W"


class Entry(NamedTuple):
    """One code. `override` is the boolean variable that allows it, "" if there is none."""

    severity: str
    meaning: str
    override: str = ""


GROUPS: dict[str, str] = {
    "01": "Groups and hosts",
    "02": "Names and addresses",
    "03": "Pod and service ranges",
    "04": "Endpoint and load balancer",
    "05": "Versions",
    "06": "Settings of etcd",
    "07": "Secrets and certificates",
    "08": "Network, runtime and operating system",
    "09": "Variables and their values",
    "10": "The running cluster",
}
"""The first two digits of a code -> its subject."""


def _error(meaning: str, override: str = "") -> Entry:
    return Entry(ERROR, meaning, override)


def _warning(meaning: str, override: str = "") -> Entry:
    return Entry(WARNING, meaning, override)


CATALOGUE: dict[str, Entry] = {
    # Groups and hosts
    "0101": _error("The group kube_control_plane is missing or empty; without it there is no cluster."),
    "0102": _warning("An even number of control planes survives no more failures than one host fewer, and costs more."),
    "0103": _error(
        "More than seven control planes: each further etcd member makes writes slower, and etcd advises at most 7.",
        "kube_allow_many_control_planes",
    ),
    "0104": _warning("No host is in kube_node, so ordinary pods have nowhere to run."),
    "0110": _error("haproxy and the API server would use the same port on the same host."),
    "0111": _error("The port of the local load balancer is used by something else on the node."),
    "0112": _error("Several load balancer hosts need a virtual address that moves between them."),
    "0113": _error("A host is called localhost or has a loopback address, so other nodes cannot reach it."),
    "0116": _error("A group has almost the name of one that this collection uses, and its hosts would be left out."),
    "0117": _error("Two hosts of the inventory are the same machine."),
    "0118": _error("Ansible could not read a part of the inventory, and would go on without the hosts in it."),
    "0119": _error("An inventory does not exist, or nothing is in it."),
    "0120": _error("A script or a plugin that makes the inventory has failed."),
    "0123": _warning("A host is in no group that this collection uses, so nothing is done there."),
    "0124": _error("The name of a group stands among hosts, so it is taken for a machine."),
    "0125": _warning(
        "The endpoint is the only control plane's address, and must move before others can take over.",
        "kube_allow_single_endpoint",
    ),
    "0126": _warning("A child group in a YAML inventory has no hosts; it may be meant as a host."),
    "0127": _warning("One of several inventory sources has no hosts."),
    "0128": _warning("With this version of ansible-core, parts of the inventory that Ansible skipped cannot be found."),
    # Names and addresses
    "0201": _error("The name of a node must be lower case (RFC 1123)."),
    "0202": _error("The name of a node may have only the letters a-z, digits, - and . (RFC 1123)."),
    "0203": _error(
        "Each part of a node's name between dots has 1 to 63 characters, and begins and ends with a letter or digit."
    ),
    "0204": _error("Two hosts have the same node name."),
    "0206": _error(
        "The cluster's name stands in file names and contexts, so it may have only letters, digits, '.', '_' and '-'."
    ),
    "0207": _error("The node's address is on none of the host's interfaces."),
    "0208": _error("The node's address is one that other nodes cannot reach, such as a loopback address."),
    "0209": _error("A value that must be an IP address is not one."),
    "0210": _error("The node's address is not clear: the host has none, or several."),
    "0211": _error("Two hosts have the same node address."),
    "0212": _error("The cluster's DNS domain is not a DNS name."),
    "0213": _error("A label of a node is not valid, or has a prefix that a node may not set."),
    "0214": _error("A taint of a node is not valid."),
    "0215": _error("A node has two addresses of the same family; it may have one IPv4 and one IPv6 address."),
    "0216": _warning("Two machines have the same host name: logs and metrics cannot tell them apart."),
    "0217": _warning("Two machines have the same machine id, as clones do: DHCP and some pod networks confuse them."),
    # Pod and service ranges
    "0301": _error("A range is not written as network/length."),
    "0302": _error("A range is missing, or there are more than two."),
    "0303": _error("The pod range and the service range overlap."),
    "0304": _error(
        "The address of a host lies in the pod or service range, so its traffic would go to the wrong place."
    ),
    "0306": _error("The name server of a host lies in the pod or service range.", "kube_allow_resolver_in_ranges"),
    "0307": _error("The service range is smaller or larger than Kubernetes allows."),
    "0308": _error("A node's part of the pod range must be smaller than the range, by at most 16 bits."),
    "0309": _error("The pod range has no room for all nodes."),
    "0310": _error("The kubelet may run more pods than the node's part of the pod range has addresses."),
    "0311": _error("Two ranges must be one IPv4 and one IPv6 range (dual stack)."),
    "0312": _error("The pod range and the service range must both have IPv4, both IPv6, or both have the two."),
    "0313": _error("The pod range is IPv4 or IPv6, and a node has no address of that family."),
    "0314": _error(
        "The cluster's DNS needs an address of the service range that is not its first, or a link-local one."
    ),
    "0315": _error("The range is reserved for something else, such as loopback, multicast or link-local addresses."),
    "0316": _error("An interface of a host lies in the pod or service range.", "kube_allow_interfaces_in_ranges"),
    "0317": _warning(
        "The kubelet allows 110 pods by default, and the node's part of the pod range has fewer addresses."
    ),
    "0318": _warning(
        "clusterDNS is an IPv6 unique local address outside the service CIDR: it needs NodeLocal DNSCache."
    ),
    # Endpoint and load balancer
    "0401": _error("The endpoint is not written as host:port."),
    "0402": _error("A virtual address needs hosts in the group load_balancer."),
    "0403": _error("A port is not a number from 1 to 65535."),
    "0404": _error("The virtual address is not an address that a host can have."),
    "0405": _error("A host cannot resolve the endpoint's name."),
    "0406": _error("Hosts find different addresses under the endpoint's name."),
    "0407": _error(
        "The endpoint is the address of one control plane: when that host fails, clients lose the cluster.",
        "kube_allow_single_endpoint",
    ),
    "0408": _error("The virtual address is already the own address of a host."),
    "0409": _error(
        "The virtual address is not in a subnet of its interface.",
        "kube_allow_vip_outside_subnet",
    ),
    "0410": _error("The VRRP id is not a number from 1 to 255."),
    "0411": _error("The endpoint is a loopback address, which is another machine on every host."),
    "0412": _error("The endpoint of a living cluster would move, which only the command line can confirm."),
    "0413": _error("A name for the API server's certificate is neither an address nor a DNS name."),
    "0414": _warning("The endpoint and the virtual address are both set, and they differ."),
    "0415": _error("A component of Kubernetes uses this port on every node."),
    "0416": _error("The interface for the virtual address is not on the host, or is not the name of an interface."),
    "0417": _warning("The port lies in the range from which Kubernetes gives ports to services."),
    "0418": _warning(
        "A registry, repository or proxy has an address of the cluster, which hosts reach only when that runs."
    ),
    "0450": _error("Calico is set up for IPv4 pods alone."),
    "0451": _error("The cluster has a Calico that was installed in another way."),
    "0452": _error("Calico's pool of addresses has another encapsulation than the inventory."),
    "0453": _error("Cilium's chart rejects a value."),
    "0454": _error("With these values Cilium would not serve pods or Services."),
    "0455": _warning("Cilium's values contradict the pod CIDR or the API endpoint of the inventory."),
    "0456": _error("Calico has no such IP autodetection method."),
    "0460": _error("There is no add-on of this name."),
    "0461": _error("An add-on does not support this version of Kubernetes."),
    "0462": _error("Kubelets whose certificates nobody signs cannot be measured."),
    "0463": _error("An add-on needs a variable that is not set."),
    "0464": _error("The addresses for services are not ranges."),
    "0465": _error("Services would get addresses that others have."),
    "0466": _error("kube-proxy answers for all addresses of services, beside the load balancer."),
    "0467": _error("An add-on that checks the certificates of kubelets comes with an upgrade."),
    "0468": _error("An add-on needs pods, and a new cluster has no pod network."),
    "0469": _error("Two programs would give services their addresses."),
    "0470": _error("A port for the API is one on which an add-on serves."),
    "0471": _error("An add-on needs ports of the hosts, and the pod network leaves them closed."),
    "0475": _warning("The makers of an add-on do not test it with this version of Kubernetes."),
    "0440": _error("The endpoint of a living cluster moves only together with all of its nodes."),
    "0441": _warning("The endpoint leads to an address or port that the inventory has dropped, so it is still served."),
    "0442": _warning("An earlier address or port of the endpoint is still served for nodes that the run has not seen."),
    "0443": _error("keepalived would have to mix IPv4 and IPv6 in one VRRP instance."),
    # Versions
    "0502": _error("The version of Kubernetes does not have three numbers."),
    "0503": _error("This collection was not tested with this version of Kubernetes.", "kube_allow_untested_version"),
    "0504": _error("Kubernetes is upgraded one minor version at a time."),
    "0505": _error("Kubernetes cannot go back to an older version."),
    "0506": _warning("This version of Kubernetes gets no more fixes."),
    "0507": _error("Control planes have different versions: an earlier upgrade is not finished."),
    "0508": _error(
        "This version of etcd does not work with this version of Kubernetes, or etcd must be upgraded in steps."
    ),
    "0509": _warning("kubeadm upgrades etcd further at once than etcd's own guide allows from this patch."),
    "0510": _error("A node would join with another version than the cluster has."),
    "0511": _error("cluster.yml does not upgrade Kubernetes."),
    "0512": _error(
        "This version of containerd is too old for this version of Kubernetes.", "kube_allow_untested_containerd"
    ),
    "0513": _error("A kubelet is too new or too old for the API server."),
    "0514": _warning("This version of containerd gets no more fixes."),
    "0515": _error("A value that must be a version is not one."),
    "0516": _warning("When an upgrade of etcd fails, this version of kubeadm does not put etcd's data back."),
    "0517": _error("A node has a newer package than the run would install. Packages are not downgraded on nodes."),
    "0518": _warning("The package repository belongs to another minor version of Kubernetes."),
    "0530": _error("Cilium is upgraded one minor version at a time."),
    "0531": _warning("The makers of the pod network do not test it with the new version of Kubernetes."),
    "0532": _warning("Calico is built with a Kubernetes that is more than one minor version older."),
    # Settings of etcd
    "0601": _error("More than seven etcd members.", "kube_allow_many_control_planes"),
    "0602": _warning("An even number of etcd members survives no more failures than one member fewer."),
    "0603": _error("External etcd needs hosts of its own."),
    "0604": _error("The quota of etcd must be 2 to 8 GiB, and the disk must have room for twice as much."),
    "0605": _error("A living cluster cannot change between etcd on its control planes and external etcd."),
    "0607": _error("etcd's election timeout must be at least five times the heartbeat, and at most 50 s."),
    "0610": _error("This version of etcd no longer has this flag."),
    "0611": _warning("This version of etcd has a known flaw that a later patch does not have."),
    "0612": _error("The time for which etcd keeps old revisions is not a duration or a number of hours."),
    "0613": _error("The schedule for snapshots of etcd is not a calendar event of systemd (systemd.time(7))."),
    "0614": _error(
        "External etcd needs a data directory for itself: it will belong to etcd's user, and be closed to all others."
    ),
    "0615": _error("The directory for backups lies in one that reset.yml empties."),
    "0616": _warning("The directory for backups is on the same disk as etcd's data, and both could be lost together."),
    "0617": _warning("External etcd does not have this flag and ignores it."),
    # Secrets and certificates
    "0707": _warning("A secret stands in plain text in a file that everybody may read."),
    "0708": _error("The fingerprint of a signing key is not 40 hexadecimal digits."),
    "0709": _error("kubeadm does not know this key algorithm."),
    "0710": _error("The lifetime of certificates is not a duration, or is longer than that of their CA."),
    "0712": _error("A checksum is not written as sha256: and 64 hexadecimal digits."),
    "0711": _warning("A URL carries a password in plain text."),
    "0713": _error("The backup passphrase has fewer than 12 characters, or a line break."),
    "0714": _error("The host's OpenSSL does not support this key algorithm."),
    # Network, runtime and operating system
    "0801": _error("The pod network comes from your manifests, but none are named."),
    "0802": _warning("Manifests are named, but another pod network is chosen."),
    "0803": _error("kube-proxy is off, and the pod network cannot replace it."),
    "0804": _error("The MTU is not possible."),
    "0805": _error("The MTU leaves no room for the tunnel on a host's interface."),
    "0806": _error("This version of flannel cannot do what the pod range needs."),
    "0807": _warning("The ipvs mode of kube-proxy is deprecated."),
    "0808": _error("The kubelet and containerd must use the same cgroup driver."),
    "0809": _error(
        "This collection was not tested on this operating system or architecture.", "kube_allow_untested_os"
    ),
    "0810": _error("A control plane has less memory than kubeadm asks for."),
    "0811": _error("The name of an image or of an image repository is not valid."),
    "0812": _error("A control plane has fewer cores than kubeadm asks for."),
    "0813": _error("The kubelet would reserve more memory than the host has."),
    "0814": _error("Swap is on, so the kubelet would not start."),
    "0815": _error("This collection or kubeadm sets this flag itself."),
    "0816": _error("This version does not have the flag or admission plugin, so the component would not start."),
    "0817": _error("The host uses cgroup v1, and the kubelet of this version does not start there."),
    "0818": _error(
        "The clocks of the hosts differ too much: certificates and leases would fail.", "kube_allow_time_difference"
    ),
    "0819": _warning("The clocks of the hosts begin to differ."),
    "0820": _error("A port that Kubernetes needs is in use.", "kube_allow_ports_in_use"),
    "0821": _error("A file system has too little free space.", "kube_allow_small_disk"),
    "0823": _warning("The kubelet of a host also runs static pods that kubeadm did not make."),
    "0825": _error("The mirrors of a registry are not a list of URLs."),
    "0826": _error("The address of a repository is not a URL."),
    "0827": _error("A setting of the kubelet or kube-proxy contradicts the variable for the same thing."),
    "0828": _error("A timeout is not one that kubeadm has, or is not a duration."),
    "0829": _warning("All of kubeadm's own checks are switched off."),
    "0830": _error("A feature gate does not exist, or can no longer be changed, so the component would not start."),
    "0831": _error("A setting in kubeadm's document contradicts a variable, or is a directory that cannot be changed."),
    "0832": _error("The kernel is too old for kube-proxy's nftables mode."),
    "0833": _error("A time of the leader election is unknown or not a duration, or the times contradict each other."),
    "0834": _error("A node does not have the interface for the pod network."),
    "0835": _error("With this flag API servers would run, but never count as healthy."),
    "0836": _error("A flag names a file that is not in the component's container, so the component would not start."),
    "0837": _error("With this setting the kubelet would not start, or would not do what a node needs."),
    "0838": _warning("With this setting the kubelet starts only if something of the host is reserved for it."),
    "0839": _error("A document has a setting that this version does not know, and that would have no effect."),
    "0840": _error(
        "A setting in a document has a value of the wrong type, which kubeadm or its component cannot read."
    ),
    "0841": _error("A setting in a document has a value that is not one of the choices."),
    "0842": _error("The value of a flag has the wrong type, so the component would not start."),
    "0847": _error("Nodes have the same address on the interface for the pod network, as behind a NAT."),
    "0848": _error("Pods would get no name server from their host.", "kube_allow_local_resolver"),
    "0849": _error("The address of a proxy is not a URL."),
    "0850": _error("The firewall of a new host is closed to other hosts or to pods.", "kube_allow_closed_ports"),
    "0851": _warning("A list omits defaults that the cluster needs, and they are kept."),
    "0852": _warning("A setting removes defaults that the cluster needs."),
    "0853": _error("A component rejects this value and would not start."),
    "0854": _error("A setting conflicts with another one or requires one, so the component would not start."),
    "0855": _warning("The kubelet would not start unless /etc/default/kubelet or a drop-in completes this setting."),
    "0856": _error("A setting for several hosts has the address of one of them, which the others cannot bind."),
    "0857": _warning("An audit or hardening flag does not work without another setting."),
    "0858": _warning("The kubelet's root directory is moved, and this collection manages only /var/lib/kubelet."),
    "0859": _warning("The URL of a file ends with a slash."),
    "0860": _error("With this setting containerd would not start, or would not serve the CRI to the kubelet."),
    "0861": _warning("containerd ignores this setting, or it disagrees with the rest of the node."),
    "0890": _warning("The run disables an AppArmor restriction under which containerd denies signals in containers."),
    # Variables and their values
    "0901": _error("A kube_* variable does not exist, and one with almost the same name does."),
    "0902": _error("A value that is not one of the choices."),
    "0903": _error("A value has the wrong type."),
    "0904": _error("The expression of a value fails."),
    "0905": _error("A required variable is empty."),
    "0906": _error("A variable is set to nothing (null)."),
    "0907": _error("A variable has the name that another collection, or an older version, has for it."),
    "0908": _warning("A kube_* variable does not exist."),
    "0909": _error("A value differs between hosts and must be the same on all of them."),
    "0910": _error("A path is not absolute, or has '..' in it."),
    "0911": _error("A file that the inventory names does not exist."),
    "0912": _error("A number is too small, or is not possible."),
    "0913": _error("The name of a flag has dashes in front, or is not valid."),
    "0914": _error(
        "The administrator's kubeconfig would be written over something else, and reset.yml would remove that."
    ),
    "0915": _error("A confirmation must come from the command line (-e): in a file it would confirm every run."),
    "0919": _error("YAML and INI read something else than what stands in the file, such as 3363 for 06443."),
    "0920": _error("Ansible cannot connect to the host: it is named by neither an address nor a name."),
    "0925": _warning("A setting has the name that another tool gives it, so it has no effect."),
    "0926": _error(
        "Settings that cannot be made up for are in group_vars of a group that the inventory does not have."
    ),
    "0927": _warning("A file in group_vars or host_vars is for a group or host that the inventory does not have."),
    "0916": _error("Ansible does not read a file of variables, because of its name or its place."),
    "0940": _warning("A setting has no effect, because the cluster does not have what it is for."),
    "0941": _error("A variable has almost the name of one with which Ansible connects to hosts."),
    "0942": _warning("Another container runtime is asked for, and this collection sets up containerd."),
    "0943": _warning("A variable stands twice in a file, and only the last one counts."),
    "0944": _warning("A part of kube_no_proxy is one that programs do not understand, so they ask the proxy."),
    "0945": _warning("The directory for backups is one that a restart empties."),
    "0946": _warning("In an INI inventory, a comment becomes a part of a value, or a # cuts a value off."),
    "0947": _warning("A variable of the role control_plane or worker does not have its full effect in the playbooks."),
    "0999": _error("A check itself failed: this is a defect of the collection."),
    # The running cluster
    "1007": _error("The host belongs to another cluster."),
    "1008": _error("The host is already in the cluster, with another role."),
    "1010": _error("A node is not Ready.", "kube_allow_not_ready"),
    "1011": _warning("A host is unreachable or left out by --limit, and is not changed."),
    "1012": _error("A control plane did not answer, so a cluster may exist already."),
    "1013": _error("The cluster exists, but none of its API servers answers."),
    "1014": _error(
        "Several control planes have parts of a cluster, and none has all of it: its data may still be there."
    ),
    "1015": _error("A control plane, load balancer or etcd host is unreachable."),
    "1016": _warning("Settings of the whole cluster are not applied, because --limit leaves out all control planes."),
    "1020": _error("The pod range of a living cluster cannot be changed."),
    "1021": _error("The service range of a living cluster cannot be changed."),
    "1022": _error("The DNS domain of a living cluster cannot be changed."),
    "1023": _error("The name of a living cluster cannot be changed."),
    "1024": _error("A node cannot be renamed."),
    "1025": _warning("The cluster has other settings than the inventory, and cluster.yml does not change them."),
    "1026": _error("The API server's port of a living cluster cannot be changed."),
    "1027": _warning("The cluster has nodes that are not in the inventory; they are left alone."),
    "1028": _error("The container runtime of a living node cannot be changed."),
    "1029": _error("The size of a node's pod range cannot be changed on a living cluster."),
    "1030": _error("A host of the inventory is not in the cluster that is to be upgraded."),
    "1031": _error(
        "Control planes belong to different clusters: one may have lost its data and started an empty cluster."
    ),
    "1032": _error("The disk for etcd's data is not mounted."),
    "1033": _warning("A control plane has lost etcd's data and joins again."),
    "1034": _warning("Changed settings wait for the next run, because this one replaces a lost control plane."),
    "1035": _error("A node has lost the address that it was built with."),
    "1036": _warning("The inventory gives a node another address than it was built with."),
    "1037": _warning("A control plane is reset and joins again. Its etcd data is renamed."),
    "1038": _error("A minority of the control planes would replace the etcd data of the others."),
    "1039": _warning("A host has copies of etcd's data from before a restore or rejoin."),
    "1040": _warning("The control planes run separate etcd clusters, and the playbook may use either."),
    "1041": _error("A join would remove a healthy etcd member that runs on another machine."),
    "1050": _error("A cluster that somebody else built has settings that the inventory does not have."),
    "1051": _warning("The only control plane restarts its API server or etcd."),
    "1052": _error("haproxy or keepalived of a load balancer serves others too."),
    "1053": _error("The cluster has another pod network than the inventory."),
    "1054": _error("containerd or runc was installed from a package that conflicts with containerd.io."),
    "1055": _error("The host runs a Kubernetes that was not built with kubeadm."),
    "1056": _warning("The cluster uses external etcd that this collection did not set up."),
    "1057": _warning("The kubelet of a node is older than the cluster."),
    "1060": _warning("The cluster has NetworkPolicies, and nothing enforces them."),
    "1061": _error(
        "The run would change settings of a CNI that was installed with Helm or manually.",
        "kube_overwrite_manual_changes",
    ),
    "1062": _warning("The CNI was installed with Helm or manually, and cluster.yml would take it over."),
    "1070": _error("The run would drop manual changes of a static pod manifest.", "kube_overwrite_manual_changes"),
    "1071": _warning("A static pod manifest has manual changes."),
    "1072": _error("The run would start an etcd member on another directory than the one with its data."),
    "1073": _warning("An etcd member's data was moved by a manual change of its manifest."),
    "1074": _warning("kubeadm's configuration has another etcd data directory than /var/lib/etcd."),
    "1075": _warning("systemd-logind does not delay a shutdown for as long as the kubelet's shutdownGracePeriod."),
    "1080": _error("An API server is ready, but the cluster's nodes or stored configuration cannot be read."),
    "1081": _error("An upgrade needs kubeadm's ConfigMaps and the administrator's ClusterRoleBinding."),
    "1082": _warning("A fact could not be gathered, so checks and changes that depend on it are skipped."),
    "1083": _warning("Objects that kubeadm installed are missing; cluster.yml restores them."),
    "1090": _error(
        "containerd's configuration has manual changes that this run would remove.", "kube_overwrite_manual_changes"
    ),
}
"""Entries by code."""

OVERWRITE = "kube_overwrite_manual_changes"
OVERRIDES: dict[str, str] = {
    OVERWRITE: "Manual changes of static pod manifests, containerd or the CNI are removed. Give it with `-e`."
}
"""Each boolean variable that allows something, with what it allows."""
for _code, _entry in CATALOGUE.items():
    if _entry.override:
        OVERRIDES.setdefault(_entry.override, _entry.meaning)
