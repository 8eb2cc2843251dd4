# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The base of all other packages: errors, commands, polling, locks, versions and file paths."""

from __future__ import annotations

from . import payload_importer

payload_importer.install(payload_importer.__spec__.loader)  # every module imports this package early
