# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Real servers for restic repositories, and checks of what a cluster has uploaded."""

from __future__ import annotations

import json
import socket
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import remote_backups
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.restic import Repository, Restic
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner

from lab import system
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory

NEEDS = {"/usr/bin/restic": "restic", "rclone": "rclone", "ssh": "openssh-client"}
URL = "kube_backup_repository"
PASSWORD = "hunter2-of-the-repository"
LOGIN = "hunter2/of:the@server"
LATEST = "--extra-vars=kube_restore_from_repository=latest"
UNIT = "quorum-etcd-snapshot.service"

Variables = Mapping[str, object]


@contextmanager
def repository(inventory: Inventory, directory: Path) -> Iterator[Variables]:
    """Serve a REST repository to the nodes, and yield the variables for it and for a timer that tests trigger."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.connect((inventory.control_planes[0].address, 22))  # selects the route, and sends nothing
        address = probe.getsockname()[0]
    with rest(directory, address) as variables:
        yield {**variables, "kube_etcd_snapshot_schedule": "yearly"}


@contextmanager
def rest(directory: Path, address: str = "127.0.0.1", *, append_only: bool = False) -> Iterator[Variables]:
    """Serve `directory`/repository with TLS and Basic authentication."""
    directory.mkdir(exist_ok=True)
    cert, key = directory / "server.crt", directory / "server.key"
    request = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    request += ["-subj", "/CN=restic", "-addext", f"subjectAltName=IP:{address}"]
    subprocess.run([*request, "-keyout", key, "-out", cert], check=True, capture_output=True)
    options = [f"--cert={cert}", f"--key={key}", "--user=kubernetes", f"--pass={LOGIN}", f"--append-only={append_only}"]
    with serve(directory, address, "restic", *options) as port:
        yield {
            URL: f"rest:https://{address}:{port}/",
            f"{URL}_password": PASSWORD,
            f"{URL}_environment": {"RESTIC_REST_USERNAME": "kubernetes", "RESTIC_REST_PASSWORD": LOGIN},
            f"{URL}_ca_cert": cert.read_text(),
        }


@contextmanager
def sftp(directory: Path) -> Iterator[Variables]:
    """Serve `directory`/repository on loopback, with public key authentication."""
    for name in ("host", "user"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory / name], check=True)
    options = [f"--key={directory}/host", f"--authorized-keys={directory}/user.pub"]
    with serve(directory, "127.0.0.1", "sftp", *options) as port:
        # Unlike OpenSSH, rclone sends no exit status, which `init` of restic 0.14 takes for a failure.
        create = ["/usr/bin/restic", "init", "--quiet", f"--repo={directory}/repository/cluster"]
        subprocess.run(create, env={"RESTIC_PASSWORD": PASSWORD}, check=True, capture_output=True)
        yield {
            URL: f"sftp://backup@127.0.0.1:{port}//cluster",
            f"{URL}_password": PASSWORD,
            f"{URL}_ssh_key": (directory / "user").read_text(),
            f"{URL}_known_hosts": f"[127.0.0.1]:{port} {(directory / 'host.pub').read_text()}",
        }


@contextmanager
def serve(directory: Path, address: str, *arguments: str) -> Iterator[int]:
    """Run `rclone serve`, and yield its port."""
    if system.missing_packages(system.is_available, NEEDS):
        system.ensure(NEEDS)
    (directory / "repository").mkdir(exist_ok=True)
    with socket.create_server((address, 0)) as unused:
        port = unused.getsockname()[1]
    log = directory / "server.log"
    options = [f"--addr={address}:{port}", "--config=", f"--log-file={log}"]
    with subprocess.Popen(["rclone", "serve", *arguments, *options, directory / "repository"]) as server:
        try:
            deadline = time.monotonic() + 60
            while not _is_listening(address, port):
                assert server.poll() is None, log.read_text()
                assert time.monotonic() < deadline, log.read_text()
                time.sleep(0.1)
            yield port
        finally:
            server.kill()


def _is_listening(address: str, port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((address, port)) == 0


def option(variables: Variables, **changes: object) -> str:
    """The modules' option `repository` for these variables."""
    values = {name[len(URL) + 1 :] or "url": value for name, value in variables.items() if name.startswith(URL)}
    return json.dumps(values | changes)


def uploads(variables: Variables, cluster: str = "kubernetes") -> list[remote_backups.Entry]:
    """The cluster's backups in the repository, oldest first."""
    return remote_backups.entries(Restic(SubprocessRunner(), Repository.from_json(option(variables))), cluster)


def upload_by_timer(host: Host, variables: Variables) -> remote_backups.Entry:
    """Run the timer's service on a control plane, and check that it uploaded the newest backup."""
    before = uploads(variables)
    done = remote.run(host, f"systemctl start {UNIT} || {{ journalctl --unit {UNIT} --lines 20; false; }}", timeout=300)
    assert done.rc == 0, done.stdout + done.stderr
    newest = uploads(variables)[-1]
    assert newest not in before
    assert newest.kind == remote_backups.SCHEDULED
    return newest
