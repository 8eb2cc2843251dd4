# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record of the bundles that bundle.yml has built. It is beside the inventory, and so travels apart from them.

The key is the Kubernetes version. Unlike a file name it stays the same, and the inventory says which one to expect.
"""

from pathlib import Path

FILE = "bundle-checksums.txt"  # Ansible skips this extension in an inventory directory


def record(directory: str, version: str, checksum: str) -> None:
    with Path(directory, FILE).open("a", encoding="ascii") as stream:
        stream.write(f"{version} {checksum}\n")


def recorded(directory: str, version: str) -> list[str]:
    file = Path(directory, FILE)
    lines = file.read_text(encoding="ascii", errors="replace").splitlines() if directory and file.exists() else []
    return [fields[-1] for fields in map(str.split, lines) if fields[:1] == [version]]
