#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: open_backup
short_description: Open a backup beside the running cluster, and restore namespaces from it or rehearse it (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Serves the backup with a private etcd and API server on this control plane. Nothing of them remains afterwards.
  - Without O(namespaces), it verifies the backup as M(quorum.kubernetes.cluster_restore) does, and reads every object.
extends_documentation_fragment:
  - quorum.kubernetes.restic
options:
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  directory:
    description: The value of C(kube_backup_directory).
    type: path
    required: true
  etcd:
    description: The C(version), C(url) and C(checksum) of the etcd release archive.
    type: dict
    required: true
  proxy:
    description: The proxy settings for its download.
    type: dict
    default: {}
  backup:
    description: A backup file. With O(snapshot), it only provides the keys.
    type: path
    default: ""
  backup_id:
    description: A backup in O(repository) instead, either V(latest) or a unique prefix of its ID.
    type: str
    default: ""
  passphrase:
    description: Passphrase of O(backup).
    type: str
    default: ""
  snapshot:
    description: A snapshot file.
    type: path
    default: ""
  uploads:
    description: Which of O(backup) and O(snapshot) are on the controller. Their copies on this host are deleted.
    type: list
    elements: str
    choices: [backup, snapshot]
    default: []
  namespaces:
    description: The namespaces whose missing objects are created in the running cluster.
    type: list
    elements: str
    default: []
  empty_claims:
    description: The claims, as NAMESPACE/NAME, that may be restored although their data is gone.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: full
    description: Opens the backup too, and lists each object.
  diff_mode:
    support: none
    description: Secrets are not shown.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `lines`, the report, also with a failure that comes after the first change.

import contextlib
import os
import time
from collections import Counter
from collections.abc import Iterator

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import rest
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._backup import restic
from ..module_utils._core import progress
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host import proxy
from ..module_utils._open_backup import comparison, opening, resources
from ..module_utils._open_backup.creation import Creation


def rehearse(params: Json, runner: Runner) -> Result:
    started = time.monotonic()
    with opening.opened(params, runner) as backup:
        known = resources.discover(backup.servers.api)
        counts = Counter({str(one): sum(1 for _saved in resources.read(backup.servers, one)) for one in known})
    found = [f"{count} {name}" for name, count in counts.most_common() if count]
    return {
        "changed": False,
        "lines": [
            f"Rehearsed {backup.description}.",
            f"Read {sum(counts.values())} objects in {time.monotonic() - started:.0f} s: {', '.join(found)}.",
        ],
    }


def restore(params: Json, runner: Runner, check_mode: bool) -> Result:
    with opening.opened(params, runner) as backup:
        known = resources.discover(backup.servers.api)
        saved = comparison.read(backup.servers, known, params["namespaces"])
    with contextlib.closing(rest.client(Kubectl(runner))) as api:
        work = comparison.Comparison(api, saved, params["empty_claims"])
        is_changed = bool(work.missing) if check_mode else Creation(work, known, backup.created).run()
    result: Result = {"changed": is_changed, "lines": [f"From {backup.description}:", *report(work, check_mode)]}
    if work.problems:
        names = ", ".join(progress.summarize([*work.problems], "E2386"))
        problem = f"these objects cannot be restored as they were: {names}"
        error = QuorumError("E2386", problem, "resolve the causes that are printed above, then run again")
        return {**result, "failed": True, "msg": str(error), "code": error.code}
    return result


def report(work: comparison.Comparison, check_mode: bool) -> Iterator[str]:
    """A real run only counts what exists or is left to a controller."""
    outcomes = {**work.outcomes, **{name: f"FAILED: {cause}" for name, cause in work.problems.items()}}
    counts = Counter(outcomes.values())
    for name, outcome in outcomes.items():
        if check_mode or outcome not in comparison.UNREMARKABLE:
            yield f"  {name}: {'would be ' if check_mode and outcome.startswith(comparison.CREATED) else ''}{outcome}"
    created = sum(count for outcome, count in counts.items() if outcome.startswith(comparison.CREATED))
    others = ", ".join(f"{outcome}: {counts[outcome]}" for outcome in comparison.UNREMARKABLE)
    yield f"{'To create' if check_mode else 'Created'}: {created}, {others}, failed: {len(work.problems)}."
    if not (work.missing or work.problems):
        yield "Nothing is missing. To go further back, name an older snapshot with -e kube_restore_snapshot=NAME."


def run(params: Json, runner: Runner, check_mode: bool) -> Result:
    return restore(params, runner, check_mode) if params["namespaces"] else rehearse(params, runner)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **restic.OPTION,
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "required": True},
            "etcd": {"type": "dict", "required": True},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
            "backup": {"type": "path", "default": ""},
            "backup_id": {"type": "str", "default": ""},
            "passphrase": {"type": "str", "default": "", "no_log": True},
            "snapshot": {"type": "path", "default": ""},
            "uploads": {"type": "list", "elements": "str", "choices": ["backup", "snapshot"], "default": []},
            "namespaces": {"type": "list", "elements": "str", "default": []},
            "empty_claims": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], [module.params["etcd"]["url"]]))
    finish(module, lambda: run(module.params, SubprocessRunner(), module.check_mode))


if __name__ == "__main__":
    main()
