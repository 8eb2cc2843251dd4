# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options of the modules that use the Kubernetes API."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  kubeconfig:
    description: Path of the admin kubeconfig on the host.
    type: path
    default: /etc/kubernetes/admin.conf
"""

    EVICTION = r"""
options:
  empty_dir:
    description: Whether to evict pods with emptyDir volumes, whose data is then lost.
    type: bool
    default: true
  unmanaged:
    description: Whether to evict pods that have no controller to recreate them.
    type: bool
    default: false
  allow_downtime:
    description: Whether to only warn about rejected replacement pods and about workloads that do not recover.
    type: bool
    default: false
"""

    BUDGETS = r"""
options:
  ignore_budgets:
    description:
      - PodDisruptionBudgets, as C(NAMESPACE/NAME), whose pods may have downtime.
      - If their eviction is refused, they are deleted with their grace period, when no other pod can be evicted.
    type: list
    elements: str
    default: []
"""

    ROLLOUT = r"""
options:
  timeout:
    description: >-
      Seconds without progress after which a rollout is rolled back. With V(0) the objects are applied without
      a canary, and nothing is verified.
    type: int
    default: 300
  verify_traffic:
    description: >-
      Whether to verify the canary of a C(hostNetwork) DaemonSet by starting a pod on its node and connecting to it from
      this host. Disable it for a CNI change that interrupts traffic between nodes until all of them are updated.
    type: bool
    default: true
attributes:
  check_mode:
    support: full
    description: Runs C(kubectl diff). If no cluster exists yet, reports all objects as changed.
  diff_mode:
    support: full
    description: Shows the output of C(kubectl diff).
"""
