# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""downloads.yml lists everything that an installation downloaded.

This must run before tests that pull further images.
"""

from __future__ import annotations

from urllib.parse import urlsplit

import pytest

from lab.servers import FILE_SERVER
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.inspection import fetched
from tests.support.runs.playbook import PlaybookRun

HISTORY = "cat /var/log/apt/history.log || true"  # absent if apt installed nothing


@pytest.fixture(scope="module")
def lists(inventory: Inventory, tmp_path_factory: pytest.TempPathFactory) -> dict[str, list[str]]:
    """The lines of each list."""
    folder = tmp_path_factory.mktemp("downloads")
    options = ("-e", f"kube_downloads_directory={folder}")
    with PlaybookRun(inventory.path, "downloads.yml", folder / "log", *options) as run:
        assert run.wait(timeout=120).rc == 0, run.tail()
        images = run.text().partition("\nImages\n")[2].partition("\n\n")[0]
    assert "sha256:" in images
    assert "unknown" not in images
    return {path.name: path.read_text(encoding="utf-8").splitlines() for path in folder.glob("*.txt")}


def test_every_image_is_listed(inventory: Inventory, lists: dict[str, list[str]], figure: Figure) -> None:
    answers = [remote.output(host, "crictl images -o json") for host in inventory.kubernetes_hosts]
    images = {image for answer in answers for image in fetched.images(answer)}
    assert images
    assert images - set(lists["images.txt"]) == set()
    figure(f"{len(images)} images were fetched, {len(lists['images.txt'])} are listed")


def test_every_file_and_package_is_listed(inventory: Inventory, lists: dict[str, list[str]], figure: Figure) -> None:
    hosts = inventory.hosts.values()
    created = inventory.path.resolve().stat().st_mtime
    log = FILE_SERVER.log.read_text(encoding="utf-8", errors="replace")
    paths = fetched.paths(log, {host.address for host in hosts}, created)
    packages = {name for path in paths if (name := fetched.package(path))}
    packages |= {name for host in hosts for name in fetched.asked_for(remote.output(host, HISTORY))}
    files = {path for path in paths if not fetched.package(path)}
    assert "kubelet" in packages
    missing = packages - {line.partition("=")[0] for line in lists["packages.txt"]}
    missing |= files - {urlsplit(line.split()[1]).path for line in lists["files.txt"]}
    assert missing == set()
    figure(f"{len(packages)} packages and {len(files)} files were fetched")
