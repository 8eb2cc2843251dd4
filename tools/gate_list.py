"""The test stages, called gates: what each proves, its command and its timeout."""

import sys
from dataclasses import dataclass

from tools.collection_link import LINK, ROOT

PYTHON = sys.executable

#: Molecule scenarios of `make test-clusters`, in order; each builds, checks and removes its own cluster.
#: CI has 70 minutes on a new machine, including the build, so further scenarios belong in `LONG`.
SCENARIOS = {
    "default": ("a highly available cluster builds, survives the loss of nodes, and a second run changes nothing", 30),
    "external_etcd": ("external etcd rolls back a wrong setting, and its cluster is backed up, restored and reset", 30),
}

#: Scenarios of `make test-long`.
LONG = {
    "single_node": ("one machine restores a namespace, renews expired certificates, and is hardened", 30),
    "check_mode": ("check mode predicts what the real run changes, and changes nothing itself", 20),
    "local_load_balancer": ("three control planes without load balancer hosts survive the loss of one", 30),
    "compact": (
        "three machines keep their addresses; the VIP's holder is maintained, patched, killed and replaced",
        50,
    ),
    "own_load_balancer": ("a cluster works behind your own load balancer, and is restored on other IP addresses", 40),
    "reset": ("a cluster is reset, leaves nothing behind, and is built again; a worker joins manually", 15),
    "bad_changes": ("a wrong change costs one host at most and is rolled back; dead workers and --limit work", 75),
    "nodes": ("runtimes, kubelet settings of single nodes and graceful shutdown survive upgrade and restore", 30),
    "hardened": ("an HA cluster is hardened under load, and stays so through replacement, upgrade and restore", 75),
    "hardened_changes": ("control plane files are reloaded and rolled back, and hardening is turned off again", 30),
    "hardened_addons": ("Cilium and all add-ons work in a new cluster with the hardening profile", 60),
    "rotate": ("all keys of an HA cluster are rotated under load, although the run is killed in each stage", 75),
    "rotate_external": ("the CA of external etcd and the encryption key are rotated under load", 50),
    "rotate_single": ("a rotation is abandoned, another moves to intermediate CAs, and a restore undoes it", 45),
    "docker": ("a cluster runs on Docker Engine, a node moves to containerd, and other containers survive", 30),
    "docker_take_over": ("a kubeadm cluster on cri-dockerd is adopted, patched and upgraded", 30),
    "air_gap": ("hosts that reach only each other are installed, restored and upgraded from bundles", 40),
    "take_over_kubespray_old": ("an imitation of kubespray 2.28 with kubeadm's etcd is adopted", 30),
    "outdated": ("a manually built 1.31 is adopted from a list of machines, and its containerd is handed over", 90),
    "route": ("an adopted cluster crosses two minor versions with one command, which is killed and resumed", 45),
    "debian13": ("Debian 13 and 12 form a dual-stack cluster, move to a private registry, and are purged", 25),
    "rpm": ("stand-ins for Red Hat hosts are built, upgraded and reset with real dnf", 30),
    "addons": ("add-ons survive an upgrade, their removal keeps users' data, and a worker is cloned and promoted", 55),
    "calico": ("dual-stack Calico enforces policies, serves during an upgrade, and leaves nothing after a reset", 30),
    "cilium": ("Cilium enforces policies, serves while Kubernetes is upgraded, and leaves nothing after a reset", 45),
    "etcd_recovery": (
        "external etcd is upgraded, loses and replaces members, and is restored from a backup",
        60,
    ),
    "etcd_removal": ("a namespace is restored, and the documented commands remove external etcd members", 40),
    "neglect": (
        "certificates are renewed without a playbook, and the cluster returns after they expired while it was off",
        45,
    ),
    "expired_external": ("a cluster with external etcd recovers after all its certificates have expired", 30),
    "control_plane_recovery": (
        "a lost control plane is replaced, and a backup restores a cluster that lost all of them",
        50,
    ),
    "life": (
        "a cluster is upgraded, grows, loses a control plane, has it replaced, shrinks and is reset, under load",
        90,
    ),
    "check": (
        "check.yml names the cause of each of forty faults in its first line, and reports nothing between them",
        75,
    ),
    "grow": (
        "one control plane becomes three behind load balancers, and the virtual IP changes, under load",
        40,
    ),
    "database": ("PostgreSQL on local volumes loses no insert in an upgrade, reboots, a rotation and repairs", 90),
    "defrag": ("a full etcd accepts writes again after defrag.yml, and Prometheus scrapes all components", 30),
    "defrag_external": ("a full external etcd is recovered, and Prometheus scrapes it", 30),
    "patch": ("all hosts are patched and rebooted under load, and every playbook runs the user's hooks", 50),
    "in_use": ("with applications, webhooks and quotas, each operation succeeds or stops before harm", 50),
    "lost_data": ("control planes lose etcd's data, clients do not notice, and cluster.yml repairs them", 40),
    "lost_data_external": ("external etcd members lose their data, and never vote without it", 30),
    "batches": ("nine workers are patched and upgraded in automatic batches, with a canary and a deadline", 50),
    "failed_upgrade": ("an upgrade that leaves etcd down, or fails because of a setting, has a way out", 70),
    "firewalls": ("a cluster works behind firewalld and ufw, and a reset leaves their rules as before", 30),
    "dns": ("DNS settings survive an upgrade, and a cloud controller from kube_manifests initializes nodes", 30),
    "trial": ("an upgrade is tried, rolled back and committed under load, and loses no write", 45),
    "versions": ("every supported minor runs, a patch upgrade is undone, and a bad kubelet is rolled back", 90),
    "tutorial": ("the commands of the tutorial work with the installed archive", 30),
    "workflows": ("make native and make upstream work against the stand-in for the public repositories", 40),
    "public": ("make lab and the quick start work with the default URLs, for which the mirror stands in", 30),
    "released": ("a cluster, a backup and a bundle of the last release still work, and move to the new defaults", 50),
    "take_over": ("a cluster built by kubeadm's instructions is adopted, upgraded and scaled down", 40),
    "take_over_ha": ("manually built HA clusters are adopted under load; one with kube-vip is also restored", 100),
    "take_over_external": ("a control plane with external etcd from kubeadm's phases is adopted", 30),
    "take_over_kubespray": ("a kubespray cluster is adopted under load, upgraded, scaled, patched and restored", 75),
    "take_over_kubespray_external": ("a kubespray cluster with a dedicated etcd host is adopted", 30),
    "resume": ("a run that was killed is finished by the next one", 30),
}

