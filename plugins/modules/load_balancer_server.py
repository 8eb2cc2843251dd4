#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_server
short_description: Drain an API server in a running haproxy, or re-enable it (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a host with haproxy and uses its admin socket. Does not change the configuration or reload haproxy.
  - Never drains the last available server.
options:
  name:
    description: Name of the server in haproxy's configuration. If empty, O(state=ready) enables all servers.
    type: str
    default: ''
  state:
    description:
      - With V(drained) the server gets no new connections. With O(close_connections), open ones are closed after
        O(grace).
      - With V(ready) the server gets connections again while its health checks pass.
    type: str
    choices: [drained, ready]
    required: true
  backend:
    description: Name of the backend.
    type: str
    default: kube_api
  grace:
    description: Seconds before the remaining connections are closed.
    type: float
    default: 3
  close_connections:
    description:
      - Whether to close the remaining connections. Clients then lose their in-flight requests.
      - An API server that shuts down gracefully closes each connection itself, after its last response.
    type: bool
    default: true
  exclusive:
    description:
      - Whether O(state=drained) first re-enables the other servers that are drained but healthy.
      - Otherwise a forgotten drain could leave the API with a single server.
    type: bool
    default: false
  skip_unavailable:
    description:
      - Whether to warn instead of failing if the host is unreachable, or haproxy does not respond or lacks the server.
      - A host in C(quorum_plan.unreachable) is then not contacted.
    type: bool
    default: false
  timeout:
    description: Seconds to wait until the server is up again. With V(0), the module does not wait.
    type: float
    default: 120
  socket:
    description: The admin socket of haproxy. On the Red Hat family, the default stands for C(/run/haproxy.sock).
    type: path
    default: /run/haproxy/admin.sock
  master_socket:
    description: Socket of haproxy's master process, used to find old workers after a reload. Ignored if missing.
    type: path
    default: /run/haproxy-master.sock
attributes:
  check_mode:
    support: full
    description: Reports whether the server would be drained or re-enabled.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `serves`: whether the server gets new connections afterwards. Without `name`, whether all servers do.

import contextlib
import os
import signal
from collections.abc import Callable
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish, require
from ..module_utils._distro import os_family
from ..module_utils._network import haproxy

DEFAULT_SOCKET = "/run/haproxy/admin.sock"


class Options(TypedDict):
    name: str
    state: str
    backend: str
    grace: float
    close_connections: bool
    exclusive: bool
    timeout: float
    socket: str
    master_socket: str


def run(params: Options, check_mode: bool, server: haproxy.Server) -> Result:
    """Drain or re-enable one server."""
    if params["state"] == "drained":
        changed = params["exclusive"] and server.enable_others(check_mode)
        changed |= server.would_drain() if check_mode else server.drain(params["grace"], params["close_connections"])
    else:
        changed = bool(server.states()[0].admin & haproxy.DRAINED) if check_mode else server.ready(params["timeout"])
    return {"changed": changed, "serves": server.states()[0].serves}


def stop_old_workers(master: str, fallback: Callable[[], list[int]] = list) -> None:
    """Terminate the haproxy workers that are left from before a reload, so that their clients reconnect."""
    for pid in haproxy.old_workers(haproxy.connect(master)) if os.path.exists(master) else fallback():
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGTERM)


def run_all(params: Options, check_mode: bool, send: haproxy.Socket, stop: Callable[[], None] = lambda: None) -> Result:
    """Drain or re-enable the named server. Without a name, re-enable all servers."""
    if params["state"] == "drained":
        require(params, "name")
    names = [params["name"]] if params["name"] else haproxy.names(send, params["backend"])
    results = [
        run(params, check_mode, haproxy.Server(send, params["backend"], name, stop_old_workers=stop)) for name in names
    ]
    return {key: (any if key == "changed" else all)(result[key] for result in results) for key in ("changed", "serves")}


def connect_and_run(params: Options, check_mode: bool) -> Result:
    """Apply the options to the running haproxy."""
    family = os_family.of_host(Disk())
    send = haproxy.connect(family.haproxy_socket if params["socket"] == DEFAULT_SOCKET else params["socket"])

    def without_master() -> list[int]:
        return [] if family.has_haproxy_master_socket else haproxy.older_siblings(send, Disk())

    try:
        return run_all(params, check_mode, send, lambda: stop_old_workers(params["master_socket"], without_master))
    except QuorumError:
        if not check_mode:
            raise
        return {"changed": False, "serves": False}  # a real run would first install, start or reconfigure haproxy


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "default": ""},
            "state": {"type": "str", "choices": ["drained", "ready"], "required": True},
            "backend": {"type": "str", "default": haproxy.BACKEND},
            "grace": {"type": "float", "default": 3},
            "close_connections": {"type": "bool", "default": True},
            "exclusive": {"type": "bool", "default": False},
            "skip_unavailable": {"type": "bool", "default": False},  # see the action plugin
            "timeout": {"type": "float", "default": 120},
            "socket": {"type": "path", "default": DEFAULT_SOCKET},
            "master_socket": {"type": "path", "default": "/run/haproxy-master.sock"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: connect_and_run(module.params, module.check_mode))


if __name__ == "__main__":
    main()
