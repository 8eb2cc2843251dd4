# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid and borderline inventories for _checks/node_settings.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.kubelet_shutdown import VENDOR_DROP_IN
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.containerd_edits import EDITED
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, changed, fact, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

PACKAGES, RUNTIMES, KUBELET = "kube_host_packages", "kube_runtimes", "kube_node_kubelet_config"
CRUN = value(RUNTIMES, {"crun": {}})
DEFAULT_RUNTIME = {"plugins": {"io.containerd.cri.v1.runtime": {"containerd": {"default_runtime_name": "crun"}}}}

WRONG = [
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
