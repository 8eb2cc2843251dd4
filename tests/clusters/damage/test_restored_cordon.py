# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A snapshot from the middle of an upgrade brings back no cordon of that run."""

from tests.support.hosts import remote
from tests.support.sites.restoring import CONFIRMED, SAVE

KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf"
DRAIN = f"""
set -e
{KUBECTL} cordon w1 w2
{KUBECTL} annotate --overwrite node w1 'quorum.kubernetes/cordoned=run 1f'
{KUBECTL} taint node w2 quorum.kubernetes/pending-drain:PreferNoSchedule
"""
FINISH = f"{KUBECTL} uncordon w1 w2 && {KUBECTL} taint node w2 quorum.kubernetes/pending-drain-"


def test_only_the_manual_cordon_returns(restore_site, figure):
    host = restore_site.inventory.control_planes[0]
    remote.output(host, DRAIN)
    remote.output(host, SAVE, timeout=120)
    remote.output(host, FINISH)
    outcome = restore_site.succeed("restore.yml", "--extra-vars=kube_restore_snapshot=latest", CONFIRMED)
    figure(f"restored in {outcome.seconds:.0f} s")
    specs = {name: restore_site.api.get(f"/api/v1/nodes/{name}")["spec"] for name in ("w1", "w2")}
    remote.output(host, f"{KUBECTL} uncordon w2")
    taints = {name: [one["key"] for one in spec.get("taints", ())] for name, spec in specs.items()}
    assert (specs["w1"].get("unschedulable"), specs["w2"].get("unschedulable")) == (None, True)
    assert taints == {"w1": [], "w2": ["node.kubernetes.io/unschedulable"]}
