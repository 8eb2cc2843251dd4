# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The operations into which faults are injected."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple


class Operation(NamedTuple):
    playbook: str
    goal: str  # the module call without which it is not done; empty if the run must be refused
    extra: Mapping[str, object] = {}  # extra variables
    inventory: Mapping[str, object] = {}
    state: str = "running"  # see `hosts.Hosts`
    is_per_host: bool = True  # whether --limit or an unreachable host reduces the goal
    expendable: tuple[str, ...] = ()  # hosts without which it must end with status 0
    tags: str = ""
    layouts: tuple[str, ...] = ("stacked", "external")


_NAME = "kubernetes"
_NEW = {"kube_version": "1.37.3"}
_TRIAL = {**_NEW, "kube_upgrade_trial": True}
_AUTO = {"kube_upgrade_batch": "auto", "kube_stop_after": "10h"}
_BACKUP = {"kube_restore_backup": "backup.tar"}
_STACKED = ("stacked",)
_FEATURES = {
    "kube_encrypt_secrets": True,
    "kube_etcd_snapshot_schedule": "hourly",
    "kube_renew_schedule": "weekly",
    "kube_tools": ["etcdctl"],
    "kube_addons": ["metrics-server"],
}
_SETTINGS = {"kube_apiserver_extra_args": [{"name": "v", "value": "3"}], "kube_kubelet_config": {"maxPods": 90}}


def _once(*arguments, **more) -> Operation:
    return Operation(*arguments, is_per_host=False, **more)


OPERATIONS = {
    "install": Operation("cluster", "kubeadm_join", inventory=_FEATURES, state="blank"),
    "join": Operation("cluster", "kubeadm_join", state="growing", layouts=_STACKED),
    "reconfigure": Operation("cluster", "kubeadm_config", inventory=_SETTINGS, state="outdated"),
    "upgrade": Operation("upgrade", "kubeadm_upgrade", inventory=_NEW),
    "route": Operation("upgrade", "kubeadm_upgrade", {"kube_confirm_upgrade": _NAME}, _NEW, "older", layouts=_STACKED),
    "batches": Operation("upgrade", "kubeadm_upgrade", inventory=_NEW | _AUTO, layouts=_STACKED),
    "split-batches": Operation("upgrade", "kubeadm_upgrade", inventory=_NEW | _AUTO, state="crowded", layouts=_STACKED),
    "trial": Operation("upgrade", "kubeadm_trial.present", inventory=_TRIAL),
    "rollback": Operation("upgrade", "kubeadm_trial.absent", state="trial", layouts=("external",)),
    "commit": Operation(
        "upgrade", "kubeadm_upgrade", {"kube_confirm_upgrade": _NAME}, _TRIAL, "trial", layouts=("external",)
    ),
    "backup": _once("backup", "cluster_backup"),
    "restore": Operation("restore", "etcd_restore", {**_BACKUP, "kube_confirm_restore": _NAME}),
    "restore-snapshot": Operation(
        "restore",
        "etcd_restore",
        {"kube_restore_snapshot": "latest", "kube_confirm_restore": _NAME},
        layouts=("external",),
    ),
    "restore-namespace": _once("restore", "open_backup", {"kube_restore_namespaces": "shop"}),
    "namespace-empty": Operation(
        "restore", "", {**_BACKUP, "kube_confirm_restore": _NAME, "kube_restore_namespaces": ""}, layouts=_STACKED
    ),
    "namespace-stored": Operation("restore", "", inventory={"kube_restore_namespaces": "shop"}, layouts=_STACKED),
    "rehearse": _once("restore", "open_backup", _BACKUP, tags="rehearse", layouts=_STACKED),
    "restore-unconfirmed": Operation("restore", "", _BACKUP, layouts=_STACKED),
    "restore-stored": Operation("restore", "", _BACKUP, {"kube_confirm_restore": _NAME}, layouts=_STACKED),
    "rotate": Operation("rotate", "kube_rotation.cleanup", {"kube_rotate": "ca,etcd-ca", "kube_confirm_rotate": _NAME}),
    "patch": Operation("patch", "host_patch.complete"),
    "patch-batches": Operation("patch", "host_patch.complete", inventory=_AUTO, layouts=_STACKED),
    "hand-over": Operation(
        "patch", "containerd_swap.apply", {"kube_adopt_containerd": True}, state="unmanaged", layouts=_STACKED
    ),
    "renew": Operation("renew_certs", "kubeadm_certs.renewed"),
    "defrag": _once("defrag", "etcd_defrag.disarm"),
    "drain-worker": _once("maintenance", "kube_drain.drained", {"kube_maintenance_hosts": "w1"}, expendable=("w1",)),
    "drain-server": _once("maintenance", "kube_drain.drained", {"kube_maintenance_hosts": "cp2"}, expendable=("cp2",)),
    "uncordon": _once("maintenance", "kube_drain.schedulable", {"kube_maintenance_hosts": "cp2"}, tags="end"),
    "remove-worker": _once("remove_node", "kube_drain.absent", {"kube_remove_hosts": "w1"}, expendable=("w1",)),
    "remove-server": _once("remove_node", "kube_drain.absent", {"kube_remove_hosts": "cp2"}, expendable=("cp2",)),
    "reset": Operation("reset", "host_reset", {"kube_confirm_reset": _NAME}),
    "reset-unconfirmed": Operation("reset", "", {"kube_confirm_reset": "another"}, layouts=_STACKED),
    "reset-stored": Operation("reset", "", inventory={"kube_confirm_reset": _NAME}, layouts=_STACKED),
    "kubeconfig": _once("kubeconfig", "user_kubeconfig.present", {"kube_user": "ann", "kube_user_role": "view"}),
    "check": Operation("check", "check_info", inventory={"kube_version": "1.37.1"}),
    "adopt": Operation("adopt", "adoption_step.clean", state="kubespray"),
}
SCENARIOS = [f"{name}/{layout}" for name, operation in OPERATIONS.items() for layout in operation.layouts]
