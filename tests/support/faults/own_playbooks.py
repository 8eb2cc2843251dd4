# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run a user's playbooks on simulated hosts, where each module still validates its options.

`python -m tests.support.faults.own_playbooks DIRECTORY` runs each `*.yml` there with `inventory.ini`, and writes
`runs.json`. The hosts' CA certificate is `ca.crt`.
"""

from __future__ import annotations

import base64
import contextlib
import importlib
import io
import json
import sys
from functools import cache
from pathlib import Path
from unittest import mock

from ansible.module_utils.basic import FILE_COMMON_ARGUMENTS, AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from tests.support.faults.__main__ import _enter
from tests.support.faults.operations import Operation
from tools.collection_link import ROOT

_RULES = ("mutually_exclusive", "required_together", "required_one_of", "required_if", "required_by")
_EXTRA = {"ansible_connection": "simulated", "simulated_answers": "none", "kube_confirm_reset": "kubernetes"}


class _Declared(BaseException):
    """Ends a module as soon as it has declared its options."""


@cache
def _validator(module: str) -> ArgumentSpecValidator:
    def declare(_self, argument_spec, add_file_common_args=False, **more):
        options = {**FILE_COMMON_ARGUMENTS, **argument_spec} if add_file_common_args else argument_spec
        raise _Declared(ArgumentSpecValidator(options, **{key: more.get(key) for key in _RULES}))

    is_own = ROOT.joinpath(f"plugins/modules/{module}.py").exists()
    package = "ansible_collections.quorum.kubernetes.plugins" if is_own else "ansible"
    try:
        with mock.patch.object(AnsibleModule, "__init__", declare):
            importlib.import_module(f"{package}.modules.{module}").main()
    except _Declared as declared:
        return declared.args[0]
    raise AssertionError(f"{module} declares no options")


def _errors(action, module: str, arguments: dict) -> list[str]:
    if module == "reboot":  # it is only an action plugin
        return [f"Unsupported parameter {name}" for name in arguments.keys() - action._VALID_ARGS]
    if module == "copy":  # its action plugin turns the content into a file
        arguments = {"src" if name == "content" else name: value for name, value in arguments.items()}
    return _validator(module).validate(arguments).error_messages


def _run(directory: Path) -> dict[str, dict]:
    _enter(directory / "scratch", ROOT)
    from tests.support.faults import inline

    inline.install()
    from tests.support.faults.search import Search

    calls = []

    class Validating(Search):
        def _execute(self, action, module_name=None, module_args=None, tmp=None, task_vars=None, **_) -> dict:
            task = action._task
            module, arguments = (module_name or task.action).rpartition(".")[2], dict(module_args or task.args)
            if errors := _errors(action, module, arguments):
                return {"failed": True, "msg": "; ".join(errors)}
            host = task.delegate_to or task_vars["inventory_hostname"]
            calls.append({"host": host, "module": module, "arguments": arguments})
            if module == "slurp":
                return {"content": base64.b64encode(directory.joinpath("ca.crt").read_bytes()).decode()}
            return super()._execute(action, module_name, module_args, tmp, task_vars)

    Validating(Operation("", ""), "stacked", lambda _case: False, print)
    runs = {}
    for playbook in sorted(directory.glob("*.yml")):
        calls, output = [], io.StringIO()
        with contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
            options = ("-i", str(directory / "inventory.ini"), "-e", json.dumps(_EXTRA))
            status = inline.ansible_playbook(*options, str(playbook))
        runs[playbook.stem] = {"status": status, "output": output.getvalue(), "calls": calls}
    return runs


if __name__ == "__main__":
    given = Path(sys.argv[1]).resolve()
    given.joinpath("runs.json").write_text(json.dumps(_run(given)), encoding="utf-8")
