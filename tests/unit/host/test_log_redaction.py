"""Secrets disappear from logs, and the rest stays readable."""

from __future__ import annotations

import base64
import hashlib
import json
import time
from collections.abc import Callable
from urllib.parse import quote_plus

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.log_redaction import Redactor, find

PASSWORD = 'horse "bättery" & staple'
KEY = hashlib.sha512(b"key").digest()


def b64(text: str | bytes) -> str:
    return base64.b64encode(text.encode() if isinstance(text, str) else text).decode()


def escaped(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)[1:-1]


@pytest.mark.parametrize(
    "encode",
    [
        str,
        b64,
        quote_plus,
        escaped,
        lambda text: escaped(escaped(text)),
        lambda text: escaped(text).replace("&", r"\u0026"),
    ],
)
def test_a_known_value_is_hidden_in_each_encoding(encode: Callable[[str], str]) -> None:
    assert Redactor(["horse", PASSWORD]).hide_known(f"a{encode(PASSWORD)}b") == "a(hidden)b"


@pytest.mark.parametrize("user", ["abc", "abcd", "abcde"])
def test_a_password_is_hidden_in_basic_authentication(user: str) -> None:
    header = b64(f"{user}:{PASSWORD}")
    assert Redactor([PASSWORD]).hide_known(header) == f"{header[:8]}(hidden)"


@pytest.mark.parametrize(
    ("line", "known", "expected"),
    [
        ("eyJhbGciOi.eyJzdWIiOi.c2ln", "zdWI", "(hidden)"),
        ("password=other", "password", "(hidden)=(hidden)"),
        ("password=two words", "two words", "password=(hidden)"),
    ],
)
def test_one_match_does_not_prevent_another(line: str, known: str, expected: str) -> None:
    for host, controller in (([known], []), ([], [known])):
        assert Redactor(controller).hide_all(Redactor(host).hide_known(line)) == expected


def test_trivial_values_hide_nothing() -> None:
    assert Redactor(["", "a", "true", "\n"]).hide_known("a is true\n") == "a is true\n"


@pytest.mark.parametrize(
    ("line", "secret"),
    [
        ("joined with abcdef.{}", "0123456789abcdef"),
        ("Using key 0123456789ab{}", KEY.hex()[:52]),
        ("--certificate-key {}", "0123"),
        ("got {}", "eyJhbGciOi.eyJzdWIiOi.c2ln-_"),
        ("Authorization: Basic {}", "dXNlcjpw"),
        ("with Bearer {}", "opaque"),
        ("GET https://user:{}@example.com/v2/", "p@ss"),
        ("GET https://{}@example.com/v2/", "opaque"),
        ("GET https://example.com/?X-Amz-Signature={}", "abc123"),
        ("AWS_SECRET_ACCESS_KEY={} restic", "a/b+c"),
        ('"password": "{}", "user": "me"', r"two \" words"),
        ("passphrase = '{}'", "two words"),
        ("-----BEGIN EC PRIVATE KEY-----{}-----END EC PRIVATE KEY-----", "\n12:00 abc\n12:00 def\n"),
        ("-----BEGIN PRIVATE KEY-----{}\nthe next line", r"\nabc"),
        ("12:00 {}", b64(KEY[:48])),
        ("12:00 {}", b64(KEY[:32])),
    ],
)
def test_an_unknown_secret_is_hidden_by_its_form_or_label(line: str, secret: str) -> None:
    assert Redactor([]).hide_all(line.format(secret)) == line.format("(hidden)")


@pytest.mark.parametrize(
    "line",
    [
        f"pulled registry.k8s.io/pause@sha256:{KEY.hex()[:64]}",
        'secret "web-tls" not found; invalid bearer token; --authorization-mode=Node,RBAC --client-cert-auth=true',
        "GET https://10.0.0.1:6443/api/v1/namespaces/default/persistentvolumeclaims/database0/status/and/more",
    ],
)
def test_ordinary_lines_stay(line: str) -> None:
    assert Redactor([]).hide_all(line) == line


@pytest.mark.parametrize(
    "text",
    [
        json.dumps({"password": PASSWORD}),
        json.dumps({"auth": b64(f"me:{PASSWORD}")}),
        "Authorization = " + json.dumps(["Basic " + b64(f"me:{PASSWORD}")]),
        f"HTTPS_PROXY=http://me:{quote_plus(PASSWORD).replace('+', '%20')}@proxy",
        f"client-key-data: {b64(PASSWORD)}",
    ],
)
def test_credentials_in_files_are_decoded(text: str) -> None:
    assert PASSWORD in find(text)


@pytest.mark.parametrize("part", ["a", "-", "A", "eyJ", "://", "token", "\\", " "])
def test_a_repetitive_line_takes_no_quadratic_time(part: str) -> None:
    started = time.process_time()
    Redactor([]).hide_all(part * 50_000)
    assert time.process_time() - started < 3
