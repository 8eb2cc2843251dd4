# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare API availability during upgrade.yml and during kubeadm's documented procedure, on identical nodes.

python -m bench.upgrade [--topology ha] [--way upgrade.yml] [--way kubeadm] [--versions 1.32.3 1.33.4 1.34.3]

Without --topology it measures both ways on `ha`, then upgrade.yml on `local-lb` and `external-etcd`.
With more than two --versions, upgrade.yml goes to each of them on a new cluster.
With --workers-against, it compares the workers' phase on `nine-workers`: auto here, the default in that checkout.
On two cores, clients at the default --interval can leave almost no CPU time for the upgrade.
"""

import argparse
import json
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import product
from pathlib import Path

from lab.sources import DEFAULT_KUBERNETES, Release, release_of
from lab.topology import TOPOLOGIES
from tests.support.clients.kube_api import KubeConfig, is_ready
from tests.support.clients.probe import INTERVAL
from tests.support.clients.watch import Watch
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import Host, node_ip, node_name, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.fleet import Fleet
from tests.support.sites.life import Life
from tools.collection_link import ROOT, link_in

STEP = 1200.0  # seconds; the longest is a control plane's own upgrade
OTHER_KINDS = ("local-lb", "external-etcd")
REST = 60.0  # seconds of baseline measurement before the upgrade

# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
INSTALL = "DEBIAN_FRONTEND=noninteractive apt-get install -q -y --allow-change-held-packages"
KUBEADM = f"""
sed -i 's#:/v[0-9.]*/#:/v{{0.minor}}/#' /etc/apt/sources.list.d/kubernetes.sources
apt-get update -q
{INSTALL} 'kubeadm={{0.kubernetes}}-*'
"""
KUBELET = f"""
{INSTALL} 'kubelet={{0.kubernetes}}-*' 'kubectl={{0.kubernetes}}-*'
systemctl daemon-reload
systemctl restart kubelet
"""
# Retry, as an administrator would after an API server restart interrupts a command.
AGAIN = 'again() { for try in 1 2 3 4 5; do "$@" && return 0; sleep 5; done; return 1; }'
KUBECTL = "again kubectl --kubeconfig /etc/kubernetes/admin.conf"


def by_playbook(life: Life, route: list[Release]) -> Iterator[Release]:
    """Upgrade with upgrade.yml. Each way yields the releases that all nodes have reached."""
    via = [release.kubernetes for release in route[:-1]]
    variables = {"kube_confirm_upgrade": "kubernetes", "kube_upgrade_via": via} if via else {}
    outcome, errors = life.run("upgrade.yml", "-e", json.dumps(variables), minutes=len(route) * STEP / 60)
    assert outcome.rc == 0, errors
    yield route[-1]


def by_kubeadm(life: Life, route: list[Release]) -> Iterator[Release]:
    """Follow kubeadm's documentation, node by node. The load balancers rely on their health checks."""
    first, *others = life.inventory.control_planes
    ignored = ",".join(life.inventory.variable("kube_ignore_preflight_errors", []))
    hosts = [first, *others, *life.inventory.group("kube_node")]
    for release, host in product(route, hosts):
        part = f"apply --yes v{release.kubernetes}" if host == first else "node"
        _do(host, KUBEADM.format(release))
        _do(host, f"again kubeadm upgrade {part} --ignore-preflight-errors={ignored}")
        _do(first, f"{KUBECTL} drain {node_name(host)} --ignore-daemonsets --delete-emptydir-data")
        _do(host, KUBELET.format(release))
        _do(first, f"{KUBECTL} wait --for=condition=Ready --timeout=300s node/{node_name(host)}")
        _do(first, f"{KUBECTL} uncordon {node_name(host)}")
        if host == hosts[-1]:
            yield release


def _do(host: Host, script: str) -> None:
    print(f"{time.strftime('%H:%M:%S')} {host.name}: {script.strip().splitlines()[-1]}", flush=True)
    remote.output(host, f"set -e\n{AGAIN}\n{script}", timeout=STEP)


WAYS = {"upgrade.yml": by_playbook, "kubeadm": by_kubeadm}


def build(life: Life) -> KubeConfig:
    """Build the cluster and return the client configuration. Without load balancers, it uses a worker's haproxy."""
    if life.inventory.load_balancers or len(life.inventory.control_planes) == 1:
        life.succeed("cluster.yml")
        return life.config
    worker = node_ip(life.inventory.group("kube_node")[-1])
    reachable = {"load_balancer_bind_addresses": ["*"], "kube_cert_extra_sans": [worker]}
    life.succeed("cluster.yml", "-e", json.dumps(reachable))
    port = life.inventory.variable("kube_local_load_balancer_port", 8443)
    return replace(life.config, server=f"https://{worker}:{port}")


