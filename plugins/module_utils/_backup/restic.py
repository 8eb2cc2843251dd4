# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run restic 0.14 or later. Credentials are passed in its environment and in private files, never as arguments."""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from urllib.parse import quote

from .._core import progress
from .._core.disk import private_opener
from .._core.errors import QuorumError
from .._core.runner import Result, Runner
from .._core.temporary import private_directory
from .._host import files as host_files
from . import sealed

BINARY = "/usr/bin/restic"
OPTION = {"repository": {"type": "str", "default": "", "no_log": True}}
KEEP = ("last", "hourly", "daily", "weekly", "monthly", "yearly")
QUERY_SECONDS = 60.0
TRANSFER_SECONDS = 3000.0
LOCK_SECONDS = 300.0
RETRY_SECONDS = 5.0

_UNLIMITED = str(2**31 - 1)  # restic 0.14 has no unlimited count
_LOGIN = r"(?P<user>\w[\w.-]*@)?"
_SFTP_URLS = (
    re.compile(rf"sftp://{_LOGIN}(?P<host>\w[\w.-]*|\[[0-9a-fA-F:]+\])(?::(?P<port>\d+))?/.+"),
    re.compile(rf"sftp:{_LOGIN}(?P<host>\w[\w.-]*):(?P<port>).+"),
)
_HTTP_URL = re.compile(r"rest:https?://[^\s/@]+(/[^\s@]*)?|s3:(https?://)?[^\s/@]+/[^\s/@][^\s@]*")
# restic 0.14 has the same exit status for all errors.
_MISSING = re.compile(r"unable to open config file.*does not exist|repository does not exist")
_LOCKED = "repository is already locked"
_NOT_REMOVED = "unable to remove"
_CAUSE = re.compile(rf"^(?:subprocess ssh: (?!@)|Fatal: |unable to create lock|{_NOT_REMOVED}).*", re.MULTILINE)
_FIX = "check kube_backup_repository, its password and credentials, and that this host can reach the server"


@dataclass(frozen=True, repr=False)
class Repository:
    """Repository settings. `url` is kube_backup_repository, and the others are kube_backup_repository_FIELD."""

    url: str = ""
    password: str = ""
    environment: Mapping[str, str] = field(default_factory=dict)
    ca_cert: str = ""
    ssh_key: str = ""
    known_hosts: str = ""
    keep: Mapping[str, int | str | None] = field(default_factory=dict)

    @classmethod
    def from_json(cls, text: str) -> Repository:
        """Parse and validate the settings. Some playbooks get here even if preflight checks found them invalid."""
        try:
            repository = cls(**json.loads(text))
            problems = [f"{variable(name)} {problem}" for name, problem in repository.problems()]
        except (ValueError, TypeError, AttributeError):
            raise QuorumError(
                "E2371",
                "the settings of kube_backup_repository are missing or malformed",
                "check the kube_backup_repository variables; see docs/backup.md for examples",
            ) from None
        if problems:
            raise QuorumError("E2371", problems[0], "correct the value; see docs/backup.md for examples")
        return repository

    def to_json(self) -> str:
        return json.dumps(asdict(self), sort_keys=True)

    def problems(self) -> Iterator[tuple[str, str]]:
        """The name of each invalid field, and its problem. Values are omitted, because they may be secret."""
        if not (_HTTP_URL.fullmatch(self.url) or _sftp(self.url)):
            yield "url", "must be s3:URL/BUCKET, sftp:USER@HOST:PATH or rest:URL, without credentials"
        if len(self.password) < sealed.MINIMUM_LENGTH or "\n" in self.password:
            yield "password", f"must have at least {sealed.MINIMUM_LENGTH} characters and no line break"
        if not all(name.isidentifier() and isinstance(value, str) for name, value in self.environment.items()):
            yield "environment", "must map names of environment variables to strings"
        if any(name.startswith(("RESTIC_PASSWORD", "RESTIC_REPOSITORY")) for name in self.environment):
            yield "environment", "must not set the repository or its password"
        if self.ca_cert and "BEGIN CERTIFICATE" not in self.ca_cert:
            yield "ca_cert", "must contain a PEM certificate, not its path"
        if _sftp(self.url) and "PRIVATE KEY" not in self.ssh_key:
            yield "ssh_key", "must contain the SSH key for sftp, not its path"
        if _sftp(self.url) and " AAAA" not in self.known_hosts:
            yield "known_hosts", "must contain the sftp server's line from a known_hosts file"
        counts = self._counts()
        if not (self.keep.keys() <= set(KEEP) and all(re.fullmatch(r"[1-9][0-9]*", one) for one in counts.values())):
            yield "keep", f"must map retention periods ({', '.join(KEEP)}) to counts or to unlimited"
        elif self.keep and not counts:
            yield "keep", "must have a count above zero, or be {} to delete nothing"

    def retention_flags(self) -> list[str]:
        """The flags of `restic forget`; none if nothing is to be deleted."""
        return [f"--keep-{name}={count}" for name, count in self._counts().items()]

    def _counts(self) -> dict[str, str]:
        used = {name: str(count) for name, count in self.keep.items() if count not in (0, "0", None)}
        return {name: _UNLIMITED if count in ("-1", "unlimited") else count for name, count in used.items()}


