"""Extracting an exit reason from a log, and redacting secrets."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import log_lines


@pytest.mark.parametrize(
    ("lines", "told"),
    [
        ((), ""),
        (("started", "", "  bye  "), "bye"),
        (
            (
                "E1223 17:01:02.1 1 reflector.go:5] failed to list",
                "F1223 17:01:02.345678       1 server.go:42] no CA",
                "I1223 x",
            ),
            "no CA",
        ),
        (
            ('{"level":"fatal","msg":"failed to open","error":"no space left on device"}', "end"),
            "failed to open: no space left on device",
        ),
        (
            ("[ERROR] a", '[FATAL] plugin/loop: Loop (1 -> :53) detected for zone "."'),
            '[FATAL] plugin/loop: Loop (1 -> :53) detected for zone "."',
        ),
        (("error: first", "error: last", "done"), "error: last"),
        (("3",), "3"),
        (("flag provided but not defined: -x", "Usage:", "-v shows errors"), "flag provided but not defined: -x"),
    ],
)
def test_most_specific_error_line_is_chosen(lines: tuple[str, ...], told: str) -> None:
    assert log_lines.exit_reason(lines) == told


def test_untrusted_text_is_sanitized() -> None:
    assert log_lines.sanitized("a\x1b[31m\n\u202e b\u200b{{ c }}<b>") == "a [31m b {{ c }}<b>"
    assert len(log_lines.sanitized("x" * 999)) == log_lines.MAX_LENGTH


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("dial http://hunter2@proxy:80 failed", "dial http://…@proxy:80 failed"),
        ("dial http://me:hun@ter2@proxy failed", "dial http://me:…@proxy failed"),
        ("dial postgres://app:hunter2@db/shop failed", "dial postgres://app:…@db/shop failed"),
        ('login {"password": "hunter2", "user": "app"}', 'login {"password": …, "user": "app"}'),
        ("Authorization: Bearer abc.def refused", "Authorization: Bearer … refused"),
        ("token=abc123; no access", "token=…; no access"),
        ("https://10.0.0.1:6443/a@b answers", "https://10.0.0.1:6443/a@b answers"),
    ],
)
def test_secrets_are_redacted(text: str, shown: str) -> None:
    assert log_lines.sanitized(text) == shown


def test_a_quoted_configuration_file_is_not_shown() -> None:
    for line in (r'err="{\"secret\": \"hunter2\"}"', "Object 'Kind' is missing in '{key: hunter2}'"):
        assert "hunter2" not in log_lines.exit_reason([line])
