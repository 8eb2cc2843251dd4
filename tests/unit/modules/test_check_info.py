"""Test check_info: the default paths."""

from __future__ import annotations

import yaml
from ansible_collections.quorum.kubernetes.plugins.modules import check_info


def test_default_paths_match_the_documentation() -> None:
    options = yaml.safe_load(check_info.DOCUMENTATION)["options"]
    assert options["paths"]["default"] == check_info.DEFAULT_PATHS
