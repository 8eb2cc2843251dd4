# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Handles kube_own_variables, the list of kube_* names that an inventory uses for its own purposes.

If a later release of this collection defines a listed name, the user's variable is not mistaken for that setting.
"""

from .model import RawInventory
from .reading import strings
from .variables import VARIABLES

_FIRST_RELEASE = """
allow_interfaces_in_ranges allow_many_control_planes allow_not_ready allow_ports_in_use allow_resolver_in_ranges
allow_single_endpoint allow_small_disk allow_time_difference allow_untested_containerd allow_untested_os
allow_untested_version allow_vip_outside_subnet api_endpoint api_port api_vip api_vip_interface api_vip_router_id
apiserver_extra_args backup_directory backup_fetch_directory backup_keep backup_passphrase cert_extra_sans
cluster_configuration cluster_name confirm_reset confirm_restore containerd_config containerd_key_fingerprint
containerd_key_url containerd_repository containerd_version controller_manager_extra_args dns_domain drain_empty_dir
drain_policy drain_timeout drain_unmanaged etcd_archive_checksum etcd_archive_url etcd_compaction_retention etcd_config
etcd_data_directory etcd_quota_mib etcd_snapshot_keep etcd_snapshot_schedule etcd_version flannel_cni_plugin_image
flannel_image flannel_interface flannel_version ignore_preflight_errors image_repository kubeconfig_path kubelet_config
kubelet_extra_args leader_election load_balancer_port local_load_balancer_port maintenance_hosts network_manifests
network_mtu network_plugin node_cidr_mask node_cidr_mask_ipv6 node_ip node_labels node_name node_taints own_groups
own_variables package_key_fingerprint package_key_url package_repository pod_subnet proxy_config proxy_mode
registry_mirrors remove_hosts renew_days reset_packages restore_backup restore_keep_etcd restore_snapshot sandbox_image
scheduler_extra_args service_subnet swap_off timeouts upgrade_batch upgrade_snapshot version
"""
ALWAYS_READ = frozenset(f"kube_{name}" for name in _FIRST_RELEASE.split())
"""The variables of the first release. kube_own_variables cannot disable them: a cluster may depend on them."""
ADDED_LATER = frozenset(VARIABLES.keys() - ALWAYS_READ)
"""The variables that kube_own_variables can disable. Roles read them from `quorum_settings`."""


def listed(raw: RawInventory) -> frozenset[str]:
    return frozenset(name for values in raw.values.values() for name in strings(values, "kube_own_variables"))


def remove_listed(raw: RawInventory) -> None:
    """Remove the variables in kube_own_variables, so that the checks and the plan do not treat them as settings."""
    for name in listed(raw) & ADDED_LATER:
        raw.forget(name)
