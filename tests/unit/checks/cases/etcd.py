# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/etcd.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    CONF,
    Case,
    changed,
    etcd_args,
    grouped,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, behind_a_vip, world

WRONG = [
    Case("E0508", value("kube_etcd_version", "3.5.16"), "kube_etcd_version", "etcd 3.5.16", external_etcd),
    Case("E0515", value("kube_etcd_version", "3.7"), "kube_etcd_version", "X.Y.Z"),
    Case(
        "E0601",
        lambda w: w.group("etcd", *(f"e{n}" for n in range(9))),
        "etcd",
        "9 hosts",
        external_etcd,
    ),
    Case(
        "W0602",
        lambda w: w.group("etcd", "etcd1", "etcd2"),
        "etcd",
        "use 1 or 3",
        external_etcd,
        fix=(grouped("etcd", "etcd1"), grouped("etcd", "etcd1", "etcd2", "etcd3")),
    ),
    Case(
        "E0603",
        lambda w: w.group("etcd", "etcd1", "etcd2", "w1"),
        "w1 etcd",
        "kube_node",
        external_etcd,
        fix=(grouped("etcd", "etcd1"), grouped("etcd")),
    ),
    Case(
        "E0604",
        value(CONF, etcd_args(quota_backend_bytes=str(1 << 30))),
        CONF,
        "is outside the range of 2 to 8 GiB",
        fix=value(CONF, etcd_args(quota_backend_bytes="2147483648")),
    ),
    Case(
        "E0604",
        value(CONF, etcd_args(quota_backend_bytes=str(9 << 30))),
        CONF,
        "is outside the range of 2 to 8 GiB",
        fix=value(CONF, etcd_args(quota_backend_bytes="8589934592")),
    ),
    Case(
        "E0604",
        value("kube_etcd_quota_mib", 1024),
        "kube_etcd_quota_mib",
        "is outside the range of 2 to 8 GiB",
        external_etcd,
    ),
    Case(
        "E0607",
        value(CONF, etcd_args(election_timeout="500", heartbeat_interval="250")),
        CONF,
        "election-timeout 500 must be at least 5 times heartbeat-interval 250",
        fix=value(CONF, etcd_args(heartbeat_interval="250", election_timeout="2500")),
    ),
    Case(
        "E0607",
        value(CONF, etcd_args(heartbeat_interval="300")),
        CONF,
        "election-timeout to 3000",
        fix=value(CONF, etcd_args(heartbeat_interval="300", election_timeout="3000")),
    ),
    Case(
        "E0607",
        value(CONF, etcd_args(election_timeout="60000")),
        CONF,
        "at most 50000",
        fix=value(CONF, etcd_args(heartbeat_interval="100", election_timeout="1000")),
    ),
    Case(
        "E0607",
        value(CONF, etcd_args(heartbeat_interval="0")),
        CONF,
        "set heartbeat-interval to 100",
        fix=value(CONF, etcd_args(heartbeat_interval="100", election_timeout="1000")),
    ),
    Case(
        "E0607",
        value("kube_etcd_config", {"election_timeout": 400}),
        "kube_etcd_config",
        "at least 5",
        external_etcd,
        fix=value("kube_etcd_config", {"heartbeat-interval": 100, "election-timeout": 1000}),
    ),
    Case(
        "E0607",
        value("kube_etcd_config", {"election-timeout": 400}),
        "kube_etcd_config",
        "at least 5 times",
        external_etcd,
        fix=value("kube_etcd_config", {"heartbeat-interval": 100, "election-timeout": 1000}),
    ),
    Case("E0612", value("kube_etcd_compaction_retention", "long"), "kube_etcd_compaction_retention", "such as 8h"),
    Case("E0613", value("kube_etcd_snapshot_schedule", "every day"), "kube_etcd_snapshot_schedule", "such as daily"),
    Case("E0610", value(CONF, etcd_args(experimental_initial_corrupt_check="true")), CONF, "removed in etcd 3.7"),
    Case("E0610", value(CONF, etcd_args(enable_v2="true")), CONF, "removed in etcd 3.6"),
    Case("E0610", value(CONF, etcd_args(proxy_read_timeout="0")), CONF, "removed in etcd 3.6"),
    Case("E0610", value(CONF, etcd_args(discovery="https://discovery.example.com")), CONF, "removed in etcd 3.7"),
    Case("W0611", value("kube_etcd_version", "3.7.0"), "kube_etcd_version", "set it to '3.7.5'", external_etcd),
    Case(
        "E0815", value("kube_etcd_config", {"data_dir": "/data"}), "kube_etcd_config", "etcd flag 'data-dir' is managed"
    ),
    Case("E0815", value(CONF, etcd_args(wal_dir="/wal")), CONF, "etcd flag 'wal-dir' is managed"),
    Case("E0816", value(CONF, etcd_args(quota_backend_size="8589934592")), CONF, "quota-backend-bytes"),
    Case("E0842", value(CONF, etcd_args(snapshot_count="10k")), CONF, "snapshot-count", fix=value(CONF, {})),
    Case("E0816", value("kube_etcd_config", {"snapshot_cout": 5}), "kube_etcd_config", "snapshot-count"),
    Case(
        "E0842",
        value("kube_etcd_config", {"quota-backend-bytes": "8G"}),
        "kube_etcd_config",
        "8G",
        fix=value("kube_etcd_config", {"quota-backend-bytes": 8 << 30}),
    ),
    Case("W0617", value("kube_etcd_config", {"snapshot_cout": 5}), "kube_etcd_config", "snapshot-count", external_etcd),
]

RIGHT: dict[str, Callable[[], World]] = {
    "external etcd of one": lambda: behind_a_vip().group("etcd", "etcd1").set("kube_etcd_version", "3.6.14"),
    "external etcd on a load balancer": lambda: behind_a_vip().group("etcd", "lb1").set("kube_etcd_version", "3.6.14"),
    "external etcd with an even number of control planes": lambda: changed(
        external_etcd, lambda made: made.group("kube_control_plane", "cp1", "cp2").group("kube_node", "cp3", "w1", "w2")
    ),
    "etcd quota of 8 GiB": lambda: world().set(CONF, etcd_args(quota_backend_bytes=str(8 << 30))),
    "etcd election of five heartbeats": lambda: world().set(
        CONF, etcd_args(heartbeat_interval="200", election_timeout="1000")
    ),
}
