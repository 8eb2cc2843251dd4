#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_info
short_description: Gather all facts of a host and of its cluster
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Gathers the facts of a host in one call - system, network, packages, ports and kubeadm's files. On a control plane
    it also queries the local API server and etcd.
  - The state of a host is C(none), C(partial) or C(complete). It is derived from kubeadm's files and the cluster,
    not from a marker file.
  - Changes nothing. Facts that cannot be gathered are empty, and C(failed) has the reason for each.
options:
  node_name:
    description: The name of the host's Node object. It is used if the host's own files do not have it.
    type: str
    default: ''
  resolve:
    description: Names to resolve on this host.
    type: list
    elements: str
    default: []
  resolver_file:
    description: The resolv.conf file that the kubelet uses for pods, if it is not the host's default.
    type: str
    default: ''
  ports:
    description: TCP ports to check. The result says which process listens on each.
    type: list
    elements: int
    default: []
  paths:
    description: Directories whose free space is returned.
    type: list
    elements: str
    default: []
  files:
    description: Configuration files of the control plane whose state is returned.
    type: list
    elements: str
    default: []
  controller_time:
    description:
      - The controller's time when it starts the module, in epoch seconds. It is returned with the host's time, to
        detect clock skew.
    type: float
    default: 0
  peers:
    description: Whether to probe the etcd members and API servers that this host's files name.
    type: bool
    default: false
  vip:
    description:
      - A virtual IP to probe with ARP or IPv6 neighbor discovery, unless this host's keepalived already serves it.
    type: str
    default: ''
  compare_setup:
    description:
      - Internal. Compare the host with the options of the last M(quorum.kubernetes.host_setup). See RV(converged).
    type: bool
    default: false
  api_timeout:
    description:
      - Seconds to wait for the API server of an initialized control plane whose kubelet runs. The API server needs
        time to start after a reboot.
    type: int
    default: 45
  running_timeout:
    description:
      - Seconds to wait for a C(kubeadm) command that an interrupted run has left running on this host. Until it exits,
        the state of the host is unknown.
    type: int
    default: 900
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
"""

EXAMPLES = r"""
- name: Gather the facts of the host
  quorum.kubernetes.kubeadm_info:
    node_name: cp1
    resolve: [api.example.com]
    ports: [6443, 2379, 2380, 10250]
    paths: [/var/lib/etcd]
  register: info
"""

RETURN = r"""
converged:
  description: Internal. The fingerprint of the last host setup if the host still matches it, otherwise empty.
  returned: with O(compare_setup)
  type: str
