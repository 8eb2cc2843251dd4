# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognizes a variable that gives a setting a second name, such as control_plane_pod_subnet for kube_pod_subnet.

A role would ignore it, or would use it without the checks and the plan. The setting follows from the words of both
names and of its description, and must be one that the role reads.
"""

import re
from functools import cache
from pathlib import Path

from ansible.module_utils.common.yaml import yaml_load

from .other_tools import replacement
from .variables import VARIABLES

_DIRECTORY = Path(__file__).resolve().parents[3] / "roles"
_ROLES = sorted(path.parent.name for path in _DIRECTORY.glob("*/defaults"))
_FILLERS = frozenset({"kube", "kubernetes", "name", "names"})
_TYPES = frozenset({"file", "key", "path"})  # as in bundle_path for kube_bundle
# Alone, these identify no setting: network_interface is probably not about flannel.
_VAGUE = frozenset(
    {
        "arg",
        "dns",
        "domain",
        "file",
        "id",
        "image",
        "interface",
        "ip",
        "mode",
        "path",
        "policy",
        "port",
        "subnet",
        "url",
        "version",
    }
)


@cache
def setting_of(name: str) -> str:
    """The setting that the variable stands for, or "" if there is none."""
    if (key := name.removeprefix("quorum_settings.")) != name:
        return key if key in VARIABLES else ""
    role = next((role for role in _ROLES if name.startswith(f"{role}_")), "")
    if not role or name in VARIABLES or replacement(name):  # another check reports the features of other tools
        return ""
    defaults = _variables(f"{role}/defaults")
    settings = _settings_in(str(defaults[name]) if name in defaults else _source(role))
    scores = {setting: _likeness(role, name, setting) for setting in settings}
    if name in defaults:  # it is for callers that pass another value, and may only resemble a setting
        return next((setting for setting in settings if scores[setting] == 1), "")
    return max(filter(scores.get, settings), key=scores.__getitem__, default="")


def _likeness(role: str, name: str, setting: str) -> float:
    """From 0 for unrelated names to 1."""
    whole, suffix, wanted = _words(name), _words(name.removeprefix(role)), _words(setting)
    if suffix == wanted or set(wanted) in (set(whole), set(whole) - _TYPES):
        return 1
    if set(suffix) <= _VAGUE or not (suffix[-1] == wanted[-1] or suffix == wanted[:1]):
        return 0
    if not set(suffix) <= {*wanted, *_words(VARIABLES[setting].description)}:  # as in network_storage_mtu
        return 0
    return len(set(suffix) & set(wanted)) / len({*suffix, *wanted})


def _words(text: str) -> list[str]:
    return [re.sub(r"(?<=...)s$", "", word) for word in re.findall("[a-z0-9]+", text.lower()) if word not in _FILLERS]


def _settings_in(text: str) -> list[str]:
    """The settings that these templates read, directly or through a variable that all roles share."""
    names = set(re.findall(r"\w+", text))
    shared = [value for name, value in _variables("decisions/vars").items() if name in names]
    return sorted(VARIABLES.keys() & {*names, *re.findall(r"\w+", str(shared))})


@cache
def _source(role: str) -> str:
    files = (file for part in ("tasks", "templates", "vars") for file in _DIRECTORY.glob(f"{role}/{part}/*.*"))
    text = "\n".join(file.read_text(encoding="utf-8") for file in files)
    return text + _source("rollout") if "quorum.kubernetes.rollout" in text else text  # which drains for the role


@cache
def _variables(directory: str) -> dict[str, object]:
    return dict(yaml_load((_DIRECTORY / directory / "main.yml").read_text(encoding="utf-8")) or {})