#: Scenarios on virtual machines. The first field is the group.
MACHINES = {
    "vagrant_single": ("vm", "a virtual machine becomes a cluster, which survives a reboot and memory pressure", 75),
    "vagrant_ipvs": ("vm", "a virtual machine runs kube-proxy in ipvs mode, and migrates to nftables", 45),
    "vagrant_worker": ("vm", "patch.yml drains a virtual machine and reboots it into a new kernel", 60),
    "vagrant_lab": ("vm", "make lab works on a machine with cgroup v2 and swap, and without Go", 75),
    "vagrant_pair": ("vm", "haproxy and etcd serve a cluster from a virtual machine, also after a reboot", 90),
    "vagrant_ha": ("vm-ha", "virtual machines become a highly available cluster, which survives a reboot", 60),
}

#: Scenarios that need files which the lab cannot build -> the `module:function` that gets them (lab/supplied.py).
SUPPLIED: dict[str, str] = {
    "calico": "lab.calico:release",
    "docker": "lab.docker:archives",
    "docker_take_over": "lab.docker:archives",
}

#: The gates of `make test-release`. Together they run every playbook.
RELEASE = (
    "dead-ends-deep",
    "control-plane",
    "molecule-life",
    "molecule-bad_changes",
    "molecule-control_plane_recovery",
    "molecule-route",
    "molecule-compact",
    "molecule-air_gap",
    "molecule-single_node",
    "molecule-rotate_single",
    "molecule-defrag",
    "molecule-public",
    "molecule-database",
    "molecule-neglect",
    "molecule-released",
    "molecule-take_over_ha",
)

#: The groups of `make test` and of `make test-clusters`. Other groups run only when they are named.
LEVELS = {"quick": ("lint", "unit"), "clusters": ("artefact", "sanity", "lab", "integration", "molecule")}


