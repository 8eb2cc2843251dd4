# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for taking over an existing cluster without losing its manual configuration."""

import re
from collections.abc import Iterator

from ...module_utils._core import log_lines
from ...module_utils._core.advice import Run, advise
from ...module_utils._core.paths import API_SERVER, ETCD_DATA
from ...module_utils._etcd import data_guard
from ...module_utils._kubeadm import drift, kubelet_shutdown, manual_changes
from ...module_utils._kubeadm.control_plane_files import RESTART
from ...module_utils._kubeadm.documents import merge
from ...module_utils._kubeadm.host_state import COMPLETE
from .._plan import (
    bootstrap,
    cluster,
    container_runtime,
    control_plane,
    load_balancer,
    node_settings,
    runtime_ownership,
    unmanaged_settings,
)
from .._plan.documents import SETTINGS
from .common import about
from .context import ALL, BUILD, UPGRADE, Context, HostRule
from .findings import Finding
from .runtime_ownership import missing_settings
from .settings import kubelet_variable

# Matches CNI plugins in the file names in /etc/cni/net.d.
_CNI_NAME = re.compile(r"flannel|calico|canal|cilium|weave|kuberouter|ovn|antrea")
_MANIFESTS = "static pod manifests"
_KEEP_CNI_FIX = "set kube_network_plugin: none to keep the installed CNI plugin"
#: The variables with which adopt.yml describes the cluster as it runs. Others, such as the endpoint, are the user's.
DESCRIBING = (
    *(f"kube_{name}" for name in SETTINGS if name != "timeouts"),
    *control_plane.VARIABLES,
    *("kube_node_ip", "kube_node_name", "kube_kubelet_extra_args", "kube_node_kubelet_config", "kube_swap_off"),
    *("kube_containerd_config", container_runtime.VARIABLE, "kube_network_plugin", "kube_addons"),
    *("kube_cert_extra_sans", "kube_api_on_localhost", "kube_etcd_data_directory", "kube_etcd_compaction_retention"),
    "kube_host_protections",
)
#: Kubelet flags that adopt.yml replaces with fields of the KubeletConfiguration.
FIELD_FLAGS = ("--cgroup-driver=systemd", "--cluster-dns=")


def check_distribution(context: Context) -> Iterator[Finding]:
    """Check that no node runs a Kubernetes distribution that does not use kubeadm."""
    for host, facts in context.found(context.inventory.nodes):
        name = facts.existing_setup.distribution if facts.existing_setup else ""
        if name:
            problem = f"runs {name}, which does not use kubeadm; such a cluster cannot be taken over"
            fix = f"build a cluster on other hosts and migrate the workloads, or uninstall {name} if it is unused"
            yield Finding("E1055", "", "", problem, fix, host)


def check_unmanaged_settings(context: Context) -> Iterator[Finding]:
    """Check that the inventory has all custom settings of the cluster. The first run would remove the missing ones."""
    existing = context.existing()
    nodes = [(host, facts) for host, facts in context.found(context.inventory.nodes) if facts.state == COMPLETE]
    unmanaged = [(host, facts) for host, facts in nodes if not facts.managed]
    if not existing or not unmanaged:
        return
    documents = context.plan["configuration"]
    stored = context.facts[existing[0]].stored_config
    if any(context.facts[host].managed for host in existing):
        stored = drift.Configuration()  # an earlier run already replaced the stored configuration
    common = unmanaged_settings.settings(drift.Running(), stored, documents, ())
    found = {"": common}
    for host, facts in unmanaged:
        flags = bootstrap.kubelet_args(context.inventory, host, facts)
        patch = node_settings.patch(context.inventory, host, facts)
        patched = [merge(one, patch) if one["kind"] == "KubeletConfiguration" else one for one in documents]
        found[host] = unmanaged_settings.settings(facts.running_config, drift.Configuration(), patched, flags)
        if not runtime_ownership.unmanaged(context.inventory, host, facts):
            found[host]["kube_containerd_config"] = missing_settings(context.inventory, host, facts)
    for host, variables in found.items():
        for name, lines in variables.items():
            missing = [line for line in lines if not host or line not in common.get(name, ())]
            missing = [line for line in missing if not (context.adopts and _is_unused(name, line))]
            if missing:
                problem = f"lacks settings that the cluster has, which this run would remove: {', '.join(missing)}"
                fix = "add these settings to the variable; unwanted ones can be dropped in a later run"
                yield about(context.inventory, "E1050", name, problem, fix, host, observed="")


def _is_unused(variable: str, setting: str) -> bool:
    """Whether a setting that adopt.yml has omitted has no effect, or has the same in another form.

    It reads the file that each kubelet uses, and the registry settings that containerd 2 reads.
    """
    return variable == "kube_kubelet_config" or setting.startswith(("configs.", *FIELD_FLAGS))


