# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""etcd's flags. extraArgs in kube_cluster_configuration override kube_etcd_config, which overrides other variables."""

from ...module_utils._etcd import quota
from ...module_utils._kubeadm import drift
from .._inventory.model import Inventory
from . import metrics

QUOTA, CONFIG, CLUSTER = "kube_etcd_quota_mib", "kube_etcd_config", "kube_cluster_configuration"


def config(inventory: Inventory) -> dict[str, str]:
    """kube_etcd_config by flag name."""
    return {key.replace("_", "-").lower(): str(value) for key, value in inventory.mapping(CONFIG).items()}


def stacked_flags(inventory: Inventory) -> dict[str, str]:
    """The flags to add to kubeadm's. The default quota is omitted, so that it does not restart existing members."""
    size = inventory.number(QUOTA) * quota.MIB
    quota_flag = {} if size == quota.DEFAULT else {quota.FLAG: str(size)}
    return {**quota_flag, **metrics.flags(inventory, drift.ETCD), **config(inventory)}


def desired_quota(inventory: Inventory) -> tuple[str, int]:
    """The variable that decides the quota, and the quota in bytes."""
    extra_args = drift.component_settings(inventory.mapping(CLUSTER), drift.ETCD)
    if value := drift.flag_value(extra_args, quota.FLAG):
        return CLUSTER, quota.parse(value)
    if value := config(inventory).get(quota.FLAG, ""):
        return CONFIG, quota.parse(value)
    return QUOTA, inventory.number(QUOTA) * quota.MIB
