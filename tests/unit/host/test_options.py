# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The argument specs match the classes that receive the options."""

from __future__ import annotations

import inspect

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Package, Repository
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import options
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.files import DesiredFile
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.services import DesiredService


@pytest.mark.parametrize(
    ("option", "taken_by"),
    [
        (options.PACKAGES["repositories"], Repository),
        (options.PACKAGES["packages"], Package),
        (options.PACKAGES["fetch"], Package),
        (options.CONFIGURATION["files"], DesiredFile),
        (options.CONFIGURATION["services"], DesiredService),
    ],
)
def test_option_names_match_constructor_arguments(option, taken_by):
    assert set(option["options"]) == set(inspect.signature(taken_by).parameters)


@pytest.mark.parametrize(
    ("spec", "typed"),
    [
        (options.PACKAGES, options.PackageOptions),
        (options.CONFIGURATION, options.ConfigurationOptions),
        (options.CONFIGURATION["purge"]["options"], options.PurgeRule),
        (options.CONFIGURATION["unmanaged_patterns"]["options"], options.UnmanagedConfigPattern),
        (options.IMAGES, options.ImageOptions),
    ],
)
def test_the_types_have_the_keys_of_the_argument_specs(spec, typed):
    assert set(spec) == set(typed.__annotations__)


def test_a_caller_without_runtimes_has_none_to_verify():
    assert ArgumentSpecValidator(options.STEPS).validate({}).validated_parameters["runtimes"] == {}
