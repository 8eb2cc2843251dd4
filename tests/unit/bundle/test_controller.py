# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The collection in a bundle is complete."""

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import controller
from ansible_collections.quorum.kubernetes.tests.unit.project.project import files

from tools.collection_link import ROOT


def test_the_allowlist_matches_every_file_of_the_product():
    product = {path for path in files() if path.relative_to(ROOT).parts[0] in ("meta", "playbooks", "plugins", "roles")}
    assert product - {path for pattern in controller._CONTENT for path in ROOT.glob(pattern)} == set()
