# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Guards against data loss: unrelated files are not overwritten, and destructive operations are confirmed per run."""

from collections.abc import Collection, Iterator

from ...module_utils._core import paths
from ...module_utils._etcd import data_directory as etcd_data_directory
from ...module_utils._lifecycle import cleanup
from .._inventory.codes import OVERWRITE
from .._inventory.model import Inventory, RawInventory, SavedKubeconfig
from .._inventory.values import show
from .common import Rule, about
from .context import BUILD, Context, HostRule
from .findings import Finding

_DATA = "kube_etcd_data_directory"
_BACKUPS = "kube_backup_directory"
_KUBECONFIG = "kube_kubeconfig_path"
_TEMPORARY_DIRECTORIES = ("/tmp", "/run", "/var/run", "/dev/shm")  # noqa: S108 - only compared, never written to


def check_stored_confirmations(raw: RawInventory) -> Iterator[Finding]:
    """Check that no confirmation is stored in a file, where it would also confirm all later runs."""
    for host, found in raw.stored_confirmations.items():
        for name, file in found.items():
            problem = "is stored in a file, so it would also confirm every future run"
            fix = f"remove it from the file, and pass it with -e {name}={'true' if name == OVERWRITE else 'NAME'}"
            yield Finding("E0915", name, "", problem, fix, host, file)


def check_kubeconfig_path(raw: RawInventory) -> Iterator[Finding]:
    """Check that the admin kubeconfig has a dedicated path: cluster.yml overwrites it and reset.yml removes it."""
    for host, values in raw.values.items():
        path = values.get(_KUBECONFIG)
        problem = raw.occupied.get(path, "") if isinstance(path, str) else ""
        if problem:
            fix = "use a dedicated file for this cluster, such as {{ inventory_dir }}/kubernetes.kubeconfig"
            file = raw.origins.get(host, {}).get(_KUBECONFIG, "")
            yield Finding("E0914", _KUBECONFIG, show(path), problem, fix, host, file)


def kubeconfig_conflicts(saved: SavedKubeconfig, own_cas: Collection[str], url: str) -> Iterator[Finding]:
    """Why the admin kubeconfig of the cluster with these CAs and this endpoint must not be written.

    A file with another CA but the same endpoint is that of an earlier cluster. The writer keeps a copy of it.
    """
    if saved["server"] not in ("", url) and saved["ca"] not in own_cas:
        problem = f"belongs to another cluster, at {saved['server']}"
        fix = (
            f"set {_KUBECONFIG} for each inventory, such as '{{{{ inventory_file }}}}.kubeconfig'; "
            "if that cluster no longer exists, delete the file"
        )
        yield Finding("E0914", _KUBECONFIG, show(saved["path"]), problem, fix)
    if saved["is_tracked"]:
        problem = "is tracked by git, so whoever can read the repository has its cluster-admin key"
        fix = "untrack it with git rm --cached; if it was committed, then rotate the CA with rotate.yml"
        yield Finding("E0924", _KUBECONFIG, show(saved["path"]), problem, fix)


def check_saved_kubeconfig(context: Context) -> Iterator[Finding]:
    """Check before the first change that the admin kubeconfig can be saved."""
    if (saved := context.inventory.deferred.get("kubeconfig")) and not context.adopts:
        plan = context.plan
        yield from kubeconfig_conflicts(saved, plan["related_ca_hashes"], f"https://{plan['admin_endpoint']}")


def check_outputs(raw: RawInventory) -> Iterator[Finding]:
    """Check that kubeconfigs and backups can be written on the controller, and that they outlive the run."""
    for output in raw.outputs:
        name, path = output.variable, show(output.path) if output.path else ""
        if output.problem:
            fix = "set it to a writable path on the controller"
            yield Finding("E0917" if output.is_required else "W0918", name, path, output.problem, fix)
        elif output.deleted_with:
            loss, fix = "the kubeconfig and its private key", "set it to a path that is kept"
            if name != _KUBECONFIG:
                loss, fix = "the only copy of the backup outside the cluster", f"{fix}, or use kube_backup_repository"
            yield Finding("W0921", name, path, f"will be deleted with {output.deleted_with}, including {loss}", fix)


def check_data_directory(inventory: Inventory) -> Iterator[Finding]:
    """Check that external etcd has a dedicated data directory. The variable has no effect on stacked etcd."""
    path = inventory.text(_DATA)
    if inventory.etcd_hosts and path.startswith("/") and etcd_data_directory.is_system_directory(path):
        problem = "is a shared directory: the etcd user would become its owner, and other users would lose access"
        fix = "use a dedicated directory, such as /var/lib/etcd or /data/etcd"
        yield about(inventory, "E0614", _DATA, problem, fix)


def check_backup_directory(inventory: Inventory) -> Iterator[Finding]:
    """Check that backups are not in a directory that is lost together with etcd's data."""
    path, data_path = inventory.text(_BACKUPS), inventory.text(_DATA)
    if not path.startswith("/"):
        return
    fix = "use another directory, such as /var/backups/kubernetes"
    external = [data_path] if inventory.etcd_hosts and not etcd_data_directory.is_system_directory(data_path) else []
    data = [parent for parent in (*external, paths.ETCD_DATA) if etcd_data_directory.is_inside(path, parent)]
    cleared = [part for parent in data if (part := etcd_data_directory.managed_entry_of(path, parent))]
    cleared += [parent for parent in cleanup.DIRECTORIES if etcd_data_directory.is_inside(path, parent)]
    if cleared:
        problem = f"is inside {cleared[0]}, so the backups would be deleted together with that directory"
        yield about(inventory, "E0615", _BACKUPS, problem, fix)
    elif data:
        problem = f"is inside {data[0]}, so the backups would be lost together with the etcd data disk"
        yield about(inventory, "W0616", _BACKUPS, problem, fix)
    temporary = [parent for parent in _TEMPORARY_DIRECTORIES if etcd_data_directory.is_inside(path, parent)]
    if temporary:
        yield about(inventory, "W0945", _BACKUPS, f"is inside {temporary[0]}, which is emptied on reboot", fix)


RAW_RULES = (
    Rule("E0915", check_stored_confirmations),
    Rule("E0914", check_kubeconfig_path),
    Rule("E0917", check_outputs),
)
INVENTORY_RULES = (Rule("E0614", check_data_directory), Rule("E0615", check_backup_directory))
HOST_RULES = (HostRule("E0914", check_saved_kubeconfig, runs_for={BUILD, "rotate"}, in_repair=False),)
