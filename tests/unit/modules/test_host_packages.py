# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test host_packages: the removal options match the fields of their class."""

from dataclasses import fields

import yaml
from ansible_collections.quorum.kubernetes.plugins.doc_fragments.packages import ModuleDocFragment
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import PackageToRemove


def test_removal_options_match_the_class_fields():
    documented = yaml.safe_load(ModuleDocFragment.DOCUMENTATION)["options"]["absent"]["suboptions"]
    names = {option.get("aliases", [name])[0] for name, option in documented.items()}
    assert names == {field.name for field in fields(PackageToRemove)}
