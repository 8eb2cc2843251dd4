"""Which packages have to be installed."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt import Installed
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, missing

KUBEADM = Package("kubeadm", "1.37.1-*")


@pytest.mark.parametrize(
    ("seen", "is_missing"),
    [
        (None, True),
        (Installed("ii ", "1.37.1-1.1"), False),
        (Installed("hi ", "1.37.1-3.1"), False),
        (Installed("ii ", "1.37.10-1.1"), True),
        (Installed("ii ", "1.36.3-1.1"), True),
        (Installed("iU ", "1.37.1-1.1"), True),
        (Installed("iF ", "1.37.1-1.1"), True),
        (Installed("iHR", "1.37.1-1.1"), True),
        (Installed("rc ", "1.37.1-1.1"), True),
    ],
)
def test_package_must_be_fully_installed_in_the_desired_version(seen: Installed | None, is_missing: bool) -> None:
    installed = {"kubeadm": seen} if seen else {}
    assert missing([KUBEADM], installed) == ([KUBEADM] if is_missing else [])


def test_empty_version_matches_any() -> None:
    assert missing([Package("haproxy")], {"haproxy": Installed("ii ", "2.6.12-1")}) == []
