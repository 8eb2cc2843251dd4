# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The snapshot timer's job: take an etcd snapshot, prune old ones, and optionally upload the new one with the PKI."""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import replace

from .._core import paths, versions
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, SubprocessRunner
from .._etcd import client as etcd_client
from .._etcd import release, snapshots
from .._unmanaged import transfer
from . import backup_file, backup_secrets, backups, remote_backups, snapshot_content, snapshot_job
from .restic import Repository, Restic
from .snapshot_job import REQUEST_TIMEOUT, Job


def run(arguments: Sequence[str], runner: Runner) -> Iterator[str]:
    """Take the snapshot, and yield log lines. The arguments contain paths to keys, but no secrets."""
    parser = argparse.ArgumentParser(prog="etcd-snapshot", description="Take a snapshot of an etcd member.")
    for name in ("cluster", "directory", "endpoint", "etcdutl", "ca-cert", "client-cert", "client-key"):
        parser.add_argument(f"--{name}", required=True)
    parser.add_argument("--keep", type=int, required=True)
    parser.add_argument("--repository", help="file with the settings of a restic repository")
    parser.add_argument("--etcd-ca", default="", help="file with the encrypted CA of external etcd")
    parser.add_argument("--external", action="store_true", help="use the etcd servers of this host's API server")
    options = parser.parse_args(arguments)
    credentials = etcd_client.Credentials(options.ca_cert, options.client_cert, options.client_key)
    job = Job(options.cluster, options.directory, options.keep, options.endpoint, options.etcdutl, credentials)
    if options.external:
        job = _with_external_member(job)
    gateway = etcd_client.HttpGateway(job.credentials, REQUEST_TIMEOUT)
    copies = snapshots.COPIES + bool(options.repository)  # an upload works next to the finished snapshot
    yield from (f"removed {name} to free disk space" for name in snapshot_job.make_space(job, gateway, copies))
    if not _has_matching_etcdutl(job, gateway, runner):
        job = replace(job, etcdutl="")
    path, snapshot = snapshot_job.save(job, gateway, runner)
    method = "a test restore" if job.etcdutl else "reading all keys"
    yield f"saved {os.path.basename(path)}: revision {snapshot['revision']}, verified by {method}"
    yield from (f"removed {name}" for name in snapshot_job.prune(job, path))
    if options.repository:
        client = Restic(runner, Repository.from_json(Disk().read(options.repository)))
        cas, warnings = _upload(client, job, path, Disk().read(options.etcd_ca) if options.etcd_ca else "")
        yield from warnings
        yield f"uploaded to {client.repository.url}"
        if not remote_backups.apply_retention(client, job.cluster, cas):
            yield "skipped retention, because another client has locked the repository"


def _has_matching_etcdutl(job: Job, gateway: etcd_client.Gateway, runner: Runner) -> bool:
    """A stacked member has etcdutl only after a backup, a restore or an upgrade, and nothing keeps it up to date."""
    status = etcd_client.local_member(gateway, job.endpoint).view
    installed = versions.parse(release.installed_version(runner, job.etcdutl))
    return bool(status and installed and status.version.startswith(f"{installed.line}."))


def _with_external_member(job: Job) -> Job:
    connection = etcd_client.api_server_connection(Disk().read(paths.API_SERVER_MANIFEST))
    if connection is None:
        raise QuorumError(
            "E2301",
            f"{paths.API_SERVER_MANIFEST} is missing or has no --etcd-servers flag",
            "run check.yml, and repair this control plane",
        )
    endpoints, credentials = connection
    member = snapshots.find_member(etcd_client.HttpGateway(credentials), endpoints)
    return replace(job, endpoint=member.client_urls[0], credentials=credentials)


def _upload(client: Restic, job: Job, path: str, etcd_ca: str) -> tuple[list[str], list[str]]:
    """Upload a snapshot file as a complete backup. Return the hashes of its CAs, and warnings."""
    client.require_reachable()
    encryption_config = backup_secrets.encryption_config_path(client.runner, paths.API_SERVER_MANIFEST)
    exports = [transfer.export(client.runner, Disk())]
    secrets, warnings = backup_secrets.pack(encryption_config, {"etcd": etcd_ca} if etcd_ca else {}, exports)
    snapshots.require_free_space("the upload", job.directory, snapshots.space_needed(os.path.getsize(path)))
    with tempfile.TemporaryDirectory(prefix=snapshot_job.SCRATCH, dir=job.directory) as scratch:
        backups.unbundle(path, scratch, backups.SNAPSHOT_PARTS)
        text = backup_file.read_part(scratch, backups.MANIFEST)
        manifest = backups.parse_manifest(text, job.cluster, backups.SNAPSHOT_FORMAT)
        manifest["encryption_config"] = encryption_config
        backup = backup_file.Backup(manifest, os.path.join(scratch, backups.SNAPSHOT), secrets)
        manifest["versions"] = {"kubernetes": snapshot_content.summary(backup.snapshot)[0]}
        remote_backups.upload(client, backup, remote_backups.SCHEDULED)
    return backups.related_hashes(secrets), warnings


def main() -> None:
    """Entry point. An error is one line on standard error."""
    os.umask(0o077)
    try:
        for line in run(sys.argv[1:], SubprocessRunner()):
            sys.stdout.write(f"{line}\n")
            sys.stdout.flush()
    except (QuorumError, OSError) as error:
        raise SystemExit(str(error)) from error
