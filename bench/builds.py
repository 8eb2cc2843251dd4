# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The two ways to build the same cluster, and later runs on it, each measured from outside."""

import json
import os
import shlex
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from statistics import median
from typing import Any

from lab.images import FLANNEL_CNI_PLUGIN_IMAGE, FLANNEL_IMAGE
from lab.sources import CONTAINERD
from tests.support.hosts.inventory import Inventory, node_ip, tool
from tests.support.hosts.nodes import ROOT
from tests.support.runs.pace import empty_plays

BUILD_TIMEOUT = 900.0  # seconds for one build
CLUSTER = ROOT / "playbooks" / "cluster.yml"
FLANNEL = ROOT / "bench" / "kube-flannel.yml"
PROC_STAT = Path("/proc/stat")
PLANNING_STEPS = ("inventory", "hosts", "unlock")
SETTINGS: dict[str, dict[str, object]] = {
    "etcd": {
        "kube_cluster_configuration": {"etcd": {"local": {"extraArgs": [{"name": "log-level", "value": "warn"}]}}}
    },
    "the API server": {"kube_apiserver_extra_args": [{"name": "event-ttl", "value": "2h"}]},
}


@dataclass(frozen=True)
class Cost:
    """The cost of one build: wall time, CPU-seconds of the whole machine, and the callback's counters."""

    seconds: float
    counted: dict[str, Any] = field(default_factory=dict)
    cpu_seconds: float = 0.0

    @property
    def round_trips(self) -> float:
        """Round trips of the busiest host."""
        return float(max(self.counted.get("round_trips", {"": 0}).values()))

    @property
    def cpu_per_host(self) -> float:
        """CPU-seconds of the controller for each host."""
        return float(self.counted.get("controller_cpu_seconds_per_host", 0.0))

    @property
    def changed(self) -> int:
        """Changes on all hosts together."""
        return sum(self.counted.get("changed", {}).values())


class BuildError(Exception):
    """A build failed. The message has the tail of its output."""


def by_playbook(
    inventory: Path, folder: Path, name: str, *arguments: str, playbook: Path = CLUSTER, collections: Path | None = None
) -> Cost:
    """Run a playbook, as `make lab` does, and read what its callback counted."""
    counts = folder / f"{name}.json"
    environment = dict(
        os.environ,
        ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"),
        ANSIBLE_CALLBACKS_ENABLED="quorum.kubernetes.cost",
        QUORUM_COST_FILE=str(counts),
    )
    if collections:
        environment["ANSIBLE_COLLECTIONS_PATH"] = str(collections)
    command = [tool("ansible-playbook"), "-i", str(inventory), str(playbook), *arguments]
    cost = _timed(command, environment, folder / f"{name}.log")
    return replace(cost, counted=json.loads(counts.read_text(encoding="utf-8")))


def by_empty_tasks(inventory: Path, folder: Path, name: str, run: Cost) -> Cost:
    """Measure the cost of a run's round trips alone."""
    playbook = _write(folder / f"{name}.yml", json.dumps(empty_plays(run.counted["round_trips"])))
    return by_playbook(inventory, folder, name, playbook=playbook)


def by_planning_only(inventory: Path, folder: Path, name: str) -> Cost:
    """Measure the fixed cost of a run: validation, facts, plan and lock."""
    steps = [{"import_playbook": str(CLUSTER.parent / "steps" / f"{step}.yml")} for step in PLANNING_STEPS]
    return by_playbook(inventory, folder, name, playbook=_write(folder / f"{name}.yml", json.dumps(steps)))


def changed_settings(inventory: Inventory, folder: Path, unchanged: Cost) -> Iterator[str]:
    """Apply each setting in turn, and report its time beyond a run without changes."""
    variables: dict[str, object] = {}
    planes = [host.name for host in inventory.control_planes]
    for number, (component, setting) in enumerate(SETTINGS.items()):
        variables |= setting
        run = by_playbook(inventory.path, folder, f"setting-{number}", f"--extra-vars={json.dumps(variables)}")
        if not all(map(run.counted["changed"].get, planes)):
            raise BuildError(f"a new argument of {component} did not change every control plane")
        each = (run.seconds - unchanged.seconds) / len(planes)
        yield f"a new argument of {component}: {each:.0f} s a control plane, {run.seconds:.0f} s for the whole run"


def by_script(inventory: Inventory, folder: Path, name: str, images: dict[str, list[str]]) -> Cost:
    """Build with the administrator's script."""
    settings = write_settings(inventory, folder, images)
    command = ["bash", str(ROOT / "bench" / "administrator.sh"), str(settings)]
    return _timed(command, dict(os.environ), folder / f"{name}.log")


