# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The namespace for the add-on tests."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.support.clients.kube_api import KubeApi
from tests.support.clients.pods import baseline_namespace
from tests.support.sites.addons import FOLDER, NAMESPACE


@pytest.fixture(scope="package")
def folder(api: KubeApi) -> Iterator[str]:
    """The API path of the test namespace."""
    api.apply(FOLDER, baseline_namespace(NAMESPACE))
    yield FOLDER
    api.delete(FOLDER)
