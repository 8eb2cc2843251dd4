# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What cluster_plan tells upgrade.yml about a route. The playbook plans once in each round, and takes one step."""

from typing import cast

from ...module_utils._core.module import Json
from .._checks.route import Decision
from .._inventory.model import Inventory
from .._plan import state, upgrade
from .._sources.ansible_types import TaskVars
lazy from .._plan.route_preview import Preview  # every playbook loads this module, but only a route needs that one

ROUND = "__upgrade_round"


def is_wanted(inventory: Inventory, task_vars: TaskVars) -> bool:
    """Whether the run may cross several minor versions. Only upgrade.yml has rounds."""
    return ROUND in task_vars and (_only_plans(task_vars) or upgrade.is_confirmed(inventory))


def _only_plans(task_vars: TaskVars) -> bool:
    return list(task_vars.get("ansible_run_tags", ())) == ["plan"]


def describe(inventory: Inventory, decision: Decision, task_vars: TaskVars) -> Json:
    number = cast(int, task_vars.get(ROUND))
    facts, (step, *later) = decision.context.facts, decision.steps
    drained = set(step.kubelets)
    found = {
        "round": number,
        "next_round": number + 1 if later else -1,
        "step": {
            "last": str(decision.steps[-1].version),
            "keep_kubelets": [host for host in inventory.nodes if later and host not in drained],
            "unfinished": [host for host, one in facts.items() if one.upgrading_to == str(step.version)],
        },
        "pause": list(map(str, decision.pause)),
    }
    if number:
        return found
    preview = Preview(inventory, facts, decision.steps)
    # A node may be out of service since the interruption, and the first run has tried the downloads.
    resumes = decision.context.state == state.State.UPGRADING and not _only_plans(task_vars)
    title = f"route from {state.version(inventory, facts)} to {inventory.text('kube_version')}"
    stops = [f"stop at {one.at}: {one.fix}" for one in decision.stops]
    return {
        **found,
        "lines": [title, *preview.lines(), *(f"then it stops: {one}" for one in decision.pause), *stops],
        "obstacles": list(map(str, decision.obstacles)),
        "sources": {}
        if resumes or inventory.text("kube_bundle")
        else preview.sources(skips_first=not _only_plans(task_vars)),
    }
