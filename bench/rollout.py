# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Count the module calls on the longest sequential path of upgrade.yml, with 100 simulated workers in three zones.

python -m bench.rollout [--against CHECKOUT]

This tree runs with kube_upgrade_batch: auto, and the other checkout with its default.
"""

import argparse
import json
import re
import sys
import tempfile
from itertools import product
from pathlib import Path

from bench import simulation
from bench.large import batches
from bench.validator import run
from tools.collection_link import ROOT, link_in

WORKERS = [f"w{number}" for number in range(1, 101)]
CONTROL_PLANES = ["cp1", "cp2", "cp3"]
ENDPOINTS = {"two load balancers": ["lb1", "lb2"], "haproxy on every node": []}
_UNCHANGED = "container_images etcd_info etcd_member etcd_release etcd_snapshot kubelet_checkpoint systemd_service"


def write(folder: Path, load_balancers: list[str]) -> Path:
    """Write the inventory and the module results of a cluster that is due for an upgrade."""
    groups = {"load_balancer": load_balancers, "kube_control_plane": CONTROL_PLANES, "kube_node": WORKERS}
    lines = []
    for subnet, (group, hosts) in enumerate(groups.items()):
        lines += [f"[{group}]", *(f"{host} ansible_host=10.0.0.{10 * subnet + n}" for n, host in enumerate(hosts, 2))]
    inventory = folder / "inventory.ini"
    inventory.write_text("\n".join(lines), encoding="utf-8")
    variables = folder / "group_vars/all/cluster.json"
    variables.parent.mkdir(parents=True)
    vip = {"kube_api_vip": "10.0.0.250"} if load_balancers else {}
    variables.write_text(json.dumps({"kube_version": "1.37.1", **vip}), encoding="utf-8")
    steps = {host: {"kind": "worker" if host in WORKERS else "control_plane"} for host in (*CONTROL_PLANES, *WORKERS)}
    plan = {
        "hosts": {host: {**step, "drain": True, "resumed": False, "changes": []} for host, step in steps.items()},
        "control_planes": CONTROL_PLANES,
        "batches": batches.choose(WORKERS)[0],
        "lines": [],
        "disabled_addons": [],
    }
    answers = {
        name: {"changed": False}
        for name in (*_UNCHANGED.split(), "kube_drain", "kubeadm_upgrade", "kubeadm_etcd_version")
    }
    results = {"kube_upgrade_plan": plan, "kube_drain_plan": {"obstacle": ""}, "cluster_dns": {}, "api_server_info": {}}
    return simulation.write_answers(inventory, {**answers, **results, "kube_health": {"missing": [], "nodes": []}})


def longest_path(checkout: Path, load_balancers: list[str]) -> int:
    with tempfile.TemporaryDirectory(prefix="quorum-bench-") as name:
        folder = Path(name)
        inventory = write(folder, load_balancers)
        variables = {"kube_version": "1.37.3", **({"kube_upgrade_batch": "auto"} if checkout == ROOT else {})}
        (folder / "group_vars/all/upgrade.json").write_text(json.dumps(variables), encoding="utf-8")
        cost = run(
            checkout / "playbooks/upgrade.yml",
            inventory,
            folder,
            ANSIBLE_COLLECTIONS_PATH=str(link_in(folder, checkout)),
            ANSIBLE_CONNECTION_PLUGINS=str(simulation.PLUGINS),
            ANSIBLE_CALLBACK_PLUGINS=str(ROOT / "bench/callback"),
            ANSIBLE_CALLBACKS_ENABLED="longest_path",
        )
    found = re.search(r"longest path: (\d+)", cost.output)
    if cost.rc or not found:
        sys.exit(cost.output.partition("\nHosts\n")[0])
    return int(found[1])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", type=lambda path: Path(path).resolve(), help="another checkout of the collection")
    other, ours = parser.parse_args().against, 0
    for (endpoint, hosts), checkout in product(ENDPOINTS.items(), filter(None, (ROOT, other))):
        calls = longest_path(checkout, hosts)
        ours = calls if checkout == ROOT else ours
        ratio = "" if checkout == ROOT else f" in the other checkout; ratio {ours / calls:.2f}"
        print(f"figure: 100 workers, {endpoint}: {calls} module calls on the longest path{ratio}", flush=True)


if __name__ == "__main__":
    main()
