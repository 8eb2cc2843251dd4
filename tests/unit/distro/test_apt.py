# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Parsing the output of dpkg and apt, and writing sources files."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import one_line
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt import Installed
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, Repository
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

KUBEADM = Package("kubeadm", "1.37.1-*")
# How apt 3 reports the errors of sqv, its signature verifier.
SQV = (
    "W: OpenPGP signature verification failed: https://example.com  InRelease: "
    "Sub-process /usr/bin/sqv returned an error code (1), error message is:"
)


def test_the_output_of_dpkg_query_is_read() -> None:
    text = "kubeadm\thi \t1.37.1-1.1\nkubelet\tiF \t1.37.1-1.1\nhaproxy\tun \t\n"
    assert apt.installed(FakeRunner().on("dpkg-query", Result(1, text)), ["kubeadm", "kubelet", "haproxy"]) == {
        "kubeadm": Installed("hi ", "1.37.1-1.1"),
        "kubelet": Installed("iF ", "1.37.1-1.1"),
        "haproxy": Installed("un ", ""),
    }


def test_a_version_is_passed_to_apt_as_a_pattern() -> None:
    assert [apt.argument(KUBEADM), apt.argument(Package("haproxy"))] == ["kubeadm=1.37.1-*", "haproxy"]


def test_not_held_includes_packages_that_are_not_installed() -> None:
    installed = {"kubeadm": Installed("hi ", "1"), "kubelet": Installed("ii ", "1")}
    assert apt.not_held(["kubeadm", "kubelet", "kubectl"], installed) == ["kubelet", "kubectl"]


def test_a_flat_repository_in_deb822_form() -> None:
    repository = Repository("kubernetes", ("https://example.com/deb/",), ("/",), (), "https://example.com/key", "AB")
    assert apt.sources(repository) == (
        "# Ansible managed (quorum.kubernetes)\n"
        "Types: deb\n"
        "URIs: https://example.com/deb/\n"
        "Suites: /\n"
        "Signed-By: /etc/apt/keyrings/kubernetes.asc\n"
    )


def test_a_repository_with_components_in_deb822_form() -> None:
    repository = Repository("containerd", ("https://example.com",), ("bookworm",), ("stable", "test"), "", "")
    assert "Suites: bookworm\nComponents: stable test\n" in apt.sources(repository)


@pytest.mark.parametrize(
    ("output", "advice"),
    [
        ("W: GPG error: x InRelease: The following signatures were invalid: EXPKEYSIG 234654DA9A296436", "expired"),
        (
            "W: GPG error: x InRelease: The following signatures couldn't be verified: NO_PUBKEY 656052C9",
            "expected key",
        ),
        (f"{SQV} Signing key on 668E is bad: The primary key is not live   because: Expired on 2025-01-01", "expired"),
        (f"{SQV} Missing key 775B56306A15, which is needed to verify signature.", "expected key"),
        (
            f"{SQV} Policy rejected it   because: SHA1 is not considered secure since 2026-02-01",
            "default-sequoia.config",
        ),
        ("E: Version '9.9.9-*' for 'kubeadm' was not found", "apt-cache madison"),
        ("E: Packages need to be removed but remove is disabled.", "--simulate"),
        ("E: Unable to locate package kubeadm", "URL of the package repository"),
        ("E: Conflicting values set for option Signed-By regarding source x", "remove the other entry"),
        ("something else", "run the same command"),
        ("W: GPG error: https://a InRelease: EXPKEYSIG 234654DA9A296436", "kube_package_key_url"),
        ("E: Packages were downgraded and -y was used without --allow-downgrades.", "dpkg-query --show"),
        ("W: Failed to fetch https://a/InRelease Certificate verification failed: NOT trusted.", "ca-certificates"),
    ],
)
def test_failure_has_a_fix(output: str, advice: str) -> None:
    error = apt.apt_error("apt-get install", Result(100, "", output))
    assert error.code == "E2416"
    assert one_line(output) in error.problem
    assert advice in error.fix


def test_network_failure_is_not_reported_as_a_wrong_version() -> None:
    update = Result(
        0,
        "Err:1 https://example.com  InRelease\n",
        "W: Failed to fetch https://example.com/InRelease  Temporary failure resolving 'example.com'\n"
        "W: Some index files failed to download. They have been ignored, or old ones used instead.\n",
    )
    install = Result(100, "", "E: Version '1.37.1-*' for 'kubeadm' was not found\n")
    error = apt.apt_error("apt-get install", install, apt.fetch_warnings(update))
    assert (
        "Temporary failure resolving 'example.com' | E: Version '1.37.1-*' for 'kubeadm' was not found" in error.problem
    )
    assert "network" in error.fix


@pytest.mark.parametrize(
    ("line", "is_held"),
    [
        ("E: Could not get lock /var/lib/apt/lists/lock. It is held by process 28738 (apt-get)", True),
        (
            "E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?",
            True,
        ),
        ("dpkg: error: dpkg frontend lock was locked by another process with pid 28922", True),
        ("dpkg: error: dpkg database lock was locked by another process with pid 28974", True),
        (
            "Waiting for cache lock: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 28860...",
            False,
        ),
        ("E: Unable to locate package kubeadm", False),
    ],
)
def test_lock_errors_are_distinguished_from_other_failures(line: str, is_held: bool) -> None:
    assert apt.lock_errors(Result(100, "Reading package lists...\n", f"{line}\n")) == ([line] if is_held else [])
    assert apt.lock_errors(Result(0, "", line)) == []