host:
  description: The facts.
  returned: always
  type: dict
  contains:
    hostname:
      description: The hostname.
      type: str
    epoch:
      description: The host's clock in epoch seconds.
      type: float
    asked:
      description: The controller's time, as passed in O(controller_time).
      type: float
    machine_id:
      description: Content of C(/etc/machine-id).
      type: str
    os:
      description: C(id), C(version_id), C(codename) and C(pretty) of the operating system.
      type: dict
    arch:
      description: Architecture as Kubernetes names it, such as C(amd64).
      type: str
    kernel:
      description: Kernel release.
      type: str
    cpus:
      description: Number of available CPUs.
      type: int
    memory_mib:
      description: Memory in MiB.
      type: int
    swap:
      description: Swap devices in use.
      type: list
      elements: str
    cgroup_version:
      description: V(1) or V(2).
      type: int
    missing_cgroups:
      description: The cgroup v2 controllers that kubeadm requires and the host lacks.
      type: list
      elements: str
    missing_kmsg:
      description: Whether the host lacks C(/dev/kmsg). Always false in a user namespace.
      type: bool
    missing_cpu_flags:
      description: The flags of x86-64-v2 that an x86 CPU lacks.
      type: list
      elements: str
    is_container:
      description: Whether the host is a container, such as one of LXC.
      type: bool
    forwarding_overrides:
      description: The forwarding sysctls that another file turns off at each reload, each with that file.
      type: dict
    python:
      description: Version of the Python that runs modules.
      type: str
    addresses:
      description: >-
        C(interface), C(address), C(prefix) and C(mtu) of every address, without loopback and link-local ones.
      type: list
      elements: dict
    default_routes:
      description: C(interface) and IP C(family), V(4) or V(6), of each default route.
      type: list
      elements: dict
    ssh_address:
      description: The address at which the SSH connection has reached the host, empty if unknown.
      type: str
    etcd_member:
      description: The peer C(address) and data C(directory) of the host's external etcd member; null if it has none.
      type: dict
    router_interfaces:
      description: Interfaces on which the kernel accepts IPv6 router advertisements.
      type: list
      elements: str
    resolvers:
      description: Name servers.
      type: list
      elements: str
    resolver_file:
      description: The resolv.conf file that kubeadm would configure for the kubelet on this host.
      type: str
    resolver_files:
      description: The name servers in each resolv.conf file on the host.
      type: dict
    resolved:
      description: The addresses of each name in O(resolve).
      type: dict
    ports:
      description: C(process), C(pid), C(unit) and C(addresses) for each port of O(ports) that is in use.
      type: dict
    packet_filter:
      description: >-
        The input and forward chains of the firewall, if the host is not a node yet. Each has C(hook), C(policy), and
        C(rules) in nft syntax.
      type: dict
    disk:
      description: >-
        C(free_mib), C(available_mib), C(total_mib), C(inodes), C(free_inodes) and C(read_only) for each path in
        O(paths), with its C(device) and C(real_path). The default directories of the kubelet and the container
        runtime stand for those that the host uses.
      type: dict
    unmounted:
      description: Mount points in C(/etc/fstab) or in mount units where nothing is mounted.
      type: list
      elements: str
    packages:
      description: C(version), C(status) (C(ii) if installed) and C(hold) of the packages that a cluster uses.
      type: dict
    versions:
      description: The versions that C(kubeadm), C(kubelet), C(containerd) and, if it is installed, C(etcd) print.
      type: dict
    images:
      description: Tags and digests of the images in the container runtime; null if it does not respond.
      type: list
      elements: str
    running:
      description: Long-running commands of this collection that are still active after O(running_timeout).
      type: list
      elements: str
    join_hook_pending:
      description: Whether the C(after_join) hooks of this node failed or were interrupted.
      type: bool
    upgrading_to:
      description: The version of an upgrade that has begun on this node, and is not verified yet.
      type: str
    upgrade_failed:
      description: Whether that upgrade has failed on this node.
      type: bool
    static_pod_references:
      description: The static pod manifests that refer to an API object, each with such a field.
      type: dict
    endpoint_pods:
      description: The running static pods that can assign the API endpoint's address to this host, such as kube-vip.
      type: list
      elements: str
    restoring:
      description: Whether a restore of this control plane is unfinished.
      type: bool
    peers:
      description: With O(peers), the C(name) and C(address) of each, whether it C(is_etcd), and whether it C(responds).
      type: list
      elements: dict
    kubespray:
      description: V(managed) if kubespray manages this host, V(adopting) until C(adopt.yml) has finished, else empty.
      type: str
    waited:
      description: >-
        Whether the module waited for a running C(kubeadm). If so, these facts are newer than those of other hosts.
      type: bool
    kubeadm:
      description: >-
        C(state) (C(none), C(partial), C(complete)), C(role) (C(control_plane), C(worker) or null), C(reasons) why it is
        not complete, C(leftovers) that only have to be removed after a finished join, C(data_loss) (why the etcd
        data of a formerly complete control plane is unusable), C(ca_sha256), C(node_name), C(server),
        C(cri_socket) of the kubelet's container runtime, the name of the host's C(runtime), C(manifests)
        and C(unknown_manifests).
      type: dict
    cluster_names:
      description: The cluster's name in the files of a control plane.
      type: list
      elements: str
    api_servers:
      description: >-
        The API servers behind this host's HAProxy, and those that use its external etcd member. Otherwise, with
        O(peers), the kubelet's endpoint. Each has a C(name), an C(address), and whether it C(responds).
      type: list
      elements: dict
    authorities:
      description: >-
        The C(hashes) of the CAs by name, the names of those C(without_key), and the C(related) hashes of the cluster CA
        and of retired CAs. The oldest of those is valid C(since) that time. C(etcd) has the hashes of etcd's CA.
      type: dict
    kubelet_extra_args:
      description: The arguments in C(KUBELET_EXTRA_ARGS) in the kubelet's environment file, without credentials.
      type: list
      elements: str
    manager_policies:
      description: The policies in the checkpoints of the kubelet's C(cpu) and C(memory) managers.
      type: dict
    spare_memory_mib:
      description: Memory that the node's pods have not requested and nothing uses. Null if the node reserves memory.
      type: int
    missing_baseline:
      description: The steps of M(quorum.kubernetes.host_baseline) that would change this host.
      type: list
      elements: str
    trusted_cas:
      description: The files that M(quorum.kubernetes.host_trust) has installed.
      type: list
      elements: str
    timers:
      description: A fingerprint of each systemd timer of this collection, by name. Empty for a timer that cannot run.
      type: dict
    next_expiry:
      description: The Unix time at which the first certificate expires that kubeadm can renew here, or 0.
      type: float
    snapshot_timer:
      description: Whether a timer of M(quorum.kubernetes.etcd_snapshot_timer) is installed.
      type: bool
    tools:
      description: Whether M(quorum.kubernetes.host_tools) has installed any tools.
      type: bool
    etcdctl_wrapper:
      description: Whether the etcdctl wrapper of an external etcd host is installed and up to date.
      type: bool
    firewall:
      description: >-
        The names of the C(active) firewalls; whether M(quorum.kubernetes.host_firewall) has C(managed) them; the
        C(fingerprint) of its last options, empty if a rule is missing; and whether any of its rules is C(obsolete).
      type: dict
    tunnel_filter:
      description: The C(fingerprint) of the tunnel filter, empty if there is none, and whether it C(has_sources).
      type: dict
    kubelet_certificates:
      description: Whether this host approves kubelet serving certificates.
      type: bool
    files:
      description: >-
        The C(fingerprint) and C(mode) of each file in O(files), and of those that this collection wrote. The
        fingerprint of a missing file is empty. C(recorded) is that of the content that the collection last wrote.
      type: dict
    encryption:
      description: The C(key_name) for encryption at rest, and whether the host C(encrypts) with it. Null without a key.
      type: dict
    trial:
      description: The record of an upgrade trial on this control plane. Null if there is none.
      type: dict
    rotation:
      description: The host's progress in a key rotation. Null if there is none.
      type: dict
    load_balancer:
      description: >-
        The API load balancer on this host. C(binds) has HAProxy's addresses and ports, C(addresses) keepalived's
        virtual IPs, and C(drained) the API servers that are drained. With a virtual IP, C(keepalived_active) says
        whether that service is running, and C(interface), C(source) and C(peers) are its VRRP settings.
        C(running_peers) are the peers whose HAProxy accepts connections.
      type: dict
    vip_neighbor:
      description: The MAC address of the machine that responded to the probe for O(vip), empty if none did.
      type: str
    theirs:
      description: >-
        Existing configuration. C(managed) says whether this collection has prepared the host, C(distribution) names a
        Kubernetes distribution that does not use kubeadm, C(networks) lists the files in C(/etc/cni/net.d), and
        C(haproxy) and C(keepalived) describe their configuration. C(network_managers) lists NetworkManager and
        systemd-networkd if they are in use, and C(cloud_init_names) the names in C(/etc/hosts) that cloud-init's
        templates lack, if it manages that file.
      type: dict
    configuration:
      description: >-
        The settings in effect on the host, null if kubeadm has not run. C(components) has the arguments and mounts of
        each static pod, C(sans) the SANs of the API server's certificate, C(kubelet) the kubelet's configuration,
        C(kubelet_flags) the flags in C(kubeadm-flags.env), and C(servers) the server URLs in the kubeconfigs.
      type: dict
    failed:
      description: The reason for each fact whose probe failed or timed out.
      type: dict
    cluster:
      description: >-
        Null except on control planes. C(api_ready) of the host's own API server, C(nodes), C(cluster_configuration),
        C(kubelet_configuration), C(proxy_configuration), the C(servers) in stored kubeconfigs, C(addons) of this
        collection, C(flannel) with its C(namespace), C(arguments), C(selector), C(backend) and C(legacy_mtu),
        C(network) with the Cilium version and an unenforced NetworkPolicy, fingerprints of the C(dns) settings and
        applied C(manifests), C(etcd) as M(quorum.kubernetes.etcd_info) returns it, the unique C(uid) of the
        cluster, the public IDs of this collection's C(tokens), and C(admin), which identifies the administrator's
        kubeconfig for M(quorum.kubernetes.admin_kubeconfig). If C(api_ready) is false, C(nodes) is empty, and the
        configurations and C(tokens) are null. C(failed) has the reason for each query that failed or timed out,
        C(missing) the objects of C(kubeadm init) that do not exist, and C(running_configuration) the part of the
        ClusterConfiguration that can be derived from the host's manifests.
      type: dict
