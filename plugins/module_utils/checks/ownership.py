# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nobody else's files are overwritten or removed, and what cannot be undone is confirmed in each run."""

from __future__ import annotations

from collections.abc import Iterator

from ..core import paths
from ..etcd import data_directory as etcd_data_directory
from ..inventory.codes import OVERWRITE
from ..inventory.model import Inventory, RawInventory
from ..inventory.values import show
from ..kubeadm import cleanup
from .common import Rule, about
from .findings import Finding

_DATA = "kube_etcd_data_directory"
_BACKUPS = "kube_backup_directory"
_KUBECONFIG = "kube_kubeconfig_path"
_UNTIL_RESTART = ("/tmp", "/run", "/var/run", "/dev/shm")  # noqa: S108 - nothing is put there


def confirmations(raw: RawInventory) -> Iterator[Finding]:
    """A confirmation holds for one run. In a file it would confirm all later runs too."""
    for host, found in raw.stored_confirmations.items():
        for name, file in found.items():
            wrong = "would confirm every run, not only this one"
            fix = f"remove it there, and give it with -e {name}={'true' if name == OVERWRITE else 'NAME'}"
            yield Finding("0915", name, "", wrong, fix, host, file)


def kubeconfig(raw: RawInventory) -> Iterator[Finding]:
    """The administrator's kubeconfig has a path of its own: cluster.yml writes it, reset.yml removes it."""
    for host, mine in raw.values.items():
        path = mine.get(_KUBECONFIG)
        why = raw.occupied.get(path, "") if isinstance(path, str) else ""
        if why:
            fix = "write the path of a file for this cluster alone, such as {{ inventory_dir }}/kubernetes.kubeconfig"
            file = raw.origins.get(host, {}).get(_KUBECONFIG, "")
            yield Finding("0914", _KUBECONFIG, show(path), why, fix, host, file)


def data_directory(inventory: Inventory) -> Iterator[Finding]:
    """External etcd has a directory of its own. The variable has no effect on other etcd."""
    path = inventory.text(_DATA)
    if inventory.etcd_hosts and path.startswith("/") and etcd_data_directory.is_others(path):
        wrong = "is not for etcd alone: it would belong to etcd's user, and be closed to all others"
        fix = "write a directory of its own, such as /var/lib/etcd or /data/etcd"
        yield about(inventory, "0614", _DATA, wrong, fix)


def backups(inventory: Inventory) -> Iterator[Finding]:
    """Backups are not in a directory that is lost together with etcd's data."""
    path, own = inventory.text(_BACKUPS), inventory.text(_DATA)
    if not path.startswith("/"):
        return
    fix = "write a directory elsewhere, such as /var/backups/kubernetes"
    external = [own] if inventory.etcd_hosts and not etcd_data_directory.is_others(own) else []
    data = [place for place in (*external, paths.ETCD_DATA) if etcd_data_directory.is_inside(path, place)]
    cleared = [part for place in data if (part := etcd_data_directory.own_part(path, place))]
    cleared += [place for place in cleanup.DIRECTORIES if etcd_data_directory.is_inside(path, place)]
    if cleared:
        wrong = f"lies in {cleared[0]}, and backups would be lost together with what is there"
        yield about(inventory, "0615", _BACKUPS, wrong, fix)
    elif data:
        wrong = f"lies in {data[0]}, and backups would be lost together with the disk of etcd's data"
        yield about(inventory, "0616", _BACKUPS, wrong, fix)
    passing = [place for place in _UNTIL_RESTART if etcd_data_directory.is_inside(path, place)]
    if passing:
        yield about(inventory, "0945", _BACKUPS, f"lies in {passing[0]}, which a restart empties", fix)


RAW_RULES = (
    Rule("0915", confirmations),
    Rule("0914", kubeconfig),
)
RULES = (
    Rule("0614", data_directory),
    Rule("0615", backups),
)
