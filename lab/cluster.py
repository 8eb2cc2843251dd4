# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The commands that act on a whole cluster."""

import json
import os
import shutil
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NoReturn

from lab import (
    addons,
    build,
    calico,
    cilium,
    isolation,
    mirror,
    networks,
    nodeimage,
    nodes,
    prebuilt,
    redhat,
    sources,
    system,
    trait_setup,
    traits,
)
from lab.cache import CLUSTERS, locked, read_state, write_file
from lab.debian import DEBIANS, SYSTEMS, Debian, architecture
from lab.errors import INSTALL, LabError
from lab.inventory import Cluster, write
from lab.podman import command, try_podman
from lab.progress import say, step
from lab.public import AUTO, BUNDLE, DESTINATIONS, MIRROR, PUBLIC, invalid_key, unreachable
from lab.servers import FILE_SERVER, REGISTRY
from lab.sources import DEFAULT_KUBERNETES, Release, release_of
from lab.topology import CONTROL_PLANE, GATEWAY_HOST, TOPOLOGIES, Node, Topology, address

#: The choices of `--network`. Every mirror has flannel; the others are added on demand.
FLANNEL, CILIUM, CALICO = POD_NETWORKS = ("flannel", "cilium", "calico")

_STATE_FILE = mirror.CONTAINERS_FILE
_FRESH_STARTS = 2
_ADMIN_CONFIG = "/etc/kubernetes/admin.conf"


def up(
    topology: Topology,
    name: str,
    wanted: Release | None,
    system_name: str,
    pod_network: str = FLANNEL,
    with_addons: bool = False,
    source: str = MIRROR,
    node_traits: Sequence[traits.Trait] = (),
) -> Path:
    """Idempotently set up nodes, mirror and inventory, and return the inventory's path. Nodes keep their traits.

    Without a `wanted` release, an existing cluster keeps its own, and a new one gets what is quickest to install.
    """
    is_new = not (CLUSTERS / name / "inventory.ini").is_file()
    release = wanted or release_of(DEFAULT_KUBERNETES if is_new else _state(name)["kubernetes"])
    if source == BUNDLE and (needy := [trait.name for trait in node_traits if trait.packages]):
        raise LabError(f"the trait {needy[0]} needs Debian's mirror", "Use --source mirror")
    if pod_network != FLANNEL or with_addons or not set(SYSTEMS[system_name]) <= set(DEBIANS):
        if source == PUBLIC:
            raise LabError("--source public is for Debian with flannel and without add-ons", "Use --source mirror")
        source = MIRROR if source == AUTO else source
    system.ensure(system.NEEDS if source == MIRROR else system.NODE_NEEDS)
    images = _images(system_name)
    with locked(f"cluster-{name}"), step(f"Cluster {name}: {topology.about}"):
        _claim(topology, name, release, system_name, pod_network, source, node_traits)
        nodes.settle(name)
        cluster = _start(topology, name, images)
        if _choose_source(cluster, release, source) == PUBLIC:
            return write(cluster, release, None, {})
        system.ensure(system.NEEDS)
        if is_new and not wanted and architecture() == prebuilt.ARCHITECTURE:
            release = release_of(max(prebuilt.PACKAGES))
            say(f"Using the prebuilt Kubernetes {release.name}; KUBERNETES={DEFAULT_KUBERNETES} builds that version")
            _claim(topology, name, release, system_name, pod_network, source, node_traits)
        served = mirror.ensure(release, for_tests=bool(wanted))
        gateway = address(cluster.network, GATEWAY_HOST)
        more = cilium.ensure(served, gateway) if pod_network == CILIUM else {}
        more |= calico.ensure(served, gateway) if pod_network == CALICO else {}
        more |= addons.ensure(served, gateway) if with_addons else {}
        more |= redhat.ensure(images, release, f"http://{gateway}:{served.files_port}")
        return write(cluster, release, served, more)


