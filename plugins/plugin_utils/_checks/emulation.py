# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the settings of a control plane that emulates an older version, in a trial or through the user's flag."""

import re
from collections.abc import Iterator

from ...module_utils._kubeadm.trial import FLAG
from .._inventory.accepted import accepted
from .._inventory.model import Inventory
from .._plan.upgrade import Action
from .common import Rule
from .context import UPGRADE, Context, HostRule
from .findings import Finding
from .releases import target
from .settings import SECTIONS, Setting, flag_list, is_true
from .trial import WITHOUT_TRIAL

_MAX_MINORS_BACK = 3
_VALUE = re.compile(r"\s*(?:kube\s*=\s*)?v?1\.(\d{1,5})(?:\.0)?\s*")
_ALPHA_API = re.compile(r"api/alpha$|.*/v\d+alpha\d+")


def check_emulated_version(inventory: Inventory) -> Iterator[Finding]:
    """Check an emulated-version that the user has set."""
    desired = target(inventory)
    if desired is None:
        return
    oldest, fix = desired.minor - _MAX_MINORS_BACK, "remove it; to try an upgrade, use kube_upgrade_trial"
    for flag in (one for name in SECTIONS for one in flag_list(inventory, name) if one.name == FLAG and one.text):
        found = _VALUE.fullmatch(flag.text)
        if not found or not oldest <= int(found[1]) <= desired.minor:
            problem = (
                f"is not a minor version from 1.{oldest} to {desired.line}, so the {flag.component} would not start"
            )
            yield flag.finding(inventory, "E0522", problem, fix)
        elif int(found[1]) < desired.minor:
            problem = f"turns off the APIs and features of {desired.line}, which kubelets of that version may need"
            yield flag.finding(inventory, "W0523", problem, fix)


def check_trial_settings(context: Context) -> Iterator[Finding]:
    """Check the flags that a trial runs with, and those in the inventory, with which a rollback must be accepted."""
    inventory, desired, current = context.inventory, target(context.inventory), context.version
    if context.action != Action.TRIAL or desired is None or current is None or desired.minor != current.minor + 1:
        return
    fix = f"remove it and run cluster.yml with kube_version {current} first; or, without a trial, {WITHOUT_TRIAL}"
    for component in SECTIONS:
        # If both have a setting, the finding names the variable.
        flags = [*_running_flags(context, component), *flag_list(inventory, component)]
        problems = {found: flag for flag in flags for found in _problems(flag, current.line, desired.line)}
        for (observed, problem), flag in problems.items():
            yield flag.finding(inventory, "E0522", problem, fix, observed)


def _running_flags(context: Context, component: str) -> Iterator[Setting]:
    for _host, facts in context.found(context.existing()):
        for setting in facts.running_config.components.get(component, ()):
            name, _equals, value = setting.removeprefix("--").partition("=")
            if setting.startswith("--") and not (name == FLAG and facts.trial):
                yield Setting(component, name, value, f"{component} manifest")


def _problems(flag: Setting, old: str, new: str) -> Iterator[tuple[str, str]]:
    """The parts of a flag that do not work if `new` emulates `old`, each with the reason."""

    def in_one_version(section: str, kind: str, name: str) -> Iterator[tuple[str, str]]:
        missing = [line for line in (old, new) if name not in accepted(line).get(section, (name,))]
        if len(missing) == 1:
            yield f"{kind} {name}", f"does not exist in Kubernetes {missing[0]}, and a trial needs it in both versions"

    alpha = "enables alpha features, which emulation does not support"
    yield from in_one_version(f"flags of {flag.component}", "flag", flag.name)
    values = {name.strip(): value.strip() for name, _equals, value in (item.partition("=") for item in flag.items)}
    if flag.name in (FLAG, "min-compatibility-version") or (
        flag.name.endswith("emulation-forward-compatible") and is_true(flag.text or "true")
    ):
        yield f"flag {flag.name}", "would override the emulation that makes a rollback safe"
    elif flag.name.endswith("-admission-plugins"):
        for name in values:
            yield from in_one_version("admission plugins", "admission plugin", name)
    elif flag.name == "feature-gates":
        for name, value in ((name.removeprefix("kube:"), value) for name, value in values.items()):
            yield from in_one_version("feature gates", "feature gate", name)
            if is_true(value) and name in ("AllAlpha", *accepted(old).get("alpha feature gates", ())):
                yield f"feature gate {name}", alpha
    elif flag.name == "runtime-config":
        for name in (name for name, value in values.items() if is_true(value or "true")):
            if _ALPHA_API.match(name) or (name == "api/all" and "api/alpha" not in values):
                yield f"runtime-config {name}", alpha


INVENTORY_RULES = (Rule("E0522", check_emulated_version),)
HOST_RULES = (HostRule("E0522", check_trial_settings, runs_for={UPGRADE}),)
