# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid and borderline inventories for _checks/node_settings.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.kubelet_shutdown import VENDOR_DROP_IN
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.containerd_edits import EDITED
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, fact, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

PACKAGES, RUNTIMES, KUBELET = "kube_host_packages", "kube_runtimes", "kube_node_kubelet_config"
CRUN = value(RUNTIMES, {"crun": {}})
DEFAULT_RUNTIME = {"plugins": {"io.containerd.cri.v1.runtime": {"containerd": {"default_runtime_name": "crun"}}}}
SYSCTLS, MODULES = "node_sysctls", "node_kernel_modules"
NO_IPV6 = value(SYSCTLS, {"net.ipv6.conf.all.disable_ipv6": 1})
CONNTRACK = value(SYSCTLS, {"net.netfilter.nf_conntrack_max": 1048576})


def wrong(code, name, given, text):
    return Case(code, value(name, given), name, text, fix=unset(name))


WRONG = [
    wrong("E1175", SYSCTLS, [{"name": "vm.max_map_count", "value": 262144}], "dict"),
    wrong("E1175", SYSCTLS, {"vm": {"swappiness": 1}}, "vm"),
    wrong("E1175", SYSCTLS, {"vm.swappiness": None}, "vm.swappiness"),
    wrong("E1175", SYSCTLS, {"net.ipv4.tcp_rmem": [4096, 8192]}, "tcp_rmem"),
    wrong("E1175", MODULES, "nbd", "list"),
    wrong("W1176", SYSCTLS, {"net.ipv4.ip_forward": 0}, "ip_forward"),
    wrong("W1176", SYSCTLS, {"net/ipv4/conf/all/forwarding": False}, "forwarding"),
    Case("W1176", CONNTRACK, SYSCTLS, "kube_proxy_config", fix=unset(SYSCTLS)),
    Case("W1176", NO_IPV6, SYSCTLS, "disable_ipv6", dual_stack, unset(SYSCTLS)),
    Case("E1170", value(PACKAGES, ["crun=1.8"]), PACKAGES, "crun=1.8", fix=value(PACKAGES, ["crun"])),
    Case("E1170", value(PACKAGES, ["sudo-"]), PACKAGES, "sudo-", fix=value(PACKAGES, ["sudo"])),
    Case("E1170", value(PACKAGES, ["containerd"]), PACKAGES, "containerd", fix=unset(PACKAGES)),
    Case("E1171", value(RUNTIMES, {"my_crun": {}}), RUNTIMES, "my_crun", fix=CRUN),
    Case("E1171", value(RUNTIMES, {"runc": {}}), RUNTIMES, "runc", fix=CRUN),
    Case("E1171", value(RUNTIMES, {"crun": "/usr/bin/crun"}), RUNTIMES, "dict", fix=CRUN),
    Case("E1171", value(RUNTIMES, {"crun": {"binary": "bin/crun"}}), RUNTIMES, "binary", fix=CRUN),
    Case("E1172", value(KUBELET, {"serverTLSBootstrap": True}), KUBELET, "serverTLSBootstrap", fix=unset(KUBELET)),
    Case("E0839", value(KUBELET, {"maxPod": 50}, "w1"), KUBELET, "maxPods", fix=unset(KUBELET, "w1")),
]

RIGHT = {
    "modules of a storage driver": lambda: world().set(MODULES, ["iscsi_tcp", "nbd"]),
    "sysctls of each type": lambda: world().set(SYSCTLS, {"net.ipv4.ip_forward": True, "vm.a": 0, "vm.b": "1 2"}),
    "no IPv6 in an IPv4 cluster": lambda: changed(world, NO_IPV6),
    "a conntrack limit that kube-proxy leaves alone": lambda: changed(
        world, CONNTRACK, value("kube_proxy_config", {"conntrack": {"maxPerCore": 0}})
    ),
    "a manual runtime that kube_runtimes has too": lambda: changed(deployed, EDITED, value(RUNTIMES, {"nvidia": {}})),
    "a default runtime from kube_runtimes": lambda: changed(
        world, CRUN, value("kube_containerd_config", DEFAULT_RUNTIME)
    ),
    "a long shutdown beside unattended-upgrades": lambda: changed(
        deployed,
        value("kube_kubelet_config", {"shutdownGracePeriod": "2m"}),
        value(KUBELET, {"shutdownGracePeriodCriticalPods": "1m"}, "w1"),
        fact("w1", "configuration", "shutdown_limit", {VENDOR_DROP_IN: 30}),
    ),
}