def _images(system_name: str) -> dict[Debian, str]:
    return {debian: nodeimage.ensure(debian) for debian in SYSTEMS[system_name]}


def _claim(
    topology: Topology,
    name: str,
    release: Release,
    system_name: str,
    pod_network: str,
    source: str,
    node_traits: Sequence[traits.Trait] = (),
) -> None:
    """Record the cluster's settings, unless its name is in use with different ones."""
    state = {
        "topology": topology.name,
        "os": system_name,
        "kubernetes": release.kubernetes,
        "network": pod_network,
        **({"source": BUNDLE} if source == BUNDLE else {}),
    }
    known = _state(name)
    if names := ",".join(trait.name for trait in node_traits) or known.get("traits"):
        state["traits"] = names
        known |= {"traits": known.get("traits", "none")} if known else {}
    # The source is fixed once there is an inventory: nodes may have installed packages from it.
    fixed = {"source": known.get("source", MIRROR)} if (CLUSTERS / name / "inventory.ini").is_file() else {}
    if fixed:
        known |= fixed
        state |= fixed if source == AUTO else {"source": source}
    for what in ("topology", "os", "network", *fixed, *(["traits"] if names else [])):
        if known.get(what, state[what]) != state[what]:
            raise LabError(
                f"the cluster {name} already exists with {what} {known[what]}",
                f"`python -m lab down --name {name}`, or choose another --name",
            )
    write_file(CLUSTERS / name / _STATE_FILE, json.dumps(state))


def _choose_source(cluster: Cluster, release: Release, source: str) -> str:
    """Return where the cluster installs from. A node tries the public repositories: it may reach less than its host."""
    state = _state(cluster.name)
    if "source" in state or source == MIRROR:
        return state.get("source", MIRROR)
    with isolation.opened(networks.bridge(cluster.name), DESTINATIONS):
        node = nodes.container_name(cluster.name, cluster.topology.nodes[0].name)
        problem = unreachable(node, release) or (invalid_key(node, release) if source == AUTO else "")
    if problem and source == PUBLIC:
        raise LabError(problem, "Check this machine's internet access, or use --source mirror")
    if problem:
        say(f"Using the lab's mirror: {problem}")
        return MIRROR
    say("Using the official packages and images")
    write_file(CLUSTERS / cluster.name / _STATE_FILE, json.dumps({**state, "source": PUBLIC}))
    _configure(cluster)
    return PUBLIC


def is_public(name: str) -> bool:
    """Return whether a cluster uses the official packages and images."""
    return _state(name).get("source") == PUBLIC


def _start(topology: Topology, name: str, images: Mapping[Debian, str]) -> Cluster:
    """Start the nodes and wait for them."""
    with step(f"Start {len(topology.nodes)} nodes"):
        cluster = _create(topology, name, images)
        nodes.on_each(
            topology.nodes,
            lambda node: nodes.wait(nodes.container_name(name, node.name), cluster.address_of(node.name)),
        )
        _configure(cluster)
    return cluster


def _configure(cluster: Cluster) -> None:
    """Isolate the running nodes, and give them their traits."""
    states = nodes.states(cluster.name)
    containers = {node: nodes.container_name(cluster.name, node.name) for node in cluster.topology.nodes}
    running = {node: name for node, name in containers.items() if states.get(name) not in ("exited", "stopped")}
    allowed = _isolate(cluster, running)
    if cluster.traits:
        nodes.on_each(list(running), lambda node: trait_setup.apply(cluster, node, allowed))


