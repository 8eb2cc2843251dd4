"""Test with the newest version of every tool, ignoring the requirements' bounds, and report what breaks.

The environment is `build/newest`; `.venv` stays as it is.
"""

import re
import subprocess
import sys

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tools.gate_list import GATES
from tools.venv import LOCK, ROOT

NEWEST = ROOT / "build" / "newest"
BIN = NEWEST / "bin"
PLAIN = ("ansible-playbook", "--syntax-check", "-i", "inventory/sample/inventory.ini", "playbooks/cluster.yml")


def main() -> int:
    """Install, compare with the lock file, run lint, the unit tests and a plain command; return the exit status."""
    subprocess.run([sys.executable, "-m", "venv", "--clear", str(NEWEST)], check=True)
    pip = (str(BIN / "python"), "-m", "pip", "--disable-pip-version-check")
    subprocess.run([*pip, "install", "--quiet", *(each.name for each in requirements())], check=True)
    installed = subprocess.run([*pip, "freeze"], check=True, capture_output=True, text=True).stdout
    broken = [warning] if (warning := plain_command()) else []
    for gate in (each for each in GATES if each.group in ("lint", "unit")):
        if subprocess.run([str(BIN / "python"), "-m", "tools.gates", gate.name], cwd=ROOT, check=False).returncode:
            broken.append(f"{gate.name} did not pass, see above")
    for line in differences(LOCK.read_text(encoding="utf-8"), installed):
        print(f"figure: differs from the lock file: {line}")
    for line in broken or ["nothing"]:
        print(f"figure: will break: {line}")
    return 1 if broken else 0


def requirements(**platform: str) -> list[Requirement]:
    """Return the packages in the requirement files."""
    texts = [(ROOT / name).read_text(encoding="utf-8") for name in ("requirements.txt", "requirements-dev.txt")]
    return parse("\n".join(texts), **platform)


def parse(text: str, **platform: str) -> list[Requirement]:
    """Return the requirements that apply to this machine. `platform` overrides its environment markers."""
    found = map(Requirement, re.findall(r"^\w[^#\n]*", text, re.MULTILINE))
    return [each for each in found if not each.marker or each.marker.evaluate(platform)]


def plain_command() -> str:
    """Return the problems of a command that must print no warning, if there are any."""
    done = subprocess.run([str(BIN / PLAIN[0]), *PLAIN[1:]], cwd=ROOT, check=False, capture_output=True, text=True)
    if not done.returncode and not done.stderr:
        return ""
    return f"{PLAIN[0]} ends with {done.returncode} and prints: {done.stderr.partition(chr(10))[0]}"


def differences(locked: str, installed: str) -> list[str]:
    """Return a line for each package that the lock file lacks, or pins to another version."""
    before, now = versions(locked), versions(installed)
    changed = [name for name in now if now[name] != before.get(name)]
    return [f"{name} {now[name]}, locked {before.get(name, 'not at all')}" for name in changed]


def versions(text: str, **platform: str) -> dict[str, str]:
    """Return the versions in lines such as "cffi==2.1.1"."""
    return {canonicalize_name(each.name): pin.version for each in parse(text, **platform) for pin in each.specifier}


if __name__ == "__main__":
    try:
        sys.exit(main())
    except subprocess.CalledProcessError as error:
        sys.exit(f"{' '.join(error.cmd[:4])} failed with exit status {error.returncode}")