def variable(name: str) -> str:
    """The inventory variable of a field of Repository."""
    return "kube_backup_repository" if name == "url" else f"kube_backup_repository_{name}"


def _sftp(url: str) -> re.Match[str] | None:
    return next(filter(None, (pattern.fullmatch(url) for pattern in _SFTP_URLS)), None)


def _pause() -> None:
    # Add jitter: if two hosts request a lock at the same moment, both fail.
    time.sleep(RETRY_SECONDS * os.urandom(1)[0] / 128)


class Restic:
    """The client of one repository. It keeps no cache, so it leaves nothing on the host."""

    def __init__(self, runner: Runner, repository: Repository) -> None:
        self.runner, self.repository = runner, repository

    def initialize(self, check_mode: bool = False) -> bool:
        """Create the repository if it is missing, and return True in that case. Must not run on two hosts at once."""
        result = self._run(["cat", "config", "--no-lock"], QUERY_SECONDS)
        if result.ok or not _MISSING.search(result.stderr):
            self._require(result, "E2367", "cat config")
            return False
        if not check_mode:
            self._require(self._run(["init"], QUERY_SECONDS), "E2367", "init")
        return True

    def require_reachable(self) -> None:
        """Fail fast if the server is down. An upload would retry for much longer."""
        self._require(self._run(["cat", "config", "--no-lock"], QUERY_SECONDS), "E2367", "cat config")

    def read(self, arguments: Sequence[str], timeout: float) -> str:
        """Run a command without a lock, so that neither a stale lock nor read-only access prevents a restore."""
        return self._require(self._run([*arguments, "--no-lock"], timeout), "E2367", arguments[0])

    def write(self, arguments: Sequence[str], code: str, fix: str = _FIX) -> str:
        """Run a command that needs a lock. Remove stale locks, and wait for those of other hosts."""
        deadline = time.monotonic() + LOCK_SECONDS
        while _LOCKED in (result := self._run(arguments, TRANSFER_SECONDS)).stderr:
            if time.monotonic() > deadline:
                fix = "run again later; a stale restic lock expires after 30 minutes"
                break
            self._run(["unlock"], QUERY_SECONDS)
            _pause()
        return self._require(result, code, arguments[0], fix)

    def write_unless_locked(self, arguments: Sequence[str], code: str, fix: str) -> bool:
        """Like `write`, but return False instead of waiting for an active lock."""
        result = self._run(arguments, TRANSFER_SECONDS)
        if _LOCKED in result.stderr:
            self._run(["unlock"], QUERY_SECONDS)
            _pause()
            result = self._run(arguments, TRANSFER_SECONDS)
        if _LOCKED in result.stderr:
            return False
        self._require(result, code, arguments[0], fix)
        return True

    def _require(self, result: Result, code: str, command: str, fix: str = _FIX) -> str:
        if result.ok and _NOT_REMOVED not in result.stderr:  # some versions exit with 0 if a deletion is denied
            return result.stdout
        reason = host_files.redact(" ".join(_CAUSE.findall(result.stderr)[-3:]) or result.reason())
        raise QuorumError(code, f"restic {command} failed for {self.repository.url}: {reason}", fix)

    def _run(self, arguments: Sequence[str], timeout: float) -> Result:
        progress.report(f"Running restic {arguments[0]}")
        with private_directory() as directory:
            argv = [BINARY, *arguments, "--no-cache", "--quiet", *self._options(directory)]
            return self.runner.run(argv, None, self._environment(), timeout)

    def _environment(self) -> dict[str, str]:
        url, given = self.repository.url, self.repository.environment
        login = [quote(given.get(f"RESTIC_REST_{name}", ""), safe="") for name in ("USERNAME", "PASSWORD")]
        if url.startswith("rest:") and any(login):  # restic 0.14 does not read these variables
            url = url.replace("://", f"://{':'.join(login)}@", 1)
        return {
            "TMPDIR": "/var/tmp",  # noqa: S108 - for restic's encrypted packs; /tmp may be a tmpfs
            "NO_PROXY": "" if {"HTTP_PROXY", "HTTPS_PROXY"} & {name.upper() for name in given} else "*",
            **given,
            "RESTIC_REPOSITORY": url,
            "RESTIC_PASSWORD": self.repository.password,
        }

    def _options(self, directory: str) -> Iterator[str]:
        def private_file(name: str, text: str) -> str:
            with open(os.path.join(directory, name), "w", encoding="utf-8", opener=private_opener) as file:
                file.write(text.strip() + "\n")
            return file.name

        if self.repository.ca_cert:
            yield f"--cacert={private_file('ca.crt', self.repository.ca_cert)}"
        if server := _sftp(self.repository.url):
            settings = (
                f"IdentityFile {private_file('key', self.repository.ssh_key)}\nIdentitiesOnly yes\nBatchMode yes\n"
                f"UserKnownHostsFile {private_file('hosts', self.repository.known_hosts)}\nStrictHostKeyChecking yes\n"
                f"Port {server['port'] or 22}\nConnectTimeout 20\nServerAliveInterval 30\nUpdateHostKeys no"
            )
            login = (server["user"] or "") + server["host"].strip("[]")
            yield f"--option=sftp.command=ssh -F {private_file('config', settings)} {login} -s sftp"