def machine_cpu_seconds() -> float:
    """Return the busy time of all CPUs since boot (proc_stat(5)), including the controller and the nodes.

    Idle, I/O wait and steal time are excluded. Guest time is already part of user time.
    """
    user, nice, system, _idle, _iowait, irq, softirq = map(int, PROC_STAT.read_text(encoding="utf-8").split()[1:8])
    return (user + nice + system + irq + softirq) / os.sysconf("SC_CLK_TCK")


def _timed(command: list[str], environment: dict[str, str], log: Path) -> Cost:
    begin, cpu_before = time.monotonic(), machine_cpu_seconds()
    with log.open("w", encoding="utf-8") as output:
        done = subprocess.run(
            command, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT,
            timeout=BUILD_TIMEOUT, check=False,
        )  # fmt: skip
    cost = Cost(time.monotonic() - begin, cpu_seconds=machine_cpu_seconds() - cpu_before)
    if done.returncode:
        tail = log.read_text(encoding="utf-8", errors="replace")[-2000:]
        raise BuildError(f"{' '.join(command[:3])}: exit status {done.returncode}: {tail}")
    return cost


def write_settings(inventory: Inventory, folder: Path, images: dict[str, list[str]]) -> Path:
    """Write what the script reads: shell variables, kubeadm's configuration, and flannel's manifest."""
    variable = inventory.variable
    minor = ".".join(str(variable("kube_version")).split(".")[:2])
    containerd = variable("kube_containerd_repository")
    suite = containerd["suite"].replace("{codename}", "$VERSION_CODENAME")  # expanded by the host's shell
    runtime = variable("kube_containerd_config", {}).get("plugins", {}).get("io.containerd.cri.v1.runtime", {})
    first = inventory.control_planes[0]
    values: dict[str, str | list[str]] = {
        "WORK": str(folder),
        "SSH_ARGS": [*shlex.split(first.ssh_args), "-i", first.key, "-l", first.user],
        "LOAD_BALANCERS": [node_ip(host) for host in inventory.load_balancers],
        "CONTROL_PLANES": [node_ip(host) for host in inventory.control_planes],
        "WORKERS": [node_ip(host) for host in inventory.group("kube_node")],
        "VIP": variable("kube_api_vip"),
        "KUBE_VERSION": str(variable("kube_version")),
        "PACKAGE_REPOSITORY": variable("kube_package_repository").replace("{minor}", minor),
        "PACKAGE_KEY_URL": variable("kube_package_key_url"),
        "CONTAINERD_REPOSITORY": f"{containerd['url']} {suite} {' '.join(containerd['components'])}",
        "CONTAINERD_KEY_URL": variable("kube_containerd_key_url"),
        "CONTAINERD_VERSION": variable("kube_containerd_version", f"{CONTAINERD}-*"),
        "RESTRICT_OOM_SCORE_ADJ": json.dumps(runtime.get("restrict_oom_score_adj", False)),
        "STATS_COLLECT_PERIOD": runtime.get("stats_collect_period", ""),
        "SANDBOX_IMAGE": next(image for image in images["worker"] if "/pause:" in image),
        "CONTROL_PLANE_IMAGES": " ".join(images["control_plane"]),
        "WORKER_IMAGES": " ".join(images["worker"]),
        "IGNORED": ",".join(variable("kube_ignore_preflight_errors", [])),
        "KUBEADM_CONFIGURATION": str(_write(folder / "kubeadm.yml", kubeadm_configuration(inventory))),
        "FLANNEL_MANIFEST": str(_write(folder / "kube-flannel.yml", flannel_manifest(inventory))),
    }
    lines = [f"{name}={_shell(value)}" for name, value in values.items()]
    mirrors = {registry: urls[0] for registry, urls in variable("kube_registry_mirrors", {}).items()}
    lines += ["declare -A MIRRORS=("]
    lines += [f"  [{shlex.quote(registry)}]={shlex.quote(url)}" for registry, url in mirrors.items()] + [")"]
    return _write(folder / "settings.sh", "\n".join(lines) + "\n")


def kubeadm_configuration(inventory: Inventory) -> str:
    """The kubeadm configuration as JSON, which is valid YAML."""
    variable = inventory.variable
    first = inventory.control_planes[0]
    documents: list[dict[str, Any]] = [
        {
            "kind": "InitConfiguration",
            "apiVersion": "kubeadm.k8s.io/v1beta4",
            "localAPIEndpoint": {"advertiseAddress": node_ip(first)},
        },
        {
            "kind": "ClusterConfiguration",
            "apiVersion": "kubeadm.k8s.io/v1beta4",
            "kubernetesVersion": f"v{variable('kube_version')}",
            "controlPlaneEndpoint": f"{variable('kube_api_vip')}:6443",
            "networking": {"podSubnet": variable("kube_pod_subnet", "10.244.0.0/16")},
        },
        {
            "kind": "KubeletConfiguration",
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "cgroupDriver": "systemd",
            **variable("kube_kubelet_config", {}),
        },
        {
            "kind": "KubeProxyConfiguration",
            "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
            **variable("kube_proxy_config", {}),
        },
    ]
    return "\n---\n".join(json.dumps(document, indent=1) for document in documents) + "\n"