"""

import contextlib
from dataclasses import replace
from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._core.threads import parallel
from ..module_utils._facts import gather
from ..module_utils._host.kernel import KernelView

COMPARE_SECONDS = 10


class Params(gather.Options):
    controller_time: float
    compare_setup: bool
    running_timeout: int


def run(params: Params, runner: Runner, disk: Disk) -> Result:
    """Wait for a running command, then gather the facts."""
    waited = False
    # A command that does not exit in time is reported in the fact `running`.
    with contextlib.suppress(QuorumError):
        waited = LongCommand(runner).wait_for_running(params["running_timeout"])
    facts = replace(gather.host(runner, disk, params), asked=params["controller_time"], waited=waited)
    result: Result = {"changed": False, "host": facts.to_json()}
    return {**result, "converged": _converged(runner, disk)} if params.get("compare_setup") else result


def _converged(runner: Runner, disk: Disk) -> str:
    """If the comparison fails or is slow, host_setup runs, and reports the cause."""
    if not disk.exists(paths.LAST_SETUP):
        return ""
    from ..module_utils._host_setup import setup  # other playbooks need not compile it

    compare = partial(setup.converged_fingerprint, runner, KernelView(disk.path("/")))
    return str(parallel({"setup": compare}, COMPARE_SECONDS).results.get("setup", ""))


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "node_name": {"type": "str", "default": ""},
            "resolve": {"type": "list", "elements": "str", "default": []},
            "resolver_file": {"type": "str", "default": ""},
            "ports": {"type": "list", "elements": "int", "default": []},
            "paths": {"type": "list", "elements": "str", "default": []},
            "files": {"type": "list", "elements": "str", "default": []},
            "controller_time": {"type": "float", "default": 0.0},
            "peers": {"type": "bool", "default": False},
            "vip": {"type": "str", "default": ""},
            "compare_setup": {"type": "bool", "default": False},
            "api_timeout": {"type": "int", "default": 45},
            "running_timeout": {"type": "int", "default": 900},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
