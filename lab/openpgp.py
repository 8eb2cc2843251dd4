# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The signing keys of the lab's package repositories."""

import shutil
import time
from pathlib import Path

from lab.cache import KEYS
from lab.errors import LabError
from lab.process import attempt, run


class SigningKey:
    """An OpenPGP key without a passphrase, in a keyring of its own in the lab's cache."""

    def __init__(self, name: str) -> None:
        self._home = KEYS / name
        self._user = f"quorum.kubernetes lab ({name})"

    def fingerprint(self) -> str:
        """Return the key's fingerprint, generating the key if necessary."""
        found = parse_fingerprint(self._list())
        if not found:
            self._home.mkdir(parents=True, mode=0o700, exist_ok=True)
            self._gpg("--passphrase", "", "--quick-generate-key", self._user, "rsa3072", "sign", "never")
            found = parse_fingerprint(self._list())
        if not found:
            raise LabError(f"gpg generated no key in {self._home}", "Remove that directory and run the command again")
        return found

    def armored(self) -> str:
        """Return the public key as text."""
        return self._gpg("--armor", "--export", self.fingerprint())

    def sign_inline(self, source: Path, target: Path) -> None:
        """Write InRelease: the text and its signature in one file."""
        self._sign("--clearsign", source, target)

    def sign_detached(self, source: Path, target: Path) -> None:
        """Write Release.gpg, the detached signature."""
        self._sign("--detach-sign", source, target)

    def sign_rpm(self, package: Path) -> None:
        """Add a signature to an rpm package."""
        macros = (f"_gpg_name {self.fingerprint()}", f"_gpg_path {self._home}", f"__gpg {shutil.which('gpg')}")
        run(["rpmsign", *(f"--define={macro}" for macro in macros), "--addsign", str(package)])
        self._stop_agent()

    def _sign(self, how: str, source: Path, target: Path) -> None:
        options = ["--local-user", self.fingerprint(), "--armor", "--digest-algo", "SHA512", "--yes"]
        self._gpg(*options, "--output", str(target), how, str(source))

    def _list(self) -> str:
        if not self._home.is_dir():
            return ""
        return attempt([*self._command(), "--with-colons", "--list-secret-keys"]).stdout

    def _gpg(self, *arguments: str) -> str:
        output = run([*self._command(), *arguments])
        self._stop_agent()
        return output

    def _stop_agent(self) -> None:
        # Otherwise the agent would keep running.
        attempt(["gpgconf", "--homedir", str(self._home), "--kill", "all"])

    def _command(self) -> list[str]:
        return ["gpg", "--homedir", str(self._home), "--batch", "--quiet", "--pinentry-mode", "loopback"]


class ExpiredKey(SigningKey):
    """A copy of a key with the history of the key of pkgs.k8s.io: it signed, was extended, and would have expired.

    These events are dated to the first seconds of the key's life, so the fingerprint stays the same. The public keys
    `expired` and `extended` have one self-signature each, and whatever this object signs is dated between the two.
    """

    def __init__(self, original: SigningKey, home: Path) -> None:
        original.fingerprint()
        shutil.copytree(original._home, home, ignore=shutil.ignore_patterns("S.*", "*.lock", ".#*"), dirs_exist_ok=True)
        created = next(int(line.split(":")[5]) for line in original._list().splitlines() if line.startswith("sec:"))
        time.sleep(max(0.0, created + 5 - time.time()))
        self._home = home
        self._set_clock(created + 1)
        self.expired = self._expire_after("seconds=3")
        keyring = (home / "pubring.kbx").read_bytes()
        self._set_clock(created + 3)
        self.extended = self._expire_after("800d")
        (home / "pubring.kbx").write_bytes(keyring)
        self._set_clock(created + 2)

    def _expire_after(self, period: str) -> str:
        self._gpg("--quick-set-expire", self.fingerprint(), period)
        return self.armored()

    def _set_clock(self, now: int) -> None:
        (self._home / "gpg.conf").write_text(f"faked-system-time {now}!\n", encoding="utf-8")


def parse_fingerprint(colons: str) -> str:
    """Return the first fingerprint in the output of `gpg --with-colons`, or an empty string."""
    lines = (line.split(":") for line in colons.splitlines())
    return next((fields[9] for fields in lines if fields[0] == "fpr"), "")
