# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test the removal options of host_packages."""

from dataclasses import fields

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import PackageToRemove
from ansible_collections.quorum.kubernetes.plugins.modules import host_packages


def test_removal_options_match_the_class_fields():
    documented = yaml.safe_load(host_packages.DOCUMENTATION)["options"]["absent"]["suboptions"]
    assert set(documented) == {field.name for field in fields(PackageToRemove)}
