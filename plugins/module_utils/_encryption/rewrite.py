# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rewrite Secrets with an empty patch, which makes the API server store them with its current provider.

The patch has no content, so it cannot undo another client's concurrent update.
"""

from __future__ import annotations

import contextlib
import http.client
import json
import re
import ssl
import time
from collections import deque
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

from .._api import admission
from .._api.connection import FALLBACK_ERRORS, load_kubeconfig
from .._api.kubectl import Kubectl, is_connection_error, is_not_found
from .._core import log_lines, progress
from .._core.errors import QuorumError
from .._core.module import warn
from .._etcd import write_budget
from .secret_encryption import Config
from .secret_store import SecretStore
from .stored_secrets import Stored

PASSES = 3
BATCH_SECRETS, BATCH_BYTES = 200, 8 << 20
CONNECTIONS = 4
REQUEST_SECONDS = 40  # longer than the API server waits for a webhook
#: How long other errors than denials and lost connections are retried. A webhook's pod may be restarting.
GRACE_SECONDS = 20

_HEADERS = {
    "Content-Type": "application/merge-patch+json",
    "Accept": "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1",
}
_HARMLESS = re.compile(r"(?m)^(Error from server \(NotFound\)|Warning):.*")
_FIX = "resolve the error and run again, which continues with the remaining Secrets"


class Patcher:
    """Patches over HTTPS, because kubectl downloads each Secret twice. kubectl repeats what fails, and says why.

    `kubeconfig` is the file's content. `timeout` is how many seconds the API server may be unreachable at a time.
    """

    def __init__(self, kubectl: Kubectl, server: str, kubeconfig: str, timeout: float) -> None:
        self._kubectl, self._address, self._timeout = kubectl, urlsplit(server).netloc, timeout
        self._context: ssl.SSLContext | None = None
        with contextlib.suppress(*FALLBACK_ERRORS):
            self._context = load_kubeconfig(kubeconfig)[1]

    def patch(self, names: Sequence[str]) -> None:
        """Patch each NAMESPACE/NAME that still exists. Raises QuorumError at the first lasting failure."""
        if self._context is None:
            self._with_kubectl(names)
            return
        pending = deque(names)
        with ThreadPoolExecutor(CONNECTIONS) as pool:
            while pending:
                for failed in list(filter(None, pool.map(self._until_failure, [pending] * CONNECTIONS))):
                    self._with_kubectl([failed])

    def _until_failure(self, pending: deque[str]) -> str:
        """Work off a shared queue on one connection. Return the name that failed, or "" once the queue is empty."""
        https = http.client.HTTPSConnection(self._address, timeout=REQUEST_SECONDS, context=self._context)
        with contextlib.closing(https), contextlib.suppress(IndexError):
            while _send(https, name := pending.popleft()):
                pass
            return name
        return ""

    def _with_kubectl(self, names: Sequence[str]) -> None:
        metadata = (dict(zip(("namespace", "name"), name.split("/"))) for name in names)
        stubs = "\n".join(json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": one}) for one in metadata)
        start = time.monotonic()
        while True:
            result = self._kubectl.run_once(["patch", "-f", "-", "--type=merge", "--patch={}"], stubs)
            if result.ok or (is_not_found(result) and not _HARMLESS.sub("", result.stderr).strip()):
                return
            if "database space exceeded" in result.stderr:
                raise QuorumError("E2595", "etcd has reached its storage quota, and rejects writes", write_budget.FIX)
            if len(names) > 1:  # kubectl's error need not name the Secret
                self._with_kubectl(names[: len(names) // 2])
                self._with_kubectl(names[len(names) // 2 :])
                return
            rejection = admission.rejection(result)
            reason = log_lines.sanitized(f"rejected by {rejection}" if rejection else result.reason())
            patience = self._timeout if is_connection_error(result) else min(self._timeout, GRACE_SECONDS)
            if (rejection and not rejection.unavailable) or time.monotonic() - start >= patience:
                fix = rejection.fix if rejection else _FIX
                raise QuorumError("E2592", f"could not rewrite Secret {names[0]}: {reason}", fix)
            progress.report(f"Retrying Secret {names[0]}: {reason}")
            time.sleep(2)


def _send(https: http.client.HTTPSConnection, name: str) -> bool:
    try:
        https.request("PATCH", "/api/v1/namespaces/{}/secrets/{}".format(*name.split("/")), "{}", _HEADERS)
        response = https.getresponse()
        response.read()
    except (OSError, http.client.HTTPException):
        return False
    for header in response.headers.get_all("Warning", ()):
        warning = log_lines.sanitized(header.removeprefix("299 - "))
        warn(f"W2016 the API server warns about rewriting a Secret: {warning}")
    return response.status in (http.client.OK, http.client.NOT_FOUND)


def rewrite_all(config: Config, store: SecretStore, patcher: Patcher, budget: write_budget.WriteBudget) -> int:
    """Rewrite Secrets until etcd stores all with the first provider of `config`. Return how many were rewritten."""

    def outdated() -> list[Stored]:
        # The database is ordered by revision. In that order, a compaction frees whole pages instead of copying them.
        found = (secret for secret in store.objects() if not config.is_current(secret.header))
        return sorted(found, key=lambda secret: secret.revision)

    remaining = initial = outdated()
    for _pass in range(PASSES):
        done = 0
        while done < len(remaining):
            batch = _batch(remaining[done : done + BATCH_SECRETS], budget.available(remaining[done].size))
            progress.report(f"Rewrote {done} of {len(remaining)} Secrets")
            patcher.patch([secret.name for secret in batch])
            budget.spend(sum(secret.size for secret in batch))
            done += len(batch)
        remaining = remaining and outdated()
        if not remaining:
            return len(initial)
    problem = f"{len(remaining)} Secrets still use another provider after their rewrite, including {remaining[0].name}"
    fix = "check that its namespace exists, and that all API servers have the same EncryptionConfiguration"
    raise QuorumError("E2592", problem, fix)


def _batch(secrets: Sequence[Stored], available: int) -> Sequence[Stored]:
    size = 0
    for count, secret in enumerate(secrets):
        size += secret.size
        if count and size > min(available, BATCH_BYTES):
            return secrets[:count]
    return secrets