def measure(lab: Lab, way: str, folder: Path, interval: float, start: Release, *route: Release) -> dict[str, float]:
    """Install the first version, upgrade it, and print the clients' results. Return the seconds until each version."""
    lab.down()
    lab.offer(start.kubernetes)
    life = Life(lab, read_inventory(lab.inventory()), folder)
    life.set_control_planes(*life.every_control_plane)
    begin = time.monotonic()
    config = build(life)
    # It is the same for every way, so a difference shows that the machine's speed has changed.
    print(f"figure: {lab.topology}, installation before {way}: {time.monotonic() - begin:.0f} s", flush=True)
    for release in route:
        life.set_version(release.kubernetes)
    with prioritize_servers(lab.containers(), partial(is_ready, config)) as first:
        with Watch(config, interval) as watch:
            time.sleep(REST)
            rest = watch.seen()
        with Watch(config, interval) as watch:
            begin = time.monotonic()
            seconds = {release.kubernetes: time.monotonic() - begin for release in WAYS[way](life, list(route))}
            life.wait_healthy()
            seen = watch.seen()
    assert life.versions() == life.expected_versions()
    longer = ", ".join(f"{kind} {gap:.2f} s" for kind, gap in seen.gaps_above(rest).items())
    times = ", ".join(f"to {version} in {elapsed:.0f} s" for version, elapsed in seconds.items())
    print(
        f"figure: {lab.topology}, {way}: {start.kubernetes} {times}: {seen}; "
        f"longest gaps above those at rest: {longer}{'' if first else '; servers had no CPU priority'}",
        flush=True,
    )
    return seconds


def compare_workers(other: Path, root: Path, start: Release, goal: Release) -> None:
    lab, seconds = Lab("nine-workers", "bench-upgrade"), []
    for checkout, batch in ((ROOT, "auto"), (other, "1")):
        lab.down()
        lab.offer(start.kubernetes)
        (root / batch).mkdir()
        fleet = Fleet(lab, read_inventory(lab.inventory()), root / batch)
        more = {"ANSIBLE_COLLECTIONS_PATH": str(link_in(fleet.folder, checkout))}
        with fleet.start(str(checkout / "playbooks/cluster.yml"), more=more) as run:
            assert run.wait(STEP).rc == 0, run.tail()
        fleet.wait_healthy()
        fleet.deploy()
        fleet.set_version(goal.kubernetes)
        playbook = str(checkout / "playbooks/upgrade.yml")
        elapsed, evictions, report = fleet.upgrade(playbook, f"-ekube_upgrade_batch={batch}", more=more)
        print(f"figure: batch {batch}: {elapsed:.0f} s, {evictions:.2f} evictions per pod; {report}", flush=True)
        seconds.append(elapsed)
    lab.down()
    print(f"figure: the workers' phase, auto / the other checkout: {seconds[0] / seconds[1]:.2f}")


def runs(topology: str | None, ways: list[str] | None) -> list[tuple[str, str]]:
    """Return the topologies and methods to measure."""
    chosen = ways or list(WAYS)
    others = OTHER_KINDS if topology is None and "upgrade.yml" in chosen else ()
    return [*((topology or "ha", way) for way in chosen), *((other, "upgrade.yml") for other in others)]


def compare_ways(chosen: argparse.Namespace, root: Path, start: Release, route: list[Release]) -> dict[str, float]:
    """Measure each way once, and return upgrade.yml / kubeadm by version."""
    seconds: dict[tuple[str, str], dict[str, float]] = defaultdict(dict)
    for topology, way in runs(chosen.topology, chosen.way):
        lab = Lab(topology, "bench-upgrade")
        for length in range(len(route) if way == "kubeadm" else 1, len(route) + 1):
            folder = root / topology / f"{way}-{length}"
            folder.mkdir(parents=True)
            seconds[topology, way] |= measure(lab, way, folder, chosen.interval, start, *route[:length])
        lab.down()
    ours, theirs = (seconds[chosen.topology or "ha", way] for way in WAYS)
    return {version: ours[version] / theirs[version] for version in ours if version in theirs}


def main() -> None:
    """Measure and print. A failed cluster is kept for diagnosis."""
    parser = argparse.ArgumentParser(prog="python -m bench.upgrade", description=__doc__)
    parser.add_argument("--topology", choices=TOPOLOGIES)
    parser.add_argument("--way", action="append", choices=WAYS, help="both when none is named")
    parser.add_argument(
        "--versions", nargs="+", default=["before", DEFAULT_KUBERNETES], help="one of each minor version"
    )
    parser.add_argument("--interval", type=float, default=INTERVAL, help="seconds between the requests of a client")
    parser.add_argument("--pairs", type=int, choices=range(1, 10), default=1, metavar="N", help="repeat N times")
    parser.add_argument("--workers-against", type=lambda path: Path(path).resolve(), metavar="CHECKOUT")
    chosen = parser.parse_args()
    root = Path(tempfile.mkdtemp(prefix="quorum-bench-"))
    print(f"logs: {root}", flush=True)
    start, *route = map(release_of, chosen.versions)
    if chosen.workers_against:
        compare_workers(chosen.workers_against, root, start, route[0])
        return
    pairs = [compare_ways(chosen, root / str(number), start, route) for number in range(chosen.pairs)]
    for version in pairs[0]:
        ratios = [pair[version] for pair in pairs]
        each = ", ".join(f"{ratio:.2f}" for ratio in ratios)
        print(f"figure: to {version}, upgrade.yml / kubeadm: median {statistics.median(ratios):.2f} of {each}")


if __name__ == "__main__":
    main()
