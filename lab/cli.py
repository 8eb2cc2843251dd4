# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab's command line."""

import argparse
import re
import sys
from collections.abc import Sequence

from lab import cluster, mirror, public, system, traits
from lab.debian import DEFAULT_SYSTEM, SYSTEMS
from lab.errors import LabError
from lab.progress import say
from lab.sources import CONTAINERD, CONTAINERD_BEFORE, DEFAULT_KUBERNETES, RELEASES, release_of
from lab.topology import TOPOLOGIES

_NAME = re.compile(r"[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?")
_POWER = ("stop", "kill", "start", "restart", "replace")


def split_command(argv: Sequence[str]) -> tuple[list[str], list[str]]:
    """Split at the first `--` into the lab's arguments and those that are passed on."""
    words = list(argv)
    if "--" not in words:
        return words, []
    cut = words.index("--")
    return words[:cut], words[cut + 1 :]


def parser() -> argparse.ArgumentParser:
    """Return the parser of everything before `--`."""
    top = argparse.ArgumentParser(prog="python -m lab", description="Real Kubernetes on one machine.")
    verbs = top.add_subparsers(dest="verb", required=True, metavar="COMMAND")
    up = _verb(verbs, "up", "bring nodes, mirror and inventory up; safe to run again")
    _add_kubernetes(up, public.AUTO)
    up.add_argument("--os", choices=sorted(SYSTEMS), default=DEFAULT_SYSTEM, help="the nodes' operating system")
    up.add_argument("--network", choices=cluster.POD_NETWORKS, default=cluster.FLANNEL, help="the pod network")
    up.add_argument("--addons", action="store_true", help="all add-ons of the collection")
    about = "where packages and images come from; auto: the public repositories if nodes reach them, else the mirror"
    up.add_argument("--source", choices=public.SOURCES, default=public.MIRROR, help=about)
    about = f"how the nodes differ from plain ones, separated by commas: {', '.join([*traits.GROUPS, *traits.ALL])}"
    up.add_argument("--traits", default="", help=about)
    _verb(verbs, "down", "remove a cluster's nodes and network; the mirror and the build cache are kept")
    _verb(verbs, "inventory", "print the path of the inventory")
    _verb(verbs, "kubectl", "run kubectl on the cluster: kubectl --topology ha -- get nodes")
    execute = _verb(verbs, "exec", "run a command in a node as root: exec --topology ha cp1 -- uptime")
    execute.add_argument("node")
    power = _verb(verbs, "node", "stop, kill, start, restart or replace a node")
    power.add_argument("action", choices=_POWER)
    power.add_argument("node")
    fill = verbs.add_parser("mirror", help="build a Kubernetes release and add it to the mirror")
    _add_kubernetes(fill)
    fill.add_argument(
        "--containerd", choices=(CONTAINERD, CONTAINERD_BEFORE), default=CONTAINERD, help="which containerd to add"
    )
    verbs.add_parser("status", help="list the mirror, clusters, nodes and addresses")
    return top


def _verb(verbs: argparse._SubParsersAction[argparse.ArgumentParser], name: str, about: str) -> argparse.ArgumentParser:
    verb = verbs.add_parser(name, help=about)
    verb.add_argument("--topology", choices=sorted(TOPOLOGIES), default="", help="which machines")
    verb.add_argument("--name", default="", help="the cluster's name (default: the topology's)")
    return verb


def _add_kubernetes(verb: argparse.ArgumentParser, *more: str) -> None:
    verb.add_argument(
        "--kubernetes", choices=[*RELEASES, "before", *more], default=DEFAULT_KUBERNETES, help="which version"
    )


def cluster_name(options: argparse.Namespace) -> str:
    """Return --name, which defaults to the topology's name."""
    name: str = options.name or options.topology
    if not name:
        raise LabError("which cluster?", "Give --topology, or the --name it was brought up with")
    if not _NAME.fullmatch(name):
        raise LabError(f"{name!r} cannot be a cluster's name", "Use up to 32 lower-case letters, digits and hyphens")
    return name


def dispatch(options: argparse.Namespace, passed_on: Sequence[str]) -> None:
    """Run the subcommand."""
    if options.verb == "status":
        cluster.status()
    elif options.verb == "mirror":
        system.ensure()
        mirror.ensure(release_of(options.kubernetes), options.containerd)
    elif options.verb == "up":
        if not options.topology:
            raise LabError("which machines?", f"Give --topology, one of {' '.join(TOPOLOGIES)}")
        name = cluster_name(options)
        release = None if options.kubernetes == public.AUTO else release_of(options.kubernetes)
        topology = TOPOLOGIES[options.topology]
        choices = (options.os, options.network, options.addons, options.source, traits.parse(options.traits))
        print(cluster.up(topology, name, release, *choices))
    else:
        _on_cluster(options, cluster_name(options), passed_on)


def _on_cluster(options: argparse.Namespace, name: str, passed_on: Sequence[str]) -> None:
    if options.verb == "down":
        cluster.down(name)
    elif options.verb == "inventory":
        print(cluster.inventory(name))
    elif options.verb == "kubectl":
        cluster.kubectl(name, passed_on)
    elif options.verb == "node":
        cluster.power(name, options.action, options.node)
    elif not passed_on:
        raise LabError("no command to run", f"python -m lab exec --name {name} {options.node} -- COMMAND")
    else:
        cluster.execute(name, options.node, passed_on)


def main(argv: Sequence[str]) -> int:
    """Run the command; return its exit status."""
    ours, passed_on = split_command(argv)
    options = parser().parse_args(ours)
    try:
        dispatch(options, passed_on)
    except LabError as error:
        say(f"error: {error.seen}")
        say(f"what to do: {error.fix}")
        return 1
    except KeyboardInterrupt:
        print(file=sys.stderr)
        say("interrupted; run the same command again to resume")
        return 130
    return 0
