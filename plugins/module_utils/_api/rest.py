# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests to an API server on one connection, for callers that handle each object and each status themselves."""

from __future__ import annotations

import base64
import http.client
import json
import time
from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple
from urllib.parse import urlsplit

from .._core import log_lines, progress, temporary
from .._core.errors import QuorumError
from .._core.module import Json
from .._host import tls
from . import lists
from .connection import METADATA_ONLY
from .kubectl import FIELD_MANAGER, WEBHOOK_SECONDS, Kubectl

RETRY_SECONDS = 60
TIMEOUT_SECONDS = 2 * WEBHOOK_SECONDS  # a mutating webhook, and then a validating one
_TRY_AGAIN = (http.client.TOO_MANY_REQUESTS, http.client.SERVICE_UNAVAILABLE, http.client.GATEWAY_TIMEOUT)


class Response(NamedTuple):
    status: int
    content: bytes

    @property
    def ok(self) -> bool:
        return self.status in (http.client.OK, http.client.CREATED)

    @property
    def body(self) -> Json:
        body: Json = json.loads(self.content)
        return body

    @property
    def message(self) -> str:
        """Why the request failed. A webhook can say anything."""
        is_status = self.content.startswith(b"{")
        text = self.body.get("message", "") if is_status else self.content.decode(errors="replace")
        return log_lines.sanitized(text, 2 * log_lines.MAX_LENGTH)


class RequestError(QuorumError):
    def __init__(self, path: str, response: Response) -> None:
        problem = f"{path.partition('?')[0]} cannot be read: {response.message}"
        super().__init__("E2012", problem, "resolve the error that the API server reports, then run again")
        self.response = response


class Client:
    """Repeats a request if the server is busy or the connection breaks. So a POST may conflict with itself."""

    def __init__(self, connect: Callable[[], http.client.HTTPConnection], headers: Mapping[str, str]) -> None:
        self._connect, self._headers = connect, headers
        self._connection: http.client.HTTPConnection | None = None

    def get(self, path: str) -> Json | None:
        """None if there is no such object."""
        response = self.request("GET", path)
        if not response.ok and response.status != http.client.NOT_FOUND:
            raise RequestError(path, response)
        return response.body if response.ok else None

    def each(self, path: str, metadata_only: bool = False) -> Iterator[Json]:
        """The objects of a list, with only one page in memory."""

        def read(url: str) -> tuple[Json, int] | None:
            progress.report(f"Reading {path}")
            response = self.request("GET", url, headers={"Accept": METADATA_ONLY} if metadata_only else None)
            if not response.ok:
                raise RequestError(url, response)
            return None if len(response.content) > lists.MAX_PAGE_BYTES else (response.body, len(response.content))

        for page in lists.pages(read, lists.Query(path)):
            yield from page.pop("items") or ()

    def patch(self, path: str, patch: Json) -> Response:
        headers = {"Content-Type": "application/merge-patch+json"}
        return self.request("PATCH", f"{path}?fieldManager={FIELD_MANAGER}", patch, headers)

    def request(
        self, method: str, path: str, body: Json | None = None, headers: Mapping[str, str] | None = None
    ) -> Response:
        """The content is cut after `lists.MAX_PAGE_BYTES` and one byte."""
        headers = {"Content-Type": "application/json", **self._headers, **(headers or {})}
        deadline = time.monotonic() + RETRY_SECONDS
        while True:
            try:
                response = self._send(method, path, body, headers)
                if response.status not in _TRY_AGAIN or time.monotonic() > deadline:
                    return response
            except (OSError, http.client.HTTPException) as error:
                self.close()
                if time.monotonic() > deadline:
                    fix = "run check.yml to find the cause, then run again"
                    raise QuorumError("E2011", f"cannot reach the API server: {error}", fix) from error
            time.sleep(0.2)

    def close(self) -> None:
        if self._connection:
            self._connection.close()
        self._connection = None

    def _send(self, method: str, path: str, body: Json | None, headers: Mapping[str, str]) -> Response:
        self._connection = self._connection or self._connect()
        self._connection.request(method, path, json.dumps(body) if body else None, headers)
        with self._connection.getresponse() as response:
            content = response.read(lists.MAX_PAGE_BYTES + 1)
            if response.length and len(content) <= lists.MAX_PAGE_BYTES:
                raise http.client.IncompleteRead(b"", response.length)
            if response.will_close or not response.isclosed():
                self.close()
        return Response(response.status, content)


def client(kubectl: Kubectl) -> Client:
    """A client for the server and the certificate of kubectl's kubeconfig."""
    config = json.loads(kubectl.checked(["config", "view", "--flatten", "--minify", "-o", "json"]).stdout)
    settings = {**config["clusters"][0]["cluster"], **config["users"][0]["user"]}
    names = ("certificate-authority-data", "client-certificate-data", "client-key-data")
    ca, certificate, key = (base64.b64decode(settings[name]).decode() for name in names)
    context, server = tls.trusting(cadata=ca), urlsplit(settings["server"])
    with temporary.private_file(temporary.TMPFS_DIRECTORY, "login-", f"{certificate}\n{key}") as path:
        context.load_cert_chain(path)
    return Client(lambda: http.client.HTTPSConnection(server.netloc, timeout=TIMEOUT_SECONDS, context=context), {})
