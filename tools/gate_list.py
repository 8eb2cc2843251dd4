"""The gates as data: what each proves, its command and the longest it may take."""

from __future__ import annotations

import sys
from dataclasses import dataclass

from tools.collection_link import LINK, ROOT

PYTHON = sys.executable

#: Molecule scenarios of `make test`, in the order in which they run; each builds, checks and removes its own cluster.
SCENARIOS = {
    "default": ("a highly available cluster builds, survives the loss of nodes, and a second run changes nothing", 30),
    "single_node": ("one machine becomes a cluster, and works again after all of its certificates have ended", 15),
    "check_mode": ("a check run predicts what the real run changes, and changes nothing itself", 20),
    "local_load_balancer": ("three control planes without load balancer hosts survive the loss of one", 20),
    "external_etcd": ("a cluster whose etcd has hosts of its own is built, backed up and rolled back", 20),
    "reset": ("a cluster is taken apart, leaves nothing behind, and is built again; its worker joins by hand", 15),
}

#: Those of `make test-long`.
LONG = {
    "bad_changes": ("a wrong change costs one host at most and is rolled back; dead workers and --limit work", 45),
    "debian13": ("Debian 13 and 12 make a cluster with IPv4 and IPv6, and leave nothing of it, not even packages", 15),
    "addons": ("each add-on does its work after an upgrade of Kubernetes, and goes without the data of users", 45),
    "cilium": ("Cilium enforces policies, serves while Kubernetes is upgraded, and leaves nothing after a reset", 45),
    "etcd_recovery": (
        "etcd on hosts of its own is upgraded, loses and replaces members, and comes back from a backup",
        30,
    ),
    "control_plane_recovery": (
        "a lost control plane is replaced, and a backup brings a cluster back that lost all of them",
        30,
    ),
    "life": (
        "a cluster is upgraded, grows, loses a control plane, has it replaced, shrinks and ends, while it serves",
        90,
    ),
    "check": ("check.yml names the cause of each of forty faults in its first line, and is silent between them", 60),
    "grow": (
        "one control plane becomes three behind load balancers, and their address moves, while clients read and write",
        40,
    ),
    "lost_data": ("control planes lose etcd's data, nobody notices, and cluster.yml brings them back", 40),
    "lost_data_external": ("members of external etcd lose their data, and never vote without them", 30),
    "failed_upgrade": ("kubeadm leaves etcd down in an upgrade, and upgrade.yml's snapshot brings it back", 40),
    "released": ("a cluster and a backup of the first release work with today's playbooks", 40),
    "take_over": ("a cluster made as the official instructions say is taken over, upgraded and made smaller", 40),
    "take_over_ha": ("three control planes that an administrator's script built are taken over while they serve", 30),
    "take_over_external": ("a control plane with etcd of kubeadm's phases on other hosts is taken over", 30),
    "resume": ("a run that was killed is finished by the next one", 30),
}

#: Those on virtual machines, which begin with their group.
MACHINES = {
    "vagrant_single": ("vm", "a virtual machine becomes a cluster, and is one again after it was restarted", 75),
    "vagrant_pair": ("vm", "haproxy and etcd serve a cluster from a virtual machine, also after it was restarted", 90),
    "vagrant_ha": ("vm-ha", "virtual machines become a highly available cluster, and are one again afterwards", 60),
}

#: Groups that `make test` leaves out: they run when they are named.
ASKED_FOR = ("long", "newest", "vm", "vm-ha")


@dataclass(frozen=True)
class Gate:
    """One check: `minutes` is the limit of one attempt; an expensive one starts only if every cheap one passed."""

    name: str
    group: str
    proves: str
    argv: tuple[str, ...]
    minutes: float
    expensive: bool = False
    environment: tuple[tuple[str, str], ...] = ()
    attempts: int = 1


def _scenario(name: str, group: str, proves: str, minutes: float, attempts: int = 2) -> Gate:
    """Return the gate of a molecule scenario."""
    return Gate(
        f"molecule-{name}",
        group,
        proves,
        ("molecule", "test", "--scenario-name", name),
        minutes,
        expensive=True,
        environment=(("MOLECULE_COMMAND_BORDERS", "false"),),
        attempts=attempts,
    )


# mypy keeps wrong answers about files that come and go, so its cache is not used. It needs one name for
# a module, so plugins are named through the link, the rest through the clone.
_TYPED = (str(LINK.relative_to(ROOT) / "plugins"), "lab", "tools", "tests/support", "tests/clusters", "bench")
_UNIT = (PYTHON, "-m", "pytest", "tests/unit", "-q", "--numprocesses=logical", "--maxprocesses=8", "--dist=loadfile")

GATES: tuple[Gate, ...] = (
    Gate("ruff-format", "lint", "Python is laid out alike", ("ruff", "format", "--check", "--diff", "."), 2),
    Gate("ruff-check", "lint", "Python has no known bad habits", ("ruff", "check", "."), 2),
    Gate("yamllint", "lint", "YAML is laid out alike", ("yamllint", "--strict", "."), 2),
    Gate("mypy", "lint", "types hold, strictly", ("mypy", "--no-incremental", *_TYPED), 5),
    Gate("ansible-lint", "lint", "Ansible content meets the production profile", ("ansible-lint", "--nocolor"), 8),
    Gate("unit", "unit", "everything pure gives known answers", _UNIT, 20),
    Gate("artefact", "artefact", "the collection builds, installs and is found", (PYTHON, "-m", "tools.artefact"), 3),
    Gate("sanity", "sanity", "plugins meet Ansible's own conventions", (PYTHON, "-m", "tools.sanity"), 12),
    Gate(
        "lab-mirror",
        "lab",
        "Kubernetes and all it needs is built and served like a site's mirror",
        (PYTHON, "-m", "lab", "mirror"),
        45,
        expensive=True,
    ),
    Gate(
        "etcd",
        "integration",
        "the quorum rule and the change of members hold on real etcd",
        (PYTHON, "-m", "pytest", "tests/etcd", "-q", "-s"),
        8,
        expensive=True,
    ),
    *(_scenario(name, "molecule", *about) for name, about in SCENARIOS.items()),
    Gate(
        "controller",
        "long",
        "the newest Ansible that is supported runs the collection, announces no end, and builds a cluster",
        (PYTHON, "-m", "pytest", "tests/controller", "-q", "-s"),
        20,
        expensive=True,
        attempts=2,
    ),
    *(_scenario(name, "long", *about) for name, about in LONG.items()),
    Gate(
        "releases",
        "long",
        "the inventory is checked against what Kubernetes' own code takes",
        (PYTHON, "-m", "tools.release"),
        60,
        expensive=True,
    ),
    Gate("newest", "newest", "the newest version of every tool breaks nothing", (PYTHON, "-m", "tools.newest"), 45),
    *(_scenario(name, *about, attempts=1) for name, about in MACHINES.items()),
)

GROUPS = tuple(dict.fromkeys(gate.group for gate in GATES))