def _isolate(cluster: Cluster, containers: Mapping[Node, str]) -> list[isolation.Destination]:
    """Limit the nodes to Debian's packages, name servers and their source, and return those. A bundle needs none."""
    running = list(containers)
    if _state(cluster.name).get("source") == BUNDLE:
        isolation.restrict(networks.bridge(cluster.name), [], dual_stack=cluster.topology.dual_stack)
        isolation.reject_input(networks.bridge(cluster.name), dual_stack=cluster.topology.dual_stack)
        nodes.on_each(running, lambda node: nodeimage.minimize(containers[node]))
        return []
    allowed = isolation.destinations(containers[running[0]])
    allowed += DESTINATIONS if is_public(cluster.name) else ()
    isolation.restrict(networks.bridge(cluster.name), allowed, dual_stack=cluster.topology.dual_stack)
    nodes.on_each(running, lambda node: isolation.pin_names(containers[node], allowed))
    return allowed


def _create(topology: Topology, name: str, images: Mapping[Debian, str]) -> Cluster:
    """Create the containers, and recreate those that a killed run left in an unusable state.

    Nodes that have all been up once may hold a cluster, and are never recreated.
    """
    for _ in range(_FRESH_STARTS):
        try:
            return _create_once(_planned(topology, name), images)
        except LabError as error:
            if (CLUSTERS / name / "inventory.ini").is_file():
                raise
            say(f"Recreating the nodes after an interrupted run: {error.seen}")
            nodes.remove(name, topology.nodes)
            networks.remove(name)
    return _create_once(_planned(topology, name), images)


def _planned(topology: Topology, name: str) -> Cluster:
    network, node_traits = networks.ensure(name, dual_stack=topology.dual_stack), _traits(name)
    has_second = {traits.SECOND_INTERFACE, traits.MANAGEMENT_NETWORK} & set(node_traits)
    return Cluster(name, topology, network, node_traits, networks.ensure_second(name) if has_second else None)


def _traits(name: str) -> tuple[traits.Trait, ...]:
    return traits.parse(_state(name).get("traits", ""))


def _create_once(cluster: Cluster, images: Mapping[Debian, str], only: Node | None = None) -> Cluster:
    states = nodes.states(cluster.name)
    systems = cluster.topology.systems(tuple(images))

    def create(node: Node) -> None:
        name = nodes.container_name(cluster.name, node.name)
        debian = systems[node.name]
        arguments = nodes.start_arguments(
            cluster.name,
            node,
            cluster.addresses_of(node),
            networks.network_name(cluster.name),
            images[debian],
            debian,
            sudo_password=cluster.topology.sudo_password,
        )
        nodes.ensure(arguments, name, states.get(name))

    nodes.on_each([only] if only else cluster.topology.nodes, create)
    return cluster


def down(name: str) -> None:
    """Remove a cluster's containers, network and directory, if they exist.

    The mirror's processes stop with the last cluster.
    """
    with locked(f"cluster-{name}"), step(f"Take cluster {name} down"):
        nodes.settle(name)
        known = _state(name)
        # Without its directory the topology is unknown. Leftover volumes would be reused by the next cluster.
        topologies = [TOPOLOGIES[known["topology"]]] if known else TOPOLOGIES.values()
        if known or shutil.which("podman"):  # on a new machine, a scenario runs this before `up` installs podman
            nodes.remove(name, list({node.name: node for one in topologies for node in one.nodes}.values()))
            networks.remove(name)
        shutil.rmtree(CLUSTERS / name, ignore_errors=True)
    mirror.stop_if_unused()


def status() -> None:
    """Print the mirror's and every cluster's state."""
    for server in (REGISTRY, FILE_SERVER):
        print(f"mirror {server.name:10} port {server.port()} {'answers' if server.alive() else 'is down'}")
    states = nodes.states()
    for folder in sorted(CLUSTERS.glob(f"*/{_STATE_FILE}")):
        name = folder.parent.name
        known = _state(name)
        print(f"\ncluster {name}: topology {known['topology']}, Kubernetes {known['kubernetes']}")
        network = networks.find(name)
        for node in TOPOLOGIES[known["topology"]].nodes:
            container = nodes.container_name(name, node.name)
            address = Cluster(name, TOPOLOGIES[known["topology"]], network).address_of(node.name) if network else "-"
            print(f"  {node.name:6} {address:15} {states.get(container, 'absent'):10} {' '.join(node.groups)}")


