# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The signing plan never allows a second CA."""

from __future__ import annotations

from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import external_etcd as etcd_certificates


def test_two_cas_are_a_problem() -> None:
    def report(ca: str, has_key: bool) -> dict[str, Any]:
        return {"ca": ca, "has_ca_key": has_key, "requests": []}

    two_keys = {"a": report("x", True), "b": report("x", True)}
    assert etcd_certificates.signing_plan(two_keys, ["a", "b"])["problem"].startswith("a and b ")
    two_cas = {"a": report("x", True), "b": report("y", False)}
    assert (
        etcd_certificates.signing_plan(two_cas, ["a", "b"])["problem"]
        == "the hosts have different etcd CA certificates (ca.crt); copy the one that etcd uses to all hosts"
    )
    assert etcd_certificates.signing_plan({"a": report("", False), "b": report("x", True)}, ["a", "b"])["host"] == "b"