def flannel_manifest(inventory: Inventory) -> str:
    """flannel's manifest with the site's images and the pod network."""
    text = FLANNEL.read_text(encoding="utf-8")
    for name, default in (
        ("kube_flannel_image", FLANNEL_IMAGE),
        ("kube_flannel_cni_plugin_image", FLANNEL_CNI_PLUGIN_IMAGE),
        ("kube_pod_subnet", "10.244.0.0/16"),
    ):
        text = text.replace(f"@{name}@", str(inventory.variable(name, default)))
    return text


def summary(
    builds: list[Cost], seconds: list[Cost], scripts: list[Cost], alone: list[Cost], looks: list[Cost]
) -> list[str]:
    """Format the medians."""
    ours, theirs = median(cost.seconds for cost in builds), median(cost.seconds for cost in scripts)
    return [
        f"build: cluster.yml {ours:.0f} s, plain script {theirs:.0f} s, ratio {ours / theirs:.2f} "
        f"(medians of {len(builds)} pairs)",
        f"build: {median(cost.round_trips for cost in builds):.0f} round trips on the busiest host, "
        f"{median(cost.cpu_per_host for cost in builds):.2f} CPU-seconds of the controller a host",
        f"second run: {median(cost.seconds for cost in seconds):.1f} s, "
        f"{median(cost.round_trips for cost in seconds):.0f} round trips on the busiest host, "
        f"{median(cost.cpu_per_host for cost in seconds):.2f} CPU-seconds of the controller a host, "
        f"{max(cost.changed for cost in seconds)} changes",
        f"Ansible alone, with as many round trips that do nothing: {median(cost.seconds for cost in alone):.1f} s",
        f"only the checks, the facts, the plan and the lock: {median(cost.seconds for cost in looks):.1f} s",
    ]


def target_lines(builds: list[Cost], scripts: list[Cost], unchanged: list[Cost], pings: list[Cost]) -> list[str]:
    """Whether each target is met by the median of the ratios within pairs, which ran under the most similar load."""
    pairs, reruns = list(zip(builds, scripts, strict=True)), zip(unchanged, pings, strict=True)
    targets = (
        ("time of an unchanged run / ping", 2.5, median(run.seconds / ping.seconds for run, ping in reruns)),
        ("CPU of a build / plain script", 1.2, median(run.cpu_seconds / script.cpu_seconds for run, script in pairs)),
        ("time of a build / plain script", 1.0, median(run.seconds / script.seconds for run, script in pairs)),
    )
    return [
        f"{name}: {ratio:.2f}, target at most {limit}: {'met' if ratio <= limit else 'not met'}"
        for name, limit, ratio in targets
    ]


def pair_lines(builds: list[Cost], scripts: list[Cost]) -> list[str]:
    """Both ratios of each pair, then the medians of CPU time, which varies less than wall time on a shared machine."""
    pairs = list(zip(builds, scripts, strict=True))
    lines = [
        f"pair {number}: cluster.yml {ours.seconds:.0f} s, plain script {script.seconds:.0f} s, "
        f"ratio {ours.seconds / script.seconds:.2f}; {_cpu_comparison(ours.cpu_seconds, script.cpu_seconds)}"
        for number, (ours, script) in enumerate(pairs, 1)
    ]
    medians = (median(cost.cpu_seconds for cost in side) for side in (builds, scripts))
    return [*lines, f"build: {_cpu_comparison(*medians)} (medians of {len(pairs)} pairs)"]


def _cpu_comparison(playbook: float, script: float) -> str:
    both = f"cluster.yml {playbook:.0f}, plain script {script:.0f}"
    return f"CPU-seconds of the whole machine: {both}, ratio {playbook / script:.2f}"


def images_of_a_cluster(inventory: Path) -> dict[str, list[str]]:
    """The images that this build used, by node type, queried through the CRI on one node of each type."""
    command = [sys.executable, "-m", "lab", "exec", "--topology", "ha", "--name", inventory.parent.name]
    found: dict[str, list[str]] = {}
    for kind, node in (("control_plane", "cp1"), ("worker", "w1")):
        done = subprocess.run(
            [*command, node, "--", "crictl", "images", "-o", "json"], cwd=ROOT, capture_output=True, text=True,
            timeout=60, check=True,
        )  # fmt: skip
        listed = json.loads(done.stdout)["images"]
        found[kind] = sorted(tag for image in listed for tag in image["repoTags"])
    return found


def _shell(value: str | list[str]) -> str:
    return shlex.quote(value) if isinstance(value, str) else f"({' '.join(map(shlex.quote, value))})"


def _write(path: Path, text: str) -> Path:
    path.write_text(text, encoding="utf-8")
    return path
