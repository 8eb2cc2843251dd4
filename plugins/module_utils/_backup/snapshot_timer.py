# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The desired state of the snapshot timer. etcd_snapshot_timer installs it, and _plan/snapshots.py checks for drift."""

from __future__ import annotations

from functools import lru_cache
from typing import NamedTuple

from .._core import paths
from .._etcd.options import LOCAL_ENDPOINT
from .._host import timers, zipapp
from . import restic, scheduled_snapshot
from .monitoring import UNIT

NAME = UNIT
PATHS = timers.paths_of(NAME)
ETCDUTL = "/usr/local/bin/etcdutl"
#: The CA of external etcd, encrypted with the repository's password. Control planes add it to their uploads.
ETCD_CA = f"{timers.SETTINGS}/etcd-ca.sealed"

_SERVICE = """\
# Ansible managed, for etcd {version}{etcd_ca}

[Unit]
Description=Take and verify an etcd snapshot
Documentation=https://etcd.io/docs
RequiresMountsFor="{directory}"
{required}

[Service]
Type=oneshot
ExecStart=/usr/bin/python3 -I {command}
# etcd and the API server have priority.
Nice=10
CPUWeight=20
IOWeight=20
TimeoutStartSec=1h

# The directory may have another owner, and uploads read control plane files with any path.
CapabilityBoundingSet=CAP_DAC_OVERRIDE
ProtectHome=read-only
{runtime}
NoNewPrivileges=yes
ProtectSystem=strict
ReadWritePaths="{directory}"
PrivateTmp=yes
PrivateDevices=yes
ProtectHostname=yes
ProtectClock=yes
ProtectKernelTunables=yes
ProtectKernelModules=yes
ProtectKernelLogs=yes
ProtectControlGroups=yes
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
LockPersonality=yes
MemoryDenyWriteExecute=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
UMask=0077
"""
# TMPDIR is under /run to keep the keys of an upload off the disk.
_RUNTIME = f"""\
RuntimeDirectory={NAME}
RuntimeDirectoryMode=0700
Environment=TMPDIR=/run/{NAME} HOME=/run/{NAME}"""


class Options(NamedTuple):
    """The settings of one host. Only control planes have a `repository`, because only they have the cluster's keys."""

    schedule: str
    cluster: str
    directory: str
    keep: int
    etcd_version: str
    external_etcd: bool
    repository: restic.Repository | None = None
    has_etcd_ca: bool = False
    etcd_ca_hash: str = ""  # changes the unit after a rotation, so that the plan notices an outdated ETCD_CA


@lru_cache(maxsize=1)
def program() -> bytes:
    return zipapp.build(scheduled_snapshot)


def desired(options: Options) -> timers.Timer:
    unit = timers.timer_unit("Scheduled etcd snapshots", options.schedule)
    settings = options.repository.to_json() if options.repository else ""
    return timers.Timer(NAME, options.schedule, program(), _service(options), unit, settings)


def _service(options: Options) -> str:
    directory = options.directory.replace("%", "%%")  # a single % starts a specifier
    escaped = directory.replace("\\", "\\\\").replace('"', '\\"')
    argument = escaped.replace("$", "$$")  # only commands expand variables
    pki = paths.EXTERNAL_ETCD_PKI if options.external_etcd else paths.STACKED_ETCD_PKI
    client = f"{pki}/{'client' if options.external_etcd else 'healthcheck-client'}"
    command = [PATHS.program, f"--cluster={options.cluster}", f'"--directory={argument}"', f"--keep={options.keep}"]
    command += [f"--endpoint={LOCAL_ENDPOINT}", f"--etcdutl={ETCDUTL}"]
    command += [f"--ca-cert={pki}/ca.crt", f"--client-cert={client}.crt", f"--client-key={client}.key"]
    required = [directory]
    if options.repository:
        command += [f"--repository={PATHS.settings}", *(["--external"] if options.external_etcd else [])]
        required.append(restic.BINARY)
    if options.has_etcd_ca:
        command.append(f"--etcd-ca={ETCD_CA}")
        required.append(ETCD_CA)
    return _SERVICE.format(
        version=options.etcd_version,
        etcd_ca=f" and the etcd CA {options.etcd_ca_hash}" if options.has_etcd_ca else "",
        directory=escaped,
        required="\n".join(f"{timers.REQUIRES}{path}" for path in required),
        command=" \\\n  ".join(command),
        runtime=_RUNTIME if options.repository else "",
    )
