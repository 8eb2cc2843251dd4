# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One running cluster for all files, and the servers that its security features need."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.servers import oidc, registries, restic
from tests.support.sites import renewal
from tests.support.sites.hardened import USER_FILE, HardenedSite
from tests.support.sites.restoring import PASSPHRASE


@pytest.fixture(scope="session")
def gateway(inventory: Inventory) -> str:
    """The address at which the nodes reach this machine."""
    return str(urlsplit(inventory.variable("kube_package_repository")).hostname)


@pytest.fixture(scope="session")
def site(
    inventory: Inventory, lab: Lab, scenario_directory: Path, gateway: str, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[HardenedSite]:
    """The inventory turns everything on, but cluster.yml has not applied it yet."""
    with contextlib.ExitStack() as servers:
        site = HardenedSite(inventory, lab, scenario_directory, servers.enter_context(oidc.serve(gateway)))
        site.create_secret()
        site.configure(
            kube_hardening="cis",
            kube_oidc=[site.issuer.entry()],
            kube_control_plane_files=[USER_FILE],
            kube_backup_passphrase=PASSPHRASE,
            **renewal.VARIABLES,
            **servers.enter_context(registries.running(inventory)),
            **servers.enter_context(restic.repository(inventory, tmp_path_factory.mktemp("restic"))),
        )
        yield site
