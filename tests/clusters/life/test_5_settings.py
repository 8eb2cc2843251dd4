# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Add an etcd flag and remove it again, one control plane at a time."""

from __future__ import annotations

import json

from tests.support.clients.watch import MAY_FAIL
from tests.support.figures import Figure
from tests.support.hosts.remote import on_all
from tests.support.sites.life import Life

ETCD = {"etcd": {"local": {"extraArgs": [{"name": "log-level", "value": "warn"}]}}}
OTHER_MANIFESTS = "sha256sum /etc/kubernetes/manifests/kube-*.yaml"
RUNS_WITH_IT = "pgrep --count --full '^etcd .*--log-level=warn' || true"


def test_an_etcd_flag_is_changed_without_downtime(life: Life, figure: Figure) -> None:
    control_planes = life.inventory.control_planes
    others = on_all(control_planes, OTHER_MANIFESTS)
    for variables, members in (({"kube_cluster_configuration": ETCD}, "1"), ({}, "0")):
        outcome, seen = life.watched("cluster.yml", f"--extra-vars={json.dumps(variables)}")
        figure(f"etcd changed on {len(control_planes)} control planes in {outcome.seconds:.0f} s: {seen}")
        assert {count.strip() for count in on_all(control_planes, RUNS_WITH_IT).values()} == {members}
        assert on_all(control_planes, OTHER_MANIFESTS) == others
        assert seen.lost == ()
        assert seen.failed_of_4000 <= MAY_FAIL
    life.unchanged("cluster.yml")
