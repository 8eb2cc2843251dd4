# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The round trips that cluster.yml may make to one host (docs/architecture.md)."""

INSTALLATION = 20
UNCHANGED = 8
