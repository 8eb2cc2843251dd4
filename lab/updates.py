# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A repository with two versions of a package. Like a microcode update, the second one requests a reboot."""

from lab import repository
from lab.cache import locked
from lab.debian import architecture
from lab.packages import Package

PATH = "updates"
NAME = "lab-firmware"
OLD, NEW = "1.0", "1.1"
CONFIGURATION = f"/etc/{NAME}.conf"
_REQUEST_REBOOT = f"""\
#!/bin/sh
if [ "$1" = configure ] && [ -n "$2" ]; then
    touch /run/reboot-required
    echo {NAME} >>/run/reboot-required.pkgs
fi
"""


def publish() -> None:
    """Add the repository to the mirror."""
    packages = [
        Package(
            NAME,
            version,
            "A package whose update requests a reboot",
            programs=dict,
            files={CONFIGURATION.lstrip("/"): f"version={version}\n"},
            conffiles=(CONFIGURATION,),
            scripts={"postinst": _REQUEST_REBOOT},
        )
        for version in (OLD, NEW)
    ]
    with locked("mirror"):
        repository.publish_flat(PATH, packages, "Updates, built by the lab", architecture())