@dataclass(frozen=True)
class Gate:
    """A test stage. `minutes` is the timeout per attempt. Expensive stages start only if all cheap ones passed."""

    name: str
    group: str
    proves: str
    argv: tuple[str, ...]
    minutes: float
    expensive: bool = False
    environment: tuple[tuple[str, str], ...] = ()
    attempts: int = 1
    supplier: str = ""
    background: bool = False  # the following gates start without waiting for this one
    inputs: tuple[str, ...] = ()  # Git pathspecs of all files that a linter checks or reads; if empty, it always runs


def _linter(name: str, proves: str, argv: tuple[str, ...], minutes: float, inputs: tuple[str, ...] = ()) -> Gate:
    """Return the gate of a linter. They mostly use one core, so they run next to the unit tests."""
    return Gate(name, "lint", proves, argv, minutes, background=True, inputs=inputs)


def _scenario(name: str, group: str, proves: str, minutes: float, attempts: int = 2) -> Gate:
    """Return the gate of a molecule scenario."""
    return Gate(
        f"molecule-{name}",
        group,
        proves,
        # molecule finds that file only in a Git checkout. Without it, a scenario does nothing, and passes.
        ("molecule", "--base-config", ".config/molecule/config.yml", "test", "--scenario-name", name),
        minutes,
        expensive=True,
        environment=(("MOLECULE_COMMAND_BORDERS", "false"),),
        attempts=attempts,
        supplier=SUPPLIED.get(name, ""),
    )


# mypy's cache goes stale when files are added or removed, so it is disabled. Each module needs a unique name,
# so plugins are checked through the collection link, and the rest through the clone.
_TYPED = (str(LINK.relative_to(ROOT) / "plugins"), "lab", "tools", "bench")
UNIT_TESTS = (
    *("-m", "pytest", "tests/unit", "-q", "--numprocesses=logical", "--maxprocesses=8"),
    *("--dist=loadfile", "--no-loadscope-reorder"),  # tests/unit/conftest.py sets the order
    *("-Werror::DeprecationWarning", "-Wignore:This process (pid=:DeprecationWarning"),  # xdist's threads, in a fork
)

