# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Downloads are retried on temporary errors and checked for completeness."""

from __future__ import annotations

import http.client
import io
import urllib.error
from email.message import Message

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import download

URL = "https://example.com/key"


class Answer(io.BytesIO):
    """A response: `headers`, and the part of the file that arrives."""

    def __init__(self, content: bytes, **headers: str) -> None:
        super().__init__(content)
        self.headers = {name.replace("_", "-"): value for name, value in headers.items()}


class Server:
    """Sends these responses in order, and counts them."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *answers: Answer | Exception) -> None:
        self._answers = list(answers)
        self.slept: list[float] = []
        self.waited: list[int] = []
        monkeypatch.setattr("ansible.module_utils.urls.open_url", self._open)
        monkeypatch.setattr(download.time, "sleep", self.slept.append)

    def _open(self, url: str, timeout: int) -> Answer:
        self.waited.append(timeout)
        answer = self._answers.pop(0)
        if isinstance(answer, Exception):
            raise answer
        return answer


def _status(code: int) -> urllib.error.HTTPError:
    return urllib.error.HTTPError(URL, code, "no", Message(), None)


@pytest.mark.parametrize(
    "passing",
    [
        OSError("Temporary failure in name resolution"),
        _status(503),
        _status(429),
        http.client.IncompleteRead(b"ha"),
        Answer(b"half", Content_Length="8"),
    ],
    ids=["no name", "unavailable", "too many requests", "broken", "ended early"],
)
def test_temporary_errors_are_retried(monkeypatch: pytest.MonkeyPatch, passing: Answer | Exception) -> None:
    server = Server(monkeypatch, passing, Answer(b"a whole.", Content_Length="8"))
    assert (download.download(URL), server.slept) == (b"a whole.", [2.0])


def test_persistent_failure_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(monkeypatch, *[OSError("connection refused")] * 3)
    with pytest.raises(QuorumError, match=r"E2413 https://example\.com/key cannot be downloaded: connection refused"):
        download.download(URL)
    assert server.slept == [2.0, 8.0]


def test_optional_download_has_one_short_attempt(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(monkeypatch, TimeoutError("timed out"))
    with pytest.raises(QuorumError, match=r"E2413 .*timed out"):
        download.download(URL, retry=False)
    assert (server.waited, server.slept) == ([5], [])


def test_missing_file_is_not_retried(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(monkeypatch, _status(404))
    with pytest.raises(QuorumError, match="404"):
        download.download(URL)
    assert server.slept == []


def test_content_length_is_ignored_for_compressed_responses(monkeypatch: pytest.MonkeyPatch) -> None:
    Server(monkeypatch, Answer(b"unpacked", Content_Encoding="gzip", Content_Length="5"))
    assert download.download(URL) == b"unpacked"


def test_untrusted_certificate_is_not_reported_as_a_network_error(monkeypatch: pytest.MonkeyPatch) -> None:
    Server(monkeypatch, OSError("[SSL: CERTIFICATE_VERIFY_FAILED] unable to get local issuer certificate"))
    with pytest.raises(QuorumError, match=r"E2413 .*ca-certificates"):
        download.download(URL, retry=False)
