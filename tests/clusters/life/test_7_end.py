# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reset the cluster, and compare its hosts with their state before the installation."""

from __future__ import annotations

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import kubeconfig_path
from tests.support.inspection import leaks, traces
from tests.support.sites.hardened import AUDIT_LOG
from tests.support.sites.life import Life


def test_a_reset_with_the_wrong_cluster_name_is_refused(life: Life) -> None:
    life.refused("E2430", "reset.yml", "--extra-vars=kube_confirm_reset=another")
    life.wait_healthy()


def test_hosts_are_as_they_were_before_the_cluster(life: Life, bare: dict[str, frozenset[str]], figure: Figure) -> None:
    outcome, errors = life.run("reset.yml", "--extra-vars=kube_confirm_reset=kubernetes")
    assert errors == ""
    figure(f"{len(life.inventory.hosts)} hosts reset in {outcome.seconds:.0f} s")
    left = traces.differences(bare, traces.take(list(life.inventory.hosts.values())))
    assert left == {}, left
    assert not kubeconfig_path(life.inventory).exists()
    for host in life.inventory.control_planes:
        assert remote.run(host, f"grep -q auditID {AUDIT_LOG}").rc == 0, host.name


def test_no_log_has_a_secret(life: Life, figure: Figure) -> None:
    texts = life.log_texts()
    assert texts
    assert leaks.in_logs(texts) == {}
    figure(f"{len(texts)} logs with -vvvv searched for secrets")