def check_edited_manifests(context: Context) -> Iterator[Finding]:
    """Check that no run drops a manual change of a static pod's manifest, or starts etcd on another directory."""
    first = context.first_control_plane()
    if first is None:
        return
    stored, desired = first.stored_config, drift.desired_configuration(context.plan["configuration"])
    for host in context.existing():
        facts = context.facts[host]
        running, rewritten = facts.running_config, _rewritten_components(context, host)
        # kubeadm upgrade reads the stored configuration, not the inventory.
        manual = manual_changes.find(running, stored, desired if context.purpose == BUILD else None)
        moved = manual_changes.moved_data(running, stored)
        if moved:
            yield _moved_data_finding(host, moved, drift.ETCD in rewritten)
            manual.pop(drift.ETCD, None)
        if context.purpose == BUILD and not facts.managed:  # E1050 reports added flags
            manual = {
                name: [one for one in found if not unmanaged_settings.is_added_flag(one)]
                for name, found in manual.items()
            }
        yield from _manual_change_findings(
            context, host, {name: found for name, found in manual.items() if found}, rewritten
        )


def _rewritten_components(context: Context, host: str) -> list[str]:
    """The components whose manifest this run writes."""
    if context.purpose == BUILD:
        return list(context.plan["changes"].get(host, ()))
    return list(drift.COMPONENTS) if cluster.older_kubelet(context.inventory, context.facts[host]) else []


def _manual_change_findings(
    context: Context, host: str, manual: dict[str, list[str]], rewritten: list[str]
) -> Iterator[Finding]:
    if not manual:
        return
    dropped = [name for name in manual if name in rewritten]
    summary = f"have manual changes ({log_lines.printable(manual_changes.describe(manual))})"
    if API_SERVER in manual and not context.facts[host].api_ready:
        summary += " and the API server is not ready"
    fix = _how_to_keep(context, host, manual)
    if dropped:
        yield Finding(
            "E1070", _MANIFESTS, "", f"{summary}; this run would drop the changes to {', '.join(dropped)}", fix, host
        )
    if dropped and context.inventory.flag(manual_changes.OVERWRITE):
        yield Finding("W1071", _MANIFESTS, "", f"{summary}, which this run removes", fix, host)
    elif not dropped:
        problem = f"{summary}, which will block the next upgrade and the next change of the component"
        yield Finding("W1071", _MANIFESTS, "", problem, f"{fix}; -e {manual_changes.OVERWRITE}=true removes them", host)


def _how_to_keep(context: Context, host: str, manual: dict[str, list[str]]) -> str:
    inventory = context.inventory
    names = (manual_changes.CLUSTER_VARIABLE, *manual_changes.FLAG_VARIABLES.values())
    encrypted = [name for name in names if name in inventory.secrets]
    variables = {name: inventory.value(name) for name in names if name not in encrypted}
    lines = manual_changes.inventory_lines(manual, context.facts[host].running_config, variables)
    steps = [f"put {' and '.join(f'`{line}`' for line in lines)} into the inventory"] if lines else []
    steps += [f"merge that with the encrypted value of {name}" for name in encrypted if name in "".join(lines)]
    patches = [one for name, found in manual.items() for one in found if manual_changes.needs_patch(name, one)]
    steps += [f"add a kubeadm patch to {data_guard.PATCHES} for {', '.join(patches)}"] if patches else []
    steps += ["run cluster.yml with the current kube_version first"] if lines and context.purpose == UPGRADE else []
    return log_lines.printable(f"to keep them, {', and '.join(steps)}")


def _moved_data_finding(host: str, moved: manual_changes.MovedData, rewritten: bool) -> Finding:
    when = "this run" if rewritten else "the next upgrade or change of etcd"
    problem = (
        f"is in {moved.actual} after a manual change to etcd.yaml, but {when} would start etcd on {moved.generated}"
    )
    fix = (
        f"repeat the change in a kubeadm patch, {data_guard.PATCHES}/etcd+strategic.yaml; or stop this member, move its"
        f" data to {moved.generated} and undo the change"
    )
    return Finding("E1072" if rewritten else "W1073", "etcd data", "", log_lines.printable(problem), fix, host)


def check_data_directory(context: Context) -> Iterator[Finding]:
    """Check that kubeadm keeps etcd's data where this collection protects and removes it."""
    first = context.first_control_plane()
    directory = manual_changes.data_directory(first.cluster_configuration) if first else ETCD_DATA
    if directory != ETCD_DATA:
        problem = (
            f"is in {log_lines.sanitized(directory)} (dataDir in kubeadm-config), not in {ETCD_DATA}: reset.yml and"
            " remove_node.yml do not delete it, and new members are not prevented from starting without data"
        )
        fix = f"delete it manually after a reset, or move it to {ETCD_DATA} on each control plane and change dataDir"
        yield Finding("W1074", "etcd data", "", problem, fix)


