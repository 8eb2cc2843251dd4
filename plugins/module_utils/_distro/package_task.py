# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module host_packages, which is also available under its earlier name."""

from __future__ import annotations

from .._core.errors import QuorumError
from .._core.module import Json, Result
from .._core.runner import SubprocessRunner
from .._host import options
from .._host.kernel import KernelView
from . import package_backends
from .package_manager import HEADER, PackageToRemove, install

_ABSENT = {
    "name": {"type": "str", "required": True},
    "proof": {"type": "path", "aliases": ["marker_file"]},
    "repository": {"type": "str"},
    "proof_line": {"type": "str", "default": HEADER, "aliases": ["marker_line"]},
    "theirs": {"type": "str", "default": "", "aliases": ["unmanaged_pattern"]},
    "service": {"type": "str", "default": ""},
    "leaves": {**options.PATHS, "aliases": ["leftovers"]},
}
ARGUMENTS = {
    **options.PACKAGES,
    "absent": {**options.DICT_LIST, "options": _ABSENT, "required_one_of": [["proof", "repository"]]},
    "absent_repositories": options.STRING_LIST,
    "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
}


class Params(options.PackageOptions):
    absent: list[Json]
    absent_repositories: list[str]
    proxy: dict[str, str]


def run(params: Params, check_mode: bool) -> Result:
    manager = package_backends.of_host(SubprocessRunner(), KernelView(), check_mode, params["lock_timeout"])
    unwanted = [
        PackageToRemove(
            name=entry["name"],
            marker_file=entry["proof"] or "",
            marker_line=entry["proof_line"],
            service=entry["service"],
            leftovers=entry["leaves"],
            unmanaged_pattern=entry["theirs"],
            repository=entry["repository"] or "",
        )
        for entry in params["absent"]
    ]
    try:
        manager.purge(unwanted, params["absent_repositories"])
        versions = install(manager, params, params["proxy"])
    except QuorumError as error:
        return {"failed": True, "code": error.code, "msg": str(error), "changes": manager.changes}
    result = {"changes": manager.changes, "versions": versions, "diff": manager.diff, "warnings": manager.warnings}
    return {"changed": bool(manager.changes), **result}
