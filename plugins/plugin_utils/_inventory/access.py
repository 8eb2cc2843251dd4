# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why Ansible cannot use a host that is not lost: its login, host key, sudo or Python, or a setting on the controller.

Ansible reports these only as text. It is classified once, and task results then carry the `cause` and its `evidence`.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from ...module_utils._core import log_lines
from ...module_utils._core.advice import HostAction, HostStep, Route


class Cause(NamedTuple):
    """`problem` has the host as its subject. The text that `pattern` matches is shown as the evidence."""

    problem: str
    fix: str
    pattern: str = ""


CHECK_CONTROLLER = "no host responds, so first check the controller's network or VPN, ansible_host and ansible_port"
_FOR_LOST_HOSTS = (HostAction.START, HostAction.REPLACE)
NO_TMP, SLOW_SUDO, OTHER = "remote_tmp", "slow_sudo", "other"
#: The first match counts: ssh ends with "Permission denied" whatever was wrong with the key.
CAUSES = {
    "vault": Cause(
        "has a connection variable that cannot be decrypted",
        "pass the right vault password with --ask-vault-pass or --vault-password-file",
        r"Error processing keyword .*undecryptable variable.*",
    ),
    "undefined": Cause(
        "has a password that refers to an undefined variable",
        "define that variable, or load its file with -e @FILE",
        r"Error processing keyword '(?:become_pass|password)'.* is undefined",
    ),
    "ssh_client": Cause(
        "is not contacted, because ssh fails on the controller",
        "check that ssh is installed, and correct ansible_ssh_common_args, ssh_args or ~/.ssh/config",
        r"Bad configuration option.*|Bad owner or permissions on .*|Unable to execute ssh.*|.*sshpass program",
    ),
    "changed_host_key": Cause(
        "has an SSH host key that differs from the one in known_hosts",
        "check ansible_host; if the new key is expected, remove the old one with ssh-keygen -R and log in with ssh",
        r"ssh-keygen -f .* -R .*|Host key for .* has changed",
    ),
    "unknown_host_key": Cause(
        "has an SSH host key that is not in known_hosts",
        "log in to each host once with ssh, and verify its fingerprint",
        r"Host key verification failed|Host Key checking is enabled",
    ),
    "key_file": Cause(
        "rejects the SSH login, because ssh cannot load the private key",
        "correct --private-key or ansible_ssh_private_key_file, and give that file mode 0600",
        r"(?:no such identity: |Load key \").*(?=[\s\S]*Permission denied \()",
    ),
    "login": Cause(
        "rejects the SSH login",
        "check ansible_host, ansible_user and the SSH key; load a key that has a passphrase with ssh-add; "
        "for a password, add -k",
        r"(?:\S+ )?Permission denied \(.*\)|Too many authentication failures|Invalid/incorrect \S*password",
    ),
    "account": Cause(
        "does not let the SSH user run commands",
        "log in with ssh to change an expired password, or set ansible_user to an active account with a shell",
        r"Your (?:password|account) has expired|This account is currently not available|Please login as the user .*",
    ),
    "no_sudo_password": Cause(
        "needs a sudo password",
        "add -K (--ask-become-pass), or set ansible_become_password",
        r"Missing \w+ password|sudo(?:-rs)?: (?:a password|interactive authentication) is required",
    ),
    "wrong_sudo_password": Cause(
        "rejects the sudo password",
        "give -K the password of ansible_user, or correct ansible_become_password, which takes precedence",
        r"Incorrect \w+ password",
    ),
    "sudoers": Cause(
        "does not let the SSH user become root",
        "allow ansible_user to run all commands in sudoers, or connect as a user who may",
        r"\S+ is not (?:in the sudoers file|allowed to (?:execute|run sudo))",
    ),
    "requiretty": Cause(
        "requires a terminal for sudo",
        "remove requiretty from sudoers, or set ansible_pipelining: false",
        r"you must have a tty to run sudo",
    ),
    "no_sudo": Cause(
        "has no sudo",
        "install sudo, correct ansible_become_exe, or connect as root",
        r"\S*sudo\S*: (?:command )?not found",
    ),
    "python": Cause(
        "has no Python that can load the modules",
        "install Python 3.9 or later, or set ansible_python_interpreter to its path",
        r"The module interpreter .* was not found|SyntaxError: .*|'type' object is not subscriptable|requires Python.*",
    ),
    "shell_output": Cause(
        "prints text at login, which breaks sftp and scp",
        "set ansible_pipelining: true, or let ~/.bashrc print only in interactive shells",
        r"Received message too long",
    ),
    NO_TMP: Cause(
        "does not let Ansible create its temporary directory",
        "log in with ssh to check the account; if its home directory is not writable, set ansible_remote_tmp: /var/tmp",
        r"Failed to create temporary directory",
    ),
    SLOW_SUDO: Cause(
        "responds to SSH, but sudo times out",
        "raise ansible_timeout, or fix what delays sudo, such as DNS or LDAP",
    ),
    OTHER: Cause(
        "responds to SSH, but a module fails on it",
        "log in as ansible_user, and check that `sudo python3 -V` works and that no disk is full or read-only; "
        "if the host is beyond repair, power it off and run again",
    ),
}


@dataclass(frozen=True)
class Failure:
    """A key of CAUSES, and what was observed."""

    cause: str
    evidence: str

    @property
    def problem(self) -> str:
        return CAUSES[self.cause].problem

    @property
    def fix(self) -> str:
        return CAUSES[self.cause].fix


def classify(text: str) -> Failure | None:
    """The cause that an error message names. None if it names none, as when the host is down."""
    matches = ((name, re.search(one.pattern, text)) for name, one in CAUSES.items() if one.pattern)
    return next((Failure(name, log_lines.sanitized(match[0]).rstrip(".")) for name, match in matches if match), None)


def of_result(result: Mapping[str, object]) -> Failure | None:
    """The cause in a task's result. It has only text if the task failed before its action, or in a user's play."""
    if result.get("cause") in CAUSES:
        return Failure(str(result["cause"]), str(result.get("evidence")))
    return classify("\n".join(str(result.get(name) or "") for name in ("msg", "module_stdout", "module_stderr")))


def corrected_fix(routes: Iterable[Route], failures: Mapping[str, Failure], host: str = "") -> str:
    """The fix to give instead of advice that takes one of these hosts for down or lost. "" if it does not."""
    steps = (step for route in routes for step in route.steps if isinstance(step, HostStep))
    named = (one for step in steps if step.action in _FOR_LOST_HOSTS for one in step.hosts or [host])
    first = next((one for one in named if one in failures), "")
    return f"{first} {failures[first].problem}: {failures[first].fix}" if first else ""
