# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Refuses options of ansible-playbook that would skip a safeguard, or turn an operation into a silent success."""

from collections.abc import Collection, Mapping, Sequence

from ...module_utils._core.errors import QuorumError
from .._inventory.model import Inventory, split_list

#: The tags that select a part of each playbook.
_TAGS: Mapping[str, Sequence[str]] = {
    "cluster": ["inventory"],
    "upgrade": ["plan", "download"],
    "restore": ["list", "rehearse"],
    "maintenance": ["begin", "end"],
}
#: The variable that names the hosts on which an operation acts.
_TARGETS = {
    "backup": "kube_backup_from_member",
    "build": "kube_rebuild_hosts",
    "maintenance": "kube_maintenance_hosts",
    "remove_node": "kube_remove_hosts",
}
_WITHOUT_HOSTS = ("inventory", "downloads", "bundle", "kubeconfig")  # --limit does not affect them
_NEED_CONTROL_PLANE = ("adopt", "backup", "restore", "open_backup")  # they may otherwise end before there is a plan


def check_selection(playbook: str, tags: Collection[str], skipped: Collection[str], start_at_task: str) -> None:
    """Check the options that select tasks. Unknown tags beside a valid one may be those of the user's hooks."""
    if start_at_task:
        raise _refusal("--start-at-task would skip the preflight checks", "omit it; the playbook resumes by itself")
    own = _TAGS.get(playbook, ())
    selected = {*own, "all"}.intersection(tags)
    if not selected or ("inventory" in tags and selected != {"inventory"}):
        fix = f"omit it, or use --tags {' or '.join(own)}" if own else "omit it"
        if "inventory" in tags and playbook != "cluster":  # omitting the tag would start the operation
            fix = "to validate the inventory, run cluster.yml --tags inventory"
        raise _refusal(f"{playbook}.yml does not support --tags {','.join(sorted(tags))}", fix)
    needed = {*own, "inventory"} if playbook in ("adopt", "restore") else set(own)  # both include cluster.yml
    if playbook == "maintenance":
        needed = {"always", "end", "never"} if "end" in tags else {"always", "begin"}
    if refused := {*needed, "all", "tagged", "untagged"}.intersection(skipped):
        raise _refusal(f"--skip-tags {','.join(sorted(refused))} would skip steps that {playbook}.yml needs", "omit it")


def check_strategy(operation: str, strategy: str) -> None:
    """The plays rely on run_once and any_errors_fatal, which need a strategy that keeps the hosts in lockstep."""
    if operation not in _WITHOUT_HOSTS and strategy.endswith(("free", "host_pinned")):
        raise _refusal(f"the strategy {strategy} is not supported", "run with ANSIBLE_STRATEGY=linear")


def check_namespaces(operation: str, extra_vars: Mapping[str, object]) -> None:
    """An unset shell variable must not turn the restore of a namespace into that of the cluster."""
    names = extra_vars.get("kube_restore_namespaces")
    if operation in ("restore", "open_backup") and isinstance(names, str) and not any(split_list(names)):
        raise _refusal("kube_restore_namespaces names no namespace", "name one, or omit it to restore the cluster")


def check_limit(operation: str, inventory: Inventory, limit: str, selected: Collection[str]) -> None:
    """`selected` are the hosts that the pattern `limit` matches."""
    if operation in _WITHOUT_HOSTS:
        return
    if operation == "reset" and not limit.strip():
        raise _refusal("--limit is empty, which selects all hosts", "name the hosts, or omit it to reset the cluster")
    if not any(host in selected for host in inventory.hosts):
        raise _refusal(f"--limit {limit} selects no host of the cluster", "correct or omit it")
    targets = split_list(inventory.text(_TARGETS[operation])) if operation in _TARGETS else ()
    if excluded := [host for host in targets if host in inventory.hosts and host not in selected]:
        problem = f"--limit excludes {', '.join(excluded)}, which {_TARGETS[operation]} names"
        raise _refusal(problem, "omit --limit; hosts that are down need not be excluded")
    if operation in _NEED_CONTROL_PLANE and not any(host in selected for host in inventory.control_planes):
        raise _refusal("--limit excludes all control planes, and this playbook needs one", "include one, or omit it")


def _refusal(problem: str, fix: str) -> QuorumError:
    return QuorumError("E0923", problem, fix)
