#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.load_balancer_server."""

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_server
short_description: Take an API server out of a running load balancer, and put it back
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a host with haproxy and uses its admin socket. Writes and reloads nothing.
  - Never takes out the last server that gets connections.
options:
  name:
    description: Name of the server in haproxy's configuration. With O(state=ready) empty means all servers.
    type: str
    default: ''
  state:
    description:
      - With V(drained) the server gets no new connections. After O(grace) the remaining ones are closed, see O(cut).
      - With V(ready) its health checks decide again.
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
  cut:
    description:
      - Whether the remaining connections are closed. Clients lose the requests that they have under way.
      - An API server that ends closes them itself, each after the answer to its last request.
    type: bool
    default: true
  timeout:
    description: Seconds to wait until the server is up again; V(0) does not wait.
    type: float
    default: 120
  socket:
    description: haproxy's admin socket.
    type: path
    default: /run/haproxy/admin.sock
  master_socket:
    description: Socket of haproxy's master process, which knows the old processes after a reload. It may be missing.
    type: path
    default: /run/haproxy-master.sock
attributes:
  check_mode:
    support: full
    description: Says whether the server would be taken out or put back.
  diff_mode:
    support: none
    description: There is nothing to show.
"""

EXAMPLES = r"""
- name: Take cp1 out of the load balancer for its upgrade
  quorum.kubernetes.load_balancer_server:
    name: cp1
    state: drained
  delegate_to: lb1
"""

RETURN = r"""
serves:
  description: Whether the server gets new connections afterwards. For all servers, whether every one does.
  returned: success
  type: bool
"""

import contextlib
import os
import signal
from collections.abc import Callable

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.errors import QuorumError
from ..module_utils.core.module import Json, finish, require
from ..module_utils.host import haproxy


def run(params: Json, check_mode: bool, server: haproxy.Server) -> Json:
    """Take one server out or put it back, and return the module's result."""
    if check_mode:
        drained = bool(server.states()[0].admin & haproxy.DRAINED)
        changed = server.would_drain() if params["state"] == "drained" else drained
    elif params["state"] == "drained":
        changed = server.drain(params["grace"], params["cut"])
    else:
        changed = server.ready(params["timeout"])
    return {"changed": changed, "serves": server.states()[0].serves}


def stop_old_workers(master: str) -> None:
    """End old processes after reloads, so that their clients connect again."""
    for process in haproxy.old_workers(haproxy.ask(master)) if os.path.exists(master) else ():
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGTERM)


def run_all(params: Json, check_mode: bool, send: haproxy.Socket, end: Callable[[], None] = lambda: None) -> Json:
    """Take a server out or put it back. Without a name, do it for all."""
    if params["state"] == "drained":
        require(params, "name")
    names = [params["name"]] if params["name"] else haproxy.names(send, params["backend"])
    results = [
        run(params, check_mode, haproxy.Server(send, params["backend"], name, stop_old_workers=end)) for name in names
    ]
    return {key: (any if key == "changed" else all)(result[key] for result in results) for key in ("changed", "serves")}


def work(params: Json, check_mode: bool) -> Json:
    """Ask the running haproxy."""
    try:
        return run_all(
            params, check_mode, haproxy.ask(params["socket"]), lambda: stop_old_workers(params["master_socket"])
        )
    except QuorumError:
        if not check_mode:
            raise
        return {"changed": False, "serves": False}  # the run would install haproxy, start it or replace its settings


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "default": ""},
            "state": {"type": "str", "choices": ["drained", "ready"], "required": True},
            "backend": {"type": "str", "default": haproxy.BACKEND},
            "grace": {"type": "float", "default": 3},
            "cut": {"type": "bool", "default": True},
            "timeout": {"type": "float", "default": 120},
            "socket": {"type": "path", "default": haproxy.SOCKET},
            "master_socket": {"type": "path", "default": "/run/haproxy-master.sock"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: work(module.params, module.check_mode))


if __name__ == "__main__":
    main()
