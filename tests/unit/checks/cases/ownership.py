# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/ownership.py."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Output
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import FILE, World

READ_ONLY = "cannot be written, because /srv is not writable"


def written(code: str, output: Output) -> Case:
    return Case(
        code,
        lambda w: setattr(w.raw, "outputs", (output,)),
        output.variable,
        output.path,
        fix=lambda w: setattr(w.raw, "outputs", (Output(output.variable, "/mnt/cluster"),)),
    )


def saved(code: str, text: str, **fields: object) -> Case:
    kubeconfig = {"path": "/srv/kubernetes.kubeconfig", "server": "", "ca": "", "is_tracked": False, **fields}
    return Case(
        code,
        lambda w: w.raw.deferred.update(kubeconfig=kubeconfig),
        "kube_kubeconfig_path",
        text,
        fix=lambda w: w.raw.deferred.clear(),
    )


WRONG = [
    saved("E0914", "another cluster", server="https://192.0.2.10:6443"),
    saved("E0924", "rotate.yml", is_tracked=True),
    written("E0917", Output("kube_kubeconfig_path", "/srv/kubernetes.kubeconfig", READ_ONLY, is_required=True)),
    written("W0918", Output("kube_backup_fetch_directory", "/srv/backups", READ_ONLY)),
    written("W0921", Output("kube_backup_fetch_directory", "/builds/site/backups", deleted_with="this CI job")),
    *(
        Case(
            "E0614",
            value("kube_etcd_data_directory", path),
            "kube_etcd_data_directory",
            "/var/lib/etcd",
            external_etcd,
        )
        for path in (
            "/home/admin",
            "/",
            "//",
            "/var/",
            "/var/lib/.",
            "/etc/kubernetes",
            "/var/lib/kubelet/",
            "/tmp/etcd",
        )
    ),
    Case("E0615", value("kube_backup_directory", "/etc/kubernetes/pki/"), "kube_backup_directory", "backups"),
    Case(
        "E0615",
        value("kube_backup_directory", "/var/lib/etcd/member/backups"),
        "kube_backup_directory",
        "inside /var/lib/etcd/member,",
    ),
    Case(
        "E0615",
        lambda w: [
            w.set("kube_etcd_data_directory", "/data/"),
            w.set("kube_backup_directory", "/data/member.before-1"),
        ],
        "kube_backup_directory",
        "inside /data/member.before-1,",
        external_etcd,
    ),
    *(
        Case(
            "W0616",
            both(value("kube_etcd_data_directory", "/data"), value("kube_backup_directory", path)),
            "kube_backup_directory",
            f"inside {place},",
            external_etcd,
        )
        for path, place in (
            ("/var/lib/etcd", "/var/lib/etcd"),
            ("/var/lib/etcd/backups", "/var/lib/etcd"),
            ("/data/backups", "/data"),
        )
    ),
    Case("W0945", value("kube_backup_directory", "/tmp/backups"), "kube_backup_directory", "inside /tmp,"),
    Case(
        "E0914",
        lambda w: [w.set("kube_kubeconfig_path", "/srv/site"), w.raw.occupied.update({"/srv/site": "is a directory"})],
        "kube_kubeconfig_path",
        "'/srv/site' is a directory",
    ),
    Case(
        "E0915",
        lambda w: w.raw.stored_confirmations.update({"cp1": {"kube_confirm_reset": FILE}}),
        "kube_confirm_reset",
        "every future run",
        fix=lambda w: w.raw.stored_confirmations.clear(),
    ),
]


def with_data_in(path: str) -> World:
    """etcd hosts with this data directory."""
    return external_etcd().set("kube_etcd_data_directory", path)


RIGHT: dict[str, Callable[[], World]] = {
    **{
        f"etcd's data in {path}": partial(with_data_in, path)
        for path in ("/var/lib/etcd", "/data", "/data/etcd/", "/srv/etcd", "/mnt/disk1/etcd", "/mnt", "/home2")
    },
}