def load(name: str) -> Cluster:
    """Return a running cluster, or fail with the command that starts it."""
    known = _state(name)
    network = networks.find(name) if known else None
    if network is None:
        raise LabError(f"there is no cluster {name}", "Bring it up: python -m lab up --topology TOPOLOGY --name NAME")
    node_traits = _traits(name)
    second_network = networks.find(networks.second(name)) if node_traits else None
    return Cluster(name, TOPOLOGIES[known["topology"]], network, node_traits, second_network)


def inventory(name: str) -> Path:
    """Return the inventory's path."""
    path = load(name).inventory
    if not path.is_file():
        raise LabError(f"the cluster {name} has no inventory yet", "Run `python -m lab up` again: it did not finish")
    return path


def execute(name: str, node: str, arguments: Sequence[str]) -> NoReturn:
    """Replace this process with a command that runs as root in a node."""
    container = nodes.container_name(name, _known(load(name), node).name)
    terminal = ["--interactive"] + (["--tty"] if sys.stdin.isatty() and sys.stdout.isatty() else [])
    _become(command("exec", *terminal, container, *arguments))


def kubectl(name: str, arguments: Sequence[str]) -> NoReturn:
    """Replace this process with kubectl: the local one if it and the kubeconfig exist, or the first control plane's."""
    cluster = load(name)
    fetched = sorted(cluster.folder.glob("*.kubeconfig"))
    if fetched and not is_public(name):
        release = sources.release_of(_state(name)["kubernetes"])
        program = build.programs(sources.kubernetes(release)) / "kubectl"
        _become([str(program), f"--kubeconfig={fetched[0]}", *arguments])
    first = next(node for node in cluster.topology.nodes if CONTROL_PLANE in node.groups)
    if try_podman("exec", nodes.container_name(name, first.name), "test", "-e", _ADMIN_CONFIG).returncode != 0:
        fix = f"Build one: ansible-playbook -i {cluster.inventory} playbooks/cluster.yml"
        raise LabError(f"there is no Kubernetes on {first.name} yet", fix)
    execute(name, first.name, ["kubectl", f"--kubeconfig={_ADMIN_CONFIG}", *arguments])


def power(name: str, action: str, node: str) -> None:
    """Stop, kill, start, restart or replace a node."""
    cluster = load(name)
    container = nodes.container_name(name, _known(cluster, node).name)
    with step(f"{action.capitalize()} {node}"):
        if action == "replace":
            _replace(cluster, _known(cluster, node))
            return
        if action != "start":
            nodes.stop(container, kill=action == "kill")
        if action in ("start", "restart"):
            nodes.start(container, cluster.address_of(node))


def _replace(cluster: Cluster, node: Node) -> None:
    """Recreate a node with the same name and address, and empty disks."""
    with locked(f"cluster-{cluster.name}"):
        nodes.discard(cluster.name, [node])
        _create_once(cluster, _images(_state(cluster.name)["os"]), node)
    nodes.wait(nodes.container_name(cluster.name, node.name), cluster.address_of(node.name))
    _configure(cluster)


def _known(cluster: Cluster, node: str) -> Node:
    found = cluster.topology.node(node)
    if found is None:
        there = " ".join(known.name for known in cluster.topology.nodes)
        raise LabError(f"the cluster {cluster.name} has no node {node}", f"Its nodes are {there}")
    return found


def _state(name: str) -> dict[str, str]:
    return read_state(CLUSTERS / name / _STATE_FILE)


def _become(argv: Sequence[str]) -> NoReturn:
    """Replace this process with a command."""
    sys.stdout.flush()
    try:
        os.execvp(argv[0], list(argv))  # noqa: S606 - the command takes this process's place and exit status
    except FileNotFoundError as missing:
        raise LabError(f"`{argv[0]}` is not installed", INSTALL) from missing
