# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Download etcd's release archive. The snapshot timer imports `release`, and has no Ansible to download with."""

from __future__ import annotations

import os
import platform
import tempfile
from collections.abc import Sequence

from .._host import files as host_files
from .._host.download import fetch_verified
from .release import DOWNLOAD_ERRORS, architecture, archive_url, expected_digest, unpack


def install(version: str, url: str, checksum: str, programs: Sequence[str], directory: str) -> None:
    """Download and verify a release archive, and extract the binaries."""
    arch = architecture(platform.machine())
    digest = expected_digest(checksum, version, arch)
    host_files.make_directory(directory)
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        archive = os.path.join(scratch, "etcd.tar.gz")
        fetch_verified(archive_url(url, version, arch), digest, archive, **DOWNLOAD_ERRORS)
        unpack(archive, programs, directory)
