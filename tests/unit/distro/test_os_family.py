# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Distributions, their families, and the releases that are supported."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import os_family


@pytest.mark.parametrize(
    ("os_id", "version", "expected"),
    [
        ("ubuntu", "24.04", ("debian", True, "name")),
        ("ubuntu", "24.10", ("debian", False, "name")),
        ("raspbian", "12", ("debian", False, "name")),
        ("rhel", "9.6", ("redhat", True, "9")),
        ("almalinux", "10.0", ("redhat", True, "10")),
        ("rocky", "8.10", ("redhat", False, "8")),
        ("centos", "9", ("redhat", False, "9")),
    ],
)
def test_family_support_and_codename(os_id, version, expected):
    family = os_family.of(os_id)
    assert (family.name, family.supports(os_id, version), family.codename("name", version)) == expected
