# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab's exception."""

INSTALL = "Install the package that provides it, and run the same command again"


class LabError(Exception):
    """An error and its fix. The default fix is to try again."""

    def __init__(self, seen: str, fix: str = "") -> None:
        super().__init__(seen)
        self.seen = seen
        self.fix = fix or "Run the same command again: completed steps are kept"
