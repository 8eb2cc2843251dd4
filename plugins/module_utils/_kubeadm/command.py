# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Options and helpers shared by the modules that run a kubeadm command."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, TypedDict, TypeVar

from .._core.disk import Disk
from .._core.long_command import LongCommand
from .._core.module import Result, finish
from .._core.runner import Runner, SubprocessRunner

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


class CommonParams(TypedDict):
    ignore_preflight_errors: list[str]
    timeout: int


_Params = TypeVar("_Params")


def common_options(timeout: int) -> dict[str, object]:
    """The argument spec of `CommonParams`, with the default timeout in seconds."""
    return {
        "ignore_preflight_errors": {"type": "list", "elements": "str", "default": []},
        "timeout": {"type": "int", "default": timeout},
    }


def run_module(module: AnsibleModule, action: Callable[[_Params, bool, Runner, Disk, LongCommand], Result]) -> None:
    """Run `action` on this host and exit the module with its result."""
    runner = SubprocessRunner()
    finish(module, lambda: action(module.params, module.check_mode, runner, Disk(), LongCommand(runner)))


def ignore_flag(checks: Sequence[str]) -> list[str]:
    """The kubeadm flag that ignores these preflight checks; no flag if there are none."""
    return [f"--ignore-preflight-errors={','.join(checks)}"] if checks else []
