"""Every place that deletes, overwrites or gives away a file is listed with the reason why unmanaged data is safe.

A new place fails the test. Before you list it, make sure that the reason holds for every path that an inventory can
set, and for symlinks, mounts and shared directories.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from itertools import chain

from ansible_collections.quorum.kubernetes.tests.unit.project.project import files, load, tasks_in, texts

from tools.collection_link import ROOT

CALLS = {
    *("os.chmod", "os.chown", "os.fchmod", "os.remove", "os.rename", "os.replace", "os.rmdir", "os.unlink"),
    *("shutil.chown", "shutil.copy", "shutil.copyfile", "shutil.copytree", "shutil.move", "shutil.rmtree"),
}
#: Of Disk, HostConfig, pathlib and the like.
METHODS = {"clear", "empty", "create_for", "remove", "remove_files", "remove_leftovers", "unlink", "write_text"}
NO_FILES = {
    "_command_timeouts.remove",
    "self._membership.remove",
    "required.remove",
    "obsolete.remove",
    "grants.remove",
    "_deferred_warnings.clear",
}
COMMANDS = {"delete", "purge", "reset", "rmp", "swapoff", "umount", "useradd"}
ACTIONS = re.compile(
    r"(ansible\.builtin\.|quorum\.kubernetes\.builtin_)"
    r"(apt|blockinfile|command|copy|fetch|file|get_url|lineinfile|replace|template|unarchive)"
    r"|quorum\.kubernetes\.(cluster_restore|etcd_release|etcd_reset|etcd_restore|host_reset|kubeadm_reset)"
)
#: Module options that name a file to write or delete.
OPTIONS = {"absent", "configurations", "files", "purge"}

#: The reason first, then the places that it holds for.
IN_PYTHON: dict[str, tuple[str, ...]] = {
    "The way that the other places take: it follows no link, and empties nothing in which something is mounted.": (
        "module_utils/_core/disk.py Disk.clear: empty, os.rmdir, remove",
        "module_utils/_core/disk.py Disk.empty: os.remove, shutil.rmtree",
        "module_utils/_core/disk.py Disk.remove: os.remove",
        "module_utils/_core/disk.py Disk.remove_if_empty: os.rmdir",
    ),
    "Files in the temporary directories that bundle.yml has created.": (
        "plugin_utils/_bundle/controller.py add_collection: shutil.copyfile, write_text",
        "plugin_utils/_bundle/debs.py _Apt.__init__: write_text",
        "plugin_utils/_bundle/debs.py add: shutil.rmtree",
        "plugin_utils/_bundle/images.py _copy_platform: shutil.rmtree",
        "plugin_utils/_bundle/images.py _source: write_text",
        "plugin_utils/_bundle/kubeadm.py _extract: unlink",
        "plugin_utils/_bundle/kubeadm.py images: write_text",
        "plugin_utils/_bundle/systems.py signing_key: write_text",
        "plugin_utils/_bundle/workspace.py Workspace.move: shutil.move",
        "plugin_utils/_bundle/writer.py pack: unlink",
    ),
    "The pods of a drained node, the fixed paths of its old containerd after they were saved, and that record.": (
        "module_utils/_adoption/containerd.py Swap._discard: clear",
        "module_utils/_adoption/containerd.py Swap._replace: remove",
        "module_utils/_adoption/containerd.py Swap._stop: remove",
    ),
    "Fixed paths of kubespray on a host that is being adopted, after a backup; and a new inventory's own files.": (
        "module_utils/_adoption/leftovers.py remove: clear, empty, os.chown, remove",
        "module_utils/_adoption/member.py to_service: remove",
        "module_utils/_adoption/member.py to_static_pod: remove",
        "module_utils/_adoption/node.py swap_pki: os.rename, remove",
        "module_utils/_adoption/node.py switch: remove",
        "module_utils/_adoption/proxy.py finish: remove",
        "module_utils/_adoption/proxy.py stop: remove",
        "module_utils/_adoption/transaction.py Transaction._archive: shutil.copy",
        "module_utils/_adoption/transaction.py Transaction._link: remove",
        "module_utils/_adoption/transaction.py Transaction.end: remove",
        "module_utils/_adoption/transaction.py Transaction.restore: remove",
        "module_utils/_adoption/transaction.py write: os.chmod",
        "modules/adoption_step.py Steps.clean: remove",
        "modules/adoption_step.py Steps.release: remove",
        "plugin_utils/_kubespray/adopted_inventory.py write: os.chmod",
    ),
    "The DNS canary, and kubeadm patches with quorum in their name.": (
        "modules/kubeadm_join.py prepare_trial: remove",
        "modules/kubeadm_trial.py remove_record: remove",
        "module_utils/_kubeadm/trial.py remove: remove",
        "module_utils/_kubeadm/trial.py remove_patches: remove",
        "module_utils/_lifecycle/trial_switch.py Switch.leave: remove",
        "module_utils/_dns/dns_canary.py _delete: delete",
        "module_utils/_dns/dns_patch.py write: open, remove",
        "module_utils/_lifecycle/repair.py Repair._upgrade_addons: remove",
        "module_utils/_kubeadm/kubelet_patch.py write: os.chmod, remove",
        "modules/kubeadm_upgrade.py upgrade: remove",
    ),
    "The directory of a rotation, and the key files that it replaces after a backup, keeping owner and mode.": (
        "module_utils/_rotation/host.py Host.clean_up: remove",
        "module_utils/_rotation/joining.py admit: os.chmod",
        "module_utils/_rotation/joining.py enroll: clear",
        "module_utils/_rotation/store.py Store.create: remove",
        "module_utils/_rotation/store.py Store.remove: clear",
        "module_utils/_rotation/store.py Store.write: os.remove, os.replace",
        "module_utils/_rotation/store.py _write_like: open, os.fchmod",
    ),
    "Snapshots that their name and etcd CA identify as this cluster's, and the timer's temporary directories.": (
        "modules/etcd_snapshot_timer.py delete_snapshots: empty, remove_files",
    ),
    "The destination of a fetch, which Ansible's own transfer would replace too.": (
        "plugin_utils/_actions/transfers.py _download: open, unlink",
    ),
    "The file on the controller that the user names for it.": (
        "plugin_utils/_output/output.py write: open, os.chmod",
        "plugin_utils/_output/support_bundle.py write: os.chmod",
    ),
    "The setting of the kubelet that this collection has written.": (
        "module_utils/_host/configuration.py HostConfig.allow_swap: remove_files",
    ),
    "Files that a role names, all of them listed below; what is no regular file is refused.": (
        "module_utils/_host/configuration.py HostConfig.remove_files: remove",
        "module_utils/_host/files.py remove: os.rmdir, os.unlink",
        "module_utils/_host/files.py _set_attributes: os.chmod, shutil.chown",
        "module_utils/_host/files.py replace: os.replace, os.unlink",
        "module_utils/_host/configuration.py configure: remove_files",
    ),
    "The progress files of patch.yml, and new temporary directories for apt.": (
        "module_utils/_host_setup/patch_progress.py complete: remove",
        "module_utils/_host_setup/patch_progress.py end_run: remove",
        "module_utils/_distro/apt_sandbox.py indexes: write_text",
        "module_utils/_distro/apt_sandbox.py sources: write_text",
    ),
    "Files that a role names and that the change has created; and the checkpoint itself.": (
        "module_utils/_etcd/settings.py Settings._discard: remove",
        "module_utils/_host_setup/checkpoint.py discard: remove",
        "module_utils/_host_setup/checkpoint.py restore: remove_files",
    ),
    "A fixed file in the collection's runtime directory.": (
        "module_utils/_host_setup/last_setup.py save: os.chmod, remove",
        "module_utils/_unmanaged/pods.py restart_stale: remove",
    ),
    "The kubelet's files that did not exist before its upgrade; and the checkpoint itself.": (
        "module_utils/_lifecycle/upgrade_kubelet.py restore: remove",
        "modules/kubelet_checkpoint.py discard: remove",
    ),
    "The copies of static pod manifests in the directory quorum-upgrade.": (
        "module_utils/_lifecycle/upgrade_pods.py PodUpgrade._restore: remove",
        "module_utils/_lifecycle/upgrade_pods.py discard: clear",
    ),
    "cri-dockerd's own files, and those whose first line says that this collection wrote them.": (
        "module_utils/_runtime/cri_dockerd.py install: os.chmod",
        "module_utils/_runtime/docker.py Docker.configure: remove_files",
        "module_utils/_runtime/docker.py uninstall: clear, remove_files",
    ),
    "The probe's own sandbox, by the id that the runtime returned.": (
        "module_utils/_host_setup/probes.py sandbox: rmp",
    ),
    "The pods of a node that is reset, and the tasks that they left in the CRI's containerd namespace.": (
        "module_utils/_lifecycle/cleanup.py _remove_remaining_pods: delete, rmp",
    ),
    "Only what kubeadm, network plugins and pods make, by name; others' files beside it stay.": (
        "modules/restore_pod_network.py run: remove",
        "module_utils/_lifecycle/cleanup.py _remove_networked_pods: remove",
        "module_utils/_runtime/sandboxes.py remove: remove, rmp",
        "module_utils/_lifecycle/cleanup.py _remove_cgroups: os.rmdir",
        "module_utils/_lifecycle/cleanup.py _remove_network: delete",
        "module_utils/_lifecycle/cleanup.py _stop_etcd: rmp",
        "module_utils/_lifecycle/cleanup.py command: reset",
        "module_utils/_lifecycle/cleanup.py reset: clear, empty",
        "module_utils/_runtime/pod_shutdown.py unmount: umount",
        "module_utils/_etcd/kubeadm_copies.py remove: empty",
        "modules/kubeadm_init.py run: remove",
        "modules/kubeadm_join.py join: remove",
        "modules/kubeadm_upgrade.py remove_copies: remove",
    ),
    "Only what etcd_data says is etcd's, and only while no process uses it.": (
        "modules/etcd_reset.py run: clear, os.rmdir, remove",
        "modules/etcd_service.py LocalMember._remove_bootstrap_file: remove",
        "module_utils/_etcd/data_directory.py set_aside: clear, os.rename, shutil.move",
        "modules/etcd_restore.py restore_member: create_for, os.rename, remove_leftovers, shutil.rmtree",
    ),
    "A directory in which others have files, and one of the system, is refused.": (
        "module_utils/_etcd/data_directory.py create_for: os.chmod, os.chown",
        "modules/etcd_release.py create_user_and_directory: create_for, useradd",
    ),
    "Packages that came with this collection, by its own list of repositories; dpkg refuses what others need.": (
        "module_utils/_distro/apt_removal.py Removal._orphaned_dependencies: purge",
        "module_utils/_distro/apt_removal.py Removal._purge: purge",
        "module_utils/_distro/apt_removal.py Removal.apply: open",
        "module_utils/_distro/apt_manager.py Apt.purge: remove",
        "module_utils/_distro/package_removal.py PackageRemoval.apply: clear, remove",
        "module_utils/_distro/dnf_removal.py DnfRemoval._purge: remove",
    ),
    "A sample configuration that did not exist before this call installed its package.": (
        "module_utils/_distro/dnf_manager.py Dnf._install: remove",
    ),
    "The admin kubeconfig that the inventory names, or a file with the user's personal kubeconfig.": (
        "plugin_utils/_actions/kubeconfig_files.py write: os.replace, os.unlink",
        "action/admin_kubeconfig.py ActionModule._remove: unlink",
        "action/user_kubeconfig.py ActionModule._revoke: unlink",
    ),
    "The fixed directory of the add-on local-storage, if that is on.": ("modules/host_baseline.py converge: os.chmod",),
    "The CertificateSigningRequest that this call created.": ("module_utils/_api/users.py sign: delete",),
    "Files whose names carry the cluster's and a time, and directories whose names begin with .quorum-.": (
        "module_utils/_backup/backups.py bundle: open",
        "module_utils/_etcd/snapshots.py trial_restore: remove_leftovers, shutil.rmtree",
        "module_utils/_etcd/snapshots.py remove_leftovers: shutil.rmtree",
        "module_utils/_etcd/snapshots.py save: open",
        "module_utils/_backup/backups.py prune: os.unlink",
        "module_utils/_backup/snapshot_job.py save: open",
        "module_utils/_backup/backups.py assemble: os.replace",
        "module_utils/_etcd/snapshots.py prepare_directory: remove_leftovers",
    ),
    "In a directory that this run made, or one that is this collection's by its name.": (
        "module_utils/_distro/dnf_manager.py Dnf.offered: open",
        "module_utils/_etcd/survivor.py copy: shutil.copytree, shutil.rmtree",
        "module_utils/_etcd/survivor.py _serve: open",
        "modules/member_backup.py write: remove_leftovers",
        "module_utils/_kubeadm/journal.py Journal.end: remove",
        "module_utils/_lifecycle/reconfiguration.py Host._generate: remove",
        "module_utils/_addons/charts.py _extract: open, os.fchmod",
        "module_utils/_addons/charts.py executable: os.chmod, shutil.copy",
        "module_utils/_addons/charts.py obtain: os.replace",
        "module_utils/_addons/charts.py patched: open, shutil.copyfile",
        "module_utils/_backup/backup_file.py read: os.unlink",
        "module_utils/_backup/backup_file.py write: os.replace, os.unlink",
        "module_utils/_backup/remote_backups.py download: os.replace",
        "module_utils/_backup/restic.py Restic._options: open",
        "module_utils/_backup/backups.py _extract: open",
        "module_utils/_host/download.py fetch_digest: open",
        "module_utils/_core/long_command.py LongCommand._outcome: remove_files",
        "module_utils/_core/long_command.py LongCommand._prepare: os.chmod, remove_files",
        "module_utils/_core/long_command.py LongCommand.run: remove_files",
        "module_utils/_core/long_command.py remove_files: remove",
        "module_utils/_core/long_command.py write_private: remove_files",
        "module_utils/_core/progress.py _remove: os.unlink",
        "module_utils/_core/progress.py _write: open, os.open",
        "module_utils/_core/run_lock.py LockFile.release: remove_files",
        "module_utils/_core/run_lock.py LockFile._guard: open",
        "module_utils/_core/run_lock.py _replace: os.replace",
        "plugin_utils/_actions/lock_keepers.py Keepers._keep: unlink",
        "plugin_utils/_actions/lock_keepers.py Keepers.stop: unlink",
        "plugin_utils/_actions/lock_keepers.py _write: write_text",
        "module_utils/_core/temporary.py _tmpfs_directory: shutil.rmtree",
        "module_utils/_backup/sealed.py _openssl: open",
        "module_utils/_backup/verification.py open_snapshot: os.replace",
        "module_utils/_host/run_history.py _write: os.chmod",
        "module_utils/_open_backup/opening.py _unpack: clear",
        "module_utils/_open_backup/opening.py opened: os.rename",
        "module_utils/_open_backup/private_server.py _Network.start: open",
        "module_utils/_open_backup/private_server.py scratch: clear, open",
        "modules/cluster_restore.py run: os.replace",
        "modules/etcd_restore.py chown_tree: os.chmod, os.chown",
    ),
    "Programs, units, keys and settings that this collection installed under names of its own.": (
        "module_utils/_etcd/release.py unpack: open, os.fchmod, os.replace",
        "module_utils/_host/timers.py write: os.chmod",
        "module_utils/_host/timers.py install: remove_files",
        "module_utils/_host/timers.py remove: remove_files",
        "module_utils/_etcd/data_guard.py protect: open, remove",
        "modules/etcd_certificates.py secure_key: os.chmod, os.chown",
        "modules/etcd_snapshot_timer.py install: remove_files",
        "modules/etcd_snapshot_timer.py run: remove, remove_files",
        "modules/kubeadm_reset.py reset: remove, remove_files",
        "module_utils/_addons/tools.py install: clear, os.chmod, remove",
        "module_utils/_network/firewall.py _save: os.chmod",
        "modules/kubeadm_certs_timer.py run: remove",
    ),
    "Copies from an air-gap bundle, in a directory of their own or a temporary one.": (
        "module_utils/_distro/apt_bundle.py BundleApt._source: write_text",
        "module_utils/_host/bundle_inbox.py Inbox._chunks: remove",
        "module_utils/_host/bundle_inbox.py Inbox.prepare: os.chmod, os.chown, remove",
        "module_utils/_host/bundle_inbox.py Inbox.unpack: clear",
        "module_utils/_host/bundle_store.py Store.add: open, os.replace",
        "module_utils/_host/bundle_store.py Store.save: remove",
        "module_utils/_distro/apt_bundle.py BundleApt.refreshed: remove",
        "modules/host_reset.py remove_bundles: empty",
    ),
    "Firewall rules that were recorded as missing before they were added, and that record.": (
        "module_utils/_network/firewall.py prune: remove",
        "module_utils/_network/ufw.py Ufw.delete: delete",
    ),
    "The keys of a cluster that is lost, to where the backup found them.": (
        "module_utils/_backup/sealed.py _write: os.chmod, os.chown",
    ),
    "The cluster's own PKI. A CA is installed only where there is none, and a restore saves the keys it replaces.": (
        "module_utils/_pki/authority.py install: os.chmod",
        "module_utils/_pki/authorities.py retire: os.chmod",
        "module_utils/_backup/backup_keys.py end_rotation: clear",
        "module_utils/_backup/backup_keys.py BackupKeys.record_revived: os.chmod",
        "module_utils/_pki/reissue.py write: os.chmod, os.chown",
        "modules/restore_kubelet.py replace_ca: remove",
        "modules/restore_kubelet.py restore: remove",
    ),
    "Keys and other files of the administrator are moved and moved back, or saved in a copy.": (
        "module_utils/_backup/encryption.py restore: os.chmod",
        "module_utils/_lifecycle/cleanup.py _move_unmanaged: shutil.move",
        "module_utils/_lifecycle/cleanup.py restore_saved_files: clear",
    ),
    "Control plane files: E1091 protects manual changes, and only files in the index are removed.": (
        "module_utils/_kubeadm/control_plane_files.py remove_all: clear, remove",
        "module_utils/_kubeadm/control_plane_files.py write: os.chmod",
    ),
    "The user's files where they are missing, and the endpoint's address that a stopped static pod has left.": (
        "module_utils/_unmanaged/endpoint.py release: delete",
        "module_utils/_unmanaged/transfer.py write: os.chmod, os.chown",
    ),
    "The collection's own units for the route to the Service CIDR and for the tunnel filter.": (
        "module_utils/_network/tunnel_filter.py apply: os.chmod",
        "module_utils/_network/tunnel_filter.py remove: remove",
        "modules/host_firewall.py filter_tunnel: remove",
        "module_utils/_network/service_route.py remove: remove",
        "modules/host_reset.py run: remove",
    ),
    "Trust anchors with the collection's prefix, and its markers.": (
        "module_utils/_pki/trust_store.py converge: remove",
        "module_utils/_pki/trust_store.py _write: os.chmod",
    ),
    "kubeadm's own file, as it was before.": ("module_utils/_kubeadm/journal.py Journal.write: os.chmod",),
    "No file, but a setting of the kernel or an object of the cluster.": (
        "module_utils/_host/configuration.py HostConfig.turn_swap_off: swapoff",
        "module_utils/_host/kernel.py KernelView.set_sysctl: open",
        "module_utils/_api/kubectl.py Kubectl.delete: delete",
        "module_utils/_rotation/renewals.py release: delete",
    ),
    "Ended containers of kubeadm's scheduler or controller manager. They hold no data, and their log files stay.": (
        "module_utils/_components/static_pods.py Containers.reset_backoff: rmp",
    ),
    "State of containerd, the kubelet and the CNI plugin, by name. On disk it is only renamed; /run holds no data.": (
        "module_utils/_lifecycle/node_state.py move_aside: os.rename",
        "module_utils/_lifecycle/node_state.py stop_pods: empty",
    ),
    "The sandbox of kubeadm's API server, which holds no data, and the manifest of a replaced etcd member.": (
        "module_utils/_lifecycle/member_replacement.py restart_api_server: rmp",
        "module_utils/_lifecycle/member_replacement.py abandon: os.replace",
        "module_utils/_lifecycle/member_replacement.py retire: os.replace",
    ),
    "Objects recorded for an add-on, a chart or a change, without volumes, namespaces and definitions.": (
        "module_utils/_api/objects.py delete: delete",
    ),
    "The file that the user names for it.": ("callback/cost.py CallbackModule.v2_playbook_on_stats: write_text",),
}
IN_TASKS: dict[str, tuple[str, ...]] = {
    "Only the role's own certificates, signed by the CA that they had.": (
        "etcd/renew.yml: Renew | Write the certificates",
    ),
    "One line of the file that the role writes.": ("etcd/quota.yml: Quota | Set the storage quota",),
    "Only old revisions, and never in an unmanaged etcd.": (
        "security/main.yml: Make sure that etcd stores all Secrets with that provider",
    ),
    "On the controller, and only a kubeconfig with a CA of this cluster.": (
        "reset/main.yml: Remove the administrator's kubeconfig",
    ),
    "On the controller: a folder that is there keeps its mode, and backups have names of their own.": (
        "backup/fetch.yml: Fetch | Fetch the backup",
        "backup/fetch.yml: Fetch | Make the fetched backup readable only by its owner",
        "backup/fetch.yml: Fetch | Create the directory for backups on the controller",
    ),
    "The marker file of pending hooks.": (
        "hooks/before_join.yml: Join | Record that the after_join hooks are pending",
        "hooks/after_join.yml: Join | Record that the hooks have run",
    ),
    "A temporary file that the task before has made.": (
        "backup/fetch.yml: Fetch | Copy the backup to the temporary file",
        "backup/fetch.yml: Fetch | Remove the temporary file",
        "restore/fetched.yml: Fetched | Remove the snapshot from the controller",
    ),
    "The marker file of an unfinished restore.": (
        "restore/begin.yml: Begin | Record that a restore is in progress",
        "restore/finish.yml: Finish | Allow the other playbooks again",
    ),
    "A folder of its own in the directory of backups.": (
        "restore/clean.yml: Clean | Remove the unpacked backup",
        "restore/open.yml: Unpack | Create a directory for the backup",
        "restore/open.yml: Unpack | Extract and verify the backup",
        "restore/open.yml: Unpack | Copy the backup to the host",
    ),
    "Names of this collection's or of Kubernetes' own.": (
        "backup/from_member.yml: From member | Download etcd, which a stacked member has only as an image",
        "backup/from_member.yml: From member | Remove the downloaded etcd",
        "addons/certificates.yml: Certificates | Configure the approver of kubelet serving certificates",
        "container_runtime/main.yml: Configure containerd, enable the kubelet and pull images",
        "node/main.yml: Configure kernel modules, sysctls and swap",
    ),
    "Only files whose first line says that this collection wrote them.": (
        "reset/main.yml: Remove the credentials of private registries",
    ),
    "Refused, or left alone, where the program serves others.": (
        "etcd/main.yml: Write the certificates",
        "etcd/restart.yml: Restart | Restart the member as soon as etcd can keep its quorum without it",
        "etcd/start.yml: Start | Start the member without waiting for the others",
        "etcd/configure.yml: Configure | Write the certificates, the configuration and the systemd unit",
        "load_balancer/absent.yml: Remove | Stop load balancer services that are no longer needed",
        "load_balancer/main.yml: Configure the API server load balancer",
        "reset/load_balancer.yml: Load balancer | Stop keepalived and remove its configuration",
        "reset/load_balancer.yml: Load balancer | Stop haproxy and remove its configuration",
    ),
    "The file that the user names for it.": (
        "control_plane/join_secrets.yml: Join secrets | Write the JoinConfiguration",
    ),
    "What the four roles say whose work it does.": (
        "host/main.yml: Install packages, configure the host and pull images",
    ),
    "It only reads these files.": (
        "preflight/facts.yml: Gather host facts",
        "backup/main.yml: Check the version of kubespray's etcdutl",
    ),
    "What the module says above.": (
        "control_plane/change.yml: Change | Apply the changed settings",
        "control_plane/files.yml: Files | Write the configuration files of the control plane",
        "backup/main.yml: Install etcdutl, which verifies the snapshot",
        "backup/schedule.yml: Schedule | Install or remove the etcd snapshot timer",
        "etcd/install.yml: Install | Install etcd",
        "etcd/reset.yml: Reset | Remove etcd from the host",
        "kube_packages/absent.yml: Remove | Purge the packages, their leftovers and their repositories",
        "kube_packages/removable.yml: Dependencies | Check that no other package depends on the packages to remove",
        "reset/approve.yml: Approve | Check the stacked etcd member",
        "reset/approve.yml: Approve | Check the external etcd member",
        "reset/main.yml: Remove the etcd snapshot timer and the snapshots",
        "reset/main.yml: Remove the cluster's firewall rules, bundle files and private CAs",
        "reset/main.yml: Remove Kubernetes",
        "restore/ca.yml: CA | Restore the external etcd CA if no host has it",
        "restore/data.yml: Data | Restore this member from the snapshot",
        "restore/open.yml: Unpack | Install etcdutl, which restores the snapshot",
        "restore/secrets.yml: Secrets | Restore the private keys",
        "upgrade/fetch.yml: Fetch | Discard the record of an abandoned upgrade",
        "upgrade/kubelet.yml: Kubelet | Discard the files of the previous version",
        "upgrade/control_plane.yml: Control plane | Discard the files of the previous version",
        "upgrade/snapshot.yml: Snapshot | Install etcdutl, which verifies the snapshot",
        "upgrade/trial_fetch.yml: Trial | Pull the images and validate the manifests",
        "upgrade/trial.yml: Trial | Restart the API server, controller manager and scheduler",
    ),
    "No file, but the lock of this run, or a member or node that was asked for by name.": (
        "control_plane/join_control_plane.yml: Join | Remove the stale or unusable etcd member",
        "adopt/clean.yml: Clean | Release the cluster lock",
        "preflight/unlock.yml: Release the lock",
        "patch/end.yml: End | Release the cluster lock on all control planes",
        "remove_node/main.yml: Delete the Node object",
        "remove_node/main.yml: Remove the etcd member",
    ),
}


def test_everything_that_modules_remove_or_replace_is_listed() -> None:
    listed = set(chain(*IN_PYTHON.values()))
    assert (set(found_in_python()) - listed, listed - set(found_in_python())) == (set(), set())


def test_everything_that_tasks_remove_or_replace_is_listed() -> None:
    listed = set(chain(*IN_TASKS.values()))
    assert (set(found_in_tasks()) - listed, listed - set(found_in_tasks())) == (set(), set())


def found_in_python() -> Iterator[str]:
    for name, content in texts(".py"):
        if name.startswith("plugins/"):
            for function, node in functions(ast.parse(content)):
                verbs = sorted({verb for each in ast.walk(node) if (verb := verb_of(each))})
                if verbs:
                    yield f"{name.removeprefix('plugins/')} {function}: {', '.join(verbs)}"


def functions(tree: ast.AST, inside: str = "") -> Iterator[tuple[str, ast.AST]]:
    for node in ast.iter_child_nodes(tree):
        if isinstance(node, ast.FunctionDef):
            yield inside + node.name, node
        elif isinstance(node, ast.ClassDef):
            yield from functions(node, f"{inside}{node.name}.")


def verb_of(node: ast.AST) -> str:
    """The name of a potentially destructive call or command; "" for any other."""
    if isinstance(node, ast.List):
        words = {each.value for each in node.elts if isinstance(each, ast.Constant)}
        return " ".join(sorted(words & COMMANDS))
    if not isinstance(node, ast.Call):
        return ""
    name = ast.unparse(node.func)
    if name in ("open", "os.open"):
        mode = " ".join(map(ast.unparse, node.args[1:]))
        return name if re.search(r"'[wa]|O_TRUNC", mode) else ""
    method = name.rpartition(".")[2]
    return name if name in CALLS else method if method in METHODS and name not in NO_FILES else ""


def found_in_tasks() -> Iterator[str]:
    for path in files():
        if path.suffix == ".yml" and path.parent.name in ("tasks", "handlers", "playbooks"):
            for task in tasks_in(load(path)):
                if any(map(costs, task.items())):
                    place = str(path.relative_to(ROOT)).removeprefix("roles/").replace("/tasks/", "/")
                    yield f"{place}: {task['name']}"


def costs(entry: tuple[str, object]) -> bool:
    """Whether a task's action writes a file, or names something to delete."""
    action, options = entry
    if ACTIONS.fullmatch(action):
        return True
    own = action.startswith("quorum.kubernetes.") and isinstance(options, dict)
    return own and ("absent" in str(options.get("state")) or bool(OPTIONS & set(options)))
