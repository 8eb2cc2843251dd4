# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Find the cluster's etcd members and API servers in this host's files, and probe them. Needs neither API nor etcd."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from urllib.parse import urlsplit

from .._backup import snapshot_content
from .._core.disk import Disk
from .._core.paths import API_SERVER_MANIFEST
from .._core.threads import parallel
from .._etcd import client, data_directory
from .._host import tcp
from .._network import balancer_files
from .model import Peer

_SECONDS = 10.0


def probe(disk: Disk, connect: Callable[[str, int], str] = tcp.connect) -> list[Peer]:
    """The peers. An open port counts as a response, because a member without quorum may serve no requests."""
    connection = client.api_server_connection(disk.read(API_SERVER_MANIFEST))
    etcd = {**dict.fromkeys(connection[0] if connection else (), ""), **_stored_members(disk)}
    names = {**etcd, **{f"https://{server}": name for name, server in balancer_files.api_servers(disk).items()}}
    sockets = {url: (urlsplit(url).hostname or "", urlsplit(url).port or 443) for url in names}
    errors = parallel({url: partial(connect, *socket) for url, socket in sockets.items()}, _SECONDS).results
    return [Peer(name, sockets[url][0], url in etcd, errors[url] == "") for url, name in names.items()]


def _stored_members(disk: Disk) -> dict[str, str]:
    try:
        return snapshot_content.peer_urls(disk.path(f"{data_directory.of_host(disk)}/{data_directory.MEMBER}/snap/db"))
    except snapshot_content.READ_ERRORS:
        return {}  # a missing or corrupt database is a common reason for a restore
