"""Secrets disappear from logs, and the rest stays readable."""

from __future__ import annotations

import base64
import hashlib
import json
import time
from collections.abc import Callable
from urllib.parse import quote_plus

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.host.log_redaction import find, hide_unknown, hiding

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
    assert hiding(["horse", PASSWORD])(f"a{encode(PASSWORD)}b") == "a(hidden)b"


@pytest.mark.parametrize("user", ["abc", "abcd", "abcde"])
def test_a_password_is_hidden_in_basic_authentication(user: str) -> None:
    header = b64(f"{user}:{PASSWORD}")
    assert hiding([PASSWORD])(header) == f"{header[:8]}(hidden)"


def test_trivial_values_hide_nothing() -> None:
    assert hiding(["", "a", "true", "\n"])("a is true\n") == "a is true\n"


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
    assert hide_unknown(line.format(secret)) == line.format("(hidden)")


@pytest.mark.parametrize(
    "line",
    [
        f"pulled registry.k8s.io/pause@sha256:{KEY.hex()[:64]}",
        'secret "web-tls" not found; invalid bearer token; --authorization-mode=Node,RBAC',
        "GET https://10.0.0.1:6443/api/v1/namespaces/default/persistentvolumeclaims/database0/status/and/more",
    ],
)
def test_ordinary_lines_stay(line: str) -> None:
    assert hide_unknown(line) == line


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
    hide_unknown(part * 50_000)
    assert time.process_time() - started < 3
