# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A kubelet gets a certificate for its own node's name and addresses, and for nothing else."""

from __future__ import annotations

import base64
import json
import os
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubelet_certificates
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.kubelet_certificates import consider, refusal
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

NODES = {"w1": ["10.0.0.21", "fd00:0::21"], "cp1": ["10.0.0.11"]}
NAMES = "DNS:w1,IP:10.0.0.21,IP:fd00::21"
Spec = Callable[..., dict[str, Any]]


@pytest.fixture(scope="module")
def spec(tmp_path_factory: pytest.TempPathFactory) -> Spec:
    """Build a kubelet's CSR with openssl; `more` has additional extensions."""
    key = tmp_path_factory.mktemp("key") / "key.pem"
    subprocess.run(["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key], check=True)

    def make(names: str = NAMES, subject: str = "/O=system:nodes/CN=system:node:w1", *more: str) -> dict[str, Any]:
        extensions = [*([f"subjectAltName={names}"] if names else []), *more]
        argv = ["openssl", "req", "-new", "-key", str(key), "-subj", subject]
        argv += [word for extension in extensions for word in ("-addext", extension)]
        request = subprocess.run(argv, check=True, capture_output=True).stdout
        return {
            "request": base64.b64encode(request).decode(),
            "username": "system:node:w1",
            "groups": ["system:nodes", "system:authenticated"],
            "usages": ["digital signature", "server auth"],
        }

    return make


def test_its_own_name_and_addresses_are_approved(spec: Spec) -> None:
    assert refusal(spec(), NODES) == ""
    assert refusal(spec("IP:10.0.0.21"), NODES) == ""
    assert refusal({**spec(), "usages": ["digital signature", "key encipherment", "server auth"]}, NODES) == ""


@pytest.mark.parametrize(
    ("names", "reason"),
    [
        (f"{NAMES},IP:10.0.0.11", "its SANs do not match the node: 10.0.0.11"),
        ("DNS:w1,DNS:kubernetes.default,IP:10.96.0.1", "its SANs do not match the node: 10.96.0.1, kubernetes.default"),
        ("DNS:cp1", "its SANs do not match the node: cp1"),
        (f"{NAMES},URI:spiffe://w1", "neither a DNS name nor an IP address"),
        (f"{NAMES},email:root@w1", "neither a DNS name nor an IP address"),
        ("", "it is not a valid kubelet CSR"),
    ],
)
def test_names_of_other_hosts_are_refused(spec: Spec, names: str, reason: str) -> None:
    assert reason in refusal(spec(names), NODES)


def test_another_subject_or_another_purpose_is_refused(spec: Spec) -> None:
    for subject in ("/O=system:nodes/CN=system:node:cp1", "/O=system:masters/CN=system:node:w1", "/CN=system:node:w1"):
        assert refusal(spec(NAMES, subject), NODES) == "its subject does not match the requesting node"
    own = "/O=system:nodes/CN=system:node:w1"
    assert "its subject has a duplicate attribute" in refusal(spec(NAMES, f"/O=system:masters{own}"), NODES)
    assert "is not a valid kubelet CSR" in refusal(spec(NAMES, own, "basicConstraints=CA:TRUE"), NODES)
    assert (
        refusal({**spec(), "usages": ["server auth", "client auth"]}, NODES) == "it has invalid key usages: client auth"
    )
    assert (
        refusal({**spec(), "usages": ["digital signature"]}, NODES)
        == "it has invalid key usages: server auth is missing"
    )


def test_an_unknown_requester_or_one_that_is_not_a_kubelet_is_refused(spec: Spec) -> None:
    for who in ({"username": "system:serviceaccount:default:w1"}, {"groups": ["system:authenticated"]}):
        assert refusal({**spec(), **who}, NODES) == "only kubelets may request a serving certificate"
    assert refusal(spec(), {"cp1": ["10.0.0.11"]}) == "the node is unknown; add it to the inventory and run cluster.yml"


@pytest.mark.parametrize(
    "text", ["", "-----BEGIN CERTIFICATE REQUEST-----\nMIIB\n-----END CERTIFICATE REQUEST-----", "MDM="]
)
def test_a_damaged_request_is_refused(spec: Spec, text: str) -> None:
    damaged = {**spec(), "request": base64.b64encode(text.encode()).decode()}
    assert refusal(damaged, NODES).startswith("it is not a valid kubelet CSR")


def test_a_request_truncated_at_any_point_is_refused(spec: Spec) -> None:
    asked = spec()
    whole = der_of(asked)
    for length in range(0, len(whole), 7):
        assert refusal(with_text(asked, pem_of(whole[:length])), NODES) != ""


def der_of(spec: dict[str, Any]) -> bytes:
    return base64.b64decode("".join(base64.b64decode(spec["request"]).decode().splitlines()[1:-1]))


def pem_of(der: bytes) -> str:
    return f"-----BEGIN CERTIFICATE REQUEST-----\n{base64.encodebytes(der).decode()}-----END CERTIFICATE REQUEST-----\n"


def with_text(spec: dict[str, Any], text: str) -> dict[str, Any]:
    return {**spec, "request": base64.b64encode(text.encode()).decode()}


def element(tag: int, *contents: bytes) -> bytes:
    size = len(b"".join(contents))
    digits = size.to_bytes((size.bit_length() + 7) // 8, "big")
    return bytes([tag, size] if size < 0x80 else [tag, 0x80 | len(digits), *digits]) + b"".join(contents)


def children(der: bytes) -> list[bytes]:
    ((_tag, content),) = kubelet_certificates.elements(der)
    return [element(*one) for one in kubelet_certificates.elements(content)]


def edited(der: bytes, path: tuple[int, ...], edit: Callable[[bytes], bytes]) -> bytes:
    """The request with one element replaced. `path` has its position at each level."""
    if not path:
        return edit(der)
    parts = children(der)
    parts[path[0]] = edited(parts[path[0]], path[1:], edit)
    return element(der[0], *parts)


def test_text_outside_the_pem_block_is_refused(spec: Spec) -> None:
    """Kubernetes skips it and signs the first block."""
    own, other = der_of(spec()), der_of(spec("DNS:not-mine.example.com"))
    heads = (element(0x30, children(own)[0], element(4, b"\0" * n), other)[: -len(other)] for n in range(6))
    head = base64.encodebytes(next(one for one in heads if len(one) % 3 == 0)).decode()
    assert refusal(with_text(spec(), pem_of(own)), NODES) == ""
    for text in (head + pem_of(other), f"-----\n{pem_of(own)}", f"{pem_of(own)}-----\n", pem_of(own) + pem_of(other)):
        assert refusal(with_text(spec(), text), NODES) != ""


ATTRIBUTE, NAMES_VALUE = (0, 3, 0), (0, 3, 0, 1, 0, 0, 1)
OTHER_NAMES = element(4, element(0x30, element(0x82, b"not-mine.example.com")))


@pytest.mark.parametrize(
    ("path", "edit"),
    [
        pytest.param((2,), lambda der: der + element(5), id="a fourth element"),
        pytest.param(NAMES_VALUE, lambda der: OTHER_NAMES + der, id="two values, of which Go reads the first"),
        pytest.param(ATTRIBUTE, lambda der: b"\x3f" + der[1:], id="a tag that continues in the next byte"),
        pytest.param(ATTRIBUTE, lambda der: b"\x31" + der[1:], id="another tag"),
        pytest.param(ATTRIBUTE, lambda der: der[:1] + b"\x81" + der[1:], id="a length that is not minimal"),
        pytest.param((0, 1, 0, 0, 1), lambda der: b"\x1e" + der[1:], id="a subject in UTF-16"),
    ],
)
def test_a_request_that_parsers_may_read_differently_is_refused(
    spec: Spec, path: tuple[int, ...], edit: Callable[[bytes], bytes]
) -> None:
    own = der_of(spec())
    assert edited(own, path, lambda der: der) == own
    assert refusal(with_text(spec(), pem_of(edited(own, path, edit))), NODES) != ""


def test_names_may_be_critical(spec: Spec) -> None:
    assert refusal(spec(f"critical,{NAMES}"), NODES) == ""


def test_an_approval_is_for_the_object_that_was_read(
    spec: Spec, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    kubectl, said = tmp_path / "kubectl", tmp_path / "said"
    kubectl.write_text(f'#!/bin/sh\necho "$@" > {said}\ncat >> {said}\nexit $(cat {tmp_path}/status)\n')
    kubectl.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    request = {"metadata": {"name": "csr-1", "resourceVersion": "7"}, "spec": spec()}
    (tmp_path / "status").write_text("0")
    assert consider(request, NODES) == "approved CSR csr-1 from system:node:w1"
    command, document = said.read_text().splitlines()
    assert "replace --raw" in command and "/csr-1/approval" in command
    sent = json.loads(document)
    assert sent["metadata"] == request["metadata"] and sent["spec"] == request["spec"]
    assert [(one["type"], one["status"]) for one in sent["status"]["conditions"]] == [("Approved", "True")]


def test_decided_and_invalid_requests_are_left_alone(spec: Spec) -> None:
    request = {"metadata": {"name": "csr-1"}, "spec": spec("DNS:cp1"), "status": {}}
    assert (
        consider(request, NODES) == "did not approve CSR csr-1 from system:node:w1: its SANs do not match the node: cp1"
    )
    request["status"] = {"conditions": [{"type": "Denied"}]}
    assert consider(request, NODES) == ""


def test_the_role_installs_what_a_reset_removes() -> None:
    assert tuple(render("addons", "__addons_approver").values()) == kubelet_certificates.FILES
