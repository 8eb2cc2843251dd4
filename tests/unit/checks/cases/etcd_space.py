# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/etcd_space.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, clusters, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, deployed, lacking

QUOTA, CONFIG = "kube_etcd_quota_mib", "kube_etcd_config"
BACKUPS = "/var/backups/kubernetes"


def member(**status):
    def change(made):
        for cluster in clusters(made):
            cluster["etcd"]["members"][1].update(status)

    return change


LARGE = member(db_size=3 << 30, db_size_quota=8 << 30)


def large_database():
    return changed(lambda: deployed(behind_a_vip().set(QUOTA, 8192)), LARGE)


def scheduled():
    made = deployed(behind_a_vip().set("kube_etcd_snapshot_schedule", "daily"))
    made.facts["cp1"]["disk"][BACKUPS] = {"free_mib": 20000, "available_mib": 20000, "total_mib": 20000}
    return made


WRONG = [
    Case(
        "W1380",
        member(db_size_in_use=3 << 30),
        "etcd",
        "3072 MiB",
        lambda: lacking("kube_encrypt_secrets"),
        member(db_size_in_use=1 << 30),
    ),
    Case("W1381", member(db_size=1 << 30), BACKUPS, "26624 MiB", scheduled, value("kube_etcd_snapshot_keep", 6)),
    Case("E1120", unset(QUOTA), QUOTA, "3072 MiB", large_database, (value(QUOTA, 8192), member(db_size=1 << 30))),
    Case("W1121", member(alarms=["NOSPACE"]), "etcd", "defrag.yml", deployed, member(alarms=[])),
    Case(
        "W1122",
        both(value(QUOTA, 8192), value(CONFIG, {"quota-backend-bytes": 4 << 30})),
        QUOTA,
        CONFIG,
        fix=unset(CONFIG),
    ),
]
RIGHT = {
    "a lower etcd quota that is large enough": lambda: large_database().set(QUOTA, 4096),
    "an etcd quota from a patch, which cluster.yml leaves alone": lambda: changed(deployed, LARGE),
}