def check_graceful_shutdown(context: Context) -> Iterator[Finding]:
    """Check that logind allows the kubelet's shutdown grace period. The run masks unattended-upgrades' limit."""
    for host, facts in context.found(context.inventory.nodes):
        period = node_settings.grace_period(context.inventory, host, facts)
        variable = kubelet_variable(context.inventory, host, "shutdownGracePeriod", "shutdownGracePeriodByPodPriority")
        for path, limit in facts.running_config.shutdown_limit.items():
            if period > limit and path != kubelet_shutdown.VENDOR_DROP_IN:
                problem = f"has a shutdownGracePeriod of {period:g} s, but {path} sets InhibitDelayMaxSec to {limit} s"
                fix = f"raise InhibitDelayMaxSec in /etc/systemd/logind.conf.d/{path.rpartition('/')[2]}"
                yield Finding("W1075", variable, "", problem, fix, host)


def check_api_downtime(context: Context) -> Iterator[Finding]:
    """Warn that the API is unavailable while the only control plane restarts its API server or etcd."""
    existing = context.existing()
    if len(existing) != 1 or len(context.inventory.control_planes) != 1:
        return
    parts = context.plan["changes"].get(existing[0], [])
    restarting = [name for name in (drift.ETCD, API_SERVER) if name in parts or RESTART.get(name) in parts]
    if restarting:
        problem = (
            f"this run restarts {' and '.join(restarting)}, so the API is down for up to a minute; pods keep running"
        )
        yield Finding("W1051", "", "", problem, "run the playbook when this downtime is acceptable", existing[0])


def check_shared_load_balancers(context: Context) -> Iterator[Finding]:
    """Check that HAProxy and keepalived serve only this cluster's API, because their configuration is replaced."""
    for host in context.inventory.hosts:
        for program, sections in load_balancer.unmanaged_sections(context.inventory, context.facts, host).items():
            problem = (
                f"also serves other applications ({', '.join(sections)}); this run would replace its configuration"
            )
            group = (
                " and remove the hosts from the load_balancer group" if host in context.inventory.load_balancers else ""
            )
            fix = f"to keep that configuration, set kube_api_endpoint to the address of your own load balancer{group}"
            yield Finding("E1052", program, "", problem, fix, host)


def check_existing_cni(context: Context) -> Iterator[Finding]:
    """Check that the run installs no second CNI plugin, and no flannel that conflicts with the existing one."""
    first, plugin = context.first_control_plane(), context.inventory.text("kube_network_plugin")
    if first is None or plugin in ("manifests", "none"):
        return
    files = first.existing_setup.networks if first.existing_setup else ()
    installed = next(filter(None, map(_CNI_NAME.search, files)), None)  # the container runtime uses the first file
    flannel = first.cluster.flannel if first.cluster else None
    backend, namespace = (flannel.backend, flannel.namespace) if flannel else ("", "")
    if installed and installed[0] != plugin:
        problem = f"differs from the cluster's CNI plugin, {installed[0]} ({installed.string})"
        yield about(context.inventory, "E1053", "kube_network_plugin", problem, _KEEP_CNI_FIX)
    elif plugin == "flannel" and (namespace not in ("", "kube-flannel") or backend not in ("", "vxlan")):
        observed = f"the backend {backend}" if backend not in ("", "vxlan") else f"the namespace {namespace}"
        problem = f"is already installed with {observed}, but this collection uses vxlan and the namespace kube-flannel"
        yield about(context.inventory, "E1053", "kube_network_plugin", problem, _KEEP_CNI_FIX)


def check_kubelet_versions(context: Context) -> Iterator[Finding]:
    """Check that every node has the cluster's version."""
    for host, facts in context.found(context.inventory.nodes):
        older = cluster.older_kubelet(context.inventory, facts)
        if older:
            desired = context.inventory.text("kube_version")
            problem = (
                f"is older than the cluster ({desired}) and is not upgraded, because only upgrade.yml drains nodes"
            )
            yield Finding("W1057", "kubelet", older, problem, advise(Run("upgrade")), host)


HOST_RULES = (
    HostRule("E1055", check_distribution, runs_for=ALL),
    HostRule("E1050", check_unmanaged_settings, runs_for={BUILD}),
    HostRule("W1074", check_data_directory, runs_for={BUILD}),
    HostRule("W1075", check_graceful_shutdown, runs_for={BUILD}),
    HostRule("E1052", check_shared_load_balancers, runs_for={BUILD}),
    HostRule("E1070", check_edited_manifests, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("W1051", check_api_downtime, runs_for={BUILD}, in_repair=False),
    HostRule("E1053", check_existing_cni, runs_for={BUILD}, in_repair=False),
    HostRule("W1057", check_kubelet_versions, runs_for={BUILD}, in_repair=False),
)
