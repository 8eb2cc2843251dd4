# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stops a run on a controller that is too old. For `requires_ansible`, Ansible itself only warns.

Ansible imports this file before it loads any plugin, so it is the only one that an older Python must be able to parse.
"""

import sys

PYTHON = (3, 15)
ANSIBLE = (2, 22)
_REFUSAL = (
    "E0922 ansible-core {found} on Python {running} is too old: this collection needs {ansible} on Python {python}. "
    "Fix: run python{python} -m venv ~/quorum-{python} && . ~/quorum-{python}/bin/activate && "
    "pip install 'ansible-core=={ansible}.*' 'cryptography<51'"
)


def _dotted(version: "tuple[object, ...]") -> str:
    return ".".join(map(str, version[:2]))


# Hosts, ansible-doc and ansible-galaxy run no playbook, and have not loaded this module.
if "ansible.executor.task_queue_manager" in sys.modules:
    _found = sys.modules["ansible.release"].__version__
    if sys.version_info < PYTHON or tuple(map(int, _found.split(".")[:2])) < ANSIBLE:
        _wanted = {"ansible": _dotted(ANSIBLE), "python": _dotted(PYTHON)}
        _message = _REFUSAL.format(found=_found, running=_dotted(sys.version_info), **_wanted)
        if sys.modules["multiprocessing"].current_process().name != "MainProcess":
            raise RuntimeError(_message)  # a worker, which loads a filter or a lookup, must not exit
        sys.exit(_message)  # Ansible would only warn of an exception, and then report a missing plugin