GATES: tuple[Gate, ...] = (
    _linter("ruff-format", "Python is formatted", ("ruff", "format", "--check", "--diff", "."), 2),
    _linter("ruff-check", "Python passes the linter", ("ruff", "check", "."), 2),
    _linter("yamllint", "YAML passes the linter", ("yamllint", "--strict", "."), 2, inputs=(":!*.md", ":!*.py")),
    _linter(
        "mypy",
        "Python passes strict type checking",
        ("mypy", "--no-incremental", *_TYPED),
        5,
        inputs=(":!*.md", ":!*.yml"),
    ),
    _linter(
        "ansible-lint",
        "Ansible content meets the production profile",
        ("ansible-lint", "--nocolor"),
        15,
        inputs=(":!docs/", ":!tests/*.py"),  # .ansible-lint excludes these
    ),
    Gate("unit", "unit", "the unit tests pass", (PYTHON, *UNIT_TESTS), 55),
    Gate(
        "dead-ends",
        "unit",
        "from every simulated state, the printed advice leads to a healthy cluster",
        (PYTHON, "-m", "pytest", "tests/dead_ends", "-qrfP", "--numprocesses=3", "--dist=loadgroup"),
        15,
    ),
    Gate(
        "faults-sample",
        "unit",
        "runs with a seeded sample of injected faults stop, unlock, and report the truth",
        (PYTHON, "-m", "pytest", "tests/faults", "-qrfsP", "-k", "not every_fault", "--numprocesses=2"),
        5,
    ),
    Gate("artefact", "artefact", "the collection builds, installs and is found", (PYTHON, "-m", "tools.artefact"), 3),
    Gate(
        "lab-mirror",
        "lab",
        "Kubernetes and its dependencies are built and served from a local mirror",
        (PYTHON, "-m", "lab", "mirror"),
        45,
        expensive=True,
    ),
    Gate(
        "lab-isolation",
        "lab",
        "the lab's routing rules confine its nodes",
        (PYTHON, "-m", "pytest", "tests/lab/test_isolation.py", "-q"),
        2,
        expensive=True,
    ),
    Gate(
        "lab-image-import",
        "lab",
        "a real containerd resolves and pins the images of a bundle",
        (PYTHON, "-m", "pytest", "tests/lab/test_image_import.py", "-q"),
        4,
        expensive=True,
    ),
    # It uses the CPU while the next gate waits for etcd's elections and timeouts.
    Gate(
        "sanity",
        "sanity",
        "plugins meet Ansible's own conventions",
        (PYTHON, "-m", "tools.sanity"),
        20,
        expensive=True,
        background=True,
    ),
    Gate(
        "etcd",
        "integration",
        "the quorum rule and membership changes work on real etcd",
        (PYTHON, "-m", "pytest", "tests/etcd", "-q", "-s"),
        20,  # it may have to build three versions of etcd
        expensive=True,
    ),
    *(_scenario(name, "molecule", *about) for name, about in SCENARIOS.items()),
    Gate(
        "control-plane",
        "long",
        "personal kubeconfigs, scheduled renewals and restores of namespaces work with real control plane binaries",
        (PYTHON, "-m", "pytest", "tests/control_plane", "-q"),
        15,
        expensive=True,
    ),
    Gate(
        "registries",
        "long",
        "containerd, kubeadm and downloads.yml log in to real registries",
        (PYTHON, "-m", "pytest", "tests/registries", "-q"),
        10,
        expensive=True,
    ),
    Gate(
        "bundle",
        "long",
        "bundle.yml verifies and packs with real skopeo, apt, rpm and pip, and its file installs a controller",
        (PYTHON, "-m", "pytest", "tests/bundle", "-q"),
        10,
        expensive=True,
    ),
    Gate(
        "dnf",
        "long",
        "packages are installed, held, patched and removed with real dnf; gpgv, sqv and rpm accept renewed keys",
        (PYTHON, "-m", "pytest", "tests/dnf", "-q"),
        20,
        expensive=True,
    ),
    Gate(
        "traits",
        "long",
        "with any two traits of ordinary hosts, a cluster is built, rebooted, checked, backed up and reset",
        (PYTHON, "-m", "pytest", "tests/traits/test_traits.py", "-v", "--durations=0"),
        60,
        expensive=True,
    ),
    Gate(
        "ubuntu",
        "long",
        "on a stand-in for Ubuntu, a cluster is built, upgraded and patched, and survives automatic updates",
        (PYTHON, "-m", "pytest", "tests/traits/test_ubuntu.py", "-xsv", "--durations=0"),
        45,
        expensive=True,
    ),
    Gate(
        "faults",
        "long",
        "after a fault at any module call, a run stops, unlocks, and reports the truth",
        (PYTHON, "-m", "pytest", "tests/faults", "-qrfsP", "-k", "every_fault", "--numprocesses=logical"),
        120,
    ),
    Gate(
        "dead-ends-deep",
        "long",
        "the printed advice also leads to a healthy cluster after any three events",
        (PYTHON, "-m", "pytest", "tests/dead_ends", "-qrfP", "--numprocesses=3", "-k", "no_dead_end and (any or flag)"),
        30,
        environment=(("DEAD_ENDS_DEPTH", "3"),),
    ),
    Gate("python39", "long", "the modules' tests pass on Python 3.9", (PYTHON, "-m", "tools.python39"), 15),
    *(_scenario(name, "long", *about) for name, about in LONG.items()),
    Gate(
        "releases",
        "long",
        "the tables of settings match Kubernetes' source",
        (PYTHON, "-m", "tools.release"),
        120,
        expensive=True,
    ),
    # Its tests get their second attempts one by one.
    _scenario("conformance", "conformance", "a hardened HA cluster passes Kubernetes' own tests", 180, attempts=1),
    Gate("newest", "newest", "the newest version of every tool breaks nothing", (PYTHON, "-m", "tools.newest"), 45),
    *(_scenario(name, *about, attempts=1) for name, about in MACHINES.items()),
    Gate(
        "lab-disk",
        "vm",
        "the disk image of a virtual machine has a root and a swap partition",
        (PYTHON, "-m", "pytest", "tests/lab/test_disk.py", "-q"),
        2,
        expensive=True,
    ),
)

GROUPS = tuple(dict.fromkeys(gate.group for gate in GATES))
