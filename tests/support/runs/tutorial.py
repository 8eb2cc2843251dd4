# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the steps of docs/tutorial.md, and run them as a user with an empty home directory."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT

#: The file that a code block replaces, by the block's language.
FILES = {"ini": "inventory.ini", "yaml": "group_vars/all/cluster.yml"}
#: Lab variables that the tutorial sets itself, or that a reader would not have.
OMITTED = ("ansible_user", "kube_version", "kube_etcd_snapshot_schedule")
TRANSCRIPTS = ROOT / "build" / "tutorial"
COMMAND_TIMEOUT = 1200


def steps() -> dict[int, list[tuple[str, str]]]:
    """Return the language and text of each code block, by the number of its section."""
    page = ROOT.joinpath("docs/tutorial.md").read_text(encoding="utf-8")
    return {
        int(number): re.findall(r"^```(\w+)\n(.*?)^```", section, re.MULTILINE | re.DOTALL)
        for number, section in re.findall(r"^## (\d+)\.(.*?)(?=^## |\Z)", page, re.MULTILINE | re.DOTALL)
    }


def shell_state(step: int) -> list[str]:
    """Return the `cd` and `export` commands before a step, so that each step can run on its own."""
    earlier = [text for number in range(1, step) for language, text in steps()[number] if language == "sh"]
    return [line for line in "".join(earlier).splitlines() if _changes_shell(line)]


def _changes_shell(command: str) -> bool:
    return command.startswith(("cd ", "export "))


@dataclass(frozen=True)
class Workstation:
    """A shell without the clone's Ansible settings. `binaries` are put first on its PATH."""

    inventory: Inventory
    home: Path
    binaries: Sequence[Path]

    @property
    def directory(self) -> Path:
        """The inventory directory that the first step creates."""
        return self.home / "tutorial"

    def follow(self, step: int) -> list[str]:
        """Write a step's files and run its commands. Return each command's output, except for `cd` and `export`."""
        state, outputs = shell_state(step), []
        TRANSCRIPTS.mkdir(parents=True, exist_ok=True)
        with (TRANSCRIPTS / f"{step}.txt").open("w", encoding="utf-8") as transcript:
            for language, text in steps()[step]:
                if language in FILES:
                    (self.directory / FILES[language]).write_text(self._for_the_lab(text), encoding="utf-8")
                for command in self._for_the_lab(text).splitlines() if language == "sh" else ():
                    if _changes_shell(command):
                        state.append(command)
                    else:
                        outputs.append(self.run(*state, command))
                        transcript.write(f"$ {command}\n{outputs[-1]}\n")
        return outputs

    def run(self, *commands: str) -> str:
        """Run commands that must succeed, and return their output."""
        path = os.pathsep.join([*map(str, self.binaries), *os.get_exec_path()])
        done = subprocess.run(
            ["bash", "-ec", "\n".join(commands)],
            cwd=self.home,
            env={"HOME": str(self.home), "PATH": path, "LC_ALL": "C.UTF-8"},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=COMMAND_TIMEOUT,
            check=False,
        )
        assert done.returncode == 0, f"{commands[-1]}\n{done.stdout[-6000:]}"
        return done.stdout.replace(str(self.home), "~")

    def add_lab_settings(self) -> None:
        """Add the SSH key, the mirror and the settings that containers need to the tutorial's inventory."""
        name = "group_vars/all/lab.yml"
        settings = yaml.safe_load((self.inventory.path.parent / name).read_text(encoding="utf-8"))
        needed = {key: value for key, value in settings.items() if key not in OMITTED}
        (self.directory / name).write_text(yaml.safe_dump(needed), encoding="utf-8")

    def _for_the_lab(self, text: str) -> str:
        """Replace the example addresses and user, as the page tells its reader to."""
        hosts = self.inventory.control_planes
        addresses = {f"192.0.2.{number}": host.address for number, host in enumerate(hosts, start=11)}
        text = re.sub(r"\d+(?:\.\d+){3}", lambda match: addresses[match[0]], text)
        return text.replace("ansible_user=admin", f"ansible_user={hosts[0].user}")
